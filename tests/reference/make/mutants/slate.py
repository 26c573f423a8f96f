"""Mutants of a slate's keys, and of what names an uncontested post (slate.md §1)."""
from verify.notices import ALL, WITHDRAWAL
from verify.rules import DECISION, OPEN

from ..elections.polling_day import DECLINED
from ..elections.seats import PICTURE
from ..elections.slate import ADA, ALAN, AUDITORS, TREASURER
from ..scenarios import _named
from .definition import _manifest
from .registry import mutants
from .seats import BUDGET, LISTS, POLL, STV, VOTES, _only

CARDS = {**VOTES, "needed": "half", "needed_of": "cards"}


def _post(*without, **changes):
    """Changes the Treasurer's post."""
    return _manifest(uncontested=[{k: v for k, v in {**TREASURER, **changes}.items()
                                   if k not in without}])


def _vacant_posts(count):
    return _manifest(uncontested=[{**AUDITORS, "id": f"p{i}"} for i in range(count)])


def _alone(contest, number=8, **keys):
    """A manifest with this contest, and only these keys of a slate."""
    def change(c):
        c.e = c.e.moment()
        c.e.value = {k: v for k, v in c.e.value.items() if k not in ("uncontested", "if_declined")}
        c.e.value.update(keys)
        _only(contest, number)(c)
    return change


def _with_person(contest, option=0):
    return _alone({**contest, "options": [{**o, "person": "ada"} if i == option else o
                                          for i, o in enumerate(contest["options"])]})


def _decline(contest, option):
    return lambda c: c.put(
        DECISION, 0, c.e.decision(DECLINED, contest, option, ["No."], (1, 2), number=1))


mutants("union", "manifest", {
    "an_uncontested_post_in_format_7": _alone(VOTES, 7, uncontested=[AUDITORS]),
    "counting_again_in_format_7": _alone(VOTES, 7, if_declined="count-again"),
    "a_person_in_format_7": _alone({**VOTES, "options": [ADA, ALAN]}, 7),
    # 1.1, 1.2
    "an_empty_list_of_uncontested_posts": _vacant_posts(0),
    "65_contests_and_posts": _vacant_posts(62),
    "two_uncontested_posts_with_one_id": _manifest(uncontested=[AUDITORS, AUDITORS]),
    "an_uncontested_post_with_the_id_of_a_contest": _post(id="panel"),
    "an_uncontested_post_without_a_title": _post("title"),
    "an_uncontested_post_without_options": _post("options"),
    "an_uncontested_post_without_seats": _post("seats"),
    "an_uncontested_post_of_0_seats": _post(seats=0, options=[]),
    "an_uncontested_post_of_129_seats": _post(seats=129),
    "an_uncontested_post_with_a_rule": _post(needed="most"),
    "an_uncontested_post_with_a_bad_link": _post(link="http://example.org"),
    "more_unopposed_candidates_than_seats": _post(options=[ADA, ALAN]),
    "two_unopposed_candidates_with_one_id": _post(seats=2, options=[ADA, _named("ada")]),
    "an_unopposed_placeholder": _post(options=[_named("ada", spare=True)]),
    "an_unopposed_candidate_with_a_picture": _post(options=[_named("ada", picture=PICTURE)]),
    "a_post_before_an_unknown_contest": _post(before="board"),
    "a_post_before_an_uncontested_one":
        _manifest(uncontested=[{**TREASURER, "before": "auditors"}, AUDITORS]),
    # 1.3
    "a_person_who_is_no_id": _post(options=[_named("ada", person="Ada L")]),
    "a_person_twice_in_an_uncontested_post": _post(seats=2, options=[ADA, {**ADA, "id": "a"}]),
    "a_person_twice_in_a_contest": _alone({**VOTES, "options": [ADA, {**ADA, "id": "a"}]}),
    "a_placeholder_who_is_a_person": _alone({**VOTES, "options": [ADA, {**ALAN, "spare": True}]}),
    "a_person_who_reopens_nominations": _with_person({**STV, "reopen": "grace"}, 2),
    "a_person_in_a_contest_without_an_outcome": _with_person(POLL),
    "a_person_in_a_budget": _with_person(BUDGET),
    "a_person_among_party_lists": _with_person(LISTS),
    "a_person_who_needs_a_majority_of_cards": _with_person(CARDS),
    # 1.4
    "an_unknown_rule_for_declines": _manifest(if_declined="vacant"),
    "counting_party_lists_again": _alone(LISTS, if_declined="count-again"),
    "counting_a_majority_of_cards_again": _alone(CARDS, if_declined="count-again"),
})
mutants("union", "blocks", {
    "64_contests_and_posts": _vacant_posts(61),
    "an_uncontested_post_of_128_seats": _post(seats=128),
    "an_uncontested_post_with_details": _post(
        link="https://example.org", options=[{**ADA, "description": {"en": "a\nb"}}]),
    "a_person_who_stands_once": _with_person(VOTES),
    "a_majority_of_cards_in_format_8": _alone(CARDS),
    "counting_again_beside_a_budget": _alone(BUDGET, if_declined="count-again"),
})
mutants("union", "phases", {
    "a_notice_about_an_uncontested_post": lambda c: c.block_after(
        OPEN, 0, c.e.opened.notice(WITHDRAWAL, 3, 0, ["Emmy has withdrawn."], (1, 2))),
    "a_decision_after_the_last_post": _decline(5, ALL),
    "a_decision_about_nobody_in_a_vacant_post": _decline(4, 0),
})
mutants("union", None, {"an_unopposed_candidate_who_declines": _decline(3, 0)}, verdict="yes")
