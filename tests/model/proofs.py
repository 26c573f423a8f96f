#!/usr/bin/env python3
"""
proofs.py FOLDER [WORD...]: runs ProVerif on the cases of protocol/cases.txt, and records each
verdict with its model's hash in protocol/verdicts.txt.  FOLDER gets ProVerif's input and output.

Words select the cases that contain them all.  `changed` selects those without a current verdict.
"""
import hashlib
import pathlib
import re
import resource
import shutil
import subprocess
import sys
from typing import NamedTuple

MODELS = pathlib.Path(__file__).resolve().parent / "protocol"
RECORD = MODELS / "verdicts.txt"
VERSION = "2.05"
CPU_SECONDS = 120   # for one case
HEADINGS = ("row", "if", "outside", "argued", "also")


class Case(NamedTuple):
    expected: str
    model: str
    query: str
    switches: tuple

    @property
    def name(self):
        return " ".join((self.model, self.query, *self.switches))

    def record(self, verdict):
        digest = hashlib.sha256(source(f"{self.model}.pvt").encode()).hexdigest()
        return f"{verdict:8}{digest[:32]}  {self.name}"


def source(name):
    """A model's text, followed by that of the files which it includes."""
    text = (MODELS / name).read_text()
    return text + "".join(map(source, re.findall(r'^#include "(.+)"', text, re.M)))


def lines_of(path):
    return [line for line in path.read_text().splitlines() if line and line[0] != "#"]


def sections():
    """The kind, text and cases of each heading in cases.txt."""
    found = []
    for line in lines_of(MODELS / "cases.txt"):
        kind, *words = line.split()
        if kind in HEADINGS:
            found.append((kind, " ".join(words), []))
        else:
            found[-1][2].append(Case(kind, words[0], words[1], tuple(words[2:])))
    return found


def all_cases():
    return [case for _, _, cases in sections() for case in cases]


def verdict_of(query, output):
    """An attack is an execution that ProVerif found.  A failed proof alone is "unknown"."""
    results = re.findall(r"^RESULT [^(].* (true|false|cannot be proved)\.$", output, re.M)
    if query == "finishes":
        return "reached" if set(results) == {"false"} else "unknown"
    if query == "secret":
        # ProVerif never calls an equivalence false, but prints the run that separates its sides.
        if results == ["cannot be proved"] and "A trace has been found." in output:
            return "attack"
    elif query != "unguessable":
        premise, results = results[:1], results[1:]   # see CLAIM in messages.pvh
        if premise != ["false"] and "false" not in results:
            return "unknown"
    return "attack" if "false" in results else "proved" if set(results) == {"true"} else "unknown"


def run(case, folder):
    path = folder / (case.name.replace(" ", "-") + ".pv")
    subprocess.run(["cpp", "-P", "-w", "-undef", f"-DQUERY_{case.query}",
                    *(f"-D{switch}" for switch in case.switches),
                    MODELS / f"{case.model}.pvt", path], check=True)
    done = subprocess.run(["prlimit", f"--cpu={CPU_SECONDS}", "proverif", path], text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    path.with_suffix(".out").write_text(done.stdout)
    return verdict_of(case.query, done.stdout) if done.returncode == 0 else "unknown"


def cpu_seconds():
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def main(folder, words):
    if not shutil.which("proverif") or f"Proverif {VERSION}." not in subprocess.run(
            ["proverif", "-help"], capture_output=True, text=True).stdout:
        sys.exit(f"ProVerif {VERSION} is not on the PATH, so nothing was proved.\n"
                 "docs/check/proofs.md says where to get it.")
    folder.mkdir(parents=True, exist_ok=True)
    cases = all_cases()
    record = {line.split(None, 2)[2]: line for line in lines_of(RECORD)}
    chosen = [case for case in cases if words - {"changed"} <= set(case.name.split())]
    if not chosen:
        sys.exit("No case in tests/model/protocol/cases.txt has all of these words.")
    if "changed" in words:
        chosen = [case for case in chosen if record.get(case.name) != case.record(case.expected)]
    failed = 0
    for case in chosen:
        start = cpu_seconds()
        verdict = run(case, folder)
        record[case.name] = case.record(verdict)
        failed += verdict != case.expected
        print(f"{verdict:8}{cpu_seconds() - start:5.1f} s  {case.name}" +
              ("" if verdict == case.expected else f"   EXPECTED: {case.expected}"), flush=True)
    RECORD.write_text(f"# Written by `make proofs` with ProVerif {VERSION}: verdict, the start of "
                      "the model's SHA-256, and case.\n" +
                      "".join(record[case.name] + "\n" for case in cases if case.name in record))
    print(f"{cpu_seconds():.0f} s of CPU time. ProVerif's output is in {folder}.")
    print(f"{len(chosen) - failed} passed, {failed} failed")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]), set(sys.argv[2:])) if sys.argv[1:] else __doc__)
