"""
borough: an invalid share excludes a trustee; the roll is corrected, cards are replaced, and
deputies sign; ballots arrive late or never; small groups are merged; one contest is withheld and
one called off; incidents are reported.
bazaar: the kiosks' reports disagree with the chain.
small: the minimal election of docs/spec/example.md.
"""
from verify.notices import ALL, CALLED_OFF, CORRECTION, WITHDRAWAL
from verify.reports import KIOSK, NODE, OFFICER, REGISTRAR, TRUSTEE

from ..parties import LOST, PROXY_GIVEN
from ..scenarios import _named
from .base import _USUAL, PARISH, START, _counted, _one_of, begin, with_key

OFFICE = (OFFICER, 0)   # the officer as a party to a report: (role, number)
LOT, DECLINED, ANNULLED, OTHER = range(1, 5)   # kinds of decisions
BOROUGH = {
    **_USUAL, "title": {"en": "Borough"}, "threshold": 2, "revote": "last",
    "weights_reveal": "accepted", "publish_min": 3, "opens": START + 20, "closes": START + 100,
    "units": [_named("north", merge_into="centre"), _named("centre"),
              _named("south", merge_into="centre"), _named("west", merge_into="centre")],
    "contests": [_one_of("mayor", ["ada", "alan"], blank=True),
                 _counted("budget", "score", ["parks", "roads"], "both", each_max=3, max=4,
                          weight_decimals=1, weight_name={"en": "share"}),
                 _one_of("quay", ["stone", "wood"]),
                 _one_of("mill", ["keep", "sell"], "weight", "publish", weight_decimals=0),
                 _one_of("well", ["deep", "dry"])],
    "styles": [{"id": "north", "unit": "north", "contests": ["mayor", "budget"]},
               {"id": "centre", "unit": "centre", "contests": ["mayor", "mill"]},
               {"id": "quay", "unit": "south", "contests": ["mayor", "quay"]},
               {"id": "south", "unit": "south", "contests": ["mayor", "well"]},
               {"id": "west", "unit": "west", "contests": ["mayor", "budget", "mill"]}],
}
SMALL = {
    **PARISH, "format": "kalpis/v7/manifest", "title": {"en": "Example"},
    "contests": [_one_of("well", ["yes", "no"], order="fixed")],
    "styles": [{"id": "all", "unit": "all", "contests": ["well"]}],
}


def borough(seed):
    e = begin(BOROUGH, seed, deputies=("officer_deputy", "registrar_deputy"))
    every, left = (1, 2, 3, 4), (1, 3, 4)
    e.block(*e.commits(every), e.tell(OFFICE, None, 0, "It begins."))
    e.block(*e.deals(every, {2: (3,)}))
    e.false_complaint = e.complaint(3, 4)                  # never sent; for mutants
    e.block(*(e.complain(i) for i in (1, 2, 4)), e.complain(3, e.complaint(3, 2)))
    e.first_round = {i: (e.trustees[i - 1].poly, e.trustees[i - 1].ephemeral) for i in left}
    e.whole_round(left)                                    # without 2, whose share was bad
    _enrol(e)
    e.block(e.open((1, 3)), minutes=20)
    _vote(e)
    e.block(e.close((3, 4)), minutes=80)
    _finish(e)
    for i in (4, 1):
        e.block(e.share(i))
    e.block(e.result())
    e.block(e.decision(LOT, 0, 1, ["The lot fell on Alan."], (1, 4)),
            e.tell((TRUSTEE, 2), (TRUSTEE, 3), 0, "My share was good."))
    e.block(e.decision(OTHER, ALL, ALL, ["The court has looked at it."], (1, 3, 4), deputy=True))
    return e


def _enrol(e):
    people = [("ann", 1, "north"), ("bob", 2, "north"), ("cid", 1, "north"), ("dot", 1, "north"),
              ("eva", 3, "centre"), ("fay", 1, "quay"), ("gil", 1, "quay"), ("hal", 2, "west"),
              ("kim", 1, "north"), ("lou", 1, "south"), ("zoe", 1, "west")]
    e.block(*e.roll(people, 2), e.device(7, b"Booth 7"))
    e.block(e.roll_change(["zoe"], [e.entry("ivy", 1, "south")]))
    e.block(e.roll_change(added=[e.entry("jan", 1, "north")], deputies=(True, False)),
            e.device(8))
    e.enrolled = e.moment()


