"""
joined_faults.py: what the tests of faults add to joined_election.py: a short ballot, and files that
a participant's own programs would not send.
"""
import hashlib
import json
import struct

from testlib import read, write_file
from testlib.polls.joined_election import replace

# As in common/desk/workflow_file.h.
MANIFEST, TX = 4, 8
OFFICER, REGISTRAR, TRUSTEE = 1, 2, 3


def redefine(town, is_ranked=False, **more):
    """Adds to the election's definition, and leaves out the ranked question unless it is wanted."""
    definition = {**json.loads(read(town.definition)), **more}
    if not is_ranked:
        definition["styles"][0]["contests"].remove(definition["contests"].pop()["id"])
        town.votes = [(mayor, "") for mayor, _ in town.votes]
    write_file(town.definition, json.dumps(definition))
    return town


def workflow_file(like, kind, role, number, content):
    """`like` is any workflow file of the election."""
    body = like[:32] + bytes([kind, role, number]) + struct.pack(">I", len(content)) + content
    return body + hashlib.sha256(body).digest()


def listed(file):
    return struct.pack(">I", len(file)) + file


def send_tx(person, role, number, tx):
    """Adds a transaction to the files that this person's computer sends."""
    path, like = person.file("work/files-0"), read(person.file("work/pinned"))[4:]
    replace(path, read(path) + listed(workflow_file(like, TX, role, number, tx)))


def says(person, sentence):
    return sentence in person.status()
