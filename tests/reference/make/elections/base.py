"""
The definitions and steps that the elections share.
"""
from ..parties import Parties
from ..scenarios import _contest, _named

START = 29_000_000  # a time just before the first block, in minutes since 1970
DEADLINE, CLOSES, FINISH = START + 100, START + 200, 5   # after the extensions
YES, ADA = [1, 0], [0, 1, 0, 0]   # selections for a motion and for the contest "board"
# Pairwise ballots: blank, then whether 0 beats 1 and 2, 1 beats 0 and 2, and 2 beats 0 and 1.
FIRST_TO_LAST, TWO_ARE_EQUAL, NOBODY = [0, 1, 1, 0, 1, 0, 0], [0, 1, 1, 0, 0, 0, 0], [1] + [0] * 6

_USUAL = {"languages": ["en"], "suite": "ristretto255", "rehearsal": False, "revote": "never",
          "weights_reveal": "refused", "publish_min": 1, "tests_per_kiosk": 1,
          "dkg_min_minutes": 60, "batch_min": 1, "batch_wait_ms": 100, "archive_days": 0,
          "archive_readers": "anybody", "engine": "kalpis", "finish_minutes": 30,
          "card_changes": {"lost": 1, "proxy_given": 2, "proxy_withdrawn": 0}}


def _counted(ident, kind, options, count="heads", too_small="withhold", **more):
    return _contest(ident, kind, options, count=count, too_small=too_small, **more)


def _one_of(ident, options, *counted, **more):
    return _counted(ident, "choose", options, *counted, min=1, max=1, **more)


def _ranked(ident, rule, ranks):
    """A contest that ranks three candidates (ranked.md)."""
    return {"id": ident, "title": {"en": ident.capitalize()}, "type": "ranked", "rule": rule,
            "options": [_named(o) for o in ("ada", "alan", "grace")], "count": "heads", "seats": 1,
            "too_small": "publish", "order": "fixed", "ranks": ranks}


def song(ranking):
    """Encodes one of the ten possible rankings (ranked.md 5.1)."""
    return [int(i == ranking) for i in range(10)]


PARISH = {
    **_USUAL, "title": {"en": "Parish"}, "threshold": 2, "rehearsal": True, "dkg_min_minutes": 5,
    "finish_minutes": 0, "units": [_named("all")],
    "contests": [_counted("bell", "choose", ["yes", "no"], max=1)],
    "styles": [{"id": "all", "unit": "all", "contests": ["bell"]}],
}


def begin(definition, seed, **more):
    """Every election starts here, so a test can replace `Parties` with a subclass."""
    return Parties(definition, seed, **more)


def with_key(definition, seed, **more):
    """Three trustees have made the key."""
    e = begin(definition, seed, trustees=3, **more)
    e.whole_round((1, 2, 3))
    return e


def _opened(definition, seed, people, **more):
    e = with_key(definition, seed, **more)
    e.block(e.whole_roll(people), e.device(0))
    e.block(e.open((1, 2)))
    e.opened = e.moment()
    return e


def _count(e, ballots):   # closes and tallies; ballots: the number that the kiosk reports
    e.block(e.close((1, 2)), minutes=CLOSES - e.minute)
    e.block(e.closing(0, ballots, 0, 0))
    e.block(e.end((1, 2)))
    e.block(e.share(1), e.share(2))
    e.block(e.result())
    return e
