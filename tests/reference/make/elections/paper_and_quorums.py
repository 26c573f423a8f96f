"""
postal: long texts, claims, paper ballots, extended deadlines, and removals that decide contests.
owners: quorums by weight.
"""
from verify.notices import ALL, CORRECTION

from ..parties import LOST, PAPER, REMOVED
from .base import (ADA, CLOSES, DEADLINE, FINISH, FIRST_TO_LAST, PARISH, START, YES, _count,
                   _one_of, _opened, _ranked)

LIMITS = {"lost": 3, "proxy_given": 0, "proxy_withdrawn": 0}   # on card changes, by reason
VOTE = YES + ADA + FIRST_TO_LAST


def _motion(ident, count="heads", **more):
    return _one_of(ident, ["yes", "no"], count, order="fixed", seats=1, tie="again", **more)


def _outcome(elected, quorum=None, weight=None, changed=False):
    """Quorums are (needed, reached)."""
    return {"kind": "decided" if elected else "no-quorum", "elected": elected, "quorum": quorum,
            "quorum_weight": weight, "changed_by_removals": changed}


POSTAL = {
    **PARISH, "format": "kalpis/v5/manifest", "title": {"en": "Postal"}, "finish_minutes": FINISH,
    "opens": START, "members_close": DEADLINE - 10, "closes": CLOSES - 10,
    "announce_by": CLOSES + 1000, "organisation": "Elm Court", "operator": "Kim Lee",
    "voted_list": "organisers", "description": {"en": "Dear members,\n\nplease <b>vote</b>.\n"},
    "card_changes": {**LIMITS, "added": 1, "paper": 5, "removed": 3},
    "contests": [_motion("bylaw", needed="half", needed_of="roll",
                         description={"en": "Fees:\n" + "- 12 € a month\n" * 32}),
                 {**_ranked("board", "stv", 1), "order": "shuffled",
                  "quorum": {"more_than": [1, 2]}},
                 {**_ranked("chair", "schulze", 2), "quorum": 5}],
    "styles": [{"id": "all", "unit": "all", "contests": ["bylaw", "board", "chair"]}],
}
OWNERS = {
    **PARISH, "format": "kalpis/v5/manifest", "title": {"en": "Owners"}, "closes": CLOSES - 10,
    "weights_reveal": "accepted", "card_changes": {**LIMITS, "removed": 1},
    "contests": [_motion("roof", "weight", weight_decimals=1,
                         needed={"more_than": [3, 5]}, needed_of="roll",
                         quorum={"at_least": [1, 3]}, quorum_weight={"at_least": [2, 3]}),
                 _motion("lift", needed="most", quorum=2, quorum_weight={"more_than": [4, 5]}),
                 {**_ranked("board", "stv", 1), "quorum_weight": 9},
                 _motion("gate", needed={"at_least": [67, 100]}, needed_of="roll")],
    "styles": [{"id": "all", "unit": "all", "contests": ["roof", "lift", "board", "gate"]},
               {"id": "shop", "unit": "all", "contests": ["roof"]}],
}


def postal(seed):
    """Four of seven members vote; with the two who were removed, it would be four of nine."""
    names = "ann bob cid dot eva fay gil hal ida".split()
    e = _opened(POSTAL, seed, [(name, 1, "all") for name in names])
    e.block(e.vote("ann", VOTE)[0], e.notice(CORRECTION, 0, ALL, ["It is 13 €."], (1, 2)))
    e.block(e.changes(PAPER, "bob", "cid", "eva"))
    e.block(e.changes(REMOVED, "eva", "fay"))
    e.block(e.changes(LOST, "gil", "hal"))
    e.block(e.extend_both(CLOSES, DEADLINE - 10))
    e.block(e.extend_both(CLOSES, DEADLINE))
    e.changed = e.moment()
    ballot, lock = e.vote("gil", VOTE)
    e.last_tracker = lock["tracker"]
    e.block(ballot, minutes=DEADLINE + FINISH - 1 - e.minute)
    e.block(e.changes(PAPER, "dot"))
    e.block(e.vote("bob", VOTE)[0], e.vote("dot", VOTE)[0])   # cid's paper is spoiled
    e.reported = {
        "voters": 7, "removed": 2, "received": 3, "entered": 2,
        "contests": [_outcome([0], changed=True), _outcome([0], (4, 4), changed=True),
                     _outcome([], (5, 4))],
        "orders": [e.shuffled(name, 1) for name in ("ann", "gil", "hal", "ida")]}
    return _count(e, 4)


def owners(seed):
    """Voters with a weight of 8 take part, of 12 for the roof and 10 otherwise; 2 were removed."""
    e = _opened(OWNERS, seed, [("ann", 5, "all"), ("bob", 3, "all"), ("cid", 2, "all"),
                               ("dot", 2, "all"), ("eva", 2, "shop")])
    e.block(e.changes(REMOVED, "dot"))
    e.block(e.extend(CLOSES, (1, 2)),
            *(e.vote(name, YES + YES + ADA + YES)[0] for name in ("ann", "bob")))
    e.reported = {
        "voters": 4, "removed": 1, "received": 0, "entered": 0, "orders": [],
        "contests": [_outcome([0], (2, 2), (8, 8), changed=True), _outcome([], (2, 2), (9, 8)),
                     _outcome([], weight=(9, 8)), {**_outcome([]), "kind": "decided"}]}
    return _count(e, 2)
