"""
Mutants of notices that name a placeholder candidate during enrolment (protocol.md 7.16,
formats-files.md 2.14). Each mutant edits a copy `c` of an election `e` from ../elections/, and
names the check that must fail (registry.py).
"""
from verify.rules import NOTICE, OPEN
from verify.notices import ALL, NAMED

from .definition import _contest
from .registry import mutants


def _instead(*, kind=NAMED, option=3, by=(1, 3)):   # replaces the naming notice; by: its signers
    return lambda c: c.put(NOTICE, 0, c.e.unnamed.notice(kind, 0, option, ["Grace"], by))


def _options(*spare, **changes):
    """Makes these options of the first contest placeholders ("spare")."""
    return _contest(0, options=[
        {"id": f"p{i}", "name": {"en": f"P{i}"}, **({"spare": is_spare} if is_spare else {})}
        for i, is_spare in enumerate(spare)], **changes)


mutants("chamber", "phases", {   # "free place": a placeholder
    "a_name_for_the_second_free_place": _instead(option=4),
    "a_name_for_the_place_of_somebody": _instead(option=2),
    "a_name_for_a_whole_contest": _instead(option=ALL),
    "a_name_that_one_trustee_wants": _instead(by=(1,)),
    "a_notice_of_a_fifth_kind": _instead(kind=5),
    "a_name_when_people_vote": lambda c: c.block_after(OPEN, 0, c.e.notice(
        NAMED, 0, 4, ["Kurt"], (1, 3))),
    "a_name_for_a_place_that_has_one": lambda c: c.block_after(NOTICE, 0, c.e.unnamed.notice(
        NAMED, 0, 3, ["Kurt"], (1, 3), number=2)),
})
mutants("hall", "manifest", {
    "a_free_place_before_a_name": _options(False, True, False),
    "a_contest_of_free_places": _options(True, True, True),
    "more_choices_than_names_that_are_sure": _options(False, True, True, min=2, max=2),
    "a_free_place_that_is_a_number": _options(False, False, 1),
})
