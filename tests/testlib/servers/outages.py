"""
outages.py: breaks one thing on which a server depends, and checks every view of the problem.

A Row describes one outage. It hits several elections on the same server at once, one in each of its
phases.  "starting" is started during the outage, "opening" is due to open and mail its codes a
minute into it, and "counting" closes at that time.
"""
import collections
import contextlib
import os
import re
import struct
import subprocess
import threading
import time

from testlib import expect, polling
from testlib.polls.gateway_cases import read
from testlib.servers.last_steps import mailed_links, verify_result, vote_on_page
from testlib.servers.server_elections import member_list, prepare
from testlib.servers.server_harness import Organiser, Server

OPERATOR, ORGANISER = "operator", "organiser"
BOTH = (OPERATOR, ORGANISER)
BALLOTS = [[[i % 2]] for i in range(5)]
CAST_BEFORE = {"starting": 0, "opening": 0, "voting": 2, "counting": 5}
CLOSES_AFTER_S = {"starting": 5 * 86400, "opening": 5 * 86400, "voting": 86400, "counting": 60}
ROUND_S = 22   # two rounds of an idle service, which sleeps by the real clock
# For each code: a part of its sentence, and who is mailed.
PROBLEMS = {
    "backup": ("backups are failing", [OPERATOR]),
    "chain-halted": ("Nobody can vote and", BOTH),
    "clock": ("clock has jumped", BOTH),
    "clock-behind": ("clock has gone back", BOTH),
    "codes-held": ("wait for a backup", BOTH),
    "database": ("cannot read its database", BOTH),
    "disk": ("disk is almost full", BOTH),
    "hung": ("does not respond", BOTH),
    "mail-paused": ("Emails cannot be sent", []),
    "mail-server": ("cannot use its mail account", []),
    "partner": (" not answer", [ORGANISER]),
    "unreachable": ("cannot be opened", BOTH),
}
STOPS_VOTING = ("chain-halted", "clock", "disk", "unreachable")
# breaker(server, elections) is a context manager that repairs the damage when it ends.  `codes` has
# each phase's problem, or None if the count must succeed in spite of the outage.
Row = collections.namedtuple("Row", "site breaker codes")


class Monitored(Server):
    def __init__(self):
        super().__init__(has_caddy=True, leases=4)


def operate(s, name, *words):
    p = subprocess.run(s.command(name, *words), capture_output=True, text=True, timeout=300,
                       env={**s.env, "LC_ALL": "C"}, check=False)
    return p.returncode, " ".join((p.stdout + p.stderr).split())


def has_mail(s, to, words):
    return any(words in " ".join(text.split()) for text in s.mailbox.texts(to))


def codes(e):
    return [problem["code"] for problem in e.get()["problems"]]


def local_time(moment):
    return time.strftime("%Y-%m-%dT%H:%M", time.gmtime(moment))


def set_clock_wrong(s, seconds):
    with open(s.path("bin", "clock"), "r+b") as f:
        f.seek(8)
        f.write(struct.pack("q", seconds))


def stretched(seconds):
    """A pause that is longer on a busy machine."""
    return seconds * min(max(1, os.getloadavg()[0] / os.cpu_count() / 6), 4)


@contextlib.contextmanager
def clock_jumps(s, elections):
    set_clock_wrong(s, 30 * 86400)
    yield
    set_clock_wrong(s, 0)


