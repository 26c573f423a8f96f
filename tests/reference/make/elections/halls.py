"""
club: a run-off in three districts, with a paper record and an excluded trustee. Its statements
agree, differ and are corrected.
society: a first vote with a mixed contest, whose register only the organiser counts.
"""
from verify.hashing import h
from verify.reports import OFFICER, REGISTRAR, TRUSTEE
from verify.statements import HAND_COUNT, REGISTER

from ..scenarios import _named
from .base import CLOSES, PARISH, _one_of, begin, with_key
from .gateways import ONLINE, ONLY
from .polling_day import OTHER
from .slate import AUDITORS

OFFICE, KEEPER = (OFFICER, 0), (REGISTRAR, 0)
NORTH, SOUTH, WEST = 1, 2, 3
DIFFER, TOO_CLOSE, AGREE = 1, 2, 4
FIRST, BEFORE, NEXT = (h("body", name) for name in (b"first", b"before", b"next"))
PREVIOUS = {"number": 3, "draft": 2, "first": FIRST.hex(), "before": BEFORE.hex(),
            "run_off": {"vote": 1, "posts": ["chair", "auditors"]}}
HALL = {**PARISH, "format": "kalpis/v9/manifest", "closes": CLOSES, "hall": {"officials": [1]}}
CLUB = {
    **HALL, "title": {"en": "Club"}, "paper_record": True, "previous": PREVIOUS,
    "units": [_named("all"), *(_named(u, merge_into="all") for u in ("north", "south", "west"))],
    "contests": [_one_of(name, ["ada", "alan"], order="fixed", needed="most", seats=1, tie="lot")
                 for name in ("chair", "clerk", "warden")],
    "uncontested": [AUDITORS],
    "styles": [{"id": "north", "unit": "north", "contests": ["chair", "clerk"]},
               {"id": "south", "unit": "south", "contests": ["chair"]},
               {"id": "west", "unit": "west", "contests": ["chair", "warden"]}],
}
SOCIETY = {**HALL, "title": {"en": "Society"}, "contests": ONLINE["contests"],
           "styles": ONLINE["styles"]}


def trustee(number):
    return TRUSTEE, number


def club_voting(seed):
    """Trustee 4 is excluded. Three members vote in the north, and one in each other district."""
    e = begin(CLUB, seed, deputies=("officer_deputy",))
    e.seed = seed
    e.block(*e.commits((1, 2, 3)))
    e.block(e.advance((1, 2)), minutes=5)
    e.block(*e.deals((1, 2, 3)))
    e.block(*(e.complain(i) for i in (1, 2, 3)))
    e.take_shares()
    votes = {"ann": "north", "bob": "north", "cid": "north", "dot": "south", "eva": "west"}
    e.block(e.whole_roll([(name, 1, style) for name, style in votes.items()]), e.device(0))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, [1, 0] * (1 if style == "south" else 2))[0]
              for name, style in votes.items()))
    return e


def club(seed):
    e = club_voting(seed)
    e.block(e.close((1, 2)), minutes=CLOSES - e.minute)
    e.block(e.closing(0, 5, 0, 0), e.statement(OFFICE, REGISTER, (NORTH, 2), (SOUTH, 1)))
    e.block(e.end((1, 2)))
    e.block(e.share(1), e.share(2), e.statement(trustee(2), REGISTER, (NORTH, 2)))
    e.block(e.result())
    e.block(e.statement(OFFICE, REGISTER, (NORTH, 3)), e.statement(KEEPER, REGISTER, (SOUTH, 2)),
            e.statement(trustee(1), HAND_COUNT, (0, 5, DIFFER), (1, 3, TOO_CLOSE)),
            e.statement(trustee(4), HAND_COUNT, (0, 5, AGREE), (1, 3, AGREE)))
    e.block(e.next_vote(NEXT, (1, 3), deputy=True))
    e.block(e.statement(trustee(1), HAND_COUNT, (0, 4, AGREE)),
            e.decision(OTHER, 0, 0, ["The papers were counted again."], (1, 2)))
    e.reported = {"lines": [
        f"previous number=3 draft=2 first={FIRST.hex()} before={BEFORE.hex()}",
        "run-off vote=1 posts=chair,auditors",
        "statement subject=register unit=north by=officer signatures=3 first=2",
        "statement subject=register unit=north by=trustee-2 signatures=2 first=2",
        "statement subject=register unit=south by=officer signatures=1 first=1",
        "statement subject=register unit=south by=registrar signatures=2 first=2",
        "statement subject=hand-count contest=chair by=trustee-1 papers=4 finding=agree "
        "first=differ",
        "statement subject=hand-count contest=chair by=trustee-4 papers=5 finding=agree "
        "first=agree",
        "statement subject=hand-count contest=clerk by=trustee-1 papers=3 finding=too-close "
        "first=too-close",
        "statement subject=hand-count contest=clerk by=trustee-4 papers=3 finding=agree "
        "first=agree",
        "register unit=north ballots=3 signatures=2 surplus=1 by=trustee-2 witnessed=yes",
        "register unit=south ballots=1 signatures=2 surplus=0 by=registrar witnessed=no",
        "register unit=west ballots=1 signatures=none",
        "hand-count contest=chair finding=agree by=trustee-1,trustee-4 witnessed=yes",
        "hand-count contest=clerk finding=too-close by=trustee-1 witnessed=no",
        "hand-count contest=warden finding=none",
        f"next-vote successor={NEXT.hex()}"]}
    return e


def society(seed):
    e = with_key(SOCIETY, seed)
    e.block(e.whole_roll([(name, 1, "all") for name in ("ann", "bob")]), e.device(0))
    e.block(e.open((1, 2)))
    e.block(*(e.vote(name, [ONLY[0]])[0] for name in ("ann", "bob")))
    e.block(e.close((1, 2)), minutes=CLOSES - e.minute)
    e.block(e.closing(0, 2, 0, 0))
    e.block(e.end((1, 2)))
    e.block(e.mix())
    e.block(e.mix())
    e.block(e.share(1), e.share(2))
    e.block(e.result())
    e.block(e.statement(OFFICE, REGISTER, (0, 2)), e.statement(trustee(1), REGISTER, (0, 2)))
    e.reported = {"lines": [
        "statement subject=register unit=all by=officer signatures=2 first=2",
        "statement subject=register unit=all by=trustee-1 signatures=2 first=2",
        "register unit=all ballots=2 signatures=2 surplus=0 by=officer,trustee-1 witnessed=no"]}
    return e
