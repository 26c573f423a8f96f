"""
server_harness.py: a Kalpis server in a temporary folder, with a mail server on loopback and a clock
that tests can move.

    with Server() as s:
        kim = s.login("kim@example.org")
        e = kim.create()
        e.put("/draft", {"title": "Board 2027"})
        e.order("start")
        s.fetch(e.get()["origin"] + "/state")

Requests go straight to the Unix sockets.  A browser needs Server(has_caddy=True).  As root, the
server has the users and permissions of an installed one (server_users.py).
"""
import atexit
import contextlib
import http.client
import json
import os
import random
import re
import shutil
import socket
import struct
import subprocess
import tempfile
import threading
import time
import urllib.parse

from testlib import BUILD, EFFORT, expect, read, wait_for, write_file
from testlib.mail import MailServer
from testlib.once import copy_shared
import ports
from testlib.servers import server_users

PROGRAMS = ["kalpis-server", "kalpis-console", "kalpis-host", "voter-gateway", "voter-observer",
            "tally-server", "tally-signer", "tally-officer", "tally-trustee"]
PROGRAMS += [optional for optional in ("kalpis-signin", "kalpis-bounce")
             if os.path.exists(os.path.join(BUILD, "cheap", optional))]
LEASE_PORTS, PATIENCE_S = 224, 300
STATE_FILES = ["private/status.json", "outcome.json", "chair/view"]
UNCHANGED_S = 1.5
_asked = threading.local()   # the election that this thread last read, and its state files then
CADDYFILE = """{
    admin off
    auto_https off
}
http://*.localhost:%d {
    bind 127.0.0.1
    reverse_proxy unix/%s/{labels.1}/http
}
"""


class UnixConnection(http.client.HTTPConnection):
    def __init__(self, host, path):
        super().__init__(host)
        self.path = path

    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(PATIENCE_S)
        self.sock.connect(self.path)


class Response:
    """Indexing reads the JSON body."""

    def __init__(self, response):
        self.status, self.headers, self.body = response.status, response.headers, response.read()

    @property
    def json(self):
        return json.loads(self.body)

    def __getitem__(self, key):
        return self.json[key]


class Client:
    """Calls the API.  A call fails unless it has the given status: by default any 2xx; with
    status=0, any at all.  A body of bytes is sent as it is, and any other as JSON."""

    def call(self, method, path, body=None, status=None, headers=None):
        raise NotImplementedError

    def get(self, path="", **how):
        return self.call("GET", path, **how)

    def put(self, path, body, **how):
        return self.call("PUT", path, body, **how)

    def post(self, path, body, **how):
        return self.call("POST", path, body, **how)

    def delete(self, path="", **how):
        return self.call("DELETE", path, **how)


