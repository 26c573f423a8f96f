"""Mutants of format 9: the keys of a hall, statements, and the next vote (hall.md)."""
from verify.notices import ALL
from verify.reports import KIOSK, NODE, OFFICER
from verify.rules import CLOSE, DECISION, END, NEXT_VOTE, OPEN, RESULT, STATEMENT
from verify.statements import HAND_COUNT, REGISTER

from ..chain import Draft
from ..editing import copy_of
from ..election import signed_card
from ..elections.base import CLOSES, begin
from ..elections.gateways import ONLINE
from ..elections.halls import (AGREE, BEFORE, CLUB, FIRST, KEEPER, NEXT, NORTH, OFFICE, PREVIOUS,
                               SOUTH, club_voting, trustee)
from ..elections.polling_day import OTHER
from .definition import _manifest
from .registry import mutant, mutants

# --- §1


def _without(*keys, **changes):
    def change(c):
        c.e = c.e.moment()
        c.e.value = {k: v for k, v in c.e.value.items() if k not in keys}
        _manifest(**changes)(c)
    return change


def _officials(numbers):
    return _manifest(hall={"officials": numbers})


def _namesake(office, officials):
    """This official has the name of trustee 2."""
    def change(c):
        card = signed_card({**c.e.value[office], "name": "Trustee 2"}, c.e.officials[office])
        _manifest(hall={"officials": officials}, **{office: card})(c)
    return change


def _previous(*without, **changes):
    return _manifest(previous={k: v for k, v in {**PREVIOUS, **changes}.items()
                               if k not in without})


def _run_off(vote=1, posts=("chair",), **more):
    return _previous(run_off={"vote": vote, "posts": list(posts), **more})


FORMAT_8 = "kalpis/v8/manifest"
mutants("club", "manifest", {
    # 1.1
    "a_hall_in_format_8": _without("paper_record", "previous", format=FORMAT_8),
    "a_paper_record_in_format_8": _without("hall", "previous", format=FORMAT_8),
    "previous_votes_in_format_8": _without("hall", "paper_record", format=FORMAT_8),
    # 1.2
    "a_hall_with_remote_voting": _manifest(remote=ONLINE["remote"]),
    "a_hall_with_postal_ballots":
        _manifest(card_changes={**CLUB["card_changes"], "paper": 1}, members_close=CLOSES),
    "a_hall_that_is_true": _manifest(hall=True),
    "a_hall_without_officials": _manifest(hall={}),
    "a_hall_with_another_key": _manifest(hall={"officials": [], "seats": 80}),
    "officials_that_are_no_list": _officials(1),
    "an_official_who_is_trustee_0": _officials([0]),
    "an_official_beyond_the_trustees": _officials([5]),
    "an_official_who_is_true": _officials([True]),
    "an_official_twice": _officials([1, 1]),
    "officials_in_descending_order": _officials([2, 1]),
    # 1.3
    "an_officer_who_is_an_unlisted_trustee": _namesake("officer", [1]),
    "a_registrar_who_is_an_unlisted_trustee": _namesake("registrar", [1]),
    "a_deputy_who_is_an_unlisted_trustee": _namesake("officer_deputy", [1]),
    # 1.4
    "a_paper_record_that_is_false": _manifest(paper_record=False),
    "a_paper_record_without_a_hall": _without("hall", "previous"),
    "a_paper_record_with_revoting": _manifest(revote="last"),
    "a_paper_record_with_weights": _manifest(weights_reveal="accepted"),
    # 1.5
    "previous_votes_without_a_hall": _without("hall", "paper_record"),
    "previous_votes_without_a_draft": _previous("draft"),
    "previous_votes_with_another_key": _previous(evening=1),
    "vote_number_1_with_previous_votes": _previous("run_off", number=1),
    "vote_number_100": _previous(number=100),
    "draft_0": _previous(draft=0),
    "draft_65536": _previous(draft=65536),
    "a_first_fingerprint_that_is_short": _previous(first=FIRST.hex()[2:]),
    "a_second_vote_after_two_others": _previous(number=2),
    "a_third_vote_right_after_the_first": _previous(before=FIRST.hex()),
    # 1.6
    "a_run_off_of_vote_0": _run_off(0),
    "a_run_off_of_itself": _run_off(3),
    "a_run_off_without_posts": _run_off(posts=()),
    "a_run_off_with_another_key": _run_off(seats=1),
    "a_run_off_of_an_unknown_post": _run_off(posts=("mayor",)),
    "a_run_off_of_one_post_twice": _run_off(posts=("chair", "chair")),
    "a_run_off_with_its_posts_in_another_order": _run_off(posts=("auditors", "chair")),
})
mutants("club", "blocks", {
    "format_9_without_a_hall": _without("hall", "paper_record", "previous"),
    "a_hall_with_revoting_and_weights":
        _without("paper_record", revote="last", weights_reveal="accepted"),
    "a_hall_where_no_trustee_is_an_official": _officials([]),
    "a_hall_where_every_trustee_is_an_official": _officials([1, 2, 3, 4]),
    "an_officer_who_is_a_listed_trustee": _namesake("officer", [2]),
    "the_last_draft_of_the_last_vote": _previous(number=99, draft=65535),
    "a_second_vote": _previous("run_off", number=2, before=FIRST.hex()),
    "a_run_off_of_the_vote_before": _run_off(2),
})


