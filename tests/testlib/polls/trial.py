"""trial.py: a person at `kalpis try`, for its tests, its benchmark and the README's animation."""
import collections
import csv
import json
import os
import re
import subprocess

from testlib import PROGRAMS, read_text
from testlib.screen import DOWN, RIGHT, UP, Screen

KALPIS = os.environ.get("KALPIS") or os.path.join(PROGRAMS, "kalpis")
NUMBER = " ".join([r"(\w \w \w \w)"] * 4)
REST_S = 1   # the kiosk ignores Enter on a screen that has only just appeared


class Trial(Screen):
    def __init__(self, folder, *arguments, env=None, size=(24, 80), kalpis=(KALPIS,)):
        self.folder, self.temporary = folder, f"{folder}/tmp"
        os.makedirs(self.temporary, exist_ok=True)
        super().__init__([*kalpis, "try", *arguments], {"TMPDIR": self.temporary, **(env or {})},
                         folder, size)

    def reply(self, *answers):
        for answer in answers:
            self.answer(r"\]", answer)

    def focus(self):
        return "".join(re.findall("►(.*)◄", self.text()))

    def choose(self, label, then, towards=DOWN):
        """Moves the kiosk's focus to a label, and presses Enter."""
        self.shows(label)
        for _ in range(20):
            self.pause(0.3)
            if label in (before := self.focus()):
                break
            self.press(towards.encode())
            self.until(lambda: self.focus() != before, 10)
        self.pause(REST_S)
        return self.keys("\r", then)

    def enter_kiosk(self):
        code = self.keys("v", r"│ (\w{4})-\S+ │")[1]
        self.keys("\r", "Start in")
        self.choose("Start in", " ".join(code))
        self.pause(REST_S)
        self.keys("\r", "Choose")

    def lock(self, name=None):
        """Returns the ballot's number."""
        if name:
            self.choose(name, rf"\[\S\] {name}")
        self.keys(RIGHT, "lock my ballot")
        return "-".join(self.choose("lock my ballot", NUMBER).groups()).replace(" ", "")

    def audit(self):
        self.choose("Test this machine", "Yes", UP)
        self.choose("Yes", "Is this what you chose", UP)
        self.choose("Yes, I chose this", "Vote now", UP)
        self.choose("Vote now", "Choose")

    def cast(self):
        self.choose("Cast my ballot", "You have voted")
        self.choose("Done", "this computer holds all keys")

    def count(self):
        self.keys("c", "Press d to let Alice")
        self.keys("d", "Press d to let Bob")
        self.keys("d", "Press d to let Carol")
        self.keys("d", "YES: all checks passed")

    def finish(self):
        """Quits, and runs the command that the last screen suggests. Returns its report."""
        self.press(b"q")
        archive, fingerprint = self.sees(r"kalpis verify (/\S+) \\ -f (\w{64})").groups()
        assert self.wait() == 0
        self.out = os.path.dirname(archive)
        return json.loads(subprocess.check_output([KALPIS, "verify", archive, "-f", fingerprint,
                                                   "--json"]))

    def simulated(self):
        """{voter: {contest: {option: points or place}}}"""
        votes = collections.defaultdict(lambda: collections.defaultdict(dict))
        for row in csv.DictReader(read_text(f"{self.out}/simulated-votes.tsv").splitlines(),
                                  delimiter="\t"):
            votes[int(row["voter"])][row["contest"]][row["option"]] = int(row["value"])
        return votes
