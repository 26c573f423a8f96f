"""
town.py: drives a stored election of v1/ with today's single commands.

Nodes listen at 127.86.SUBNET.N, from port 4000. The addresses are signed into the stored election,
so runs that use the same subnet take turns.
"""
import contextlib
import json
import os
import re
import shutil
import socket
import subprocess
import tempfile

from testlib import read_text, wait_for

WAIT_S = 120                    # for the nodes to reach an expected state
TURN_S = 300                    # for another run to end


class Failure(Exception):
    """A program does not do what was expected."""


@contextlib.contextmanager
def reserve_subnet(subnet):
    """Locks the subnet against other runs, and yields a new folder. KEEP=1 keeps the folder."""
    held = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
    wait_for("another run to end", lambda: held.bind(f"\0kalpis-compat-{subnet}") is None, TURN_S,
             ignoring=[OSError])
    folder = tempfile.mkdtemp(prefix="kalpis-compat-")
    try:
        yield folder
    finally:
        if os.environ.get("KEEP"):
            print(f"kept: {folder}")
        else:
            shutil.rmtree(folder)
        held.close()


def parse_output(text):
    """Parses key=value lines into a dictionary."""
    found = {}
    for line in text.splitlines():
        if re.match(r"[a-z][a-z_-]*=", line):
            found.update(re.findall(r"(?:^| )([a-z][a-z_-]*)=(\S*)", line))
    return found


class Town:
    """An election with all participants' files in one folder. `votes` has the votes that count."""

    def __init__(self, folder, programs, subnet=1, env=None):
        self.folder, self.programs = os.path.abspath(folder), os.path.abspath(programs)
        self.subnet = subnet
        self.env = {**os.environ, **(env or {})}
        self.nodes = {}
        self.file_count = 0
        self.votes = {}         # voter: (style, weight, {contest: {option: number}})
        self.definition = self.fingerprint = None

    def path(self, *parts):
        return os.path.join(self.folder, *parts)

    def new_file(self, name):
        """A new path for a proposal, signature or transaction."""
        self.file_count += 1
        os.makedirs(self.path("papers"), exist_ok=True)
        return self.path("papers", f"{self.file_count:03}-{name}")

    def run(self, program, *args, typed=""):
        """Runs a program that must succeed, and returns its output."""
        command = [os.path.join(self.programs, program), *map(str, args)]
        p = subprocess.run(command, input=typed, capture_output=True, text=True, timeout=240,
                           cwd=self.folder, env=self.env, check=False)
        if p.returncode:
            raise Failure(f"{' '.join(command)}\nexit {p.returncode}:\n"
                          f"{p.stdout[-3000:]}{p.stderr[-3000:]}")
        return p.stdout

    def until(self, what, holds):
        wait_for(lambda: "\n".join([what, *(read_text(self.path(f"node{i}.log"))[-1000:]
                                            for i in self.nodes)]), holds, WAIT_S, pause_s=0.4)

    # --- nodes ---------------------------------------------------------------------------------

    def host(self, i):
        return f"127.86.{self.subnet}.{i}"

    def config(self, i):
        return self.path(f"node{i}", "node.ini")

    def start(self, *which):
        for i in which:
            with open(self.path(f"node{i}.log"), "a", encoding="utf-8") as log:
                self.nodes[i] = subprocess.Popen(
                    [os.path.join(self.programs, "tally-server"), "--config", self.config(i)],
                    stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=self.env)
        for i in which:
            self.until(f"node {i} is up and sees the others",
                       lambda i=i: self.status(i).get("peers") == str(len(self.nodes) - 1))

    def stop(self, *which):
        for i in which:
            node = self.nodes.pop(i)
            node.terminate()
            try:
                node.wait(30)
            except subprocess.TimeoutExpired:
                node.kill()
                node.wait(30)

    def status(self, i):
        """The node's status, or {} if it does not answer."""
        if self.nodes[i].poll() is not None:
            raise Failure(f"node {i} ended with {self.nodes[i].returncode}:\n"
                          f"{read_text(self.path(f'node{i}.log'))[-3000:]}")
        p = subprocess.run([os.path.join(self.programs, "tally-server"), "status", "--config",
                            self.config(i)], capture_output=True, text=True, env=self.env,
                           check=False)
        return dict(line.split("=", 1) for line in p.stdout.splitlines() if not p.returncode)

    def wait_in_sync(self):
        """Waits until all running nodes have the same last block."""
        self.until("all nodes have one head",
                   lambda: len({self.status(i).get("head", i) for i in self.nodes}) == 1)

    def archive(self, node=1):
        out = self.path("chain.kalpis")
        self.run("tally-server", "export", "--config", self.config(node), "--out", out,
                 "--replace")
        return out

    def submit(self, *files, node=1):
        self.run("tally-server", "submit", "--config", self.config(node), "--wait",
                 WAIT_S, *files)

    # --- officials and trustees -----------------------------------------------------------------

    def secret(self):
        return ["--passphrase-file", self.path("pass")]

    def officer(self, *args, key=None):
        """Runs tally-officer on the current archive."""
        keys = ["--key", self.path(key), *self.secret()] if key else []
        self.run("tally-officer", *args, *keys, "--archive", self.archive(),
                 "--fingerprint", self.fingerprint)

    def trustees(self, command, *args, by):
        """Runs a command for each trustee in `by`. Returns the files that they wrote."""
        archive, written = self.archive(), []
        for i in by:
            written.append(self.new_file(f"{command}-{i}"))
            self.run("tally-trustee", command, "--key", self.path(f"t{i}.key"),
                     *self.secret(), "--archive", archive, "--out", written[-1], "--yes", *args)
        return written

    def phase(self, step, by=(1, 2, 3)):
        """Changes the phase: proposes the step, collects approvals, and submits it."""
        proposal, paper = self.new_file(f"{step}.proposal"), self.new_file(f"{step}.tx")
        self.officer("propose", step, "--out", proposal)
        approvals = self.trustees("approve", proposal, by=by)
        self.officer("propose", "--combine", proposal, "--out", paper,
                     *approvals)
        self.submit(paper)

    # --- voters --------------------------------------------------------------------------------

    def visit(self, voter, *lines):
        """Runs one voter's session at the kiosk. Returns its key=value output."""
        card = read_text(self.path("cards", f"{voter:04}.card"))
        code = next(line.strip() for line in card.splitlines() if line.startswith("    "))
        return parse_output(self.run("voter-client", "--config",
                                     self.path("kiosk", "kiosk.ini"),
                                     "--plain", "--once",
                                     typed="\n".join([code, "yes", *lines, ""])))

    def slip_secret(self, ballot):
        """The secret from the voter's slip, which is needed to replace that ballot."""
        text = read_text(self.path("kiosk", "slips", f"{ballot}.secret.txt"))
        return re.search(r"\b(?:[0-9A-Z]{4}-){5}[0-9A-Z]{4}\b", text)[0]

    def fate(self, ballot):
        """The ballot's status on its slip, or None while it is pending."""
        return parse_output(read_text(self.path("kiosk", "slips", f"{ballot}.txt"))).get("fate")

    # --- test state that is stored with the election --------------------------------------------

    def load_notes(self):
        noted = json.loads(read_text(self.path("noted.json")))
        self.fingerprint = noted["fingerprint"]
        self.definition = json.loads(read_text(self.path("definition.json")))
        self.votes = {int(voter): vote for voter, vote in noted["votes"].items()}
        return noted
