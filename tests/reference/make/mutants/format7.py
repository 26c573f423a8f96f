"""
Refusals for the keys of format 7, and the nearest cases that are still valid.  Under "blocks" the
manifest is valid, but is another election's.
"""
from ..scenarios import _named
from ..scenarios6 import CAP
from ..scenarios7 import PICTURE, PICTURED
from .definition import _manifest
from .format6 import BORDA, MEEK, POLL, SPARE, STV, VOTES, _only
from .registry import mutants

ENDS = {"reopen": "grace", "no_further_places": True}

# formats-files.md 2.13
ADDITIONS = {
    "no_further_places": {**STV, **ENDS},
    "no_further_places_for_two_seats_under_meek": {**MEEK, **ENDS, "seats": 2},
    "pictures_in_a_ranking": {**STV, "options": PICTURED},
    "one_picture_beside_a_placeholder": {**POLL, "options": [PICTURED[0], *SPARE[1:]]},
}
mutants("foundation", "manifest", {f"{k}_in_format_6": _only(v) for k, v in ADDITIONS.items()})
mutants("foundation", "manifest", {"a_logo_in_format_6": _manifest(logo=PICTURE)})
mutants("guild", "blocks", {f"{k}_in_format_7": _only(v, 7) for k, v in ADDITIONS.items()})

# ranked.md 4.3
mutants("guild", "manifest", {
    "no_further_places_that_is_false": _only(STV, 7, reopen="grace", no_further_places=False),
    "no_further_places_that_is_1": _only(STV, 7, reopen="grace", no_further_places=1),
    "no_further_places_without_reopening": _only(STV, 7, no_further_places=True),
    "no_further_places_with_a_cap": _only(STV, 7, **ENDS, categories=[CAP]),
    "no_further_places_under_borda": _only(BORDA, 7, **ENDS),
    "no_further_places_without_a_ranking": _only(VOTES, 7, **ENDS),
    "reopening_two_seats_under_meek_in_format_7": _only(MEEK, 7, reopen="grace", seats=2),
})

# formats-files.md 2.15
mutants("guild", "manifest", {
    "a_short_logo": _manifest(logo=PICTURE[2:]),
    "a_logo_in_upper_case": _manifest(logo=PICTURE.upper()),
    "a_long_picture": _only(POLL, 7, options=[_named("ada", picture=PICTURE + "00")]),
    "a_picture_that_is_a_number": _only(POLL, 7, options=[_named("ada", picture=1)]),
    "a_picture_of_a_contest": _only(POLL, 7, picture=PICTURE),
    "a_picture_of_a_placeholder": _only(
        POLL, 7, options=[SPARE[0], {**SPARE[2], "picture": PICTURE}]),
})
