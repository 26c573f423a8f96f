"""Notices, decisions on the result, and cancellation (protocol.md 7.16, 7.17)."""
from collections import namedtuple

from . import limits
from .errors import require
from .manifest_slate import allows_run_off
from .reports import read_flag, read_text
from .rules import CANCEL, DECISION, NOTICE, P_ENROLMENT, State

P_CANCELLED = 11
CORRECTION, WITHDRAWAL, CALLED_OFF, NAMED = 1, 2, 3, 4   # kinds of notices
RUN_OFF = 5                                    # a kind of decision
ALL = 65_535                                   # stands for all options, or all contests

Announcement = namedtuple("Announcement", "kind contest option texts")  # a notice or a decision


class Notices(State):
    def __init__(self, manifest, genesis):
        super().__init__(manifest, genesis)
        self.notices, self.decisions, self.successor = [], [], None

    def _texts(self, r):
        return {language: read_text(r) for language in self.m.languages}

    def _announce(self, r, announced, kinds, is_decision):
        """7.16: reads and records what notices and decisions have in common."""
        number, kind, contest, option = r.u16(), r.u8(), r.u16(), r.u16()
        if kind == RUN_OFF and read_flag(r):
            require(r.hash() != self.m.id, "an election is its own run-off")
        texts = self._texts(r)
        require(number == len(announced) + 1, "a number is left out or comes twice")
        require(kind in kinds, "a notice or decision of an unknown kind")
        if contest == ALL and is_decision:
            require(option == ALL, "an option of no contest")
        else:
            contests = self.m.posts if is_decision else self.m.contests
            require(contest < len(contests), "there is no such contest")
            require(option == ALL or option < len(contests[contest].options),
                    "there is no such option")
        announced.append(Announcement(kind, contest, option, texts))
        return announced[-1]

    def _notice(self, r):
        last = NAMED if self.m.format > 2 else CALLED_OFF
        n = self._announce(r, self.notices, range(CORRECTION, last + 1), False)
        self._by_officer_and_trustees(r, NOTICE)
        require(n.kind != WITHDRAWAL or n.option != ALL, "a withdrawal names no option")
        require(n.kind != WITHDRAWAL or
                n.option != self.m.contests[n.contest].rules.get("reopen"),
                "the option that re-opens nominations is withdrawn")
        require(n.kind != CALLED_OFF or n.option == ALL, "an option is called off")
        if n.kind == NAMED:
            require(self.phase <= P_ENROLMENT, "a placeholder is named after the opening")
            require(len(self.notices) <= limits.NOTICES, "a name follows too many notices")
            require(n.option == self.named(n.contest) - 1,
                    "a name is not for the next spare option")

    def named(self, contest):
        """7.16: how many options have a name."""
        # sure: the number of options that are not placeholders
        return self.m.posts[contest].sure + sum(
            n.kind == NAMED and n.contest == contest for n in self.notices)

    def called_off(self):
        return {n.contest for n in self.notices if n.kind == CALLED_OFF}

    def _decision(self, r):
        d = self._announce(r, self.decisions, range(1, RUN_OFF + (self.m.format >= 10)), True)
        if d.kind == RUN_OFF:                  # run-off.md 2.1
            require(d.option != ALL and allows_run_off(self.m.posts[d.contest]) and
                    d.option != self.m.posts[d.contest].rules.get("reopen"),
                    "no run-off can elect this option")
        self._by_officer_and_trustees(r, DECISION)

    def _cancel(self, r):
        """7.17: cancels the election, and may name its successor."""
        anchor = r.hash()
        self.successor = r.hash() if read_flag(r) else None
        self._texts(r)
        self._cosigned(r, CANCEL)
        self._anchored(anchor)
        self.phase, self.y = P_CANCELLED, self.ceremony.y or b""

    def has_ended(self):
        return super().has_ended() or self.phase == P_CANCELLED
