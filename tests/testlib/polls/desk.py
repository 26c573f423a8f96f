"""
desk.py: simulates the officials of the guided workflow ("desk"), in which a white USB drive
("stick") is passed from person to person, and red drives hold spare keys. A visit is one run of a
person's program. People know only their screens and notes, and the last line says who gets the
drive next.
"""
import os
import re
import shutil
import signal
import subprocess
import threading
import time

from testlib import read_text, wait_for
from testlib.polls.editor import editor_reply
from testlib.terminal import Terminal
from ports import free_base

# Default answers; the first match wins. "words", "number" and "poster" are computed.
ANSWERS = [
    ("press Enter. Then they disappear", ""),
    ("Secret words", "words"),
    ("To make no cards yet", "anyway"),
    ("Passphrase:", "words"),
    ("Type your number", "number"),
    ("missing word from the poster", "poster"),
    ("For page", ""),
    ("To go on, press Enter", ""),
    ("votes may be revealed?", "agree"),
    ("If it is lost, type lost", "lost"),
    ("To wait, press Enter", ""),
    ("To go on with it", ""),
    ("If they are to close now", ""),
    ("If they are to open now", "open"),
    ("If nothing has happened", ""),
    ("list of voters was wrong", ""),
    ("has lost a card", ""),
    ("If something on the ballot is wrong", ""),
    ("If one of them is a voter", ""),
    ("as well, type both", ""),
    ("a post, a motion or a poll?", "3"),
    ("To look at the new ballot, type new", "new"),
]
QUIET_S = 60
QUESTIONS_MAX = 2000   # in one visit


# A workflow prompt is one line plus indented continuations. A kiosk prompt is all text before "> ".
QUESTION = re.compile(r"((?s:.*)\n> |(?:\S[^\n]*\n(?:  \S[^\n]*\n)*  )?\S[^\n]*(?: > |: ))$")


def state_minimum(question, screen, minimum):
    """The answers that replace a typed ballot's default minimum; None for any other prompt."""
    line = re.search(r"(\d+)  A result is published only with at least 5 votes",
                     screen.rpartition("Please check the election")[2])
    if minimum and line and "If it is right" in question:
        return f"change {line[1]}"
    is_due = line or "Please check the election" not in screen   # a resumed prompt has no summary
    return str(minimum) if minimum and is_due and "minimum number of votes" in question else None


class Stuck(Exception):
    """A person has no answer to a prompt, or the program has stopped responding."""


