#!/usr/bin/env python3
"""
outcome_mutants.py: mutation tests for outcome rules, long rankings and the wide mix.

Each mutant removes one rule from the C code, and the named test must fail.  Those tests put the
same cases to the Python and TypeScript verifiers.  Run it with `make outcome-mutants`.
"""
import argparse
import glob
import os
import pathlib
import subprocess
import sys

from testlib import finish, holds
from mutants import build

ALLOCATION, OUTCOME = "common/count/allocation.c", "common/count/outcome.c"
KEYS, RANKING = "common/define/manifest_allocation.c", "common/count/ranking.c"
MEEK, STV, TRANSFER = (f"common/count/{name}.c" for name in ("meek", "stv", "transfer"))
MIX, PROVE, VERIFY = (f"crypto/mix/mix{part}.c" for part in ("", "_prove", "_verify"))


def never(condition):
    return condition, f"(false && ({condition}))"


# (program, the script that runs it or None): {name: (file, old, new)}; old appears exactly once.
MUTANTS = {
    ("e2e/outcome", "test_outcome"): {
        "no-caps": (ALLOCATION, *never("u->held[c] > rule->categories[c].max")),
        "no-reserved-seats": (ALLOCATION, *never("u->seats + reserved > rule->seats")),
        "seats-reserved-for-nobody": (ALLOCATION, " && items->size[i] > 0", ""),
        "no-budget": (ALLOCATION, *never("u->cost > rule->budget.amount")),
        "never-stop": (ALLOCATION, *never("items->rule->budget.stops_at_overrun")),
        "no-first-divisor": (ALLOCATION, "? rule->apportion.first_divisor :", "? 10 :"),
        "dhondt-divisors": (ALLOCATION, "held + 1 }", "2 * held + 1 }"),
        "no-ties": (ALLOCATION, "out->is_tied[best[k]] = out->has_tie", "(void)0"),
        "hare-of-all-votes": (OUTCOME, "items->total += list[l].votes", "items->total = cast"),
        "no-threshold": (OUTCOME, *never("1000 * list[l].votes < how->threshold * cast")),
        "threshold-excludes-equal": (OUTCOME, "votes < how->threshold", "votes <= how->threshold"),
        "no-min-votes": (OUTCOME, *never("votes < min_votes")),
        "min-votes-ignores-decimals": (OUTCOME, "min_votes *= 10", "min_votes *= 1"),
        "withdrawn-list-counts": (OUTCOME, *never("withdrawn[i] && how->list_of == NULL")),
        "size-keeps-withdrawn": (OUTCOME, *never("withdrawn[i] && items->size[l] > 0")),
        "no-list-order": (OUTCOME, "&& k < i", "&& k > i"),
    },
    ("e2e/elect", "test_outcome_manifests"): {
        "min-above-max": (KEYS, *never("out->min > out->max")),
        "min-above-members": (KEYS, *never("out->min > members")),
        "min-with-budget": (KEYS, *never("out->min > 0 && c->outcome.budget.amount > 0")),
        "min-overlaps": (KEYS, *never("all[k].min + all[last].min > 0")),
        "minimums-above-seats": (KEYS, *never("(reserved += rules[i].min) > c->outcome.seats")),
        "any-order": (KEYS, *never("option < next")),
        "cost-above-budget": (KEYS, *never("costs[i] > b->amount")),
        "on-two-lists": (KEYS, *never("list_of[i] != UINT8_MAX")),
        "on-no-list": (KEYS, *never("list_of[i] == UINT8_MAX")),
        "stv-caps-in-format-4": (KEYS, *never("box->m.format < c->rule->caps_format")),
        "stv-with-minimums": (KEYS, *never("manifest_is_stv(c)")),
        "majority-of-lists": (KEYS, *never("c->outcome.needed != NEEDED_MOST")),
        "two-counts": (KEYS, *never("c->count == COUNT_BOTH")),
        "late-names": (KEYS, *never("c->sure_len < c->options_len")),
        "any-link": ("common/define/manifest_details.c", *never("!manifest_is_link(text)")),
        "long-rankings-in-format-3": ("common/define/manifest_ranked.c",
                                      *never("count > RANKING_COUNT_MAX")),
    },
    ("e2e/ranked", "test_ranked_count"): {
        "gaps-in-a-ranking": (RANKING, *never("out->len != i")),
        "too-many-ranks": (RANKING, *never("i >= ranks")),
        "ranked-twice": (RANKING, *never("(seen >> digit & 1) != 0")),
    },
    ("unit/count/test_count_rules", None): {
        "keep-factor-rounded-down": (MEEK, " + now->votes[i] - 1", ""),
        "losers-one-by-one": (MEEK, *never("sum < votes[next]")),
        "idle-updates-go-on": (MEEK, "has_changed = false", "has_changed = true"),
        "reopen-takes-one-seat": (STV, "t->continuing |= reopen;", ""),
        "last-left-before-surpluses": (STV, "above == 0 &&", "(above == 0 || true) &&"),
        "level-with-reopen-wins": (OUTCOME, "<= votes[rule->reopen]", "< votes[rule->reopen]"),
        "reopen-bars-winners": ("common/count/registry.c",
                                *never("rule->has_reopen && count_has(winners, rule->reopen)")),
        "reopen-loses-fractions": (STV, *never("stays && t->in->outcome->is_format7")),
        "cap-before-surpluses": (TRANSFER, *never("has_surplus && would_exceed_cap(t)")),
        "nobody-is-protected": ("common/count/caps.c", ".protected = c->kept", ".protected = 0"),
        "further-places": (TRANSFER, *never("t->in->outcome->no_further_places")),
    },
    ("unit/count/test_count_limits", None): {
        "reopen-loses-ties": (TRANSFER, "lowest & ~t->reopen", "lowest | 0"),
        "last-left-beside-reopen": (TRANSFER, "(t->continuing & t->reopen) == 0 &&", ""),
    },
    ("unit/crypto/test_mix_wide", None): {
        "one-r-for-a-row": [(PROVE, "first * width + i);", "first + i / width);"),
                            (PROVE, '"r", i * v->s->width + k)', '"r", i)')],
        "digest-of-first-output": (MIX, "at < mix_ballot_bytes(s);", "at < MIX_CIPHERTEXT_BYTES;"),
        "digest-of-some-inputs": (MIX, "i < 2 * s->len * s->width", "i < 2 * s->len"),
    },
    ("e2e/mix", "test_mix"): {
        "folded-without-z": (MIX, "transcript_challenge_var(&t, &z[1]);", "z[1] = z[0];"),
        "only-first-number-checked": (VERIFY, "j < s->width; j++", "j < 1; j++"),
    },
}


