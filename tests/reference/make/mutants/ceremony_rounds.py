"""
Mutants of the key ceremony (protocol.md §6). In "borough", the first round excludes trustee 2. A
"list" is a trustee's complaints or confirmation, and a "parcel" is an encrypted share. Each mutant
edits a copy `c` of an election `e` from ../elections/, and names the check that must fail
(registry.py).
"""
import contextlib

from verify import group
from verify.field import Q
from verify.hashing import u8
from verify.rules import ADVANCE, COMMIT, COMPLAIN, CONFIRM, DEAL, ROLL

from ..copy import flipped, spliced
from .registry import mutant, mutants

FIRST, SECOND = 0, 1                           # rounds


@contextlib.contextmanager
def _as_it_was(trustee):
    """Restores the election's state after building a mutant's messages."""
    keep = dict(vars(trustee))
    yield trustee
    vars(trustee).update(keep)


def _deal_again(make):
    """In the second round, trustee 1 commits and deals with the result of make(e, poly)."""
    def change(c):
        e = c.e
        with _as_it_was(e.trustees[0]) as t:
            poly, ephemeral = make(e, t.poly)
            e.prepare_commit(1, poly)
            e.prepare_parcels(1, ephemeral=ephemeral)
            c.say(COMMIT, 1, SECOND, t.commit)
            c.say(DEAL, 1, SECOND, t.deal)
    return change


def _of_the_first(e, i):   # trustee i's polynomial and ephemeral keys in the first round
    return e.first_round[i]


# protocol.md 6.4
mutants("borough", "ceremony", {
    "a_coefficient_of_an_earlier_round": _deal_again(
        lambda e, poly: ([poly[0], _of_the_first(e, 1)[0][1]], None)),
    "a_coefficient_that_another_had": _deal_again(
        lambda e, poly: ([_of_the_first(e, 4)[0][0], poly[1]], None)),
    "a_parcel_of_an_earlier_round": _deal_again(
        lambda e, poly: (poly, {3: _of_the_first(e, 1)[1][3]})),
    "a_parcel_that_was_a_coefficient": _deal_again(
        lambda e, poly: (poly, {3: _of_the_first(e, 3)[0][0]})),
    "a_coefficient_that_was_a_parcel": _deal_again(
        lambda e, poly: ([poly[0], _of_the_first(e, 3)[1][4]], None)),
    "two_parcels_with_one_e": _deal_again(lambda e, poly: (poly, {1: 77, 3: 77})),
})


# protocol.md 6.1
@mutant("borough", "ceremony")
def the_deal_of_an_earlier_round(c):
    """Replays it with its original signature."""
    c.put(DEAL, c.of(DEAL, 1, SECOND), c.tx(DEAL, c.of(DEAL, 1, FIRST)))


@mutant("borough", "ceremony")
def the_commit_of_an_earlier_round(c):
    c.put(COMMIT, c.of(COMMIT, 1, SECOND), c.tx(COMMIT, c.of(COMMIT, 1, FIRST)))


@mutant("borough", "ceremony")
def a_deal_with_a_parcel_for_one_who_is_excluded(c):
    tx = c.tx(DEAL, c.of(DEAL, 1, SECOND))
    c.say(DEAL, 1, SECOND, tx[6:-64] + tx[-64 - 128:-64])


def _commits_again(c, trustee):
    at = c.of(COMMIT, 1, SECOND)
    c.beside(COMMIT, at, c.resigned(c.tx(COMMIT, c.of(COMMIT, trustee, FIRST)),
                                    step=c.place(COMMIT, at)[0].step))


@mutant("borough", "ceremony")
def a_commit_of_one_whom_the_round_before_excluded(c):
    _commits_again(c, 2)


@mutant("parish", "ceremony")
def a_commit_of_one_who_was_silent_in_the_round_before(c):
    _commits_again(c, 5)


