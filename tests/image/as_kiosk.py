"""as_kiosk.py: the laptop is a voting machine with a German keyboard, on Wi-Fi, with a printer."""
import os
import re
import subprocess

from testlib import PROGRAMS, expect, expect_in, read, wait_for
from testlib.polls.ballot_papers import printer_answers
from testlib.polls.joined_election import KIOSK, MAYORS, SECOND_KIOSK
from testlib.polls.receipts import Printer, codes
from hall import MENU, Hall
from laptop import KEYS, PATIENCE_S, WIFI, WIFI_PASSWORD

PIN = "275093"
START = "your voting card"
IN_KIOSK = r"\A[^\n]*(Town election|F1 Help)"
LOCKED = "This voting machine is locked.*>\\Z"
OTHER_KEYS = [*(f"f{n}" for n in range(1, 13)), *"""esc tab ret spc backspace delete insert home end
              pgup pgdn up down left right print sysrq scroll_lock pause menu kp_decimal power
              sleep""".split()]
MODIFIERS = ["", "shift", "ctrl", "alt", "alt_r", "meta_l", "ctrl alt", "ctrl alt_r", "ctrl shift",
             "alt shift", "alt print"]


def start(folder, image):
    town = Hall(folder, image, has_wifi=True)
    town.laptop.switch_on()
    town.second = town.person(SECOND_KIOSK)
    town.organiser.answers["And the next one"] = [SECOND_KIOSK, ""]
    return town


def the_menu_appears_with_secure_boot_on(town):
    town.laptop.shows("Language, Sprache")
    wait_for("the kernel's word on Secure Boot",
             lambda: b"Secure boot enabled" in read(town.laptop.path("journal.log")))


def the_settings_are_a_german_keyboard_and_wpa2(town):
    """The password has letters and signs that a US keyboard has elsewhere."""
    laptop, tries = town.laptop, []

    def network():
        is_listed = WIFI in laptop.shown.rpartition("\n\n")[2]
        return "" if "Network: Wi-Fi" in laptop.shown else \
            laptop.number_of(WIFI if is_listed else "Search again")

    def password():
        expect(len(tries) < 2, True, f"the right password was accepted:\n{laptop.shown}")
        tries.append(WIFI_PASSWORD if tries else "not-the-password")
        return tries[-1]
    laptop.answer("Language", "1")
    laptop.answer("To keep English", lambda: laptop.number_of("Deutsch (Deutschland)"))
    laptop.layout = "de"
    laptop.converse({"To go on as it is": network, "What is the password": password}, "Berlin")
    laptop.answer("other places", lambda: laptop.number_of("Berlin"))
    town.confirm_time("Europe/Berlin")
    expect_in(laptop.shown, f'Wi-Fi "{WIFI}"')
    expect(len(tries), 2, "passwords that were typed")


def it_pairs_as_a_voting_machine(town):
    town.begin()
    town.invite(*town.trustees, town.second)
    town.trustees[0].sees("Step [56] of 9")
    town.organiser.sees("Print this file now.*deleted from this computer")
    town.second.sees("To start it")   # its approval would interrupt the organiser's next command
    pair(town)
    town.open_polls()
    town.check_clock(town.trustees[0], KIOSK)


def pair(town):
    laptop, anna = town.laptop, town.organiser
    town.begin_pairing()
    laptop.answer("Type a number", lambda: laptop.number_of("Join an election"))
    anna.enter(laptop.converse({}, r"six digits: (\d+ \d+)")[1])
    laptop.answer("four digits", anna.sees(r"type these four: (\d+)")[1])
    laptop.shows("invitation has been accepted|Step [1-9] of 9")
    laptop.converse({"type same": lambda: compare(town), "they disappear": town.write_down_words,
                     "Secret words": lambda: town.words}, "Start it")


def compare(town):
    code = re.findall(r"^ +[1-4]\.  ([a-z ]+)$", town.laptop.shown, re.M)[-4:]
    return "same" if " ".join(code).split() == town.trustees[1].code() else "different"