class Person:
    """`answers` maps part of a prompt to a text, a list of successive texts, or a function."""

    def __init__(self, place, name, command, answers=None):
        self.place, self.name, self.command = place, name, command
        self.home = place.folder("home-" + re.sub("[^a-z]", "", name.lower()))
        self.red = None
        if os.path.basename(command[0]) in ("tally-trustee", "tally-officer"):
            self.red = place.folder("red-" + os.path.basename(self.home))
        self.answers = dict(answers or {})
        self.words = self.minimum = None
        self.quiet_s = QUIET_S       # timeout for the program's next output
        self.questions_max = QUESTIONS_MAX
        self.visits = 0
        self.asked = []              # every prompt that was answered
        self.running = None          # the terminal, while the window is left open
        self.screen = self.printed = ""
        self.screens = []

    def arguments(self):
        args = [*self.command, "--stick", self.place.stick, "--home", self.home]
        if self.command[0].endswith("voter-client"):
            args.append("--plain")
        return args + (["--spare", self.red] if self.red else [])

    # --- answering prompts ----------------------------------------------------------------------

    def number(self):
        found = re.findall(r"^  (\d+)  (.*?)\r?$", self.screen, re.M)
        own = [n for n, name in found if name.startswith(self.name)]
        if not own:
            raise Stuck(f"{self.name} is not on the list:\n{self.screen}")
        return own[-1]

    def poster(self):
        """The word from the election's poster that the screen leaves blank."""
        shown = re.findall(r"^\s+([A-Z_]+(?:  [A-Z_]+){5})\r?$", self.screen, re.M)[-1].split()
        return self.place.poster()[shown.index("______")].lower()

    def answer(self, question):
        if stated := state_minimum(question, self.screen, self.minimum):
            return stated
        return editor_reply(question, self.screen, self.answers, self.look_up)

    def look_up(self, question):
        for part, text in self.answers.items():
            if part in question:
                if callable(text):
                    return text(self)
                return text.pop(0) if isinstance(text, list) else text
        for part, text in ANSWERS:
            if part in question:
                return {"words": lambda: self.words, "number": self.number,
                        "poster": self.poster}.get(text, lambda text=text: text)()
        raise Stuck(f"{self.name} does not know what to type:\n{self.screen}")

    # --- the screen -------------------------------------------------------------------------------

    def note_words(self):
        """Notes the person's secret words as soon as they are shown."""
        shown = re.findall(r"^        ([^\W\d_]+(?: [^\W\d_]+){4})\r?$", self.screen, re.M)
        if shown:
            self.words = shown[-1]

    def visit(self, stop_at=None, env=None, nth=0):
        """Runs the command and answers its prompts. Kills it at the prompt that contains `stop_at`,
        or at the `nth` prompt. Returns the exit code, or None if it was killed."""
        terminal = self.begin(env)
        asked, left = 0, self.questions_max
        while not self.waits():
            if left == 0 or (more := terminal.receive(self.quiet_s)) is None:
                terminal.close()
                why = "nothing more comes" if left else "the questions do not end"
                raise Stuck(f"{self.name}: {why}:\n{self.screen}")
            if not more:
                break
            self.screen += more.decode(errors="replace")
            question = QUESTION.search(self.screen[asked:])
            if question:
                self.note_words()
                asked = len(self.screen)
                nth, left = nth - 1, left - 1
                asks = " ".join(question[1].split())
                is_off = nth == 0 or (stop_at and stop_at in asks)
                text = None if is_off else self.answer(asks)
                if text is None:
                    terminal.close()
                    break
                self.asked.append(asks)
                terminal.type(text)
        self.printed = self.screen
        self.screens.append(self.screen)
        if self.waits():
            return 0
        code = terminal.exit_code()
        terminal.hang_up()
        self.running = None
        return None if code == -signal.SIGKILL else code

    def waits(self):
        """Is the program still running, waiting for the drive to come back?"""
        return False

    def begin(self, env=None):
        """Starts the command on a new pseudo-terminal."""
        self.visits += 1
        self.place.commands += 1
        self.screen = ""
        return Terminal(self.arguments(),
                        {**os.environ, "TERM": "dumb", "LC_ALL": "C", **(env or {})})

    def next(self):
        """The last NEXT instruction on the screen."""
        lines = re.findall(r"^NEXT  (.*(?:\n {6}.*)*)", self.screen.replace("\r", ""), re.M)
        return re.sub(r"\s+", " ", lines[-1]) if lines else ""


class OpenWindowPerson(Person):
    """A person who starts the program once, and leaves its window open between visits."""
    AWAY_S = 0.7     # the program checks for the drive twice a second

    def __init__(self, *args):
        super().__init__(*args)
        self.medium = os.path.join(self.place.root, "stick-of-" + os.path.basename(self.home))
        self.out_since = 0

    def arguments(self):
        args = super().arguments()
        args[args.index("--stick") + 1] = self.medium
        return [*args, "--stay"]

    def waits(self):
        """Unplugs the drive once the NEXT line is complete."""
        if not re.search(r"Leave this window open.*^NEXT  [^>]*\.\r?\n$", self.screen, re.M | re.S):
            return False
        if os.path.lexists(self.medium):
            os.remove(self.medium)
            self.out_since = time.monotonic()
        return True

    def begin(self, env=None):
        time.sleep(max(0, self.out_since + self.AWAY_S - time.monotonic()))
        if not os.path.lexists(self.medium):
            os.symlink(self.place.stick, self.medium)
        if self.running:
            self.visits += 1
            self.screen = ""
        else:
            self.running = super().begin(env)
        return self.running

    def leave(self):
        """Close the window."""
        if self.running:
            self.running.close()


def pdf_text(path, order="-layout"):
    """The text of a PDF."""
    return subprocess.run(["pdftotext", order, path, "-"], capture_output=True, text=True,
                          check=True).stdout


# A code is printed on two lines: six groups of four characters, or five of three for Belenios.
CODE = r"^((?:\w{4}-){2}\w{4}|(?:\w{3}-)+\w{3})\s+((?:\w{4}-){2}\w{4}|(?:\w{3}-)*\w{3})$"


def codes_of(path):
    """The codes in a PDF of voting cards, sorted by card number."""
    cards = re.findall(rf"{CODE}.*?^(\d+)$", pdf_text(path, "-raw"), re.M | re.S)
    return [f"{one}-{other}" for one, other, _ in sorted(cards, key=lambda card: int(card[2]))]


