"""The keys that format 6 adds to contests (formats-files.md 2.13; outcomes.md 1.7)."""
from typing import Any

from . import limits
from .contest4 import Contest4, Json, Ranked4
from .errors import require
from .manifest import one_of
from .manifest5 import Manifest5


class Contest6(Contest4):
    OPTIONAL = (*Contest4.OPTIONAL, "reopen")

    def _most_seats(self, value: Json) -> int:
        is_unchanged = "budget" in value or "apportion" in value
        return super()._most_seats(value) if is_unchanged else limits.OPTIONS


class Ranked6(Ranked4):
    OPTIONAL = (*Ranked4.OPTIONAL, "reopen")
    PERMITTED = {"pairs": {"categories"}, "rankings": {"categories"}}
    MOST_SEATS = 40


def read_reopen(c: Any, value: Any) -> int:
    """outcomes.md 1.7: the index of the option that re-opens nominations."""
    named = [ident for ident, _ in c.options[:c.sure]]
    index = named.index(one_of(value["reopen"], named, "reopen"))
    require(len(c.options) > 1, "a contest has no candidate")
    require((c.is_ranked or c.needed) and not c.rules.keys() & {"budget", "apportion"},
            "this kind of contest cannot re-open nominations")
    require(c.seats == 1 or "no_further_places" in value or
            not (c.is_ranked and getattr(c.rule, "REOPENS_ONE_SEAT", False)),
            "this rule can re-open nominations only for one seat")
    require(all(index not in x["options"] for x in c.rules.get("categories", ())),
            "the option that re-opens nominations is in a category")
    return index


class Manifest6(Manifest5):
    format, CONTEST, RANKED = 6, Contest6, Ranked6

    def _contest(self, value: Any) -> Any:
        c = super()._contest(value)
        if c.is_ranked and not c.is_compared:
            require(not any(x.get("min") for x in c.rules.get("categories", ())),
                    "a category has a minimum under STV")
        if "reopen" in value:
            c.rules["reopen"] = read_reopen(c, value)
        return c
