"""
online_site.py: the server of the online election in v4/, and a mail server for it on loopback.
"""
import os
import re
import shutil
import socketserver
import threading
import time

import testlib  # noqa: F401
import stored
from online_cases import Server

# The ports in v4/online.ini.
GATEWAY_PORT, MAIL_PORT = 8440, 2525
LOGIN = "AGtpbQBvbGQgc2VjcmV0"   # AUTH PLAIN for kim, "old secret"
RECOVERY_KEY = "5a" * 32
CODE = re.compile(r"\b(?:\w{4}-){5}\w{4}\b")


class MailSession(socketserver.StreamRequestHandler):
    """Just enough SMTP: it requires the login, and defers the addresses in `site.deferred`."""

    def say(self, reply):
        self.wfile.write(reply.encode() + b"\r\n")

    def handle(self):
        site, is_logged_in = self.server.site, False
        self.say("220 localhost")
        for line in map(bytes.decode, self.rfile):
            verb = line[:4].upper()
            if verb == "EHLO":
                self.say("250-localhost\r\n250-8BITMIME\r\n250 AUTH PLAIN")
            elif verb == "AUTH":
                if len(line.split()) == 2:
                    self.say("334 ")
                    line = self.rfile.readline().decode()
                is_logged_in = line.split()[-1:] == [LOGIN]
                self.say("235 OK" if is_logged_in else "535 wrong password")
            elif verb == "QUIT":
                return self.say("221 OK")
            elif not is_logged_in:
                self.say("530 log in first")
            elif verb == "RCPT" and any(f"<{name}@" in line for name in site.deferred):
                self.say("450 mailbox busy")
            elif verb == "DATA":
                self.receive(site)
            else:
                self.say("250 OK")
        return None

    def receive(self, site):
        self.say("354 go on")
        message = b""
        for line in self.rfile:
            if line == b".\r\n":
                name = str(time.time_ns())
                os.rename(site.write(name, message), site.path("mail", name))
                self.say("250 OK")
                return
            message += line.removeprefix(b".")


class Site(Server):
    def __init__(self, folder, now):
        super().__init__(folder, 0)
        for name in ("online.ini", "members.csv"):
            shutil.copy(os.path.join(stored.V4, name), folder)
        stored.relocate(folder)
        self.deferred, self.patience = [], 300
        self.smtp = socketserver.ThreadingTCPServer(("127.0.0.1", 0), MailSession)
        self.smtp.site, self.smtp.daemon_threads = self, True
        threading.Thread(target=self.smtp.serve_forever, daemon=True).start()
        self.machine = stored.Machine(folder, now)
        self.shift = self.machine.shift
        self.machine.move(GATEWAY_PORT, self.port)
        self.machine.move(MAIL_PORT, self.smtp.server_address[1])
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
        self.smtp.shutdown()
        self.smtp.server_close()
