"""
union: one post each, an unopposed and a vacant post, and a President who declines.
lodge: a removal that changes later posts, and a motion that is not counted again.
"""
from ..parties import REMOVED
from ..scenarios import _named
from .base import CLOSES, PARISH, _count, _one_of, _opened, _ranked, song
from .polling_day import DECLINED

ADA, ALAN = (_named(name, person=name) for name in ("ada", "alan"))
PRESIDENT = {**_one_of("president", [], order="fixed", needed="most", seats=1, tie="lot"),
             "options": [ADA, ALAN]}
COMMITTEE = {**_ranked("committee", "stv", 2), "seats": 2, "options": [ADA, ALAN, _named("grace")]}
TREASURER = {"id": "treasurer", "title": {"en": "Treasurer"}, "seats": 1, "before": "committee",
             "options": [_named("emmy")]}
AUDITORS = {"id": "auditors", "title": {"en": "Auditors"}, "seats": 2, "options": []}
UNION = {
    **PARISH, "format": "kalpis/v8/manifest", "title": {"en": "Union"}, "closes": CLOSES,
    "if_declined": "count-again", "uncontested": [TREASURER, AUDITORS],
    "contests": [PRESIDENT, COMMITTEE,
                 {**_ranked("panel", "stv", 1), "seats": 3, "reopen": "grace"}],
    "styles": [{"id": "all", "unit": "all", "contests": ["president", "committee", "panel"]}],
}


def union(seed):
    """Three voters choose Ada as President, and rank Ada and Grace for the committee. Two want only
    Alan for both. Ada declines, so Alan moves up. For the panel, four choose to re-open, and one
    chooses Alan, whom format 7 would elect."""
    for_ada, for_alan = [1, 0] + song(3), [0, 1] + song(4)
    reopen, alan = [0, 0, 0, 1], [0, 0, 1, 0]
    votes = {"ann": for_ada + reopen, "bob": for_ada + reopen, "cid": for_ada + reopen,
             "dot": for_alan + reopen, "eva": for_alan + alan}
    e = _opened(UNION, seed, [(name, 1, "all") for name in votes])
    e.block(*(e.vote(name, selection)[0] for name, selection in votes.items()))
    _count(e, 5)
    e.block(e.decision(DECLINED, 0, 0, ["Ada has moved away."], (1, 2)))
    e.reported = {"posts": [
        {"status": ["declined", "elected"], "vacant": {}, "counts": 2},
        {"status": ["won 0", "won 0", "elected"], "vacant": {"too-few-candidates": 1}, "counts": 2},
        {"status": ["not elected"] * 3, "vacant": {"reopen": 2, "too-few-candidates": 1},
         "counts": 1},
        {"status": ["elected"], "vacant": {}, "counts": 1},
        {"status": [], "vacant": {"too-few-candidates": 2}, "counts": 1}]}
    return e


def _choice(ident, options, needed="most", **more):
    return {**_one_of(ident, [], order="fixed", needed=needed, seats=1, tie="lot", **more),
            "options": options}


EMMY, KURT = (_named(name, person=name) for name in ("emmy", "kurt"))
LODGE = {
    **PARISH, "format": "kalpis/v8/manifest", "title": {"en": "Lodge"}, "closes": CLOSES,
    "if_declined": "count-again",
    "uncontested": [{**TREASURER, "options": [KURT], "before": "fee"}],
    "card_changes": {"lost": 0, "proxy_given": 0, "proxy_withdrawn": 0, "removed": 1},
    "contests": [_choice("president", [ADA, ALAN], "half", needed_of="roll"),
                 _choice("secretary", [ADA, EMMY]), _choice("warden", [EMMY, KURT]),
                 _choice("fee", [_named("yes"), _named("no")])],
    "styles": [{"id": "all", "unit": "all",
                "contests": ["president", "secretary", "warden", "fee"]}],
}


def lodge(seed):
    """Ada is President with three votes of five, which would not do with the removed sixth member.
    She declines, so nobody is President either way. But having won, she is left out as Secretary.
    That makes Emmy Secretary instead of Warden, and Kurt Warden instead of Treasurer. "No" wins the
    motion, and a decline by it does not carry the motion."""
    first, second = [1, 0], [0, 1]
    votes = {**dict.fromkeys(("ann", "bob", "cid"), first * 3 + second),
             **dict.fromkeys(("dot", "eva"), second * 3 + first)}
    e = _opened(LODGE, seed, [(name, 1, "all") for name in (*votes, "fay")])
    e.block(e.changes(REMOVED, "fay"))
    e.block(*(e.vote(name, selection)[0] for name, selection in votes.items()))
    _count(e, 5)
    e.block(e.decision(DECLINED, 0, 0, ["Ada has moved away."], (1, 2)))
    e.block(e.decision(DECLINED, 3, 1, ["This makes no sense."], (1, 2)))
    e.reported = {"posts": [
        {"status": ["declined", "not elected"], "vacant": {"too-few-votes": 1}, "counts": 2},
        {"status": ["won 0", "elected"], "vacant": {}, "counts": 1},
        {"status": ["won 1", "elected"], "vacant": {}, "counts": 1},
        {"status": ["not elected", "declined"], "vacant": {}, "counts": 1},
        {"status": ["won 2"], "vacant": {"too-few-candidates": 1}, "counts": 1}],
        "changed_by_removals": [1, 2, 4]}
    return e
