"""
Generates the corpus on which verifiers are compared: every scenario's election and every mutant (a
copy with one error), each with its expected verdict and failing check. A mutant of the manifest
that fails the check "blocks" has a valid manifest, which the later blocks do not belong to.
"""
import json
import os

from . import memo, mutants, scenarios
from .editing import copy_of
from .elections import (cancellation, ceremonies, gateways, groups, halls, paper_and_quorums,
                        polling_day, rankings, run_offs, seats, slate)

SCENARIOS = (scenarios.town, scenarios.hamlet, scenarios.deserted, scenarios.uneasy,
             scenarios.quarrel, polling_day.borough, ceremonies.parish, cancellation.moot,
             groups.scattered, polling_day.bazaar, ceremonies.hall, rankings.choir,
             rankings.chamber, cancellation.annex, cancellation.unmade, gateways.online,
             gateways.outage, gateways.unfilled, paper_and_quorums.postal,
             paper_and_quorums.owners, seats.foundation, seats.guild, slate.union, halls.club,
             halls.society, run_offs.assembly)


def corpus(seed, scenarios_wanted=None, only=None):
    """Yields (name, archive, fingerprint, verdict, failing check or None). The arguments
    `scenarios_wanted` and `only` select by name; None selects all."""
    memo.remember()
    elections = {}
    for make in SCENARIOS:
        if scenarios_wanted is None or make.__name__ in scenarios_wanted:
            e = elections[make.__name__] = make(seed)
            yield make.__name__, e.archive(), e.id, "yes", None
    for sentence, election, verdict, check, change in mutants.MUTANTS:
        if election in elections and (only is None or sentence in only):
            copy = copy_of(elections[election])
            change(copy)
            yield sentence, copy.build(), copy.fingerprint, verdict, check
    for sentence, election, _, change in mutants.WEIGHED:
        if election in elections and (only is None or sentence in only):
            copy = copy_of(elections[election])
            change(copy)
            yield sentence, copy.build(), copy.fingerprint, "yes", None


def write(folder, cases):
    """Writes each archive, and cases.json with the expected answers."""
    listing = []
    for i, (sentence, data, fingerprint, verdict, check) in enumerate(cases):
        name = f"{i:04}.kalpis"
        with open(os.path.join(folder, name), "wb") as f:
            f.write(data)
        listing.append({"name": sentence, "file": name, "verdict": verdict, "check": check,
                        "fingerprint": fingerprint.hex() if fingerprint else ""})
    with open(os.path.join(folder, "cases.json"), "w", encoding="utf-8") as f:
        json.dump(listing, f, indent=1)
    return listing