def is_noticed(args, program, script, mutant):
    """A script finds the mutant in a build folder of its own, in place of the real program."""
    if script is None:
        return subprocess.run([mutant], capture_output=True, check=False).returncode != 0
    folder = pathlib.Path(mutant).resolve().parent
    for link, target in ((f"tests/{program}", mutant), ("page", f"{args.build}/page")):
        (folder / link).parent.mkdir(parents=True, exist_ok=True)
        (folder / link).unlink(missing_ok=True)
        (folder / link).symlink_to(pathlib.Path(target).resolve())
    run = subprocess.run(glob.glob(f"tests/*/{script}"), capture_output=True, text=True,
                         check=False,
                         env={**os.environ, "BUILD": str(folder), "CASES": "300", "SEED": "1"})
    return run.returncode != 0


def main():
    parser = argparse.ArgumentParser()
    for name in ("cc", "cflags", "ldflags", "ar", "libs", "build"):
        parser.add_argument("--" + name, required=True)
    args = parser.parse_args()
    for (program, script), mutants in MUTANTS.items():
        args.main = f"{args.build}/obj/tests/{program}.o"
        if is_noticed(args, program, script, build(args, "unchanged", [])):
            sys.exit(f"{script or program} fails without any mutation")
        for name, edits in mutants.items():
            mutant = build(args, name, edits if isinstance(edits, list) else [edits])
            holds(name, is_noticed(args, program, script, mutant))
    return finish()


if __name__ == "__main__":
    sys.exit(main())
