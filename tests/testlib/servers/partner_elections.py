"""
partner_elections.py: an election on the servers of partner_harness.py, as its organiser, members
and operators see it: through the API, their mail, the public pages and the operator's commands.
"""
import collections
import json
import os
import re
import subprocess
import time

from testlib import BUILD, expect, finish, subtest
from testlib.jobs import chosen_cases
import ports
from testlib.servers.partner_harness import Partners
from testlib.servers.server_elections import member_list
from testlib.servers.web_people import VOTING_LINK, vote

STV = {"kind": "people", "text": "Who shall sit on the board?", "method": "stv", "seats": 2,
       "options": [{"name": name} for name in ("Ada", "Ben", "Cleo", "Dov", "Eve", "Finn", "Gus")]}
FINISH_S, DAY_S = 5 * 60, 86400
STEP_MINUTES = 3   # a trustee treats a gap of over five minutes as an outage
QUIET_S = 6


def run_scenarios(scenarios, **servers):
    """Runs the scenarios that the arguments select, or all.  Each gets new servers."""
    for name, scenario in chosen_cases(*scenarios):
        with subtest(name), Partners(**servers) as p:
            scenario(p)
        while ports.HELD:
            ports.HELD.pop().close()
    return finish()


def hold_another_election(p):
    """For a restore after which nothing is left to vote on."""
    p[0].mailbox.messages.clear()
    e = SharedElection(p, 5, title="Next year").start(started_before=False).wait_open()
    e.vote(5)
    e.close()
    expect(e.count_attended(), True, "a result")
    e.check_result()


