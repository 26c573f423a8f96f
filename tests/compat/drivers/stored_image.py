"""
stored_image.py: hands the bootable drives of a stored election over to today's menu and programs,
on the mock laptops of tests/image.
"""
import os
import sys

from testlib import ROOT
from testlib.releases import stored

sys.path.append(f"{ROOT}/tests/image")
from mock_laptop import CHOOSER, Laptop, number_of   # noqa: E402

BERLIN_S = 3600   # the laptops' hardware clocks show local time


def plug_in_boot_drive(person):
    """Returns the person's laptop. From now on, their programs run as the menu starts them."""
    computer = person.computer
    laptop = Laptop(person.town.folder(f"laptop-{computer.number}-today"))
    os.rmdir(laptop.path("drive/home"))
    os.rmdir(laptop.path("drive"))
    drive = f"{person.town.root}/laptop-{computer.number}/drive"
    os.symlink(drive, laptop.path("drive"))
    laptop.set_hardware_clock(stored.CONTINUED_AT + BERLIN_S)
    os.mkdir(tools := laptop.path("tools"))   # the programs get no other mocks
    for name in "lsblk", "sync":
        os.symlink(laptop.path("mock"), f"{tools}/{name}")
    computer.home, command = f"{drive}/home", computer.command
    computer.command = lambda *words, **options: [
        "env", f"KALPIS_IMAGE={CHOOSER}", f"KALPIS_IMAGE_ROOT={laptop.root}",
        f"PATH={tools}:{os.environ['PATH']}", "PYTHONDONTWRITEBYTECODE=1",
        *command(*words, **options)]
    return laptop


def plug_in_usb_drive(person, laptop):
    """Returns the folder of an empty drive, which the person will choose."""
    person.answers["not listed"] = lambda: number_of("CLUB", person.screen)
    return laptop.plug_in("sdb1", "CLUB")
