#!/usr/bin/python3
"""
drives.py: lets the user choose a USB drive or a file on one, and copies files to a drive. It runs
without privileges, for the menu and for Kalpis (common/desk/image.h).

    drives.py drive | spreadsheet | archive | save TITLE PATH... | results

The answer goes to descriptor 3: a path, or for `save` a sentence. The exit code is 1 if the user
goes back.
"""
import contextlib
import dataclasses
import glob
import itertools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from typing import Any

import logs
import system
from dialogue import (ROOT, _, ask, choose, matches, number_in, page_length, pause, printable, say,
                      show_list)

ENDINGS = {"spreadsheet": (".xlsx", ".ods", ".csv", ".tsv", ".txt", ".xls"),
           "archive": (".kalpis",)}
FOLDERS_MAX = 2000   # searched on each drive
FORMATS = "vfat", "exfat", "ntfs"
EFI = "c12a7328-f81f-11d2-ba4b-00a0c93ec93b"
COLUMNS = "NAME,LABEL,MODEL,SIZE,TYPE,FSTYPE,PARTTYPE,RO,MOUNTPOINT"
# The description of each path, and a sentence about each drive that cannot be used.
Choices = tuple[dict[str, str], list[str]]


@dataclasses.dataclass
class Drive:
    path: str
    name: str
    cannot_read: str = ""    # why not, and what to do
    cannot_write: str = ""


def is_read_only(path: str) -> bool:
    """The last mount on a folder is the one on top."""
    mounts = [fields for fields in map(str.split, system.read("/proc/self/mountinfo").splitlines())
              if ROOT + fields[4] == path]
    return bool(mounts) and "ro" in mounts[-1][5].split(",")


def examine(disk: dict[str, Any], part: dict[str, Any]) -> Drive:
    """90-kalpis-drives.rules has put the partition under /media, if its format is a known one."""
    path, names = f"{ROOT}/media/{part['name']}", []
    unreadable = unwritable = ""
    if part["fstype"] == "BitLocker":
        unreadable = _("It is encrypted with BitLocker. Use a drive that is not.")
    elif part["fstype"] not in FORMATS:
        unreadable = _("Its format is not FAT, exFAT or NTFS. Use another drive, or format this "
                       "one in Windows, which erases it.")
    else:
        try:
            names = os.listdir(path)
        except OSError:
            unreadable = _("It cannot be opened. Press Enter to try again. If that does not help, "
                           "have Windows check it for errors.")
    if part["ro"]:
        unwritable = _("It is write-protected.")
    elif is_read_only(path):
        unwritable = _("It can only be read, because it was not ejected or has errors. Have "
                       "Windows check it for errors, and then eject it there.")
    details = [disk["model"], part["size"], "kalpis-spare" in names and _("has a spare key")]
    name = "%s (%s)" % (part["label"] or _("no name"), ", ".join(filter(None, details)))
    return Drive(path, name, unreadable, unreadable or unwritable)


def drives() -> list[Drive]:
    """Leaves out the Kalpis drive, and the partitions that systems keep for themselves."""
    found = []
    listing = subprocess.run(["lsblk", "--json", "--output", COLUMNS], capture_output=True,
                             check=False).stdout
    for disk in json.loads(listing.decode(errors="replace") or "{}").get("blockdevices", []):
        parts = disk.get("children", [disk])
        if disk["type"] == "disk" and disk["size"] != "0B" and \
                all(part["mountpoint"] != "/drive" for part in parts):
            data = [part for part in parts if part["fstype"] and part["parttype"] != EFI]
            found += [examine(disk, part) for part in data or [{**disk, "fstype": None}]]
    return found


def files_below(top: str) -> Iterator[os.DirEntry[str]]:
    """Searches the shallowest folders first, and leaves out the files of operating systems."""
    folders = [top]
    for folder in itertools.islice(folders, FOLDERS_MAX):
        with contextlib.suppress(OSError):
            for entry in sorted(os.scandir(folder), key=lambda e: e.name.casefold()):
                if entry.name.startswith((".", "~$", "$", "System Volume Information")):
                    continue
                if entry.is_dir(follow_symlinks=False):
                    folders.append(entry.path)
                elif entry.is_file(follow_symlinks=False):
                    yield entry


def files(endings: tuple[str, ...]) -> Choices:
    found, plugged = {}, drives()
    for drive in (d for d in plugged if not d.cannot_read):
        for entry in files_below(drive.path):
            if entry.name.casefold().endswith(endings):
                places = [os.path.dirname(os.path.relpath(entry.path, drive.path)),
                          drive.name * (len(plugged) > 1)]
                found[entry.path] = "   ".join(filter(None, [entry.name, *places]))
    return found, [f"{d.name}: {d.cannot_read}" for d in plugged if d.cannot_read]


