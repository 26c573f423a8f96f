"""
gateway.py: runs voter-gateway beside the nodes of an election.py election, on loopback.

    e, gateways, codes = start_remote_election(folder, build, definition, voters, gateways=2)
    gateways[0].link(codes[0])      # open this in a browser
    finish_remote_election(e, gateways)
"""
import base64
import http.client
import os
import signal
import subprocess

from testlib import wait_for
from election import Election, Failure
from ports import free_base

POLLS = ("open", "not-yet", "closed", "cancelled", "unavailable")
CROCKFORD = str.maketrans("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567",
                          "0123456789ABCDEFGHJKMNPQRSTVWXYZ", "=")


class Gateway:
    """One gateway.  `origin` is what the manifest names: itself, unless a proxy is in front."""

    def __init__(self, election, number, origin=None):
        self.e = election
        self.number = number
        self.port = free_base()
        self.origin = origin or f"http://127.0.0.1:{self.port}"
        self.folder = election.path(f"gateway-{number}")
        self.config = os.path.join(self.folder, "gateway.ini")
        self.log = election.path("logs", f"gateway-{number}.log")
        self.process = None

    def make_keys(self):
        self.e.run(self.e.program("voter-gateway"), "keygen", "--out", self.folder,
                   *self.e.secret())

    def admit(self, label=None):
        e, tx = self.e, self.e.paper("gateway.tx")
        e.run(e.program("tally-officer"), "device", "--key", e.path("keys", "officer.key"),
              *e.secret(), "--archive", e.archive(), "--fingerprint", e.fingerprint,
              "--kiosk", self.number, "--keys", os.path.join(self.folder, "gateway.pub"),
              "--label", label or self.origin, "--out", tx)
        e.submit(tx)

    def write_config(self, more=""):
        """`more` continues the section [http]."""
        with open(self.config, "w", encoding="utf-8") as f:
            f.write(f"[gateway]\nnumber = {self.number}\nmanifest = ../manifest.json\n"
                    f"fingerprint = {self.e.fingerprint}\npassphrase_file = ../keys/passphrase\n"
                    f"[log]\nmetrics = metrics.prom\n[http]\nport = {self.port}\n{more}")

    def start(self, env=None):
        """Returns when it listens."""
        if not os.path.exists(self.config):
            self.write_config()
        with open(self.log, "a", encoding="utf-8") as log:
            self.process = subprocess.Popen(
                [self.e.program("voter-gateway"), "--config", self.config],
                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=log,
                env={**os.environ, **(env or {})})
        with self.process.stdout as out:
            if not out.readline().startswith(b"port="):
                raise Failure(f"gateway {self.number} did not start: see {self.log}")

    def stop(self, how=signal.SIGTERM):
        """Returns its exit code."""
        if self.process is None:
            return None
        self.process.send_signal(how)
        code, self.process = self.process.wait(60), None
        return code

    def request(self, path, body=None, method=None, headers=None):
        """Returns status, body and headers."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            connection.request(method or ("GET" if body is None else "POST"), path, body,
                               headers or {})
            answer = connection.getresponse()
            return answer.status, answer.read(), answer.headers
        finally:
            connection.close()

    def polls(self):
        return POLLS[self.request("/phase")[1][32]]   # the byte after the election id

    def wait_for(self, what, is_true, seconds=90):
        wait_for(f"{what} at gateway {self.number}: see {self.log}", is_true, seconds, 0.05)

    def wait_polls(self, state):
        self.wait_for(state, lambda: self.polls() == state)

    def report(self, suffix="txt"):
        """The file that it writes when its close-of-poll report is on the chain."""
        return os.path.join(self.folder, "data", self.e.fingerprint[:16], "report",
                            f"closing-{self.number}.{suffix}")

    def wait_report(self):
        self.wait_for("close-of-poll report", lambda: os.path.exists(self.report()))

    def link(self, code):
        fingerprint = base64.b32encode(bytes.fromhex(self.e.fingerprint)).decode()
        return f"{self.origin}/#{code.replace('-', '')}.{fingerprint.translate(CROCKFORD)}"


def prepare_remote_election(e, gateways):
    """Keys, manifest, nodes and key ceremony of a rehearsal with these gateways."""
    languages = e.definition["languages"]
    e.definition.update(format=4, rehearsal=True, revote="never")
    e.definition.setdefault("remote", {"help": dict.fromkeys(languages, "help@example.org")})
    e.definition["remote"]["gateways"] = list(dict.fromkeys(g.origin for g in gateways))
    e.format = 4
    e.make_keys()
    for g in gateways:
        g.make_keys()
    e.define()
    e.constitute()
    e.start_nodes()
    e.ceremony()


def start_remote_election(folder, build, definition, voters, gateways=1, trustees=4,
                          is_open=True):
    """Each voter is a (style, weight).  Returns the election, its running gateways, and the codes.
    Call stop_remote_election afterwards."""
    e = Election(folder, build, trustees, definition)
    running = [Gateway(e, number + 1) for number in range(gateways)]
    try:
        prepare_remote_election(e, running)
        codes = e.enrol(voters)
        for g in running:
            g.admit()
            g.start()
        if is_open:
            e.phase("open", range(trustees))
        for g in running:
            g.wait_polls("open" if is_open else "not-yet")
    except BaseException:
        stop_remote_election(e, running)
        raise
    return e, running, codes


def finish_remote_election(e, gateways, close_kiosk=None, is_closed=False):
    """From `close` to the result.  Returns the path of the archive."""
    everyone = range(e.n)
    if not is_closed:
        e.phase("close", everyone)
    for g in gateways:
        g.wait_report()
    if close_kiosk is not None:
        close_kiosk()
    e.phase("end", everyone)
    e.decrypt(range(e.definition["threshold"]))
    e.phase("result", everyone)
    e.heads_agree()
    return e.final_archive()


def stop_remote_election(e, gateways):
    for g in gateways:
        g.stop()
    e.stop_nodes()