class Outage:
    """`site` is a server, or Partners with the elections at the first."""

    def __init__(self, site, row):
        self.site, self.row = site, row
        self.servers = getattr(site, "servers", [site])
        self.s, self.elections, self.origins = self.servers[0], {}, {}
        self.begins = site.now() // 60 * 60 + 2 * 3600

    def skip_to(self, moment):
        self.site.pass_minutes(max(moment + 1 - self.s.now(), 0) / 60)

    @contextlib.contextmanager
    def holding(self, minute):
        """Keeps the clock in this minute of the outage, however slow the machine is."""
        def hold():
            while not done.wait(20):
                self.site.pass_minutes((moment + 2 - self.s.now()) / 60)

        moment, done = self.begins + 60 * minute, threading.Event()
        self.skip_to(moment)
        (thread := threading.Thread(target=hold)).start()
        try:
            yield
        finally:
            done.set()
            thread.join()

    def vote(self, ranges):
        """ranges: for each phase, the slice of the members who vote."""
        pairs = [pair for phase, part in ranges.items() if BALLOTS[part] for pair in
                 zip(mailed_links(self.s, self.origins[phase], 6)[part], BALLOTS[part])]
        vote_on_page(*zip(*pairs), RUN=self.s.run)

    def prepare(self):
        partners = [other.host for other in self.servers[1:]]
        for phase in self.row.codes:
            address = f"{phase}@example.org"
            token = operate(self.s, "token", address)[1].split("token=")[1]
            draft = {"closes": local_time(self.begins + CLOSES_AFTER_S[phase])}
            if phase == "opening":
                draft["opens"] = local_time(self.begins + 60)
            if partners:
                draft["key"] = {"holder": "partners", "partners": partners}
            e = prepare(Organiser(self.s, token, address), phase, member_list(f"{phase}-member", 6),
                        minimum=5, **draft)
            self.elections[phase], self.origins[phase] = e, e.get()["origin"]
            if phase != "starting":
                e.order("start")
        self.vote({phase: slice(CAST_BEFORE[phase]) for phase in self.elections})
        if "opening" in self.elections:
            self.elections["opening"].wait_phase("ready")

    def begin(self, damage):
        self.s.wait_for("the monitor", lambda: 60 * int(
            read(self.s.path("home", "hosted", "monitored"))) >= self.begins)
        damage.enter_context(self.row.breaker(self.site, list(self.elections.values())))
        if "starting" in self.elections:
            self.elections["starting"].order("start")
            if len(self.servers) == 1:
                self.elections["starting"].wait_phase("open")
        time.sleep(stretched(6))   # a pass of the monitor

    def silent_views(self, phase, code):
        """Yields the views that do not show this problem."""
        s, (words, mailed) = self.s, PROBLEMS[code]
        for to in mailed:
            for server in self.servers[:2 if to == OPERATOR else 1]:
                if not has_mail(server, f"{phase if to == ORGANISER else to}@", words):
                    yield f"the mail to the {to}"
        metrics = read(os.path.join(s.env.get("RUNTIME_DIRECTORY", s.home), "metrics.prom"))
        if not re.search(rf'since_seconds{{code="{code}".* [1-9]', metrics.decode()):
            yield "the metrics"
        health, is_failure = s.fetch(s.console + "/health"), code != "partner"
        if health.status != {"database": 500, "partner": 200}.get(code, 503) or (
                health.status == 503 and code not in health["problems"]):
            yield "/health"
        if code in (*STOPS_VOTING, "backup", "mail-server") and s.fetch(
                s.console + "/health?only=voting").status != (503 if code in STOPS_VOTING else 200):
            yield "/health?only=voting"
        if code != "database" and not any(
                p["code"] == code and words in p["what"] and p["next"] and p.get("since") and
                p["actor"] == (OPERATOR if is_failure else "partner")
                for p in self.elections[phase].get()["problems"]):
            yield "the console"
        exit_code, output = operate(s, "status")
        if words not in output or bool(exit_code) != is_failure:
            yield f"status, which says: {output}"

    def wait_for_trustees_clock(self):
        """If the count needs no approval, its trustees must see each step of the clock until the
        election ends.  They would take several steps at once for an interruption."""
        def is_recorded():
            record = read(f"{self.elections['counting'].folder}/private/trustee/clock")
            recorded, end_block = struct.unpack_from(">16xQ8x32s", record)
            return recorded >= self.s.now() // 60 - 1 or any(end_block)

        if None in self.row.codes.values():
            self.s.wait_for("the trustees' record of the time", is_recorded)

    def expect_told(self):
        untold = {phase: code for phase, code in self.row.codes.items() if code}
        for minute in 2, 4, 6, 8, 9:
            # Two timeouts use the real clock: that of a probe, which may wait for another, and the
            # minute for which a service waits for the block that opens the polls.
            has_timeout = "unreachable" in untold.values() or (
                len(self.servers) > 1 and "opening" in untold)
            is_slow = minute == 9 or (minute == 4 and has_timeout)
            until = time.monotonic() + stretched(ROUND_S) * (3 if is_slow else 1)
            with self.holding(minute):
                self.wait_for_trustees_clock()
                while untold and time.monotonic() < until:
                    time.sleep(stretched(2))
                    untold = {phase: code for phase, code in untold.items()
                              if any(self.silent_views(phase, code))}
        expect({phase: list(self.silent_views(phase, code)) for phase, code in untold.items()}, {},
               "silent after ten minutes")

    def wait_ticking(self, what, condition, may_approve=False):
        """Lets time pass in steps that a trustee does not take for an interruption."""
        for _ in polling(what):
            if condition():
                return
            for s in self.servers if may_approve else []:
                for question in re.findall(r"server approve (\w+)", operate(s, "approve")[1]):
                    operate(s, "approve", question, "--yes")
            self.wait_for_trustees_clock()
            self.site.pass_minutes(2)
            time.sleep(stretched(2 * len(self.servers)))

    def count(self, phase, may_approve):
        e = self.elections[phase]
        self.skip_to(e.get()["closes"])
        self.wait_ticking(f"the count of {phase}", lambda: e.get()["phase"] == "final", may_approve)
        verify_result(e, BALLOTS)

    def suffer(self):
        """Returns how many members of "voting" have voted by the end of the outage."""
        self.expect_told()
        expect(self.s.mailbox.texts("starting-member"), [], "mail to members")
        if None in self.row.codes.values():
            self.count("counting", False)
        if self.row.codes["voting"] not in (*STOPS_VOTING, "clock-behind"):
            self.vote({"voting": slice(2, 3)})
            return 3
        self.skip_to(self.begins + 600)
        return 2

    def make_up_lost_time(self, phase):
        e = self.elections[phase]
        self.s.wait_for(f"the time lost in {phase}",
                        lambda: has_mail(self.s, phase + "@", "interrupted for about"))
        e.order("extend", closes=local_time(e.get()["closes"] + 4 * 3600))
        self.s.wait_for("the extension", lambda: "time-lost" not in codes(e))

    def recover(self, cast):
        s, voting = self.s, [phase for phase in self.elections if phase != "counting"]
        if "counting" in self.elections:
            self.count("counting", True)
        self.wait_ticking("the problems to clear", lambda: all(
            set(codes(e)) <= {"time-lost"} for e in self.elections.values()) and
            s.fetch(s.console + "/health").status == 200 and operate(s, "status")[0] == 0)
        for phase in voting:
            s.wait_for("the gateway", lambda: s.fetch(self.origins[phase] + "/open").status == 200)
        self.vote({phase: slice(cast, 5) if phase == "voting" else slice(1) for phase in voting})
        for phase in voting:
            if self.row.codes[phase] in STOPS_VOTING:
                self.make_up_lost_time(phase)
        if self.row.codes["voting"] == "disk":
            for alarms in (s.mailbox.texts("operator@", "kalpis server status"),
                           s.mailbox.texts("voting@", "Only the server's operator")):
                expect(alarms[1:], [], "further alarms about one full disk")
        self.count("voting", True)
        for phase in {"voting", "counting"} & set(self.elections):
            s.wait_for("the result's mail", lambda: has_mail(s, phase + "-member", "/result/"))


def run_row(row):
    with row.site() as site:
        outage = Outage(site, row)
        outage.prepare()
        with contextlib.ExitStack() as damage:
            with outage.holding(0):
                outage.begin(damage)
            cast = outage.suffer()
        outage.recover(cast)
