"""
replacing.py: what the people of joined_election.py do when a computer is lost, or found again.
"""
import re

from testlib import expect, expect_in, wait_for
from testlib.polls.joined_election import PATIENCE_S, Person

RETIRED = "This computer has been replaced, and no longer takes part"
TOLERANT = "goes on even if 1 trustee's computer fails"


def says(person, text):
    wait_for(person.status, lambda: text in person.status(), PATIENCE_S, 1)


def read_poster(person, helper):
    """The person will take the poster's missing word from the helper's screen."""
    def missing():
        shown = wait_for("the poster's words", lambda: re.findall(
            r"On the poster:((?:\s+[A-Z]+\b){6})", helper.screen), PATIENCE_S, 0.2)
        asked = re.findall(r"[A-Z_]+(?:  [A-Z_]+){5}", person.screen)[-1]
        return shown[-1].split()[asked.split().index("______")]
    person.answers["poster"] = missing


def replace(town, person, helper):
    """Follows the helper's screen once it has missed the person. Returns the old computer."""
    old = person.computer
    read_poster(person, helper)
    helper.sees(f"The computer of {person.name.split(',')[0]} does not answer")
    town.replace_computer(person, helper)
    person.sees("has taken the place of the lost one")
    return old


def expect_retirement(town, computer):
    """Somebody switches a replaced computer on, and types `kalpis join`."""
    computer.switch_on()
    finder = Person(town, "a finder", computer)
    finder.join()
    expect(finder.exit_code() != 0, True, "a failure")
    expect_in(" ".join(finder.screen.split()), RETIRED, "Use only the new computer")
    wait_for("its programs to end", lambda: computer.programs() <= {"sh", "sleep"}, PATIENCE_S)
    expect_in(finder.status(), RETIRED)
    computer.switch_off()
