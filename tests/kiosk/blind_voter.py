"""
blind_voter.py ear|switches|lines KIOSK.INI CODE NAME [LANGUAGE [LANGUAGE]]

Simulates a blind voter who votes for NAME, using only the keys that the kiosk's prompts name. `ear`
uses audio with the screen off, and reads the transcript `heard` next to KIOSK.INI. `switches` does
the same with only two switches. `lines` uses --plain, as with a screen reader. The voter changes to
the second LANGUAGE in mid-ballot; it must be the election's next one.
"""
import gettext
import os
import re
import sys
import time

from testlib import BUILD, polling
from testlib.terminal import Terminal

PROGRAM = os.path.join(BUILD, "cheap", "voter-client")
CATALOGUES = os.path.join(BUILD, "share", "kalpis", "C", "LC_MESSAGES")
REST_S = 0.85       # a new screen ignores keys until none has been pressed for a moment
WAV_HEAD_BYTES = 44
KEYS = {"press Enter": "\r", "press the down arrow": "\x1b[B", "press the up arrow": "\x1b[A",
        "press the right arrow": "\x1b[C", "press the select switch": "\r",
        "press the move switch": "\x1b[B"}
REPEATED = {"press the down arrow %u times": "\x1b[B", "press the up arrow %u times": "\x1b[A"}
NAMES = {"en": "English", "fr": "Français", "de": "Deutsch", "es": "Español"}


class Messages:
    """The kiosk's messages in one language."""

    def __init__(self, language):
        self.language = language
        self.known = gettext.NullTranslations()
        if language != "en":
            with open(os.path.join(CATALOGUES, f"{language}.mo"), "rb") as f:
                self.known = gettext.GNUTranslations(f)

    def text(self, text):
        return self.known.gettext(text)

    def pattern(self, text, *values):
        """A regular expression for the message. Placeholders match `values`, then anything."""
        parts = re.split("%[su]", text)
        values = [re.escape(v) for v in values] + ["(.*?)"] * len(parts)
        return "".join(re.escape(p) + v for p, v in zip(parts, values[:len(parts) - 1] + [""]))

    def key(self, how):
        """The keystrokes that a spoken instruction asks for."""
        for text, key in KEYS.items():
            if how == self.text(text):
                return key
        for text, key in REPEATED.items():
            often = self.known.ngettext(text.replace("times", "time"), text, 2)
            m = re.fullmatch(self.pattern(often), how)
            if m:
                return key * int(m[1])
        raise SystemExit(f"which key is that? {how}")


class Voter:
    """A voter at a pseudo-terminal, who remembers the prompts since their last keystroke."""

    def __init__(self, languages, *command):
        self.words = Messages(languages[0])
        self.later = languages[1:]
        self.terminal = Terminal([PROGRAM, *command], {**os.environ, "TERM": "linux"},
                                 size=(24, 80))
        self.seen = ""
        self.prompts = ""

    def read_screen(self, seconds=0.05):
        """Reads the terminal's pending output."""
        while more := self.terminal.receive(seconds):
            self.seen += more.decode(errors="replace")
            seconds = 0

    def hear(self):
        """Collects new prompts."""
        raise NotImplementedError

    def act(self, text):
        """Forgets the prompts so far, and types the text."""
        self.hear()
        self.prompts = ""
        self.terminal.press(text.encode())

    def wait(self, text, *values, seconds=90):
        """Waits for a message, and returns the value of its first open placeholder."""
        pattern = self.words.pattern(self.words.text(text), *values)
        for _ in polling(lambda: f"{pattern}; heard: {self.prompts}", seconds, 0):
            if m := re.search(pattern, self.prompts):
                return m[1] if m.groups() else None
            self.hear()

    def leave(self):
        self.terminal.close(15)


