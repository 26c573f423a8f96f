"""
stored.py: packs and unpacks the folder of an unfinished election, and gives its programs the date
and the ports that they need, whatever today's date is and whatever else runs on this machine.
"""
import calendar
import contextlib
import glob
import os
import re
import shutil
import struct
import subprocess
import tarfile
import tempfile
import time

from testlib import BUILD, ROOT, read, read_text, write_file
from ports import free_base

COMPAT = f"{ROOT}/tests/compat"
V4 = f"{COMPAT}/v4"
# Stored files name their folder. A test replaces this name with another of the same length.
FOLDER = "/tmp/kalpis-stored-XXXXXXXX"
MADE_AT = calendar.timegm((2026, 3, 2, 9, 0, 0))
CONTINUED_AT = MADE_AT + 3600


@contextlib.contextmanager
def new_folder():
    """KEEP=1 keeps it."""
    folder = tempfile.mkdtemp(prefix="kalpis-stored-", dir="/tmp")
    try:
        yield folder
    finally:
        if os.environ.get("KEEP"):
            print(f"kept: {folder}")
        else:
            shutil.rmtree(folder, ignore_errors=True)


def files(folder):
    paths = (os.path.join(at, name) for at, _, names in os.walk(folder) for name in names)
    return [path for path in paths if os.path.isfile(path) and not os.path.islink(path)]


def relocate(folder):
    """Makes the files below the folder name it in place of FOLDER."""
    for path in files(folder):
        content = read(path)
        if FOLDER.encode() in content:
            write_file(path, content.replace(FOLDER.encode(), folder.encode()))


def pack(name, *members, without=()):
    subprocess.run(["tar", "-cJf", os.path.join(V4, name), "-C", FOLDER, "--owner=0", "--group=0",
                    "--warning=no-file-ignored", *(f"--exclude={e}" for e in without), *members],
                   check=True)


def unpack(name, folder):
    with tarfile.open(os.path.join(V4, name)) as tar:
        tar.extractall(folder)
    relocate(folder)


def node_ports(folder):
    """The first port of each node of the elections below the folder."""
    ports = set()
    for path in glob.glob(f"{folder}/**/manifest.json", recursive=True):
        ports.update(map(int, re.findall(r'"127\.0\.0\.1:(\d+)"', read_text(path))))
    return sorted(ports)


class Machine:
    """The environment of programs whose clock starts at `now`, and whose ports can be moved."""

    def __init__(self, folder, now):
        libraries = os.path.abspath(os.environ.get("PRELOADED", BUILD))
        self.clock, self.moved = os.path.join(folder, "clock"), {}
        self.shift = now - int(time.time())
        write_file(self.clock, struct.pack("q", self.shift))
        self.libraries = [f"{libraries}/tests/e2e/{name}.so" for name in ("shifted", "moved_ports")]
        for library in self.libraries:
            if not os.path.exists(library):   # the loader would only warn
                raise FileNotFoundError(library)

    def move(self, port, to=None):
        """Returns the port that is really used."""
        return self.moved.setdefault(port, to or free_base())

    def environment(self):
        return {"LD_PRELOAD": " ".join(self.libraries), "SHIFTED_CLOCK": self.clock,
                "MOVED_PORTS": " ".join(f"{old}:{new}" for old, new in self.moved.items())}
