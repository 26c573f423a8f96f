"""
leaving.py: how the people of joined_election.py leave an election, and what must be gone
afterwards.
"""
import glob

from testlib import expect, wait_for
from testlib.polls.joined_election import PATIENCE_S

OFFER, ENTRIES_MAX = "type destroy", 4


def keys(person):
    return glob.glob(person.file_pattern("**/*.key"), recursive=True)


def has_left(person):
    expect(person.exit_code(), 0, "the exit code")
    wait_for(lambda: f"the end of {person.computer.programs()}",
             lambda: person.computer.programs() <= {"sh", "sleep"}, PATIENCE_S)


def destroys(person, begin, before=None):
    """`begin` types the first command. The entries are counted from there, or from the prompt
    numbered `before`."""
    before = len(person.prompts) if before is None else before
    expect(keys(person) != [], True, "keys at first")
    person.answers[OFFER] = "destroy"
    begin()
    person.sees("keys and logs have been deleted")
    has_left(person)
    expect(keys(person), [], "the keys that are left")
    entries = person.prompts[before:]
    expect(len(entries) <= ENTRIES_MAX, True, f"at most four entries: {entries}")
    print(f"# {person.name}: {len(entries)} entries")


def command(person, word):
    """Types `kalpis WORD` in a shell, which counts as an entry."""
    person.prompts.append(f"kalpis {word}")
    if word == "join":
        person.join()
    else:
        person.start(word)


def leaves(person):
    destroys(person, lambda: command(person, "leave"))


def stops(person):
    destroys(person, lambda: person.type("stop"))


def asks_without_words(person, begin):
    """Returns the answers to restore."""
    usual = dict(person.answers)
    person.answers.update({OFFER: "destroy", "Secret words": "", "type lost": "lost"})
    begin()
    person.sees("a second request destroys them")
    return usual
