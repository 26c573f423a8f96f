"""
Mutants with ballots that encode no valid ranking (ranked.md §5, protocol-ballotproof.md 2.7). Each
mutant edits a copy `c` of an election `e` from ../elections/, and names the check that must fail
(registry.py).
"""
from verify.rules import CLOSE

from .. import provers
from ..elections.base import FIRST_TO_LAST, TWO_ARE_EQUAL, song
from .registry import mutants


def _votes(ranking, leader, placed=None):   # placed: replaces `leader` in the proof's other bits
    """Adds a ballot from the voter dot before the polls close."""
    def change(c):
        e, selection = c.e, song(ranking) + leader
        layout = e.m.styles[0].layout
        bits = provers.selected_bits(layout, song(ranking) + (placed or leader))
        for number, [(bit, _)] in zip(selection, layout.ciphertexts):
            bits[bit] = number
        c.block_before(CLOSE, 0, e.vote("dot", selection, bits=bits)[0])
    return change


mutants("choir", "ballots", {   # "stands before": is ranked above
    "a_circle_of_people": _votes(1, [0, 1, 0, 0, 1, 1, 0]),
    "two_who_stand_before_each_other": _votes(1, [0, 1, 1, 1, 1, 0, 0]),
    "one_who_stands_before_an_equal": _votes(1, FIRST_TO_LAST, TWO_ARE_EQUAL),
    "one_who_stands_before_another_twice": _votes(1, [0, 2, 1, 0, 1, 0, 0], FIRST_TO_LAST),
    "blank_and_an_order": _votes(1, [1, 1, 1, 0, 1, 0, 0]),
    "nobody_in_order_and_not_blank": _votes(1, [0] * 7),
    "a_ranking_that_there_is_not": _votes(10, FIRST_TO_LAST),
})
mutants("choir", "shares", {  # a valid ballot, so the decryption shares no longer match
    "an_order_that_comes_later": _votes(1, FIRST_TO_LAST),
})
