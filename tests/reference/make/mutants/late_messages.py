"""
Mutants of trustees' late complaints or confirmations ("lists"), and of ballots after the closing
time (protocol.md 6.9, 7.13). Each mutant edits a copy `c` of an election `e` from ../elections/,
and names the check that must fail (registry.py).
"""
from verify.hashing import u8, u32
from verify.rules import (ADVANCE, BALLOT, CLOSE, CLOSING, COMPLAIN, DEVICE, END, OPEN, ROLL,
                          ROLL_CHANGE)

from ..copy import flipped
from ..editing import election_at
from ..elections.base import START
from .incident_reports import SECOND_LISTS, _signed_message, _with_evidence
from .deadlines import _at
from .registry import mutant, mutants

LATE = 2                                       # index of trustee 3's late complaint


# --- the ceremony

def _replaced(trustee, n, message):
    """Replaces a trustee's message by message(election, original)."""
    def change(c):
        tx = c.tx(COMPLAIN, c.of(COMPLAIN, trustee, n))
        c.say(COMPLAIN, trustee, n, message(c.e, tx[6:-64]))
    return change


def _sends(trustee, after, n=0):
    """Repeats a trustee's second-round confirmation after another transaction."""
    def change(c):
        at = c.of(COMPLAIN, trustee, -1)
        c.block_after(after, n, c.tx(COMPLAIN, at))
    return change


mutants("hall", "ceremony", {
    "a_late_complaint_about_a_good_share": _replaced(
        3, 0, lambda e, _: u8(1) + e.false_complaint),
    "a_late_complaint_that_is_true_and_one_that_is_false": _replaced(
        3, 0, lambda e, sent: u8(2) + e.false_complaint + sent[1:]),
    "a_late_list_that_confirms_another_key": _replaced(2, -1, lambda e, sent: flipped(sent, 9)),
    "a_second_list_after_one_in_time": _sends(1, ROLL, 1),
    "a_second_late_list": _sends(2, ROLL_CHANGE),
    "a_list_when_the_polls_are_open": _sends(2, OPEN),
})


@mutant("hall", "ceremony")
def a_late_list_of_one_who_is_excluded(c):
    e, step = c.e, c.place(COMPLAIN, c.of(COMPLAIN, 2, -1))[0].step
    e.is_before_y, e.step = True, step
    tx = e.from_trustee(COMPLAIN, 4, c.tx(COMPLAIN, c.of(COMPLAIN, 2, -1))[6:-64])
    e.is_before_y, e.step = False, None
    c.beside(ROLL, 1, tx)


@mutant("hall", "ceremony")
def a_late_list_that_is_signed_for_the_round_before(c):
    at = c.of(COMPLAIN, 2, -1)
    c.put(COMPLAIN, at, c.resigned(c.tx(COMPLAIN, at), step=c.place(COMPLAIN, LATE)[0].step))


@mutant("hall", "phases")
def the_polls_open_with_the_key_of_the_round_before(c):
    e = election_at(c, OPEN)
    e.state.y = e.late.state.y
    c.put(OPEN, 0, e.open((1, 2)))


@mutant("hall", "phases")
def a_late_list_is_waited_for_with_advance(c):
    c.block_after(ROLL, 1, election_at(c, OPEN).cosigned(ADVANCE, u8(5) +
                                                         election_at(c, OPEN).state.anchor.id,
                                                         (1, 2)))


def _with_the_key(kind, who):
    """Signs over the election key too, as format 2 does."""
    def change(c):
        body = c.tx(kind)[1:-64]
        signer = c.e.officials[who]
        name = {ROLL: "roll", DEVICE: "device"}[kind]
        c.put(kind, 0, u8(kind) + body + signer.sign(name, c.e.id, c.e.late.state.y, body))
    return change


# protocol.md 5.1
mutants("hall", "roll", {
    "a_roll_that_is_signed_for_a_key": _with_the_key(ROLL, "registrar"),
    "a_kiosk_that_is_signed_for_a_key": _with_the_key(DEVICE, "officer"),
})


# --- times: the polls close at START + 100, then START + 110, with a 30-minute grace period

def _votes(name, minute):
    """Somebody votes at this minute, after the close."""
    def change(c):
        c.block_after(CLOSE, 0, c.e.vote(name, [1, 0, 0, 1, 0])[0])
        _at(BALLOT, START + minute, 3)(c)
    return change


# protocol.md 7.13
mutants("hall", "ballots", {
    "a_ballot_half_an_hour_after_closing_time_and_nobody_closed": _at(BALLOT, START + 130, 1),
    "a_ballot_half_an_hour_after_closing_time": _votes("eva", 140),
})
mutants("hall", "shares", {  # a valid ballot, so the decryption shares no longer match
    "a_ballot_in_the_last_minute_after_closing_time": _votes("eva", 139),
})


def _never_closes(minute):
    """Kiosk 8 never closes, and the election ends at this minute."""
    def change(c):
        draft, _ = c.place(CLOSING, 1)
        draft.items = []
        _at(CLOSING, START + minute - 3)(c)
        c.put(END, 0, election_at(c, END).end((1, 2), kiosks=(8,)))
    return change


mutants("hall", "phases", {"it_ends_a_minute_before_a_kiosk_had_time": _never_closes(139)})
mutants("hall", None, {"it_ends_when_a_kiosk_had_time": _never_closes(140)}, verdict="yes")

# protocol.md 1.4
mutants("hall", "blocks", {
    f"type_{kind}_without_a_ranked_contest": (
        lambda c, kind=kind: c.block_before(CLOSE, 0, u8(kind) + u32(0))) for kind in (27, 28)})


def _promised(minute):   # evidence that node 1, party (2, 1), broke an inclusion promise
    return lambda e: ((2, 1), e.breach(1, START + minute, e.vote("eva", [1, 0, 0, 1, 0])[0]))


_with_evidence("false-message", "hall", a_complaint_about_a_good_share_in_format_3=_signed_message(
    COMPLAIN, 2, SECOND_LISTS, lambda e: u8(1) + e.complaint(2, 1)))
_with_evidence(None, "borough", a_complaint_about_a_good_share_in_format_2=_signed_message(
    COMPLAIN, 3, SECOND_LISTS, lambda e: u8(1) + e.complaint(3, 1)))
_with_evidence("breach", "hall", a_promise_ten_minutes_before_the_deadline=_promised(129))
_with_evidence(None, "hall", a_promise_after_which_no_block_had_room=_promised(130))
