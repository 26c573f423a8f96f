"""Checks that a vote in a hall follows the evening's earlier votes (hall.md 5.4)."""
from collections.abc import Sequence
from typing import Any

from .errors import require

MAY_DIFFER = ("title", "opens", "closes", "announce_by", "previous", "contests", "uncontested",
              "if_declined", "styles")


def _settings(m: Any) -> dict[str, Any]:
    return {key: value for key, value in m.value.items() if key not in MAY_DIFFER}


def _styles(m: Any) -> set[tuple[str, str]]:
    return {(style["id"], style["unit"]) for style in m.value["styles"]}


def check_follows(m: Any, earlier: Sequence[Any]) -> None:
    """Refuses unless the manifest m follows the last of the `earlier` audits. They are those of
    vote 1 and of all votes since, in order, each of which has passed this check."""
    other, first, previous = earlier[-1], earlier[0].m, m.previous
    require(other.verdict == "yes", "the vote before is not verified")
    require(other.m.has_hall and other.state.next_vote == m.id,
            "the vote before does not name this one")
    require(first.previous is None, "the first vote is not vote 1")
    require(previous and (previous.number, previous.first, previous.before) ==
            (len(earlier) + 1, first.id, other.m.id), "this vote does not name the votes before")
    require(_settings(m) == _settings(first), "a setting differs from that of vote 1")
    require(_styles(m) <= _styles(first), "a ballot style is not one of vote 1")
    if previous.run_off:
        repeated = {post.id for post in earlier[previous.run_off.vote - 1].m.posts}
        require(repeated.issuperset(previous.run_off.posts),
                "a run-off names a post that its vote does not have")