def unseen_screens(page, label, screens):
    """The ```screen LABEL blocks of a manual page that match no real screen. "…" is a wildcard."""
    blocks = re.findall(rf"^```screen {label}\n(.*?)^```$", read_text(page), re.M | re.S)
    faults = [] if blocks else [f"{page} has no screen of {label}"]
    for block in blocks:
        output = re.sub(r"^\$ .*\n", "", block)
        pattern = r"\s+".join(re.escape(word).replace("…", ".*?") for word in output.split())
        if not any(re.search(pattern, s.replace("\r", ""), re.S) for s in screens):
            faults.append(f"{page}: nobody has seen\n{block}")
    return faults


class Booth:
    """A running kiosk, with a thread that collects its output."""

    def __init__(self, worker, mistyped=None):
        self.worker = worker
        self.start()
        self.wait_for("To start it")
        self.type("start")
        self.wait_for("Passphrase: ")
        if mistyped:
            self.type(mistyped)
            self.wait_for("type it once more")
            self.wait_for("Passphrase: ", self.seen.index("type it once more"))
        self.type(worker.words)

    def start(self):
        self.terminal, self.read_to = self.worker.begin(), 0
        threading.Thread(target=self.terminal.drain, args=[None], daemon=True).start()

    @property
    def seen(self):
        return self.terminal.raw.decode(errors="ignore")

    def type(self, *lines):
        for line in lines:
            self.terminal.type(line)

    def wait_for(self, text, after=0):
        wait_for(lambda: f"{text!r} at the kiosk:\n{self.seen[-2000:]}",
                 lambda: text in self.seen[after:], QUIET_S, 0.02)

    def vote(self, code, choice):
        self.wait_for("your voting card", self.read_to)
        before = len(self.seen)
        self.type(code, "yes", choice, "next", "lock", "cast")
        self.wait_for("You have voted", before)
        self.read_to = len(self.seen)
        self.type("done")

    def end(self):
        """Waits for the kiosk to exit after the polls close, and returns its exit code."""
        return self.terminal.exit_code()


class Place:
    """The people of one election, with folders that simulate their drives and laptops."""

    def __init__(self, root, programs, stayers=()):
        self.root, self.programs, self.stayers = root, programs, stayers
        self.stick = self.folder("white")
        self.commands = 0
        self.people = {}
        self.words = None        # the poster's words, once read

    def folder(self, name):
        path = os.path.join(self.root, name)
        os.makedirs(path, exist_ok=True)
        return path

    def person(self, name, *command, **answers):
        program = os.path.join(self.programs, command[0])
        kind = OpenWindowPerson if name in self.stayers else Person
        self.people[name] = kind(self, name, [program, *command[1:]], answers.get("answers"))
        return self.people[name]

    def lose_stick(self):
        """Replaces the white drive by an empty one."""
        self.stick = self.folder(f"white-{len(os.listdir(self.root))}")

    def poster(self):
        """The six words on the poster, which encode the election's fingerprint."""
        if self.words:
            return self.words
        text = pdf_text(os.path.join(self.stick, "kalpis", "1-to-print", "poster.pdf"))
        self.words = re.search(r"^\s*([A-Z]+(?:\s+[A-Z]+){5})\s*$", text, re.M)[1].split()
        return self.words

    def recipient(self, line):
        """The person whom this NEXT instruction names, or None."""
        for name, person in self.people.items():
            if re.search(rf"(give it to|to the voting machine:) {re.escape(name)}", line, re.I):
                return person
        return None

    def address(self):
        return f"127.0.0.1:{free_base()}"

    def servers(self, below=""):
        """The process IDs of the nodes whose configuration is below this folder."""
        found, folder = [], below or self.root
        for name in os.listdir("/proc"):
            try:
                with open(f"/proc/{name}/cmdline", encoding="utf-8", errors="replace") as f:
                    program, *words = f.read().split("\0")
                if program.endswith("tally-server") and words[:2] == ["run", "--config"] and \
                        os.path.join(os.readlink(f"/proc/{name}/cwd"), words[2]).startswith(folder):
                    found.append(int(name))
            except OSError:
                pass
        return found

    def stop_servers(self, below=""):
        for pid in self.servers(below):
            try:
                os.kill(pid, signal.SIGTERM)
            except OSError:
                pass
        return self.servers_exit(below)

    def shut_down(self):
        self.stop_servers()
        shutil.rmtree(self.root, ignore_errors=True)

    def servers_exit(self, below=""):
        """Waits for these servers, which release their ports a moment before they exit."""
        until = time.monotonic() + 60
        while self.servers(below) and time.monotonic() < until:
            time.sleep(0.1)
        return not self.servers(below)
