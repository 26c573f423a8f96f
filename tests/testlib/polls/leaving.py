"""
leaving.py: how the people of joined_election.py leave an election, and what must be gone
afterwards.
"""
import glob
import os
import struct

from testlib import BUILD, expect, wait_for, write_file
from testlib.polls.joined_election import PATIENCE_S, Computer
from network import run

OFFER, ENTRIES_MAX = "type destroy", 4
# Each drops its own options, and runs the rest.
MOCKS = {"systemd-inhibit": 'shift 5; exec "$@"', "gnome-session-inhibit": 'shift 6; "$@"'}


class Laptop(Computer):
    """It has its own clock, and mocks of the programs that keep it awake."""

    def __init__(self, town, number):
        self.clock, self.mocks = f"{town.root}/clock-{number}", town.folder("mocks")
        write_file(self.clock, bytes(24))
        for name, script in MOCKS.items():
            if not os.path.exists(path := f"{self.mocks}/{name}"):
                write_file(path, f"#!/bin/sh\n{script}\n")
                os.chmod(path, 0o755)
        super().__init__(town, number)

    def switch_on(self):
        super().switch_on()
        run(*self.inside(), "sh", "-c", "mount -t tmpfs run /run && mkdir -p /run/systemd/system")

    def command(self, *words, term="dumb"):
        return ["env", f"SHIFTED_CLOCK={self.clock}", f"LD_PRELOAD={BUILD}/tests/e2e/shifted.so",
                f"PATH={self.mocks}:{os.environ['PATH']}", *super().command(*words, term=term)]

    def set_clock(self, ahead_s):
        with open(self.clock, "r+b") as f:
            f.write(struct.pack("q", ahead_s))

    def is_kept_awake(self):
        """Both inhibitors last for as long as their `cat` runs."""
        return "cat" in self.programs()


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
