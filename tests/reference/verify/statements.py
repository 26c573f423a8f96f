"""The transactions of a vote in a hall: `statement` and `next-vote` (hall.md §2, §3, §5)."""
from __future__ import annotations

from typing import Any, NamedTuple

from . import limits
from .codec import Reader
from .errors import require
from .reports import OFFICER, REGISTRAR, TRUSTEE, read_party
from .rules import NAMES, NEXT_VOTE, P_FINAL, STATEMENT, State

REGISTER, HAND_COUNT = 1, 2                    # subjects
FINDINGS = {1: "differ", 2: "too-close", 3: "agree-not-certain", 4: "agree", 5: "identical"}
IDENTICAL = 5

Party = tuple[int, int]                        # role and index


class Entry(NamedTuple):
    about: int                                 # the index of a unit or a contest
    amount: int                                # of signatures or papers
    finding: int                               # 0 for the register
    without_card: int = 0                      # only for the register
    decisions: int = 0                         # only for a hand count


class Statement(NamedTuple):
    by: Party
    subject: int
    entries: list[Entry]


def districts(m: Any) -> list[int]:
    """3.4: the units that some ballot style has, in order."""
    return sorted({style.unit for style in m.styles})


def counts_present(m: Any) -> bool:
    """Whether hall.md §8 applies to some contest."""
    return bool(m.format >= 10 and m.has_hall and
                any(getattr(c, "needed_of", None) == "cards" for c in m.contests))


class Statements(State):
    def __init__(self, manifest: Any, genesis: Any) -> None:
        super().__init__(manifest, genesis)
        self.statements: tuple[Statement, ...] = ()
        self.next_vote: bytes | None = None    # the successor's fingerprint
        self.statements_seen: int | None = None   # by those who signed it

    def _entry(self, r: Reader, subject: int) -> Entry:
        """3.3 to 3.5."""
        entry = Entry(r.u16(), r.u32(), r.u8() if subject == HAND_COUNT else 0)
        if self.m.format >= 10:
            entry = entry._replace(without_card=r.u32()) if subject == REGISTER else \
                entry._replace(decisions=r.u16())
        require(max(entry.amount, entry.without_card) <= limits.VOTERS,
                "a statement has too many signatures or papers")
        if subject == REGISTER:
            require(not entry.without_card or counts_present(self.m),
                    "no contest needs the number of members without a card")
            require(entry.about in districts(self.m), "a statement names no district")
        else:
            require(entry.about < len(self.m.contests), "there is no such contest")
            require(entry.finding in FINDINGS and
                    (entry.finding != IDENTICAL or self.m.format >= 10),
                    "a hand count has an unknown finding")
            require(entry.decisions <= len(self.decisions), "a hand count is ahead of the chain")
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
        seen = r.u8() if self.m.format >= 10 else 0
        self._by_officer_and_trustees(r, NEXT_VOTE)
        require(seen <= len(self.statements), "the signers cannot have seen so many statements")
        self._anchored(anchor)
        require(self.next_vote is None, "the next vote was named already")
        require(successor != self.m.id, "an election names itself as the next vote")
        require(self.successor in (None, successor), "the cancellation named another successor")
        self.next_vote, self.statements_seen = successor, seen
