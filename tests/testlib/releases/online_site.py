"""
online_site.py: the machine of an election that `kalpis online` has stored, and a mail server for it
on loopback.
"""
import contextlib
import email
import glob
import http.client
import os
import re
import shutil
import struct
import subprocess
import tarfile
import time

from testlib import BUILD, polling, read_text
from testlib.mail import MAIL_POLICY, MailServer
from testlib.releases import stored
from testlib.servers.last_steps import vote_on_page
from testlib.servers.online_cases import Site
from ports import free_base

# The ports in v4/online.ini.
GATEWAY_PORT, MAIL_PORT = 8440, 2525
RECOVERY_KEY, PASSWORD = "5a" * 32, "old secret"
REFUSED = range(1, 100)   # the exit codes of a refused command
CODE = re.compile(r"\b(?:\w{4}-){5}\w{4}\b")
SENDMAIL = '#!/bin/sh\ncd "$(dirname "$0")" && cat >new && mv new "mail/$(date +%s%N)"\n'


def deferring(names):
    """The replies of a mail server that defers these people's mail."""
    return {f"{name}@example.org": "450 mailbox busy" for name in names}


@contextlib.contextmanager
def stored_site(*archives):
    """Unpacks these files of tests/compat/, and yields their service, which is not yet running."""
    with stored.new_folder() as folder, \
            contextlib.closing(StoredService(folder, stored.CONTINUED_AT)) as s:
        for name in archives:
            with tarfile.open(f"{stored.COMPAT}/{name}.tar.xz") as tar:
                tar.extractall(folder)
        stored.relocate(folder)
        yield s


class StoredService(Site):
    def __init__(self, folder, now):
        self.folder, self.process, self.port, self.parsed = folder, None, free_base(), {}
        self.home, self.patience = self.path("home"), 300
        for name in ("mail", "backups"):
            os.mkdir(self.path(name))
        os.chmod(self.write("sendmail", SENDMAIL), 0o700)
        self.write("passphrase", "machine-key:" + os.urandom(32).hex())
        for name in ("online.ini", "members.csv"):
            shutil.copy(os.path.join(stored.V4, name), folder)
        stored.relocate(folder)
        self.smtp = MailServer(folder=self.path("mail"), user="kim", password=PASSWORD)
        self.machine = stored.Machine(folder, now)
        self.shift = self.machine.shift
        self.machine.move(GATEWAY_PORT, self.port)
        self.machine.move(MAIL_PORT, self.smtp.port)
        self.env = {**os.environ, "LC_ALL": "C", **self.machine.environment()}

    def online(self, *words, **how):
        """Returns the command's output as one line."""
        p = self.run("kalpis-host", "online", "--home", self.home, *words, **how)
        return " ".join((p.stdout + p.stderr).split())

    def restore(self, backup, password=PASSWORD, **how):
        """On a new machine."""
        self.stop()
        shutil.rmtree(self.home, ignore_errors=True)
        output = self.online("restore", backup, typed=f"{RECOVERY_KEY}\n{password}\n", **how)
        stored.relocate(self.folder)
        return output

    def move_nodes(self):
        """Their addresses are in the manifest, and before that in the invitations."""
        for path in stored.files(f"{self.home}/public"):
            if path.endswith(".json") or "invitation" in path:
                for port in re.findall(r'"127\.0\.0\.1:(\d+)"', read_text(path)):
                    self.machine.move(int(port))
        for port in stored.node_ports(self.home):
            self.machine.move(port)
        self.env.update(self.machine.environment())

    def now(self):
        return time.time() + self.shift

    def pass_days(self, days):
        self.shift += int(days * 86400)
        with open(self.path("clock"), "r+b") as f:
            f.write(struct.pack("q", self.shift))

    def start(self, **env):
        with open(self.path("service.log"), "ab") as log:
            self.process = subprocess.Popen(
                [os.path.join(BUILD, "cheap", "kalpis-host"), "online", "--home", self.home,
                 "serve"], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**self.env, **env})

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        if self.process is not None:
            self.process.terminate()
            self.process.wait(60)

    def connect(self):
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)

    def wait_for(self, what, find):
        """Starts the service again if it has ended, as systemd would."""
        for _ in polling(lambda: f"{what}; state {self.state()}", self.patience):
            if found := find():
                return found
            if self.process.poll() is not None:
                self.start()

    def mails(self, to, containing=""):
        for path in sorted(glob.glob(self.path("mail", "*"))):
            if path not in self.parsed:
                with open(path, "rb") as f:
                    m = email.message_from_binary_file(f, policy=MAIL_POLICY)
                self.parsed[path] = (str(m["To"]), m.get_content())
        return [text for who, text in self.parsed.values()
                if who == f"{to}@example.org" and containing in text]

    def codes(self, member):
        """The different codes that this member was sent, oldest first."""
        return list(dict.fromkeys(c for text in self.mails(member) for c in CODE.findall(text)))

    def first_codes(self, members):
        return [self.wait_for(f"a code for {m}", lambda m=m: self.codes(m))[0] for m in members]

    def vote(self, members):
        """The first votes for Ada, the second for Ben, the third for Cleo, and so on in turn."""
        self.cast(self.first_codes(members))

    def vote_on_page(self, who, option):
        """With the link in the member's latest mail, and the voting page's code."""
        link = self.link(who)
        self.fetch("/open")
        vote_on_page([link], [[[option]]], GATEWAY_PORT=str(self.port))

    def await_backup(self):
        """Restarts the service, which then makes a backup."""
        self.stop()
        made = self.write(f"{self.home}/private/backed-up", "")
        self.start()
        self.wait_for("a backup", lambda: os.path.getsize(made) > 0)
        self.settle()

    def close(self):
        self.stop()
        self.smtp.stop()
