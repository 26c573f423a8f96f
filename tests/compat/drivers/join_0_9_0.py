"""
join_0_9_0.py: computers that can run release 0.9.0, whose prompts today's people also answer.

RELEASE_0_9_0 names that release's build folder. Without it, the release is built from the history.
"""
import functools
import os

from testlib import PROGRAMS
from testlib.polls.joined_election import Computer
from testlib.releases.released import build


@functools.cache
def old_programs():
    folder = os.environ.get("RELEASE_0_9_0") or build("5b5ede2cc", "test-build")
    return os.path.abspath(os.path.join(folder, "cheap"))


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
