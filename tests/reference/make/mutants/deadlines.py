"""
Mutants of closing times, late ballots, kiosks' close-of-poll reports ("closings") and the result
(protocol.md 7.13, A3). Each mutant edits a copy `c` of an election `e` from ../elections/, and
names the check that must fail (registry.py).
"""
from verify.hashing import sha256, u8, u16
from verify.rules import (BALLOT, CANCEL, CLOSE, CLOSING, DECISION, END, EXTEND, OPEN, REPORT,
                          RESULT, SHARE)

from ..editing import election_at
from ..elections.base import START
from .registry import mutant, mutants


def _at(kind, minute, n=0):
    """Moves this block to the given minute, and shifts all later blocks with it."""
    def change(c):
        draft, _ = c.place(kind, n)
        by = (minute(c) if callable(minute) else minute) - draft.time
        for d in c.drafts[c.drafts.index(draft):]:
            d.time += by
    return change


def _after_close(minutes):
    return lambda c: c.place(CLOSE)[0].time + minutes


def _both(*changes):
    def change(c):
        for one in changes:
            one(c)
    return change


mutants("borough", "phases", {
    "the_polls_open_a_minute_early": _at(OPEN, START + 19),
    "the_polls_close_a_minute_early": _at(CLOSE, START + 109),
    "it_ends_a_minute_early": _both(_at(CLOSING, _after_close(3), 2), _at(END, _after_close(29))),
})
mutants("borough", None, {
    "the_polls_open_on_time": _both(_at(OPEN, START + 20), _at(CLOSE, START + 110)),
    "the_polls_close_on_time": _at(CLOSE, START + 110),
    "it_ends_on_time": _both(_at(CLOSING, _after_close(3), 2), _at(END, _after_close(30))),
    "a_list_in_the_last_minute": _at(CLOSING, _after_close(29)),
}, verdict="yes")


def _ends_early(*kinds):
    """Ends within the grace period, omitting these items. `end` names unreported kiosks."""
    def change(c):
        _at(CLOSING, START + 134)(c)
        for kind, n in kinds:
            c.drop(kind, n)
            c.put(END, 0, election_at(c, END).end((1, 2)))
    return change


mutants("hall", None, {"it_ends_early_when_every_kiosk_has_closed": _ends_early()}, verdict="yes")
mutants("hall", "phases", {
    "it_ends_early_while_a_kiosk_is_open": _ends_early((CLOSING, 0)),
    "it_ends_early_while_a_ballot_is_missing": _ends_early((BALLOT, 3)),
})


# --- closing time

def _extended(closes=START + 110, by=(1, 4), **other):
    return lambda c: c.put(EXTEND, 0, election_at(c, EXTEND).extend(closes, by, **other))


mutants("borough", "phases", {
    "closing_time_is_moved_to_where_it_is": _extended(START + 100),
    "closing_time_is_moved_by_one": _extended(by=(1,)),
    "closing_time_is_moved_by_one_who_is_excluded": _extended(by=(1, 2)),
    "closing_time_is_moved_with_another_anchor": _extended(anchor=bytes(32)),
    "closing_time_is_moved_after_the_close": lambda c: c.block_after(CLOSE, 0, c.tx(EXTEND)),
})


@mutant("moot", "phases")
def a_closing_time_that_there_is_not(c):
    c.block_before(CANCEL, 0, election_at(c, CANCEL).extend(START + 1000, (1, 2)))


# --- late ballots; a closing lists the pending ones, and e.never is listed but never submitted

def _closes(kiosk, *names, by=(), also=(), order=sorted):
    """Changes the ballots listed in the closing of kiosk 8 or 9, or its signers."""
    def change(c):
        e = c.e
        waiting = order([*(e.locks[name]["tracker"] for name in names), *also])
        n = next(n for n in range(4) if c.tx(CLOSING, n)[1:3] == u16(kiosk))
        c.put(CLOSING, n, e.closing(kiosk, 1, 0, 0, waiting=waiting, by=by))
    return change


mutants("borough", "ballots", {
    "a_ballot_half_an_hour_after_the_close": _at(BALLOT, _after_close(30), 6),
    "a_late_ballot_that_no_kiosk_lists": lambda c: c.block_before(
        END, 0, c.e.vote("jan", [0, 1, 0, 0, 0])[0]),
    "a_late_ballot_that_its_kiosk_forgot": _closes(8, "kim"),
    "a_listed_ballot_after_the_end": lambda c: c.block_after(END, 0, c.e.never),
})

