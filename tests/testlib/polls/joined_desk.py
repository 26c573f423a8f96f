"""
joined_desk.py: the desk of a Town (joined_election.py) that votes in a hall: its printed cards, and
the organiser's changes to them.
"""
import collections
import json
import os
import re

from testlib import read, wait_for, write_file
from testlib.polls.ballot_papers import printer_answers
from testlib.polls.desk import CODE, pdf_text
from testlib.polls.joined_election import PATIENCE_S

Card = collections.namedtuple("Card", "label code")
LABEL = r"^(Serial number [-\d]+|Reserve card \d+|For voter no\. \S+)$"


def cards_of(path):
    """The cards in a PDF, in the order in which they are drawn on its sheets."""
    found = re.findall(rf"{LABEL}.*?{CODE}", pdf_text(path, "-raw"), re.M | re.S)
    return [Card(label, f"{one}-{other}") for label, one, other in found]


def in_a_hall(town, late_places=3, **changes):
    """Gives the town's definition what `kalpis new` gives a typed ballot."""
    ballot = json.loads(read(town.definition))
    ballot.update(format=10, hall={}, card_changes={"added": late_places}, **changes)
    write_file(town.definition, json.dumps(ballot))
    return town


class Desk:
    """`cards` has the members' cards by label, and `reserves` the others by number. The town's
    voters use the members' cards in the order of their labels."""

    def __init__(self, town, members="named"):
        """`members` answers "How many members may vote?"."""
        self.town, self.cards, self.reserves, self.folder = town, {}, {}, None
        self.keeper = town.organiser
        self.keeper.answers.update({"How many members may vote": members,
                                    "type printed": self.print_cards,
                                    "on the test card": self.read_test_card,
                                    "tell such names apart": "1"})

    def read_test_card(self):
        return printer_answers(self.town.printer)["on the test card"]()

    def print_cards(self):
        path = re.findall(r"^(/.*cards\.pdf)$", self.keeper.screen, re.M)[-1]
        self.folder = os.path.dirname(path)
        for card in sorted(cards_of(path), key=lambda card: (len(card.label), card.label)):
            if card.label.startswith("Reserve"):
                self.reserves[int(card.label.split()[-1])] = card.code
            else:
                self.cards[card.label.split()[-1]] = card.code
                self.town.cards.append(card.code)
        return "printed"

    def ask(self, word, *lines):
        """Types `more`, this word, and then these lines about the card or the district."""
        lines = list(lines)
        self.keeper.answers.update({
            "has lost a card": word, "If nothing has happened": "", "who lost the card": lines,
            "inside the damaged card": lines, "the member's district": lines})
        self.keeper.type("more")

    def change(self, word, *lines):
        """Returns the code of the reserve card that the screen says to hand out."""
        self.ask(word, *lines)
        number = int(self.keeper.sees(r"hand out reserve card (\d+)")[1])
        self.keeper.sees("You can hand out their reserve cards")
        return self.reserves[number]

    def vote(self, code):
        """The next voter tries a reserve card until the kiosk has heard of it too."""
        def is_accepted():
            kiosk.sees("your voting card")
            kiosk.terminal.type(code)
            return "not for" not in kiosk.sees("Is this your ballot|Question 1|not for this")[0]
        town, kiosk = self.town, self.town.kiosk
        wait_for("a kiosk that knows the card", is_accepted, PATIENCE_S, 0.3)
        town.cast.append(town.votes[len(town.cast)])
        for line in "yes", *town.marks(*town.cast[-1]), "lock", "cast":
            kiosk.terminal.type(line)
        kiosk.sees("You have voted")
        kiosk.terminal.type("done")
