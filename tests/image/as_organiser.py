"""as_organiser.py: the laptop belongs to an organiser who is also a trustee. It has a cable."""
import glob
import json
import re
import shutil
import subprocess

from testlib import PROGRAMS, expect, expect_in, read, wait_for
from testlib.polls.desk import codes_of, pdf_text
from testlib.polls.joined_election import KIOSK, MAYORS, ORGANISER
from testlib import qr
from hall import MENU, Hall
from laptop import PATIENCE_S, fat_drive
from network import run

CHOOSER = "If it is not listed"


def start(folder, image):
    town = Hall(folder, image, has_separate_organiser=False)
    town.laptop.switch_on()
    town.others = town.trustees[1:]
    town.others[0].name = "Jörg Reyes"
    town.fat, town.red = fat_drive(f"{folder}/fat", "CLUB"), fat_drive(f"{folder}/red", "RED")
    run("mmd", "-i", f"{town.fat}@@1M", "::Office")
    run("mcopy", "-i", f"{town.fat}@@1M", town.voters, "::Office")
    town.laptop.plug_in("fat", town.fat)   # already there when Linux starts
    return town


def files_on(town, drive, pattern):
    """Reads the drive as another computer would."""
    shutil.rmtree(town.folder("read"))
    run("mcopy", "-s", "-i", f"{drive}@@1M", "::*", town.folder("read"))
    return sorted(glob.glob(f"{town.root}/read/{pattern}"))


def choose(town):
    """Picks what the last question asks for. A drive may take a moment to appear."""
    question = town.laptop.shown.rpartition("Which ")[2]
    wanted = "members 2027.csv" if "list of voters" in question else \
        "election.kalpis" if "archive" in question else "RED" if "red one" in question else "CLUB"
    return town.laptop.number_of(wanted) if re.search(rf"\d  {wanted}", question) else ""


def answers(town):
    return {"Secret words": lambda: town.words, "For page": "", "Correct something": "",
            "To go on, press Enter": "", "type agree": "agree", CHOOSER: lambda: choose(town)}


def a_clock_that_is_an_hour_ahead_is_corrected(town):
    laptop = town.laptop
    town.set_up_laptop()
    laptop.answer("other places", "iceland")
    laptop.answer("other places", lambda: laptop.number_of("Reykjavik"))
    expect(town.confirm_time("Atlantic/Reykjavik"), True, "the first guess was wrong")


def the_organiser_types_the_ballot(town):
    laptop = town.laptop
    laptop.plug_in("red", town.red)
    laptop.answer("Type a number", lambda: laptop.number_of("Organise an election"))
    laptop.converse({
        "election called": "Town election", "Your own name": ORGANISER, "Who keeps the list": "me",
        "First trustee": "me", "Next trustee": [*(t.name for t in town.others), ""],
        "first voting machine": KIOSK, "And the next one": "", "What do you vote on": "Mayor",
        "What else do you vote on": "", "First name on the ballot": MAYORS[0],
        "Next name": [MAYORS[1], ""], "a post, a motion or a poll": "1", "How many seats": "",
        "Which majority": "", "Is all of it right": "", "they disappear": town.write_down_words,
        **answers(town)}, "organiser, trustee.*Send each line")


def the_list_comes_from_a_fat_drive_and_the_cards_go_there(town):
    def compare():
        code = re.findall(r"^ +[1-4]\.  ([a-z ]+)$", laptop.shown, re.M)[-4:]
        return "same" if " ".join(code).split() == wait_for("a code", town.others[0].code) else "no"

    def print_cards():
        town.cards = codes_of(*files_on(town, town.fat, "SECRET*/cards.pdf"))
        return "printed"
    laptop = town.laptop
    for person, line in [(p, re.search(rf"{p.name}.*\nkalpis join (\S+)", laptop.shown)[1])
                         for p in [*town.others, town.kiosk]]:
        person.answers["type same"] = "same"
        person.join(line)
    laptop.converse({"type same": compare, "type printed": print_cards, "How many members": "named",
                     **answers(town)}, "type: open")
    expect(len(town.cards), 19, "cards, with five in reserve")


def the_spare_keys_are_on_the_chosen_drive(town):
    expect(len(files_on(town, town.red, "kalpis-spare/*.key")), 3, "spare keys on the red drive")
    expect(files_on(town, town.fat, "kalpis-spare"), [], "spare keys on the other drive")


def save(town):
    town.laptop.type("save")
    town.laptop.converse(answers(town), "The copy is in")