def start_voting(town):
    town.laptop.converse({"Start it": "start", "Secret words": lambda: town.words,
                          "Passphrase": lambda: town.words, "New PIN": PIN, "The same again": PIN},
                         START)


def a_receipt_printer_is_found_and_the_machine_starts(town):
    laptop = town.laptop
    town.printer = Printer()
    laptop.plug_in_printer(town.printer.device)
    wait_for("the serial port", lambda: b"attached to ttyUSB0" in read(laptop.path("journal.log")))
    laptop.shows("Start it")
    laptop.answer("Start it", "printer")
    laptop.converse(printer_answers(town.printer), "will now print slips.*type: go")
    laptop.type("go")
    laptop.uses_number_pad = True
    start_voting(town)


def vote(town, mayor, meanwhile=lambda: None):
    """Returns the ballot number, if the machine has a printer."""
    laptop = town.laptop
    laptop.keys(["ret"], "Type the code")
    laptop.write(town.cards[len(town.cast)])
    laptop.keys(["ret"], "Is this your ballot")   # run_off.py has today's shorter sequence
    laptop.keys(["ret"], "Choose 1")
    laptop.keys(["down"] * mayor + ["ret"], "You chose")
    meanwhile()
    laptop.keys(["right"], "Is this what you want")
    number = laptop.keys(["ret"], r"(?:must show this number: (\S+)|Write this).*Cast my ballot")[1]
    laptop.keys(["ret"], "You have voted")
    town.cast.append((mayor, ""))
    laptop.keys(["ret"], START)
    return number


def listen(laptop, recording, start):
    """The voter starts the voice, and hears it out."""
    def heard():   # QEMU makes the file when it first needs it
        return read(path) if os.path.exists(path) else b""
    path = laptop.path(recording)
    before = len(heard())
    start()
    wait_for("speech", lambda: len(set(heard()[before:])) > 100, PATIENCE_S, 0.5)
    wait_for("silence", lambda: len(set(heard()[-40000:])) == 1, PATIENCE_S, 0.5)


def a_voter_hears_the_ballot_and_gets_a_slip(town):
    listen(town.laptop, "sound.wav", lambda: town.laptop.press("m"))
    town.numbers = [vote(town, 2)]
    wait_for("the slip", lambda: len(town.printer.papers) == 1, PATIENCE_S)
    expect_in(str(codes(town.printer.papers[0], f"{town.root}/slip.png")), town.numbers[0])


def a_pin_from_the_number_pad_opens_the_staff_screen_and_unlocks(town):
    laptop = town.laptop
    laptop.keys(["f1"], "I am a poll worker")
    laptop.keys(["up", "ret"], "type the PIN")
    laptop.write(PIN)
    # Under emulation, checking the PIN can outlast CHAINLINK_LOST_MS. The report is then longer
    # until the nodes have answered again.
    if laptop.keys(["ret"], "The polls are open.*(Read on|Back to voters)")[1] != "Back to voters":
        laptop.keys(["ret"], "Unlock this computer")   # the staff screen has two pages
    laptop.keys(["up", "ret"], "type: go")
    laptop.type("go")
    start_voting(town)


