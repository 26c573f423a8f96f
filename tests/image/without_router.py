"""
without_router.py: an organiser tests her laptop, and then holds an election with nothing but
cables, a receipt printer, and a list on an NTFS drive that Windows has not ejected.
"""
import os
import time

from testlib import expect, expect_in, read, read_text, wait_for, write_file
from testlib.polls.ballot_papers import printer_answers
from testlib.polls.joined_election import KIOSK, MAYORS, ORGANISER, SIX_DIGITS
from testlib.polls.receipts import Printer, codes
from as_organiser import answers, files_on
from hall import MENU, Hall
from laptop import PATIENCE_S, fat_drive
from network import run


def dirty_drive(path, file):
    """ntfsfix sets the flag that asks Windows for a check."""
    write_file(partition := f"{path}.partition", bytes(16 << 20))
    run("mkntfs", "-q", "-F", "-f", "-L", "DIRTY", "-p", "2048", partition)
    run("ntfscp", partition, file, os.path.basename(file))
    run("ntfsfix", partition)
    write_file(path, bytes(1 << 20) + read(partition))
    run("sfdisk", "--quiet", path, stdin="start=2048, type=7")
    return path


def start(folder, image):
    town = Hall(folder, image, has_router=False, trustees=2)
    town.laptop.switch_on()
    town.others, town.printer = [*town.trustees, town.kiosk], Printer()
    for person in town.others:
        person.computer.set_address(f"169.254.7.{person.computer.number}")
    town.fat, town.red = fat_drive(f"{folder}/fat", "CLUB"), fat_drive(f"{folder}/red", "RED")
    town.dirty = dirty_drive(f"{folder}/dirty", town.voters)
    return town


def the_cable_connects_and_the_menu_shows_the_version(town):
    laptop = town.laptop
    town.set_up_laptop()
    laptop.answer("other places", "bern")
    laptop.answer("other places", lambda: laptop.number_of("Bern"))
    town.confirm_time("Europe/Zurich")
    laptop.shows(r"Kalpis \d+\.\d+\.\d+ .*Network: cable")


def change_keyboard(laptop, name):
    laptop.answer("Type a number", lambda: laptop.number_of("Change the"))
    laptop.answer("To go back", lambda: laptop.number_of("Keyboard"))
    laptop.answer("To keep", lambda: laptop.number_of(name))


def the_laptops_test_shows_czech_dead_keys_and_the_number_pad(town):
    laptop = town.laptop
    for name in "fat", "red", "dirty":
        laptop.plug_in(name, getattr(town, name))
    laptop.plug_in_printer(town.printer.device)
    laptop.uses_number_pad = True   # the Czech keyboard has letters where others have digits
    change_keyboard(laptop, "Čeština")
    laptop.answer("Type a number", lambda: laptop.number_of("Test this laptop"))
    laptop.shows("all ten digits.*>")
    for keys in ["shift", "equal"], ["shift", "s"], ["equal"], ["a"], ["shift", "equal"], ["r"]:
        laptop.press(*keys)
    laptop.type("0123456789")
    laptop.shows("Šář0123456789")


def the_laptop_is_fit_and_the_report_says_why(town):
    laptop = town.laptop
    laptop.converse({"To skip this test, press": "1", "inches": "", "put them on": "",
                     "If both are right": "", "If you have none": ""}, "To save a report.*>")
    expect_in(laptop.shown, "with a voice: fit", "that prints: fit", "No battery")
    expect((len(set(read(laptop.path("sound.wav")))) > 100, len(town.printer.papers)), (True, 1),
           "(speech, test slips)")
    laptop.type("1")
    laptop.shows(r"DIRTY \(.*\): It can only be read")
    laptop.converse(answers(town), MENU)
    expect_in(read_text(*files_on(town, town.fat, "Kalpis*/laptop-test.txt")), "layout=cz",
              "pixels=1366x768", "driver=snd_hda_intel", "sync_ms=")
    change_keyboard(laptop, "Deutsch (Deutschland)")


def the_idle_menu_does_not_write_to_the_drive(town):
    def is_quiet():
        before = town.laptop.drive_writes()
        time.sleep(12)   # two of ext4's intervals between commits
        return 0 < before == town.laptop.drive_writes()
    town.laptop.shows(MENU)
    wait_for("a pause in the writes", is_quiet, PATIENCE_S)


def the_organiser_pairs_with_everybody(town):
    laptop = town.laptop
    laptop.answer("Type a number", lambda: laptop.number_of("Organise an election"))
    laptop.converse({
        "election called": "Town election", "Your own name": ORGANISER, "Who keeps the list": "me",
        "First trustee": town.trustees[0].name, "Next trustee": [town.trustees[1].name, ""],
        "must be held again": "yes", "first voting machine": KIOSK, "And the next one": "",
        "What do you vote on": "Mayor", "What else do you vote on": "",
        "First name on the ballot": MAYORS[0], "Next name": [MAYORS[1], ""],
        "a post, a motion or a poll": "1", "How many seats": "", "Which majority": "",
        "Is all of it right": "", "they disappear": town.write_down_words, **answers(town)},
        "Type: pair")
    laptop.type("pair")
    for person in town.others:
        town.connect(person)
        laptop.answer(f"{person.name}: type its six digits", person.sees(SIX_DIGITS)[1])
        last = laptop.shows(rf"for {person.name}, now type these four: (\d+)")[1]
        person.sees("shows four digits.*?press Enter > ")
        person.enter(last)
        person.sees("invitation has been accepted")


def the_list_is_read_from_the_dirty_drive_and_the_cards_are_receipts(town):
    town.laptop.converse({"How many members": "list", "type printed": "printed",
                          "type copy": "receipt", **printer_answers(town.printer), **answers(town)},
                         "exist only on paper|Step [67] of 9")
    town.cards = [codes(paper, f"{town.root}/card.png")[0] for paper in town.printer.papers[1:]]
    expect(len(set(town.cards)) >= 14, True, f"a card for each voter, among {len(town.cards)}")
    expect(files_on(town, town.fat, "SECRET*"), [], "cards on the USB drive")


def a_card_votes_at_another_computer(town):
    town.open_polls()
    town.vote(1)
    town.laptop.shows("1 vote")


def the_power_button_switches_off_and_the_log_survives(town):
    laptop = town.laptop
    laptop.type("quit")
    laptop.converse(answers(town), MENU)
    laptop.order("set-action", shutdown="pause")
    laptop.order("system_powerdown")
    wait_for("the end", lambda: laptop.order("query-status")["status"] == "shutdown", PATIENCE_S)
    laptop.cut_power()
    laptop.switch_on()
    laptop.plug_in("fat", town.fat)
    laptop.answer("To continue", lambda: laptop.number_of("Copy a result"))
    laptop.answer("What do you want to copy", lambda: laptop.number_of("The logs"))
    laptop.converse(answers(town), "The copy is in")
    log = read_text(*files_on(town, town.fat, "Kalpis*/logs.txt"))
    expect((log.count("--- Kalpis"), "dirty" in log), (2, True), f"(boots, a warning) in {log}")


CASES = [the_cable_connects_and_the_menu_shows_the_version,
         the_laptops_test_shows_czech_dead_keys_and_the_number_pad,
         the_laptop_is_fit_and_the_report_says_why, the_idle_menu_does_not_write_to_the_drive,
         the_organiser_pairs_with_everybody,
         the_list_is_read_from_the_dirty_drive_and_the_cards_are_receipts,
         a_card_votes_at_another_computer, the_power_button_switches_off_and_the_log_survives]
