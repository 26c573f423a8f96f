"""
Mutants of the manifest of format 3, and of the format number (protocol.md 1.3, A1; formats-files.md
2.11 to 2.13, 3.1). Each mutant edits a copy `c` of an election `e` from ../elections/, and names
the check that must fail (registry.py).
"""
from verify import group
from verify.manifest import canonical

from .. import provers
from ..election import signed_card
from .definition import _contest, _manifest
from .manifest_settings import _contest_without
from .registry import mutants


def _format(name, **changes):
    return _manifest(format=name, **changes)


def _bytes(make):
    """Gives the manifest a non-canonical encoding."""
    def change(c):
        c.manifest = make(canonical({**c.e.value, "format": "kalpis/v11/manifest"}))
    return change


def _future_title(json_text):
    """A manifest of an unknown format in which this text replaces the title."""
    return _bytes(lambda data: data.replace(b'"Hall"', json_text))


def _score(**changes):
    """Makes the first contest a score contest."""
    return _contest(0, type="score", each_max=2, max=2, **changes)


def _with_rule(needed, *without, **more):
    """Changes the first contest's outcome rule, and removes some of its keys."""
    def change(value):
        contests = [dict(x) for x in value["contests"]]
        contests[0].update(needed=needed, **more)
        contests[0] = {k: v for k, v in contests[0].items() if k not in without}
        return contests
    return _manifest(contests=change)


mutants("hall", "manifest", {   # "no word about": the key is missing; "reckoned": computed
    "no_word_about_the_order": _contest_without(1, "order"),
    "an_order_that_the_machine_draws": _contest(0, order="random"),
    "an_outcome_of_format_3_in_format_2": _format("kalpis/v2/manifest"),
    "five_sixths_are_needed": _contest(0, needed="five-sixths"),
    "half_of_nothing_is_needed": _contest_without(0, "needed_of"),
    "half_of_the_seats_is_needed": _contest(0, needed_of="seats"),
    "the_most_of_the_roll_are_needed": _contest(0, needed="most"),
    "votes_decide_and_nobody_need_choose": _contest(0, min=0),
    "half_of_the_points_is_needed": _score(),
    "no_word_about_the_seats": _contest_without(0, "seats"),
    "no_seats": _contest(0, seats=0),
    "more_seats_than_people": _contest(0, seats=4),
    "no_word_about_a_tie": _contest_without(0, "tie"),
    "a_tie_that_the_officer_ends": _contest(0, tie="officer"),
    "a_quorum_of_nobody": _contest(0, quorum=0),
    "a_quorum_above_all_rolls": _contest(0, quorum=1_000_001),
    "a_seat_where_no_outcome_is_reckoned": _contest(1, seats=1),
    "a_tie_where_no_outcome_is_reckoned": _contest(1, tie="lot"),
    "a_quorum_where_no_outcome_is_reckoned": _contest(1, quorum=1),
    "a_whole_where_no_outcome_is_reckoned": _contest(1, needed_of="roll"),
    "format_03": _format("kalpis/v03/manifest"),
    "format_0": _format("kalpis/v0/manifest"),
    "format_1000": _format("kalpis/v1000/manifest"),
    "a_format_without_a_number": _format("kalpis/v/manifest"),
    "a_format_of_somebody_else": _format("tower/v3/manifest"),
    "a_space_in_a_format_of_the_future": _bytes(lambda data: data.replace(b":", b": ", 1)),
    "a_fraction_in_a_format_of_the_future": _bytes(
        lambda data: data.replace(b'"finish_minutes":30', b'"finish_minutes":30.5')),
    "a_key_twice_in_a_format_of_the_future": _bytes(
        lambda data: data.replace(b'"engine"', b'"engine":"kalpis","engine"')),
    "a_lower_case_escape_in_an_unknown_format": _future_title(rb'"\u001b"'),
    "a_null_character_in_an_unknown_format": _future_title(rb'"\u0000"'),
    "a_lone_surrogate_in_an_unknown_format": _future_title(rb'"\ud800"'),
    "an_integer_beyond_64_bits_in_an_unknown_format": _future_title(b"%d" % 2**63),
})
mutants("borough", "manifest", {
    "a_manifest_of_format_2_that_says_3": _format("kalpis/v3/manifest"),
})
mutants("hall", "manifest", {
    "format_11": _format("kalpis/v11/manifest"),
    "a_line_feed_in_a_format_of_the_future": _bytes(
        lambda data: data.replace(b'"Hall"', b'"Ha\\nll"')),
    "an_upper_case_escape_in_an_unknown_format": _future_title(rb'"\u001B\\u001b"'),
    "the_extreme_integers_in_an_unknown_format": _future_title(b"[%d,-1,%d]" % (-2**63, 2**63 - 1)),
    "format_999": _format("kalpis/v999/manifest", contests=3),
    "a_type_of_contest_whatever_else_is_wrong": _contest(1, type="graded", order=3),
    "a_rule_of_counting_whatever_else_is_wrong": _contest(1, type="ranked", rule="meek", order=3),
}, verdict="cannot tell")


