"""Applies an evening's run-offs to the votes that they repeat (run-off.md §3)."""
from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from . import declaration, winners
from .manifest_slate import allows_run_off
from .notices import RUN_OFF, Announcement

Won = tuple[str, str]                          # the ids of a post and an option


def _elected(audit: Any) -> list[Won]:
    return [(post.c.id, post.c.options[i][0]) for post in winners.decided(audit).values()
            for i in sorted(post.having("elected"))]


def _open_seats(audit: Any, index: int) -> int:
    post = winners.decided(audit).get(index)
    return post.open_seats() if post and allows_run_off(post.c) else 0


def _may_win(audit: Any, index: int, option: str) -> bool:
    ids = [ident for ident, _ in audit.m.posts[index].options]
    return option in ids and _open_seats(audit, index) > 0 and \
        winners.decided(audit)[index].may_win_run_off(ids.index(option))


def _decide(audit: Any, index: int, option: str) -> None:
    ids = [ident for ident, _ in audit.m.posts[index].options]
    audit.state.decisions.append(Announcement(RUN_OFF, index, ids.index(option), {}))
    audit.slate = None


class Evening:
    """Takes the votes whose verdict is yes. It adds decisions to the earlier ones' states."""

    def __init__(self, votes: Sequence[Any]) -> None:
        self.votes = votes
        self.applied: list[str] = []
        self.refused: set[tuple[int, int]] = set()     # a vote's number, and a post's index
        for number, audit in enumerate(votes, 1):
            if audit.state.counts is not None:
                self._follow(number)

    def _follow(self, won_in: int) -> None:
        """3.2, 3.3."""
        number, new = won_in, _elected(self.votes[won_in - 1])
        while (previous := self.votes[number - 1].m.previous) and previous.run_off:
            earlier = self.votes[previous.run_off.vote - 1]
            before = _elected(earlier)
            for index in earlier.m.counting_order:
                ident = earlier.m.posts[index].id
                if ident in previous.run_off.posts:
                    self._hand_over(number, index, [o for p, o in new if p == ident], won_in)
            number, new = previous.run_off.vote, [x for x in _elected(earlier) if x not in before]

    def _hand_over(self, number: int, index: int, options: list[str], won_in: int) -> None:
        m = self.votes[number - 1].m
        vote = m.previous.run_off.vote
        earlier = self.votes[vote - 1]
        ident = earlier.m.posts[index].id
        key = number, [post.id for post in m.posts].index(ident)
        if number == won_in and _open_seats(earlier, index) < m.posts[key[1]].seats:
            self.refused.add(key)
        if m.format < 10:
            return
        if not all(_may_win(earlier, index, option) for option in options):
            self.refused.add(key)
        for option in options:
            if key in self.refused or not _may_win(earlier, index, option):
                self.refused.add(key)
                return
            _decide(earlier, index, option)
            if declaration.doubt(self.votes[number - 1], key[1]):
                earlier.doubtful_run_offs.add(index)
            if declaration.awaits_hand_count(self.votes[number - 1], key[1]):
                earlier.uncounted_run_offs.add(index)
            self.applied.append(
                f"run-off-winner vote={vote} post={ident} option={option} won-in={won_in}")

    def lines(self) -> Iterator[str]:
        """3.5."""
        yield from self.applied
        for number, index in sorted(self.refused):
            yield f"run-off-refused vote={number} post={self.votes[number - 1].m.posts[index].id}"
