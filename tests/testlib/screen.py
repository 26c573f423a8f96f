"""screen.py: runs a full-screen program in a terminal emulator, and takes pictures of it."""
import functools
import os
import re
import termios
import time

import pyte

from .terminal import Terminal

UP, DOWN, RIGHT, LEFT, HOME, ESCAPE = "\x1bOA", "\x1bOB", "\x1bOC", "\x1bOD", "\x1b[1~", "\x1b"
CELL_WIDTH, CELL_HEIGHT, MARGIN = 9, 19, 8
INK, PAPER = "#d8dee6", "#14181f"
BLOCKS = {"█": (0, 1), "▀": (0, 0.5), "▄": (0.5, 1)}   # fonts leave gaps around these


class Emulator(pyte.Screen):
    """Adds the two scrolling commands that ncurses uses and pyte lacks."""
    def scroll(self, edge, move, count):
        row, self.cursor.y = self.cursor.y, (self.margins or (0, self.lines - 1))[edge]
        for _ in range(count or 1):
            move()
        self.cursor.y = row

    def scroll_up(self, count=1):
        self.scroll(1, self.index, count)

    def scroll_down(self, count=1):
        self.scroll(0, self.reverse_index, count)


class Decoder(pyte.ByteStream):
    csi = {**pyte.ByteStream.csi, "S": "scroll_up", "T": "scroll_down"}
    events = pyte.ByteStream.events | {"scroll_up", "scroll_down"}


@functools.cache
def font(is_bold):
    from PIL import ImageFont
    return ImageFont.truetype("DejaVuSansMono-Bold.ttf" if is_bold else "DejaVuSansMono.ttf", 15)


def colour(name, default):
    return default if name == "default" else "#" + name if re.match("[0-9a-f]{6}", name) else name


def picture(cells):
    from PIL import Image, ImageDraw
    image = Image.new("RGB", (len(cells[0]) * CELL_WIDTH + 2 * MARGIN,
                              len(cells) * CELL_HEIGHT + 2 * MARGIN), PAPER)
    draw = ImageDraw.Draw(image)
    for row, line in enumerate(cells):
        for column, cell in enumerate(line):
            x, y = MARGIN + column * CELL_WIDTH, MARGIN + row * CELL_HEIGHT
            ink, paper = colour(cell.fg, INK), colour(cell.bg, PAPER)
            if cell.reverse:
                ink, paper = paper, ink
            draw.rectangle((x, y, x + CELL_WIDTH - 1, y + CELL_HEIGHT - 1), paper)
            if cell.data in BLOCKS:
                top, bottom = (y + int(part * CELL_HEIGHT) for part in BLOCKS[cell.data])
                draw.rectangle((x, top, x + CELL_WIDTH - 1, bottom - 1), ink)
            elif cell.data.strip():
                draw.text((x, y + 1), cell.data, ink, font(cell.bold))
    return image


class Screen(Terminal):
    """`env` is added to the environment. SCREENS=FOLDER saves each screen that a test waits for."""
    saved = 0

    def __init__(self, command, env=None, cwd=None, size=(24, 80)):
        self.emulator = Emulator(size[1], size[0])
        self.decoder = Decoder(self.emulator)
        usual = {k: v for k, v in os.environ.items() if k not in ("LINES", "COLUMNS", "NO_COLOR")}
        super().__init__(command, {**usual, "TERM": "screen-256color", "LC_ALL": "C.UTF-8",
                                   **(env or {})}, cwd, size)

    def receive(self, *args):
        more = super().receive(*args)
        if more:
            self.decoder.feed(more.replace(b"\x1b[?1049l", b"\x1b[0m\x1b[2J\x1b[H"))
        return more

    def resize(self, size):
        self.emulator.resize(*size)
        termios.tcsetwinsize(self.fd, size)

    def cells(self):
        e = self.emulator
        return [[e.buffer[row][column] for column in range(e.columns)] for row in range(e.lines)]

    def text(self):
        return "\n".join("".join(c.data for c in line).rstrip() for line in self.cells())

    def pause(self, seconds):
        until = time.monotonic() + seconds
        while (left := until - time.monotonic()) > 0 and self.receive(left) != b"":
            pass

    def shows(self, pattern):
        """Waits until the pattern is on the screen. A space matches any white space."""
        found = self.until(lambda: re.search(pattern.replace(" ", r"\s+"), self.text()))
        if not found:
            raise AssertionError(f"{pattern!r} is not on the screen:\n{self.text()}")
        if os.environ.get("SCREENS"):
            self.pause(0.1)
            Screen.saved += 1
            picture(self.cells()).save(f"{os.environ['SCREENS']}/{Screen.saved:03}.png")
        return found

    def scrolls_to(self, *patterns):
        """Presses Down until each of the patterns has been on the screen."""
        for pattern in patterns:
            for _ in range(200):
                if re.search(pattern.replace(" ", r"\s+"), self.text()):
                    break
                self.press(DOWN.encode())
                self.pause(0.05)
            self.shows(pattern)

    def keys(self, keys, then):
        self.press(keys.encode())
        return self.shows(then)
