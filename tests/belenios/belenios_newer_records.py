#!/usr/bin/env python3
"""
belenios_newer_records.py: makes tests/vectors/belenios/newer/: whole elections of belenios-tool 3.0
(Debian 13's package).

    BELENIOS_TOOL_3=/path/to/belenios-tool python3 tests/belenios/belenios_newer_records.py

ed25519.bel: the default group since 2.1; one trustee and two of three; weights; a ballot that
replaces another.
contexts.bel: the same kind of trustees in BELENIOS-2048; the base for belenios_mutants.py.
older-group.bel: RFC-3526-2048; two trustees, one voter of two.
kinds.bel: questions of every kind, of which we check one.

A JSON file next to each has its voting codes, its trustees' seeds and the expected counts. Each run
gives different files, so they are committed.
"""
import json
import os
import random
import shutil
import sys
import tempfile

from testlib import ROOT
import belenios as bel
import belenios_mutants as mutants
import belenios_newer as newer

LISTS = {"type": "Lists",
         "value": {"answers": [["L1", "A", "B"], ["L2", "C"]], "question": "List?"}}
RANK = {"type": "NonHomomorphic", "value": {"answers": ["A", "B"], "question": "Rank?"}}
ONE = bel.question(2, 1, 1)


def keep(name, e):
    to = os.path.join(ROOT, "tests/vectors/belenios/newer", name)
    shutil.copyfile(e.path, to + ".bel")
    with open(to + ".json", "w", encoding="utf-8") as f:
        json.dump({"uuid": e.uuid, "codes": e.codes, "seeds": e.seeds(), "counts": e.counts()}, f,
                  indent=1)
        f.write("\n")


def main():
    newer.Election.program = newer.program()
    if newer.Election.program is None:
        sys.exit("BELENIOS_TOOL_3 does not name a belenios-tool 3.0")
    rng = random.Random(3)
    with tempfile.TemporaryDirectory(prefix="kalpis-belenios-") as folder:
        def make(name, *args):
            return newer.Election(os.path.join(folder, name), rng, *args)
        questions = [bel.question(3, 1, 2), bel.question(2, 1, 1, blank=True)]
        for name, group in (("ed25519", "Ed25519"), ("contexts", "BELENIOS-2048")):
            e = make(name, group, questions, [1, 2, 3, 1, 1], 1, (2, 3))
            for v, answers in enumerate(mutants.ANSWERS):
                e.vote(v, answers)
            e.vote(0, mutants.AGAIN)
            e.close()
            e.decrypt()
            keep(name, e)
        e = make("older-group", "RFC-3526-2048", [ONE], [1, 1], 2)
        e.vote(1)
        e.close()
        e.decrypt()
        keep("older-group", e)
        e = make("kinds", "Ed25519", [ONE, LISTS, RANK], [1, 1])
        e.vote(0, [[1, 0], [[1, 0, 1], [0, 0]], [1, 2]])
        e.vote(1, [[0, 1], [[0, 0, 0], [1, 1]], [2, 1]])
        e.close()
        e.shuffle()
        e.decrypt()
        keep("kinds", e)


main()