def vote_in_every_text_size(town):
    """The sizes follow each other as usual, large, very large and small."""
    def try_sizes():
        for _ in range(4):
            heights.append(laptop.reader.size[1])
            laptop.keys(["f1"], "Text size")
            laptop.keys(["down", "ret"], "Text size")
            laptop.wait("another size", lambda: "Text size" in laptop.text() and
                        laptop.reader.size[1] != heights[-1])
            laptop.keys(["esc"], ".*".join(MAYORS))
    laptop, heights = town.laptop, []
    town.numbers.append(vote(town, 1, try_sizes))
    print(f"    {laptop.screen}: fonts of {heights} pixels")
    expect(heights[3] < heights[0] < heights[1] < heights[2], True, f"four sizes in {heights}")
    expect(laptop.screen[1] // heights[0], 24, "rows of the usual size")


def the_text_sizes_differ_at_1366_by_768(town):
    vote_in_every_text_size(town)


def no_key_combination_leaves_the_kiosk(town):
    """The screen is checked after each set of modifiers. The keys also move through the kiosk's own
    screens, and change its colours and text size."""
    laptop = town.laptop
    for modifiers in MODIFIERS:
        for key in KEYS + OTHER_KEYS:
            laptop.press(*modifiers.split(), key)
        laptop.shows(IN_KIOSK)
    for _ in range(10):
        laptop.press("ctrl", "alt", "delete")
    laptop.order("system_powerdown")
    laptop.keys(["f1"], IN_KIOSK)
    expect({"RESET", "SHUTDOWN", "SUSPEND"} & set(laptop.events), set(), "what happened")
    journal = read(laptop.path("journal.log")).decode()
    expect((journal.count("Started kalpis-menu"), "sysrq: " in journal.replace(
        "sysrq: This sysrq operation is disabled", "")), (1, False), "(menus, use of SysRq)")


def restart(town, screen):
    laptop = town.laptop
    laptop.count_writes()
    laptop.cut_power()
    laptop.screen = screen
    laptop.switch_on()
    laptop.plug_in_printer(town.printer.device)
    laptop.shows(LOCKED)


def a_power_cut_does_not_unlock_it(town):
    laptop = town.laptop
    restart(town, (1920, 1080))
    for keys in ["ctrl", "c"], ["ctrl", "d"], ["ctrl", "z"], ["ctrl", "backslash"], ["alt", "f2"]:
        laptop.press(*keys)
    laptop.answer("type the PIN", "7")
    laptop.shows("Wrong")
    expect("Switch off" in laptop.shown, False, "the menu appeared")
    laptop.converse({"type the PIN": lambda: town.words}, MENU)
    laptop.answer("To continue", "")
    start_voting(town)


def the_text_sizes_differ_at_1920_by_1080(town):
    vote_in_every_text_size(town)


def a_headset_that_is_plugged_in_during_a_vote_gets_the_speech(town):
    def use_headset():
        before = len(read(laptop.path("sound.wav")))
        listen(laptop, "headset.wav", lambda: laptop.order(
            "device_add", driver="usb-audio", audiodev="headset", id="headset"))
        laptop.unplug("headset")
        return before
    laptop, marks = town.laptop, []
    town.numbers.append(vote(town, 1, lambda: marks.append(use_headset())))
    expect(len(set(read(laptop.path("sound.wav"))[marks[0]:])) <= 1, True, "a silent loudspeaker")


def the_text_sizes_differ_at_2560_by_1440(town):
    restart(town, (2560, 1440))
    town.laptop.converse({"type the PIN": PIN}, MENU)
    town.laptop.answer("To continue", "")
    start_voting(town)
    vote_in_every_text_size(town)


def its_votes_are_counted(town):
    town.vote(7, town.second)
    for trustee in town.trustees[:3]:
        trustee.type("close")
    town.laptop.shows(f"Votes cast on this machine: 5.*{LOCKED}")
    archive, fingerprint = town.check_result(town.organiser)
    for number in town.numbers:
        expect_in(subprocess.check_output([f"{PROGRAMS}/kalpis", "find", number, "-a", archive,
                                           "-f", fingerprint], text=True), "fate=counted")


def the_laptops_disks_and_clock_are_untouched(town):
    laptop = town.laptop
    laptop.converse({"type the PIN": PIN}, MENU)
    laptop.switch_off(laptop.number_of("Switch off"))
    laptop.check_untouched()


CASES = [the_menu_appears_with_secure_boot_on, the_settings_are_a_german_keyboard_and_wpa2,
         it_pairs_as_a_voting_machine, a_receipt_printer_is_found_and_the_machine_starts,
         a_voter_hears_the_ballot_and_gets_a_slip,
         a_pin_from_the_number_pad_opens_the_staff_screen_and_unlocks,
         the_text_sizes_differ_at_1366_by_768,
         no_key_combination_leaves_the_kiosk, a_power_cut_does_not_unlock_it,
         the_text_sizes_differ_at_1920_by_1080,
         a_headset_that_is_plugged_in_during_a_vote_gets_the_speech,
         the_text_sizes_differ_at_2560_by_1440, its_votes_are_counted,
         the_laptops_disks_and_clock_are_untouched]
