"""
Computes the winners under a contest's outcome rule (docs/spec/outcomes.md).

A case is a dictionary as in tests/vectors/outcome.json.  Options, categories and lists are indices.
Its "ways" are the counts: unweighted, weighted, or both.
"""
from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction
from math import ceil
from typing import Any

from . import quorum
from .count.caps import full_categories

Case = dict[str, Any]
SHARES = {"two-thirds": Fraction(2, 3), "three-quarters": Fraction(3, 4)}


def needed(word: Any, base: int) -> int:
    """The number of votes needed to win (protocol.md 8.7, outcomes.md 1.4)."""
    if not isinstance(word, str):
        return quorum.required(word, base)
    if word == "most":
        return 1
    return max(1, base // 2 + 1 if word == "half" else ceil(SHARES[word] * base))


def exceeded(case: Case, sizes: Sequence[int], won: Sequence[int]) -> str | None:
    """2.2: the first limit that these seats exceed, named as the reason of §6."""
    if sum(won) > case["seats"]:
        return "outvoted"
    reserved = 0
    for number, category in enumerate(case.get("categories", ())):
        held = sum(won[i] for i in category["options"])
        if held > category.get("max", held):
            return f"cap {number}"
        waiting = sum(sizes[i] > won[i] for i in category["options"])
        reserved += min(max(category.get("min", 0) - held, 0), waiting)
    if sum(won) + reserved > case["seats"]:
        return "reserved"
    if "budget" in case and spent(case, won) > case["budget"]["amount"]:
        return "over-budget"
    return None


def spent(case: Case, won: Sequence[int]) -> int:
    return sum(n * cost for n, cost in zip(won, case["budget"]["costs"])) if "budget" in case else 0


def allocate(case: Case, sizes: Sequence[int],
             claim: Callable[[int, int], Fraction]) -> tuple[list[int], list[int], list[int]]:
    """2.1: the seats of each item, the tied items, and those that ended the count by their cost."""
    won = [int(i in case.get("protected", ())) for i in range(len(sizes))]
    ignored = (None, "over-budget") if case.get("budget", {}).get("overrun") == "stop" else (None,)

    def plus(items: Sequence[int]) -> list[int]:
        return [n + (i in items) for i, n in enumerate(won)]

    while True:
        claims = {i: claim(i, won[i]) for i, size in enumerate(sizes)
                  if won[i] < size and exceeded(case, sizes, plus([i])) in ignored}
        if not claims:
            return won, [], []
        greatest = max(claims.values())
        best = [i for i in claims if claims[i] == greatest]
        if exceeded(case, sizes, plus(best)):
            is_tie = any(not exceeded(case, sizes, plus([i])) for i in best)
            return (won, best, []) if is_tie else (won, [], best)
        won = plus(best)


def seat_options(case: Case, votes: Sequence[int], enough: int,
                 winners: Sequence[int] = ()) -> list[str]:
    """§3, §4 and §6: the reason of each option.  Without new keys this is protocol.md 8.8."""
    case = {**case, "protected": [*case.get("protected", ()), *case.get("ahead", ())]}
    bar = votes[case["reopen"]] if "reopen" in case else -1    # outcomes.md 1.8; protocol.md D2
    protected = case.get("protected", ())      # slate.md 3.3
    if "beating" in case:                      # since format 10, under Schulze and Borda
        bar, winners = len(votes), case["beating"]
    barred = ["" if i in protected else
              "withdrawn" if case["withdrawn"][i] else "reopen" if i == case.get("reopen") else
              "too-few-votes" if n < enough else
              "below-reopen" if n <= bar and i not in winners else "" for i, n in enumerate(votes)]
    sizes = [int(not why) for why in barred]
    claims = [Fraction(sum(votes) + 1 if i in protected else n) for i, n in enumerate(votes)]
    for place, i in enumerate(case.get("drawn", ()), 2):       # 2.3
        claims[i] += Fraction(1, place)
    won, tied, overrun = allocate(case, sizes, lambda i, _: claims[i])

    def reason(i: int) -> str:
        if not sizes[i]:
            return barred[i]
        if won[i] or i in tied:
            return "elected" if won[i] else "tied"
        at_its_turn = [int(k == i or (n and claims[k] > claims[i])) for k, n in enumerate(won)]
        limit = exceeded(case, sizes, at_its_turn)
        if overrun and votes[i] < votes[overrun[0]] and limit in (None, "over-budget"):
            return "stopped"
        is_open = ("categories" in case or "budget" in case) and sum(at_its_turn) < case["seats"]
        return limit or ("undecided" if is_open else "outvoted")

    return [reason(i) for i in range(len(votes))]


def seat_by_counts(case: Case, enough: Sequence[int]) -> list[str]:
    """1.3: with two counts an option has the worse of its two results."""
    if len(enough) == 1:
        return seat_options(case, case["ways"][0]["votes"], enough[0])
    found = [seat_options({**case, "drawn": (), "ahead": ()}, way["votes"], n)
             for way, n in zip(case["ways"], enough)]
    worse = ["elected" if i in case.get("drawn", ()) else      # 2.3
             min(reasons, key=lambda r: {"elected": 2, "tied": 1}.get(r, 0))
             for i, reasons in enumerate(zip(*found))]
    is_full = worse.count("elected") == case["seats"]
    return ["outvoted" if is_full and r == "tied" else r for r in worse]


def claim_of(case: Case, votes: int, held: int, total: int) -> Fraction:
    """5.2: a list's priority for its next seat."""
    how = case["apportion"]
    if how["method"] == "hare":
        return Fraction(votes * case["seats"] - held * total)
    if how["method"] == "dhondt":
        return Fraction(votes, held + 1)
    return Fraction(votes, 20 * held + 10 if held else how["first_divisor"])


def seat_lists(case: Case) -> tuple[list[str], list[Case]]:
    """§5: the reason of each option, and the result of each list."""
    how, votes, gone = case["apportion"], case["ways"][0]["votes"], case["withdrawn"]
    is_closed = "lists" not in how
    members = [[] if gone[i] else [i] for i in range(len(votes))] if is_closed else how["lists"]
    sums = [sum(votes[i] for i in names) for names in members]
    barred = ["withdrawn" if not names else
              "below-threshold" if 1000 * v < how["threshold"] * sum(sums) else
              "too-few-votes" if v == 0 else None for names, v in zip(members, sums)]
    sizes = [0 if bar else case["seats"] if size is None else size - sum(gone[i] for i in names)
             for bar, size, names in zip(barred, how["sizes"], members)]
    total = sum(v for v, bar in zip(sums, barred) if not bar)
    won, tied, _ = allocate(case, sizes, lambda i, held: claim_of(case, sums[i], held, total))
    lists: list[Case] = [
        {"votes": v, "seats": won[i], "vacant": 0,
         "reason": barred[i] or ("tied" if i in tied else "elected" if won[i] else "outvoted")}
        for i, v in enumerate(sums)]
    if is_closed:
        return [x["reason"] for x in lists], lists
    reasons = ["withdrawn"] * len(votes)
    for i, (names, x) in enumerate(zip(members, lists)):
        order = sorted((k for k in names if not gone[k]), key=lambda k: -votes[k])
        x["vacant"] = max(0, won[i] - len(order))
        for place, k in enumerate(order):
            reasons[k] = barred[i] or ("elected" if place < won[i] else
                                       "tied" if place == won[i] and i in tied else "outvoted")
    return reasons, lists


def _answer(case: Case, kind: str, reasons: list[str], lists: list[Case]) -> Case:
    if kind != "decided":
        kept = case.get("protected", ()) if kind == "depends" else ()   # slate.md 3.3
        reasons = ["elected" if i in kept else "undecided" for i in range(len(reasons))]
        lists = [{**x, "seats": 0, "vacant": 0, "reason": "undecided"} for x in lists]
    won = [x["seats"] for x in lists] if lists and "lists" not in case["apportion"] else \
        [int(r == "elected") for r in reasons]
    return {"kind": kind, "elected": [i for i, n in enumerate(won) if n],
            "level": [i for i, r in enumerate(reasons) if r == "tied"],
            "reasons": reasons, "spent": spent(case, won), "lists": lists}


def from_votes(case: Case) -> Case:
    """The outcome of a contest that counts votes; "least" and "most" are the votes needed."""
    bases = {"votes": ("valid", "valid"), "ballots": ("ballots", "ballots"),
             "cards": ("fewest", "most"), "roll": ("roll", "roll")}[case["of"]]
    ways = [{"fewest": way["ballots"], "most": way["roll"], **way} for way in case["ways"]]
    least, most = ([max(needed(case["needed"], way[base]),
                        case.get("min_votes", 0) * 10 ** way.get("decimals", 0))
                    for way in ways] for base in bases)
    kind = "decided"
    lists: list[Case] = []
    if "apportion" in case:
        reasons, lists = seat_lists(case)
    else:
        reasons = seat_by_counts(case, least)
        by_roll = reasons if most == least else seat_by_counts(case, most)
        if any(a != b and {a, b} & {"elected", "tied"} for a, b in zip(reasons, by_roll)):
            kind = "depends"             # protocol.md 8.9
    if case["ballots"] < case["quorum"]:
        kind = "no-quorum"
    return {**_answer(case, kind, reasons, lists), "least": least, "most": most}


def undecided(case: Case, options: int, answer: Case, kind: str) -> Case:
    """Replaces the answer, if any, when the quorum is missed (1.5) or a post waits."""
    answer = answer or {"least": [], "most": [], "lists": []}
    return {**answer, **_answer(case, kind, ["undecided"] * options, answer["lists"])}


def from_places(case: Case, places: Sequence[int], winners: Sequence[int] = ()) -> Case:
    """The outcome of a ranked contest.  Places count from 1; 0: withdrawn.  winners: by STV."""
    case = {**case, "withdrawn": [place == 0 for place in places]}
    reasons = seat_options(case, [len(places) + 1 - place for place in places], 1, winners)
    return {**_answer(case, "decided", reasons, []), "least": [], "most": []}


def without_ballots(case: Case, withdrawn: Sequence[bool], reason: str = "outvoted") -> Case:
    """The outcome if no ballot ranks anybody (1.8), or of an uncontested post."""
    reasons = ["withdrawn" if gone else "reopen" if i == case.get("reopen") else reason
               for i, gone in enumerate(withdrawn)]
    return {**_answer(case, "decided", reasons, []), "least": [], "most": []}


def _from_last_count(case: Case, count: Any) -> Case:
    """ranked.md 9.5, with the limits that outcomes.md 11.2 takes from the count."""
    full = full_categories(case, count.elected)
    reasons = [f"cap {min(i for i in full if o in full[i])}" if o in count.passed_over else
               "withdrawn" if o not in count.standing else "reopen" if o == count.reopen else
               "elected" if o in count.elected else "outvoted" for o in range(len(count.votes))]
    taken = count.elected.count(count.reopen)
    return {**_answer(case, "decided", reasons, []), "least": [], "most": [],
            "taken": case["seats"] if taken and case.get("no_further_places") else taken,
            "over_the_cap": sum(x["over_the_cap"] for x in count.earlier)}


def from_rounds(case: Case, count: Any) -> Case:
    """protocol.md D1: the outcome of a count in rounds."""
    order, options = count.order(), range(len(count.votes))
    if not order:
        return without_ballots(case, [o not in count.standing for o in options])
    if count.limits:
        return _from_last_count(case, count)
    places = [order.index(o) + 1 if o in order else 0 for o in options]
    return {**from_places(case, places, count.elected), "taken": count.elected.count(count.reopen)}


def vacancies(case: Case, answer: Case) -> dict[str, int]:
    """11.2, or protocol.md D3: the vacant seats, by cause."""
    if answer["kind"] != "decided" or answer["level"] or case.keys() & {"budget", "apportion"}:
        return {}
    reasons, left = answer["reasons"], case["seats"] - len(answer["elected"])
    candidates = sum(r not in ("withdrawn", "reopen") for r in reasons)
    lacking, below = case["seats"] - candidates, reasons.count("below-reopen")
    capped = answer.get("over_the_cap", sum(r.startswith("cap") for r in reasons))
    if case.get("format", 6) < 7:
        rows = [("too-few-candidates", lacking), ("reopen", answer.get("taken", below)),
                ("cap", capped)]
    else:
        rows = [("reopen", answer.get("taken", 0)), ("too-few-candidates", lacking),
                ("cap", capped),
                ("reopen", left if "taken" in answer and "reopen" in case else below)]
    found: dict[str, int] = {}
    for cause, most in (*rows, ("too-few-votes", left)):
        seats = min(most, left)
        if seats > 0:
            found[cause] = found.get(cause, 0) + seats
            left -= seats
    return found
