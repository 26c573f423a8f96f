"""typed_ballot.py: an officer who enters a ballot in the USB workflow, or in a form."""
import json
import os
import subprocess
import tempfile

from testlib import PROGRAMS, read
from testlib.polls.desk import Place
from testlib.polls.registers import Sheet, excel

TRUSTEES = ["Ruth Okafor", "Tom Reyes", "Mina Sato", "Ola Nowak"]
PEOPLE = [["Part", "Name"], ["Officer", "Anna Lind"], ["Registrar", "Piet Vos"],
          *(["Trustee", name] for name in TRUSTEES), ["Voting machine", "Hall"]]


def officer(folder, answers):
    """Answers are tried before those about the officials."""
    usual = {"What is the election called?": "Club", "Your own name": "Anna Lind",
             "telephone number": "", "Who keeps the list": "me", "First trustee": TRUSTEES[0],
             "Next trustee": [*TRUSTEES[1:], ""], "run it themselves": "",
             "first voting machine": "Hall", "And the next one": "", "how many minutes": "",
             "If it is right": ""}
    return Place(tempfile.mkdtemp(dir=folder), PROGRAMS).person(
        "Anna Lind", "tally-officer", "stick",
        answers={**answers, **{k: v for k, v in usual.items() if k not in answers}})


def enter(who):
    """Answers until the election is on the drive.  Returns its definition."""
    who.visit(stop_at="When you have written them down")
    stored = read(who.place.stick, "kalpis", "people.kalpis").decode(errors="replace")
    return json.JSONDecoder().raw_decode(stored, stored.index('{\n  "format"'))[0]


def enter_by_command(who):
    """Gives the same answers to `tally-officer new`.  Returns the definition."""
    out = os.path.join(who.home, "definition.json")
    who.arguments = lambda: [who.command[0], "new", "--out", out]
    if who.visit() != 0:
        raise AssertionError(who.screen)
    return json.loads(read(out))


def write_form(folder, election, ballot, rules=None):
    """`ballot` and `rules` begin with their headings."""
    path = os.path.join(tempfile.mkdtemp(dir=folder), "form.xlsx")
    excel(path, [Sheet("Election", [["Question", "Your answer"], ["Name of the election", "Club"],
                                    *election]),
                 Sheet("Ballot", ballot), Sheet("People", PEOPLE),
                 *([Sheet("Rules", rules)] if rules else [])])
    return path


def run_new(form, *options):
    return subprocess.run([f"{PROGRAMS}/tally-officer", "new", "-F", form, "-o", f"{form}.json",
                           *options], env={**os.environ, "LC_ALL": "C"}, stdin=subprocess.DEVNULL,
                          capture_output=True, encoding="utf-8", check=False)


def define(form, *options):
    """Runs `tally-officer new` without a terminal.  Returns the definition or None, and what it
    said."""
    done = run_new(form, *options)
    said = " ".join((done.stdout + done.stderr).replace("\n    |", " ").split())
    return json.loads(read(f"{form}.json")) if done.returncode == 0 else None, said
