"""Mutants of quorums and majorities that are fractions or weights (outcomes.md 1.4)."""
from .definition import _contest
from .registry import mutants


def _quorum(**fraction):
    return _contest(0, quorum=fraction)


mutants("postal", "manifest", {
    "a_quorum_by_weight_without_weights": _contest(0, quorum_weight=1),
    "a_quorum_of_no_part": _quorum(at_least=[0, 2]),
    "a_quorum_above_the_whole": _quorum(at_least=[3, 2]),
    "a_quorum_of_more_than_all": _quorum(more_than=[2, 2]),
    "a_denominator_of_10001": _quorum(at_least=[1, 10_001]),
    "a_fraction_of_three_numbers": _quorum(at_least=[1, 2, 3]),
    "a_fraction_with_a_boolean": _quorum(at_least=[True, 2]),
    "a_quorum_of_both_forms": _quorum(at_least=[1, 2], more_than=[1, 2]),
    "an_empty_quorum": _quorum(),
})
mutants("postal", "blocks", {"a_quorum_of_all": _quorum(at_least=[10_000, 10_000])})
mutants("owners", "manifest", {
    "a_quorum_by_weight_of_33_bits": _contest(0, quorum_weight=2**32),
    "a_majority_of_more_than_all": _contest(0, needed={"more_than": [5, 5]}),
    "a_number_as_majority": _contest(0, needed=3),
    "a_quorum_by_weight_of_0": _contest(0, quorum_weight=0),
})
mutants("owners", "blocks", {"a_quorum_by_weight_of_32_bits": _contest(0, quorum_weight=2**32 - 1)})
