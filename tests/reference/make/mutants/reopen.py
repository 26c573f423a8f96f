"""Mutants of re-open nominations (outcomes.md 1.7; ranked.md 4.3; protocol.md 7.16)."""
from verify.notices import WITHDRAWAL
from verify.rules import NOTICE

from ..elections.seats import CAP
from .registry import mutants
from .seats import BORDA, BUDGET, LISTS, MEEK, POLL, SPARE, STV, VOTES, _only

ENDS = {"reopen": "grace", "no_further_places": True}

mutants("foundation", "manifest", {
    "reopening_by_an_unknown_option": _only(STV, reopen="none"),
    "reopening_by_an_index": _only(STV, reopen=2),
    "reopening_by_a_placeholder": _only(STV, reopen="grace", options=SPARE),
    "reopening_within_a_category": _only(STV, reopen="ada", categories=[CAP]),
    "reopening_without_a_candidate": _only(VOTES, reopen="ada", options=SPARE[:1]),
    "reopening_without_an_outcome": _only(POLL, reopen="grace"),
    "reopening_a_budget": _only(BUDGET, reopen="grace"),
    "reopening_party_lists": _only(LISTS, reopen="grace"),
    "reopening_two_seats_under_meek": _only(MEEK, reopen="grace", seats=2),
})
mutants("foundation", "blocks", {
    "reopening_one_seat_under_meek": _only(MEEK, reopen="grace", categories=[CAP]),
    "reopening_beside_a_placeholder": _only(VOTES, reopen="alan", options=SPARE[1:]),
})
mutants("foundation", "phases", {
    "a_withdrawal_of_reopen_nominations": lambda c: c.put(
        NOTICE, 0, c.e.opened.notice(WITHDRAWAL, 3, 2, ["It is withdrawn."], (1, 2))),
})
mutants("guild", "manifest", {
    "no_further_places_that_is_false": _only(STV, 7, reopen="grace", no_further_places=False),
    "no_further_places_that_is_1": _only(STV, 7, reopen="grace", no_further_places=1),
    "no_further_places_without_reopening": _only(STV, 7, no_further_places=True),
    "no_further_places_with_a_cap": _only(STV, 7, **ENDS, categories=[CAP]),
    "no_further_places_under_borda": _only(BORDA, 7, **ENDS),
    "no_further_places_without_a_ranking": _only(VOTES, 7, **ENDS),
    "reopening_two_seats_under_meek_in_format_7": _only(MEEK, 7, reopen="grace", seats=2),
})
