#!/usr/bin/env python3
"""
Mutation tests for test_mixing_turns (docs/develop/testing.md).

Each mutant disables one safeguard of the count, and the search must report what goes wrong.
`make mixing-mutants` runs them.
"""
import sys

from ceremony_mutants import main

POLICY = "common/office/decrypt_policy.c"
SPARE = "	if (v->is_spare_key && !is_cosigned(v))\n"

# name, [(file, old, new)...]; each old text appears exactly once.
MUTANTS = [
    ("the-first-signers-mix", [
        ("common/rules/mixing.c", "	if (manifest_names_mixers(m))\n"
         "		return tx_named_mixers_decode(out, tx);\n"
         "	if ((st = tx_mixers_decode(out, tx)) == ST_OK)\n",
         "	st = manifest_names_mixers(m) ? tx_named_mixers_decode(out, tx) :\n"
         "	     tx_mixers_decode(out, tx);\n	if (st == ST_OK)\n")]),
    ("stalled-trustees-are-forgotten", [
        ("common/rules/mixing.c", "{ p->mixing.stalled | due, due, 0 }", "{ due, due, 0 }")]),
    ("a-spare-key-never-decrypts", [(POLICY, SPARE, "	if (v->is_spare_key)\n")]),
    ("a-spare-key-always-decrypts", [(POLICY, SPARE, "	if (false)\n")]),
    ("a-spare-key-approves-mixers", [
        (POLICY, "step == TX_MIXERS ? decrypt_policy_check(v)",
         "step == TX_GENESIS ? decrypt_policy_check(v)")]),
]

if __name__ == "__main__":
    sys.exit(main(MUTANTS, "spare key 0x"))
