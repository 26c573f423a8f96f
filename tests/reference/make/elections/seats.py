"""
foundation: Meek with a cap, re-open nominations under three rules, and more seats than candidates.
guild: a recount for a cap, re-open nominations under STV, "No further places", and pictures.
"""
from verify.notices import WITHDRAWAL

from ..scenarios import _named
from .base import CLOSES, FIRST_TO_LAST, PARISH, _count, _one_of, _opened, _ranked, song

CAP = _named("acme", options=["ada", "alan"], max=1)
FOUNDATION = {
    **PARISH, "format": "kalpis/v6/manifest", "title": {"en": "Foundation"}, "closes": CLOSES,
    "contests": [{**_ranked("board", "meek", 2), "seats": 2, "categories": [CAP]},
                 {**_ranked("panel", "stv", 1), "seats": 2, "reopen": "grace"},
                 {**_ranked("chairs", "schulze", 2), "seats": 2, "reopen": "alan"},
                 _one_of("auditors", ["ada", "alan", "none"], order="fixed", needed="most", seats=4,
                         tie="again", reopen="none")],
    "styles": [{"id": "all", "unit": "all", "contests": ["board", "panel", "chairs", "auditors"]}],
}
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


def foundation(seed):
    """For the board, three voters rank Ada and then Alan, and one ranks only Grace."""
    e = _opened(FOUNDATION, seed, [(name, 1, "all") for name in ("ann", "bob", "cid", "dot")])
    e.block(e.notice(WITHDRAWAL, 3, 1, ["Alan has withdrawn."], (1, 2)))
    e.block(*(e.vote(name, song(board) + [0, 0, 0, 1] + FIRST_TO_LAST + [1, 0, 0])[0]
              for name, board in (("ann", 2), ("bob", 2), ("cid", 2), ("dot", 7))))
    e.reported = {"contests": [
        {"reasons": ["elected", "cap 0", "elected"], "vacant": {}},
        {"reasons": ["below-reopen", "below-reopen", "reopen"], "vacant": {"reopen": 2}},
        {"reasons": ["elected", "reopen", "below-reopen"], "vacant": {"reopen": 1}},
        {"reasons": ["elected", "withdrawn", "reopen"], "vacant": {"too-few-candidates": 3}}]}
    return _count(e, 4)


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
