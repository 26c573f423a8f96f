"""
trustee_stage.py: an election with real nodes, behind a server that says whatever a test tells it.

The server has the endpoints of docs/spec/online.md §3.  A test sets the trustees' tasks, and may
serve any manifest or chain, as a dishonest operator could.
"""
import contextlib
import glob
import http.server
import json
import os
import queue
import shutil
import threading
import time

from testlib import BUILD, ROOT, read
from election import Election

PAGE = f"{ROOT}/tally-server/trustee/web/built/trustee.html"
CAST = os.path.join(BUILD, "tests/e2e/cast")   # a test program that makes and sends ballots
NAMES = ("Ruth Okafor", "Jun Sato", "Léa Winter")
PATIENCE = 300   # seconds


def write(path, data):
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as f:
        f.write(data)
    return path


def contest(ident, title, names, **more):
    return {"id": ident, "title": {"en": title}, **more,
            "options": [{"id": f"o{i}", "name": {"en": name}} for i, name in enumerate(names)]}


CHAIR = contest("chair", "Who shall chair the club?", ["Ada", "Ben", "Cleo", "Dan", "<b>Eva</b>"],
                type="choose", min=1, max=1)
# Long enough to be mixed.
BOARD = contest("board", "Who shall join the board?", ["Fay", "Gus", "Hana", "Ivo", "Jo", "Kai"],
                type="ranked", rule="stv", ranks=5, seats=3)


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        stage = self.server.stage
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        stage.requests.append(f"{self.requestline}\n{self.headers}".encode() + body)
        data = stage.answer(self.path, body)
        with contextlib.suppress(OSError):
            self.send_response_only(404 if data is None else 200)
            self.send_header("Access-Control-Allow-Origin", "*")
            self.send_header("Content-Length", len(data or b""))
            if self.path == "/trustee.html":
                self.send_header("Content-Type", "text/html")
            self.end_headers()
            self.wfile.write(data or b"")

    do_POST = do_GET


