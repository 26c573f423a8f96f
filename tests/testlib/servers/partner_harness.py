"""
partner_harness.py: several Kalpis servers that have listed each other, with one movable clock.

    with Partners(4) as p:
        e = p.prepare("Board 2027", member_list("member", 12), days=1)
        e.order("start")
        e.wait_phase("open")
        p[3].lose()

Each server is set up and paired by the operator's commands, and stands behind its own Caddy.  By
default all are on localhost, with plain HTTP.  With is_network=True each has a network namespace,
a domain and certificates from a local authority; call network.enter first.
"""
import calendar
import concurrent.futures
import contextlib
import glob
import math
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import time
import urllib.parse

from testlib import expect
from testlib.polls.gateway_cases import read
from testlib.servers.partner_network import PREFIX, Network
from testlib.servers.server_elections import prepare
from testlib.servers.server_harness import PATIENCE_S, Organiser, Server

OPERATORS = ["Alder Reach Club", "Birch Hill Cooperative", "Cedar Guild", "Dale Teachers' Union",
             "Elm Society"]
LOCAL_AUTHORITY = "{\n\tlocal_certs\n\tskip_install_trust\n"
GAP_QUESTION = re.compile(r"Question (\w{12}), [^:]*:\W*Did any machine take ballots "
                          r"between (\S+ \S+) \S+ and [^(]*\((\S+ \S+)")
ROOT = "caddy/caddy/pki/authorities/local/root.crt"


def children(pid):
    found = []
    for path in glob.glob(f"/proc/{pid}/task/*/children"):
        with contextlib.suppress(OSError):
            found += map(int, read(path).split())
    return found


def send(pids, number):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def state_of(pid):   # T: stopped, Z: exited, D: waiting for the disk
    try:
        return read(f"/proc/{pid}/stat").rsplit(b") ", 1)[1][:1]
    except OSError:
        return b"Z"


