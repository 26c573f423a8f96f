"""
Reads the contests of every format but the first (formats-files.md 2.4, 2.11, 2.12; ranked.md §4).
"""
from itertools import permutations

from . import details, limits, manifest_allocation, quorum, reopen
from .count import NAMES, RULES
from .errors import require
from .layout import COMPARED, Group
from .manifest import Contest, boolean, ident, members, number, one_of, read_options
from .manifest_keys import keys_of
from .manifest_slate import read_persons
from .ranked import bound, ranking, size, width


def read_order(m, value):
    """The order in which voters see the options."""
    if m.format >= 5 and value["order"] == "shuffled":
        return "shuffled"
    return one_of(value.get("order", "fixed"), ("fixed", "rotated"), "order")


class Marked(Contest):
    """A contest in which voters choose options or give points."""

    EACH_MAX = limits.EACH_MAX_2

    def __init__(self, m, value):
        self.KEYS, self.OPTIONAL = keys_of(m.format, "marked", "contest")
        self.OPTION_OPTIONAL = keys_of(m.format, "option")[1]
        super().__init__(value, m._every_language)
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
            m._every_language(value["weight_name"])
        self.order, self.needed = read_order(m, value), None
        if "needed" in value:
            self._outcome(m, value)
        else:
            require(not value.keys() & {"needed_of", "seats", "tie"},
                    "a contest without `needed` has another outcome key")

    def _most_seats(self, m, value):
        if "apportion" in value:
            return manifest_allocation.SEATS_MAX
        return len(self.options) if m.format < 6 or "budget" in value else limits.OPTIONS

    def _outcome(self, m, value):
        """Reads the rule that decides the winners (formats-files.md 2.11)."""
        if m.format >= 5 and isinstance(value["needed"], dict):
            self.needed = quorum.read("needed", value["needed"])
        else:
            self.needed = one_of(value["needed"], ("most", "half", "two-thirds", "three-quarters"),
                                 "needed")
        for key in ("seats", "tie") + ("needed_of",) * (self.needed != "most"):
            require(key in value, f"{key!r} is missing")
        self.seats = number(value["seats"], 1, self._most_seats(m, value), "seats")
        self.tie = one_of(value["tie"], ("again", "lot"), "tie")
        self.needed_of = None
        if self.needed == "most":
            require("needed_of" not in value, "`needed_of` does not apply to a plurality")
            return
        self.needed_of = one_of(value["needed_of"], ("votes", "ballots", "cards", "roll"),
                                "needed_of")
        require(value["type"] != "score", "a score contest cannot require a majority")
        require(self.needed_of != "votes" or self.min > 0,
                "a majority of the votes needs `min` above 0")


class Ranked:
    """A contest in which voters put the options in order."""

    sets = min = each_max = 1
    count, blank, is_ranked, is_mixed = "heads", True, True, False

    def __init__(self, m, value):
        members(value, *keys_of(m.format, "ranked", "contest"))
        self.id = ident(value["id"])
        self.title = m._every_language(value["title"])
        self.options, self.sure = read_options(value["options"], 2, 40, m._every_language,
                                               keys_of(m.format, "option")[1])
        require(self.sure > 1, "fewer than two options are not placeholders")
        n = len(self.options)
        self.rule = RULES[one_of(value["rule"], NAMES, "rule")]
        one_of(value["count"], ("heads",), "count")
        self.order = read_order(m, value)
        self.is_published = \
            one_of(value["too_small"], ("withhold", "publish"), "too_small") == "publish"
        self.seats = number(value["seats"], 1, 40 if m.format >= 6 else n, "seats")
        self.max = number(value["ranks"], 1, n - 1, "ranks")
        self.is_compared = self.rule.ENCODING == "pairs"
        require(not boolean(value.get("equal", False), "equal") or self.is_compared,
                "equal ranks need a pairwise rule")
        if self.is_compared:
            require(n <= 16, "there are too many options to compare")
            require(self.max == n - 1, "a pairwise rule needs n - 1 ranks")
            self.orders = [(), *permutations(range(n), 2)]
            self._name_slots()
            return
        self.size = size(n, self.max)
        self.is_mixed = self.size > 128
        if self.is_mixed:
            self.size, self.width = bound(n, self.max), width(n, self.max)
            require(self.width == 1 or m.format >= 4, "there are too many rankings")
            self.slots = []
            return
        self.orders = [ranking(i, n, self.max) for i in range(self.size)]
        self._name_slots()

    def _name_slots(self):
        self.slots = [("blank", None)] + [(">".join(self.options[o][0] for o in order), order)
                                          for order in self.orders[1:]]

    def group(self, label):
        """The contest's part of a ballot: numbers to be mixed (ranked.md 6.1), comparisons of pairs
        (5.2), or one choice among all rankings (5.1)."""
        if self.is_mixed:
            return Group(label, self.width, self.size - 1, 0, self.width * (self.size - 1), False)
        if self.is_compared:
            n = len(self.options)
            return Group(label, n, self.max, 1, n * self.max, COMPARED)
        return Group(label, len(self.orders) - 1, 1, 1, 1, True)


def read(m, value):
    """Reads one contest. `m` is the manifest as far as it has been read."""
    require(isinstance(value, dict), "an object is expected")
    is_ranked = value.get("type") == "ranked"
    c = (Ranked if is_ranked else Marked)(m, value)
    c.format, c.quorums = m.format, quorum.read_quorums(m, value)
    require(not c.quorums or is_ranked or c.needed, "a contest without an outcome has a quorum")
    c.rules = manifest_allocation.read(c, value, m._every_language)
    reopen.read(c, value)
    c.is_uncontested, c.persons = False, read_persons(value)
    details.check(m, value)
    for i, option in enumerate(value["options"]):
        details.check(m, option, i >= c.sure)
    return c
