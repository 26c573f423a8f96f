#!/usr/bin/env python3
"""
code_hashes.py FILE...: prints the SHA-256 and the name of each file. Comments and layout in C files
and makefiles are left out of the hash, because they cannot change the compiled code.

`make trustee-module` records these lines for the WebAssembly module and its sources, and
test_page_built uses them to detect a stale module without compiling it.
"""
import hashlib
import os
import re
import sys

from testlib import read

C_TOKEN = re.compile(rb'"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'|(/\*.*?\*/|//[^\n]*|[ \t]+)',
                     re.S)
GAP = b"\0"


def c_code(text):
    """A comment counts as a space, as in the compiler. Line ends matter only to directives."""
    text = C_TOKEN.sub(lambda found: GAP if found[1] else found[0], text.replace(b"\\\n", b""))
    lines = (b"\n" + line + b"\n" if line.startswith(b"#") else line + GAP
             for line in (line.strip(GAP) for line in text.split(b"\n")) if line)
    return re.sub(GAP + b"+", GAP, b"".join(lines))


def code_hash(path):
    text = read(path)
    if path.endswith((".c", ".h")):
        text = c_code(text)
    elif path.endswith(".mk"):
        text = re.sub(rb"(?m)^(?:#.*)?\n| +## .*", b"", text)
    return hashlib.sha256(text).hexdigest()


def changed(listing, root):
    """The files of a recorded listing whose code is different now, or that are gone."""
    with open(listing, encoding="utf-8") as f:
        recorded = [line.split() for line in f]
    return [name for digest, name in recorded if not os.path.exists(f"{root}/{name}") or
            code_hash(f"{root}/{name}") != digest] if recorded else [listing]


if __name__ == "__main__":
    for argument in sys.argv[1:]:
        print(f"{code_hash(argument)}  {argument}")
