#!/usr/bin/env python3
"""
picture.py FOLDER: makes screenshots of the kiosk for the README and the manuals. The kiosk runs in
tmux with tests/screens/town.json, and ImageMagick renders the terminal's contents. Run it after
`make test-build`, and check each picture.
"""
import os
import re
import subprocess
import sys
import time

from testlib import BUILD
from kiosk_inputs import Keyboard, Kiosk, Translator

BOOTH = BUILD + "/tests/unit/client/test_face_full"
FONT = "DejaVu-Sans-Mono"
COLUMNS, WIDE, HIGH = 80, 10, 20         # terminal width; a cell's size in pixels
BLOCKS = {"▄": (0, .5, 1, 1), "▀": (0, 0, 1, .5), "█": (0, 0, 1, 1)}
LINES = {"─": "lr", "│": "ud", "┌": "rd", "┐": "ld", "└": "ru", "┘": "lu", "├": "udr", "┤": "udl"}
STEPS = (0, 95, 135, 175, 215, 255)


def shade(n):
    """Colour n of xterm's palette, for n from 16 to 255."""
    if n >= 232:
        return "#" + f"{8 + 10 * (n - 232):02x}" * 3
    n -= 16
    return "#%02x%02x%02x" % (STEPS[n // 36], STEPS[n // 6 % 6], STEPS[n % 6])


def cells(text):
    """Each cell's (column, row, character, foreground, background, bold)."""
    fg, bg, bold, turned = "#000000", "#ffffff", False, False
    x = y = 0
    for codes, char in re.findall(r"\033\[([0-9;]*)m|([^\033])", text):
        if char == "\n":
            x, y = 0, y + 1
            continue
        if char:
            yield (x, y, char, bg, fg, bold) if turned else (x, y, char, fg, bg, bold)
            x += 1
            continue
        numbers = [int(n) for n in (codes or "0").split(";")]
        while numbers:
            n = numbers.pop(0)
            if n in (38, 48):
                colour = shade(numbers[1])
                numbers = numbers[2:]
                fg, bg = (colour, bg) if n == 38 else (fg, colour)
            elif n == 0:
                fg, bg, bold, turned = "#000000", "#ffffff", False, False
            elif n in (39, 49):
                fg, bg = ("#000000", bg) if n == 39 else (fg, "#ffffff")
            elif n in (1, 7):
                bold, turned = bold or n == 1, turned or n == 7


def box(x, y, part, colour):
    left, top, right, bottom = part
    return (f"fill {colour} rectangle {(x + left) * WIDE:.0f},{(y + top) * HIGH:.0f} "
            f"{(x + right) * WIDE - 1:.0f},{(y + bottom) * HIGH - 1:.0f}")


def line(x, y, ways, colour):
    cx, cy = x * WIDE + WIDE // 2, y * HIGH + HIGH // 2
    ends = {"l": (x * WIDE, cy), "r": (x * WIDE + WIDE - 1, cy), "u": (cx, y * HIGH),
            "d": (cx, y * HIGH + HIGH - 1)}
    return " ".join(f"fill {colour} line {cx},{cy} {ends[w][0]},{ends[w][1]}" for w in ways)


def draw(text, path, columns=COLUMNS):
    """Block and line characters fill their cells to the edge, as in a terminal."""
    back, front = [], []
    for x, y, char, fg, bg, bold in cells(text):
        if bg != "#ffffff":
            back.append(box(x, y, (0, 0, 1, 1), bg))
        if char in BLOCKS:
            front.append(box(x, y, BLOCKS[char], fg))
        elif char in LINES:
            front.append(line(x, y, LINES[char], fg))
        elif char != " ":
            quoted = char.replace("\\", "\\\\").replace("'", "\\'")
            front.append(f"font {FONT}{'-Bold' if bold else ''} font-size 16.6 fill {fg} "
                         f"text {x * WIDE},{y * HIGH + 16} '{quoted}'")
    rows = text.count("\n")
    subprocess.run(["convert", "-size", f"{columns * WIDE}x{rows * HIGH}", "xc:white",
                    "-draw", "\n".join(back + front), "-colors", "64", "-strip", f"PNG8:{path}"],
                   check=True)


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
    c.k.until("Contest 1 of 5")
    c.choose("[ ] Grace", "Next")
    c.shoot("contest-opens", "Contest 2 of 5")
    c.choose("[ ] Ada", "[ ] Emmy")
    c.shoot("contest", "You chose 2")
    c.choose("Next")
    c.k.until("Contest 3 of 5")
    c.choose("More")
    c.k.until("Names 6 to 10")
    c.choose("[ ] Nadia")
    c.shoot("long-list", "You chose 1")
    c.choose("Next")
    c.k.until("Contest 4 of 5")
    c.press("Down")
    for keys in (["Enter"] * 5, ["Down"] * 3, ["Enter"] * 2, ["Up"]):
        for key in keys:
            time.sleep(0.45)
            c.k.press(key)
    c.shoot("points", "You gave 7 points")
    c.choose("Next")


def main():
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
        c.shoot("your-ballot", "Is this your ballot?")
        contests(c)
        c.k.until("Contest 5 of 5")
        c.choose("Next")
        c.shoot("check", "Is this what you want?")
        c.press("Enter")
        c.shoot("locked", "Your ballot is locked")
        c.press("Enter")
        c.shoot("voted", "You have voted")
    finally:
        c.k.end()


if __name__ == "__main__":
    main()
