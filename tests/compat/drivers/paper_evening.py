"""paper_evening.py: an Evening (joined_evening.py) with a paper record and one kiosk."""
import glob
import json

from testlib import read, wait_for, write_file
from testlib.counts.tellers import Spreadsheet
from testlib.polls.ballot_papers import set_up_printer
from testlib.polls.joined_evening import Evening
from testlib.polls.receipts import Printer


class PaperEvening(Evening):
    def __init__(self, root):
        super().__init__(root, trustees=3, kiosks=1, members=20)
        ballot = {**json.loads(read(self.definition)), "paper_record": True}
        ballot["contests"][0]["order"] = "fixed"
        write_file(self.definition, json.dumps(ballot))
        self.printer = Printer()
        self.kiosk.answers["To start it"] = self.plug_in_printer
        self.organiser.answers.update({"type record": "record", "type skip": "skip"})

    def plug_in_printer(self):
        config = max(glob.glob(self.kiosk.file_pattern("keys/*/machine-1.ini")), key=len)
        set_up_printer(self.printer, config)
        return "start"

    def cast_vote(self, kiosk, code, choice):
        kiosk.sees("your voting card")
        for line in code, "yes", choice, "next", "lock":
            kiosk.terminal.type(line)
        kiosk.sees("Is your ballot paper right")
        pieces = len(self.printer.papers)
        for line in "yes", "cast":
            kiosk.terminal.type(line)
        kiosk.sees("You have voted")
        wait_for("the slip", lambda: len(self.printer.papers) > pieces)
        kiosk.terminal.type("done")
        self.cast.append(choice)

    def count_papers(self):
        """The tellers count the box, and the organiser signs their spreadsheet."""
        anna, file = self.organiser, f"{self.root}/count-{self.number}.csv"
        anna.answers.update({"type done": None, "Which file have the tellers": file})
        anna.type("papers")
        path = anna.sees(r"\n  (/[^\n]*hand-count.xlsx)\n.*press Enter > ")[1]
        Spreadsheet(path).fill([[[int(choice == 1), int(choice == 2)]]
                                for choice in self.cast]).save(file)
        anna.enter("other")
        anna.sees("You have signed the hand count")
