"""union: one post each, an unopposed and a vacant post, and a President who declines."""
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
