"""Counts the posts of a slate in order, and again as the decisions require (slate.md §2, §3)."""
from __future__ import annotations

from collections.abc import Callable, Collection, Iterable
from typing import Any

from .manifest_slate import allows_run_off
from .notices import ALL

Json = dict[str, Any]
OPEN = ("level", "undecided")
RUNNING = ("elected", *OPEN)
STATUS = {"elected": "elected", "tied": "level", "undecided": "undecided"}   # by reason


class Post:
    """count(left_out, terms) returns an outcome, or None if the ballots are not all published.
    votes() returns the options' votes in each count of an unranked contest."""

    def __init__(self, index: int, c: Any, withdrawn: Collection[int],
                 count: Callable[[set[int], Json], Any], votes: Callable[[], list[list[int]]],
                 is_in_slate: bool) -> None:
        self.index, self.c, self.withdrawn, self.count = index, c, withdrawn, count
        self.votes, self.is_in_slate = votes, is_in_slate
        self.won: set[int] = set()             # 2.1: even those who no longer hold their seats
        self.removed: dict[int, str] = {}      # "declined" or "annulled", by option
        self.other_post: dict[int, Post] = {}  # the earlier post that an option is left out for
        self.left_out = set(withdrawn)
        self.terms: Json = {}                  # "protected", "drawn", "ahead" and "waits"
        self.waits_for: Post | None = None
        self.is_annulled, self.counts = False, 1
        self.after_decision = 0                # the one that caused the last count, from 1
        self.earlier: list[Post] = []
        self.outcome = count(self.left_out, self.terms)

    def status(self, option: int) -> str:
        if option in self.withdrawn or option in self.other_post:
            return "withdrawn"
        if self.is_annulled and option not in self.left_out:
            return "annulled"
        if option in self.removed:
            return self.removed[option]
        if self.outcome["kind"] == "no-quorum":
            return "not elected"
        return STATUS.get(self.outcome["reasons"][option], "not elected")

    def counted_as(self, reason: str) -> set[int]:
        """By the last count and its lots, even if the options have declined or are annulled."""
        return {i for i, found in enumerate(self.outcome["reasons"]) if found == reason}

    def holders(self) -> set[int]:
        """2.1."""
        return self.counted_as("elected") - self.having("declined")

    def having(self, *statuses: str) -> set[int]:
        return {i for i in range(len(self.c.options)) if self.status(i) in statuses}

    def shared(self, other: Post, options: Iterable[int]) -> set[int]:
        """The options of this post whose persons have these options in the other."""
        persons = {other.c.persons.get(i) for i in options}
        return {i for i, person in self.c.persons.items() if person in persons}

    def winners_of(self, earlier: list[Post]) -> dict[int, Post]:
        """The options whose persons have won an earlier post, each with the first such post."""
        return {i: post for post in reversed(earlier) for i in self.shared(post, post.won)}

    def open_seats(self) -> int:
        """run-off.md 2.2."""
        if self.is_annulled or self.outcome["kind"] != "decided":
            return 0
        return int(self.c.seats) - len(self.counted_as("elected"))

    def contenders(self) -> set[int]:
        """run-off.md 2.3."""
        c, reopen = self.c, self.c.rules.get("reopen")
        if c.format < 10 or not allows_run_off(c) or not self.open_seats() or \
                "categories" in c.rules:
            return set()
        found = self.having("not elected") - self.winners_of(self.earlier).keys()
        if c.is_ranked:
            return found & self.counted_as("outvoted") if self.counted_as("tied") else set()
        return {i for i in found if reopen is None or all(v[i] > v[reopen] for v in self.votes())}

    def equal_leaders(self) -> set[int]:
        """run-off.md 2.5."""
        those = set() if self.counted_as("tied") else self.contenders()
        leaders = {i for i in those if all(v[i] >= v[k] for v in self.votes() for k in those)}
        return leaders if len(leaders) > self.open_seats() else set()

    def may_win_run_off(self, option: int) -> bool:
        """run-off.md 2.4."""
        return option in self.counted_as("tied") | self.contenders()

    def draw(self, option: int) -> None:
        keys = ("drawn",) if option in self.counted_as("tied") else ("drawn", "ahead")
        self.update(**{**self.terms, **{k: [*self.terms.get(k, ()), option] for k in keys}})

    def update(self, **terms: Any) -> None:
        self.terms = terms
        self.outcome = self.count(self.left_out, terms)
        self.won |= self.having("elected")

    def leave_out(self, earlier: list[Post], counts_again: bool) -> list[int]:
        """2.2. Returns the options that hold a seat."""
        moved = self.winners_of(earlier)
        holding = self.holders() - moved.keys()
        self.other_post = {i: post for i, post in moved.items()
                           if i not in self.withdrawn and i not in self.removed}
        self.left_out = {*self.withdrawn, *moved,
                         *(self.having("declined") if counts_again else ())}
        if counts_again and self.counts > 1 and self.c.format >= 10:
            self.left_out |= self.having("annulled") - holding
        return sorted(holding)

    def count_first(self, earlier: list[Post], counts_again: bool) -> None:
        """2.3."""
        self.leave_out(earlier, counts_again)
        awaited = (x for x in earlier if self.shared(x, x.having(*OPEN)) - self.left_out)
        self.waits_for = None if self.outcome["kind"] == "no-quorum" else next(awaited, None)
        self.update(waits=self.waits_for is not None)

    def apply(self, kind: str, option: int) -> bool:
        """3.1. Returns whether the decision is a decline that 3.2 does not ignore."""
        if option == ALL:
            self.is_annulled |= kind == "annulled"
            return False
        if not self.is_annulled and (
                (kind == "lot" and option in self.counted_as("tied") | self.equal_leaders()) or
                (kind == "run-off" and self.may_win_run_off(option))):
            self.draw(option)
        status = self.status(option)
        if status not in (*RUNNING, "not elected") or option == self.c.rules.get("reopen"):
            return False
        if kind in ("declined", "annulled"):
            self.removed[option] = kind
        return kind == "declined" and status in RUNNING

    def follow(self, earlier: list[Post], counts_again: bool, has_declined: bool) -> None:
        """3.2 and 3.3."""
        if self.is_annulled or not self.is_in_slate:
            return
        if self.waits_for:
            self.count_first(earlier, counts_again)
        elif (counts_again and has_declined) or \
                (self.holders() | self.having(*OPEN)) & self.winners_of(earlier).keys():
            self.counts += 1
            self.update(protected=self.leave_out(earlier, counts_again))


def settle(posts: list[Post], counts_again: bool,
           decisions: Iterable[tuple[str, int, int]]) -> dict[int, Post]:
    """Takes the posts in counting order, and each decision's kind, contest and option. Returns
    the posts that have an outcome, by index."""
    posts = [post for post in posts if post.outcome]
    for at, post in enumerate(posts):
        post.earlier = posts[:at]
        post.count_first(post.earlier, counts_again)
    for number, (kind, contest, option) in enumerate(decisions, 1):
        for at, post in enumerate(posts):
            counts = post.counts
            has_declined = contest in (post.index, ALL) and post.apply(kind, option)
            post.follow(posts[:at], counts_again, has_declined)
            post.after_decision = number if post.counts > counts else post.after_decision
    return {post.index: post for post in posts}
