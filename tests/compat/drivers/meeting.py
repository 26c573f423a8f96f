"""
meeting.py: a small meeting of five members, typed at `tally-officer here --plain` with the prompts
of release 0.2.0. make-v3 starts it with that release and interrupts it; test_v3_meeting finishes
it.
"""
import os
import re

from testlib.polls.desk import Person, codes_of

TRUSTEES = ["Lea Winter", "Paul Novak", "Amy Stone"]
ORDINALS = ["first", "second", "third", "fourth", "fifth"]


class Chair(Person):
    """
    steps: what is typed at the main menu. votes: (card, choice) in order; "end" ends the vote and
    None switches the laptop off. notes: the trustees' secret words and the codes on the cards.
    """

    def __init__(self, place, steps, votes, notes):
        program = os.path.join(place.programs, "tally-officer")
        super().__init__(place, "Chair", [program, "here"], {
            "If all agree": "agreed", "meeting called": "Autumn meeting",
            "list of members": "5", "If all are right": "", "First of the three": TRUSTEES[0],
            "Second": TRUSTEES[1], "Third": TRUSTEES[2],
            "What do you vote on?": ["Who shall chair?", "Shall the fee be 40 euros?"],
            "Who or what can be chosen": ["Nora Bell, Ivan Costa", ""],
            "put them in order": "", "How many of them": "", "If all is right": "",
            "All others look away": self.take_turn, "If this person": self.take_turn,
            "To agree, type the": self.one_word, "To vote on all that is ready": self.menu,
            "lie on the table": "", "Next member": self.next_member, "If it is over": "over",
            "your voting card": self.card, "type lock": "lock",
            "Type the number of a name": lambda _: self.choice, "type next": "next",
            "type cast": "cast", "type done": "done"})
        self.steps, self.votes, self.notes = steps, votes, notes
        self.sitting = self.choice = None

    def arguments(self):
        return ["/usr/bin/env", "-C", self.place.root, *self.command, "--home", self.home,
                "--plain"]

    def note_words(self):
        super().note_words()
        written = self.notes.setdefault("words", {})
        if self.sitting and self.words and self.words not in written.values():
            written[self.sitting] = self.words
        self.words = written.get(self.sitting)

    def take_turn(self, _):
        self.sitting = re.findall(r"([A-Z]\w+ [A-Z]\w+), please come", self.screen)[-1]
        return ""

    def one_word(self, _):
        ordinal = re.findall(r"type the\s+(\w+)\s+of\s+your five", self.screen)[-1]
        return self.notes["words"][self.sitting].split()[ORDINALS.index(ordinal)]

    def menu(self, _):
        if "codes" not in self.notes:
            self.notes["codes"] = codes_of(
                re.findall(r"^(/.*cards\.pdf)\r?$", self.screen, re.M)[-1])
        return self.steps.pop(0)

    def next_member(self, _):
        return "" if isinstance(self.votes[0], tuple) else self.votes.pop(0)

    def card(self, _):
        if not isinstance(self.votes[0], tuple):
            return "stop"
        card, self.choice = self.votes.pop(0)
        return self.notes["codes"][card - 1]
