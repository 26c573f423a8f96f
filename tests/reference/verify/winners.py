"""The outcome of each contest of a checked election (outcomes.md)."""
from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import partial
from typing import Any

from . import outcome, present, quorum, slate
from .count import caps
from .groups import for_each_set
from .manifest_slate import decides_in_order
from .names import option as name_of
from .notices import ALL

Json = dict[str, Any]
DECISIONS = ("", "lot", "declined", "annulled", "other", "run-off")


def ways(audit: Any, number: int, groups: list[Json], with_removed: bool) -> Iterator[Json]:
    """The totals of all groups, unweighted or weighted."""
    c = audit.m.contests[number]
    for i, is_weighted in enumerate(for_each_set(c, False, True)):
        counts = [sum(g["counts"][i * len(c.slots) + slot]["count"] for g in groups)
                  for slot in range(len(c.slots))]
        ballots = sum(g["weight" if is_weighted else "ballots"] for g in groups)
        roll = quorum.base(audit.state, number, is_weighted, with_removed)
        bounds = c.needed_of == "cards" and not is_weighted and \
            present.of_contest(audit.state, number, with_removed)
        yield {"votes": counts[c.blank:], "ballots": ballots,
               "valid": ballots - (counts[0] if c.blank else 0), "roll": roll,
               **{key: min(n, roll) for key, n in zip(("fewest", "most"), bounds or ())},
               "decimals": c.weight_decimals if is_weighted else 0}


def limits_of(c: Any) -> Json:
    return {"seats": c.seats, "format": c.format, **c.rules}


def _of_stage(s: Json, names: list[str], is_detailed: bool) -> Json:
    one = {"from": None if s["from"] is None else names[s["from"]], "lot": s["lot"],
           "surplus": s["surplus"], "votes": dict(zip(names, s["votes"]))}
    if is_detailed:
        one.update({key: [names[o] for o in s[key]] for key in ("eliminated", "elected")})
        one.update({key: s[key] for key in ("quota", "set_aside") if s[key]})
        if "keep" in s:
            one["keep"] = dict(zip(names, s["keep"]))
    return one


def _votes(audit: Any, number: int) -> list[list[int]]:
    groups = [g for g in audit.result() if g["contest"] == audit.m.posts[number].id]
    return [way["votes"] for way in ways(audit, number, groups, False)]


def _beating(audit: Any, number: int) -> Json:
    """outcomes.md 1.8: who beats the option to re-open nominations, if that decides."""
    c, pairs = audit.m.contests[number], audit.ballots_of(number)
    if c.format < 10 or "reopen" not in c.rules:
        return {}
    reopen = c.rules["reopen"]
    return {"beating": [i for i in range(len(c.options))
                        if pairs.get((i, reopen), 0) > pairs.get((reopen, i), 0)]}


def _places(audit: Any, number: int, gone: set[int]) -> dict[int, int]:
    c, pairs = audit.m.contests[number], audit.ballots_of(number)
    options = range(len(c.options))
    before = [[pairs.get((i, j), 0) for j in options] for i in options]
    return c.rule.count(before, set(options) - gone)


def of_places(audit: Any, number: int) -> Json:
    """A pairwise count, as `voter-observer verify --json` reports it."""
    places = _places(audit, number, _last_count(audit, number)[0])
    return {"places": {audit.m.contests[number].options[i][0]: n for i, n in places.items()}}


def _trace(audit: Any, number: int, gone: set[int], terms: Json) -> Any:
    c, key = audit.m.contests[number], (number, frozenset(gone), str(terms.get("protected")))
    if key not in audit.traces:
        audit.traces[key] = caps.count(
            c.rule, audit.ballots_of(number), len(c.options), {**limits_of(c), **terms}, gone,
            (audit.m.id, audit.state.lot_seed(), number))
    return audit.traces[key]