def _asked_for(fingerprint):
    return lambda c: setattr(c, "fingerprint", fingerprint)


# 5.5
mutants("club", "fingerprint", {"the_fingerprint_of_the_first_vote": _asked_for(FIRST)},
        verdict="cannot tell")
mutants("club", "fingerprint", {"the_fingerprint_of_the_vote_before": _asked_for(BEFORE)})

# --- §2


def _append(c, *items):
    """Each item in a new block at the end."""
    for item in items:
        c.drafts.append(Draft(c.drafts[-1].view + 1, c.drafts[-1].time, [item]))


def _last(make):
    return lambda c: _append(c, make(c.e))


def _become(c, e):
    vars(c).update(vars(copy_of(e)))


def _first_without_a_hall(make):
    def change(c):
        keys = {k: v for k, v in CLUB.items() if k not in ("hall", "paper_record", "previous")}
        _become(c, begin(keys, c.e.seed, deputies=("officer_deputy",)))
        _append(c, make(c.e))
    return change


def _register(e):
    return e.statement(OFFICE, REGISTER, (0, 1), number=1)


def _next(e):
    return e.next_vote(NEXT, (1, 2))


mutants("union", "blocks", {
    "a_statement_in_format_8": _last(_register),
    "a_next_vote_in_format_8": _last(_next),
})
mutants("club", "blocks", {
    "a_statement_without_a_hall": _first_without_a_hall(_register),
    "a_next_vote_without_a_hall": _first_without_a_hall(_next),
    "a_mix_step_in_a_hall_without_a_mixed_contest": _last(lambda e: bytes([28, 0])),
    "a_transaction_of_type_31": _last(lambda e: bytes([31, 0])),
})


def _with_y(make):
    """2.2: the signatures cover the election's key."""
    def change(c):
        e = c.e.moment()
        e.y_in = lambda kind: e.state.y
        _append(c, make(e))
    return change


# --- §3

def _states(*entries, by=trustee(3), subject=REGISTER, **other):
    return _last(lambda e: e.statement(by, subject, *entries, **other))


def _finds(*entries):
    return _states(*entries, subject=HAND_COUNT)


def _signed_by(signer, by):
    return _last(lambda e: e.statement(by, REGISTER, (NORTH, 3), signer=signer(e)))


def _in_a_row(count):
    return lambda c: _append(c, *(c.e.statement(trustee(3), REGISTER, (NORTH, n), number=n)
                                  for n in range(1, count + 1)))


def _after(kind, subject, entry):
    return lambda c: c.block_after(kind, 0, c.e.statement(trustee(3), subject, entry))


def _cancelled(*then, successor=None):
    """The election is cancelled while the polls are open, and these transactions follow."""
    def change(c):
        e = club_voting(c.e.seed)
        e.block(e.cancel(["The hall is flooded."], (1, 2), successor))
        _become(c, e)
        _append(c, *(make(e) for make in then))
    return change


