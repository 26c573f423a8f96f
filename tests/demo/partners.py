"""
partners.py: `make demo-partners`.  Four servers on localhost hold an election, and one of them is
lost with its disk while members vote.  The other three finish it.

The servers are the real ones, but their clock can be moved.  LOSE is the server to lose, from 1
(the election's home, and the default) to 4.  VOTERS and SEED may be set.
"""
import json
import os
import random
import signal
import subprocess
import textwrap

from web_people import VOTING_LINK, PlainCount, vote
from gateway_cases import BUILD, expect   # web_people has put their folder on the path
from partner_harness import Partners
from server_elections import member_list

LOSE, VOTERS = int(os.environ.get("LOSE", 1)), int(os.environ.get("VOTERS", 12))
SEED = int(os.environ.get("SEED", random.randrange(10 ** 6)))


def say(text, indent=""):
    print("\n" * (not indent) + textwrap.fill(text, 100, initial_indent=indent,
                                              subsequent_indent=indent), flush=True)


def state(p, origin):
    r = p.fetch(origin + "/state")
    return r.json if r.status == 200 else {}


def cast(count, secrets, origins, seed):
    """The members take turns among these addresses."""
    for outcome in vote([f"{origins[i % len(origins)]}/#{secret}"
                         for i, secret in enumerate(secrets)], seed):
        expect(outcome.get("error"), None, "the voting page's error")
        count.add(outcome)
    say(f"{count.ballots} of {VOTERS} members have a receipt.", "    ")


def start(p):
    """Returns the four origins, the fingerprint, and the secret part of each member's link."""
    e = p.prepare("Board 2027", member_list("member", VOTERS), days=1)
    e.order("start")
    mails = [p.wait_for("a member's mail", lambda: p[0].mailbox.texts(f"member{i + 1}@", "/#"))[0]
             for i in range(VOTERS)]
    known = e.get()["state"]
    origins = [server["origin"] for server in known["servers"]]
    expect([origin for origin in origins if origin not in mails[0]], [], "addresses not mailed")
    return origins, known["fingerprint"], [VOTING_LINK.search(m)[0].split("#")[1] for m in mails]


def finish(p, origins):
    """Moves the clock on whenever the servers are waiting for it, and plays the operators."""
    def reach(*phases):
        def has_reached():
            for s in map(p.server_of, origins):
                for question in s.questions():
                    say(s.operate("approve", question, "--yes").split(": ", 1)[1], "    | ")
                    say(f"{s.host}$ kalpis server approve {question} --yes", "    ")
            return all(state(p, origin).get("phase") in phases for origin in origins)
        p.wait_for(f"the phase {phases[0]}", has_reached)

    say("The clock jumps to the closing time.")
    p.pass_minutes((state(p, origins[0])["closes"] - p.now()) / 60 + 1)
    reach("closed")
    say("The servers wait a day for the lost one.  The clock jumps again, and the operators are "
        "asked whether to count without it.  They are also asked about the jumps, which look like "
        "a restored snapshot.")
    p.pass_minutes(24 * 60 + 10)
    reach("counting")
    p.pass_minutes(11)
    reach("final")


def verify(p, origin, fingerprint, count):
    archive = p.wait_for("the archive", lambda: (r := p.fetch(
        origin + "/result/election.kalpis")).status == 200 and r.body)
    with open(path := os.path.join(p.folder, "election.kalpis"), "wb") as f:
        f.write(archive)
    report = json.loads(subprocess.check_output([os.path.join(BUILD, "cheap", "voter-observer"),
                                                 "verify", "--json", path, "-f", fingerprint]))
    counts = {c["option"]: c["count"] for c in report["result"][0]["counts"]}
    expect((report["turnout"]["live"], {key: counts[key[2]] for key in count.votes}),
           (VOTERS, dict(count.votes)), "the turnout and the votes")
    say(f"{origin}/result/ verifies: " +
        ", ".join(f"{key[3]} {counts[key[2]]}" for key in count.votes), "    ")


def main():
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    count = PlainCount()
    say(f"Four servers start, and each operator lists the other three (SEED={SEED}).")
    with Partners(4) as p:
        for s in p:
            say(f"{s.host}  {s.settings['server']['operator']}", "    ")
        say("An organiser on the first chooses the others as partners, and presses Start.  The "
            "servers make the key together, and the members are mailed these addresses:")
        origins, fingerprint, secrets = start(p)
        for origin in origins:
            say(origin, "    ")
        say("Half of the members vote.")
        cast(count, secrets[:VOTERS // 2], origins, SEED)
        say(f"The server {p[LOSE - 1].host} is killed, and its disk is erased.  The other members "
            "vote at the remaining addresses.")
        p[LOSE - 1].lose()
        del origins[LOSE - 1]
        cast(count, secrets[VOTERS // 2:], origins, SEED + 1)
        finish(p, origins)
        say("Each remaining server publishes the result.  An observer verifies their archives.")
        for origin in origins:
            verify(p, origin, fingerprint, count)
    say(f"All {VOTERS} ballots were counted, and the result equals the members' choices.")


if __name__ == "__main__":
    main()
