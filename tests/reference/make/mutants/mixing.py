"""
Invalid mix steps and invalid restarts of the mix (ranked.md §6, protocol-mix.md), and mutants of
the lot that is decrypted with it (ranked.md 2.8).

A layer is one trustee's mix step. A turn is one attempt to mix all ballots, and a MIXERS
transaction starts the next turn. Each mutant edits a copy `c` of an election `e` from
../elections/, and names the check that must fail (registry.py).
"""
from verify.rules import MIX, MIXERS, RESULT, SHARE

from ..copy import flipped
from ..elections.gateways import ONLINE, OUTAGE
from ..scenarios import _named
from .definition import _manifest
from .registry import mutant, mutants

LAYER = 6                                      # offset after turn, layer, contest and list


def _instead(n, **other):
    """Replaces mix step n by one with other fields. Step 1 begins the second turn."""
    return lambda c: c.put(MIX, n, (c.e.begun if n == 0 else c.e.again).mix(**other))


def _corrupted(n, at):
    """Flips a bit of mix step n, and signs it again."""
    def change(c):
        body, turn = c.tx(MIX, n)[1:-64], (c.e.begun, c.e.again, c.e.again)[n].state.mixing
        signer = c.e.trustees[turn.members[body[1]] - 1].sign
        c.put(MIX, n, c.e.signed(MIX, flipped(body, at), signer))
    return change


def _mixers(*args, **other):
    return lambda c: c.put(MIXERS, 0, c.e.begun.mixers(*args, **other))


mutants("chamber", "shares", {   # "open": decrypted; "answer": a response in the proof
    "a_layer_of_the_turn_before": lambda c: c.put(MIX, 1, c.tx(MIX, 0)),
    "a_layer_of_a_turn_to_come": _instead(0, turn=1),
    "a_layer_too_soon": _instead(0, layer=1),
    "a_layer_of_another_list": _instead(0, list=1),
    "a_layer_of_another_member": _instead(0, trustee=3),
    "a_layer_that_comes_twice": lambda c: c.block_after(MIX, 1, c.tx(MIX, 1)),
    "a_layer_when_all_is_open": lambda c: c.block_after(MIX, 2, c.tx(MIX, 2)),
    "another_ballot_in_a_first_layer": _corrupted(0, LAYER + 1),
    "another_answer_in_a_second_turn": _corrupted(1, LAYER + 3 * 224 - 32),
    "another_number_at_the_end": _corrupted(2, -1),
    "mixers_whom_too_few_trustees_want": _mixers((1,)),
    "mixers_who_skip_a_turn": _mixers((1, 3), turn=2),
    "mixers_of_the_same_turn": _mixers((1, 3), turn=0),
    "mixers_of_another_end": _mixers((1, 3), end=bytes(32)),
    "mixers_when_all_is_open": lambda c: c.block_before(RESULT, 0, c.e.again.mixers((1, 2))),
})


@mutant("chamber", "result")
def a_result_before_the_last_layer(c):
    c.drop(MIX, 2)


def _sums(options):
    """An `stv` contest, and 127 * 128 + `options` sums in two others."""
    units = [f"u{i}" for i in range(127)]
    wide, rest = ({**OUTAGE["contests"][0], "id": name, "blank": False,
                   "options": [_named(f"o{i}") for i in range(count)]}
                  for name, count in (("wide", 128), ("rest", options)))
    return _manifest(
        contests=[wide, rest, *ONLINE["contests"]],
        units=[_named("all"), *({**_named(unit), "merge_into": "all"} for unit in units)],
        styles=[{"id": "all", "unit": "all", "contests": ["rest", "board"]},
                *({"id": unit, "unit": unit, "contests": ["wide"]} for unit in units)])


def _named_mixers(members, by):   # members: the trustees named to mix; by: those who sign
    return lambda c: c.put(MIXERS, 0, c.e.begun.named_mixers(members, by))


mutants("outage", "manifest", {"no_room_to_decrypt_the_lot": _sums(128)})
mutants("outage", "blocks", {"just_room_to_decrypt_the_lot": _sums(127)})
mutants("online", "shares", {
    "a_member_who_has_not_signed": _named_mixers((1, 3), by=(1, 2)),
    "too_few_members": _named_mixers((1,), by=(1, 3)),
    "too_many_members": _named_mixers((1, 2, 3), by=(1, 2, 3)),
    "a_member_who_is_no_trustee": _named_mixers((1, 16), by=(1, 3)),
    "mixers_without_names": lambda c: c.put(MIXERS, 0, c.e.begun.mixers((1, 3))),
})


@mutant("online", "result")
def a_result_before_the_lot_is_decrypted(c):
    c.drop(SHARE, 1)
