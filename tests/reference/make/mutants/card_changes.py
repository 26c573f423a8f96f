"""Mutants of late voters, and of several card changes at once (protocol.md 7.20, 7.21, 7.24)."""
from verify.rules import CANCEL, CARD_CHANGE, OPEN

from ..parties import LOST, PAPER
from .manifest_settings import _changes
from .registry import mutant, mutants


def _first(make):
    """One more block, right after `open`."""
    return lambda c: c.block_after(OPEN, 0, make(c.e.opened.moment()))


def _one_place_twice(e):
    first = e.change("ann", LOST)
    return e.by_both(CARD_CHANGE, first + first[:4] + first[38:72] + e.change("bob", LOST)[38:])


def _one_key_twice(e):
    return e.joined(e.change("ann", PAPER), e.change("bob", PAPER, new=e.voters["ann"][0].public))


mutants("outage", "manifest", {"too_many_vacant_places": _changes(added=10_001)})
mutants("outage", "blocks", {"no_vacant_places": _changes(added=0)})
mutants("online", "roll", {
    "a_vacant_place_that_is_called_lost":
        lambda c: c.put(CARD_CHANGE, 0, c.e.opened.add_voter("eva", reason=1)),
    "a_voters_place_that_is_called_vacant": lambda c: c.put(
        CARD_CHANGE, 0, c.e.opened.add_voter("eva", c.e.voters["ann"][0].public)),
    "a_new_card_with_the_key_of_a_vacant_place": lambda c: c.put(
        CARD_CHANGE, 0, c.e.opened.moment().add_voter("eva", key=max(c.e.m.vacant_keys))),
    "a_new_card_with_the_key_that_a_late_voter_replaced": lambda c: c.block_after(
        CARD_CHANGE, 0, c.e.opened.moment().add_voter(
            "eva", c.e.voters["ann"][0].public, 1, min(c.e.m.vacant_keys))),
    "two_changes_in_format_4": _first(lambda e: e.joined(
        *(e.change("ann", 4, old=key) for key in sorted(e.m.vacant_keys)))),
})
mutants("postal", "roll", {
    "reason_7": _first(lambda e: e.changes(7, "ann")),
    "no_change_at_all": _first(lambda e: e.joined()),
    "a_byte_after_the_changes": _first(lambda e: e.joined(e.change("ann", PAPER) + b"\0")),
    "changes_in_descending_order":
        _first(lambda e: e.joined(e.change("ann", PAPER), e.change("bob", PAPER), reverse=True)),
    "changes_with_two_reasons":
        _first(lambda e: e.joined(e.change("ann", PAPER), e.change("bob", LOST))),
    "two_changes_of_one_place": _first(_one_place_twice),
    "two_changes_to_one_key": _first(_one_key_twice),
    "the_identity_among_the_new_keys":
        _first(lambda e: e.joined(e.change("ann", PAPER), e.change("bob", PAPER, new=bytes(32)))),
    "two_lists_of_changes_in_a_block":
        lambda c: c.beside(CARD_CHANGE, 0, c.e.opened.moment().changes(PAPER, "ida")),
})


@mutant("online", "roll")
def a_vacant_place_that_is_struck(c):
    class Vacant:
        public = min(c.e.m.vacant_keys)

    e = c.e.enrolled.moment()
    e.voters["nobody"] = (Vacant, 0)
    c.block_before(OPEN, 0, e.roll_change(struck=["nobody"]))


@mutant("unfilled", "phases")
def an_opening_without_all_vacant_places(c):
    c.put(CANCEL, 0, c.e.enrolled.open((1, 2)))
