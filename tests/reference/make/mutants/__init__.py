"""
Elections in which one thing is wrong, each with the check that must say so.  What depends on the
change is made anew (copy.py), so that nothing but the rule itself can refuse.
"""
from . import accusations, ballots, ceremony, definition, ending, enrolment, reports    # noqa: F401 (they list theirs)
from . import behind2, ceremony2, day2, definition2, roll2, said2    # noqa: F401 (the same of format 2)
from . import definition3, late3, mixing3, names3, order3          # noqa: F401 (and of format 3)
from . import format4, format5, format6, format7                   # noqa: F401
from .registry import MUTANTS, WEIGHED                             # noqa: F401