def _ranked(*without, **changes):
    """Makes the first contest rank up to two of three candidates (ranked.md §4)."""
    def change(value):
        first, *others = value["contests"]
        first = {k: first[k] for k in ("id", "title", "options", "too_small", "order")}
        first.update(type="ranked", rule="stv", count="heads", seats=1, ranks=2)
        first.update(changes)
        return [{k: v for k, v in first.items() if k not in without}, *others]
    return _manifest(contests=change)


mutants("hall", "manifest", {
    "a_ranked_contest_without_a_rule": _ranked("rule"),
    "a_rule_that_is_a_number": _ranked(rule=1),
    "ranks_for_everybody": _ranked(ranks=3),
    "a_comparison_in_which_not_all_can_be_named": _ranked(rule="schulze", ranks=1),
    "a_ranked_contest_without_ranks": _ranked("ranks"),
    "a_ranked_contest_without_seats": _ranked("seats"),
    "more_seats_than_people_in_order": _ranked(seats=4),
    "a_ranked_contest_that_says_when_it_is_blank": _ranked(blank=True),
    "a_ranked_contest_with_a_part_that_is_needed": _ranked(needed="most", tie="again"),
    "a_ranked_contest_with_both_counts": _ranked(count="both", weight_decimals=0),
    "more_orders_than_can_be_counted": _ranked(ranks=12, options=[
        {"id": f"p{i}", "name": {"en": f"P{i}"}} for i in range(13)]),
    "equal_places_where_each_is_given_once": _ranked(equal=True),
    "equality_that_is_a_word": _ranked(rule="schulze", equal="yes"),
    "one_person_in_order_and_free_places": _ranked(options=[
        {"id": f"p{i}", "name": {"en": f"P{i}"}, **({"spare": True} if i else {})}
        for i in range(3)]),
    "more_people_than_can_be_compared": _ranked(rule="borda", options=[
        {"id": f"p{i}", "name": {"en": f"P{i}"}} for i in range(17)]),
})
mutants("hall", "blocks", {                    # valid manifests, which the blocks no longer match
    "a_contest_that_puts_people_in_order": _ranked(),
    "a_contest_that_compares_people": _ranked(rule="schulze"),
})


def _deputys_key(**keys):
    """Puts the key of the officer's deputy on a trustee's card; `keys` chooses the fields."""
    def change(c):
        e = c.e
        t, deputy = e.trustees[1], e.officials["officer_deputy"].public
        card = signed_card({**t.card, **{k: make(deputy) for k, make in keys.items()}}, t.sign,
                           group.NAME)
        cards = [card if x["name"] == card["name"] else x for x in e.value["trustees"]]
        c.manifest = canonical({**e.value, "trustees": cards})
    return change


mutants("borough", "manifest", {
    "a_deputys_key_for_a_nodes_conversations": _deputys_key(curve_key=bytes.hex),
    "a_deputys_key_for_the_votes_of_cometbft": _deputys_key(
        cometbft_keys=lambda key: key.hex() + provers.Signer(provers.Chance(3)).public.hex()),
})
mutants("borough", "blocks", {                 # valid manifests, which the blocks no longer match
    "cometbft_and_no_keys_for_it": _manifest(engine="cometbft"),
})

# Valid manifests, which the blocks no longer match.
mutants("hall", "blocks", {
    "the_most_votes_are_enough": _with_rule("most", "needed_of", seats=3, quorum=1_000_000),
    "ballots_decide_and_nobody_need_choose": _contest(0, min=0, needed_of="ballots"),
    "the_most_points_are_enough": lambda c: _points(c),
})


def _points(c):   # makes the first contest a score contest that the most points win
    first = {k: v for k, v in c.e.value["contests"][0].items() if k != "needed_of"}
    first.update(type="score", each_max=2, max=2, needed="most")
    c.manifest = canonical({**c.e.value, "contests": [first, c.e.value["contests"][1]]})
