"""
console_fonts.py FONT...: adds the symbols that Kalpis draws to console fonts in the format PSF2.
A console font has at most 512 glyphs, so the half blocks of QR codes replace two signs, and the
other symbols share a similar glyph.
"""
import gzip
import struct
import sys

REPLACED = {"¤": "▀", "¦": "▄"}
SIMILAR = {"o": "○□", "+": "✓", "←": "◄"}


def add_symbols(font: bytearray) -> bytes:
    start, _flags, count, size = struct.unpack("<4I", font[8:24])
    table = start + count * size
    characters = bytes(font[table:]).split(b"\xff")
    ink, paper = b"\xff" * (size // 2), bytes(size // 2)
    for old, new in REPLACED.items():
        glyph = characters.index(old.encode())
        characters[glyph] = new.encode()
        at = start + glyph * size
        font[at:at + size] = ink + paper if new == "▀" else paper + ink
    for old, new in SIMILAR.items():
        characters = [c + new.encode() * (old.encode() in c) for c in characters]
    return bytes(font[:table]) + b"\xff".join(characters)


for path in sys.argv[1:]:
    with open(path, "r+b") as file:
        packed = gzip.compress(add_symbols(bytearray(gzip.decompress(file.read()))), mtime=0)
        file.seek(0)
        file.write(packed)
        file.truncate()
