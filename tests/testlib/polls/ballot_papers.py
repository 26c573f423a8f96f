"""
ballot_papers.py: votes at a real kiosk with a paper record and a mock printer, and reads the ballot
papers from their pictures with Tesseract.

    kiosk = PaperKiosk(election, program="lying-kiosk")
    paper = kiosk.vote(code, contests, {"chair": {"ada": 1}})    # a PNG
    marks(paper)                                                 # [["X", "", ""]]
"""
import functools
import io
import os
import re
import subprocess

from testlib import wait_for
from testlib.polls.receipts import Printer
from PIL import Image, ImageDraw, ImageOps
from kiosk import Kiosk

PAPER_RECORD = {"format": 9, "hall": {}, "paper_record": True}   # a definition's keys
MARGIN, EDGE, BOX_HIGH = 8, 3, 42   # in dots: left of a box, its frame, and its height


class AsProgram:
    """An election whose `voter-client` is another program."""

    def __init__(self, election, name):
        self.election, self.name = election, name

    def program(self, name):
        return self.election.program(self.name if name == "voter-client" else name)

    def __getattr__(self, name):
        return getattr(self.election, name)


class PaperKiosk(Kiosk):
    """`more` has further lines of kiosk.ini. Votes are as for Kiosk.answer."""

    def __init__(self, election, program="voter-client", start=True, more=""):
        self.printer = Printer()
        self.paper = self.commands = None
        super().__init__(AsProgram(election, program), start,
                         f"printer = {self.printer.device}\n{more}")

    def lock(self, code, contests, votes):
        """Stops at the question about the paper, which `paper` and `commands` then hold."""
        self.fill(code, contests, votes, None)
        return self.await_paper()

    def await_paper(self):
        facts = self.facts({"tracker"})
        self.paper, self.commands = self.printer.papers[-1], self.printer.commands[-1]
        return facts

    def cast(self, facts):
        """Confirms the paper, casts, and waits for the slip. Returns the paper."""
        pieces = len(self.printer.papers)
        self.type("yes", "cast")
        facts.update(self.facts({"fate=CAST"}))
        wait_for("the slip", lambda: len(self.printer.papers) > pieces)
        self.type("done")
        return self.paper

    def vote(self, code, contests, votes, old_slip=None):
        return self.cast(self.lock(code, contests, votes))


def picture_of(paper):
    return Image.open(io.BytesIO(paper)).convert("L")


def boxes_of(picture):
    """For each question, its boxes as (left, top, right, bottom). Rules separate the questions."""
    wide, dots = picture.width, picture.tobytes()
    found, questions = [], []
    for run in re.finditer(rb"\0+", dots[MARGIN::wide]):
        row = dots[run.start() * wide:(run.start() + 1) * wide]
        if not any(row):
            questions.append(found)
            found = []
        elif len(run[0]) == BOX_HIGH:
            found.append((MARGIN, run.start(), row.index(255, MARGIN), run.end()))
    return questions[1:]


def read_text(picture, *options):
    file = io.BytesIO()
    ImageOps.expand(picture, 20, 255).save(file, "PNG")
    return subprocess.run(["tesseract", "stdin", "stdout", "--dpi", "203", *options],
                          input=file.getvalue(), capture_output=True, check=True, timeout=300,
                          env={**os.environ, "OMP_THREAD_LIMIT": "1"}).stdout.decode()


@functools.cache
def read_mark(size, dots):
    if all(dots):
        return ""
    return read_text(Image.frombytes("L", size, dots), "--psm", "7", "-c",
                     "tessedit_char_whitelist=X0123456789").strip() or "?"


def marks(paper):
    """For each question, what each box holds: "", "X" or a number. "Left blank" comes last."""
    picture = picture_of(paper)
    cells = [[picture.crop((left + EDGE, top + EDGE, right - EDGE, bottom - EDGE))
              for left, top, right, bottom in boxes] for boxes in boxes_of(picture)]
    return [[read_mark(cell.size, cell.tobytes()) for cell in question] for question in cells]


def text_of(paper):
    """The lines of the paper, without the boxes."""
    picture = picture_of(paper)
    for boxes in boxes_of(picture):
        for box in boxes:
            ImageDraw.Draw(picture).rectangle(box, fill=255)
    return [line for line in read_text(picture, "--psm", "6").splitlines() if line.strip()]
