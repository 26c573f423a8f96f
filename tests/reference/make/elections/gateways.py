"""
online: a gateway and a kiosk, automatic closing, a late voter, a second turn of mixing with named
members, and a tie that the lot breaks.
outage: the gateway never reports, so trustees sign `end`.
unfilled: the roll still lacks a vacant place.
"""
from ..scenarios import _named
from .base import PARISH, START, _one_of, with_key

ORIGIN = "https://vote.example.org"
GATEWAY, KIOSK = 0, 1   # device numbers
CLOSES, FINISH = START + 100, 30   # closing time and grace period, in minutes
ONLINE = {
    **PARISH, "format": "kalpis/v4/manifest", "title": {"en": "Online"}, "closes": CLOSES,
    "finish_minutes": FINISH, "closing": "automatic",
    "remote": {"gateways": [ORIGIN, ORIGIN + ":8443"], "help": {"en": "Write to the secretary."}},
    "card_changes": {"lost": 1, "proxy_given": 0, "proxy_withdrawn": 0, "added": 2},
    "contests": [{"id": "board", "title": {"en": "Board"}, "type": "ranked", "rule": "stv",
                  "options": [_named(o) for o in ("ada", "alan", "emmy", "grace", "kurt")],
                  "count": "heads", "seats": 1, "too_small": "publish", "order": "fixed",
                  "ranks": 4}],
    "styles": [{"id": "all", "unit": "all", "contests": ["board"]}],
}
OUTAGE = {**ONLINE, "title": {"en": "Outage"},
          "contests": [_one_of("board", ["yes", "no"], order="fixed")]}
ONLY = (1, 42, 83, 124)                        # the rankings that name just ada, alan, emmy, grace


def _enrolled(definition, seed, vacant=2):
    e = with_key(definition, seed)
    e.block(e.whole_roll([(name, 1, "all") for name in ("ann", "bob", "cid")], vacant),
            e.device(GATEWAY, ORIGIN.encode()), e.device(KIOSK, b"Office"))
    e.enrolled = e.moment()
    return e


def online(seed):
    e = _enrolled(ONLINE, seed)
    e.block(e.open((1, 2)))
    e.opened = e.moment()
    e.block(e.add_voter("dot"))
    e.block(*(e.vote(name, [n])[0] for name, n in zip(("ann", "bob", "cid", "dot"), ONLY)))
    e.block(e.close(()), minutes=CLOSES - e.minute)
    e.closed = e.moment()
    e.block(e.test(KIOSK, "ann", e.lock(0, [7])))
    e.block(e.closing(GATEWAY, 3, 0, 0))
    e.block(e.closing(KIOSK, 1, 1, 0))
    e.block(e.end(()), minutes=CLOSES + FINISH - e.minute)
    e.begun = e.moment()
    e.block(e.mix())
    e.block(e.named_mixers((1, 3), by=(1, 2, 3)))          # 2 stalled; its signature is harmless
    e.block(e.mix())
    e.block(e.mix())
    e.mixed = e.moment()
    e.block(e.share(1))
    e.block(e.share(3))
    e.block(e.result())
    return e


def outage(seed):
    e = _enrolled(OUTAGE, seed)
    e.block(e.open((1, 2)))
    e.block(e.vote("ann", [1, 0])[0])
    e.block(e.close(()), minutes=CLOSES - e.minute)
    e.block(e.closing(KIOSK, 1, 0, 0))
    e.closed = e.moment()
    e.block(e.end((2, 3)), minutes=CLOSES + FINISH - e.minute)
    e.block(e.share(1), e.share(2))
    e.block(e.result())
    return e


def unfilled(seed):
    e = _enrolled({**OUTAGE, "title": {"en": "Unfilled"}}, seed, vacant=1)
    e.block(e.cancel(["The roll is wrong."], (1, 2)))
    return e
