"""
stored_join.py: hands a stored `join` election over to today's programs. The computers keep their
folders, and people keep their red drives, secret words and voting cards.
"""
import contextlib
import json

from testlib import read_text
from testlib.polls.joined_election import Town
from testlib.polls.replacing import read_poster
from testlib.releases import stored

VOTERS, VOTED = 10, 7


def archive(release, name):
    return f"{stored.COMPAT}/{release}/join-{name}.tar.xz"


@contextlib.contextmanager
def continued(release, name, make_town=lambda folder: Town(folder, voters=VOTERS)):
    """Today's people at the stored computers, on which nothing runs yet. `town.lost` lists the
    computers that were replaced, which are switched off."""
    with stored.new_folder() as folder:
        stored.unpack(archive(release, name), folder)
        town = make_town(folder)
        town.lost = []
        try:
            town.notes = json.loads(read_text(folder, "notes.json"))
            town.cards, town.cast = town.notes["cards"], town.notes["cast"]
            for person in town.people:
                person.words = town.notes["words"][person.name]
                if number := town.notes.get("replacements", {}).get(person.name):
                    person.lose_computer()
                    town.lost.append(person.computer)
                    person.computer = town.Computer(town, number)
                    read_poster(person, town.trustees[2])
            yield town
        finally:
            for computer in town.lost:
                computer.switch_off()
            town.stop()


def close(town, trustees):
    """The remaining voters vote, and these trustees close the polls."""
    town.vote(VOTERS - len(town.cast))
    for trustee in trustees:
        trustee.sees(f"{VOTERS} votes have been cast")
        trustee.type("close")


def count(trustees):
    """After a replacement, nothing is counted unattended."""
    for trustee in trustees:
        trustee.answers["type never"] = "never"
        trustee.sees("Step 9 of 9")
        trustee.follow("count")
        trustee.sees("You have done your part")


def finish(town):
    """The remaining voters vote, and three verifiers accept a result that equals all votes."""
    close(town, town.trustees[:3])
    town.check_elsewhere(*town.check_result(town.organiser))
