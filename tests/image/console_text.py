"""
console_text.py: reads the text in a screenshot of the Linux console. Each cell is compared with the
glyphs of the console's own fonts, so the result is exact.
"""
import glob
import gzip
import struct

from PIL import Image

FONTS = "Uni2-TerminusBold*x*.psf.gz"
UNKNOWN = "\ufffd"


def load_font(path):
    """Returns the size of a cell, and the character of each glyph's bitmap."""
    with gzip.open(path) as file:
        data = file.read()
    start, _, count, size, height, width = struct.unpack("<6I", data[8:32])
    characters = data[start + count * size:].split(b"\xff")
    names = [min(c.decode(errors="ignore") or UNKNOWN) for c in characters[:count]]

    def bitmap(index):   # without the bits that pad each row
        return Image.frombytes("1", (width, height), data[start + index * size:]).tobytes()
    return (width, height), {bitmap(i): name
                             for i, name in sorted(enumerate(names), key=lambda p: p[1])[::-1]}


def load_screen(path):
    """Unlike other PPM files, QEMU's have each row padded to four bytes."""
    with open(path, "rb") as file:
        _kind, size, _depth, pixels = file.read().split(b"\n", 3)
    width, height = map(int, size.split())
    return Image.frombytes("RGB", (width, height), pixels, "raw", "RGB",
                           len(pixels) // height).convert("L")


class ConsoleReader:
    def __init__(self, folder):
        self.glyphs = dict(map(load_font, glob.glob(f"{folder}/{FONTS}")))
        self.cache, self.size = {}, (12, 24)

    def character(self, cell):
        """Either colour may be the ink. The cursor's line turns an empty cell into a space."""
        if (pixels := cell.tobytes()) not in self.cache:
            glyphs, above_cursor = self.glyphs[cell.size], pixels[:len(pixels) * 3 // 4]
            masks = (cell.point(lambda v, ink=ink: 255 * (v == ink), "1").tobytes()
                     for ink in set(pixels))
            self.cache[pixels] = " " if len(set(pixels)) == 1 else next(
                (glyphs[m] for m in masks if m in glyphs),
                " " if len(set(above_cursor)) == 1 else UNKNOWN)
        return self.cache[pixels]

    def read_as(self, image, size):
        width, height = size
        lines = []
        for y in range(0, image.height - height + 1, height):
            is_empty = len(set(image.crop((0, y, image.width, y + height)).getextrema())) == 1
            lines.append("" if is_empty else "".join(
                self.character(image.crop((x, y, x + width, y + height)))
                for x in range(0, image.width - width + 1, width)).rstrip())
        return "\n".join(lines).rstrip()

    def read(self, path):
        """Tries the other sizes if the last one no longer fits. Returns "" if none does."""
        image = load_screen(path)
        for size in self.size, *(self.glyphs.keys() - {self.size}):
            text = self.read_as(image, size)
            if 4 * text.count(UNKNOWN) <= sum(map(str.isalpha, text)):
                self.size = size
                return text
        return ""
