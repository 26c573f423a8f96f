"""
online_walk.py: the people of an online election, who act in any order, and a plain count of their
votes.  Whatever they do, `finish` must find a verified result, a verified cancellation, or a mail
that tells the organiser what is missing.
"""
import contextlib
import glob
import os
import re
import signal
import time

from testlib import expect, read
from testlib.servers.online_cases import JARGON, Server

NAMES = ["Ruth Okafor", "Jun Sato", "Léa"]
REFUSALS = range(1, 100)   # the exit codes of a refused command
MINIMUM = 3


class Walk(Server):
    def __init__(self, folder, members):
        super().__init__(folder, members)
        self.use_shifted_clock()
        self.members = [f"member{i}" for i in range(1, members + 1)]
        self.votes = {}          # maps a member's index to the chosen candidate's
        self.replacing = set()   # members who asked for a new code
        self.gone = set()        # trustees who never come again
        self.ceremony = [set(), set(), set()]
        self.screens, self.uploads = [], 0

    def phase(self):
        return self.wait_for("the state", self.state)["phase"]

    def now(self):
        return time.time() + self.shift

    def freeze_nodes(self):
        pid = self.process.pid
        for child in read(f"/proc/{pid}/task/{pid}/children").decode().split():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):   # it has just ended
                if b"tally-server\0run" in read(f"/proc/{child}/cmdline"):
                    os.kill(int(child), signal.SIGSTOP)

    def order(self, *words):
        """A command of the organiser.  A refusal must be explained."""
        p = self.online(*words, ok=(0, *REFUSALS))
        self.screens.append(p.stdout + p.stderr)
        expect(bool(self.screens[-1].strip()), True, f"an answer to {words}")
        print(*words, "->", self.screens[-1].strip().split("\n")[0])
        return p.returncode == 0

    def add(self):
        name = f"late{len(self.members)}"
        if self.order("add", f"{name}@example.org"):
            self.members.append(name)

    def resend(self, i, name):
        if self.order("resend", f"{self.members[i]}@example.org", f"{name}@example.org"):
            self.members[i] = name
            self.replacing.add(i)

    def extend(self, days):
        closes = self.wait_for("the state", self.state)["closes"] + days * 86400
        self.order("extend", time.strftime("%Y-%m-%d %H:%M", time.gmtime(closes)))

    def visit(self, trustee, agrees=True, steps=8):
        """Does all that is due, as an open page would.  False: there was nothing to do."""
        has_acted = False
        for _ in range(steps * (trustee not in self.gone)):
            self.settle()
            state = self.wait_for("the nodes' first start", lambda: (s := self.state()) and (
                s["phase"] != "signing" or self.now() > s["closes"] or
                any(t["task"] != "wait" for t in s["trustees"])) and s)
            task = state["trustees"][trustee]["task"]
            if task in ("wait", "done") or (task == "approve" and (
                    state["ballots"] < len(self.votes) if state["proposal"] == "end" else
                    state["proposal"] in ("extend", "cancel") and not agrees)):
                break
            try:
                answer = self.make_answer(trustee, task)
            except AssertionError as error:   # too early, or the chain has grown
                print(NAMES[trustee], "cannot", task, error)
                break
            print(NAMES[trustee], task, state["proposal"] or "")
            if task == "ceremony":
                self.ceremony[trustee].add(answer[0])
            self.fetch("/card" if task == "card" else "/paper", self.token(trustee) + answer)
            for mix_step in sorted(glob.glob(self.path("answer.[0-9]*")), key=len):
                self.fetch("/paper", self.token(trustee) + read(mix_step))
            self.uploads += 1
            self.wait_for("the upload to be processed",
                          lambda: not glob.glob(self.path("home/inbox/*.0???????")))
            has_acted = True
        return has_acted

    def vote(self, i, choice, waits=True):
        self.settle()
        if i in self.votes or self.phase() != "open" or self.now() + 900 > self.state().get(
                "closes", 0) or not self.mails(self.members[i], "voting code:"):
            return
        try:
            ballot = self.make_ballots([self.code(self.members[i])] * 3)[choice]
        except AssertionError:
            expect(i in self.replacing, True, "only a replaced code may fail")
            return
        status = self.wait_for("an answer to the ballot", lambda: (
            (code := self.request("/ballot", ballot)[0]) == 202 or
            (code == 409 and i in self.replacing)) and code)
        print(self.members[i], "votes for", choice, status)
        if status == 202:
            self.votes[i] = choice
            if waits or i in self.replacing:
                self.wait_state(ballots=len(self.votes))

    def check(self):
        if any(self.mails(who, "voting code:") for who in self.members):
            expect([len(steps) for steps in self.ceremony], [3] * 3, "steps before the first code")
        if os.path.exists(page := self.path("home", "status", "index.html")):
            self.screens.append(read(page).decode())

    # --- the end ---

    def is_over(self):
        return self.phase() in ("final", "cancelled")

    def let_trustees_finish(self):
        """Days pass only when nothing has happened for a while."""
        for _ in range(60):
            if self.is_over():
                return
            if any([self.visit(trustee) for trustee in range(3)]):
                continue
            state = self.wait_for("the state", self.state)
            if state["phase"] in ("ready", "open") and self.now() < state["closes"]:
                until = state["opens"] if state["phase"] == "ready" else state["closes"] + 600
                self.pass_days(max(0, until - self.now() + 60) / 86400)
            elif self.gone or self.now() > state["closes"]:
                before = self.state()
                time.sleep(1)
                if self.find_request():
                    return
                if self.state() == before:
                    self.pass_days(1)

    def find_request(self):
        """What the organiser was asked for, if the election cannot go on without it."""
        state = self.wait_for("the state", self.state)
        awaited = [i for i, t in enumerate(state["trustees"]) if t["task"] != "wait"]
        has_opened = bool(self.mails("kim", "Voting is open"))
        if not has_opened and self.now() > state["closes"]:
            return self.mails("kim", "passed before voting could open")
        if set(awaited) <= self.gone and len(self.gone) > has_opened and state["phase"] != "open":
            return [m for i in awaited for m in self.mails("kim", f"waiting for {NAMES[i]}")]
        return []

    def check_result(self):
        output = self.verify()
        counts = [int(line.split()[-1]) for line in output.splitlines()
                  if re.search(r"\b(ada|ben|cleo)\b", line) and line.split()[-1].isdigit()]
        plain = [list(self.votes.values()).count(c) for c in range(3)]
        expect(self.state()["ballots"], len(self.votes), "ballots on the chain")
        expect(counts, [] if 0 < len(self.votes) < MINIMUM else plain, output)
        reported = self.wait_mail("kim", "have been counted")
        if self.votes:
            expect(("Too few" in reported, "a tie" in reported),
                   (not counts, counts.count(max(plain)) > 1), reported)
        for who in self.members:
            self.wait_mail(who, "have been counted")

    def finish(self):
        self.let_trustees_finish()
        self.check()
        end = self.phase()
        if end == "final":
            self.check_result()
        elif end != "cancelled":
            expect(bool(self.find_request()), True, f"a request, in {self.state()}")
            end = "request"
            self.pass_days(max(0, self.state()["closes"] - self.now()) / 86400 + 31)
            expect(self.order("cancel", "It cannot go on"), True, "cancelling a stuck election")
        elif any(self.mails(who, "voting code:") for who in self.members):
            self.verify()
            self.wait_mail(self.members[0], "/result/")
            expect(b"election was cancelled" in self.fetch("/result/"), True, "the result page")
        self.wait_for("deletion to be allowed", lambda: self.order("delete"))
        self.wait_for("the deletion", lambda: not os.path.exists(self.path("home/private/started")))
        if end != "final":
            for who in "kim", "ruth":
                self.wait_mail(who, "was cancelled")
        for who in {"member1", *self.members}:
            expect(self.files_with(f"{who}@".encode()), [], "files with a member's address")
        for text in self.screens + [text for _, text in self.parsed.values()]:
            expect(JARGON.findall(text), [], text)
        return end
