"""
console_fonts.py FONT...: adds the symbols that Kalpis draws to console fonts in the format PSF2.
A console font has at most 512 glyphs, so the half blocks of QR codes replace two signs, and the
other symbols share a similar glyph. It also writes each font at two, three and four times its size,
for screens with many pixels.
"""
import gzip
import re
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


def enlarge(font: bytes, factor: int) -> bytes:
    start, _flags, count, size, height, width = struct.unpack("<6I", font[8:32])
    old_bytes, new_bytes, table = size // height, (width * factor + 7) // 8, start + count * size
    rows = []
    for at in range(start, table, old_bytes):
        bits = f"{int.from_bytes(font[at:at + old_bytes], 'big'):0{8 * old_bytes}b}"[:width]
        wide = "".join(bit * factor for bit in bits).ljust(8 * new_bytes, "0")
        rows.append(int(wide, 2).to_bytes(new_bytes, "big") * factor)
    sizes = struct.pack("<3I", new_bytes * height * factor, height * factor, width * factor)
    return font[:20] + sizes + font[32:start] + b"".join(rows) + font[table:]


for path in sys.argv[1:]:
    with gzip.open(path) as packed:
        font = add_symbols(bytearray(packed.read()))
    for factor in 1, 2, 3, 4:
        height, width = (factor * pixels for pixels in struct.unpack("<2I", font[24:32]))
        with open(re.sub(r"\d+x\d+(?=\.psf)", f"{height}x{width}", path), "wb") as file:
            file.write(gzip.compress(enlarge(font, factor), mtime=0))
