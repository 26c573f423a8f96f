#!/usr/bin/env python3
"""
Mutation tests for test_ceremonies (docs/develop/testing.md).

Each mutant removes one rule of the key ceremony, and the search with three trustees must detect it.
`make ceremony-mutants` runs them.
"""
import argparse
import subprocess
import sys

from testlib import finish, holds
from mutants import build

R = "common/rules/"

# name, [(file, old, new)...]; each old text appears exactly once.
MUTANTS = [
    ("late-complaint-lists-are-refused", [(
        R + "check.c",
        "phase == PHASE_COMPLAIN || (phase == PHASE_ENROL && manifest_has_late_lists(m))",
        "phase == PHASE_COMPLAIN")]),
    ("a-late-complaint-changes-nothing", [(
        R + "rules_ceremony.c",
        "	if (is_reopened(e))\n		return end_step(e);\n", "	(void)is_reopened;\n")]),
    ("a-late-complaint-may-be-false", [(
        R + "check.c",
        "st == ST_REFUTED && p->phase == PHASE_COMPLAIN", "st == ST_REFUTED")]),
    ("complaint-signatures-cover-the-election-key", [(
        "common/ledger/transaction.c",
        '.name = "dkg-complain", .is_step = true, .keyless = 3,',
        '.name = "dkg-complain", .is_step = true,')]),
    ("senders-of-complaint-lists-are-forgotten", [(
        R + "rules_ceremony.c",
        "	if (e->now.phase != PHASE_ENROL || !manifest_has_late_lists(e->m))\n", "")]),
    ("no-new-round-after-a-late-exclusion", [(
        R + "rules_rounds.c",
        "	if ((e->now.members & e->now.excluded) != 0)\n		begin_round(e);\n",
        "	if ((e->now.members & e->now.excluded) != 0 && e->now.phase != PHASE_ENROL)\n"
        "		begin_round(e);\n")]),
    ("a-step-needs-everybody", [(
        R + "rules_ceremony.c",
        "	return set_size(e->now.acted) < e->m->threshold ? ST_THRESHOLD : ST_OK;",
        "	return e->now.acted != e->now.members ? ST_THRESHOLD : ST_OK;")]),
]


def main(mutants: list, says: str) -> int:
    """Each mutant must make the test fail. `says` identifies the output line with the reason."""
    parser = argparse.ArgumentParser()
    for name in ("cc", "cflags", "ldflags", "main", "ar", "libs", "build"):
        parser.add_argument("--" + name, required=True)
    args = parser.parse_args()
    for name, edits in mutants:
        run = subprocess.run([build(args, name, edits)], capture_output=True, text=True,
                             errors="replace", check=False)
        output = [line for line in run.stdout.splitlines() if says in line]
        reason = output[0] if output else run.stderr.strip()[:160]
        holds(f"{name}: {reason}", run.returncode != 0, "the mutant was not detected")
    return finish()


if __name__ == "__main__":
    sys.exit(main(MUTANTS, "liars 0x"))
