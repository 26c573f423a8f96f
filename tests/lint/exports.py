"""
exports.py: finds functions that a product file exports and no other file uses.

Such a function should be static, or deleted if nothing calls it. A use in a test counts.
"""
import re
from collections.abc import Callable

import rules

DEFINITION = re.compile(r"^(?!static\b)[a-zA-Z_][\w *]*?\b(\w+)\([^;{}]*\)\n\{", re.M)
PROTOTYPE = re.compile(r"^[a-zA-Z][^;{}]*\)\s*;", re.M)


def unused(files: list[str], code: Callable[[str], str]) -> list[tuple[str, int, str]]:
    """(path, line, function) of each. `code` returns a file without comments and strings."""
    users: dict[str, set[str]] = {}
    exported = []
    for path in files:
        text = code(path)
        if path.endswith(".c") and path.startswith(tuple(rules.PRODUCT)):
            exported += [(path, text.count("\n", 0, m.start()) + 1, m[1])
                         for m in DEFINITION.finditer(text)]
        if path.endswith(".h"):
            text = PROTOTYPE.sub("", text)
        for word in set(re.findall(r"\w+", text)):
            users.setdefault(word, set()).add(path)
    return [(path, line, name) for path, line, name in exported
            if name != "main" and not users[name] - {path}]
