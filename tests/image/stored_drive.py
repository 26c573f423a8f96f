"""stored_drive.py: the laptop is the locked voting machine that 0.9.0 left in mid-vote."""
import json
import os
import subprocess

from testlib import read, read_text, write_file
from testlib.polls.joined_election import KIOSK
from testlib.releases import stored
from as_kiosk import LOCKED, start_voting, vote
from hall import MENU, Hall
from network import run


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
