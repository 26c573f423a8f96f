"""The transactions of a vote in a hall: `statement` and `next-vote` (hall.md §2, §3, §5)."""
from __future__ import annotations

from typing import Any, NamedTuple

from . import limits
from .codec import Reader
from .errors import require
from .reports import OFFICER, REGISTRAR, TRUSTEE, read_party
from .rules import NAMES, NEXT_VOTE, P_FINAL, STATEMENT, State

REGISTER, HAND_COUNT = 1, 2                    # subjects
FINDINGS = {1: "differ", 2: "too-close", 3: "agree-not-certain", 4: "agree"}

Party = tuple[int, int]                        # role and index


class Entry(NamedTuple):
    about: int                                 # the index of a unit or a contest
    amount: int                                # of signatures or papers
    finding: int                               # 0 for the register


class Statement(NamedTuple):
    by: Party
    subject: int
    entries: list[Entry]


def districts(m: Any) -> list[int]:
    """3.4: the units that some ballot style has, in order."""
    return sorted({style.unit for style in m.styles})


class Statements(State):
    def __init__(self, manifest: Any, genesis: Any) -> None:
        super().__init__(manifest, genesis)
        self.statements: tuple[Statement, ...] = ()
        self.next_vote: bytes | None = None    # the successor's fingerprint

    def _entry(self, r: Reader, subject: int) -> Entry:
        """3.3 to 3.5."""
        entry = Entry(r.u16(), r.u32(), r.u8() if subject == HAND_COUNT else 0)
        require(entry.amount <= limits.VOTERS, "a statement has too many signatures or papers")
        if subject == REGISTER:
            require(entry.about in districts(self.m), "a statement names no district")
        else:
            require(entry.about < len(self.m.contests), "there is no such contest")
            require(entry.finding in FINDINGS, "a hand count has an unknown finding")
        return entry

    def _statement(self, r: Reader) -> None:
        """§3: excluded trustees may be authors too."""
        by, number, subject = read_party(r), r.u8(), r.u8()
        require(by[0] in (OFFICER, REGISTRAR, TRUSTEE), "nodes and kiosks make no statements")
        require(subject in (REGISTER, HAND_COUNT), "a statement has an unknown subject")
        entries = [self._entry(r, subject) for _ in range(r.u16())]
        body = r.data[:r.at]
        self.reports.check_signed(by, r.raw(64), NAMES[STATEMENT], body)
        require(number == 1 + sum(s.by == by for s in self.statements),
                "a number is left out or comes twice")
        require(number <= limits.STATEMENTS, "the author has made too many statements")
        require(entries, "a statement is empty")
        require(all(a.about < b.about for a, b in zip(entries, entries[1:])),
                "the entries of a statement are not in order")
        if subject == HAND_COUNT:
            require(self.m.has_paper_record, "a hand count needs a paper record")
            require(self.phase == P_FINAL, "a hand count comes before the result")
        self.statements += (Statement(by, subject, entries),)

    def _next_vote(self, r: Reader) -> None:
        """5.1 to 5.3."""
        anchor, successor = r.hash(), r.hash()
        self._by_officer_and_trustees(r, NEXT_VOTE)
        self._anchored(anchor)
        require(self.next_vote is None, "the next vote was named already")
        require(successor != self.m.id, "an election names itself as the next vote")
        require(self.successor in (None, successor), "the cancellation named another successor")
        self.next_vote = successor
