"""
file_rows.py: finds the files in an election's folder that the product's table of files lacks.
"""
import contextlib
import os
import re

from testlib import ROOT, read_text

STATE = f"{ROOT}/tally-server/hosted/election/state"
NAMES = dict(re.findall(r'^#define (\w+) +((?:\w+ )?"[^"]*")', read_text(f"{STATE}/names.h"), re.M))
FOLDERS = {"HOME": "", "WORK": "private/", "ESSENTIAL": "private/", "PUBLIC": "public/"}
UNFINISHED = re.compile(r".*\.(tmp|part)")   # a file is written under such a name, and renamed


def expand(source):
    return "".join(expand(NAMES[name]) if name else text
                   for text, name in re.findall(r'"([^"]*)"|(\w+)', source))


def pattern(path):
    glob = re.sub("%z?u", "#*", path).replace("%s", "*")
    return re.compile("".join({"#": "[0-9]", "*": "[^/]*"}.get(c, re.escape(c)) for c in glob))


ROWS = [(pattern(FOLDERS[macro] + expand(name)), "HAS_ROWS" in flags) for macro, name, flags in
        re.findall(rf'\b({"|".join(FOLDERS)})\(([A-Z"][^,]*),([^)]*)\)',
                   read_text(f"{STATE}/files.c"))]


def without_row(home, folder=""):
    """A folder's row covers its contents, unless it has the flag HAS_ROWS."""
    found = []
    with contextlib.suppress(FileNotFoundError, NotADirectoryError):
        for path in (folder + name for name in os.listdir(os.path.join(home, folder))):
            rows = [has_rows for row, has_rows in ROWS if row.fullmatch(path)]
            if any(rows):
                found += without_row(home, path + "/")
            elif not rows and not UNFINISHED.fullmatch(path):
                found.append(path)
    return found
