"""
Mutants of roll corrections and of replaced voting cards (protocol.md 7.4, 7.6). Each mutant edits a
copy `c` of an election `e` from ../elections/, and names the check that must fail (registry.py).
"""
from verify import group
from verify.hashing import u8, u16, u32
from verify.rules import BALLOT, CARD_CHANGE, CLOSE, DEVICE, OPEN, ROLL, ROLL_CHANGE

from .. import provers
from ..parties import LOST, PROXY_GIVEN
from .registry import mutant, mutants


def _corrected(**make):
    """Adds a correction before the polls open. Each argument is a function of the election."""
    def change(c):
        e = c.e.enrolled.moment()
        c.block_before(OPEN, 0, e.roll_change(**{k: f(e) for k, f in make.items()}))
    return change


def _key(e, name):
    return e.voters[name][0].public


def _new(e, weight=1, style=0, key=None):   # an encoded roll entry
    return (key or provers.Schnorr(e.chance).public) + u32(weight) + u16(style)


def _added(**entry):
    """Adds one roll entry with the given fields."""
    return _corrected(added=lambda e: [_new(e, **{k: f(e) if callable(f) else f
                                                  for k, f in entry.items()})])


def _pair(e, name="ann", other="bob"):   # two voters' keys, sorted
    return sorted((_key(e, name), _key(e, other)))


def _two_new(e):
    e.two = sorted((_new(e), _new(e)))
    return e.two


mutants("borough", "roll", {
    "another_roll_is_corrected": _corrected(added=lambda e: [_new(e)], root=lambda e: bytes(32)),
    "nothing_is_corrected": _corrected(),
    "somebody_is_struck_again": _corrected(struck=lambda e: ["zoe"]),
    "somebody_is_struck_twice": _corrected(
        struck=lambda e: ["ann"], keys=lambda e: _key(e, "ann") * 2),
    "voters_are_struck_in_another_order": _corrected(
        struck=lambda e: ["ann", "bob"], keys=lambda e: b"".join(reversed(_pair(e)))),
    "half_a_key_is_struck": _corrected(
        struck=lambda e: ["ann"], keys=lambda e: _key(e, "ann") + bytes(16)),
    "everybody_is_struck": _corrected(
        struck=lambda e: [name for name in e.voters if name != "zoe"]),
    "voters_are_added_in_another_order": _corrected(
        added=_two_new, entries=lambda e: b"".join(reversed(e.two))),
    "half_an_entry_is_added": _corrected(added=_two_new, entries=lambda e: e.two[0] + bytes(19)),
    "a_key_that_was_struck_returns": _added(key=lambda e: _key(e, "zoe")),
    "a_key_that_is_there_is_added": _added(key=lambda e: _key(e, "ann")),
    "a_voter_whose_key_is_the_identity_is_added": _added(key=group.IDENTITY_BYTES),
    "a_voter_without_weight_is_added": _added(weight=0),
    "a_voter_with_an_unknown_style_is_added": _added(style=5),
    "a_corrected_roll_with_another_root": _corrected(
        added=lambda e: [_new(e)], new_root=lambda e: e.state.roll_root),
    "a_corrected_roll_with_another_count": _corrected(
        added=lambda e: [_new(e)], count=lambda e: len(e.state.voters)),
    "a_corrected_roll_with_another_weight": _corrected(
        added=lambda e: [_new(e)], weight=lambda e: e.state.weight_sum),
})

# The correction is valid, but `open` was signed for the roll without it.
mutants("borough", "phases", {
    "the_roll_is_corrected_after_the_signatures": _added(),
    "somebody_is_struck_after_the_signatures": _corrected(struck=lambda e: ["ann"]),
})


def _signed(first, second, flags=(0, 0)):
    """Signs with these officials, and these flags for whether a deputy signed."""
    def change(c):
        e = c.e.enrolled.moment()
        tx = e.roll_change(added=[_new(e)])
        body = tx[1:-130]   # without two deputy flags and signatures
        signed = b"".join(u8(flag) + e.signature(ROLL_CHANGE, body, e.officials[name])
                          for flag, name in zip(flags, (first, second)))
        c.block_before(OPEN, 0, tx[:-130] + signed)
    return change


# protocol.md 5.5
mutants("borough", "roll", {
    "the_registrar_corrects_alone": _signed("registrar", "registrar"),
    "the_officer_corrects_alone": _signed("officer", "officer"),
    "the_officials_sign_in_another_order": _signed("officer", "registrar"),
    "a_deputy_signs_as_the_official": _signed("registrar_deputy", "officer"),
    "an_official_signs_as_the_deputy": _signed("registrar", "officer", (1, 0)),
    "a_second_deputy": _signed("registrar", "officer_deputy", (0, 2)),
})
mutants("borough", "phases", {
    "two_deputies_correct": _signed("registrar_deputy", "officer_deputy", (1, 1))})