class Organiser(Client):
    def __init__(self, server, token=None, address=None):
        self.server, self.token, self.address = server, token, address

    def call(self, method, path, body=None, status=None, headers=None):
        sent = {"Authorization": f"Bearer {self.token}"} if self.token else {}
        if body is not None and not isinstance(body, bytes):
            body, sent["Content-Type"] = json.dumps(body).encode(), "application/json"
        r = self.server.fetch(f"{self.server.console}/api/v1{path}", method, body,
                              {**sent, **(headers or {})})
        if status != 0 and (r.status != status if status else r.status // 100 != 2):
            raise AssertionError(f"{method} {path}: {r.status} {r.body[:1000]!r}")
        return r

    def create(self, kind="election", **more):
        r = self.post("/elections", {"kind": kind, **more})
        return Election(self, r["id"], r.headers["ETag"])


class Election(Client):
    """Paths are relative to the election.  It quotes the latest revision that it has seen."""

    def __init__(self, organiser, number, tag='"0"'):
        self.organiser, self.id, self.tag = organiser, number, tag
        self.folder = organiser.server.path("home", "elections", str(number))

    def call(self, method, path, body=None, status=None, headers=None):
        _asked.last = (self, self.state_files()) if method == "GET" and not EFFORT else None
        r = self.organiser.call(method, f"/elections/{self.id}{path}", body, status,
                                {"If-Match": self.tag, **(headers or {})})
        self.tag = r.headers.get("ETag", self.tag)
        return r

    def state_files(self):
        found = []
        for name in STATE_FILES:
            with contextlib.suppress(OSError):
                found.append(read(os.path.join(self.folder, name)))
        return found

    def pause_while(self, files):
        end = time.monotonic() + UNCHANGED_S
        while files and self.state_files() == files and time.monotonic() < end:
            time.sleep(0.1)

    def order(self, order, status=None, **more):
        if order == "start" and getattr(self.organiser.server, "is_backup_waived", False):
            more = {"without_backup": True, **more}
        return self.post("/orders", {"order": order, **more}, status=status)

    def wait_phase(self, phase):
        """Pauses longer than usual, because the server starts a process for each request."""
        self.organiser.server.wait_for(f"phase {phase}",
                                       lambda: self.get()["phase"] == phase or time.sleep(0.7))


def hold_ports(count):
    """Reserves a range of consecutive ports, and returns the first."""
    for _ in range(400):
        first = random.SystemRandom().randrange(10240, 32768 - count, 32)
        if ports.hold_all(range(first, first + count, 32)):
            return first
    raise OSError("no free range of ports on loopback")


def install_file(source, target):
    """Other users may be unable to reach the build folder, so a symbolic link will not do."""
    if os.stat(source).st_mode & 0o004:
        with contextlib.suppress(OSError):
            return os.link(os.path.realpath(source), target)
    shutil.copyfile(source, target)
    os.chmod(target, 0o755)


def install_programs(folder):
    for source in [os.path.join(BUILD, "cheap", name) for name in PROGRAMS] + \
            [os.path.join(BUILD, "tests", "e2e", "shifted.so")]:
        install_file(source, os.path.join(folder, os.path.basename(source)))


class Server:
    """settings: {"limits": {"running": 1}} adds to server.ini.  All of example.org may organise."""
    has_own_users = server_users.ARE_SEPARATE
    is_backup_waived = False

    def __init__(self, folder=None, settings=None, has_caddy=False, leases=3):
        self.owns_folder = folder is None
        self.folder = folder or tempfile.mkdtemp(prefix="kalpis-")
        self.home, self.run = self.path("home"), self.path("run")
        self.process = self.caddy = None
        held = len(ports.HELD)
        self.port, self.mailbox = ports.free_base(), MailServer()
        self.shift, self.has_caddy = 0, has_caddy
        self.console = f"http://console.localhost:{self.port}"
        first = hold_ports(leases * LEASE_PORTS)
        self.reservations = ports.HELD[held:]
        self.settings = {
            "server": {"domain": "localhost", "port": self.port, "operator": "Wend Valley Union",
                       "contact": "operator@example.net", "organisers": "@example.org"},
            "mail": {"from": "vote@example.net", "per_minute": 100000,
                     "server": f"127.0.0.1:{self.mailbox.port}"},
            "ports": {"first": first, "last": first + leases * LEASE_PORTS - 1},
        }
        os.mkdir(self.home, 0o750)
        self.configure(settings or {})
        self.install()
        self.env = {**os.environ, "LD_PRELOAD": self.path("bin", "shifted.so"),
                    "SHIFTED_CLOCK": self.path("bin", "clock")}
        self.make_memory()

    def make_memory(self):
        """Gives this machine the tmpfs through which a restart keeps its records of presence."""
        self.memory = tempfile.mkdtemp(prefix="kalpis-handover-", dir="/dev/shm")
        atexit.register(shutil.rmtree, self.memory, ignore_errors=True)
        self.give(self.memory)
        self.env = {**self.env, "KALPIS_HANDOVER": self.memory}

    def waive_backup_host(self):
        """For a real domain. The operator and the organisers accept the backups as they are."""
        self.configure({"backup": {"target": "none", **self.settings.get("backup", {}),
                                   "same_host": "yes"}})
        self.is_backup_waived = True

    def path(self, *names):
        return os.path.join(self.folder, *names)

    def install(self):
        """Confined processes can read the programs' folder, so the clock file goes there too."""
        os.mkdir(self.path("bin"))
        for at, _, names in os.walk(os.path.join(BUILD, "share"), followlinks=True):
            os.mkdir(copy := self.path(os.path.relpath(at, BUILD)))
            for name in names:
                install_file(os.path.join(at, name), os.path.join(copy, name))
        copy_shared(self.path("bin"), (BUILD, PROGRAMS), install_programs, install_file)
        write_file(self.path("bin", "clock"), bytes(8))

    def configure(self, settings):
        """Changes server.ini, which takes effect at once."""
        for section, values in settings.items():
            self.settings.setdefault(section, {}).update(values)
        with open(self.path("new.ini"), "w") as f:
            for section, values in self.settings.items():
                f.write(f"[{section}]\n" + "".join(f"{k} = {v}\n" for k, v in values.items()))
        os.chmod(self.path("new.ini"), 0o600)
        self.give(self.path("new.ini"))
        os.rename(self.path("new.ini"), self.path("home", "server.ini"))

    def give(self, path):
        """Makes the server's user the owner of a file or folder that the test has made."""
        if self.has_own_users and server_users.is_roots(path):
            server_users.give(path)

    def prepare_folders(self):
        """What the package and the operator do, also on the replacement of a lost server."""
        if self.has_own_users:
            server_users.make_reachable(self.folder)
            server_users.install_home(self.home)
            self.give(self.path("offsite"))

    def command(self, name, *words):
        self.prepare_folders()
        return [self.path("bin", "kalpis-server"), name, "--home", self.home, *words]

    def spawn(self, words, log, **how):
        with open(self.path(log), "ab") as f:
            return subprocess.Popen(words, stdin=subprocess.DEVNULL, stdout=f, stderr=f, **how)

    def start(self):
        """`process` becomes the ancestor of all of the server's processes."""
        words, env = self.command("serve", "--run", self.run), dict(self.env)
        if self.has_own_users:
            words = server_users.units(words[0], self.home, self.run, env.pop("LD_PRELOAD", ""))
        self.process = self.spawn(words, "log", env=env)
        if self.has_caddy and self.caddy is None:
            write_file(self.path("Caddyfile"), CADDYFILE % (self.port, self.run))
            self.caddy = self.spawn(["caddy", "run", "--config", self.path("Caddyfile")],
                                    "caddy.log", env={"PATH": os.environ["PATH"],
                                                      "HOME": self.folder})
        self.wait_for("the server", self.is_up)
        return self

    def is_up(self):
        expect(self.process.poll(), None, f"the server's exit code; its log: {self.log()}")
        if self.has_caddy:
            socket.create_connection(("127.0.0.1", self.port)).close()
        return self.fetch(self.console + "/health?only=console").status == 200

    def halt(self):
        """Stops the server alone, so that start() continues."""
        if self.process is not None:
            self.process.terminate()
            self.process.wait(PATIENCE_S)

    def stop(self):
        self.halt()
        if self.caddy is not None:
            self.caddy.terminate()
            self.caddy.wait(PATIENCE_S)
        self.mailbox.stop()

    def __enter__(self):
        try:
            return self.start()
        except BaseException:
            self.stop()
            raise

    def __exit__(self, error, *_):
        self.stop()
        for server in getattr(self, "servers", [self]):
            shutil.rmtree(server.memory, ignore_errors=True)
            for reservation in getattr(server, "reservations", ()):   # there is room for about 25
                reservation.close()
        if error is not None:
            print(f"folder {self.folder} is kept")
        elif self.owns_folder and not os.environ.get("KEEP"):
            shutil.rmtree(self.folder)

    def log(self):
        with open(self.path("log"), errors="replace") as f:
            return f.read()

    def now(self):
        return time.time() + self.shift

    def pass_minutes(self, minutes):
        self.shift += int(minutes * 60)
        with open(self.path("bin", "clock"), "r+b") as f:
            f.write(struct.pack("q", self.shift))

    def wait_for_monitor(self):
        """Until the monitor has seen this minute, a jump of the clock can count as a gap."""
        minute = self.now() // 60
        self.wait_for("the monitor", lambda: int(read(self.home, "hosted", "monitored")) >= minute)

    def wait_for(self, what, condition):
        """Returns the first true value.  A socket that is not there yet counts as false, and so
        does a response that is cut off because a gateway stops.

        Each API request starts a process.  Without EFFORT, a condition that reads an election is
        therefore repeated less often while its state files and the clock's shift stay the same."""
        def attempt():
            _asked.last, shift = None, self.shift
            if not (value := condition()) and _asked.last and self.shift == shift:
                Election.pause_while(*_asked.last)
            return value
        return wait_for(what, attempt, PATIENCE_S, 0.5,
                        (ConnectionError, FileNotFoundError, http.client.IncompleteRead))

    def connect(self, url):
        parts = urllib.parse.urlsplit(url)
        return UnixConnection(parts.netloc,
                              os.path.join(self.run, parts.hostname.split(".")[0], "http"))

    def fetch(self, url, method="GET", body=None, headers=None):
        parts, connection = urllib.parse.urlsplit(url), self.connect(url)
        try:
            target = (parts.path or "/") + (parts.query and "?" + parts.query)
            with contextlib.suppress(BrokenPipeError):   # a refusal can come before the body
                connection.request(method, target, body, headers or {})
            return Response(connection.getresponse())
        finally:
            connection.close()

    def login_link(self, address):
        """Asks for a link, and returns it from the mailbox."""
        before = len(self.mailbox.texts(address, "#login="))
        Organiser(self).post("/login", {"address": address},
                             headers={"X-Forwarded-For": f"client-of-{address}"})
        text = self.wait_for("the login mail",
                             lambda: self.mailbox.texts(address, "#login=")[before:])[0]
        return re.search(r"http\S+#login=\S+", text)[0]

    def login(self, address="kim@example.org"):
        secret = self.login_link(address).split("=")[1]
        token = Organiser(self).post("/session", {"secret": secret})["token"]
        return Organiser(self, token, address)
