"""
belenios_verdicts.py: gets the verdicts of voter-observer and belenios-tool on an archive, and reads
the expected ones from verdicts.txt.
"""
import json
import os
import re
import subprocess

from testlib import BUILD, finish, report, write_file
import belenios as bel

HERE = os.path.dirname(os.path.abspath(__file__))
PAGE = os.path.join(HERE, "verdicts.txt")
told, close = report, finish   # the names under which test_belenios imports them


def verify(path, *args):
    """(exit code, report) of voter-observer."""
    done = subprocess.run([os.path.join(BUILD, "voter-observer"), "verify", "--json", path, *args],
                          stdout=subprocess.PIPE, check=False)
    return done.returncode, json.loads(done.stdout or "{}")


def blame(report):   # the check that failed, and why
    f = report.get("failure", {})
    return f"{f.get('check')}/{f.get('reason')}"


def fingerprint(path):
    return bel.hash64(bel.entries(bel.read_bytes(path))[1][1])   # the election's JSON


def put(folder, data):
    """Writes the folder's only archive, because belenios-tool expects exactly one."""
    os.makedirs(folder, exist_ok=True)
    for old in bel.ending(folder, ".bel"):
        os.unlink(os.path.join(folder, old))
    path = os.path.join(folder, "abcdefghijkmno.bel")
    write_file(path, data)
    return path


def says(folder, program="belenios-tool"):
    return "accepts" if bel.accepts(folder, program) else "refuses"


def rows_of_page():
    """{mutant: (our "check/reason", verdict of 2.0, verdict of 3.0)} from verdicts.txt."""
    rows = re.findall(r"^\| ([a-z0-9 ,:-]+?) \| `([a-z/]+)` \| (\w+) \| (\w+) \|",
                      bel.read_text(PAGE), re.M)
    return {name: (blamed, older, newer) for name, blamed, older, newer in rows}