class OperatedServer(Server):
    """A server with its operator's commands and its accidents.

    A test of another subject than gaps sets `confirms_short_breaks`. The operator then answers no
    about each break of up to ten minutes, after a start, a restore or a recovery."""
    recovery_key, confirms_short_breaks = None, False
    denied, upgrade_questions = (), ()   # ids: of the last deny_ballots, and of expected gaps

    def inside(self):
        return contextlib.nullcontext()

    def attempt(self, name, *words, typed=""):
        """Runs `kalpis server NAME`.  Returns its exit code, and what it printed as one line."""
        with self.inside():
            p = subprocess.run(self.command(name, *words), input=typed, capture_output=True,
                               text=True, timeout=PATIENCE_S, env={**self.env, "LC_ALL": "C"},
                               check=False)
        if self.confirms_short_breaks and name in ("restore", "recover") and p.returncode == 0:
            self.deny_ballots(minutes=10)
        return p.returncode, " ".join((p.stdout + p.stderr).split())

    def start(self):
        super().start()
        if self.confirms_short_breaks:
            self.deny_ballots(minutes=10)
        return self

    def operate(self, name, *words, codes=(0,), typed=""):
        code, output = self.attempt(name, *words, typed=typed)
        expect(code in codes, True, f"{name} exits with {code}: {output}")
        return output

    def use_backups(self):
        os.mkdir(self.path("offsite"))
        self.configure({"backup": {"target": self.path("offsite")}})

    def set_up(self):
        output = self.operate("setup", "--config", self.path("home", "server.ini"))
        if found := re.search(r"recovery_key=(\w+)", output):
            self.recovery_key = found[1]
            self.settings["backup"]["key"] = re.search(
                r'\nkey = "(\w+)', read(self.path("home", "server.ini")).decode())[1]
        self.mailbox.messages.clear()

    def is_running(self):
        return self.process is not None and self.process.poll() is None

    # --- faults ---------------------------------------------------------------------------------

    def freeze(self):
        """Stops all of the server's processes, and returns their ids.  A process is stopped before
        its children are listed, so none is missed.  A backup that ends meanwhile continues those
        that it had paused, so the signal is repeated."""
        def stop_all():
            found = [self.process.pid] if self.is_running() else []
            for pid in found:
                self.wait_for("a process to stop",
                              lambda: send([pid], signal.SIGSTOP) or state_of(pid) in b"TZD")
                found += children(pid)
            return found

        stop_all()
        return stop_all()

    def crash(self):
        """A power failure.  start() continues."""
        pids = self.freeze()
        send(pids, signal.SIGKILL)
        if self.caddy is not None:
            self.caddy.kill()
            self.caddy.wait()
        self.process.wait()
        for name in glob.glob(self.memory + "/*"):
            os.unlink(name)
        self.wait_for("the processes to end", lambda: all(state_of(pid) == b"Z" for pid in pids))

    def lose(self):
        """The server and its disk are gone.  Its backup remains."""
        self.crash()
        shutil.rmtree(self.home)

    def restore(self):
        """Continues a lost server from its backup."""
        self.operate("restore", self.path("offsite"), typed=self.recovery_key)
        self.start()

    def snapshot(self):
        """Copies the disk, as a hosting provider would.  Returns what roll_back takes."""
        copy, pids = tempfile.mkdtemp(dir=self.folder), self.freeze()
        try:
            subprocess.run(["cp", "-a", self.home + "/.", copy], check=True)
        finally:
            send(pids, signal.SIGCONT)
        return copy

    def roll_back(self, snapshot):
        self.crash()
        shutil.rmtree(self.home, ignore_errors=True)
        subprocess.run(["cp", "-a", snapshot, self.home], check=True)
        self.start()

    # --- the operator ---------------------------------------------------------------------------

    def operator_mail(self, containing=""):
        return self.mailbox.texts(self.settings["server"]["contact"], containing)

    def questions(self):
        """The ids of the open questions."""
        return list(dict.fromkeys(re.findall(r"server approve (\w{12})", self.operate("approve"))))

    def deny_ballots(self, minutes=math.inf):
        """Answers no about every gap of at most this length that a count would wait for. Returns
        the number of answers."""
        def length(*times):
            first, last = (calendar.timegm(time.strptime(t, "%Y-%m-%d %H:%M")) for t in times)
            return (last - first) / 60

        ids = {question for question, *times in GAP_QUESTION.findall(self.attempt("approve")[1])
               if length(*times) <= minutes}
        for question in ids:
            self.operate("approve", question, "--ballots-taken=no")
        self.denied = ids
        return len(ids)

    def election_folder(self, origin):
        """The folder of the election at this origin of this server."""
        name = urllib.parse.urlsplit(origin).hostname.split(".")[0]
        number = re.search(rf"(\d+) \w+ {name} ", self.operate("status", codes=(0, 1)))[1]
        return self.path("home", "elections", number)


class Partner(OperatedServer):
    """One server.  `host` is the name by which the others list it."""

    def __init__(self, group, index, settings, has_backup):
        self.network, self.number = group.network, index + 1
        os.mkdir(folder := os.path.join(group.folder, "abcde"[index]))
        with self.inside():
            super().__init__(folder, leases=group.leases)
        self.run, self.host = self.path("home", "run"), f"localhost:{self.port}"
        self.configure({"server": {"operator": OPERATORS[index]},
                        "partners": {"exceptions": "127.0.0.1"}})
        if self.network:
            self.host = f"vote.{'abcde'[index]}.example"
            self.console, self.port = f"https://console.{self.host}", 443
            self.network.domains[self.host] = self.network.address(self.number)
            self.env["SSL_CERT_FILE"] = group.authorities
            self.configure({"server": {"domain": self.host, "port": 0},
                            "partners": {"exceptions": PREFIX + "0/24"}})
            self.waive_backup_host()
        if has_backup:
            self.use_backups()
        self.configure(settings)

    def inside(self):
        return self.network.inside(self.number) if self.network else contextlib.nullcontext()

    def spawn(self, words, log, **how):
        with self.inside():
            return super().spawn(words, log, **how)

    def set_up(self):
        super().set_up()
        text = read(self.path("home", "Caddyfile")).decode()
        with open(self.path("Caddyfile"), "w") as f:
            f.write(text.replace("{\n", LOCAL_AUTHORITY, 1))
        self.start_caddy()

    def start_caddy(self):
        if self.caddy is None or self.caddy.poll() is not None:
            self.caddy = self.spawn(["caddy", "run", "--config", self.path("Caddyfile")],
                                    "caddy.log", env={"PATH": os.environ["PATH"],
                                                      "HOME": self.folder,
                                                      "XDG_DATA_HOME": self.path("caddy")})

    def start(self):
        """Also continues after halt or crash."""
        self.start_caddy()
        return super().start()

    def is_up(self):
        expect(self.caddy.poll(), None, f"Caddy's exit code; see {self.path('caddy.log')}")
        with self.inside():
            socket.create_connection(("127.0.0.1", self.port)).close()
        return super().is_up()