class SharedElection:
    """Members count from 1.  p[0] is home, and `partners` are by default all other servers."""

    def __init__(self, p, members, partners=None, hours=2, title="Board 2027", **draft):
        self.p, self.servers = p, [p[0], *(partners or p[1:])]
        self.unused = list(range(1, members + 1))
        self.ballots, self.votes, self.approvals = 0, collections.Counter(), []
        self.api = p.prepare(title, member_list("member", members), partners=partners,
                             days=hours / 24, **{"minimum": 5, **draft})
        self.origins, self.refused_clause = {}, None
        self.mailed, self.mails_read = {}, 0

    def start(self, **answers):
        self.api.order("start", **answers)
        self.origins = {self.p[0]: self.api.get()["origin"]}
        self.learn_origins()
        return self

    def learn_origins(self):
        hosts = [s.host for s in self.servers]
        self.p.wait_for("the offer", lambda: [s["host"] for s in self.listed()] == hosts)
        self.origins = {s: found["origin"] for s, found in zip(self.servers, self.listed())}

    # --- the public pages -----------------------------------------------------------------------

    def running(self):
        return [s for s in self.servers if s.is_running()]

    def document(self, server, path):
        """{} while the server does not serve it."""
        try:
            r = server.fetch(self.origins[server] + path)
        except (ConnectionError, FileNotFoundError):
            return {}
        return r.json if r.status == 200 else {}

    def state(self, server=None):
        return self.document(server or self.running()[0], "/state")

    def listed(self, server=None):
        return self.state(server).get("servers", [])

    def state_of(self, subject, seen_by=None):
        return next((s["state"] for s in self.listed(seen_by) if s["host"] == subject.host), None)

    def wait_phase(self, phase):
        self.p.wait_for(f"phase {phase} on every server", lambda: all(
            self.state(s).get("phase") == phase for s in self.running()))

    # --- members --------------------------------------------------------------------------------

    def links(self):
        """Each member's links, one for each server."""
        found = self.mailed
        for message in self.p[0].mailbox.messages[self.mails_read:]:
            self.mails_read += 1
            if to := re.search(r"member(\d+)@", str(message["To"])):
                links = [m[0] for m in VOTING_LINK.finditer(message.get_content())]
                found.update({int(to[1]): links} if links else {})
        return found

    def wait_open(self):
        self.p.wait_for("the members' mail", lambda: len(self.links()) >= len(self.unused))
        self.wait_phase("open")
        self.fingerprint = self.state()["fingerprint"]
        return self

    def take_links(self, count, through=None):
        """The links of members who have not voted, spread over these servers."""
        links, through = self.links(), through or self.running()
        return [links[self.unused.pop()][self.servers.index(through[i % len(through)])]
                for i in range(count)]

    def cast(self, links):
        """Returns when each of these members has verified a receipt."""
        outcomes = list(vote(links, self.ballots + 1, **self.p.voter_env()))
        expect([o.get("error") for o in outcomes], [None] * len(links), "the voting page")
        for outcome in outcomes:
            self.ballots += 1
            self.votes.update({(v[0], v[2]): v[4] for v in outcome["votes"]})
        return outcomes

    def vote(self, count, through=None):
        return self.cast(self.take_links(count, through))

    # --- time -----------------------------------------------------------------------------------

    def has_noticed(self, server):
        peer = self.document(server, "/peer")
        return peer and (peer["time"] >= self.moment or peer["phase"] in ("final", "cancelled"))

    def jump(self, minutes):
        """Moves all clocks, and waits until every running service has seen the new time."""
        self.p.pass_minutes(minutes)
        self.moment = self.p.now() // 60 * 60
        self.p.wait_for("the services", lambda: all(map(self.has_noticed, self.running())))

    def walk_to(self, moment):
        """Advances the clocks in steps so small that no trustee suspects an outage."""
        while self.p.now() < moment:
            self.jump(STEP_MINUTES)

    def skip_to(self, moment, walked_s=0):
        """Jumps ahead, except with one partner, which would treat a jump as an outage."""
        if len(self.servers) > 2 and (gap := moment - walked_s - self.p.now()) > 0:
            self.jump(gap / 60)
        self.walk_to(moment)

    def close(self):
        """Voting closes, and the gateways get time for their reports."""
        closes = self.state()["closes"]
        self.skip_to(closes, STEP_MINUTES * 60)
        self.finish = closes + FINISH_S
        while (left := self.finish - 60 - self.p.now()) > 0:   # voters may still finish
            self.jump(min(STEP_MINUTES, (left + 1) / 60))

    def wait_reports(self):
        self.wait_phase("closed")
        self.p.wait_for("the gateways' reports", lambda: all(
            self.state_of(s) != "working" for s in self.running()))

    # --- the count ------------------------------------------------------------------------------

    def count_unattended(self):
        """From the close to the result, with all servers running and nobody asked."""
        self.close()
        self.wait_reports()
        self.walk_to(self.finish + 60)
        if len(self.servers) < 4:
            self.wait_phase("counting")
            self.walk_to(self.p.now() + 9 * 60)
        self.check_result()
        expect([mail for s in self.servers for mail in s.operator_mail("server approve")
                if not any(question in mail for question in s.upgrade_questions)], [],
               "questions to the operators")

    def approve(self):
        """Every operator approves what they were asked by mail, except for `refused_clause`."""
        for s in self.running():
            for question in s.questions():
                s.wait_for("the mail with the question", lambda: s.operator_mail(question) or
                           question not in s.questions())
                s.wait_for("its clause", lambda: question not in s.questions() or
                           self.document(s, "/peer").get("trustee") == "asks")
                is_refused = self.document(s, "/peer").get("clause") == self.refused_clause
                s.operate("approve", question, "--no" if is_refused else "--yes",
                          codes=(0, 66))   # 66: the question has been withdrawn
                self.approvals.append(s.host)

    def wait_quiet(self):
        """Returns once nothing has changed for a while.  Returning early only moves the clocks
        sooner than necessary."""
        last, since = None, time.monotonic()
        for _ in range(600):
            seen = [{**self.document(s, "/peer"), "time": 0} for s in self.running()]
            if seen != last:
                last, since = seen, time.monotonic()
            if time.monotonic() > since + QUIET_S or self.is_final():
                return
            time.sleep(0.5)

    def is_final(self):
        return all(self.state(s).get("phase") == "final" for s in self.running())

    def count_attended(self, rounds=16):
        """After close(): time passes, and operators approve what they are asked.  Returns whether
        every running server has the result."""
        self.wait_quiet()
        self.walk_to(self.finish + 60)
        for _ in range(rounds):
            self.wait_quiet()
            if self.is_final():
                return True
            before = len(self.approvals)
            self.approve()
            if len(self.approvals) == before:
                self.skip_to(max(self.finish + DAY_S, self.p.now() + 3600) + 60, 9 * 60)
        return self.is_final()

    def verify(self, server):
        """What an observer finds in the archive that this server publishes."""
        url = self.origins[server] + "/result/election.kalpis"
        archive = self.p.wait_for(url, lambda: (r := server.fetch(url)).status == 200 and r.body)
        with open(server.path("published.kalpis"), "wb") as f:
            f.write(archive)
        p = subprocess.run([os.path.join(BUILD, "cheap", "voter-observer"), "verify", "--json",
                            "--fingerprint", self.fingerprint, f.name], capture_output=True,
                           timeout=600, check=False)
        expect(p.returncode, 0, f"the verifier's exit code for {url}")
        return json.loads(p.stdout)

    def check_result(self):
        """Each running server publishes a valid archive with exactly the receipted votes.  Of a
        ranking, the first choices are compared."""
        self.wait_phase("final")
        for server in self.running():
            report = self.verify(server)
            ballots = next(c["count"] for c in report["checks"] if c["name"] == "ballots")
            votes = {(c["contest"], o["option"]): o["votes"]
                     for c in report["contests"] for o in c["options"]}
            expect((ballots, votes), (self.ballots, dict(self.votes)), f"{server.host}'s result")
        return report
