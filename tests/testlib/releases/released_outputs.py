"""
released_outputs.py: what scripts read from a finished election, and how two releases differ in it.

outputs/README.md describes the stored files.
"""
import csv
import glob
import io
import json
import lzma
import os
import re
import subprocess
import sys
import tempfile

from testlib import BUILD, ROOT, read_text

STORED = f"{ROOT}/tests/compat/outputs"
RELEASES = ["2e39e44", "62f86bd", "188d444d", "81bdd95d", "5302cdb1", "f26b7c72", "0d9a1513",
            "c30ab140d", "67d1c7252", "5b5ede2cc", "fa64ddd74"]
# JSON members that are sentences for people, a check's position in its list, or the version.
NOT_PROMISED = {"shows", "number", "Notes", "VendorApplicationId"}
# A standalone verifier's line for a check: its name, outcome and count, and any explanation.
CHECK = re.compile(r"^[ \d]*([a-z]+)  +((?:held|ok|missing)  +\d+).*\n", re.M)
NEWER_FORMAT, NO_SUCH_COMMAND = 3, 2   # exit codes
# Importing testlib gives the Python verifier compiled arithmetic.
PYTHON = "import sys, testlib, verify.command; sys.exit(verify.command.run())"


def archives():
    """{name: path} of every stored archive of a finished election."""
    found = {os.path.basename(path).removesuffix(".kalpis"): path for folder in ("outputs", "v2")
             for path in sorted(glob.glob(f"{ROOT}/tests/compat/{folder}/*.kalpis"))}
    for folder in ("v1/kalpis/archive", "v1/belenios/archive", "v3/town", "v3/council"):
        found["-".join(folder.split("/")[:2])] = f"{ROOT}/tests/compat/{folder}/election.kalpis"
    return found


def fingerprint(archive):
    beside = archive.removesuffix("kalpis") + "fingerprint"
    path = beside if os.path.exists(beside) else f"{os.path.dirname(archive)}/fingerprint"
    return read_text(path).strip()


def collect(programs, archive, source=ROOT):
    """{output: [exit code, text]}, without what these programs do not offer. `source` is the tree
    that has their Python verifier."""
    found, of = {}, ["--fingerprint", fingerprint(archive)]

    def run(name, program, *args):
        p = subprocess.run([os.path.join(programs, program), *args], capture_output=True,
                           check=False, env={
                               "TZ": "UTC", "LC_ALL": "C.UTF-8", "HOME": home, "BUILD": BUILD,
                               "PYTHONPATH": f"{source}/tests/reference:{ROOT}/tests",
                               "PYTHONPYCACHEPREFIX": f"{BUILD}/pycache"})
        if p.returncode != NO_SUCH_COMMAND:
            found[name] = [p.returncode, p.stdout.decode()]

    with tempfile.TemporaryDirectory() as home:
        run("json", "voter-observer", "verify", archive, "--json", *of)
        report = json.loads(found["json"][1] or "{}")
        if found["json"][0] != 0 and "result" not in report:
            return {}
        for name in ("csv", "nist"):
            run(name, "voter-observer", "results", archive, "--format", name, *of)
        for count in report.get("rounds", []):
            run(f"blt:{count['contest']}", "voter-observer", "results", archive, "--format", "blt",
                "--contest", count["contest"], *of)
        if os.path.exists(os.path.join(programs, "kalpis-verify")):
            run("lines", "kalpis-verify", archive, of[1])
            found["kalpis-verify"] = found["lines"]
        run("python", sys.executable, "-c", PYTHON, archive, *of)
    return found


def load(release):
    with lzma.open(os.path.join(STORED, f"{release}.json.xz"), "rt", encoding="utf-8") as f:
        return json.load(f)


def keyed(rows, key):
    """A repeated key gets a number, so that no row hides another."""
    found = {}
    for row in rows:
        name = key(row)
        found[name if name not in found else f"{name}#{len(found)}"] = row
    return found


def parse(name, text):
    """The text of an output as nested dictionaries and lists."""
    if name in ("json", "nist"):
        return json.loads(text or "null")
    if name == "csv":
        table = csv.DictReader(io.StringIO(text.removeprefix("\ufeff")))
        rows = keyed(table, lambda r: ":".join(r[c] for c in ("contest", "units", "option", "by")))
        return {"columns": table.fieldnames, "rows": Rows(rows)}
    if name == "lines":
        return [line for line in text.splitlines() if re.match(r"\w+ .*\w=", line)]
    if name in ("kalpis-verify", "python"):
        return {"check": {check: rest.split() for check, rest in CHECK.findall(text)},
                "text": CHECK.sub("", text).splitlines()}
    return text.splitlines()


class Rows(dict):
    """Unlike a JSON object, which may gain members, it keeps its keys and their order."""


def compare(old, new, path):
    """Yields (path, what differs)."""
    if isinstance(old, dict) and isinstance(new, dict):
        if isinstance(old, Rows):
            yield from ((f"{path}/{key}", "is a new row") for key in new if key not in old)
            if [key for key in old if key in new] != [key for key in new if key in old]:
                yield path, "has another order"
        for key in (key for key in old if key not in NOT_PROMISED):
            if key in new:
                yield from compare(old[key], new[key], f"{path}/{key}")
            else:
                yield f"{path}/{key}", "is gone"
    elif path.endswith("/checks"):   # a release may check more
        yield from compare(*(keyed(c, lambda check: check["name"]) for c in (old, new)), path + "/")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for i, pair in enumerate(zip(old, new)):
            yield from compare(*pair, f"{path}/{i}")
    elif isinstance(old, list) and isinstance(new, list):
        yield path, (f"has {len(new)} entries, not {len(old)}: new "
                     f"{[e for e in new if e not in old]}, gone {[e for e in old if e not in new]}")
    elif old != new or type(old) is not type(new):
        yield path, f"is {new!r}, not {old!r}"


def differences(old, new):
    """Between two values of {election: what collect returns}."""
    for election, outputs in old.items():
        for name, (code, text) in outputs.items():
            new_code, new_text = new[election].get(name, ("missing", ""))
            if code != new_code:
                yield f"{election}/{name}", f"has the exit code {new_code}, not {code}"
            else:
                yield from compare(parse(name, text), parse(name, new_text), f"{election}/{name}")
