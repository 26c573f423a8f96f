"""Counts in rounds under a contest's limits, with the recounts of format 7 (ranked.md §9)."""
from __future__ import annotations

from collections.abc import Collection
from typing import Any

Json = dict[str, Any]


def full_categories(limits: Json, kept: list[int]) -> dict[int, list[int]]:
    """The members of each category that these candidates fill, by the category's index."""
    return {i: x["options"] for i, x in enumerate(limits.get("categories", ()))
            if "max" in x and sum(o in kept for o in x["options"]) >= x["max"]}


def count(rule: Any, papers: dict[tuple[int, ...], int], options: int, limits: Json,
          withdrawn: Collection[int], lot: tuple[bytes, bytes, int]) -> Any:
    """Returns the last count.  Its `earlier` has those before it."""
    arguments = papers, options, limits["seats"], withdrawn, lot, limits.get("reopen")
    if limits.get("format", 6) < 7:
        return rule.count(*arguments)

    def is_barred(option: int, kept: list[int]) -> bool:
        return any(option in members for members in full_categories(limits, kept).values())

    earlier: list[Json] = []
    while True:
        this = rule.count(*arguments, limits, earlier)
        order = this.order()
        won = [o for o in order if o in this.elected and o != this.reopen]
        kept: list[int] = []
        for o in won:
            if not is_barred(o, kept):
                kept.append(o)
        if kept == won:
            return this
        earlier.append({"stages": this.stages, "order": order, "kept": kept,
                        "over_the_cap": len(won) - len(kept),
                        "passed_over": [o for o in order if o not in kept and is_barred(o, kept)]})
