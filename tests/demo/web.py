"""
web.py: `make demo-web`, a whole Kalpis server on localhost with a mailbox and simulated voters.

The server is the real one, behind Caddy, but its clock can be moved.  It prints the address of the
mailbox page, and runs until Ctrl-C.  SEED chooses the simulated votes.
"""
import collections
import contextlib
import os
import queue
import random
import re
import shutil
import signal
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time

from testlib.mail import html_of
import ports
from testlib.meetings.hall import Hall
from testlib.servers.web_people import TRUSTEE_LINK, VOTING_LINK, Election, vote
from testlib.servers.server_harness import Server
import web_mailbox

Mail = collections.namedtuple("Mail", "to subject text html")
FINISH_S = 5 * 60   # after the close, for ballots that are under way
FREE_BYTES = 64 << 20


class Demo(Server):
    def __init__(self):
        super().__init__(settings={"server": {"operator": "The Kalpis demo", "organisers": "*"},
                                   "limits": {"running": 4}}, leases=4)
        self.run = os.path.join(self.home, "run")
        self.mails, self.own, self.notes, self.elections = [], [], [], {}
        self.invitations, self.links, self.skip = [], queue.SimpleQueue(), None
        self.hall = Hall(self)
        self.seed = int(os.environ.get("SEED", random.randrange(10 ** 6)))

    def start(self):
        subprocess.run(self.command("setup", "--config", self.path("home", "server.ini")),
                       stdout=subprocess.DEVNULL, check=True)
        self.mailbox.messages.clear()
        self.caddy = self.spawn(["caddy", "run", "--config", self.path("home", "Caddyfile")],
                                "caddy.log", env={"PATH": os.environ["PATH"], "HOME": self.folder})
        self.has_caddy = True
        return super().start()

    def spawn(self, words, log, **how):
        """Ctrl-C reaches only this process, which then stops the others in order."""
        return super().spawn(words, log, start_new_session=True, **how)

    def election(self, origin):
        if origin not in self.elections:
            self.elections[origin] = Election(origin, self.folder, self.env)
        return self.elections[origin]

    def take_mail(self, mail):
        """Whoever asks for a login link is the user."""
        if "#login=" in mail.text and mail.to not in self.own:
            self.own.append(mail.to)
        if mail.to == self.settings["server"]["contact"]:
            self.play_operator(mail)
        elif ".meeting\n" in mail.text.replace("\r", ""):
            pass   # the hall plays the members of a meeting
        elif found := TRUSTEE_LINK.search(mail.text):
            e = self.election(found[1])
            if mail.to in self.own:
                e.has_real_trustee = True
            else:
                self.invitations.append((e, found[2].encode()))
        elif (found := VOTING_LINK.search(mail.text)) and mail.to not in self.own:
            e = self.election(found[1])
            is_new = mail.to not in e.members
            e.members.add(mail.to)
            if is_new and len(e.members) >= 20 and len(e.members) % 10 == 0:
                e.absent.add(mail.to)
            else:
                e.absent.discard(mail.to)
                e.links.add(found[0])
                self.links.put((e, found[0]))

    def play_operator(self, mail):
        if found := re.search(r"kalpis server approve (\w{12})", mail.text):
            subprocess.run(self.command("approve", found[1], "--yes"), capture_output=True,
                           env=self.env, check=False)
            self.notes.append("An election needed the operator's approval, and the demo gave it. "
                              "The question is among the mail to other people.")

    def play_members(self):
        while True:
            batch = [self.links.get()]
            time.sleep(1)
            batch += [self.links.get() for _ in range(self.links.qsize())]
            elections = {link: e for e, link in batch}
            self.seed += 1
            for outcome in vote(list(elections), self.seed):
                e = elections.pop(outcome["link"])
                if "votes" in outcome:
                    e.count.add(outcome)
                else:
                    e.failures.append(f'the voting page says "{outcome["error"]}"')
                e.links.discard(outcome["link"])
            for link, e in elections.items():
                e.failures.append("Node.js failed; see the terminal")
                e.links.discard(link)

    def move_clock_to(self, moment):
        """The user stays logged in."""
        seconds = int(moment - self.now()) + 1
        if seconds > 1:
            with contextlib.closing(sqlite3.connect(self.path("home", "private", "server.db"),
                                                    timeout=60)) as store, store:
                store.execute("UPDATE tokens SET expires = expires + ?", (seconds,))
            self.pass_minutes(seconds / 60)

    def play_election(self, e):
        e.known = e.state() or e.known
        phase = e.known.get("phase")
        if self.skip is e:
            self.move_clock_to(e.known["opens" if phase == "ready" else "closes"])
            self.skip = None
        if phase == "closed":
            self.move_clock_to(e.known["closes"] + FINISH_S)
        if phase is not None:
            e.play_trustees()

    def step(self):
        """An election's gateway may not be there yet, and a trustee may come too early."""
        for message in self.mailbox.messages[len(self.mails):]:
            self.mails.append(Mail(message["To"].addresses[0].addr_spec.lower(),
                                   str(message["Subject"]), message.get_content(),
                                   html_of(message)))
            self.take_mail(self.mails[-1])
        for e, token in list(self.invitations):
            with contextlib.suppress(AssertionError):
                e.invite(token)
                self.invitations.remove((e, token))
        for e in list(self.elections.values()):
            try:
                self.play_election(e)
                e.trouble = None
            except AssertionError as error:
                e.trouble = str(error)


def main():
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    if shutil.disk_usage(tempfile.gettempdir()).free < FREE_BYTES:
        sys.exit(f"The demo cannot start, because the disk that holds {tempfile.gettempdir()} is "
                 "full.\nFree some space, or name a folder on another disk with TMPDIR.")
    demo, port = Demo(), ports.free_base()
    try:
        demo.start()
        for work in (web_mailbox.server(demo, port).serve_forever, demo.play_members,
                     demo.hall.play):
            threading.Thread(target=work, daemon=True).start()
        print(f"\nOpen this page in a browser on this computer: http://localhost:{port}/\n"
              "To end the demo and delete its elections, press Ctrl-C here.", flush=True)
        while demo.process.poll() is None and demo.caddy.poll() is None:
            demo.step()
            time.sleep(0.5)
        sys.exit(f"The server has stopped.  Its logs are in {demo.folder}")
    except KeyboardInterrupt:
        print("\nStopping the server.", flush=True)
    finally:
        demo.stop()
    shutil.rmtree(demo.folder)


if __name__ == "__main__":
    main()
