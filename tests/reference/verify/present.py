"""A hall's settled entries, and the bounds on the number present (hall.md 3.8, §8)."""
from __future__ import annotations

from typing import Any, NamedTuple

from .reports import TRUSTEE
from .statements import REGISTER, Entry, Party, counts_present, districts


class Settled(NamedTuple):
    entry: Entry
    by: list[Party]


def is_witness(m: Any, author: Party) -> bool:
    """3.7."""
    return author[0] == TRUSTEE and author[1] not in m.officials


def _stated(statements: Any, subject: int, about: int) -> list[tuple[Party, Entry]]:
    return [(s.by, entry) for s in statements for entry in s.entries
            if (s.subject, entry.about) == (subject, about)]


def settled(state: Any, subject: int, about: int) -> Settled | None:
    """3.8: a district's final count, or a contest's settled finding."""
    current: dict[Party, Entry] = {}
    found = []
    for by, entry in _stated(state.statements, subject, about):
        if by[0] != TRUSTEE or state.m.format < 10:
            continue
        current[by] = entry if subject == REGISTER else entry._replace(amount=0)
        same = [other for other in current if current[other] == current[by]]
        if len(same) >= state.m.value["threshold"]:
            found.append(Settled(entry, same))
    return found[0 if subject == REGISTER else -1] if found else None


def bounds(state: Any, unit: int, ballots: int, roll: int) -> tuple[int, int]:
    """8.2, 8.3."""
    stated = _stated(state.statements[:state.statements_seen], REGISTER, unit)
    authors = {by for by, _ in stated}
    if final := settled(state, REGISTER, unit):
        entries = [final.entry]
    elif len(authors) > 1 and any(is_witness(state.m, by) for by in authors):
        entries = [entry for _, entry in stated]
    else:
        return ballots, roll
    present = [min(max(e.amount + e.without_card, ballots), roll) for e in entries]
    return min(present), max(present)


def of_contest(state: Any, contest: int, with_removed: bool) -> tuple[int, int] | None:
    """8.4, 8.5: the bounds of an unweighted count, or None if no register narrows them."""
    m, least, most = state.m, 0, 0
    if not counts_present(m):
        return None
    for unit in districts(m):
        now, at_opening = ([v for v in state.electorate(contest, when)
                            if m.styles[v.style].unit == unit] for when in (False, with_removed))
        own = sum(v.index in state.live for v in now), max(len(now), len(at_opening))
        if all(contest in style.contests for style in m.styles if style.unit == unit):
            own = bounds(state, unit, *own)
        least, most = least + own[0], most + own[1]
    return least, most
