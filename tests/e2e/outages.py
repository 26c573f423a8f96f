"""
outages.py: breaks one thing on which a server depends, and checks every view of the problem.

A breaker is a context manager that repairs the damage when it ends.
"""
import collections
import contextlib
import os
import re
import socket
import struct
import subprocess
import time

from testlib import expect
from gateway_cases import read
from last_steps import mailed_links, skip_to_count, verify_result, vote_on_page
from server_elections import member_list, prepare
from server_harness import Server

OPERATOR, ORGANISER = "operator@", "kim@"
BALLOTS = [[[i % 2]] for i in range(5)]
# One test case. phase: "opening", "voting" or "counting". words: part of the expected message.
Cell = collections.namedtuple("Cell", "breaker phase code words mailed")


class Site(Server):
    def operate(self, name, *words):
        p = subprocess.run(self.command(name, *words), capture_output=True, text=True, timeout=300,
                           env={**self.env, "LC_ALL": "C"}, check=False)
        return p.returncode, " ".join((p.stdout + p.stderr).split())

    def start(self):
        os.makedirs(self.path("metrics"), exist_ok=True)
        self.env["RUNTIME_DIRECTORY"] = self.path("metrics")
        return super().start()

    def metric(self, code):
        text = read(self.path("metrics", "metrics.prom")).decode()
        return int(re.search(rf'problem_since_seconds{{code="{code}".* (\d+)', text)[1])

    def health(self):
        return self.fetch(self.console + "/health")

    def set_clock_wrong(self, seconds):
        with open(self.path("bin", "clock"), "r+b") as f:
            f.write(struct.pack("qq", self.shift, seconds))


def has_mail(s, to, words):
    return any(words in " ".join(text.split()) for text in s.mailbox.texts(to))


def codes(e):
    return [problem["code"] for problem in e.get()["problems"]]


def notice(clock, condition, seconds):
    """Advances the clock by up to seven minutes, pausing after each because servers poll in real
    time."""
    for _ in range(7):
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            if condition():
                return
            time.sleep(0.5)
        clock.pass_minutes(1)


@contextlib.contextmanager
def clock(s, e):
    s.set_clock_wrong(30 * 86400)
    yield
    s.set_clock_wrong(0)


@contextlib.contextmanager
def port(s, e):
    host, number = read(os.path.join(e.folder, "private", "address-0")).decode().split(":")
    s.halt()
    with socket.create_server((host, int(number))):
        s.start()
        yield


def check_views(s, e, cell):
    """Everybody must be told within ten minutes."""
    broken = s.shift
    if cell.code != "clock":   # a wrong clock is reported at once
        notice(s, lambda: s.metric(cell.code), 12)
        s.wait_for("the metric", lambda: s.metric(cell.code))
    s.wait_for("/health", lambda: s.health().status == 500 if cell.code == "database" else
               cell.code in s.health().json.get("problems", []))
    s.pass_minutes(10 - (s.shift - broken) / 60)
    s.wait_for("the metric", lambda: s.metric(cell.code))
    for to in cell.mailed:
        s.wait_for(f"the mail to {to}", lambda: has_mail(s, to, cell.words))
    code, output = s.operate("status")
    expect((code != 0, cell.words in output), (True, True), output)
    if cell.code != "database":
        problem, = (p for p in e.get()["problems"] if p["code"] == cell.code)
        expect((problem["actor"], problem["since"] <= s.now() - 300), ("operator", True), problem)


def make_up_lost_time(s, e):
    s.wait_for("the mail about lost time", lambda: has_mail(s, ORGANISER, "interrupted for about"))
    what, = (p["what"] for p in e.get()["problems"] if p["code"] == "time-lost")
    expect(int(re.search(r"\d+", what)[0]) >= 5, True, what)
    e.order("extend", closes=time.strftime("%Y-%m-%dT%H:%M", time.gmtime(e.get()["closes"] + 3600)))
    s.wait_for("the extension", lambda: "time-lost" not in codes(e))


def run_cell(s, cell):
    kim = s.login()
    kim.token = re.search(r"[\w-]{40,}", s.operate("token", kim.address)[1])[0]   # lasts a year
    e = prepare(kim, "Board", member_list("member", 6), days=1, minimum=5)
    origin = e.get()["origin"]
    early = {"opening": 0, "voting": 2, "counting": 5}[cell.phase]
    if early:
        e.order("start")
        vote_on_page(mailed_links(s, origin, 6)[:early], BALLOTS[:early], RUN=s.run)
        s.wait_for("the monitor", lambda: read(s.path("home", "hosted", str(e.id), "problems")))
    with cell.breaker(s, e):
        if cell.phase == "opening":
            e.order("start")
            e.wait_phase("open")
        if cell.phase == "counting":
            s.pass_minutes((e.get()["closes"] - s.now()) / 60 + 1)
        check_views(s, e, cell)
        if cell.phase == "opening":
            expect(s.mailbox.texts("member"), [], "mail to members")
    s.wait_for("the problem to clear", lambda: s.health().status == 200 and
               cell.code not in codes(e))
    if cell.phase == "counting":
        s.wait_for("the count", lambda: approve(s) or e.get()["phase"] == "final")
    else:
        s.wait_for("the gateway", lambda: s.fetch(origin + "/open").status == 200)
        vote_on_page(mailed_links(s, origin, 6)[early:5], BALLOTS[early:], RUN=s.run)
        if cell.code in ("clock", "chain-halted", "unreachable"):
            make_up_lost_time(s, e)
        skip_to_count(e)
    verify_result(e, BALLOTS)


def approve(s):
    """A server that was down when voting ended asks its operator."""
    for question in re.findall(r"server approve (\w+)", s.operate("approve")[1]):
        s.operate("approve", question, "--yes")
    s.pass_minutes(1)


WRONG_CLOCK = Cell(clock, "voting", "clock", "clock has jumped", (OPERATOR, ORGANISER))
