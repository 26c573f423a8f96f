#!/usr/bin/python3
"""
picture.py FOLDER: makes screenshots of the kiosk for the README and the manuals. The kiosk runs in
tmux with tests/screens/town.json. `make pictures` runs it.
"""
import os
import re
import subprocess
import sys
import time

from testlib import BUILD, read_text, screen
from testlib.polls.kiosk_inputs import Keyboard, Kiosk, Translator

BOOTH = BUILD + "/tests/unit/client/test_face_full"
COLUMNS = 80


def draw(text, path):
    emulator = screen.Emulator(COLUMNS, text.count("\n"))
    screen.Decoder(emulator).feed(text.removesuffix("\n").replace("\n", "\r\n").encode())
    screen.picture([[emulator.buffer[row][column] for column in range(COLUMNS)]
                    for row in range(emulator.lines)]).quantize(64).save(path, optimize=True)


class Camera:
    def __init__(self, folder):
        self.folder = folder
        self.k = Kiosk([os.path.abspath(BOOTH), "start", "tests/screens/town.json"],
                       term="tmux-256color")
        self.hand = Keyboard(self.k, Translator("en"))

    def shoot(self, name, text):
        self.k.until(text)
        time.sleep(0.2)
        draw(self.k.tmux("capture-pane", "-p", "-e", "-N"),
             os.path.join(self.folder, name + ".png"))

    def choose(self, *names):
        for name in names:
            self.hand.choose(name)

    def press(self, *keys):
        time.sleep(0.85)
        self.k.press(*keys)


def contests(c):
    c.press("Enter")
    c.k.until("Question 1 of 5")
    c.choose("[ ] Grace", "Next")
    c.k.until("Question 2 of 5")
    c.choose("[ ] Ada", "[ ] Emmy")
    c.shoot("contest", "You chose 2")
    c.choose("Next")
    c.k.until("Question 3 of 5")
    c.choose("More")
    c.k.until("Names 6 to 10")
    c.choose("[ ] Nadia")
    c.k.until("You chose")
    c.choose("Next")
    c.k.until("Question 4 of 5")
    c.press("Down")
    for keys in (["Enter"] * 5, ["Down"] * 3, ["Enter"] * 2, ["Up"]):
        for key in keys:
            time.sleep(0.45)
            c.k.press(key)
    c.shoot("points", "You gave 7 points")
    c.choose("Next")


def staff_screen(folder):
    """It needs a printer that is short of paper, so it is drawn from its snapshot."""
    rows = [line[1:] for line in read_text("tests/screens/staff-80x24.txt").splitlines()
            if line.startswith("|")]
    plain, edge, focus = (f"\033[38;5;{ink};48;5;{paper}m"
                          for ink, paper in ((16, 231), (18, 231), (231, 18)))
    text = re.sub("([▄▀]+)| ►.*◄ ", lambda m: (edge if m[1] else focus) + m[0] + plain,
                  "".join(f"{row:{COLUMNS}}\n" for row in rows))
    draw(plain + text, f"{folder}/staff.png")


def main():
    staff_screen(sys.argv[1])
    c = Camera(sys.argv[1])
    try:
        c.shoot("start", "Choose your language")
        c.choose("Start in English")
        c.k.until("Type the code")
        c.k.write("K7M2-9QXR-4UTN-H3WD-8PZ5-C6JE")
        c.k.press("Enter")
        c.shoot("code", "Check letter 10")
        c.k.press("Escape")
        c.k.write(subprocess.run([BOOTH, "code"], check=True, stdout=subprocess.PIPE,
                                 text=True).stdout.strip())
        c.k.press("Enter")
        c.k.until("Is this your ballot?")
        contests(c)
        c.k.until("Question 5 of 5")
        c.choose("Next")
        c.shoot("check", "Is this what you want?")
        c.press("Enter")
        c.k.until("Your ballot is locked")
        c.press("Enter")
        c.shoot("voted", "You have voted")
    finally:
        c.k.end()


if __name__ == "__main__":
    main()
