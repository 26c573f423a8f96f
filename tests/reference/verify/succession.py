"""Checks that a vote in a hall follows the evening's earlier votes (hall.md 5.4, 5.7)."""
from __future__ import annotations

import os
from collections.abc import Iterator, Sequence
from typing import Any

from . import formats, poster
from .audit import Audit
from .chain import BLOCK, Block, Transaction, records
from .command import read_file
from .errors import Missing, Refused, require

VOTES_MAX = 99
MAY_DIFFER = ("title", "opens", "closes", "announce_by", "previous", "contests", "uncontested",
              "if_declined", "styles", "run_off", "run_off_changes")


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


def _peek(data: bytes) -> Any:
    """The manifest in an archive's first block, unverified, or None."""
    try:
        kind, record = next(records(data, lambda: 1))
        require(kind == BLOCK, "there is no block")
        block = Block(record)
        block.open_body()
        return formats.read(Transaction(block.wires[0]).payload)
    except (Refused, Missing, StopIteration, IndexError):
        return None


def _first(m: Any) -> bytes:
    return bytes(m.previous.first if m.previous else m.id)


def find_archives(given: str, data: bytes, fingerprint: bytes | list[int] | None) -> list[str]:
    """The paths of vote 1 to the last vote that has an archive beside the given one. The list is
    empty unless there are several, and the fingerprint is that of the first. `data` is the given
    archive, which may come from a result page."""
    m = _peek(data)
    if not (fingerprint and m and m.format >= 9 and m.has_hall and
            poster.matches(fingerprint, _first(m))):
        return []
    own = m.previous.number if m.previous else 1
    paths = [given if n == own else os.path.join(os.path.dirname(given), f"vote-{n}.kalpis")
             for n in range(1, VOTES_MAX + 1)]

    def is_ours(path: str) -> bool:
        if path == given:
            return True
        other = _peek(read_file(path)) if os.path.isfile(path) else None
        return os.path.exists(path) and (other is None or _first(other) == _first(m))

    while not is_ours(paths[-1]):
        paths.pop()
    return paths if len(paths) > 1 and is_ours(paths[0]) else []


def follow(paths: Sequence[str], loaded: dict[str, bytes], fingerprint: Any,
           gamma: int) -> Iterator[tuple[str, Any]]:
    """Yields each path and its audit, up to the first whose verdict is not yes. Raises Missing
    if a link is missing, and Refused if a vote does not follow. `loaded` has, by path, the
    archives that have been read already."""
    earlier: list[Any] = []
    for number, path in enumerate(paths, 1):
        if fingerprint is None:
            raise Missing(f"this copy of vote {number - 1} names no further vote; get a newer one")
        if not os.path.exists(path):
            raise Missing(f"the archive of vote {number} is missing; save it as {path}")
        data = loaded[path] if path in loaded else read_file(path)
        audit = Audit(data, fingerprint, gamma).run()   # type: ignore[no-untyped-call]
        if audit.m is not None:
            require(poster.matches(fingerprint, audit.m.id),
                    f"{path} is not vote {number} of this meeting")
            if earlier:
                check_follows(audit.m, earlier)
        yield path, audit
        if audit.verdict != "yes":
            return
        earlier.append(audit)
        fingerprint = audit.state.next_vote
