"""run_off.py: the laptop takes the votes of a tie and its run-off, with a paper record."""
import json

from testlib import expect, read, wait_for, write_file
from testlib.polls.ballot_papers import marks
from testlib.polls.joined_evening import Evening
from as_kiosk import START, a_receipt_printer_is_found_and_the_machine_starts, pair
from hall import WithLaptop
from laptop import PATIENCE_S


class Meeting(WithLaptop, Evening):
    def cast_vote(self, _kiosk, code, choice):
        laptop, pieces = self.laptop, len(self.printer.papers)
        laptop.shows(START)
        laptop.write(code)
        laptop.shows("Choose 1")
        laptop.keys(["down"] * choice + ["ret"], "You chose")
        laptop.keys(["right"], "Is this what you want")
        laptop.keys(["ret"], "Is your ballot paper right")
        expect(marks(self.printer.papers[pieces]), [["X" * (choice == n) for n in (1, 2)]],
               "the marks on the paper")
        laptop.keys(["ret"], "You have voted")
        wait_for("the slip", lambda: len(self.printer.papers) == pieces + 2, PATIENCE_S)
        laptop.keys(["ret"], START)
        self.cast.append(choice)

    def await_result(self):
        for trustee in self.trustees:   # so few ballots need another consent
            trustee.follow("count")
        super().await_result()


def start(folder, image):
    town = Meeting(folder, trustees=2, kiosks=1, members=3)
    ballot = {**json.loads(read(town.definition)), "paper_record": True, "publish_min": 1}
    write_file(town.definition, json.dumps(ballot))
    town.organiser.answers["To go on without it"] = "skip"   # the hand count
    town.add_laptop(image)
    town.laptop.switch_on()
    return town


def it_pairs_as_a_voting_machine(town):
    town.set_up_laptop()
    town.laptop.answer("other places", lambda: town.laptop.number_of("Berlin"))
    town.confirm_time("Europe/Berlin")
    town.begin()
    town.invite(*town.trustees)
    town.organiser.sees("Print this file now.*deleted from this computer")
    pair(town)
    town.open_polls(kiosks=[])


def each_vote_of_a_tie_gets_its_paper(town):
    town.count([1, 2])
    town.laptop.shows("are tied.*This voting machine is locked")


def it_follows_into_the_run_off_and_nobody_touches_it(town):
    town.open_next("run-off", kiosks=[])
    town.laptop.shows(f"Run-off.*{START}")
    town.cast_votes([2])


def it_is_still_locked_and_the_run_off_is_counted(town):
    town.count([2])
    town.laptop.shows("Alan Turing is elected.*type: unlock")
    town.laptop.type("unlock")
    town.laptop.shows("type the PIN")


CASES = [it_pairs_as_a_voting_machine, a_receipt_printer_is_found_and_the_machine_starts,
         each_vote_of_a_tie_gets_its_paper, it_follows_into_the_run_off_and_nobody_touches_it,
         it_is_still_locked_and_the_run_off_is_counted]
