"""
parties.py: the operator's server, the members' browsers and the trustees of a drawn election.
"""
import contextlib
import os
import re
import shutil

from testlib import read
from testlib.meetings import hall
from testlib.servers import web_people
from testlib.servers.partner_harness import OperatedServer


def has_stopped(server):
    """Whether it knows that it is not the newest copy.  Asking `status` would cost a process."""
    return os.path.exists(server.path("home", "private", "stale"))


class LifecycleServer(OperatedServer):
    """A server with backups and without Caddy."""

    def __init__(self, folder):
        super().__init__(folder, leases=1)
        self.inboxes, self.delivered, self.answered = {}, 0, 0
        self.old_machine, self.cleanup = None, contextlib.ExitStack()
        self.is_operator_away = False
        self.use_backups()

    def stop(self):
        self.cleanup.close()
        super().stop()

    def install(self):
        if not os.path.exists(self.path("bin")):
            super().install()

    def clear(self):
        """Leaves only the programs, for the next election."""
        for name in set(os.listdir(self.folder)) - {"bin", "share"}:
            (shutil.rmtree if os.path.isdir(self.path(name)) else os.unlink)(self.path(name))

    def inbox(self, address):
        """The texts so far, each as one line.  Parsing a mail is slow, so it is done once."""
        for mail in self.mailbox.messages[self.delivered:]:
            self.inboxes.setdefault(mail["To"].addresses[0].addr_spec, []).append(
                " ".join(mail.get_content().split()))
            self.delivered += 1
        return self.inboxes.get(address, [])

    @contextlib.contextmanager
    def operator_away(self):
        self.is_operator_away = True
        try:
            yield
        finally:
            self.is_operator_away = False

    def approve_everything(self):
        """A careless operator, against whom the server must still keep to one count."""
        if self.is_operator_away:
            return
        for text in self.inbox(self.settings["server"]["contact"])[self.answered:]:
            self.answered += 1
            if re.search(r"server approve \w{12}", text):
                for question in self.questions():
                    self.attempt("approve", question, "--yes",
                                 *["--ballots-taken=no"] * (not os.environ.get("OLD")))


class Browsers(hall.Voters):
    """One Node.js process with the voting page's code, which serves one election after another."""

    def __init__(self, run, remembers=True):
        super().__init__({"RUN": run}, *["--remember"] * remembers)

    def cast(self, ballots):
        """ballots: {link: choices}.  Returns the page's last screen for each link."""
        errors = self.errors(list(ballots.items()))
        assert "Node.js failed" not in errors.values(), errors
        return {link: error or "voted" for link, error in errors.items()}

    def look_up(self, links):
        return self.cast(dict.fromkeys(links))


class Trustees(web_people.Election):
    """Three people with tally-trustee.  Only the first `counting` of them decrypt."""
    PEOPLE = [{"name": name, "address": f"trustee{i}@example.net"}
              for i, name in enumerate(["Jun Sato", "Lea Winter", "Åsa Öberg"])]

    def __init__(self, site, origin):
        super().__init__(origin, site.folder, site.env)
        self.site, self.counting, self.decrypted = site, 0, []
        self.people, self.away = list(self.PEOPLE), set()
        self.cancelled = []   # the tokens of invitations that were withdrawn

    def connect(self):
        return self.site.connect(self.origin)

    def token_of(self, trustee):
        """From the newest link in their mail, or None."""
        mails = " ".join(self.site.inbox(self.people[trustee]["address"]))
        links = web_people.TRUSTEE_LINK.findall(mails)
        return links[-1][1].encode() if links else None

    def make_answer(self, trustee, task):
        if task != "decrypt":
            return super().make_answer(trustee, task)
        # They count from a fresh copy of their key files, so only the server prevents two counts.
        kept, self.folder = self.folder, shutil.copytree(self.folder, self.folder + "-copy")
        try:
            share = super().make_answer(trustee, task)
            self.decrypted.append(read(self.path("chain")))
            return share
        finally:
            shutil.rmtree(self.folder)
            self.folder = kept

    def play(self, state):
        self.known, self.tokens = state, {}
        for i in (i for i in range(len(self.people)) if i not in self.away):
            token, task = self.token_of(i), state["trustees"][i]["task"]
            if token and "restore" in state["trustees"][i]:
                answer = "counted" if self.decrypted else "not-counted"
                self.fetch("/paper", token + f"kalpis-restore {state['trustees'][i]['restore']} "
                                             f"{answer}".encode())
            if token and i < {"decrypt": self.counting, "approve": 2}.get(task, 3):
                self.tokens[i] = token
        try:
            self.play_trustees()
        except AssertionError as refusal:   # the election can move on while a trustee works
            self.trouble = refusal