def the_poster_is_copied_and_the_qr_code_can_be_read(town):
    laptop = town.laptop
    laptop.type("page")
    address = laptop.shows(r"their slips at (\S+).*Leave it on")[1]
    expect_in(str(qr.scan(laptop.picture(f"{town.root}/screen.png"))), address)
    laptop.type("")
    laptop.shows("type: save.*Enter menu")
    save(town)
    expect_in(pdf_text(*files_on(town, town.fat, "Town*/1-to-print/poster.pdf")), "Town election")


def a_pulled_drive_stops_its_part_and_the_screen_says_so(town):
    def state():
        return {p["computer"] for p in town.others[0].report()["election"]["participants"]
                if p["person"]["name"] == ORGANISER}
    laptop = town.laptop
    for trustee in town.others:
        trustee.follow("open")
    town.vote(4)
    laptop.shows("4 votes")
    laptop.unplug("boot")
    laptop.shows("has been unplugged.*To switch off")
    wait_for("its silence", lambda: state() == {"silent"}, PATIENCE_S, 1)
    town.vote(2)
    laptop.switch_off("")


def after_a_restart_its_node_is_needed_and_votes(town):
    """Nobody types anything but Enter, and the hardware clock is still an hour ahead."""
    laptop, absent = town.laptop, town.others[-1]
    laptop.switch_on()
    laptop.answer("To continue the election", "")
    laptop.shows("organiser, trustee is running.*6 votes")
    town.check_clock(town.others[0], ORGANISER)
    absent.lose_computer()
    town.vote(5)
    absent.computer.switch_on()
    absent.join()
    absent.sees("11 votes")


def its_share_of_the_key_counts_the_votes(town):
    laptop = town.laptop
    laptop.shows("goes on even if.*type: close")
    laptop.type("close")
    laptop.converse(answers(town), "begun to approve closing|Step [89]")
    for trustee in town.others[:2]:
        trustee.type("close")
    laptop.converse(answers(town), "Ada Lovelace is elected.*result to a USB drive, type: save")


def the_result_is_on_the_fat_drive_and_every_receipt_holds(town):
    town.laptop.plug_in("fat", town.fat)
    save(town)
    archive, = files_on(town, town.fat, "Town*/Kalpis - Town election/election.kalpis")
    town.fingerprint = town.others[0].fingerprint()
    report = json.loads(subprocess.check_output(
        [f"{PROGRAMS}/kalpis", "verify", archive, "-f", town.fingerprint, "--json"]))
    town.check_contests(*report["contests"])
    expect_in(pdf_text(archive.replace("election.kalpis", "result.pdf")), MAYORS[0])
    expect(len(read(archive.replace("election.kalpis", "index.html"))) > 10**5, True, "the page")
    receipts = glob.glob(town.kiosk.file_pattern("keys/*/*.receipts/*.receipt"))
    expect(len(receipts), 11, "receipts")
    for receipt in receipts:
        expect_in(subprocess.check_output([f"{PROGRAMS}/voter-observer", "receipt", receipt, "-a",
                                           archive, "-f", town.fingerprint], text=True),
                  "fate=counted")


def the_menu_checks_that_result(town):
    laptop = town.laptop
    laptop.type("quit")
    laptop.converse(answers(town), MENU)
    laptop.answer("To continue", lambda: laptop.number_of("Check a result"))
    laptop.converse({"on the poster": town.fingerprint, **answers(town)}, "YES: all checks passed")
    laptop.converse(answers(town), MENU)


def the_laptops_disks_and_clock_are_untouched(town):
    town.laptop.switch_off(town.laptop.number_of("Switch off"))
    town.laptop.check_untouched()
    run("fsck.fat", "-n", cut_partition(town.fat))


def cut_partition(drive):
    with open(f"{drive}.partition", "wb") as file:
        file.write(read(drive)[1 << 20:])
    return file.name


CASES = [a_clock_that_is_an_hour_ahead_is_corrected, the_organiser_types_the_ballot,
         the_list_comes_from_a_fat_drive_and_the_cards_go_there,
         the_spare_keys_are_on_the_chosen_drive,
         the_poster_is_copied_and_the_qr_code_can_be_read,
         a_pulled_drive_stops_its_part_and_the_screen_says_so,
         after_a_restart_its_node_is_needed_and_votes, its_share_of_the_key_counts_the_votes,
         the_result_is_on_the_fat_drive_and_every_receipt_holds, the_menu_checks_that_result,
         the_laptops_disks_and_clock_are_untouched]
