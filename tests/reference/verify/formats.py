"""
Detects an election's format, and parses its manifest (formats-files.md 2.13, 3.1, protocol.md 1.3).
"""
import re

from . import limits
from .count import RULES
from .errors import Missing, Refused, require
from .manifest import MARKED, TYPES, Manifest, canonical, parse
from .manifest2 import ENGINES, Manifest2
from .manifest3 import Manifest3
from .manifest4 import Manifest4
from .manifest5 import Manifest5
from .manifest6 import Manifest6
from .manifest7 import Manifest7

MANIFESTS = {1: Manifest, 2: Manifest2, 3: Manifest3, 4: Manifest4, 5: Manifest5, 6: Manifest6,
             7: Manifest7}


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
    number = _number(value.get("format"))
    if number not in MANIFESTS:
        raise Missing(f"this program does not know format {number}")
    if number > 1:
        _known(value, "engine", ENGINES)
        contests = value.get("contests")
        for contest in contests if isinstance(contests, list) else ():
            _known(contest, "type", TYPES if number > 2 else MARKED)
            if isinstance(contest, dict) and contest.get("type") == "ranked":
                _known(contest, "rule", [name for name in RULES if RULES[name].FORMAT <= number])
    return MANIFESTS[number](data, value)
