"""
ballot_papers.py: votes at a real kiosk with a paper record and a mock printer, and reads the ballot
papers from their pictures with Tesseract.

    kiosk = PaperKiosk(election, program="lying-kiosk")
    paper = kiosk.vote(code, contests, {"chair": {"ada": 1}})    # a PNG
    marks(paper)                                                 # [["X", "", ""]]
"""
import functools
import io
import operator
import os
import re
import subprocess

from testlib import PROGRAMS, wait_for
from testlib.polls.receipts import Printer
from testlib.terminal import Terminal
from PIL import Image, ImageDraw, ImageOps
from kiosk import Kiosk

PAPER_RECORD = {"format": 9, "hall": {}, "paper_record": True}   # a definition's keys
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
MARGIN, EDGE, BOX_HIGH = 8, 3, 42   # in dots: left of a box, its frame, and its height
DRIVER = [f"{PROGRAMS}/voter-printer"]   # must draw letters exactly as the tested kiosk's does


class AsProgram:
    """An election whose `voter-client` is another program."""

    def __init__(self, election, name):
        self.election, self.name = election, name

    def program(self, name):
        return self.election.program(self.name if name == "voter-client" else name)

    def __getattr__(self, name):
        return getattr(self.election, name)


class PaperKiosk(Kiosk):
    """`more` has further lines of kiosk.ini. A poll worker tests the printer, and `set_up` has the
    exit code and the screen of that. Votes are as for Kiosk.answer."""

    def __init__(self, election, program="voter-client", start=True, more="", model=None):
        self.printer = Printer(**model or {})
        self.paper = self.commands = None
        super().__init__(AsProgram(election, program), False, more)
        self.settings = self.config.removesuffix(".ini") + ".d/printer.ini"
        if os.path.exists(self.settings):
            os.remove(self.settings)
        self.set_up = set_up_printer(self.printer, self.config)
        if start:
            self.start()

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


def printer_answers(printer):
    """How a careful person answers the questions of a printer's tests, by a part of each. She takes
    the test pieces away."""
    def read_back(groups, wanted):
        line = large_line(printer.tear_off(), printer.sent_dots, groups)
        return "cut" if "?" in line else "-".join(line.split("-")[-wanted:])

    def lift():
        is_apart = printer.is_apart and not printer.rows and len(printer.papers) >= 2
        printer.papers[-2:], printer.rows = [], []
        return "apart" if is_apart else "joined"
    return {"four digits": lambda: read_back(4, 1), "on the test card": lambda: read_back(6, 6),
            "Lift the first piece": lift}


def set_up_printer(printer, config):
    """Runs `voter-client printer` at a terminal. Returns its exit code and its screen."""
    answers = {**printer_answers(printer), "To give up": lambda: "stop"}
    with Terminal([f"{PROGRAMS}/voter-client", "printer", "--device", printer.device, "--config",
                   config], {**os.environ, "LC_ALL": "C.UTF-8"}) as t:
        while t.until(lambda: t.screen[t.read_to:].endswith("> ")):
            question = " ".join(t.sees(".*> $")[0].split())
            t.type(next(answer for part, answer in answers.items() if part in question)())
        return t.wait(), " ".join(t.screen.split())


def dots_of(paper, width):
    """Each row as a number, with 1 for black, as if the paper were this wide."""
    picture = picture_of(paper)
    data = ImageOps.invert(picture).convert("1").tobytes()
    stride = picture.width // 8
    return [int.from_bytes(data[at:at + stride], "big") << width - picture.width
            for at in range(0, len(data), stride)]


@functools.cache
def specimens(width, groups):
    """For each character of a code, the dots of a large line that has only this character."""
    printer = Printer(dots=width)
    subprocess.run([*DRIVER, "--device", printer.device, "--width", str(width)],
                   input="".join(f"number\t{'-'.join([c * 4] * groups)}\nprint\t1\n"
                                 for c in ALPHABET),
                   text=True, stdout=subprocess.DEVNULL, check=True, timeout=300)
    return {c: dots_of(paper, width) for c, paper in zip(ALPHABET, printer.papers, strict=True)}


def large_line(paper, width, groups):
    """Reads the line that has these groups of four characters, and was sent `width` dots wide. A
    character that is cut off is "?". OCR misreads codes, so this compares dots."""
    known, rows, length = specimens(width, groups), dots_of(paper, width), 5 * groups - 1
    layers = list(zip(*known.values()))
    ink = functools.reduce(operator.or_, (row for layer in layers for row in layer))
    right, left = (ink & -ink).bit_length() - 1, ink.bit_length()
    edges = [round(left - (left - right) * i / length) for i in range(length + 1)]
    cells = [(1 << edges[i] - 2) - (1 << edges[i + 1] + 2) for i in range(length) if i % 5 != 4]
    inked = [y for y, layer in enumerate(layers) if any(layer)]

    def letter(top, cell):
        return next((c for c, dots in known.items()
                     if all(dots[y] & cell == rows[top + y] & cell for y in inked)), "?")
    top = next(y for y in range(len(rows) - inked[-1])
               if all(letter(y, cell) != "?" for cell in cells[:4]))
    return "-".join(re.findall("....", "".join(letter(top, cell) for cell in cells)))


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
