"""
Compares a hall's statements with the chain, and prints them (hall.md §4, §6). Nothing here affects
the verdict.
"""
from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from .reports import OFFICER, REGISTRAR, TRUSTEE
from .rules import P_FINAL
from .statements import FINDINGS, HAND_COUNT, REGISTER, Entry, Party, districts

OFFICIALS = {OFFICER: "officer", REGISTRAR: "registrar"}


def _name(author: Party) -> str:
    return OFFICIALS.get(author[0], f"trustee-{author[1]}")


def _entries(state: Any, subject: int, about: int) -> dict[Party, list[Entry]]:
    """3.6: each author's entries for a district or contest, of which the last is current. The
    officials, whose index is 0, come before the trustees."""
    found: dict[Party, list[Entry]] = {}
    for s in sorted(state.statements, key=lambda s: (s.by[1], s.by[0])):
        for entry in s.entries:
            if (s.subject, entry.about) == (subject, about):
                found.setdefault(s.by, []).append(entry)
    return found


def _stated_by(m: Any, current: dict[Party, int], leading: int) -> str:
    """3.7, 4.4."""
    authors = [by for by, value in current.items() if value == leading]
    is_witnessed = any(role == TRUSTEE and i not in m.officials for role, i in authors)
    return f"by={','.join(map(_name, authors))} witnessed={'yes' if is_witnessed else 'no'}"


def _previous(previous: Any) -> Iterator[str]:
    yield f"previous number={previous.number} draft={previous.draft} " \
          f"first={previous.first.hex()} before={previous.before.hex()}"
    if previous.run_off:
        yield f"run-off vote={previous.run_off.vote} posts={','.join(previous.run_off.posts)}"


def _statements(m: Any, state: Any) -> Iterator[str]:
    for unit in districts(m):
        for by, entries in _entries(state, REGISTER, unit).items():
            yield f"statement subject=register unit={m.units[unit][0]} by={_name(by)} " \
                  f"signatures={entries[-1].amount} first={entries[0].amount}"
    for number, contest in enumerate(m.contests):
        for by, entries in _entries(state, HAND_COUNT, number).items():
            yield f"statement subject=hand-count contest={contest.id} by={_name(by)} " \
                  f"papers={entries[-1].amount} finding={FINDINGS[entries[-1].finding]} " \
                  f"first={FINDINGS[entries[0].finding]}"


def _registers(m: Any, state: Any) -> Iterator[str]:
    """4.2, 4.3."""
    ballots = Counter(m.styles[v.style].unit for v in state.voters.values()
                      if v.index in state.live)
    for unit in districts(m):
        start = f"register unit={m.units[unit][0]} ballots={ballots[unit]}"
        current = {by: e[-1].amount for by, e in _entries(state, REGISTER, unit).items()}
        if not current:
            yield f"{start} signatures=none"
            continue
        least = min(current.values())
        leading = least if least < ballots[unit] else max(current.values())
        yield f"{start} signatures={leading} surplus={max(0, ballots[unit] - leading)} " + \
            _stated_by(m, current, leading)


def _hand_counts(m: Any, state: Any) -> Iterator[str]:
    """4.4."""
    for number, contest in enumerate(m.contests):
        current = {by: e[-1].finding for by, e in _entries(state, HAND_COUNT, number).items()}
        if not current:
            yield f"hand-count contest={contest.id} finding=none"
            continue
        leading = min(current.values())
        yield f"hand-count contest={contest.id} finding={FINDINGS[leading]} " + \
            _stated_by(m, current, leading)


def lines(audit: Any) -> list[str]:
    """6.1: none unless the verdict is yes and the election has `hall`."""
    m, state = audit.m, audit.state
    if audit.verdict != "yes" or not m.has_hall:
        return []
    is_final = state.phase == P_FINAL
    return [*(_previous(m.previous) if m.previous else ()),
            *_statements(m, state),
            *(_registers(m, state) if is_final else ()),
            *(_hand_counts(m, state) if is_final and m.has_paper_record else ()),
            *([f"next-vote successor={state.next_vote.hex()}"] if state.next_vote else ())]
