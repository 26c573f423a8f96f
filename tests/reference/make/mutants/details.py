"""
Mutants of long texts, claims and pictures (formats-files.md 1.7, 2.15, 2.16; outcomes.md 9.1).
"""
from ..elections.paper_and_quorums import POSTAL
from ..elections.seats import PICTURE
from ..scenarios import _named
from .definition import _contest, _manifest
from .registry import mutants
from .seats import POLL, SPARE, _only


def _described(text):
    return _manifest(description={"en": text})


def _statement(text):   # sets an option's description
    return _contest(0, options=[_named("yes", description={"en": text}), _named("no")])


mutants("postal", "manifest", {
    "a_long_text_of_32001_bytes": _described("é\n" * 10_667),
    "an_empty_long_text": _described(""),
    "a_long_text_with_a_tab": _described("a\tb"),
    "a_long_text_with_a_carriage_return": _statement("a\r\nb"),
    "a_long_text_that_reverses_direction": _described("a\n\u202eb"),
    "a_long_text_that_is_not_normalised": _described("a\ne\u0301"),
    "an_accent_that_composes_across_600_marks": _described("e" + "\u0316" * 600 + "\u0301"),
    "a_mark_out_of_order_after_511_others": _described("x" + "\u0301" * 511 + "\u0316"),
    "a_long_text_in_another_language": _manifest(description={"fr": "a"}),
    "a_title_of_two_lines": _manifest(title={"en": "a\nb"}),
    "a_link_for_the_election": _manifest(link="https://example.org"),
    "a_localised_organisation": _manifest(organisation={"en": "Club"}),
    "an_operator_of_two_lines": _manifest(operator="a\nb"),
    "an_unknown_reader_of_the_list": _manifest(voted_list="anybody"),
    "an_announcement_at_the_close": _manifest(announce_by=POSTAL["closes"]),
    "an_announcement_after_30_days": _manifest(announce_by=POSTAL["closes"] + 43_201),
})
mutants("postal", "blocks", {
    "a_long_text_of_32000_bytes": _described("é\n" * 10_666 + "é"),
    "an_accent_that_600_marks_block": _described("e\u0305" + "\u0301" * 600),
    "a_long_text_of_600_hangul_vowels": _described("\u1161" * 600),
    "a_long_text_of_one_line_feed": _described("\n"),
    "an_announcement_after_just_30_days": _manifest(announce_by=POSTAL["closes"] + 43_200),
})
mutants("choir", "manifest", {
    "an_announcement_without_a_closing_time": _manifest(format=POSTAL["format"], announce_by=1),
})
mutants("guild", "manifest", {
    "a_short_logo": _manifest(logo=PICTURE[2:]),
    "a_logo_in_upper_case": _manifest(logo=PICTURE.upper()),
    "a_long_picture": _only(POLL, 7, options=[_named("ada", picture=PICTURE + "00")]),
    "a_picture_that_is_a_number": _only(POLL, 7, options=[_named("ada", picture=1)]),
    "a_picture_of_a_contest": _only(POLL, 7, picture=PICTURE),
    "a_picture_of_a_placeholder": _only(
        POLL, 7, options=[SPARE[0], {**SPARE[2], "picture": PICTURE}]),
})