# protocol.md 6.6
@mutant("borough", "ceremony")
def a_commit_that_is_signed_for_no_step(c):
    """As in format 1."""
    e, n = c.e, c.of(COMMIT, 1, FIRST)
    tx = c.tx(COMMIT, n)
    c.put(COMMIT, n, tx[:-64] + e.trustees[0].sign.sign("dkg-commit", e.id, b"", tx[1:-64]))


@mutant("borough", "ceremony")
def another_key_is_confirmed(c):
    at = c.of(COMPLAIN, 1, SECOND)
    c.say(COMPLAIN, 1, SECOND, u8(0) + flipped(c.tx(COMPLAIN, at)[7:-64], 5))


# protocol.md 6.5
@mutant("borough", "ceremony")
def a_list_that_confirms_nothing(c):
    c.say(COMPLAIN, 1, SECOND, u8(0))


@mutant("borough", "ceremony")
def a_list_that_complains_and_confirms(c):
    at = c.of(COMPLAIN, 3, FIRST)
    c.say(COMPLAIN, 3, FIRST, c.tx(COMPLAIN, at)[6:-64] + c.tx(COMPLAIN, 0)[7:-64])


@mutant("borough", "ceremony")
def a_second_list_of_a_member(c):
    draft, _ = c.place(COMPLAIN, 5)
    draft.items = draft.items[:2]
    c.block_after(COMPLAIN, 5, draft.items[0])


@mutant("borough", "ceremony")
def a_confirmation_as_in_format_1(c):
    e = c.e
    c.block_before(ROLL, 0, e.signed(CONFIRM, u8(1) + bytes(64), e.trustees[0].sign))


@mutant("borough", "ceremony")
def a_bad_share_that_nobody_complains_about_in_rounds(c):
    """The first round then yields the key, so a second round is invalid."""
    confirmed = next(tx for tx in c.messages if tx[0] == COMPLAIN and tx[6] == 0)
    c.say(COMPLAIN, 3, FIRST, confirmed[6:-64])


# protocol.md 6.7
@mutant("borough", "ceremony")
def a_false_complaint_excludes_its_author(c):
    """Trustee 3 complains of trustee 4 too, whose share was good: then 3 may not commit again."""
    tx = c.tx(COMPLAIN, c.of(COMPLAIN, 3, FIRST))
    c.say(COMPLAIN, 3, FIRST, u8(2) + tx[7:-64] + c.e.false_complaint)


# protocol.md 6.2
mutants("parish", "phases", {
    "a_round_goes_on_before_its_time": lambda c: setattr(
        c.place(ADVANCE, 1)[0], "time", c.place(DEAL, 0)[0].time + 3),
    "a_round_goes_on_by_one": lambda c: c.put(ADVANCE, 1, c.resigned(c.tx(ADVANCE, 1), (1,))),
    "a_round_goes_on_by_one_who_is_excluded": lambda c: c.put(
        ADVANCE, 1, c.resigned(c.tx(ADVANCE, 1), (1, 6))),
    "another_step_of_a_round_goes_on": lambda c: c.change(ADVANCE, 1, 1, u8(3)),
})


# protocol.md 6.2
@mutant("parish", "phases")
def approvals_of_another_step(c):
    """The step commit of the second round, by what was signed for that of the first."""
    draft, _ = c.place(COMMIT, c.of(COMMIT, 1, SECOND))
    anchor = c.e.drafts[c.drafts.index(c.place(ADVANCE, 1)[0])].id
    draft.items = [c.resigned(spliced(c.tx(ADVANCE, 0), 2, anchor), step=c.drafts[0].step)]
    draft.time += 5


# protocol.md 6.3
@mutant("parish", "phases")
def one_list_is_too_few(c):
    c.drop(COMPLAIN, 2)


def _scalar_above(c):   # puts the group order in place of a scalar of a deal
    tx = c.tx(DEAL, c.of(DEAL, 1, SECOND))
    message = tx[6:-64]
    c.say(DEAL, 1, SECOND, message[:64] + group.scalar_bytes(Q) + message[96:])


mutants("borough", "ceremony", {"a_scalar_above_the_order_in_a_round": _scalar_above})
