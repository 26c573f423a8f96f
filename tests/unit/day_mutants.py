#!/usr/bin/env python3
"""
Mutation tests for test_day_end (docs/develop/testing.md).

Each mutant disables one safeguard against lost ballots, and a simulated election must detect it.
`make day-mutants` runs them.
"""
import sys

from ceremony_mutants import main

B = "voter-client/kiosk/booth/"

# name, [(file, old, new)...]; each old text appears exactly once.
MUTANTS = [
    ("promised-ballots-are-not-resubmitted", [(
        B + "booth_fate.c",
        "		return e != NULL && election_phase(e) >= PHASE_CLOSED;", "		return false;")]),
    ("a-ballot-is-late-when-a-quorum-refuses-it", [(
        B + "chainlink.c",
        "	return j != NULL && count_of(j->refused) > l->m->faults;",
        "	return j != NULL && is_enough(l, j->refused);")]),
    ("submissions-do-not-rotate", [(
        B + "chainlink.c",
        "	l->first = (l->first + 1) % CHAINLINK_JOBS_MAX;\n", "")]),
    ("a-missing-revote-is-not-reported-as-lost", [(
        B + "booth_fate.c",
        "prospect == PROSPECT_TAKEN ? b->m->revote == REVOTE_LAST : prospect != PROSPECT_IN",
        "prospect == PROSPECT_LOST")]),
    ("nodes-drop-late-ballots", [(
        "tally-server/node/admit.c",
        "		return phase < PHASE_ENDED;", "		return phase < PHASE_CLOSED;")]),
    ("a-late-ballot-blocks-others-of-its-card", [(
        "tally-server/node/admit.c", "&e->verdict) != ST_PHASE);", "&e->verdict) != ST_AGAIN);")]),
]

if __name__ == "__main__":
    sys.exit(main(MUTANTS, "ERROR: "))
