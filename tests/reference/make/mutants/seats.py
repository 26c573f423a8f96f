"""Mutants of a contest's seats and caps (formats-files.md 2.11, 2.13; ranked.md 2.1)."""
from ..elections.base import _one_of, _ranked
from ..elections.seats import CAP
from ..scenarios import _named
from .definition import _manifest
from .registry import mutants

STV, MEEK, BORDA = (_ranked("board", rule, 2) for rule in ("stv", "meek", "borda"))
POLL = _one_of("board", ["ada", "alan", "grace"], order="fixed")
VOTES = {**POLL, "needed": "most", "seats": 1, "tie": "again"}
BUDGET = {**VOTES, "budget": {"amount": 9, "overrun": "skip", "unit": {"en": "EUR"}},
          "options": [_named("ada", cost=1), _named("grace", cost=2)]}
LISTS = {**VOTES, "apportion": {"method": "hare", "threshold": 0}}
SPARE = [_named("ada"), _named("alan"), _named("grace", spare=True)]


def _only(contest, number=6, **changes):
    return _manifest(format=f"kalpis/v{number}/manifest", contests=[{**contest, **changes}],
                     styles=[{"id": "all", "unit": "all", "contests": ["board"]}])


mutants("foundation", "manifest", {
    "41_ranked_seats": _only(STV, seats=41),
    "129_seats": _only(VOTES, seats=129),
    "more_seats_than_projects": _only(BUDGET, seats=3),
    "as_many_choices_as_vacant_seats": _only(VOTES, seats=4, max=4),
    "a_minimum_under_meek": _only(MEEK, categories=[{**CAP, "min": 1}]),
    "equal_ranks_under_meek": _only(MEEK, equal=True),
    "a_cap_under_stv_with_a_placeholder": _only(STV, categories=[CAP], options=SPARE),
})
mutants("foundation", "blocks", {
    "a_budget_in_format_6": _only(BUDGET),
    "1000_seats_for_lists_in_format_6": _only(LISTS, seats=1000),
    "a_minimum_of_0_under_meek": _only(MEEK, categories=[{**CAP, "min": 0}]),
})
