"""
parish: one trustee after another fails to respond, and nobody votes.
hall: a valid late complaint restarts the key ceremony during enrolment, another trustee confirms
late, and ballots arrive after the closing time.
"""
from .base import PARISH, START, _one_of, begin

HALL = {
    **PARISH, "format": "kalpis/v3/manifest", "title": {"en": "Hall"}, "finish_minutes": 30,
    "closes": START + 100,
    "contests": [_one_of("chair", ["ada", "alan", "grace"], order="rotated", needed="half",
                         needed_of="votes", seats=1, tie="again"),
                 _one_of("rules", ["yes", "no"], order="fixed")],
    "styles": [{"id": "all", "unit": "all", "contests": ["chair", "rules"]}],
}


def parish(seed):
    e = begin(PARISH, seed, trustees=6)
    e.block(*e.commits((1, 2, 3, 4, 5)))
    e.block(e.advance((1, 2)), minutes=5)                  # 6 was silent
    e.block(*e.deals((1, 2, 3, 4)))
    e.block(e.advance((1, 3)), minutes=5)                  # 5 was silent: a second round
    e.block(*e.commits((1, 2, 3, 4)))
    e.block(*e.deals((1, 2, 3, 4), {4: (1,)}))
    e.block(e.complain(1, e.complaint(1, 4)))
    e.block(e.advance((2, 3)), minutes=5)                  # one complaint forces a third round
    e.block(*e.commits((1, 2, 3)))
    e.block(*e.deals((1, 2, 3)))
    e.block(e.complain(1), e.complain(2))
    e.block(e.advance((1, 2)), minutes=5)                  # 3 is silent, but not excluded
    e.take_shares()
    e.block(*e.roll([("una", 1, "all")]))
    e.block(e.open((1, 3)))
    e.block(e.close((1, 2)))
    e.block(e.end((2, 3)))
    e.block(e.result())
    return e


def hall(seed):
    e = begin(HALL, seed)
    every, left = (1, 2, 3, 4), (1, 2, 3)
    people = [(name, 1, "all") for name in ("ann", "bob", "cid", "dot", "eva")]
    e.block(*e.commits(every))
    e.block(*e.deals(every, {4: (3,)}))
    e.block(e.complain(1), e.complain(2))
    e.block(e.advance((1, 2)), minutes=5)                  # 3 and 4 are silent, but not excluded
    e.late = e.moment()
    e.false_complaint = e.complaint(3, 1)                  # never sent; for mutants
    e.halves = e.roll(people, 2)
    e.block(e.halves[0], e.device(7))
    e.block(e.complain(3, e.complaint(3, 4)), e.device(8))  # a second round
    e.block(*e.commits(left))
    e.block(*e.deals(left))
    e.block(e.complain(1), e.complain(3))
    e.block(e.advance((1, 3)), minutes=5)
    e.take_shares()
    e.block(e.halves[1])                                   # signed before the new round
    e.enrolled = e.moment()
    e.block(e.complain(2), e.roll_change(added=[e.entry("fay", 1, "all")]))
    e.block(e.open((1, 2)))
    e.locks = {}
    _vote(e)
    e.block(e.share(1), e.share(3))
    e.block(e.result())
    return e


def _vote(e):
    def vote(name, selection):
        tx, e.locks[name] = e.vote(name, selection)
        return tx

    e.block(vote("ann", [1, 0, 0, 1, 0]))
    e.block(vote("bob", [1, 0, 0, 0, 1]), minutes=START + 129 - e.minute)    # the last minute
    e.block(minutes=1)                                     # too late to hold a ballot
    e.block(e.extend(START + 110, (1, 3)), vote("cid", [0, 1, 0, 1, 0]))     # reopened
    e.listed = vote("dot", [0, 0, 1, 1, 0])
    e.block(e.close((1, 2)), minutes=2)
    e.block(e.closing(7, 3, 0, 0), minutes=START + 139 - e.minute)
    e.block(e.closing(8, 1, 0, 0, waiting=[e.locks["dot"]["tracker"]], by=(2, 3)))
    e.block(e.listed)
    e.block(e.end((1, 2)))
