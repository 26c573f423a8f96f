"""
kiosk_inputs.py DEVICE LANGUAGE CODE PROGRAM...: votes on the kiosk's full screen in tmux, and
changes to the next language in mid-ballot. DEVICE is one of:

    arrows      a keyboard: the code is typed, then arrows and Enter
    switches    two switches: 1 moves and 2 selects, also to enter the code
    switch      one switch: the focus moves by itself; the code is scanned
    mouse       a mouse or touch screen, also to enter the code

It casts a vote for the second name, and prints the ballot's number. It pauses before selecting,
because the kiosk ignores keys that come too fast.
"""
import gettext
import os
import re
import shlex
import subprocess
import sys
import tempfile
import time

from testlib import BUILD, polling

PAUSE_S = 0.85          # seconds without a key before a new screen accepts a selection
REACTION_S = 0.3          # a person's reaction time after the focus has moved by itself
LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
OTHERS = 5           # focus stops besides the letters: the input field, Delete, Check, Back, Help
# The ballot's number. Without a printed slip, the screen spaces its letters out.
NUMBER = re.compile(r"\b(?:[0-9A-Z] ?){4}(?:[- ](?:[0-9A-Z] ?){4}){3}(?![0-9A-Z])")


LANGUAGES = ["en", "fr", "de", "es"]      # in the election's order
CATALOGUES = os.path.join(BUILD, "share/kalpis/C/LC_MESSAGES")


class ScreenError(Exception):
    pass


class Translator:
    """Translates messages into the kiosk's current language."""

    def __init__(self, language):
        self.use(language)

    def use(self, language):
        self.language = language
        self.words = gettext.NullTranslations()
        if language != "en":
            with open(f"{CATALOGUES}/{language}.mo", "rb") as f:
                self.words = gettext.GNUTranslations(f)

    def __call__(self, text):
        return self.words.gettext(text).split("%")[0]

    def with_ones(self, text):
        """The translation, with 1 in place of each number."""
        return self.words.gettext(text).replace("%u", "1")

    def next(self):
        """Changes to the next language."""
        self.use(LANGUAGES[(LANGUAGES.index(self.language) + 1) % len(LANGUAGES)])


class Kiosk:
    """One run of the program in a terminal of 80 columns and 24 rows."""

    def __init__(self, command, term="xterm-256color"):
        self.folder = tempfile.TemporaryDirectory()
        self.tmux("new-session", "-d", "-x", "80", "-y", "24",
                  f"TERM={term} {shlex.join(command)}; sleep 1000")

    def tmux(self, *words):
        return subprocess.run(["tmux", "-f", "/dev/null", "-S", self.folder.name + "/s", *words],
                              check=True, stdout=subprocess.PIPE, text=True).stdout

    def rows(self):
        return self.tmux("capture-pane", "-p").split("\n")

    def press(self, *keys):
        if keys:
            self.tmux("send-keys", *keys)

    def write(self, text):
        self.tmux("send-keys", "-l", text)

    def until(self, *texts, seconds=60):
        """Waits until the screen shows one of these texts, and returns it."""
        for _ in polling(lambda: f"{texts}; the screen shows:\n{shown}", seconds, 0.05):
            shown = "\n".join(self.rows())
            for text in texts:
                if text in shown:
                    return text

    def focus(self):
        """The text between the focus markers."""
        marked = [re.search("► *(.*?) *◄", row) for row in self.rows()]
        found = [m[1] for m in marked if m]
        return found[0] if found else ""

    def click(self, text):
        """Clicks on the first occurrence of the text."""
        for y, row in enumerate(self.rows()):
            # For a single letter, skip the input field above the on-screen keyboard.
            if text in row and not (len(text) == 3 and "[" not in row):
                x = row.index(text) + 2
                self.write(f"\033[<0;{x};{y + 1}M")
                time.sleep(0.05)
                self.write(f"\033[<0;{x};{y + 1}m")
                return
        raise ScreenError(f"nothing to press: {text}; but:\n" + "\n".join(self.rows()))

    def end(self):
        self.tmux("kill-server")
        self.folder.cleanup()


class Keyboard:
    """Input with two keys: one moves the focus, and one selects."""

    def __init__(self, kiosk, tr, move="Down", choose="Enter", scans=False):
        self.k, self.tr, self.move, self.key, self.scans = kiosk, tr, move, choose, scans

    def go(self, *texts):
        end = time.monotonic() + 120
        fresh = not self.scans               # when scanning, wait until the focus has just moved
        while time.monotonic() < end:
            focus = self.k.focus()
            if fresh and focus.startswith(texts):
                return
            if not self.scans:
                self.k.press(self.move)
            for _ in range(10):              # wait for the focus to move
                if self.k.focus() != focus:
                    fresh = True
                    break
                time.sleep(0.04)
            else:
                fresh = not self.scans
        raise ScreenError(f"the focus never comes to: {texts}; but:\n" + "\n".join(self.k.rows()))

    def choose(self, *texts):
        time.sleep(PAUSE_S)
        self.go(*texts)
        if self.scans:
            time.sleep(REACTION_S)
        self.k.press(self.key)

    def code(self, code):
        self.k.write(code)
        self.k.press("Enter")


