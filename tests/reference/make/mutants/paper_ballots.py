"""
Mutants of paper ballots, removals and the members' deadline (protocol.md 7.24 to 7.27).
"""
from verify.rules import BALLOT, CARD_CHANGE, CLOSING, EXTEND

from ..elections.base import CLOSES, DEADLINE, FINISH, START
from ..elections.paper_and_quorums import POSTAL, VOTE
from ..parties import LOST, PAPER, REMOVED
from .card_changes import _first
from .definition import _manifest
from .incident_reports import _with_evidence   # its first argument: the offence proved, or None
from .manifest_settings import _changes, _without
from .registry import mutant, mutants


def _then(make):
    """One more block, after the extensions."""
    return lambda c: c.block_after(EXTEND, 1, make(c.e.changed.moment()))


def _listed_ballot(c):
    """The voter gil's ballot arrives after the grace period, and the kiosk's report lists it."""
    ballot = c.place(BALLOT, 1)[0].items.pop()
    c.put(CLOSING, 0, c.e.closing(0, 4, 0, 0, waiting=[c.e.last_tracker], by=(1, 2)))
    c.beside(CLOSING, 0, ballot)
    for later in c.drafts[c.drafts.index(c.place(CLOSING)[0]):]:
        later.time += FINISH


mutants("postal", "manifest", {
    "a_limit_of_10001_papers": _changes(paper=10_001),
    "a_limit_of_10001_removals": _changes(removed=10_001),
    "paper_without_a_deadline": _without("members_close"),
    "a_deadline_without_paper": _changes(paper=0),
    "paper_without_a_closing_time": _without("closes", "announce_by"),
    "paper_with_revotes": _manifest(revote="last"),
    "paper_with_weights": _manifest(weights_reveal="accepted"),
    "a_deadline_at_the_opening": _manifest(members_close=START),
    "a_deadline_after_the_close": _manifest(members_close=POSTAL["closes"] + 1),
})
mutants("postal", "blocks", {
    "limits_of_10000_papers_and_removals": _changes(paper=10_000, removed=10_000),
    "a_deadline_at_the_close": _manifest(members_close=POSTAL["closes"]),
})
mutants("postal", "roll", {
    "a_paper_for_a_vacant_place": _first(lambda e: e.joined(
        e.change("ann", PAPER), e.change("bob", PAPER, old=min(e.m.vacant_keys)))),
    "one_paper_too_many": _then(lambda e: e.changes(PAPER, "dot", "hal", "ida")),
    "one_removal_too_many": _then(lambda e: e.changes(REMOVED, "hal", "ida")),
    "a_paper_of_a_member_who_has_voted": _then(lambda e: e.changes(PAPER, "ann", "ida")),
    "the_removal_of_a_member_who_has_voted": _then(lambda e: e.changes(REMOVED, "ann")),
    "a_second_paper_of_one_member": _then(lambda e: e.changes(PAPER, "cid")),
    "a_new_code_after_a_paper": _then(lambda e: e.changes(LOST, "cid")),
    "a_new_code_after_a_removal": _then(lambda e: e.changes(LOST, "fay")),
})
mutants("owners", "roll", {"a_paper_without_a_limit": _first(lambda e: e.changes(PAPER, "cid"))})
mutants("postal", "phases", {
    "an_extension_without_the_deadline": _then(lambda e: e.extend(CLOSES + 1, (1, 2))),
    "an_extension_of_neither_time": _then(lambda e: e.extend_both(CLOSES, DEADLINE)),
    "an_earlier_deadline": _then(lambda e: e.extend_both(CLOSES + 1, DEADLINE - 1)),
    "an_earlier_end_of_typing": _then(lambda e: e.extend_both(CLOSES - 1, DEADLINE + 1)),
    "a_deadline_extended_beyond_the_close": _then(lambda e: e.extend_both(CLOSES, CLOSES + 1)),
})
mutants("owners", "phases", {
    "an_extended_deadline_without_paper": _first(lambda e: e.extend_both(CLOSES, DEADLINE)),
    "a_deadline_of_0_without_paper": _first(lambda e: e.extend_both(CLOSES, 0)),
})
mutants("postal", "ballots", {
    "a_listed_ballot_after_the_members_deadline": _listed_ballot,
    "an_online_vote_after_the_check_in":
        lambda c: c.block_after(CARD_CHANGE, 0, c.e.opened.vote("cid", VOTE)[0]),
    "a_ballot_of_a_removed_place": _then(lambda e: e.vote("fay", VOTE)[0]),
    "a_ballot_of_a_removed_paper_place": _then(lambda e: e.vote("eva", VOTE)[0]),
})


@mutant("postal", "ballots")
def a_member_who_votes_after_the_members_deadline(c):
    c.place(BALLOT, 1)[0].time = DEADLINE + FINISH


@mutant("postal", None, "yes")
def a_deadline_that_is_extended_in_the_ballots_block(c):
    a_member_who_votes_after_the_members_deadline(c)
    c.beside(BALLOT, 1, c.e.changed.extend_both(CLOSES, DEADLINE + 1))


@mutant("postal", None, "yes")
def a_listed_ballot_when_the_deadline_is_the_closing_time(c):
    c.put(EXTEND, 1, c.e.changed.extend_both(CLOSES, CLOSES))
    _listed_ballot(c)


def _promised(minute):   # evidence that node 1, party (2, 1), broke an inclusion promise
    return lambda e: ((2, 1), e.breach(1, minute, e.vote("ida", VOTE)[0]))


# formats-evidence.md 2.5
_with_evidence("breach", "postal", a_promise_in_time_for_members=_promised(DEADLINE + FINISH - 11))
_with_evidence(None, "postal", a_promise_too_late_for_members=_promised(DEADLINE + FINISH - 10))
