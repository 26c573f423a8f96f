"""
key_probe.py: runs a server's programs with late/key_probe.c, which tries to get at files from
inside each process, under the confinement that the process really has.

A process is named by its program, its first argument, and "started", "confined", "launching" or
"connecting".
"""
import collections
import fnmatch
import os
import shutil
import socket
import threading

from testlib import BUILD, ROOT, read_text, write_file

KEYS = ["*.key", "*.key.*", "*/pass", "*/gateway-pass", "*/passphrase"]


def is_key(path):
    """Judges by the contents too, so that it finds a key with a new kind of name."""
    if any(fnmatch.fnmatch(path, kind) for kind in KEYS):
        return True
    try:
        with open(path, "rb") as f:
            return f.read(12).startswith((b"KALPSEK1", b"machine-key:"))
    except OSError:   # a socket, or a file that a running service has just removed
        return False


def keys_in(top):
    """The key files and their passphrases."""
    paths = [os.path.join(folder, name) for folder, _, names in os.walk(top) for name in names]
    return set(filter(is_key, paths))


def specified_secrets(process):
    """The kinds of secret that this row of the specification's table of processes grants."""
    [row] = [line for line in read_text(f"{ROOT}/docs/spec/server.md").splitlines()
             if line.startswith(f"| {process} |")]
    return set(row.split("|")[-2].strip().split(", ")) - {"none"}


class Probe:
    """Installs the probe, which takes effect when the server is next started."""

    def __init__(self, server, paths):
        self.server, self.reports = server, collections.defaultdict(list)
        write_file(names := server.path("bin", "list"), "".join(path + "\n" for path in paths))
        self.udp = socket.socket(type=socket.SOCK_DGRAM)
        self.udp.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 22)
        self.udp.bind(("127.0.0.1", 0))
        threading.Thread(target=self.listen, daemon=True).start()
        library = shutil.copy(os.path.join(BUILD, "tests/e2e/key_probe.so"), server.path("bin"))
        server.env.update(LD_PRELOAD=f"{server.env['LD_PRELOAD']} {library}", PROBE_LIST=names,
                          PROBE_PORT=str(self.udp.getsockname()[1]))

    def listen(self):
        while report := self.udp.recv(1 << 16).decode():
            process, *reached = report.splitlines()
            self.reports[process].append(set(reached))

    def runs(self, process, count=1):
        """Waits for this many runs of the process, and returns the files that each one reached."""
        self.server.wait_for(f"a report of {process}", lambda: len(self.reports[process]) >= count)
        return list(self.reports[process])

    def reached(self, process):
        return set().union(*self.runs(process))
