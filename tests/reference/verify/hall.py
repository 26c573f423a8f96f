"""
Compares a hall's statements with the chain, and prints them (hall.md §4, §6). Nothing here affects
the verdict.
"""
from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from . import present
from .reports import OFFICER, REGISTRAR
from .rules import P_FINAL
from .statements import (FINDINGS, HAND_COUNT, IDENTICAL, REGISTER, Entry, Party, counts_present,
                         districts)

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


def _stated_by(m: Any, current: dict[Party, int], leading: int, settlers: list[Party]) -> str:
    """4.4."""
    authors = [by for by, value in current.items() if value == leading or by in settlers]
    is_witnessed = any(present.is_witness(m, by) for by in authors)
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
                  f"signatures={entries[-1].amount} first={entries[0].amount}" + \
                  f" without-card={entries[-1].without_card}" * counts_present(m)
    for number, contest in enumerate(m.contests):
        for by, entries in _entries(state, HAND_COUNT, number).items():
            yield f"statement subject=hand-count contest={contest.id} by={_name(by)} " \
                  f"papers={entries[-1].amount} finding={FINDINGS[entries[-1].finding]} " \
                  f"first={FINDINGS[entries[0].finding]}"


def _ballots(m: Any, state: Any) -> Counter[int]:
    """4.2."""
    return Counter(m.styles[v.style].unit for v in state.voters.values() if v.index in state.live)


def _leading_number(state: Any, unit: int, ballots: int) -> int:
    """4.3, or `ballots` if the district is not compared."""
    if final := present.settled(state, REGISTER, unit):
        return final.entry.amount
    current = [e[-1].amount for e in _entries(state, REGISTER, unit).values()] or [ballots]
    return min(current) if min(current) < ballots else max(current)


def extra_ballots(audit: Any, contest: int) -> int:
    """4.5."""
    m, state = audit.m, audit.state
    if not state.statements:
        return 0
    ballots = _ballots(m, state)
    return sum(max(0, ballots[unit] - _leading_number(state, unit, ballots[unit]))
               for unit in {style.unit for style in m.styles if contest in style.contests})


def _registers(m: Any, state: Any) -> Iterator[str]:
    ballots = _ballots(m, state)
    for unit in districts(m):
        start = f"register unit={m.units[unit][0]} ballots={ballots[unit]}"
        current = {by: e[-1].amount for by, e in _entries(state, REGISTER, unit).items()}
        if not current:
            yield f"{start} signatures=none"
            continue
        final = present.settled(state, REGISTER, unit)
        leading = _leading_number(state, unit, ballots[unit])
        yield f"{start} signatures={leading} surplus={max(0, ballots[unit] - leading)} " + \
            _stated_by(m, current, leading, final.by if final else [])
    for unit in districts(m) if counts_present(m) else ():
        roll = sum(m.styles[v.style].unit == unit and key not in m.vacant_keys and
                   v.index not in state.removed for key, v in state.voters.items())
        least, most = present.bounds(state, unit, ballots[unit], roll)
        yield f"present unit={m.units[unit][0]} least={least} most={most} " \
              f"final={'yes' if present.settled(state, REGISTER, unit) else 'no'}"


def leading_finding(state: Any, contest: int) -> tuple[int, list[Party], dict[Party, Entry]]:
    """4.4: the finding or 0, those who settled it, and the current entries."""
    entries = {by: e[-1] for by, e in _entries(state, HAND_COUNT, contest).items()}
    if not (found := present.settled(state, HAND_COUNT, contest)):
        return min((entry.finding for entry in entries.values()), default=0), [], entries
    own = found.entry
    leading = min([own.finding, *(e.finding for e in entries.values()
                                  if e.decisions > own.decisions and own.finding != IDENTICAL)])
    return leading, found.by if leading == own.finding else [], entries


def _hand_counts(m: Any, state: Any) -> Iterator[str]:
    for number, contest in enumerate(m.contests):
        leading, settlers, entries = leading_finding(state, number)
        current = {by: entry.finding for by, entry in entries.items()}
        if not current:
            yield f"hand-count contest={contest.id} finding=none"
            continue
        yield f"hand-count contest={contest.id} finding={FINDINGS[leading]} " + \
            _stated_by(m, current, leading, settlers)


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