def _vote(e):
    locks = e.locks = {}

    def vote(name, selection, **more):
        tx, locks[name] = e.vote(name, selection, locks.get(name), **more)
        return tx

    e.cast_vote = vote
    e.block(vote("ann", [0, 1, 0, 3, 1]), vote("bob", [1, 0, 0, 0, 2]), e.device(9), e.device(10))
    e.block(e.notice(CORRECTION, 0, 0, ["Ada is spelt Ada."], (1, 3)))
    e.block(e.card_change("fay", LOST, (False, True)))
    e.block(vote("fay", [0, 1, 0, 1, 0]), vote("gil", [0, 0, 1, 0, 1]),
            e.notice(WITHDRAWAL, 4, 1, ["Dry has withdrawn."], (3, 4), deputy=True))
    e.block(e.card_change("lou", PROXY_GIVEN))
    e.block(e.card_change("lou", PROXY_GIVEN))             # a second change of the same entry
    e.block(vote("eva", [0, 1, 0, 1, 0]), vote("hal", [0, 0, 1, 1, 1, 0, 1]),
            e.notice(CALLED_OFF, 4, ALL, ["The well has caved in."], (1, 3, 4)))
    e.block(e.extend(START + 110, (1, 4)),
            e.tell((NODE, 0), (NODE, 2), 0, "It votes twice.", e.double_vote(2, 7)),
            e.tell((NODE, 0), (NODE, 1), 0, "It votes twice.", e.double_vote(2, 8)),
            e.tell((REGISTRAR, 0), (KIOSK, 9), 15, "It hums.", b"a recording"))


def _finish(e):
    vote, locks = e.cast_vote, e.locks
    e.block(vote("cid", [0, 1, 0, 0, 0]), vote("ann", [0, 0, 1, 1, 0]))    # began earlier
    e.tested = e.lock(0, [0, 1, 0, 1, 1], locks["cid"]["tracker"])
    e.listed = [vote("ivy", [0, 1, 0, 1, 0]), vote("dot", [0, 0, 1, 3, 1])]
    e.never, locks["kim"] = e.vote("kim", [0, 1, 0, 0, 0])

    def waiting(*names):
        return sorted(locks[name]["tracker"] for name in names)

    e.block(e.test(7, "cid", e.tested), e.closing(7, 7, 1, 0),
            e.closing(8, 2, 0, 0, waiting=waiting("ivy", "kim")))
    e.block(e.closing(9, 1, 0, 0, waiting=waiting("dot"), by=(1, 4)), minutes=40)
    e.block(*e.listed)
    e.block(e.end((1, 4)))  # names kiosks 8 (kim's ballot is pending) and 10
    e.block(e.closing(10, 0, 0, 0))


def bazaar(seed):
    """The kiosks claim 900 ballots and one audit too many each. The single real ballot is too few
    to publish."""
    e = with_key({**PARISH, "title": {"en": "Bazaar"}, "publish_min": 2}, seed)
    e.block(*e.roll([("una", 1, "all"), ("vic", 1, "all")]), *map(e.device, range(20)))
    e.block(e.open((1, 2)))
    e.block(e.vote("una", [1, 0])[0])
    e.block(e.close((1, 2)))
    e.block(*(e.closing(k, 50, 1, 0) for k in range(18)))
    e.block(e.end((1, 2), kiosks=(18, 19)))
    e.block(e.result())
    return e


def small(seed):
    """Three trustees, two of whom are enough; two voters say yes at one kiosk."""
    e = with_key(SMALL, seed)
    e.block(*e.roll([("una", 1, "all"), ("vic", 1, "all")]), e.device(0, b"Hall"))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, [1, 0])[0] for name in ("una", "vic")))
    e.block(e.close((1, 2)))
    e.block(e.closing(0, 2, 0, 0))
    e.block(e.end((1, 2)))
    e.block(e.share(1), e.share(3))
    e.block(e.result())
    return e
