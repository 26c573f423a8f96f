"""The keys that format 7 adds (formats-files.md 2.15, ranked.md 4.3)."""
from typing import Any

from .errors import require
from .manifest import hexadecimal
from .manifest6 import Contest6, Manifest6, Ranked6


class Contest7(Contest6):
    format = 7
    OPTION_OPTIONAL = (*Contest6.OPTION_OPTIONAL, "picture")


class Ranked7(Ranked6):
    format = 7
    OPTIONAL = (*Ranked6.OPTIONAL, "no_further_places")
    OPTION_OPTIONAL = Contest7.OPTION_OPTIONAL


class Manifest7(Manifest6):
    format, CONTEST, RANKED = 7, Contest7, Ranked7
    OPTIONAL = (*Manifest6.OPTIONAL, "logo")

    def _contest(self, value: Any) -> Any:
        c = super()._contest(value)
        for i, option in enumerate(value["options"]):
            if "picture" in option:
                hexadecimal(option["picture"], 32)
                require(i < c.sure, "a placeholder has a picture")
        if "no_further_places" in value:
            require(value["no_further_places"] is True, "no_further_places must be true")
            require(not c.is_compared and "reopen" in value and "categories" not in value,
                    "no_further_places needs STV with reopen and without categories")
            c.rules["no_further_places"] = True
        return c

    def _more(self, value: Any) -> None:
        super()._more(value)
        if "logo" in value:
            hexadecimal(value["logo"], 32)
