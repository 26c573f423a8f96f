"""meetings.py: simulates the chair of `kalpis meeting` on a pseudo-terminal."""
import glob
import os

from testlib import PROGRAMS, read_text
from testlib.terminal import Terminal

PATIENCE_S = int(os.environ.get("PATIENCE_S", 300))
TRUSTEES = ["Lea Winter", "Paul Novak", "Amy Stone"]
ORDINALS = ["first", "second", "third", "fourth", "fifth"]


class Chair(Terminal):
    ENTER = b"\r"

    def __init__(self, root, *options, env=None, minimum=3):
        self.root, self.words = root, {}
        inherited = {name: value for name, value in os.environ.items()
                     if "DISPLAY" not in name and not name.lower().endswith("_proxy")}
        super().__init__([f"{PROGRAMS}/kalpis-host", "meeting", "--home", "home", *options,
                          *(["--minimum", str(minimum)] if minimum else [])],
                         inherited | {"TERM": "xterm", "LC_ALL": "C"} | (env or {}), root)

    def register_trustees(self):
        for name in TRUSTEES:
            self.answer("type your name", name)
            self.words[name] = self.sees(r"secret words:\s+([^\n]+)\n")[1].split()
            self.answer("Secret words", " ".join(self.words[name]))

    def invite_trustees(self):
        """Names three trustees who use phones, and yields each one's link while it is shown."""
        for prompt, name in zip(("First of the three", "Second", "Third"), TRUSTEES):
            self.answer(prompt, name)
        for name in TRUSTEES:
            yield self.sees(rf"(https://\S+#token=\S+)\n[█▀▄\s]+{name}: scan this code[^>]*> ")[1]
            self.type("")

    def agree(self):
        """Two trustees approve. Returns the screen while they typed their secret words."""
        typed = ""
        for name in TRUSTEES[:2]:
            self.answer("If this person is absent", "")
            asked = self.sees(r"To agree, type (?:the (\w+) of )?your five[^>]*> ")[1]
            begin = self.read_to
            words = self.words[name]
            self.type(words[ORDINALS.index(asked)] if asked else " ".join(words))
            typed += self.screen[begin:] + self.sees(".*?You have agreed")[0]
        return typed

    def vote_at_kiosk(self, code, choices):
        """On the line-by-line screens of --plain."""
        self.answer("your voting card", code)
        for choice in choices:
            self.answer("Type the number of a name", str(choice + 1))
            self.answer("type next", "next")
        for word in ("lock", "cast", "done"):
            self.answer(f"type {word}", word)

    def file(self, pattern):
        return max(glob.glob(os.path.join(self.root, pattern)))

    def read(self, pattern):
        return read_text(self.file(pattern))

    def codes(self):
        return self.read("home/evening-*/codes").split()
