"""Reads the keys of a run-off: `run_off` and `run_off_changes` (run-off.md §1)."""
from __future__ import annotations

from typing import Any

from . import limits
from .errors import require
from .manifest import hexadecimal, ident, listed, members, number, one_of, text
from .manifest_hall import run_off_posts

CHANGES_MAX = 256
KEYS = {"dropped": ("post", "option", "name"), "added": ("post", "option"), "majority": ("post",),
        "members": ("added", "removed")}


def _check_change(m: Any, value: Any, posts: list[str]) -> None:
    """1.2."""
    require(isinstance(value, dict), "an object is expected")
    kind = one_of(value.get("change"), tuple(KEYS), "change")
    members(value, ("change", "by", *KEYS[kind]), ("reason",))
    text(value["by"])
    for key in value.keys() & {"name", "reason"}:
        m._every_language(value[key])
    if kind == "members":
        require(sum(number(value[key], 0, limits.VOTERS, key) for key in KEYS[kind]) > 0,
                "no member was added or removed")
        return
    one_of(value["post"], posts, "a post of a run-off")
    if kind != "majority":
        standing = [o for post in m.posts if post.id == value["post"] for o, _ in post.options]
        require((ident(value["option"]) in standing) == (kind == "added"),
                "an added candidate must stand, and a dropped one must not")


def check(m: Any, value: Any) -> None:
    in_hall = m.has_hall and m.previous and m.previous.run_off
    posts = in_hall.posts if in_hall else []
    if "run_off" in value:
        require(not in_hall, "a run-off names its earlier vote twice")
        members(value["run_off"], ("election", "posts"))
        hexadecimal(value["run_off"]["election"], 32)
        posts = run_off_posts(m, value["run_off"]["posts"])
    if "run_off_changes" in value:
        require(posts, "only a run-off has changes")
        for change in listed(value["run_off_changes"], 1, CHANGES_MAX, "changes"):
            _check_change(m, change, posts)
