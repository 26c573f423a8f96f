"""
last_steps.py: how a test of a server ends.  Members vote with the voting page's code, and an
observer verifies the published result.
"""
import json
import os
import re
import subprocess

from testlib import BUILD, expect
from testlib.meetings import hall   # casts ballots with the voting page's code in Node.js


def mailed_links(server, origin, count):
    """Waits until this many voting links of this election have been mailed."""
    def find():
        links = re.findall(re.escape(origin) + r"/#[0-9A-Z-]+\.[0-9A-Z-]+",
                           "\n".join(server.mailbox.texts("")))
        return len(set(links)) >= count and list(dict.fromkeys(links))
    return server.wait_for("the voting links", find)


def vote_on_page(links, ballots, **route):
    """Each ballot lists the chosen options of each question.  Requests go to the link's port on
    loopback, unless `route` has RUN or GATEWAY_PORT (hall_voters.mjs)."""
    errors = hall.cast(list(zip(links, ballots, strict=True)), route)
    expect(list(errors.values()), [None] * len(ballots), "the voting page's errors")


def skip_to_count(election, *others):
    """Moves the clock past the close. The other elections close at the same time."""
    server = election.organiser.server
    server.pass_minutes(max(election.get()["closes"] - server.now(), 0) / 60 + 2)
    server.wait_for("the close",
                    lambda: all(e.get()["phase"] != "open" for e in (election, *others)))
    server.pass_minutes(4)   # a longer jump would look like a restore, and need the operator


def verify_votes(server, url, fingerprint, ballots):
    """The archive at this address is valid, and its totals are those of these ballots."""
    with open(server.path("published.kalpis"), "wb") as f:
        f.write(server.wait_for(url, lambda: (r := server.fetch(url)).status == 200 and r.body))
    report = json.loads(subprocess.run(
        [os.path.join(BUILD, "cheap", "voter-observer"), "verify", "--json", "--fingerprint",
         fingerprint, f.name], stdout=subprocess.PIPE, timeout=600, check=True).stdout)
    for contest, choices in zip(report["contests"], zip(*ballots), strict=True):
        if None in choices:   # the caller checks a contest that has no totals
            continue
        votes = [option["votes"] for option in contest["options"]]
        expect(votes, [sum(i in chosen for chosen in choices) for i in range(len(votes))],
               f"the verified votes at {url}")


def verify_result(election, ballots):
    server = election.organiser.server
    election.wait_phase("final")
    origin = election.get()["origin"]
    state = server.wait_for("the state",
                            lambda: (r := server.fetch(origin + "/state")).status == 200 and r)
    verify_votes(server, origin + "/result/election.kalpis", state["fingerprint"], ballots)


def hold_election(election, ballots):
    """Takes a complete draft, whose key the server holds, to its verified result."""
    server = election.organiser.server
    is_asked = "started-before" in [problem["code"] for problem in election.get()["problems"]]
    election.order("start", **({"started_before": False} if is_asked else {}))
    election.wait_phase("open")
    links = mailed_links(server, election.get()["origin"], len(ballots))
    vote_on_page(links[:len(ballots)], ballots, RUN=server.run)
    skip_to_count(election)
    verify_result(election, ballots)