class Partners:
    """Indexing gives a server, and p[0] is the home of prepare's elections.  `settings` add to each
    server.ini, and `backups` are the indexes of the servers that back themselves up."""

    def __init__(self, count=4, folder=None, is_network=False, settings=None, backups=(),
                 delay_ms=50, leases=3):
        self.owns_folder, self.leases = folder is None, leases
        self.folder = folder or tempfile.mkdtemp(prefix="kalpis-")
        self.authorities = os.path.join(self.folder, "authorities.pem")
        self.network = Network(count, delay_ms) if is_network else None
        self.servers = [Partner(self, i, settings or {}, i in backups) for i in range(count)]
        self.wait_for, self.now = self[0].wait_for, self[0].now

    def __getitem__(self, index):
        return self.servers[index]

    def each(self, work):
        with concurrent.futures.ThreadPoolExecutor() as pool:
            return list(pool.map(work, self.servers))

    def start(self, is_paired=True):
        try:
            self.each(Partner.set_up)
            if self.network:
                with open(self.authorities, "wb") as f:
                    for s in self:
                        f.write(s.wait_for("Caddy's authority", lambda: read(s.path(ROOT))))
            self.each(Partner.start)
            if is_paired and len(self.servers) > 1:
                self.each(lambda s: s.operate("partner", "add", *self.others(s), codes=(0, 3)))
        except BaseException:
            self.stop()
            raise
        return self

    def stop(self):
        self.each(Partner.stop)
        if self.network:
            self.network.stop()

    __enter__, __exit__ = start, Server.__exit__

    def others(self, server):
        return [s.host for s in self if s is not server]

    def server_of(self, url):
        host = urllib.parse.urlsplit(url).netloc.split(".", 1)[1]
        return next(s for s in self if s.host == host)

    def fetch(self, url, *more, **how):
        """Goes straight to the Unix socket of whichever server has this address."""
        return self.server_of(url).fetch(url, *more, **how)

    def pass_minutes(self, minutes):
        for s in self:
            s.pass_minutes(minutes)

    def organiser(self, address="kim@example.org"):
        """An organiser on the home server, whose token outlasts any test."""
        return Organiser(self[0], self[0].operate("token", address).split("token=")[1], address)

    def prepare(self, title, members, partners=None, **draft):
        """A draft that can be started.  By default all other servers are its partners."""
        hosts = [s.host for s in partners or self[1:]]
        return prepare(self.organiser(), title, members,
                       key={"holder": "partners", "partners": hosts}, **draft)

    def voter_env(self):
        """The environment in which Node.js trusts the servers' certificates."""
        return {"NODE_EXTRA_CA_CERTS": self.authorities} if self.network else {}

    def split(self, *side):
        """Cuts the network between these servers and the rest.  Voters still reach all of them."""
        self.network.drop((a.number, b.number) for a in self for b in self
                          if (a in side) != (b in side))

    def heal(self):
        self.split()