class Stage(Election):
    """The nodes' clocks are an hour behind until close_polls, so nobody waits for the close."""

    def __init__(self, folder, contests, **more):
        now = int(time.time()) // 60
        super().__init__(folder, os.path.join(BUILD, "cheap"), 3, {
            "format": 4, "title": {"en": "Board 2027"}, "languages": ["en"], "threshold": 2,
            "publish_min": 2, "batch_wait_ms": 0, "contests": contests, "closing": "automatic",
            "closes": now - 20, "units": [{"id": "all", "name": {"en": "All"}}], **more,
            "styles": [{"id": "all", "unit": "all", "contests": [c["id"] for c in contests]}]})
        self.is_behind = True
        self.more_state = {}
        self.words = {}   # by trustee: its passphrase file, if it has its own
        self.files, self.requests = {"/trustee.html": read(PAGE)}, []
        self.tokens = [os.urandom(16).hex() for _ in NAMES]
        self.uploads = [queue.Queue() for _ in NAMES]
        self.tasks, self.stated, self.height = ["card"] * 3, "keys", 0
        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.server.stage = self
        self.origin = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, daemon=True).start()
        self.take_ports()
        for i in range(3):
            self.run(self.program("tally-server"), "keygen", "--out", self.path("nodes", str(i)),
                     *self.secret())

    def stop(self):
        self.stop_nodes()
        self.server.shutdown()

    def run(self, *command, **more):
        for i, words in self.words.items():
            if self.path("keys", f"t{i}.key") in command:
                command = [words if word == self.secret()[1] else word for word in command]
        return super().run(*command, **more)

    # --- the server ---

    def link(self, i):
        return f"{self.origin}/trustee.html#token={self.tokens[i]}"

    def answer(self, path, body):
        if path == "/state":
            return json.dumps({
                "phase": self.stated, "height": self.height, "proposal": None, **self.more_state,
                "trustees": [{"name": n, "task": t} for n, t in zip(NAMES, self.tasks)]}).encode()
        token = body[:32].decode("latin-1")
        if token not in self.tokens:
            return None if body else self.files.get(path)
        i = self.tokens.index(token)
        if path != "/invitation":
            self.tasks[i] = "wait"
            self.uploads[i].put(body[32:])
            return b""
        return json.dumps({
            "trustee": i + 1, "name": NAMES[i], "title": "Board 2027", "language": "en",
            "organiser": "kim@example.org", "address": self.address(i),
            "node": read(self.path("nodes", str(i), "node.pub")).decode()}).encode()

    def ask(self, task, trustees, phase, chain=None):
        """Publishes the chain and the tasks.  Returns the path of the chain, if there is one."""
        if chain is None and self.live_nodes():
            chain = self.archive()
        if chain is not None:
            self.files["/chain"] = read(chain)
        self.stated, self.height = phase, self.height + 1
        self.tasks = [task if i in trustees else "wait" for i in range(3)]
        return chain

    def received(self, i, path=None):
        """Waits for this trustee's next upload, and returns its path."""
        return write(path or self.paper(f"upload-{i}"), self.uploads[i].get(timeout=PATIENCE))

    # --- the officer, the voters and the nodes ---

    def publish_manifest(self):
        for role in ("registrar", "officer"):
            if not os.path.exists(self.path("keys", f"{role}.card")):
                self.make_official(role)
        with contextlib.suppress(FileNotFoundError):
            os.unlink(self.path("manifest.json"))
        self.define()
        self.files["/manifest"] = read(self.path("manifest.json"))

    def start_chain(self, signatures):
        self.run(self.program("tally-officer"), "genesis", "--manifest",
                 self.path("manifest.json"), "--out", self.path("genesis.kalpis"), *signatures)
        self.start_nodes()

    def start_node(self, i, env=None):
        late = {"LD_PRELOAD": os.path.join(BUILD, "tests/e2e/late.so")}
        return super().start_node(i, late if self.is_behind else None)

    def command_line_card(self, i, name):
        key = ["--key", self.path("keys", name), *self.secret()]
        self.run(self.program("tally-trustee"), "keygen", *key)
        self.run(self.program("tally-trustee"), "card", *key, "--name", NAMES[i], "--address",
                 self.address(i), "--node", self.path("nodes", str(i), "node.pub"),
                 "--out", card := self.paper("card"))
        return card

    def by_command_line(self, i, command, archive, *more):
        out = self.paper(f"{command}-{i}")
        self.trustee(i, command, archive, out, *more)
        return sorted(glob.glob(f"{out}*"), key=len)

    def enrol_voters(self, count, last_weight=1):
        os.makedirs(self.path("kiosk"))
        self.run(CAST, "keygen", self.path("kiosk", "secret"), self.path("kiosk", "kiosk.pub"))
        self.enrol([("all", 1)] * (count - 1) + [("all", last_weight)])

    def propose(self, what, trustees):
        """Asks for approvals.  Returns a function that submits them."""
        archive, proposal = self.archive(), self.paper(f"{what}.proposal")
        officer = [self.program("tally-officer"), "propose", "--archive", archive,
                   "--fingerprint", self.fingerprint]
        self.run(*officer, "--out", proposal, what, "--reason", "It is a small election.",
                 "--minutes", self.path("papers", "minutes"))
        self.files["/proposal"] = read(proposal)
        self.ask("approve", trustees, what, archive)

        def submit():
            approvals = [self.received(i) for i in trustees]
            self.run(*officer, "--combine", proposal, "--out", f"{proposal}.tx", *approvals)
            self.submit(f"{proposal}.tx")
        return submit

    def vote(self, count):
        """Voter i chooses option i of the first contest, modulo their number."""
        archive, secret = self.archive(), self.path("kiosk", "secret")
        os.makedirs(folder := self.paper("ballots"))
        self.run(CAST, "make", archive, secret, folder,
                 *sorted(glob.glob(self.path("cards", "*")))[:count], timeout=PATIENCE)
        self.run(CAST, "vote", archive, secret, 0, 8, *sorted(glob.glob(f"{folder}/*")),
                 timeout=PATIENCE)

    def restart_nodes(self, is_behind, between=lambda: None):
        self.heads_agree()
        self.stop_nodes()
        between()
        self.is_behind = is_behind
        self.start_nodes()

    def close_polls(self):
        self.restart_nodes(False)
        self.in_phase("closed")

    def save_nodes(self):
        self.restart_nodes(True, lambda: shutil.copytree(self.path("nodes"), self.path("saved")))

    def restore_nodes(self):
        """Forks the chain: the nodes go on from where they were saved."""
        def restore():
            shutil.rmtree(self.path("nodes"))
            os.rename(self.path("saved"), self.path("nodes"))
        self.restart_nodes(True, restore)
