"""stored_drive.py: the laptop is the locked voting machine that 0.9.0 left in mid-vote."""
import ctypes
import ctypes.util
import glob
import json
import os
import struct
import subprocess

from testlib import expect, read, read_text, write_file
from testlib.polls.joined_election import KIOSK
from testlib.releases import stored
from as_kiosk import LOCKED, start_voting, vote
from hall import MENU, Hall
from network import run

RELEASED_COST = struct.pack(">II", 3, 256 << 10)   # crypto/seal_floor.c


def raise_cost(path, purpose, secret):
    """The test programs that stored a file encrypted it at a cost that released programs refuse.
    This encrypts the same content again, as crypto/seal.c does."""
    def start_stream(direction, head):
        passes, kib = struct.unpack(">II", head[9:17])
        key = buffer(32)
        expect(sodium.crypto_pwhash(key, size(32), secret, size(len(secret)), head[17:],
                                    size(passes), size(kib << 10), 2), 0, "Argon2id")
        getattr(sodium, f"crypto_secretstream_xchacha20poly1305_init_{direction}")(
            state, nonce, key)
        return head + purpose, size(len(head + purpose))
    sodium = ctypes.CDLL(ctypes.util.find_library("sodium"))
    sodium.sodium_init()
    buffer, size, old = ctypes.create_string_buffer, ctypes.c_uint64, read(path)
    state, nonce, body = buffer(64), buffer(old[33:57], 24), buffer(old[57:], len(old) - 57)
    plain, head, final = buffer(len(body) - 17), old[:9] + RELEASED_COST + old[17:33], 3
    expect(sodium.crypto_secretstream_xchacha20poly1305_pull(
        state, plain, None, None, body, size(len(body)), *start_stream("pull", old[:33])), 0, path)
    sodium.crypto_secretstream_xchacha20poly1305_push(
        state, body, None, plain, size(len(plain)), *start_stream("push", head), final)
    write_file(path, head + nonce.raw + body.raw)


def add_partition(drive, folder):
    """As the first boot of 0.9.0 made it, with the stored files."""
    for path in stored.files(folder):
        if folder.encode() in (content := read(path)):
            write_file(path, content.replace(folder.encode(), b"/drive"))
    run("chown", "-R", "1000:1000", f"{folder}/home")
    run("sfdisk", "--relocate", "gpt-bak-std", drive)
    run("sfdisk", "--append", drive, stdin="size=1GiB, type=linux, name=elections")
    table = json.loads(subprocess.check_output(["sfdisk", "--json", drive]))["partitiontable"]
    run("mkfs.ext4", "-q", "-F", "-E", f"offset={512 * table['partitions'][1]['start']},nodiscard",
        "-d", folder, drive, "1g")


def start(folder, image):
    stored.unpack(os.path.join(stored.COMPAT, "0.9.0/join-image.tar.xz"), folder)
    town = Hall(folder, image, trustees=2)
    town.notes = json.loads(read_text(folder, "notes.json"))
    town.cards, town.cast = town.notes["cards"], town.notes["cast"]
    town.words = town.notes["words"][KIOSK]
    town.kiosk.computer.switch_off()
    key, = glob.glob(f"{folder}/laptop-4/drive/home/.local/share/kalpis/joined/*/keys/*/*.key")
    raise_cost(key, b"key-kiosk", town.words.encode())
    raise_cost(key.replace(".key", ".pin"), b"staff-pin", town.notes["pin"].encode())
    add_partition(town.laptop.drive, f"{folder}/laptop-4/drive")
    town.laptop.switch_on()
    town.laptop.layout = "de"
    for trustee in town.trustees:
        trustee.words = town.notes["words"][trustee.name]
        trustee.join()
    return town


def it_is_still_locked_and_the_old_pin_unlocks_it(town):
    laptop = town.laptop
    laptop.shows(LOCKED)
    laptop.answer("type the PIN", town.notes["pin"])
    town.set_up_laptop()
    laptop.answer("other places", lambda: laptop.number_of("Berlin"))
    town.confirm_time("Europe/Berlin")
    laptop.shows(MENU)


def an_old_card_votes_and_all_votes_are_counted(town):
    town.laptop.answer("To continue", "")
    start_voting(town)
    for mayor in 2, 1, 1:
        vote(town, mayor)
    for trustee in town.trustees:
        trustee.sees("10 votes have been cast")
        trustee.type("close")
    town.check_result(town.trustees[0])


CASES = [it_is_still_locked_and_the_old_pin_unlocks_it, an_old_card_votes_and_all_votes_are_counted]
