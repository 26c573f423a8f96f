"""
Mutants of the manifest of format 2 (protocol.md 1.3, formats-files.md §2). Each mutant edits a copy
`c` of an election `e` from ../elections/, and names the check that must fail (registry.py).
"""
from verify.manifest import canonical

from ..election import signed_card
from .definition import _contest, _manifest
from .registry import mutants


def _without(*keys):   # removes these keys from the manifest
    def change(c):
        c.manifest = canonical({k: v for k, v in c.e.value.items() if k not in keys})
    return change


def _changes(**changes):   # sets the limits on card changes, by reason
    return _manifest(card_changes=lambda v: {**v["card_changes"], **changes})


def _contest_without(number, key):
    def change(c):
        contests = [dict(x) for x in c.e.value["contests"]]
        del contests[number][key]
        c.manifest = canonical({**c.e.value, "contests": contests})
    return change


def _deputy(**changes):
    """Replaces the public-key card of the officer's deputy."""
    def change(c):
        e = c.e
        card = signed_card({**e.value["officer_deputy"], **changes}, e.officials["officer_deputy"])
        c.manifest = canonical({**e.value, "officer_deputy": card})
    return change


def _many_units(count, options=128):
    """One contest, counted with and without weights, in this many units."""
    def change(c):
        first = c.e.value["contests"][0]
        contest = {**first, "count": "both", "weight_decimals": 0, "blank": False, "options": [
            {"id": f"o{i}", "name": {"en": f"O{i}"}} for i in range(options)]}
        units = [{"id": f"u{i}", "name": {"en": f"U{i}"}, **({"merge_into": "u0"} if i else {})}
                 for i in range(count)]
        styles = [{"id": u["id"], "unit": u["id"], "contests": ["mayor"]} for u in units]
        c.manifest = canonical({**c.e.value, "contests": [contest], "units": units,
                                "styles": styles})
    return change


mutants("borough", "manifest", {   # "no word about": the key is missing
    "no_word_about_the_archives_days": _without("archive_days"),
    "no_word_about_finishing": _without("finish_minutes"),
    "a_hundred_years_and_a_day": _manifest(archive_days=36_501),
    "an_archive_for_nobody": _manifest(archive_readers="nobody"),
    "ten_thousand_and_one_lost_cards": _changes(lost=10_001),
    "cards_changed_for_another_reason": _changes(stolen=1),
    "cards_changed_by_a_text": _manifest(card_changes="100"),
    "a_day_and_a_minute_to_finish": _manifest(finish_minutes=1441),
    "polls_that_close_when_they_open": _manifest(closes=lambda v: v["opens"]),
    "polls_that_close_at_no_time": _manifest(closes=0),
    "polls_that_close_after_the_last_minute": _manifest(closes=2**32),
    "a_ceremony_that_waits_59_minutes": _manifest(dkg_min_minutes=59),
    "an_engine_that_is_a_number": _manifest(engine=1),
    "a_format_that_is_a_number": _manifest(format=2),
    "something_else_is_counted": _contest(0, count="votes"),
    "nothing_is_counted": _contest_without(0, "count"),
    "decimals_of_heads": _contest(0, weight_decimals=0),
    "a_name_for_the_weight_of_heads": _contest(0, weight_name={"en": "share"}),
    "no_decimals_of_weights": _contest_without(1, "weight_decimals"),
    "seven_decimals": _contest(1, weight_decimals=7),
    "a_weight_named_in_another_language": _contest(1, weight_name={"fr": "part"}),
    "small_contests_are_dropped": _contest(0, too_small="drop"),
    "a_hundred_and_one_points": _contest(1, each_max=101, max=202),
    "weights_are_counted_and_refused": _manifest(weights_reveal="refused"),
    "a_contest_with_two_roots": _manifest(units=lambda v: [
        {k: x for k, x in u.items() if k != "merge_into" or u["id"] != "west"}
        for u in v["units"]]),
    "a_deputy_with_another_role": _deputy(role="registrar"),
    "a_deputy_who_is_the_officer": _manifest(officer_deputy=lambda v: v["officer"]),
    "more_sums_than_can_be_opened_because_both_are_counted": _many_units(65),
    "a_manifest_of_format_1_that_says_2": _without("engine"),
})

# Unknown values make the verdict "cannot tell", not "no".
mutants("borough", "manifest", {
    "a_format_of_the_future": _manifest(format="kalpis/v11/manifest", colour="red"),
    "an_engine_of_the_future": _manifest(engine="tower", publish_min=0),
    "a_contest_of_the_future": _contest(1, type="ranked", depth=3),
    "a_format_of_the_future_and_nothing_else": _manifest(format="kalpis/v11/manifest"),
}, verdict="cannot tell")

# Valid manifests at the limit. The blocks then fail, because they belong to another election.
mutants("borough", "blocks", {
    "a_hundred_points": _contest(1, each_max=100, max=200),
    "as_many_sums_as_can_be_opened": _many_units(64),
    "polls_that_close_and_never_open": _without("opens"),
    "a_ceremony_that_waits_an_hour": _manifest(dkg_min_minutes=60, finish_minutes=1440),
    "six_decimals": _contest(1, weight_decimals=6),
})
