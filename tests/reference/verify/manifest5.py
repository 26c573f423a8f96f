"""The keys that format 5 adds to the manifest (formats-files.md 2.13)."""
from typing import Any

from . import limits, quorum
from .errors import require
from .manifest import members, number, one_of, text
from .manifest2 import MAX_TIME
from .manifest4 import Manifest4

LONG_TEXT_BYTES, ANNOUNCE_MINUTES = 32_000, 43_200


class Manifest5(Manifest4):
    format = 5
    OPTIONAL = (*Manifest4.OPTIONAL, "description", "organisation", "operator", "voted_list",
                "announce_by", "members_close")
    OPTIONAL_REASONS = (*Manifest4.OPTIONAL_REASONS, "paper", "removed")

    def _check_description(self, value: Any) -> dict[str, Any]:
        """formats-files.md 1.7.  Returns a copy of the object without its description."""
        require(isinstance(value, dict), "an object is expected")
        rest = dict(value)
        if "description" in rest:
            for long_text in members(rest.pop("description"), self.languages).values():
                require(type(long_text) is str, "a text is expected")
                # Like a line feed, a space takes one byte and composes with nothing in NFC.
                text(long_text.replace("\n", " "), 1, LONG_TEXT_BYTES)
        return rest

    def _contest(self, value: Any) -> Any:
        """Reads the additions; the rest must be a contest of format 4."""
        rest = self._check_description(value)
        if isinstance(rest.get("options"), list):
            rest["options"] = [self._check_description(option) for option in rest["options"]]
        if rest.get("order") == "shuffled":
            rest["order"] = "fixed"
        quorums = {key: quorum.read(key, rest.pop(key)) for key in quorum.MAXIMUM if key in value}
        if isinstance(rest.get("needed"), dict):
            contest = super()._contest({**rest, "needed": "half"})
            contest.needed = quorum.read("needed", rest["needed"])
        else:
            contest = super()._contest(rest)
        require(not quorums or contest.is_ranked or contest.needed,
                "a contest without an outcome has a quorum")
        require("quorum_weight" not in quorums or self.weights_accepted,
                "a quorum by weight needs weights_reveal to be accepted")
        contest.order, contest.quorums = value["order"], quorums
        return contest

    def _more(self, value: Any) -> None:
        super()._more(value)
        self._check_description(value)
        self._check_claims(value)
        paper, removed = (number(value["card_changes"].get(key, 0), 0, limits.CARD_CHANGES_MAX, key)
                          for key in ("paper", "removed"))
        self.card_changes += [paper, removed]
        require(("members_close" in value) == (paper > 0),
                "members_close must be present if and only if paper ballots are allowed")
        self.members_close = 0
        if paper:                              # protocol.md 7.26
            require(self.closes, "paper ballots need a closing time")
            require(not self.revote and not self.weights_accepted,
                    "paper ballots allow neither revotes nor weights")
            self.members_close = number(value["members_close"], self.opens + 1, self.closes,
                                        "members_close")

    def _check_claims(self, value: Any) -> None:
        """formats-files.md 2.16: checks the claims that voters are shown."""
        for key in ("organisation", "operator"):
            if key in value:
                text(value[key])
        if "voted_list" in value:
            one_of(value["voted_list"], ("organisers",), "voted_list")
        if "announce_by" in value:
            require(self.closes, "announce_by needs a closing time")
            number(value["announce_by"], self.closes + 1,
                   min(self.closes + ANNOUNCE_MINUTES, MAX_TIME), "announce_by")
