"""
upgrading_laptop.py: computers that can run the previous release (released.py), whose prompts
today's people also answer.
"""
import functools
import os

from testlib import PROGRAMS
from testlib.polls.joined_election import Computer
from testlib.releases.released import previous_build


@functools.cache
def old_programs():
    return os.path.join(previous_build("test-build"), "cheap")


class Laptop(Computer):
    is_old = False

    def command(self, *words, term="dumb"):
        line = super().command(*words, term=term)
        return [word.replace(PROGRAMS, old_programs()) if self.is_old else word for word in line]


def upgrade(person):
    """As the manual says. The old release's service runs until the new one takes over."""
    person.type("quit")
    person.exit_code()
    person.computer.is_old = False
    person.join()
