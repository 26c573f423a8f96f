#!/usr/bin/env python3
"""
Mutation tests for test_auto_policy (docs/develop/testing.md).

Each mutant skips one clause of the automatic trustee's policy, and a test must fail.  The clauses
in the code must also be those of the specification, in its order and with its answers.
`make policy-mutants` runs them.
"""
import re
import sys
from pathlib import Path

from ceremony_mutants import main

POLICY = "common/office/auto_policy.c"
TEST = "!CLAUSES[c].objects(f)"

CLAUSES = re.findall(r'\[(AUTO_\w+)\] = \{ "([\w-]+)", AUTO_(NEVER|WAIT|ASK),',
                     Path(POLICY).read_text())
SPECIFIED = re.findall(r"^\| `([\w-]+)`.* \| (never|wait|ask) \|$",
                       Path("docs/spec/auto-trustee.md").read_text(), re.MULTILINE)

if __name__ == "__main__":
    if not CLAUSES or SPECIFIED != [(name, answer.lower()) for _, name, answer in CLAUSES]:
        sys.exit("The clauses in the code differ from those in docs/spec/auto-trustee.md.")
    sys.exit(main([(f"no-{name}", [(POLICY, TEST, f"c == {clause} || {TEST}")])
                   for clause, name, _ in CLAUSES], "FAILED"))
