"""
stored_join.py: hands a `join` election of 0.8.0 over to today's programs. The computers keep their
folders, and people keep their red drives, secret words and voting cards.
"""
import contextlib
import glob
import json

from testlib import read_text, write_file
from testlib.polls.joined_election import Town
from testlib.releases import stored

VOTERS, VOTED = 10, 7


def archive(name):
    return f"{stored.COMPAT}/0.8.0/join-{name}.tar.xz"


def notes_of(town):
    return {"words": {p.name: p.words for p in town.people}, "cards": town.cards, "cast": town.cast}


def take_notes(town, notes):
    town.cards, town.cast = notes["cards"], notes["cast"]
    for person in town.people:
        person.words = notes["words"][person.name]


def pack(town, name):
    write_file(f"{stored.FOLDER}/notes.json", json.dumps(notes_of(town), indent=1))
    folders = [path for pattern in ("home-*", "red-*")
               for path in sorted(glob.glob(pattern, root_dir=stored.FOLDER))]
    stored.pack(archive(name), "notes.json", *folders, without=[".cache"])


@contextlib.contextmanager
def continued(name):
    """Today's people at the stored computers, on which nothing runs yet."""
    with stored.new_folder() as folder:
        stored.unpack(archive(name), folder)
        town = Town(folder, voters=VOTERS)
        try:
            take_notes(town, json.loads(read_text(folder, "notes.json")))
            yield town
        finally:
            town.stop()


def finish(town):
    """The remaining voters vote, and three verifiers accept a result that equals all votes."""
    town.vote(VOTERS - len(town.cast))
    for trustee in town.trustees[:3]:
        trustee.sees(f"{VOTERS} votes have been cast")
        trustee.type("close")
    town.check_elsewhere(*town.check_result(town.organiser))
