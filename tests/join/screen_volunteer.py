"""
screen_volunteer.py: a volunteer (volunteer.py) at the full screen. She reads the frame, and tells
the others what it says in the words of line mode. The kiosk has its own screens, so it stays plain.
"""
import re
import time

from testlib.screen import Screen
from testlib.terminal import ESCAPES
from volunteer import Volunteer, flat

SIZE = 90, 210   # so that nothing needs scrolling
LEAVING = b"\x1b[?1049l"
COMPUTER = re.compile(r"[*o!] (.+?)  +(.+?)  +(.+)")
ITEM = re.compile(r"[> ] (?:(\d+)  +)?(.*?)(?:  +(\S+))?")


def sections(screen):
    """The parts between the frame's rules, as lists of (text, whether it begins in bold)."""
    parts, cells, cursor = [[]], screen.cells(), screen.emulator.cursor
    if not cursor.hidden:
        del cells[cursor.y]   # an empty field
    for row in cells[2:-2]:
        text = "".join(cell.data for cell in row)
        if text.startswith("+-"):
            parts.append([])
        else:
            parts[-1].append((text[2:-1].rstrip(), row[2].bold))
    return parts


def sentence_of(label, word):
    """A menu's row as line mode words it. Rows that are no command are whole sentences."""
    answer = f"type {word}" if word else "press Enter"
    return f"{label}." if answer in label else f"To {label[:1].lower()}{label[1:]}, {answer}."


def read_dialogue(rows, has_menu_or_field):
    """The page, and then the question as one line."""
    lines = "\n".join(text for text, _ in rows).rstrip().split("\n")
    if lines[-1] == "> Continue":
        lines.pop()
    elif not has_menu_or_field:
        return "\n".join([*lines, ""])
    last = []
    while lines and lines[-1]:
        last.insert(0, (lines.pop(), rows[len(lines)][1]))
    question = []
    for text, is_bold in last:
        if is_bold and not text.startswith("> "):
            question.append(text)
        elif (item := ITEM.fullmatch(text)) and item[1]:
            lines.append(f"  {item[1]}  {item[2]}")
        elif item:
            question.append(sentence_of(item[2], item[3]))
    page = re.sub(r"(?m)^(?= {6}\w+(?: \w+){4}$)", "  ", "\n".join(lines))
    return f"{page}\n{flat(' '.join(question)).rstrip('.')} > "


def read_view(screen, parts):
    title, stage = screen.text().split("\n")[:2]
    lines = [f"{title.split('  ')[0].strip()}. {stage.strip('+-*o ')}"]
    for text, _ in (row for part in parts for row in part):
        lines.append("  {} ({}): {}".format(*found.groups())
                     if (found := COMPUTER.fullmatch(text)) else text)
    return re.sub(r"\n\n+", "\n", "\n".join(lines)).rstrip() + "\n\n"


class ScreenVolunteer(Volunteer):
    def __init__(self, *arguments):
        super().__init__(*arguments)
        self.picture, self.entered = "", 0

    def open_terminal(self, words):
        self.picture = ""
        return Screen(self.computer.command(*words, term="screen-256color"), size=SIZE)

    def enter(self, line):
        super().enter(line)
        self.entered, self.picture = time.monotonic(), None
        self.terminal.raw = b""

    def read(self):
        if not self.is_at_work():
            return
        screen, is_still = self.terminal, True
        while more := screen.receive(0):
            is_still = False
        if more == b"":
            self.has_ended, self.view = True, ""
            last_words = screen.raw.rpartition(LEAVING)[2].decode(errors="replace")
            self.take_in("\n> " + ESCAPES.sub("", last_words))
            return
        # After an answer, the old picture stays for a moment. The next one may be the same.
        waited_s = time.monotonic() - self.entered
        if not is_still or waited_s < (0.5 if screen.raw else 5):
            if not is_still and self.view:
                self.view = self.picture = ""
            return
        if (picture := screen.text()) != self.picture:
            self.look(picture, sections(screen))

    def look(self, picture, parts):
        keys, self.picture, self.view = picture.rpartition("\n")[2], picture, ""
        if "Enter menu" in keys:
            self.take_in(view := read_view(self.terminal, parts))
            self.view = flat(view)
        elif "Enter go on" in keys:
            stage = picture.split("\n")[1].strip("+-*o ")
            asks = "select" in keys or not self.terminal.emulator.cursor.hidden
            self.take_in(f"\n{stage}\n{read_dialogue(parts[-1], asks)}")
        elif said := [text for text, _ in parts[-1][:-1] if text]:
            if (text := "\n".join(said)) not in self.text[-len(text) - 2:]:
                self.take_in(f"\n{text}\n")