def of_rounds(audit: Any, number: int) -> Json:
    """A count in rounds, as `voter-observer verify --json` reports it."""
    c, count = audit.m.contests[number], _trace(audit, number, *_last_count(audit, number))
    names, order = [ident for ident, _ in c.options], count.order()
    seated = [] if quorum.is_missed(audit.state, number) else \
        outcome.from_rounds(limits_of(c), count)["elected"]
    void = {d.option for d in audit.state.decisions if d.contest in (number, ALL) and
            DECISIONS[d.kind] in (("annulled",) if d.option == ALL else ("annulled", "declined"))}
    if post := posts_of(audit).get(number):
        void = set(seated) - post.having("elected")
    eliminated = [o for s in reversed(count.stages) for o in s["eliminated"]]
    elected = [o for s in count.stages for o in s["elected"]]
    by_round = dict.fromkeys(elected + sorted(count.continuing) + eliminated)
    found = {"quota": count.quota,
             "elected": [names[o] for o in by_round if o in seated and not void & {o, ALL}],
             "rounds": [_of_stage(s, names, audit.m.format >= 6) for s in count.stages]}
    if audit.m.format < 6:
        return found
    if count.earlier:
        found["earlier"] = [
            {"rounds": [_of_stage(s, names, True) for s in x["stages"]],
             "order": [names[o] for o in x["order"]],
             **{key: [names[o] for o in sorted(x[key])] for key in ("kept", "passed_over")}}
            for x in count.earlier]
    return {**found, "decimals": count.DECIMALS, "order": [names[o] for o in order]}


def _count(audit: Any, number: int, gone: set[int], terms: Json, with_removed: bool) -> Json | None:
    """The outcome of one count, which leaves out `gone`. For `terms`, see slate.Post."""
    c = audit.m.posts[number]
    groups = [g for g in audit.result() if g["contest"] == c.id]
    if not all(g["counts"] for g in groups):
        return None
    withdrawn = [i in gone for i in range(len(c.options))]
    if c.is_uncontested:
        answer = outcome.without_ballots({}, withdrawn, "elected")
    elif c.is_ranked and c.is_compared and any(audit.ballots_of(number).values()):
        places = _places(audit, number, gone)
        answer = outcome.from_places({**limits_of(c), **terms, **_beating(audit, number)},
                                     [places.get(i, 0) for i in range(len(c.options))])
    elif c.is_ranked and audit.m.format >= 6:
        answer = outcome.without_ballots(c.rules, withdrawn) if c.is_compared else \
            outcome.from_rounds(limits_of(c), _trace(audit, number, gone, terms))
    elif c.is_ranked or c.needed is None:
        answer = {}
    else:
        answer = outcome.from_votes({
            "needed": c.needed, "of": c.needed_of or "votes", "seats": c.seats, "quorum": 0,
            "ballots": sum(g["ballots"] for g in groups), "withdrawn": withdrawn,
            "ways": list(ways(audit, number, groups, with_removed)), **c.rules, **terms})
    if not c.is_uncontested and quorum.is_missed(audit.state, number, with_removed):
        return outcome.undecided(c.rules, len(c.options), answer, "no-quorum")
    if terms.get("waits"):
        return outcome.undecided(c.rules, len(c.options), answer, "depends")
    return answer or None


def _count_slate(audit: Any, with_removed: bool) -> dict[int, slate.Post]:
    m = audit.m
    has_all = m.format >= 10 or (m.format == 9 and (m.has_hall or audit.state.decisions))
    posts = [slate.Post(i, m.posts[i], audit.passed_over(i),
                        partial(_count, audit, i, with_removed=with_removed),
                        partial(_votes, audit, i), i in m.slate)
             for i in (m.counting_order if audit.state.counts is not None else ())
             if i in m.slate or (has_all and decides_in_order(m.posts[i]))]
    return slate.settle(posts, audit.m.counts_again, (
        (DECISIONS[d.kind], d.contest, d.option) for d in audit.state.decisions))


def decided(audit: Any) -> dict[int, slate.Post]:
    """The posts after all decisions, by index, and the other contests that a decision or a hall's
    run-off may concern (slate.md 3.1)."""
    if audit.slate is None:
        audit.slate = _count_slate(audit, False)
    posts: dict[int, slate.Post] = audit.slate
    return posts


def posts_of(audit: Any) -> dict[int, slate.Post]:
    """The posts of slate.md after all decisions, by index."""
    return {i: post for i, post in decided(audit).items() if post.is_in_slate}


def _last_count(audit: Any, number: int,
                posts: dict[int, slate.Post] | None = None) -> tuple[set[int], Json]:
    """Whom a contest's last count leaves out, and its terms before any lot."""
    post = (posts or posts_of(audit)).get(number)
    return (post.left_out, {**post.terms, "drawn": [], "ahead": []}) if post else \
        (audit.passed_over(number), {})


def outcomes(audit: Any, with_removed: bool = False) -> dict[str, Json]:
    """By id, for published contests and uncontested posts; before format 6, STV only if its quorum
    is missed."""
    if audit.m.format < 3 or audit.state.counts is None:
        return {}
    posts = _count_slate(audit, True) if with_removed else None   # slate.md 3.7
    return {c.id: answer for number, c in enumerate(audit.m.posts)
            if (answer := _count(audit, number, *_last_count(audit, number, posts), with_removed))}


