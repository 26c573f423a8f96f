"""Reads the keys of a vote in a hall: `hall`, `paper_record` and `previous` (hall.md §1)."""
from __future__ import annotations

from typing import Any, NamedTuple

from .errors import require
from .manifest import hexadecimal, listed, members, number, one_of
from .manifest_keys import keys_of

VOTES_MAX, DRAFTS_MAX = 99, 65_535


class RunOff(NamedTuple):
    vote: int
    posts: list[str]                           # ids


class Previous(NamedTuple):
    number: int
    draft: int
    first: bytes
    before: bytes
    run_off: RunOff | None


def _ascends(values: list[int]) -> bool:
    return all(a < b for a, b in zip(values, values[1:]))


def _officials(m: Any, value: Any) -> list[int]:
    """1.2, 1.3: the numbers of the trustees who are also officials."""
    members(value, *keys_of(m.format, "hall"))
    officials = [number(i, 1, m.n, "a trustee's number")
                 for i in listed(value["officials"], 0, m.n, "officials")]
    require(_ascends(officials), "the trustees who are officials are not in order")
    names = {card.name for card in (m.officer, m.registrar, *m.deputies.values())}
    require(all(i in officials for i, card in enumerate(m.trustees, 1) if card.name in names),
            "a trustee has the name of an official, and is not listed as one")
    return officials


def run_off_posts(m: Any, value: Any) -> list[str]:
    """1.6."""
    ids = [post.id for post in m.posts]
    posts: list[str] = listed(value, 1, len(ids), "posts of a run-off")
    require(_ascends([ids.index(one_of(post, ids, "a post of a run-off")) for post in posts]),
            "the posts of a run-off are not in order")
    return posts


def _run_off(m: Any, value: Any, own_number: int) -> RunOff:
    members(value, *keys_of(m.format, "run_off"))
    return RunOff(number(value["vote"], 1, own_number - 1, "the vote of a run-off"),
                  run_off_posts(m, value["posts"]))


def _previous(m: Any, value: Any) -> Previous:
    """1.5."""
    members(value, *keys_of(m.format, "previous"))
    own_number = number(value["number"], 2, VOTES_MAX, "the vote's number")
    first, before = hexadecimal(value["first"], 32), hexadecimal(value["before"], 32)
    require((first == before) == (own_number == 2),
            "first and before must be equal if and only if the vote's number is 2")
    return Previous(own_number, number(value["draft"], 1, DRAFTS_MAX, "draft"), first, before,
                    _run_off(m, value["run_off"], own_number) if "run_off" in value else None)


def read(m: Any, value: Any) -> None:
    """Sets m.has_hall and, if it is true, m.officials, m.has_paper_record and m.previous."""
    m.has_hall = "hall" in value
    if not m.has_hall:
        require(not value.keys() & {"paper_record", "previous"},
                "paper_record and previous need hall")
        return
    require("remote" not in value, "a hall allows no remote voting")
    require(not value["card_changes"].get("paper"), "a hall allows no paper ballots")
    m.officials = _officials(m, value["hall"])
    m.has_paper_record = "paper_record" in value
    if m.has_paper_record:
        require(value["paper_record"] is True, "paper_record can only be true")
        require(not m.revote and not m.weights_accepted,
                "a paper record allows neither revotes nor weights")
    m.previous = _previous(m, value["previous"]) if "previous" in value else None
