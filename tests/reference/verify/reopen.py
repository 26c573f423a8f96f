"""Reads the option to re-open nominations (outcomes.md 1.7), and "No further places"."""
from typing import Any

from .errors import require
from .manifest import one_of


def read_reopen(c: Any, value: Any) -> int:
    """outcomes.md 1.7: the index of the option that re-opens nominations."""
    named = [ident for ident, _ in c.options[:c.sure]]
    index = named.index(one_of(value["reopen"], named, "reopen"))
    require(len(c.options) > 1, "a contest has no candidate")
    require((c.is_ranked or c.needed) and not c.rules.keys() & {"budget", "apportion"},
            "this kind of contest cannot re-open nominations")
    require(c.seats == 1 or ("no_further_places" in value and c.format < 10) or
            not (c.is_ranked and getattr(c.rule, "REOPENS_ONE_SEAT", False)),
            "this rule can re-open nominations only for one seat")
    require(c.format < 10 or c.is_ranked or (value["type"], value["max"]) == ("choose", 1),
            "several votes or points cannot re-open nominations")
    require(all(index not in x["options"] for x in c.rules.get("categories", ())),
            "the option that re-opens nominations is in a category")
    return index


def read(c: Any, value: Any) -> None:
    if "reopen" in value:
        c.rules["reopen"] = read_reopen(c, value)
    if "no_further_places" in value:           # ranked.md 4.3
        require(value["no_further_places"] is True, "no_further_places must be true")
        require(not c.is_compared and "reopen" in value and "categories" not in value,
                "no_further_places needs STV with reopen and without categories")
        c.rules["no_further_places"] = True
