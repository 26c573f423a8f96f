"""The fields that format 2 adds to the manifest (protocol.md A1, formats-files.md §2)."""
from . import limits
from .errors import require
from .manifest import Contest, Manifest, members, number, one_of

ENGINES = ("kalpis", "cometbft")
MAX_TIME = 2**32 - 1
REASONS = ("lost", "proxy_given", "proxy_withdrawn")   # for a card change


class Contest2(Contest):
    """A contest (formats-files.md 2.4)."""

    KEYS, OPTIONAL = Contest.KEYS + ("count", "too_small"), ("weight_decimals", "weight_name")
    EACH_MAX = limits.EACH_MAX_2

    def __init__(self, value, every_language):
        super().__init__(value, every_language)
        self.count = one_of(value["count"], ("heads", "weight", "both"), "count")
        self.is_published = \
            one_of(value["too_small"], ("withhold", "publish"), "too_small") == "publish"
        self.sets = 2 if self.count == "both" else 1   # sets of totals: unweighted, weighted
        require(("weight_decimals" in value) == (self.count != "heads"),
                "weight_decimals must be present if and only if weights are counted")
        self.weight_decimals = number(value.get("weight_decimals", 0), 0, limits.DECIMALS_MAX,
                                      "weight_decimals")
        if "weight_name" in value:
            require(self.count != "heads", "a weight that is not counted has a name")
            every_language(value["weight_name"])


class Manifest2(Manifest):
    """The top-level fields (formats-files.md 2.1, 2.3)."""

    format, CONTEST = 2, Contest2
    KEYS = Manifest.KEYS + ("archive_days", "archive_readers", "card_changes", "engine",
                            "finish_minutes")
    OPTIONAL = Manifest.OPTIONAL + ("opens", "closes", "officer_deputy", "registrar_deputy")
    OPTIONAL_REASONS = ()

    def _more(self, value):   # reads the keys that this format adds
        number(value["archive_days"], 0, limits.ARCHIVE_DAYS_MAX, "archive_days")
        one_of(value["archive_readers"], ("anybody", "voters", "officials"), "archive_readers")
        one_of(value["engine"], ENGINES, "engine")
        changes = members(value["card_changes"], REASONS, self.OPTIONAL_REASONS)
        self.card_changes = [number(changes[r], 0, limits.CARD_CHANGES_MAX, r) for r in REASONS]
        self.finish_minutes = number(value["finish_minutes"], 0, limits.FINISH_MINUTES_MAX,
                                     "finish_minutes")
        self.opens, self.closes = (
            number(value[key], 1, MAX_TIME, key) if key in value else 0
            for key in ("opens", "closes"))
        require(not (self.opens and self.closes) or self.opens < self.closes,
                "the polls close before they open")
        require(self.dkg_min_minutes >= limits.DKG_MINUTES_MIN or self.rehearsal,
                "dkg_min_minutes is below 60, and it is no rehearsal")
        require(self.weights_accepted or all(c.count == "heads" for c in self.contests),
                "counting weights needs weights_reveal to be accepted")
        for contest in range(len(self.contests)):
            require(len({self.root(unit) for c, unit in self.cells if c == contest}) == 1,
                    "the units of a contest lead to more than one root")

    def root(self, unit):   # the last unit along `merge_into`
        while self.units[unit][2] is not None:
            unit = self.units[unit][2]
        return unit
