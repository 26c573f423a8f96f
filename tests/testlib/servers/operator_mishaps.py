"""
operator_mishaps.py: a lost meeting and an edited domain, on a server behind a proxy, whether it is
installed from the packages or not.

s.attempt(words) runs an operator's command and types the recovery key. `home` is the server's
folder as the test sees it, `inner_home` as that command does, and `route` is for vote_on_page.
"""
import fcntl
import os
import pathlib
import re
import shutil

from testlib import expect
from testlib.servers.api_cases import has
from testlib.servers.last_steps import verify_votes, vote_on_page
from testlib.servers.outages import codes
from testlib.servers.proxies import DOMAIN
from testlib.servers.restore_cases import ADA, BEN
from testlib.meetings.server_meetings import Meeting
from testlib.servers import coop   # a sample cooperative's members

BALLOTS, SAVED = [ADA] * 3 + [BEN] * 4, 4   # Ben wins, but not among those that are saved


def operate(s, words):
    code, output = s.attempt(words)
    expect(code, 0, f"{words}: {output}")


def vote(s, m, first, last):
    vote_on_page([m.link(i + 1) for i in range(first, last)], BALLOTS[first:last], **s.route)
    s.wait_for("the turnout", lambda: m.view()["vote"]["ballots"] == last)


def open_vote(s):
    m = Meeting(s.login(), "General meeting", ["Ann Bo", "Cem Da", "Jo Li"])
    coop.upload_members(m.api)
    m.api.order("agenda", text="Who shall chair?\n- Ada Quill\n- Ben Stone\n")
    m.order("start")
    m.order("begin")
    m.origin, m.round = m.api.get()["origin"], m.open(1)
    vote(s, m, 0, SAVED)
    return m


def lose_ballots(s, m, cast):
    """Calls cast() after the last backup, loses the meeting's folder, and restores it."""
    operate(s, "backup")
    with open(os.path.join(s.home, "backup", "lock")) as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        cast()
        s.halt()
        shutil.rmtree(os.path.join(s.home, "elections", str(m.api.id)))
    s.start()
    operate(s, f"restore --election {m.api.id}")
    s.wait_for("the restored vote", lambda: m.settle()["vote"]["ballots"] == SAVED and
               s.fetch(m.origin + "/open").status == 200)


def finish(s, m, number, ballots):
    """Returns the minutes."""
    minutes = m.finish()
    verify_votes(s, f"{m.origin}/result/vote-{number}.kalpis",
                 re.findall(r"\b[0-9a-f]{64}\b", minutes)[-1], ballots)
    return minutes


def everybody_learns_of_a_restored_meeting_and_the_chair_repeats_the_vote(s):
    m = open_vote(s)
    expect("restore" in m.view(), False, "a notice before the restore")
    lose_ballots(s, m, lambda: vote(s, m, SAVED, len(BALLOTS)))
    notice = m.view()["restore"]
    expect(notice["round"], m.round, "the vote to repeat")
    has(s.fetch(m.origin + "/status/").body.decode(), notice["what"])
    has(s.fetch(m.origin + "/meeting").json, "restored")
    m.order("abandon", round=notice["round"])
    again = m.open(1)
    vote(s, m, 0, len(BALLOTS))
    expect("restore" in m.order("close", round=again, confirmed=True), False, "a lasting notice")
    s.wait_for("a link by mail", lambda: s.mailbox.texts(coop.MEMBERS[0].email, m.origin))
    has(finish(s, m, again, BALLOTS), notice["what"])
    has(s.fetch(m.origin + "/result/").body.decode(), notice["what"])


def change_address_and_back(s, e):
    """The operator edits server.ini while e is open. The caller's members vote afterwards."""
    path, copy = pathlib.Path(s.home, "server.ini"), pathlib.Path(s.home, "copy.ini")
    right, origin = path.read_text(), e.get()["origin"]
    for wrong in (re.sub(r"(?m)^port = .*", "port = 8443", right, count=1),
                  right.replace(f'"{DOMAIN}"', '"ballot.localhost"', 1)):
        expect(wrong != right, True, "an edit")
        path.write_text(wrong)
        code, output = s.attempt(f"setup --config {s.inner_home}/server.ini")
        expect((code, origin in output), (73, True), output)
    s.wait_for("the signed address in the status", lambda: origin in s.attempt("status")[1])
    expect(s.fetch(origin + "/open").status, 200, "the mailed address")
    copy.write_text(right)
    operate(s, f"setup --config {s.inner_home}/{copy.name}")
    copy.unlink()
    s.wait_for("the end of the problem", lambda: "domain" not in codes(e))
