"""Each addition is refused in the format before its own (formats-files.md 2.13)."""
from ..elections.base import CLOSES
from ..elections.paper_and_quorums import POSTAL
from ..elections.seats import CAP, PICTURE, PICTURED
from .definition import _contest, _manifest
from .details import _described, _statement
from .manifest_settings import _changes
from .quorums import _quorum
from .registry import mutants
from .reopen import ENDS
from .seats import BORDA, MEEK, POLL, SPARE, STV, VOTES, _only


def _in_format_5(change):
    def both(c):
        change(c)
        c.manifest = c.manifest.replace(b"kalpis/v4/manifest", b"kalpis/v5/manifest")
    return both


RULE = {"needed": "most", "seats": 1, "tie": "again"}   # a minimal outcome rule
ADDITIONS = {   # manifest changes that need format 5
    "a_description_of_the_election": _described("Hello"),
    "an_organisation": _manifest(organisation="Club"),
    "an_operator": _manifest(operator="Kim"),
    "a_list_of_who_voted": _manifest(voted_list="organisers"),
    "a_later_announcement": _manifest(announce_by=CLOSES),
    "a_limit_of_no_papers": _changes(paper=0),
    "a_limit_of_no_removals": _changes(removed=0),
    "a_description_of_513_bytes": _contest(0, description={"en": "a" * 513}),
    "a_statement_of_two_lines": _statement("a\nb"),
    "a_fraction_as_quorum": _contest(0, **RULE, quorum={"at_least": [1, 2]}),
    "a_fraction_as_majority": _contest(0, **{**RULE, "needed": {"at_least": [3, 5]}},
                                       needed_of="ballots"),
    "a_quorum_by_weight": _manifest(weights_reveal="accepted", contests=lambda v: [
        {**v["contests"][0], **RULE, "quorum_weight": 1}]),
    "a_ranked_quorum": _manifest(contests=[{**POSTAL["contests"][2], "id": "board"}]),
    "a_shuffled_order": _contest(0, order="shuffled"),
}
mutants("outage", "manifest", {f"{k}_in_format_4": v for k, v in ADDITIONS.items()})
mutants("outage", "blocks", {f"{k}_in_format_5": _in_format_5(v) for k, v in ADDITIONS.items()})

ADDITIONS = {
    "a_cap_under_stv": {**STV, "categories": [CAP]},
    "reopening_by_rank": {**BORDA, "reopen": "grace"},
    "reopening_by_votes": {**VOTES, "reopen": "grace"},
    "40_ranked_seats": {**STV, "seats": 40},
    "128_seats": {**VOTES, "seats": 128},
}
mutants("foundation", "manifest", {f"{k}_in_format_5": _only(v, 5) for k, v in ADDITIONS.items()})
mutants("foundation", "blocks", {f"{k}_in_format_6": _only(v) for k, v in ADDITIONS.items()})
mutants("foundation", "manifest", {"meek_in_format_5": _only(MEEK, 5)}, verdict="cannot tell")

ADDITIONS = {
    "no_further_places": {**STV, **ENDS},
    "no_further_places_for_two_seats_under_meek": {**MEEK, **ENDS, "seats": 2},
    "pictures_in_a_ranking": {**STV, "options": PICTURED},
    "one_picture_beside_a_placeholder": {**POLL, "options": [PICTURED[0], *SPARE[1:]]},
}
mutants("foundation", "manifest", {f"{k}_in_format_6": _only(v) for k, v in ADDITIONS.items()})
mutants("guild", "blocks", {f"{k}_in_format_7": _only(v, 7) for k, v in ADDITIONS.items()})

mutants("outage", "manifest", {
    "keys_of_format_4_in_format_3": _manifest(format="kalpis/v3/manifest"),   # protocol.md C1
    "a_fraction_as_quorum_without_a_rule": _in_format_5(_quorum(at_least=[1, 2])),
})
mutants("postal", "manifest", {"an_unknown_order_in_format_5": _contest(0, order="drawn")})
mutants("foundation", "manifest", {"a_logo_in_format_6": _manifest(logo=PICTURE)})