# protocol.md 5.5
@mutant("moot", "roll")
def a_deputy_whom_the_manifest_does_not_have(c):
    e = c.e
    e.officials["officer_deputy"] = e.officials["officer"]
    c.block_before(OPEN, 0, e.roll_change(added=[_new(e)], deputies=(False, True)))
    del e.officials["officer_deputy"]


@mutant("borough", "roll")
def a_roll_is_corrected_before_it_is_complete(c):
    c.drop(ROLL, 1)


@mutant("borough", "roll")
def a_roll_is_corrected_while_people_vote(c):
    e = c.e.enrolled.moment()
    c.block_after(OPEN, 0, e.roll_change(added=[_new(e)]))


# --- cards

def _card(name="fay", reason=LOST, **other):
    """Replaces the first card change by a different one."""
    def change(c):
        e = c.e.enrolled.moment()
        tx = e.card_change(name, reason, **{k: f(e) for k, f in other.items()})
        c.put(CARD_CHANGE, 0, tx)
    return change


# protocol.md 7.6
mutants("borough", "roll", {
    "the_card_of_another_place": _card(place=lambda e: e.state.voters[_key(e, "ann")].index),
    "the_card_of_a_place_that_is_not": _card(place=lambda e: 12),
    "another_old_key": _card(old=lambda e: _key(e, "kim")),
    "a_new_card_with_the_old_key": _card(new=lambda e: _key(e, "fay")),
    "a_new_card_with_the_key_of_another": _card(new=lambda e: _key(e, "kim")),
    "a_new_card_with_a_key_that_was_struck": _card(new=lambda e: _key(e, "zoe")),
    "a_new_card_whose_key_is_the_identity": _card(new=lambda e: group.IDENTITY_BYTES),
    "a_new_card_whose_key_is_no_element": _card(new=lambda e: b"\xff" * 32),
    "a_new_card_whose_key_is_longer": _card(new=lambda e: _key(e, "fay") + b"\0"),
    "the_card_of_one_who_has_voted": _card("ann"),
    "a_card_changed_for_no_reason": _card(reason=0),
    "a_card_changed_for_a_fourth_reason": _card(reason=4),
    "a_card_changed_for_a_reason_that_is_not_allowed": _card(reason=3),
})


@mutant("borough", "roll")
def one_lost_card_too_many(c):
    c.block_after(CARD_CHANGE, 1, c.e.moment().card_change("kim", LOST))


@mutant("borough", "roll")
def a_card_is_changed_in_company(c):   # a card change must be alone in its block
    draft, _ = c.place(CARD_CHANGE)
    draft.items.insert(0, c.e.device_with(11, provers.Signer(c.e.chance).public, bytes([9]) * 32))


@mutant("borough", "roll")
def a_card_is_changed_before_the_polls_open(c):
    c.block_before(OPEN, 0, c.e.enrolled.moment().card_change("kim", PROXY_GIVEN))


@mutant("borough", "roll")
def a_card_is_changed_after_the_close(c):
    draft, _ = c.place(CARD_CHANGE, 1)
    tx = draft.items.pop()
    c.block_after(CLOSE, 0, tx)


@mutant("borough", "ballots")
def a_ballot_with_a_card_that_was_lost(c):
    e = c.e
    c.block_before(CLOSE, 0, e.enrolled.moment().vote("fay", [0, 1, 0, 1, 0])[0])


@mutant("borough", "ballots")
def a_ballot_with_a_card_that_is_not_yet_there(c):
    fay = next(n for n in range(9) if c.e.voters["fay"][0].public in c.tx(BALLOT, n))
    tx = c.tx(BALLOT, fay)
    c.drop(BALLOT, fay)
    c.block_before(CARD_CHANGE, 0, tx)


@mutant("borough", "roll")
def a_kiosk_with_a_deputys_key(c):
    c.beside(DEVICE, 2, c.e.device_with(11, c.e.officials["officer_deputy"].public, b"k" * 32))


@mutant("borough", "roll")
def a_kiosk_after_the_close(c):
    # Kiosk 9 must stay admitted, because a report before the close refers to it.
    n = next(n for n in range(4) if c.tx(DEVICE, n)[1:3] != b"\0\x09")
    tx = c.tx(DEVICE, n)
    c.drop(DEVICE, n)
    c.block_after(CLOSE, 0, tx)
