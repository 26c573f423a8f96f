"""
The votes of one meeting, each of which names the next (hall.md 5.4). They are not vectors: tests
build them with the defects that they need.
"""
from verify.poster import BASE32
from verify.wordlist import WORDS

from .base import YES, _count, _one_of, _opened
from .halls import HALL

BELL = _one_of("bell", ["ada", "alan"], order="fixed", needed="most", seats=1, tie="lot")
TITLES = ("Chair", "Budget", "Roof", "Dues", "Outing")


def _number(tracker):
    bits = int.from_bytes(tracker[:10], "big")
    return "".join(BASE32[bits >> 5 * i & 31] for i in reversed(range(16)))


def six_words(e):
    return " ".join(WORDS[int.from_bytes(e.id, "big") >> 256 - 11 * i & 2047] for i in range(1, 7))


def vote(earlier=(), voters=("ann", "bob"), is_counted=True, draft=1, **changes):
    """The vote after `earlier`. The same seed gives the same officials and keys. `numbers` are
    those on its slips."""
    definition = {**HALL, "title": {"en": TITLES[len(earlier)]}, "contests": [BELL], **changes}
    if earlier:
        definition["previous"] = {"number": len(earlier) + 1, "draft": draft,
                                  "first": earlier[0].id.hex(), "before": earlier[-1].id.hex()}
    e = _opened(definition, "meeting", [(name, 1, "all") for name in ("ann", "bob", "cid")])
    ballots = [e.vote(name, YES) for name in voters]
    e.block(*(tx for tx, _ in ballots))
    e.numbers = [_number(e._body(lock, e.voters[name][0].public)[0])
                 for name, (_, lock) in zip(voters, ballots)]
    return _count(e, len(voters)) if is_counted else e


def approve(e, successor):
    """Returns the archive as it was before."""
    before = e.archive()
    e.block(e.next_vote(successor.id, (1, 2)))
    return before


def votes(count):
    out = [vote()]
    while len(out) < count:
        out.append(vote(out))
        approve(out[-2], out[-1])
    return out