class AudioVoter(Voter):
    def __init__(self, languages, config):
        super().__init__(languages, "--config", config, "--once")
        self.heard = os.path.join(os.path.dirname(config), "heard")
        self.at = os.path.getsize(self.heard) if os.path.exists(self.heard) else 0

    def hear(self):
        self.read_screen()
        if os.path.exists(self.heard):
            with open(self.heard, encoding="utf-8") as f:
                f.seek(self.at)
                for line in f.read().splitlines(True):
                    self.prompts += line.split("\t", 1)[1]
                self.at = f.tell()

    def press(self, keys):
        for key in re.findall("\r|\x1b\\[.", keys):
            time.sleep(REST_S if key == "\r" else 0.05)
            self.act(key)

    def follow_prompt(self, purpose):
        self.press(self.words.key(self.wait(purpose)))

    def listen(self, seconds=2):
        """Waits until this much audio has been written to the WAV file."""
        sound = f"{self.heard}.wav"
        wanted = WAV_HEAD_BYTES + seconds * 2 * 22050   # 16-bit samples at 22,050 Hz
        for _ in polling("audio", 60, 0):
            if os.path.exists(sound) and os.path.getsize(sound) >= wanted:
                return
            self.read_screen()

    def begin(self):
        while "headphones" not in self.seen:    # a poll worker leads them to a ready kiosk,
            self.read_screen(1)
        self.act("m")                           # and presses the key that turns audio on
        name = NAMES[self.words.language]
        for _ in polling(lambda: f"an instruction; heard: {self.prompts}", 90, 0):
            self.hear()
            if name in self.prompts or "To start, " in self.prompts:   # the title comes first
                break
        if self.words.language != "en":
            self.press(self.words.key(self.wait("%s: %s, then Enter.", name)))
            self.press("\r")
        elif f"{name}: " in self.prompts:
            self.press("\r")
        start = self.wait("To start, %s.")
        self.act("h")
        self.wait("The screen is off.")
        self.read_screen(0.3)
        self.seen = ""
        self.press(self.words.key(start))

    def enter_code(self, code):
        self.act(code)
        self.follow_prompt("To check the code, %s.")

    def change_language(self):
        for language in self.later:
            self.words = Messages(language)
            self.act("l")

    def vote(self, code, name):
        self.begin()
        self.wait("Type the code from your voting card")
        self.enter_code(code)
        self.follow_prompt("If yes, %s.")
        self.follow_prompt("For the first name, %s.")
        self.wait("To choose, %s.")
        while not self.prompts.startswith(name):
            self.press(KEYS["press the down arrow"])
            self.wait("%s. %u of %u. Not chosen.")
        self.press("\r")
        self.wait("Chosen: %s.", name)
        self.change_language()
        self.follow_prompt("To check your ballot, %s.")
        self.wait("Check your ballot.")
        self.wait(name)
        self.follow_prompt("To lock your ballot, %s.")
        self.wait("To cast your ballot, %s.")
        os.remove(f"{self.heard}.wav")      # a new audio process speaks the rest, into a new file
        self.follow_prompt("To cast your ballot, %s.")
        self.wait("You have voted")
        self.listen()
        return re.sub(r"\x1b(\[[0-9;?]*[A-Za-z]|[()][A-Z0-9]|[=>]|\]P[0-9a-f]{7})", "", self.seen)


class SwitchVoter(AudioVoter):
    """One switch moves the focus and one selects. The code is scanned."""

    def act(self, text):
        super().act({"\r": "2", KEYS["press the down arrow"]: "1"}.get(text, text))

    def enter_code(self, code):
        self.act(f"{code}\r")       # as scanners do

    def follow_prompt(self, purpose):
        how = self.wait(purpose)
        if how == self.words.text("press the move switch until you hear it"):
            chooses = self.words.text("press the select switch")
            sentence = self.words.text(purpose).replace("%s", chooses)
            while sentence not in self.prompts:
                self.press(KEYS["press the down arrow"])
                while self.prompts == "":
                    self.hear()
            how = chooses
        self.press(self.words.key(how))


class LineVoter(Voter):
    def __init__(self, languages, config):
        super().__init__(languages, "--config", config, "--plain", "--once")

    def hear(self):
        self.read_screen()
        self.prompts, self.seen = self.prompts + self.seen.replace("\r", ""), ""

    def follow_prompt(self, purpose):
        how = self.wait(purpose)
        self.act(re.fullmatch(self.words.pattern(self.words.text("type %s")), how)[1] + "\n")

    def vote(self, code, name):
        while "> " not in self.prompts:
            self.hear()
        if self.words.language != "en":
            self.act(self.words.language + "\n")
        self.wait("Type the code from your voting card")
        self.act(code + "\n")
        self.follow_prompt("If yes, %s.")
        self.wait("To check your ballot, %s.")
        self.act(re.search(rf"^(\d+) {name}", self.prompts, re.M)[1] + "\n")
        self.wait("Added %s.", name)
        for language in self.later:
            self.words = Messages(language)
            self.act(language + "\n")
        self.follow_prompt("To check your ballot, %s.")
        self.wait(name)
        self.follow_prompt("To lock your ballot, %s.")
        self.follow_prompt("To cast your ballot, %s.")
        self.wait("You have voted")
        return self.prompts


def main():
    way, config, code, name, *languages = sys.argv[1:]
    ways = {"ear": AudioVoter, "switches": SwitchVoter, "lines": LineVoter}
    voter = ways[way](languages or ["en"], config)
    try:
        print(voter.vote(code, name))
    finally:
        voter.leave()


if __name__ == "__main__":
    main()
