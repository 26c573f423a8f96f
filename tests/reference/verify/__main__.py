"""python3 tests/reference/verify ARCHIVE --fingerprint F"""
import argparse
import importlib
import os
import sys
import textwrap

if __name__ == "__main__":   # run() imports this file again, as a module of its package
    parent, package = os.path.split(os.path.dirname(os.path.realpath(__file__)))
    sys.path.insert(0, parent)
    sys.exit(importlib.import_module(package + ".command").run())

from . import poster
from .audit import CHECKS, Audit
from .chain import CUT_OFF
from .command import GET_ARCHIVE, read_archive
from .errors import Missing, Refused
from .figures import figures, words
from .format1 import show_format1
from .run_offs import Evening
from .succession import find_archives, follow
from .summary import show_result

GET_COPY = "Next: download the archive again, from another server if you can."
ALL_VOTES = ("A later run-off can fill seats that are open here. Next: put the archives of all\n"
             "votes in one folder, and name them vote-1.kalpis, vote-2.kalpis and so on.\n"
             "Check one of them with the fingerprint from the poster.")
SHOWS = {
    "manifest": "the election is defined as the documents allow; each card proves its keys",
    "fingerprint": "it is the election whose fingerprint was given",
    "constitution": "every trustee signed the manifest",
    "blocks": "each block names the one before it and holds the body that it names",
    "ceremony": "the joint key follows from what the trustees sent",
    "roll": "the registrar signed the roll, the officer the kiosks",
    "phases": "enough trustees signed each phase",
    "ballots": "each is signed, proved and new",
    "tests": "each opens to what was selected",
    "closings": "each kiosk signed its figures",
    "reports": "each is signed by who may report; evidence holds",
    "shares": "each is proved to be of these sums",
    "result": "each count is that of its sum",
    "log": "log and state after each block are as its header says",
    "certificates": "a quorum of nodes signed the chain as final",
    "cosignatures": "so many nodes vouch for this end and this result",
    "complete": "the chain has its result and the file its end",
}


def show_checks(audit):
    for number, name in enumerate(CHECKS, 1):
        outcome, text = "ok", SHOWS[name]
        if audit.verdict == "no" and name == audit.check:
            outcome, text = "WRONG", f"{audit.reason} ({audit.where})" if audit.where else audit.reason
        elif name in audit.missing:
            outcome, text = "missing", audit.missing[name]
        elif audit.verdict == "no":
            outcome = "as far as read"
        print(f"{number:2}  {name:<13} {outcome:<14} {audit.counts[name]:6}  {text}")


def show_reports(audit):
    for r in audit.reports():
        what = r.get("kind") or r.get("category") or ""
        words = (r["weight"], r["type"], what, "by", r["by"], *(("of", r["about"]) if "about" in r else ()))
        print("report:", " ".join(filter(None, words)))
        text = r.get("text", "")
        for line in textwrap.wrap(text, 72 if text.isascii() else 36):   # no terminal wraps it
            print("    |", line)


def advise(audit):
    """Explains the usual mistakes on standard error, because scripts parse standard output."""
    sys.stdout.flush()
    if audit.verdict == "no" and audit.check == "fingerprint":
        print("\nThis archive does not have the fingerprint that you gave. Check your typing.\n"
              "If that is right, the archive belongs to another election.", file=sys.stderr)
    elif audit.reason in ("this is no archive", "there is no block"):
        print("\nThis file is empty, cut short or not an election archive. Nothing was checked.\n"
              + GET_ARCHIVE, file=sys.stderr)
    elif audit.verdict == "no":
        print(f"\nThis copy may have been damaged or altered.\n{GET_COPY}\n"
              "If that copy fails too, keep both and show them to a trustee.", file=sys.stderr)
    elif audit.missing.get("complete") == CUT_OFF:
        print(f"\nThis copy is incomplete.\n{GET_COPY}", file=sys.stderr)


def note_next_vote(audit: Audit) -> str:
    """If another vote followed, prints advice and returns the words to add to the verdict."""
    if audit.verdict != "yes" or not getattr(audit.state, "next_vote", None):
        return ""
    sys.stdout.flush()
    print(f"\n{ALL_VOTES}", file=sys.stderr)
    return "; another vote followed, and was not checked"


def show(audit):
    show_checks(audit)
    if audit.verdict != "no" and audit.state:
        for figure in figures(audit.state):
            print("incident:", words(figure))
        show_reports(audit)
        (show_format1 if audit.m.format == 1 else show_result)(audit)
    advise(audit)


def conclude(audit):
    incomplete = ", ".join(audit.incomplete())
    why = f": {audit.check}: {audit.reason}" if audit.reason else ""
    if audit.verdict != "no" and audit.missing.get("complete") == CUT_OFF:
        why = f": complete: {CUT_OFF}"   # which explains whatever else is missing
    print(f"\n{audit.verdict.upper()}{why}" + (f"; incomplete: {incomplete}" if incomplete else "")
          + note_next_vote(audit))
    return {"yes": 0, "no": 1, "cannot tell": 3}[audit.verdict]


def verify_votes(paths, loaded, fingerprint, gamma):
    """One verdict for all votes of a meeting (hall.md 5.7)."""
    votes, problem = [], None
    try:
        for vote in follow(paths, loaded, fingerprint, gamma):
            votes.append(vote)
    except (Refused, Missing) as e:
        problem = e
    evening = Evening([audit for _, audit in votes if audit.verdict == "yes"])
    for path, audit in votes:
        print(f"=== {path} ===\n")
        show(audit)
        if audit.verdict != "yes":
            return conclude(audit)
        incomplete = ", ".join(audit.incomplete())
        print(f"incomplete: {incomplete}\n" if incomplete else "")
    for line in evening.lines():
        print(line)
    if problem:
        print(f"NO: {problem}" if isinstance(problem, Refused) else f"CANNOT TELL: {problem}")
        return 1 if isinstance(problem, Refused) else 3
    print(f"YES: votes 1 to {len(paths)}" + note_next_vote(audit))
    return 0


def main():
    parser = argparse.ArgumentParser(
        prog=os.path.basename(os.path.normpath(sys.argv[0])), description="Checks a whole election.",
        epilog="Exit codes: 0 YES, 1 NO, 3 cannot tell, 2 wrong usage, 66 unreadable file, "
               "69 Python is too old, 70 internal error, 74 unwritable output.")
    parser.add_argument("archive")
    parser.add_argument("second", nargs="?", type=poster.read, metavar="fingerprint",
                        help="the 64 digits on the poster, or its six words in quotes")
    parser.add_argument("-f", "--fingerprint", type=poster.read, help="the same, as an option")
    parser.add_argument("--gamma", type=int, default=0, metavar="COUNT",
                        help="so many nodes must vouch for end and result")
    args = parser.parse_intermixed_args()
    if args.fingerprint and args.second:
        parser.error("give only one fingerprint")
    fingerprint = args.fingerprint or args.second
    data = read_archive(args.archive)
    paths = find_archives(args.archive, data, fingerprint)
    if paths:
        return verify_votes(paths, {args.archive: data}, fingerprint, args.gamma)
    audit = Audit(data, fingerprint, args.gamma).run()
    show(audit)
    return conclude(audit)
