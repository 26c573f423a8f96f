"""
dead_keys.py: prints the lines of a console keymap that combine a dead key with a letter. The
kernel's own table has only the letters of Western Europe.
"""
import unicodedata

# Each combining accent, and the character by which the kernel knows its dead key.
DEAD_KEYS = {"\u0300": "`", "\u0301": "\\'", "\u0302": "^", "\u0303": "~", "\u0304": "_",
             "\u0306": "U", "\u0307": ".", "\u0308": '"', "\u030a": "*", "\u030b": "=",
             "\u030c": "c", "\u0327": ",", "\u0328": "k"}

for code in range(0xc0, 0x180):   # Latin-1 and Latin Extended-A; the kernel takes 255 lines
    parts = unicodedata.normalize("NFD", chr(code))
    if len(parts) == 2:
        print(f"compose '{DEAD_KEYS[parts[1]]}' '{parts[0]}' to U+{code:04X}")
