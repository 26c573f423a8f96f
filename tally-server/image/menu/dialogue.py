"""dialogue.py: translated messages and numbered choices, in the style of common/desk/talk.h."""
import contextlib
import functools
import gettext
import glob
import os
import select
import shutil
import stat
import struct
import sys
import termios
import textwrap
import unicodedata
from collections.abc import Iterator, Sequence

ROOT = os.environ.get("KALPIS_IMAGE_ROOT", "")   # for tests: the folder that stands in for /
COLUMNS = 79
INPUT_EVENT = struct.Struct("llHHi")   # time, type, code, value
POWER_PRESSED = (1, 116, 1)


class PowerButton(Exception):
    """It was pressed while a question was waiting."""


@functools.cache
def catalogue(language: str) -> gettext.NullTranslations:
    try:
        with open(f"{ROOT}/usr/share/kalpis/C/LC_MESSAGES/{language}.mo", "rb") as file:
            return gettext.GNUTranslations(file)
    except OSError:
        return gettext.NullTranslations()


def _(text: str) -> str:
    return catalogue(os.environ.get("LANG", "")[:2]).gettext(text)


def printable(text: str) -> str:
    """The names of files, drives and networks come from other people."""
    return "".join(c if c.isprintable() or c in "\xa0\u202f" else "?" for c in text)


def is_in_frame() -> bool:
    """The full screen of `kalpis join` wraps the text, and makes a menu of a numbered list."""
    return stat.S_ISSOCK(os.fstat(1).st_mode) and "KALPIS_FRAME" in os.environ


def wrap(text: str, indent: str = "") -> str:
    if is_in_frame():
        return printable(text)
    return textwrap.fill(printable(text), COLUMNS, subsequent_indent=indent, break_on_hyphens=False)


def say(text: str, indent: str = "") -> None:
    print(wrap(text, indent), flush=True)


def clear() -> None:
    print("\033[0m\033[H\033[2J\033[3J", end="", flush=True)


@contextlib.contextmanager
def power_buttons() -> Iterator[list[int]]:
    """Only root can open them, so a program of an election never reacts to one."""
    buttons = []
    for path in glob.glob(f"{ROOT}/sys/class/input/event*/device/name"):
        with contextlib.suppress(OSError), open(path, "rb") as file:
            if file.read() == b"Power Button\n":
                buttons.append(os.open(f"{ROOT}/dev/input/{path.split('/')[-3]}", os.O_RDONLY))
    try:
        yield buttons
    finally:
        for button in buttons:
            os.close(button)


def ask(question: str) -> str:
    """Discards type-ahead. Raises EOFError after Ctrl-D."""
    if not is_in_frame():
        termios.tcflush(sys.stdin, termios.TCIFLUSH)
    with power_buttons() as buttons:
        print(wrap(question, "  "), end=" > ", flush=True)
        while (ready := select.select([0, *buttons], [], [])[0][0]) != 0:
            if INPUT_EVENT.unpack(os.read(ready, INPUT_EVENT.size))[2:] == POWER_PRESSED:
                print()
                raise PowerButton
    if not (line := os.read(sys.stdin.fileno(), 4096)):
        print()
        raise EOFError
    return line.decode(errors="replace").replace("\0", "").strip()


def pause() -> None:
    ask(_("To go on, press Enter"))


def page_length() -> int:
    return max(shutil.get_terminal_size().lines - 7, 5)


def show_list(items: Sequence[str]) -> None:
    lines = [f"{number:3}  {printable(item)}" for number, item in enumerate(items, 1)]
    half = (len(lines) + 1) // 2
    if len(lines) > page_length() and max(map(len, lines)) < COLUMNS // 2 and not is_in_frame():
        lines = [left.ljust(COLUMNS // 2) + right
                 for left, right in zip(lines[:half], [*lines[half:], ""])]
    for line in lines:
        print(line[:shutil.get_terminal_size().columns - 1])


def number_in(answer: str, count: int) -> int | None:
    """The index of the item that was typed."""
    digits = answer.rstrip(".")
    is_listed = digits.isdecimal() and len(digits) < 9 and 1 <= int(digits) <= count
    return int(digits) - 1 if is_listed else None


def choose(items: Sequence[str], question: str) -> int | None:
    """Returns an index, or None if the user just presses Enter."""
    show_list(items)
    while (answer := ask(question)) and number_in(answer, len(items)) is None:
        say(_("Please type a number from 1 to %u, or just press Enter.") % len(items))
    return number_in(answer, len(items))


def fold(text: str) -> str:
    """Its letters and digits, without case or accents."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKD", text.casefold())))


def matches(typed: str, name: str) -> bool:
    return fold(typed) in fold(name)


def begins_word(typed: str, name: str) -> bool:
    words = name.split()
    return any(fold("".join(words[i:])).startswith(fold(typed)) for i in range(len(words)))