_MANY = [sha256(u16(n)) for n in range(4096)]   # as many trackers as a closing may list

mutants("borough", "closings", {
    "a_list_half_an_hour_after_the_close": _at(CLOSING, _after_close(30)),
    "a_late_list_that_nobody_signed": _closes(9, "dot"),
    "a_late_list_that_one_trustee_signed": _closes(9, "dot", by=(1,)),
    "a_late_list_signed_by_one_who_is_excluded": _closes(9, "dot", by=(1, 2)),
    "a_list_in_time_that_one_trustee_signed": _closes(8, "ivy", "kim", by=(4,)),
    "a_list_in_another_order": _closes(8, "ivy", "kim", order=lambda w: sorted(w, reverse=True)),
    "a_list_with_a_ballot_twice": _closes(8, "ivy", "ivy"),
    "a_list_that_is_too_long": _closes(9, "dot", by=(1, 4), also=_MANY),
    "a_closing_as_in_format_1": lambda c: c.put(CLOSING, 0, c.tx(CLOSING)[:79] + bytes(64)),
})
mutants("borough", "phases", {
    "the_longest_list_and_nobody_says_that_its_ballots_are_missing": _closes(
        9, "dot", by=(1, 4), also=_MANY[1:]),
})
mutants("borough", None, {
    "trustees_sign_a_list_that_came_in_time": _closes(8, "ivy", "kim", by=(3, 4)),
}, verdict="yes")


# --- the end and the result; a kiosk "owes" its missing closing or listed ballots

def _closes_over_its_test(c):
    """Kiosk 7 lists an audited ballot, whose tracker matches no cast ballot."""
    n = next(n for n in range(4) if c.tx(CLOSING, n)[1:3] == u16(7))
    c.put(CLOSING, n, c.e.closing(7, 7, 1, 0, waiting=[c.e.tested["tracker"]]))


def _ends(*kiosks):   # makes `end` name these kiosks
    return lambda c: c.put(END, 0, election_at(c, END).end((1, 4), kiosks=kiosks))


mutants("borough", "phases", {
    "nobody_says_that_a_listed_ballot_is_missing": _ends(10),
    "nobody_says_that_a_listed_ballot_was_tested": _closes_over_its_test,
    "nobody_says_that_a_kiosk_has_not_closed": _ends(8),
    "a_kiosk_owes_something_that_is_not_there": _ends(8, 10, 11),
    "kiosks_that_owe_something_in_another_order": _ends(10, 8),
    "a_kiosk_that_owes_something_twice": _ends(8, 8, 10),
})
mutants("borough", None, {"a_kiosk_is_named_that_owes_nothing": _ends(7, 8, 10)}, verdict="yes")

# protocol.md 8.6
mutants("borough", "result", {
    "a_result_that_trustees_signed": lambda c: c.put(
        RESULT, 0, c.tx(RESULT) + c.e.signatures_of(RESULT, c.tx(RESULT)[1:], (1, 4))),
    "a_result_with_no_signatures_in_a_list": lambda c: c.put(RESULT, 0, c.tx(RESULT) + u8(0)),
    "a_result_with_one_share": lambda c: c.drop(SHARE, 1),
    "a_weight_instead_of_heads": lambda c: c.change(RESULT, 0, 45 + 8 * 6, c.tx(RESULT)[
        45 + 8 * 8:53 + 8 * 8]),
    "a_result_that_counts_what_is_withheld": lambda c: c.put(RESULT, 0, c.e.result(
        counts=[*c.e.state.counts, 1, 1])),
})


@mutant("moot", "cosignatures")
def a_word_for_the_end_of_an_election_that_was_cancelled(c):   # word: a node's cosignature
    def vouch(drafts):
        cancelled = next(d for d in drafts if d.items[0][0] == CANCEL)
        return [c.e.cosign(1, 0, *cancelled.log)]
    c.cosignatures = vouch


mutants("borough", "reports", {
    "a_report_beside_the_result": lambda c: c.beside(RESULT, 0, c.tx(REPORT, 4)),
})
mutants("borough", "phases", {
    "a_decision_before_the_result": lambda c: c.block_before(RESULT, 0, c.tx(DECISION)),
})