def places_to(write: bool) -> Choices:
    """A drive for a spare key may be read or written, so one that is read-only gets a note."""
    plugged = drives()
    return ({d.path: d.name for d in plugged if not (d.cannot_write if write else d.cannot_read)},
            [f"{d.name}: {d.cannot_write}" for d in plugged if d.cannot_write])


def pick(search: Callable[[], Choices], nothing: str) -> str | None:
    """Lists what there is until the user types a number. Any other text narrows a long list."""
    answer = ""
    while True:
        found, obstacles = search()
        shown, room = list(found), max(page_length() - 2 * len(obstacles), 5)
        if len(found) > room:
            shown = ([p for p in found if matches(answer, found[p])] or shown)[:room]
        show_list([found[path] for path in shown])
        if len(found) > len(shown):
            say(_("There are more. To find one, type a part of its name."))
        for obstacle in obstacles:
            say(f"  !  {obstacle}", "     ")
        if not found and not obstacles:
            say(nothing)
        answer = ask(_("Type its number. If it is not listed, plug in its USB drive, and press "
                       "Enter. Leave the Kalpis drive plugged in. To go back, type 0"))
        if answer == "0":
            return None
        if (index := number_in(answer, len(shown))) is not None:
            return shown[index]


def pick_drive(write: bool) -> str | None:
    return pick(lambda: places_to(write), _("No USB drive was found."))


def new_folder(drive: str, title: str) -> str:
    """Never reuses a folder, so that the files of two elections or versions cannot mix."""
    name = " ".join(re.sub(r'[/\\:*?"<>|]', " ", printable(title))[:60].strip(". ").split())
    name = f"{name} {time.strftime('%Y-%m-%d %H.%M')}".strip()
    paths = (os.path.join(drive, name + f" ({n})" * (n > 1)) for n in itertools.count(1))
    os.mkdir(path := next(p for p in paths if not os.path.lexists(p)))
    return path


def copy(source: str, folder: str) -> None:
    """Leaves out hidden files, and the files' times, which could tell when somebody voted."""
    for path in [e.path for e in files_below(source)] if os.path.isdir(source) else [source]:
        target = os.path.join(folder, os.path.relpath(path, os.path.dirname(source)))
        os.makedirs(os.path.dirname(target), exist_ok=True)
        with open(path, "rb") as old, open(target, "wb") as new:
            shutil.copyfileobj(old, new)
            new.flush()
            os.fsync(new.fileno())


def save(title: str, sources: list[str]) -> str | None:
    say(_("Which USB drive should get the copy?"))
    while drive := pick_drive(write=True):
        folder = None
        try:
            folder = new_folder(drive, title)
            for source in sources:
                copy(source, folder)
            subprocess.run(["sync", "--file-system", folder], check=True)
            return _('The copy is in the folder "%s". You can unplug that drive now.') % \
                os.path.basename(folder)
        except (OSError, subprocess.CalledProcessError):
            if folder:
                shutil.rmtree(folder, ignore_errors=True)
            say(_("The copy failed. That drive may be full, write-protected or unplugged."))
    return None


def save_results() -> None:
    """Serves elections whose keys have been destroyed, and which therefore have no screen."""
    home = glob.escape(os.path.expanduser("~"))
    found = {path: os.path.basename(path) for path in sorted(glob.glob(f"{home}/[Kk]alpis*"))}
    for path in glob.glob(f"{home}/.local/share/kalpis/joined/*/work/files/kalpis/1-to-print"):
        found[path] = _("The organiser's documents of %s") % \
            time.strftime("%Y-%m-%d %H:%M", time.localtime(os.path.getmtime(path)))
    if not found:
        say(_("This drive has no results yet."))
    with tempfile.TemporaryDirectory() as folder:
        with open(log := f"{folder}/logs.txt", "w", encoding="utf-8") as file:
            file.write(logs.gather(os.path.expanduser("~")))
        found[log] = _("The logs, for a technician. They may name people and networks")
        if (index := choose(list(found.values()), _("What do you want to copy? Type its number. To "
                                                    "go back, press Enter"))) is None:
            return
        if sentence := save("Kalpis", [list(found)[index]]):
            say(sentence)
    pause()


def main(command: str, *words: str) -> int:
    if command == "results":
        save_results()
        return 0
    if command == "save":
        answer = save(words[0], list(words[1:]))
    elif command == "drive":
        answer = pick_drive(write=False)
    else:
        answer = pick(lambda: files(ENDINGS[command]), _("No such file was found on a USB drive."))
    return int(not answer or os.write(3, os.fsencode(answer)) == 0)


if __name__ == "__main__":
    with contextlib.suppress(EOFError, KeyboardInterrupt):
        sys.exit(main(*sys.argv[1:]))
    sys.exit(1)
