"""
Elections in which one thing is wrong, each with the check that must say so.  What depends on the
change is made anew (copy.py), so that nothing but the rule itself can refuse.
"""
from . import accusations, ballots, ceremony, definition, ending, enrolment, reports    # noqa: F401 (they list theirs)
from . import incident_reports, ceremony_rounds, deadlines, manifest_settings    # noqa: F401
from . import roll_changes, notices    # noqa: F401 (the same of format 2)
from . import manifest_contests, late_messages, mixing    # noqa: F401 (and of format 3)
from . import placeholders, rankings                      # noqa: F401
from . import automatic_closing, card_changes, details, gateways   # noqa: F401
from . import manifest_keys, paper_ballots, quorums, reopen, seats # noqa: F401
from . import halls, run_offs, slate                               # noqa: F401
from .registry import MUTANTS, WEIGHED                             # noqa: F401
