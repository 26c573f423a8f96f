"""
Mutants of notices, decisions and cancellation (protocol.md 7.16, 7.17). Each mutant edits a copy
`c` of an election `e` from ../elections/, and names the check that must fail (registry.py).
"""
from verify.rules import CANCEL, CLOSE, COMMIT, DEAL, DECISION, END, EXTEND, NOTICE, OPEN, RESULT
from verify.notices import ALL, CALLED_OFF, CORRECTION, WITHDRAWAL

from ..chain import Draft
from ..editing import election_at
from ..elections.polling_day import LOT, OTHER
from .registry import mutant, mutants

TEXT = ["It is so."]


def _notice(kind=CORRECTION, contest=0, option=0, texts=TEXT, by=(1, 3), number=1, **other):
    """Replaces the first notice."""
    return lambda c: c.put(NOTICE, 0, c.e.notice(kind, contest, option, texts, by, number, **other))


mutants("borough", "phases", {
    "a_first_notice_with_number_two": _notice(number=2),
    "a_notice_with_number_zero": _notice(number=0),
    "two_notices_with_one_number": lambda c: c.block_after(NOTICE, 0, c.tx(NOTICE)),
    "a_notice_of_no_kind": _notice(0),
    "a_notice_of_a_fourth_kind": _notice(4),
    "a_notice_about_no_contest": _notice(contest=5),
    "a_notice_about_the_election": _notice(contest=ALL, option=ALL),
    "a_notice_about_no_option": _notice(option=2),
    "a_contest_withdraws": _notice(WITHDRAWAL, option=ALL),
    "an_option_is_called_off": _notice(CALLED_OFF),
    "a_notice_without_words": _notice(texts=[""]),
    "a_notice_in_two_lines": _notice(texts=["It is\nso."]),
    "a_notice_that_is_too_long": _notice(texts=["x" * 513]),
    "a_notice_in_one_language_too_many": _notice(texts=[*TEXT, "C'est ainsi."]),
    "a_notice_by_one": _notice(by=(1,)),
    "a_notice_by_one_who_is_excluded": _notice(by=(1, 2)),
    "a_notice_after_the_end": lambda c: c.block_after(END, 0, c.e.notice(
        CORRECTION, 0, 0, TEXT, (1, 3))),
    "a_notice_beside_a_change_of_phase": lambda c: c.beside(CLOSE, 0, c.e.notice(
        CORRECTION, 0, 0, TEXT, (1, 3))),
})
mutants("borough", None, {
    "the_longest_notice": _notice(texts=["x" * 512]),
    "an_option_withdraws_twice": lambda c: c.beside(EXTEND, 0, c.e.notice(
        WITHDRAWAL, 4, 1, TEXT, (1, 3))),
    "a_notice_about_a_whole_contest": _notice(option=ALL),
}, verdict="yes")


@mutant("borough", "phases")
def a_notice_that_names_the_joint_key(c):
    """A notice may precede the election key, so its signature never covers that key."""
    e = c.e.moment()
    e.y_in = lambda kind: e.state.y
    c.put(NOTICE, 0, e.notice(CORRECTION, 0, 0, TEXT, (1, 3), 1))


@mutant("moot", "phases")
def a_notice_in_one_language_of_two(c):
    c.block_after(OPEN, 0, c.e.notice(CORRECTION, 0, 0, TEXT, (1, 3)))


def _decision(kind=LOT, contest=0, option=1, texts=TEXT, by=(1, 4), number=1):
    return lambda c: c.put(DECISION, 0, c.e.decision(kind, contest, option, texts, by, number))


mutants("borough", "phases", {
    "a_decision_that_goes_on_with_the_numbers_of_notices": _decision(number=4),
    "a_decision_of_no_kind": _decision(0),
    "a_decision_of_a_fifth_kind": _decision(5),
    "a_decision_about_an_option_of_no_contest": _decision(contest=ALL, option=0),
    "a_decision_about_no_contest": _decision(contest=5),
    "a_decision_by_one": _decision(by=(4,)),
})
mutants("borough", None, {
    "a_decision_about_a_whole_contest": _decision(OTHER, option=ALL),
}, verdict="yes")


# --- cancellation

def _cancelled(*texts, by=(1, 3), **other):
    """Replaces the cancellation in "moot", and drops everything after it."""
    def change(c):
        c.put(CANCEL, 0, election_at(c, CANCEL).cancel(texts, by, **other))
        del c.drafts[c.drafts.index(c.place(CANCEL)[0]) + 1:]
        c.behind = []
    return change


WORDS = ("It is over.", "C'est fini.")
# protocol.md 7.17
mutants("moot", "phases", {
    "cancelled_by_one": _cancelled(*WORDS, by=(2,)),
    "cancelled_with_another_anchor": _cancelled(*WORDS, anchor=bytes(32)),
    "cancelled_in_one_language": _cancelled("It is over."),
    "cancelled_twice": lambda c: c.block_after(CANCEL, 0,
                                               election_at(c, DECISION).cancel(WORDS, (1, 2))),
    "closed_after_it_was_cancelled": lambda c: c.block_after(
        CANCEL, 0, election_at(c, DECISION).close((1, 2))),
    "a_notice_after_it_was_cancelled": lambda c: c.block_after(
        CANCEL, 0, c.e.notice(CORRECTION, 0, 0, WORDS, (1, 3))),
})
mutants("borough", "phases", {
    "cancelled_after_the_end": lambda c: c.block_after(END, 0,
                                                       election_at(c, RESULT).cancel(TEXT, (1, 3))),
})


def _instead_of(kind, n=0):
    """Cancels the election in place of this transaction."""
    def change(c):
        tx = election_at(c, kind, n).cancel(WORDS, (1, 3))
        del c.drafts[c.drafts.index(c.place(kind, n)[0]):]
        last = c.drafts[-1]
        c.drafts.append(Draft(last.view + 1, last.time + 1, [tx]))
        c.behind = []
    return change


mutants("moot", None, {
    "cancelled_and_nothing_follows": _cancelled(*WORDS),
    "cancelled_before_anybody_commits": _instead_of(COMMIT),
    "cancelled_before_the_trustees_have_a_key": _instead_of(DEAL),
    "cancelled_before_the_polls_open": _instead_of(OPEN),
}, verdict="yes")
