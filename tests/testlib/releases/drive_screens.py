"""
drive_screens.py: holds the election of tests/desk/desk_election.py on a USB drive, and records what
each official reads. tests/compat/0.8.0/drive.txt has the record of that release; `…` in it
matches anything.
"""
import re
import sys
import tempfile

from testlib import ROOT, expect, read_text, write_file
from testlib.releases.released import reworded
from testlib.terminal import ESCAPES

sys.path.append(f"{ROOT}/tests/desk")
from desk_election import COUNTED, Workflow, make_town   # noqa: E402

RECORD = f"{ROOT}/tests/compat/0.8.0/drive.txt"
# What differs from one election to the next.
VARYING = [r"/tmp/\S+|/dev/shm/\S+", r"127\.0\.0\.1:\d+|\d+(?:\.\d+){3}(?::\d+)?",
           r"^ +[A-Z_]+(?:  [A-Z_]+){5}$", r"^        [a-z]+(?: [a-z]+){4}$",
           r"(?:\b[0-9a-f]{4}\s+){7,}[0-9a-f]{4}\b", r"\b[0-9a-f]{64}\b",
           r"\b20\d\d-\d\d-\d\d(?:[ T]\d\d:\d\d)?", r"\b\d\d:\d\d\b",
           r"(?<=from the poster > )\w+", r"(?<=Secret words > ).+",
           r"(?<=connect to this one at )(?s:.*?)(?=\nIf that is right)",   # this machine's name
           r"WAIT  Waiting for 1 voting machine to close:\n.*\n.*"]


def flat(text):
    return " ".join(text.split())


def today(text):
    """Stored words, as they may have been reworded (reworded/README.md)."""
    text = flat(text)
    for old, new in reworded():
        text = re.sub(".*?".join(map(re.escape, flat(old).split("…"))), lambda _, n=new: flat(n),
                      text)
    return text


def pattern(text):
    return re.compile(".*?".join(re.escape(part.strip()) for part in text.split("…")))


def stored_screens():
    """{name: what that person read, in today's words}"""
    parts = re.split(r"^=== (.*) ===$", read_text(RECORD), flags=re.M)[1:]
    return {name: today(text) for name, text in zip(parts[::2], parts[1::2])}


def press_enter_at_new_questions(person, stored):
    answer = person.answer

    def answer_if_known(question):
        begin = re.sub("|".join(VARYING), "…", question).partition("…")[0]
        return answer(question) if begin in stored else ""
    person.answer = answer_if_known


def hold(stored=None):
    """Returns {name: that person's screens}. Enter answers the questions that `stored` lacks."""
    place = make_town(tempfile.mkdtemp())
    try:
        for name, text in (stored or {}).items():
            press_enter_at_new_questions(place.people[name], text)
        last = Workflow(place).hold()
        expect(bool(re.search(COUNTED, last.screen, re.S)), True, last.screen)
    finally:
        place.shut_down()
    return {name: ESCAPES.sub("", "\n".join(p.screens)) for name, p in place.people.items()}


def record():
    text = "".join(f"=== {name} ===\n{screens}\n" for name, screens in hold().items())
    text = re.sub("|".join(VARYING), "…", text, flags=re.M)
    text = re.sub(r"\n{3,}", "\n\n", re.sub(r" +$", "", text, flags=re.M))
    write_file(RECORD, text.strip() + "\n")


def missing(stored, screens):
    """The stored sentences that do not appear on these screens, in their order."""
    screens, at, lost = flat(screens), 0, []
    for sentence in re.split(r"(?<=[.?:>]) ", stored):
        if found := pattern(sentence).search(screens, at):
            at = found.end()
        else:
            lost.append(sentence)
    return lost
