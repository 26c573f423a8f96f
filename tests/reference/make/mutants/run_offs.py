"""Mutants of format 10: re-opening, run-offs, and the new fields of a hall's transactions."""
from verify.notices import ALL, RUN_OFF
from verify.rules import NEXT_VOTE
from verify.statements import HAND_COUNT, IDENTICAL, REGISTER

from ..elections.halls import AGREE, NEXT, PREVIOUS, trustee
from ..elections.run_offs import ASSEMBLY, CHANGES, EARLIER, LATER
from .definition import _manifest
from .halls import _last, _without
from .registry import mutants

ADDED, DROPPED, MAJORITY, MEMBERS = CHANGES
PRESIDENT, SECRETARY, FEE, PANEL = ASSEMBLY["contests"]
PLAIN = {**SECRETARY, "options": PANEL["options"], "reopen": "grace"}


def _change(given, **keys):
    return _manifest(run_off_changes=[{**given, **keys}])


def _contests(secretary=SECRETARY, panel=PANEL):
    return _manifest(contests=[PRESIDENT, secretary, FEE, panel])


def _won(contest, option, run_off=b"\0"):
    return _last(lambda e: e.decision(RUN_OFF, contest, option, ["Won."], (1, 2), run_off=run_off))


def _states(subject, entry):
    return _last(lambda e: e.statement(trustee(2), subject, entry))


def _seen(count):
    return lambda c: c.put(NEXT_VOTE, 0, c.e.next_vote(NEXT, (1, 2), seen=count))


mutants("assembly", "manifest", {
    "reopening_with_two_ticks": _contests({**PLAIN, "max": 2}),
    "reopening_with_points": _contests({**PLAIN, "type": "score", "each_max": 1}),
    "reopening_two_seats_under_meek_with_no_further_places":
        _contests(panel={**PANEL, "rule": "meek", "seats": 2, "no_further_places": True}),
    "a_run_off_of_an_unknown_post": _manifest(run_off={"election": EARLIER.hex(), "posts": ["x"]}),
    "a_run_off_without_a_fingerprint": _manifest(run_off={"posts": ["president"]}),
    "a_run_off_that_names_its_earlier_vote_twice":
        _manifest(previous={**PREVIOUS, "run_off": {"vote": 1, "posts": ["president"]}}),
    "changes_without_a_run_off": _without("run_off"),
    "an_empty_list_of_changes": _manifest(run_off_changes=[]),
    "an_unknown_change": _change(MAJORITY, change="quorum"),
    "a_change_by_nobody": _change(MAJORITY, by=""),
    "a_change_to_another_post": _change(MAJORITY, post="secretary"),
    "a_change_with_a_key_of_another_kind": _change(MAJORITY, option="ada"),
    "an_added_candidate_who_does_not_stand": _change(ADDED, option="kurt"),
    "a_dropped_candidate_who_stands": _change(DROPPED, option="ada"),
    "a_change_of_no_members": _change(MEMBERS, added=0),
})
mutants("assembly", "blocks", {
    "reopening_with_one_tick": _contests(PLAIN),
    "a_run_off_without_changes": _without("run_off_changes"),
})
mutants("club", "manifest", {"changes_in_format_9": _manifest(run_off_changes=[MEMBERS])})
mutants("assembly", "phases", {
    "a_run_off_of_a_motion": _won(2, 1),
    "a_run_off_that_elects_reopening": _won(3, 2),
    "a_run_off_without_a_winner": _won(0, ALL),
    "a_run_off_of_the_whole_election": _won(ALL, ALL),
    "a_run_off_with_an_invalid_flag": _won(0, 1, b"\2" + LATER),
    "an_election_that_is_its_own_run_off": lambda c: _won(0, 1, b"\1" + c.e.m.id)(c),
    "a_next_vote_after_more_statements_than_there_are": _seen(10),
})
mutants("club", "phases", {"a_run_off_in_format_9": _won(0, 1)})
mutants("assembly", "reports", {
    "too_many_members_without_a_card": _states(REGISTER, (0, 5, 1_000_001)),
    "a_finding_after_more_decisions_than_there_are": _states(HAND_COUNT, (0, 5, AGREE, 2)),
    "a_finding_beyond_identical": _states(HAND_COUNT, (0, 5, IDENTICAL + 1, 0)),
})
mutants("club", "reports", {"identical_in_format_9": _states(HAND_COUNT, (0, 5, IDENTICAL))})
