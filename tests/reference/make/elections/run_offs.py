"""
assembly: a vote of format 10 in a hall, with majorities of those present, counts of the register
that two trustees settle, and a President who is elected in a run-off. It is itself a run-off.
"""
from verify.hashing import h
from verify.notices import RUN_OFF
from verify.statements import HAND_COUNT, IDENTICAL, REGISTER

from ..scenarios import _named
from .base import _count, _opened, _ranked
from .halls import AGREE, DIFFER, HALL, KEEPER, NEXT, OFFICE, trustee
from .slate import ADA, ALAN, EMMY, _choice

EARLIER, LATER = (h("body", name) for name in (b"earlier", b"later"))
CHANGES = [{"change": "added", "by": "Kim", "post": "president", "option": "alan"},
           {"change": "dropped", "by": "Kim", "post": "president", "option": "kurt",
            "name": {"en": "Kurt"}, "reason": {"en": "He has moved away."}},
           {"change": "majority", "by": "Kim", "post": "president"},
           {"change": "members", "by": "Kim", "added": 1, "removed": 0}]
ASSEMBLY = {
    **HALL, "format": "kalpis/v10/manifest", "title": {"en": "Assembly"}, "paper_record": True,
    "run_off": {"election": EARLIER.hex(), "posts": ["president"]}, "run_off_changes": CHANGES,
    "contests": [_choice("president", [ADA, ALAN, _named("grace")], "half", needed_of="cards"),
                 _choice("secretary", [ADA, EMMY]),
                 _choice("fee", [_named("yes"), _named("no")], "half", needed_of="cards"),
                 {**_ranked("panel", "stv", 2), "reopen": "grace"}],
    "styles": [{"id": "all", "unit": "all",
                "contests": ["president", "secretary", "fee", "panel"]}],
}


def _ranking(number):
    """Of three options and two ranks, numbered as in ranked.md 1.1; 0 is blank."""
    return [int(i == number) for i in range(10)]


def assembly(seed):
    """Five of nine members vote, and a sixth is present. Ada has three votes for President, one too
    few, and wins Secretary. After her run-off, Emmy is Secretary. The motion has four votes, which
    would not do for eight members. For the panel, Ada and Alan each have two first choices and
    re-opening has one, but only Ada beats it."""
    ada, alan, yes, no = [1, 0, 0, 1, 0], [0, 1, 0, 0, 1], [1, 0], [0, 1]
    votes = {"ann": ada + yes + _ranking(3), "bob": ada + yes + _ranking(3),
             "cid": ada + yes + _ranking(5), "dot": alan + yes + _ranking(5),
             "eva": alan + no + _ranking(7)}
    e = _opened(ASSEMBLY, seed, [(name, 1, "all") for name in (*votes, "fay", "gil", "hal", "ivy")])
    e.block(*(e.vote(name, selection)[0] for name, selection in votes.items()))
    _count(e, 5)
    e.block(e.statement(OFFICE, REGISTER, (0, 5, 1)), e.statement(trustee(2), REGISTER, (0, 4, 4)),
            e.statement(trustee(3), REGISTER, (0, 5, 1)))
    e.block(e.statement(trustee(1), REGISTER, (0, 5, 1)),
            e.statement(KEEPER, HAND_COUNT, (0, 5, DIFFER, 0), (1, 5, DIFFER, 0)))
    e.block(e.statement(trustee(3), REGISTER, (0, 9, 0)),
            *(e.statement(trustee(i), HAND_COUNT, (0, 5, IDENTICAL, 0), (1, 5, AGREE, 0))
              for i in (1, 2)))
    e.block(e.decision(RUN_OFF, 0, 0, ["Ada won the run-off."], (1, 2), run_off=b"\1" + LATER))
    e.block(e.statement(KEEPER, HAND_COUNT, (0, 5, DIFFER, 1), (1, 5, DIFFER, 1)))
    e.block(e.next_vote(NEXT, (1, 2)))
    register, papers = "statement subject=register unit=all by=", "statement subject=hand-count"
    e.reported = {
        "posts": [{"status": ["elected", "not elected", "not elected"], "vacant": {}, "counts": 1},
                  {"status": ["won 0", "elected"], "vacant": {}, "counts": 2},
                  {"status": ["elected", "not elected"], "vacant": {}, "counts": 1},
                  {"status": ["elected", "not elected", "not elected"], "vacant": {}, "counts": 1}],
        "lines": [
            f"{register}officer signatures=5 first=5 without-card=1",
            f"{register}trustee-1 signatures=5 first=5 without-card=1",
            f"{register}trustee-2 signatures=4 first=4 without-card=4",
            f"{register}trustee-3 signatures=9 first=5 without-card=0",
            *(f"{papers} contest={contest} by={by} papers=5 finding={finding} "
              f"first={finding}"
              for contest, found in (("president", "identical"), ("secretary", "agree"))
              for by, finding in (("registrar", "differ"), ("trustee-1", found),
                                  ("trustee-2", found))),
            "register unit=all ballots=5 signatures=5 surplus=0 by=officer,trustee-1,trustee-3 "
            "witnessed=yes",
            "present unit=all least=6 most=6 final=yes",
            "hand-count contest=president finding=identical by=trustee-1,trustee-2 witnessed=yes",
            "hand-count contest=secretary finding=differ by=registrar witnessed=no",
            "hand-count contest=fee finding=none", "hand-count contest=panel finding=none",
            f"next-vote successor={NEXT.hex()}"]}
    return e
