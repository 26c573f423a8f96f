"""
dialogue.py: types a stored dialogue at a program's terminal.

Each line of a dialogue is `words of the question => answer`. The words may appear anywhere since
the previous answer, or be reworded (reworded/README.md). In an answer, {KIND ARGUMENT} stands for
something that the person reads off the screen, a card or a mail. The answer {off} kills the
program, as a power failure would. A line that begins with "? " is skipped if its question is not
asked.
"""
import os
import re

from testlib import PROGRAMS
from testlib.releases.stored import V4, Machine, node_ports
from testlib.polls.desk import Person, Place, Stuck, codes_of
from drivers.meeting import ORDINALS
from testlib.releases.released import reworded

NEW_QUESTIONS_MAX = 6    # in a row
PATIENCE_S = 300
ESCAPES = re.compile(r"\x1b\[[0-9;?]*[A-Za-z]")


def wordings(words):
    """The stored words, and what they may have become."""
    words = words.removeprefix("? ")
    found = [words]
    for old, new in reworded():
        if words in old:
            found.append(new)
        elif old in words:
            found.append(words.replace(old, new))
    return found


def contains(screen, words):
    return any(re.search(".*?".join(map(re.escape, " ".join(w.split()).split("…"))), screen)
               for w in wordings(words))


class Typist(Person):
    """
    notes: what people have on paper, which outlasts the program. enter_is_safe: a question that the
    dialogue does not know is answered with Enter; otherwise it is an error.
    """

    def __init__(self, folder, command, notes, enter_is_safe):
        super().__init__(Place(folder, PROGRAMS), "", [os.path.join(PROGRAMS, "kalpis"), *command])
        self.notes, self.enter_is_safe, self.quiet_s = notes, enter_is_safe, PATIENCE_S
        self.lines, self.answered_to, self.new_questions, self.name = [], 0, 0, "The script"
        self.readers = {"card": self.card, "words": self.all_words, "word": self.one_word,
                        "key": lambda _: re.findall(r"\b[0-9a-f]{64}\b", self.screen)[-1]}

    def arguments(self):
        return ["/usr/bin/env", "-C", self.place.root, *self.command]

    def card(self, number):
        if "codes" not in self.notes:
            self.notes["codes"] = codes_of(re.findall(r"^(/.*cards\.pdf)\r?$", self.screen,
                                                      re.M)[-1])
        return self.notes["codes"][int(number) - 1]

    def all_words(self, trustee):
        return self.notes.setdefault(trustee, self.words)

    def one_word(self, trustee):
        """After a restart the trustees type all five words."""
        asked = re.findall(r"type (?:the (\w+) of )?your five", " ".join(self.screen.split()))[-1]
        return self.notes[trustee].split()[ORDINALS.index(asked)] if asked else self.notes[trustee]

    def answer(self, question):
        seen = " ".join(ESCAPES.sub("", self.screen[self.answered_to:]).split())
        while self.lines and self.lines[0][0][0] == "?" and not contains(seen, self.lines[0][0]):
            self.lines.pop(0)
        if not self.lines or not contains(seen, self.lines[0][0]):
            self.new_questions += 1
            if not self.enter_is_safe or self.new_questions > NEW_QUESTIONS_MAX:
                raise Stuck(f"waiting for {self.lines[:1]}:\n{self.screen[-4000:]}")
            return ""
        self.answered_to, self.new_questions = len(self.screen), 0
        text = self.lines.pop(0)[1].strip()
        return None if text == "{off}" else re.sub(
            r"\{(\w+) ?([^}]*)\}", lambda found: self.readers[found[1]](found[2]), text)

    def play(self, name, env):
        """Types v4/NAME.dialogue. Returns the exit code, or None after {off}."""
        with open(os.path.join(V4, f"{name}.dialogue"), encoding="utf-8") as f:
            self.lines = [line.split(" =>") for line in f if line.strip() and line[0] != "#"]
        self.answered_to = 0
        try:
            code = self.visit(env=env)
        finally:
            self.shut_down()
        if self.lines:
            raise Stuck(f"it ended before {self.lines[0]}:\n{self.screen[-4000:]}")
        return code

    def begin(self, env=None):
        self.running = super().begin(env)
        return self.running

    def shut_down(self):
        """Ends the program if it is stuck, and the nodes that it started."""
        if self.running:
            self.running.close()
        for pid in self.place.servers():
            try:
                os.kill(pid, 9)
            except ProcessLookupError:
                pass
        self.running = None


def hold_meeting(folder, dialogue, notes, now, *options):
    """Only --plain promises scripts that no question is added. Returns the exit code."""
    machine = Machine(folder, now)
    for port in node_ports(folder):
        machine.move(port)
    chair = Typist(folder, ["meeting", "--home", "home", *options], notes, "--plain" not in options)
    return chair.play(dialogue, machine.environment())