def changed_by_removals(audit: Any) -> list[str]:
    """outcomes.md 1.6 and slate.md 3.7: the ids of contests and uncontested posts."""
    if not audit.state.removed:
        return []
    actual, other = ({ident: (x["kind"], x["elected"], x["level"])
                      for ident, x in outcomes(audit, with_removed).items()}
                     for with_removed in (False, True))
    return [c.id for c in audit.m.posts if actual.get(c.id) != other.get(c.id)]


def settle(status: Json, seats: int, decisions: Iterable[tuple[str, str | None]]) -> Json:
    """protocol.md 8.10, for a contest without the limits of outcomes.md.

    A decision is its kind and an option's id, or None if it applies to the whole contest.
    """
    status, filled = dict(status), list(status.values()).count("elected")
    for kind, option in decisions:
        if option is None and kind == "annulled":
            return {o: s if s == "withdrawn" else kind for o, s in status.items()}
        if option is None or status[option] == "withdrawn":
            continue
        if kind in ("declined", "annulled"):
            status[option] = kind
        elif kind == "lot" and status[option] == "level":
            status[option], filled = "elected", filled + 1
            if filled == seats:
                status = {o: "not elected" if s == "level" else s for o, s in status.items()}
    return status


def _settled(audit: Any, number: int, reasons: list[str]) -> Iterator[str]:
    c, gone = audit.m.contests[number], audit.passed_over(number)
    decisions = [(DECISIONS[d.kind], None if d.option == ALL else c.options[d.option][0])
                 for d in audit.state.decisions if d.contest in (number, ALL)]
    post = decided(audit).get(number) if decisions and c.format >= 10 else None
    if not post and (not decisions or c.rules):
        return
    status = {ident: "withdrawn" if i in gone else
              {"elected": "elected", "tied": "level"}.get(reasons[i], "not elected")
              for i, (ident, _) in enumerate(c.options)}
    yield f"outcome of {c.id} after the decisions:"
    status = {ident: post.status(i) for i, (ident, _) in enumerate(c.options)} if post else \
        settle(status, c.seats, decisions)
    for ident, settled in status.items():
        yield f"    {ident}: {settled:<14} {name_of(audit, c, ident)}"


def _vacancies(c: Any, answer: Json) -> Iterator[str]:
    for cause, seats in outcome.vacancies(limits_of(c), answer).items() if c.format >= 6 else ():
        yield f"    vacant seats, {cause}: {seats}"


def _of_post(audit: Any, post: slate.Post) -> Iterator[str]:
    c, waits = post.c, f", and waits for {post.waits_for.c.id}" if post.waits_for else ""
    yield f"outcome of {c.id} after count {post.counts} and the decisions: " + \
        ("annulled" if post.is_annulled else post.outcome["kind"] + waits)
    for i, (ident, _) in enumerate(c.options):
        status = f"won {post.other_post[i].c.id}" if i in post.other_post else post.status(i)
        yield f"    {ident}: {status:<14} {name_of(audit, c, ident)}"
    yield from () if post.is_annulled else _vacancies(c, post.outcome)


def lines(audit: Any) -> Iterator[str]:
    """What the command prints."""
    found, changed = outcomes(audit), changed_by_removals(audit)
    for number, c in enumerate(audit.m.posts):
        if c.is_mixed and audit.state.counts is not None:
            invalid = audit.state.mixing.rankings(number).count(None)
            yield from [f"invalid rankings in {c.id}, counted as blank: {invalid}"] * (invalid > 0)
        if audit.m.format >= 5 and not c.is_uncontested:
            for key, (needed, reached) in quorum.figures(audit.state, number).items():
                yield f"{key} of {c.id}: {needed} needed, {reached} reached"
        if c.id in changed:
            yield f"removals changed the outcome of {c.id}"
        if post := posts_of(audit).get(number):
            yield from _of_post(audit, post)
        if post or c.id not in found:
            continue
        yield f"outcome of {c.id} by the count: {found[c.id]['kind']}"
        for (ident, _), reason in zip(c.options, found[c.id]["reasons"]):
            yield f"    {ident}: {reason:<14} {name_of(audit, c, ident)}"
        for index, x in enumerate(found[c.id]["lists"], 1):
            yield f"    list {index}: votes {x['votes']}, seats {x['seats']}, {x['reason']}"
        yield from _vacancies(c, found[c.id])
        yield from _settled(audit, number, found[c.id]["reasons"])
