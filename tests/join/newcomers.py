"""
newcomers.py: the volunteers (volunteer.py) who pair their computers instead of using invitations,
and who add a further voting machine during the vote. The draw says whether they do.
"""
import re

from testlib.polls.joined_election import THIRD_KIOSK

WAIT_S = 15   # before the organiser gives up on a computer


class Newcomers:
    def __init__(self, town, team):
        self.town, self.team = town, team
        self.pairs, self.turn, self.machine = town.draw.pairs, town.draw.further_machine, None
        self.is_adding, self.was_approved = False, False

    def replies(self, person, question):
        """Each side reads the digits from the other's screen."""
        return {"type its six digits": lambda: self.six_digits(question),
                "shows four digits": lambda: self.four_digits(person),
                "Where will the new voting machine": self.name_the_place,
                **({"Who needs a new invitation": lambda: re.findall(
                    r"(\d+)  .a further voting", person.text)[-1]} if self.is_adding else {})}

    # --- pairing ---------------------------------------------------------------------------------

    def six_digits(self, question):
        person = next((p for p in self.town.people if question.startswith(p.name)), None)
        shown = person and person.is_at_work() and re.search(
            r"(\d{3} \d{3})\n+NOTE +Wait until the organiser[^\n]*\n\Z", person.text)
        if shown and self.team.is_time_to(person, shown[1]):
            return shown[1]
        return "" if self.team.has_lasted(WAIT_S, question) else None

    def four_digits(self, person):
        anna = self.town.organiser
        since_pair = " ".join(anna.text.rpartition("Everybody in this room")[2].split())
        shown = re.findall(rf"for {person.name}, now type these four: (\d+)", since_pair)
        if shown and anna.is_at_work():
            return shown[-1]
        return "" if self.team.has_lasted(WAIT_S, person, "four digits") else None

    def pair(self, view):
        """For all who have not joined. The view can lag behind a pairing that has just ended."""
        team, anna = self.team, self.town.organiser
        missing = team.named("[Ii]nvitation for [^:.]*NAME", view)
        if not missing or not team.has_lasted(3, *missing) or not team.command(anna, "pair"):
            return
        for person in missing:
            if team.is_gone(person):
                team.take_another_computer(person)
            if person.computer.is_asleep:
                person.computer.set_asleep(False)
            person.step, person.told = 0, ""
            person.join("--nearby")

    # --- the further machine ---------------------------------------------------------------------

    def holds_up_the_queue(self):
        return self.turn == len(self.team.slips)

    def name_the_place(self):
        self.is_adding = False
        return THIRD_KIOSK

    def add_machine(self):
        team, anna = self.team, self.town.organiser
        if self.machine and "Getting ready" in self.machine.earlier + self.machine.text:
            team.has_progressed("the further machine has started")
            self.turn, self.was_approved = None, True
        elif anna.computer.away == "with its owner":
            team.call_back(anna)
        elif team.does_without(anna) or anna.is_locked_out:
            team.has_progressed("nobody can add a further machine")
            self.turn = None
        elif THIRD_KIOSK in anna.view and not self.machine:
            self.machine = self.town.person(THIRD_KIOSK)
        elif "Step 7" in anna.view and THIRD_KIOSK not in anna.view:
            self.is_adding |= team.command(anna, "invite")

    def act(self, may_go_on):
        anna = self.town.organiser
        waits = anna.is_at_work() and re.search(r"stay here[^>]*Enter.\n\Z", anna.text[-200:])
        if waits and self.team.has_lasted(WAIT_S, "joining") and self.team.is_time_to("go on"):
            anna.enter("")
        if self.holds_up_the_queue() and may_go_on and not self.team.desk.word():
            self.add_machine()
