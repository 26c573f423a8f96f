"""Reads the keys of a slate: uncontested posts, persons and declines (slate.md §1)."""
from typing import Any

from . import details, limits
from .errors import require
from .manifest import ident, listed, members, number, one_of, read_options
from .manifest_keys import keys_of


def read_persons(value: Any) -> dict[int, str]:
    """1.3: the persons of a contest or an uncontested post, by option."""
    persons = {i: ident(o["person"]) for i, o in enumerate(value["options"]) if "person" in o}
    require(len(set(persons.values())) == len(persons), "a person stands twice for one post")
    return persons


class Uncontested:
    """1.1: a post that needs no vote."""

    is_ranked = is_mixed = False
    is_uncontested = True

    def __init__(self, m: Any, value: Any) -> None:
        members(value, *keys_of(m.format, "uncontested"))
        self.id, self.title = ident(value["id"]), m._every_language(value["title"])
        self.format, self.seats = m.format, number(value["seats"], 1, limits.OPTIONS, "seats")
        self.rules: dict[str, Any] = {}
        self.options, self.sure = read_options(value["options"], 0, self.seats, m._every_language,
                                               keys_of(m.format, "unopposed")[1])
        self.persons = read_persons(value)
        for part in (value, *value["options"]):
            details.check(m, part)


def fills_seats(c: Any) -> bool:
    return c.is_uncontested or c.is_ranked or (c.needed is not None and "budget" not in c.rules)


def is_motion(c: Any) -> bool:
    return {"yes", "no"} <= {ident for ident, _ in c.options}


def decides_in_order(c: Any) -> bool:
    """3.1."""
    return fills_seats(c) and "apportion" not in c.rules


def allows_run_off(c: Any) -> bool:
    """run-off.md 2.1."""
    return decides_in_order(c) and not c.is_uncontested and not is_motion(c)


def read(m: Any, value: Any) -> None:
    """Sets m.posts (the contests, then the uncontested posts), m.counts_again, m.counting_order,
    and m.slate: the indices of the posts of 1.5, in that order."""
    ids = [c.id for c in m.contests]
    more = listed(value["uncontested"], 1, limits.CONTESTS - len(ids), "uncontested posts") \
        if "uncontested" in value else []
    m.posts = m.contests + [Uncontested(m, post) for post in more]
    require(len({c.id for c in m.posts}) == len(m.posts), "two posts have one id")
    m.counts_again = "if_declined" in value
    if m.counts_again:
        one_of(value["if_declined"], ("count-again",), "if_declined")
    for c in m.contests:
        can_count_again = "apportion" not in c.rules and \
            (m.format >= 10 or getattr(c, "needed_of", None) != "cards")
        require(can_count_again or not m.counts_again, "a contest cannot be counted again")
        for i in c.persons:
            require(can_count_again and fills_seats(c), "this kind of contest has no persons")
            require(i < c.sure and i != c.rules.get("reopen"), "a person is no candidate")
    positions = [(i, 1) for i in range(len(ids))] + [
        (ids.index(one_of(post["before"], ids, "before")) if "before" in post else len(ids), 0)
        for post in more]
    m.counting_order = sorted(range(len(m.posts)), key=lambda i: positions[i])
    m.slate = sorted((i for i, c in enumerate(m.posts)
                      if c.is_uncontested or c.persons or
                      (m.counts_again and fills_seats(c) and not is_motion(c))),
                     key=lambda i: positions[i])
