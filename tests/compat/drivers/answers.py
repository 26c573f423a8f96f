"""
answers.py: records voter-observer's output for an archive, its receipts and its evidence:

    $ voter-observer COMMAND...
    what it printed
    exit=CODE

Messages may change between releases.  What must stay: exit codes, key=value lines, the first word
of a verdict, every count, the contents of audited ballots, and every member of a JSON object.
"""
import json
import os
import re
import subprocess

ARCHIVE = "election.kalpis"
RECORD = "election.bel"         # the election in Belenios's format


def ask(programs, folder, command):
    """Runs a command line in the folder. Returns its output and exit code as one text."""
    program, *args = command.split()
    args += ["--details"] * (args[0] == "verify")
    p = subprocess.run([os.path.join(os.path.abspath(programs), program), *args], cwd=folder,
                       text=True, capture_output=True, check=False)
    return f"{p.stdout}\nexit={p.returncode}\n"


def parse(text):
    """[(command, answer)]"""
    return [tuple(part.split("\n", 1)) for part in re.split(r"^\$ ", text, flags=re.M)[1:]]


def stable_lines(answer):
    """The lines of an output that later releases must also print."""
    lines = (re.sub(r"^(YES|NO|CANNOT TELL):.*", r"\1", line) for line in answer.splitlines())
    return [" ".join(line.split()) for line in lines if re.match(
        r"[a-z][a-z-]*=|YES\b|NO\b|CANNOT TELL\b|TEST\b|    \S+$|    \S.* \d+$", line)]


def is_subset(old, new):
    """Does `new` contain everything in `old`? Lists of checks may gain entries."""
    if isinstance(old, dict):
        return isinstance(new, dict) and all(k in ("number", "shows") or k in new and
                                             is_subset(v, new[k]) for k, v in old.items())
    if isinstance(old, list) and all(isinstance(x, dict) and "name" in x for x in old):
        return all(any(is_subset(x, y) for y in new) for x in old)
    if isinstance(old, list):
        return len(old) == len(new) and all(map(is_subset, old, new))
    return old == new


def missing(command, old, new):
    """The parts of a command's old output that the new output lacks."""
    if "--json" in command:
        old, new = (answer.rsplit("\n", 2)[:2] for answer in (old, new))
        same = old[1] == new[1] and is_subset(json.loads(old[0]), json.loads(new[0]))
        return [] if same else [f"{old[0]}{old[1]}"]
    output = iter(stable_lines(new))
    return [line for line in stable_lines(old) if line not in output]
