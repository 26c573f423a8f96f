"""
Detects an election's format, and parses its manifest (formats-files.md 2.13, 3.1, protocol.md 1.3).
"""
import re

from . import (card_changes, claims, contests, deadlines, details, gateways, limits, manifest_hall,
               manifest_run_off, manifest_slate, paper_ballots)
from .count import RULES
from .errors import Missing, Refused, require
from .manifest import MARKED, TYPES, Manifest, canonical, number, one_of, parse
from .manifest_keys import keys_of
from .rules import FORMATS

ENGINES = ("kalpis", "cometbft")


class LaterManifest(Manifest):
    """The manifest of every format but the first. Each subject's module reads its own keys."""

    def __init__(self, data, value):
        self.format = _number(value["format"])
        self.KEYS, self.OPTIONAL = keys_of(self.format, "election")
        super().__init__(data, value)

    def _contest(self, value):
        return contests.read(self, value)

    def _more(self, value):
        number(value["archive_days"], 0, limits.ARCHIVE_DAYS_MAX, "archive_days")
        one_of(value["archive_readers"], ("anybody", "voters", "officials"), "archive_readers")
        one_of(value["engine"], ENGINES, "engine")
        card_changes.read(self, value)
        deadlines.read(self, value)
        require(self.dkg_min_minutes >= limits.DKG_MINUTES_MIN or self.rehearsal,
                "dkg_min_minutes is below 60, and it is no rehearsal")
        require(self.weights_accepted or all(c.count == "heads" for c in self.contests),
                "counting weights needs weights_reveal to be accepted")
        for contest in range(len(self.contests)):
            require(len({self.root(unit) for c, unit in self.cells if c == contest}) == 1,
                    "the units of a contest lead to more than one root")
        gateways.read(self, value)
        details.check(self, value)
        claims.check(self, value)
        paper_ballots.read(self, value)
        manifest_slate.read(self, value)
        manifest_hall.read(self, value)
        manifest_run_off.check(self, value)

    def root(self, unit):   # the last unit along `merge_into`
        while self.units[unit][2] is not None:
            unit = self.units[unit][2]
        return unit

    def decrypts_lot(self, contest):
        """Since format 4, a decrypted value seeds the lots of an STV count (ranked.md 2.8)."""
        return self.format >= 4 and contest.is_ranked and contest.rule.ENCODING == "rankings"


def _number(name):
    """The N in "kalpis/vN/manifest"."""
    found = re.fullmatch(r"kalpis/v([1-9][0-9]{0,2})/manifest", name) if type(name) is str else None
    require(found, "the format name is not valid")
    return int(found[1])


def _known(value, key, names):
    """An unknown name means "cannot tell", not an invalid manifest."""
    name = value.get(key) if isinstance(value, dict) else None
    if isinstance(name, str) and name not in names:
        raise Missing(f"this program does not know the {key} {name[:40]!r}")


def _is_canonical(value, data):
    try:
        return canonical(value) == data
    except RecursionError as e:
        raise Refused("it is nested too deeply") from e


def read(data):
    """Parses the manifest according to the format that it declares."""
    require(len(data) <= limits.MANIFEST_BYTES, "the manifest is too long")
    value = parse(data)
    require(_is_canonical(value, data), "the manifest is not in canonical form")
    require(isinstance(value, dict), "an object is expected")
    version = _number(value.get("format"))
    if version not in FORMATS:
        raise Missing(f"this program does not know format {version}")
    if version == 1:
        return Manifest(data, value)
    _known(value, "engine", ENGINES)
    for contest in value["contests"] if isinstance(value.get("contests"), list) else ():
        _known(contest, "type", TYPES if version > 2 else MARKED)
        if isinstance(contest, dict) and contest.get("type") == "ranked":
            _known(contest, "rule", [name for name in RULES if RULES[name].FORMAT <= version])
    return LaterManifest(data, value)
