"""
online_site.py: the server of the online election in v4/, and a mail server for it on loopback.
"""
import os
import re
import shutil

from testlib.mail import MailServer
from testlib.releases import stored
from testlib.servers.online_cases import Server

# The ports in v4/online.ini.
GATEWAY_PORT, MAIL_PORT = 8440, 2525
RECOVERY_KEY = "5a" * 32
CODE = re.compile(r"\b(?:\w{4}-){5}\w{4}\b")


def deferring(names):
    """The replies of a mail server that defers these people's mail."""
    return {f"{name}@example.org": "450 mailbox busy" for name in names}


class StoredService(Server):
    def __init__(self, folder, now):
        super().__init__(folder, 0)
        for name in ("online.ini", "members.csv"):
            shutil.copy(os.path.join(stored.V4, name), folder)
        stored.relocate(folder)
        self.patience = 300
        self.smtp = MailServer(folder=self.path("mail"), user="kim", password="old secret")
        self.machine = stored.Machine(folder, now)
        self.shift = self.machine.shift
        self.machine.move(GATEWAY_PORT, self.port)
        self.machine.move(MAIL_PORT, self.smtp.port)
        self.env.update(self.machine.environment())

    def move_nodes(self):
        for port in stored.node_ports(self.home):
            self.machine.move(port)
        self.env.update(self.machine.environment())

    def codes(self, member):
        """The different codes that this member was sent, oldest first."""
        return list(dict.fromkeys(c for text in self.mails(member) for c in CODE.findall(text)))

    def ballots_of(self, members):
        """The first votes for Ada, the second for Ben, the third for Cleo, and so on in turn."""
        return self.make_ballots([self.wait_for(f"a code for {m}", lambda m=m: self.codes(m))[0]
                                  for m in members])

    def vote(self, members):
        for ballot in self.ballots_of(members):
            self.wait_for("the ballot to be accepted",
                          lambda b=ballot: self.request("/ballot", b)[0] in (200, 202))

    def close(self):
        self.stop()
        self.smtp.stop()