class Switches(Keyboard):
    """Enters the code on the on-screen keyboard."""

    def type(self, letter):
        """Presses until the screen changes, since the kiosk ignores a press that comes too soon."""
        before = self.k.rows()
        for _ in range(5):
            self.k.press(self.key)
            for _ in range(25):
                if self.k.rows() != before:
                    return
                time.sleep(0.02)
        raise ScreenError(f"{letter} is not taken; but:\n" + "\n".join(before))

    def code(self, code):
        time.sleep(PAUSE_S)
        at = -1                                        # the focus starts on the input field
        for letter in code.replace("-", ""):
            steps = (LETTERS.index(letter) - at) % (len(LETTERS) + OTHERS)
            self.k.press(*[self.move] * steps)
            self.k.until(f"► {letter} ◄")
            time.sleep(0 if steps else 0.35)
            self.type(letter)
            at = LETTERS.index(letter)
        self.choose(self.tr("Check the code"))


class Mouse(Keyboard):
    def choose(self, *texts):
        time.sleep(PAUSE_S)
        shown = "\n".join(self.k.rows())
        self.k.click(next((text for text in texts if text in shown), texts[0]))

    def code(self, code):
        time.sleep(PAUSE_S)
        for letter in code.replace("-", ""):
            self.k.click(f" {letter} ")
            time.sleep(0.35)
        self.choose(self.tr("Check the code"))


def begin_one_switch(kiosk, tr):
    """Turns on single-switch scanning in the help screen, at one step per second."""
    kiosk.press("F1")
    kiosk.until(tr("Help and settings"))
    Keyboard(kiosk, tr).choose(tr("Single-switch scanning"))
    kiosk.until(tr.words.ngettext("Every %u second", "Every %u seconds", 1).replace("%u", "1"))
    kiosk.press("F1")
    return Keyboard(kiosk, tr, choose="2", scans=True)


def choose_language(kiosk, name, tr):
    """Chooses the language, and returns the input device."""
    devices = {"arrows": Keyboard, "switch": Keyboard, "mouse": Mouse}
    device = Switches(kiosk, tr, "1", "2") if name == "switches" else devices[name](kiosk, tr)
    kiosk.until("Start in English")
    if tr.language != "en":
        device.choose("[ ] " + tr("English"))
        kiosk.until(tr("Start in English"))
    if name == "switch":
        device = begin_one_switch(kiosk, tr)
        kiosk.until(tr("Start in English"))
    return device


def contest(kiosk, device, tr):
    """Chooses the second name, changes the language, and continues to the review."""
    names = [row.split("[ ]")[1].strip() for row in kiosk.rows() if "[ ]" in row]
    device.choose("[ ] " + names[1])
    kiosk.until("[x] " + names[1])
    kiosk.press("l")
    tr.next()
    kiosk.until(tr.with_ones("Question %u of %u"))
    kiosk.until("[x] ")
    device.choose(tr("Next: check your ballot"))


def vote(kiosk, name, language, code):
    tr = Translator(language)
    device = choose_language(kiosk, name, tr)
    device.choose(tr("Start in English"))
    kiosk.until(tr("Type the code from your voting card"))
    device.code(code)
    kiosk.until(tr("Is this your ballot?"))
    device.choose(tr("Yes, start voting"))
    kiosk.until(tr.with_ones("Question %u of %u"))
    contest(kiosk, device, tr)
    kiosk.until(tr("Is this what you want?"))
    device.choose(tr("Yes, lock my ballot"))
    kiosk.until(tr("Your ballot is locked"))
    device.choose(tr("Cast my ballot"))
    kiosk.until(tr("You have voted"))
    letters = re.sub("[- ]", "", NUMBER.search("\n".join(kiosk.rows()))[0])
    return "-".join(letters[i:i + 4] for i in range(0, 16, 4))


def main():
    name, language, code, *command = sys.argv[1:]
    kiosk = Kiosk([os.path.abspath(command[0]), *command[1:]])
    try:
        print(vote(kiosk, name, language, code))
    except ScreenError as why:
        print(why)
        return 1
    finally:
        kiosk.end()
    return 0


if __name__ == "__main__":
    sys.exit(main())
