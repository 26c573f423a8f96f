"""
An election of format 7.  Its `reported` has the outcomes, which follow from the specification.

guild: a recount for a cap, re-open nominations under STV, "No further places", and pictures.
"""
from .scenarios import _named
from .scenarios3 import _ranked, song
from .scenarios5 import _count, _opened
from .scenarios6 import CAP, FOUNDATION

PICTURE = "c0" * 32
PICTURED = [_named(name, picture=PICTURE) for name in ("ada", "alan", "grace")]
GUILD = {
    **FOUNDATION, "format": "kalpis/v7/manifest", "title": {"en": "Guild"}, "logo": PICTURE,
    "contests": [{**_ranked("board", "meek", 2), "seats": 2, "categories": [CAP],
                  "options": PICTURED},
                 {**_ranked("panel", "stv", 1), "seats": 3, "reopen": "grace"},
                 {**_ranked("chairs", "meek", 1), "seats": 2, "reopen": "grace",
                  "no_further_places": True}],
    "styles": [{"id": "all", "unit": "all", "contests": ["board", "panel", "chairs"]}],
}


def guild(seed):
    """For the board, three voters rank Ada and then Alan, and one ranks only Grace.  All choose to
    re-open the panel.  For the chairs, Ada ties with re-opening, and both have the quota."""
    ada, reopen = [0, 1, 0, 0], [0, 0, 0, 1]
    votes = (("ann", 2, ada), ("bob", 2, ada), ("cid", 2, reopen), ("dot", 7, reopen))
    e = _opened(GUILD, seed, [(name, 1, "all") for name, _, _ in votes])
    e.block(*(e.vote(name, song(board) + reopen + chairs)[0] for name, board, chairs in votes))
    e.reported = {"contests": [
        {"reasons": ["elected", "cap 0", "elected"], "vacant": {}},
        {"reasons": ["outvoted", "outvoted", "reopen"],
         "vacant": {"reopen": 2, "too-few-candidates": 1}},
        {"reasons": ["outvoted", "outvoted", "reopen"], "vacant": {"reopen": 2}}]}
    return _count(e, 4)
