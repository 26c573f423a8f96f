"""
logs.py: gathers the logs on the boot drive, for a technician.

Invariant: the copy has no times, and no line for each block or ballot, so it cannot show when
anybody voted.
"""
import contextlib
import glob
import os
import re

STAMP = re.compile(r"\d{4}-\d\d-\d\dT[\d:]+Z ?")
ROUTINE = re.compile(r"(info|debug) ")
LINES_MAX = 5000   # of each log
MEMBERS = ".local/share/kalpis/joined/*"
# Other files that end in .log hold ballots and the nodes' votes.
PATTERNS = ("../system.log", "voting-machine.log", f"{MEMBERS}/work/service.log",
            f"{MEMBERS}/work/server.log", f"{MEMBERS}/node/*/server-*.log")


def gather(home: str) -> str:
    lines = []
    for pattern in PATTERNS:
        for path in sorted(glob.glob(f"{glob.escape(home)}/{pattern}")):
            with contextlib.suppress(OSError), open(path, errors="replace") as file:
                kept = [line for line in STAMP.sub("", file.read()).splitlines()
                        if not ROUTINE.match(line)]
                lines += [f"=== {os.path.basename(path)}", *kept[-LINES_MAX:]]
    return "".join(f"{line}\r\n" for line in lines)
