"""
choir: two ranked contests, one counted by rankings and one pairwise.
chamber: a placeholder candidate is named, and a trustee drops out of the mix.
"""
from verify.notices import NAMED

from ..scenarios import _named
from .base import FIRST_TO_LAST, NOBODY, PARISH, TWO_ARE_EQUAL, _ranked, song, with_key

CHOIR = {
    **PARISH, "format": "kalpis/v3/manifest", "title": {"en": "Choir"},
    "contests": [_ranked("song", "stv", 2), {**_ranked("leader", "schulze", 2), "equal": True}],
    "styles": [{"id": "all", "unit": "all", "contests": ["song", "leader"]}],
}
CHAMBER = {
    **PARISH, "format": "kalpis/v3/manifest", "title": {"en": "Chamber"},
    "contests": [{**_ranked("seats", "stv", 4),
                  "options": [*(_named(o) for o in ("ada", "alan", "emmy")),
                              *({**_named(o), "spare": True} for o in ("one", "other"))]}],
    "styles": [{"id": "all", "unit": "all", "contests": ["seats"]}],
}


def choir(seed):
    e = with_key(CHOIR, seed)
    e.block(*e.roll([(name, 1, "all") for name in ("ann", "bob", "cid", "dot")]), e.device(7))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, song(ranking) + leader)[0] for name, ranking, leader in (
        ("ann", 2, FIRST_TO_LAST), ("bob", 0, TWO_ARE_EQUAL), ("cid", 9, NOBODY))))
    e.block(e.close((1, 2)))
    e.block(e.closing(7, 3, 0, 0))
    e.block(e.end((1, 3)))
    e.block(e.share(1), e.share(3))
    e.block(e.result())
    return e


def chamber(seed):
    e = with_key(CHAMBER, seed)
    e.block(*e.roll([(name, 1, "all") for name in ("ann", "bob", "cid")]), e.device(7))
    e.unnamed = e.moment()
    e.block(e.notice(NAMED, 0, 3, ["Grace"], (1, 3)))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, [n])[0] for name, n in (("ann", 0), ("bob", 205), ("cid", 17))))
    e.block(e.close((1, 2)))
    e.block(e.closing(7, 3, 0, 0))
    e.block(e.end((1, 2)))
    e.begun = e.moment()
    e.block(e.mix())
    e.block(e.mixers((1, 3)))                              # trustee 2 has dropped out
    e.again = e.moment()
    e.block(e.mix())
    e.block(e.mix())
    e.block(e.result())
    return e