mutants("club", "reports", {
    "a_statement_that_names_the_joint_key":
        _with_y(lambda e: e.statement(trustee(3), REGISTER, (NORTH, 3))),
    "a_statement_with_a_byte_left_over":
        _last(lambda e: e.statement(trustee(3), REGISTER, (NORTH, 3)) + b"\0"),
    "a_statement_beside_the_close":
        lambda c: c.beside(CLOSE, 0, c.e.statement(trustee(3), REGISTER, (NORTH, 3))),
    # 3.1
    "a_statement_with_the_signature_of_another": _signed_by(lambda e: e.reporter(KEEPER), OFFICE),
    "a_statement_by_a_deputy": _signed_by(lambda e: e.officials["officer_deputy"], OFFICE),
    "a_statement_by_a_second_officer": _signed_by(lambda e: e.reporter(OFFICE), (OFFICER, 1)),
    "a_statement_by_a_fifth_trustee": _signed_by(lambda e: e.reporter(OFFICE), trustee(5)),
    "a_statement_by_a_node": _states((NORTH, 3), by=(NODE, 0)),
    "a_statement_by_a_kiosk": _states((NORTH, 3), by=(KIOSK, 0)),
    # 3.2
    "a_statement_with_number_0": _states((NORTH, 3), number=0),
    "a_first_statement_with_number_2": _states((NORTH, 3), number=2),
    "a_statement_twice": lambda c: _append(c, c.tx(STATEMENT)),
    "a_first_hand_count_that_begins_its_own_numbers":
        _states((0, 5, AGREE), by=OFFICE, subject=HAND_COUNT, number=1),
    "17_statements_by_one": _in_a_row(17),
    # 3.3
    "a_statement_about_subject_0": _states((NORTH, 3), subject=0),
    "a_statement_about_subject_3": _states((NORTH, 3), subject=3),
    "an_empty_statement": _states(),
    "a_district_twice": _states((NORTH, 3), (NORTH, 3)),
    "districts_in_descending_order": _states((SOUTH, 1), (NORTH, 3)),
    "1000001_signatures": _states((NORTH, 1_000_001)),
    "1000001_papers": _finds((0, 1_000_001, AGREE)),
    # 3.4
    "a_register_while_the_polls_are_open": _after(OPEN, REGISTER, (NORTH, 3)),
    "a_register_after_a_cancellation":
        _cancelled(lambda e: e.statement(OFFICE, REGISTER, (NORTH, 3))),
    "the_register_of_a_unit_that_is_no_district": _states((0, 5)),
    "the_register_of_no_unit": _states((4, 0)),
    # 3.5
    "a_hand_count_before_the_result": _after(END, HAND_COUNT, (0, 5, AGREE)),
    "a_hand_count_of_an_uncontested_post": _finds((3, 0, AGREE)),
    "finding_0": _finds((0, 5, 0)),
    "finding_5": _finds((0, 5, 5)),
})
mutants("society", "reports", {"a_hand_count_without_a_paper_record": _finds((0, 2, AGREE))})
mutants("club", None, {
    "16_statements_by_one": _in_a_row(16),
    "no_signatures_and_a_million": _states((NORTH, 0), (SOUTH, 1_000_000)),
    "a_report_after_statements_begins_with_number_0":
        _last(lambda e: e.moment().tell(OFFICE, None, 0, "It rained.")),
}, verdict="yes")

# --- §5


def _instead(make):
    """Replaces the next-vote, and drops what follows it."""
    def change(c):
        del c.drafts[c.drafts.index(c.place(NEXT_VOTE)[0]):]
        _append(c, make(c.e))
    return change


def _names(successor=NEXT, by=(1, 2), **other):
    return _instead(lambda e: e.next_vote(successor or e.id, by, **other))


@mutant("club", "phases")
def a_next_vote_before_the_result(c):
    end = c.e.drafts[c.drafts.index(c.place(END)[0])]
    c.block_before(RESULT, 0, c.e.next_vote(NEXT, (1, 2), anchor=end.id))


@mutant("club", "phases")
def a_next_vote_without_the_officer(c):
    e = c.e.moment()
    e.officials = {**e.officials, "officer": e.officials["registrar"]}
    _instead(lambda _: e.next_vote(NEXT, (1, 2)))(c)


mutants("club", "phases", {
    # 5.1
    "a_next_vote_by_one_trustee": _names(by=(1,)),
    "a_next_vote_by_one_who_is_excluded": _names(by=(1, 4)),
    "a_next_vote_with_another_anchor": _names(anchor=bytes(32)),
    "a_next_vote_with_a_byte_left_over": _instead(lambda e: _next(e) + b"\0"),
    # 5.2
    "a_vote_that_follows_itself": _names(None),
    "a_next_vote_that_contradicts_the_cancellation": _cancelled(_next, successor=BEFORE),
    # 5.3
    "two_next_votes": _last(lambda e: e.next_vote(BEFORE, (1, 2))),
    "one_next_vote_twice": _last(_next),
    # 2.3
    "a_decision_that_counts_the_next_vote": lambda c: c.put(DECISION, 0, c.e.decision(
        OTHER, ALL, ALL, ["It is so."], (1, 2), number=2)),
})
mutants("society", "phases", {"a_next_vote_that_names_the_joint_key": _with_y(_next)})
mutants("society", None, {"a_next_vote_after_a_mix": _last(_next)}, verdict="yes")
mutants("club", None, {
    "a_next_vote_after_a_cancellation": _cancelled(_next),
    "a_next_vote_that_the_cancellation_named": _cancelled(_next, successor=NEXT),
}, verdict="yes")
