"""Who holds each seat, and whether that is final (declaration.md). It needs format 10."""
from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from . import hall, outcome, winners
from .doubt import Doubt
from .manifest_slate import decides_in_order, is_motion
from .notices import ALL
from .statements import FINDINGS

NO_DOUBT = ""


def _has_decision(audit: Any, kind: str, contests: tuple[int, ...], is_whole: bool) -> bool:
    return any(winners.DECISIONS[d.kind] == kind and d.contest in contests and
               (d.option == ALL or not is_whole) for d in audit.state.decisions)


def _is_called_off(audit: Any, number: int) -> bool:
    return any(g["contest"] == audit.m.posts[number].id and g["fate"] == "called off"
               for g in audit.result())


def _depends_on(audit: Any, number: int) -> set[int]:
    """slate.md 3.5: the contests that were voted on, among this post and the earlier ones."""
    order, found = list(audit.m.counting_order), {number}
    persons = set(audit.m.posts[number].persons.values())
    for index in reversed(order[:order.index(number)]):
        if persons & set(audit.m.posts[index].persons.values()):
            found.add(index)
            persons |= set(audit.m.posts[index].persons.values())
    return {index for index in found if index < len(audit.m.contests)}


def _is_close(audit: Any, number: int) -> bool:
    """outcomes.md 10.7."""
    state, c = audit.state, audit.m.contests[number]
    late = {v.index for key, v in state.voters.items()
            if v.index in state.vacant_at_open and key not in audit.m.vacant_keys}
    if not (places := late | state.removed | state.paper):
        return False
    d = Doubt(audit, number, places, hall.extra_ballots(audit, number))
    if not d.has_counts or not d.has_bound():
        return False
    found = winners.outcomes(audit).get(c.id)
    has_no_rival = found and not c.rules and not c.quorums and \
        (c.is_ranked or c.needed == "most") and \
        len(found["elected"]) == len(c.options) - len(audit.passed_over(number))
    return not has_no_rival and not (d.is_harmless() and d.keeps_run_off())


def _own_doubt(audit: Any, number: int) -> str:
    if number >= len(audit.m.contests) or _is_called_off(audit, number):
        return NO_DOUBT
    if FINDINGS.get(hall.leading_finding(audit.state, number)[0]) == "differ":
        return "papers-differ"
    if _is_close(audit, number):
        return "doubtful-members"
    return "run-off" if number in audit.doubtful_run_offs else NO_DOUBT


def doubt(audit: Any, number: int) -> str:
    """2.1: the first reason for a doubt. A verifier does not know of lost ballots."""
    if _is_called_off(audit, number) or _has_decision(audit, "annulled", (number, ALL), True):
        return NO_DOUBT
    own, posts = _own_doubt(audit, number), _depends_on(audit, number)
    surplus = (Doubt(audit, i, set(), hall.extra_ballots(audit, i)) for i in posts)
    if own != "papers-differ" and not all(d.is_harmless() and d.keeps_run_off() for d in surplus):
        return "extra-ballots"
    return own or "earlier-post" * any(_own_doubt(audit, i) for i in posts)


def awaits_hand_count(audit: Any, number: int) -> bool:
    """2.2."""
    m, post = audit.m, winners.decided(audit).get(number)
    if not post or post.is_annulled:
        return False
    if number in audit.uncounted_run_offs:
        return True
    if not (m.has_hall and m.has_paper_record) or audit.state.next_vote or post.c.is_uncontested:
        return False
    leading, _, entries = hall.leading_finding(audit.state, number)
    return FINDINGS.get(leading) != "identical" and \
        not any(entry.decisions >= post.after_decision for entry in entries.values())


def _awaits_decision(audit: Any, number: int, post: Any) -> bool:
    """1.3."""
    c = post.c
    if _has_decision(audit, "other", (number,), False) or post.outcome["kind"] == "no-quorum":
        return False
    if post.outcome["kind"] == "depends" or is_motion(c):
        return bool(post.outcome["kind"] == "depends")
    missed = outcome.vacancies(winners.limits_of(c), post.outcome).get("too-few-votes", 0)
    return bool(post.having("level")) or 0 < missed < len(post.contenders())


def _state(audit: Any, number: int, post: Any) -> str:
    if reason := doubt(audit, number):
        return f"in-doubt reason={reason}"
    if awaits_hand_count(audit, number):
        return "provisional reason=awaits-hand-count"
    if post and not post.is_annulled and _awaits_decision(audit, number, post):
        return "provisional reason=awaits-decision"
    return "final"


def lines(audit: Any) -> Iterator[str]:
    """3.4."""
    if audit.verdict != "yes" or audit.m.format < 10 or audit.state.counts is None:
        return
    for number, c in enumerate(audit.m.posts):
        if decides_in_order(c):
            post = winners.decided(audit).get(number)
            holders = [c.options[i][0] for i in sorted(post.having("elected"))] if post else []
            yield f"declaration contest={c.id} holders={','.join(holders)} " \
                  f"state={_state(audit, number, post)}"
