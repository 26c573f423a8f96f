"""
The entry point. Python exits with 1 after an uncaught exception, but here 1 means NO, so each
failure gets another exit code. They are those of voter-observer(1).
"""
import base64
import os
import sys
import traceback

NO_INPUT, UNAVAILABLE, INTERNAL, OUTPUT = 66, 69, 70, 74
GET_ARCHIVE = "Next: download election.kalpis from the result page, and give its path."


def read_archive(path: str) -> bytes:
    """The file's bytes. Of a result page, the archive that it embeds or that is beside it."""
    data = read_file(path)
    if data.startswith(b"KALPIS1") or b'<main id="page"' not in data:
        return data
    _, embeds, rest = data.partition(b'<template id="embedded">')
    where = "inside" if embeds else "election.kalpis beside"
    print(f"Only the archive {where} this page is checked, and not the page's text.\n"
          "Compare the page with what follows.\n", file=sys.stderr)
    if not embeds:
        return read_file(os.path.join(os.path.dirname(path), "election.kalpis"))
    try:
        return base64.b64decode(rest.partition(b"<")[0], validate=True)
    except ValueError:
        return b""


def read_file(path: str) -> bytes:
    try:
        with open(path, "rb") as f:
            return f.read()
    except OSError as error:
        print(f"Cannot read {path}: {error.strerror}. Nothing was checked.\n{GET_ARCHIVE}",
              file=sys.stderr)
        sys.exit(NO_INPUT)


def run() -> int:
    if sys.version_info < (3, 9):
        print("This verifier needs Python 3.9 or later.", file=sys.stderr)
        return UNAVAILABLE
    try:
        # The output's encoding may lack some letters, as in a pipe on Windows.
        sys.stdout.reconfigure(errors="backslashreplace")   # type: ignore[union-attr]
        from .__main__ import main
        code = main()
        sys.stdout.flush()
        return code
    except OSError as error:
        print(f"Cannot write the answer: {error.strerror}.\n"
              "Next: check that the disk is not full, and run the command again.", file=sys.stderr)
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)   # Python flushes again when it exits
        return OUTPUT
    except Exception:
        traceback.print_exc()
        print("The verifier failed, so there is no verdict. Please report this, with the archive.",
              file=sys.stderr)
        return INTERNAL
