#!/usr/bin/python3
"""
menu.py: the first and only program on the console of the bootable image (docs/run/drive.md).

Invariants: no node starts before the clock is set. While a voting machine is locked
(common/desk/image.h), nothing runs on the console but `voter-client unlock`. Once the boot drive is
gone, no process of an election runs.
"""
import contextlib
import glob
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import threading
import time
from typing import NoReturn

import laptop_test
import network
import screen
import settings
import system
from dialogue import (PowerButton, _, ask, choose, clear, number_in, page_length, pause, say,
                      show_list)

LOCK = f"{system.HOME}/voting-machine"
# Other screens and the manual tell people to type these.
TYPED_COMMANDS = "new", "join", "status", "leave", "try", "watch", "verify", "find"
WATCH_S = 0.2


def switch_off() -> NoReturn:
    say(_("Switching off. Leave the drive plugged in until the screen is dark."))
    system.run("systemctl", "poweroff")
    while True:
        signal.pause()


def say_unplugged() -> None:
    clear()
    say(_("The Kalpis drive has been unplugged, or has failed. This computer takes no votes, and "
          "no part in the election."))


def refuse_drive(advice: str) -> NoReturn:
    say(advice)
    while True:
        with contextlib.suppress(EOFError):
            ask(_("To switch off, press Enter"))
            switch_off()


def watch_drive(device: str) -> None:
    """Replaces this process, whatever its other thread is waiting for."""
    while system.is_drive_working(device):
        time.sleep(WATCH_S)
    system.kill_elections()
    say_unplugged()
    os.execv(sys.executable, [sys.executable, os.path.abspath(__file__)])


def require_drive() -> None:
    if (device := system.drive_device()) is None:
        say(_("Kalpis cannot store elections on this drive. It may be damaged, write-protected or "
              "too small."))
        refuse_drive(_("Try another USB port. If that does not help, use another drive. An "
                       "official then needs the spare key to continue an election."))
    if not system.is_drive_working(device):
        system.kill_elections()   # the other thread may have started one more
        say_unplugged()
        refuse_drive(_("Call a poll worker or the organiser. Switch off, plug the drive in, and "
                       "start from it again. The election then continues."))
    threading.Thread(target=watch_drive, args=[device], daemon=True).start()


def wait_for_poll_worker() -> None:
    while os.path.lexists(LOCK):
        print()
        say(_("This voting machine is locked. Please call a poll worker."))
        if system.run_on_console(*system.as_user("voter-client", "unlock")) != 0:
            time.sleep(1)


def run_kalpis(*words: str) -> None:
    clear()
    system.run_on_console(*system.as_user("kalpis", *words))
    if not os.path.lexists(LOCK):
        pause()


def has_election() -> bool:
    """Does any member's file have a workflow id (docs/spec/join.md 9)?"""
    for path in glob.glob(f"{glob.escape(system.HOME)}/.local/share/kalpis/joined/*/member"):
        with open(path, "rb") as file:
            if any(file.read()[17:33]):
                return True
    return False


def rehearse() -> None:
    clear()
    index = choose([_("Organise a rehearsal with the other people and their computers"),
                    _("Play every person yourself, on this computer alone")],
                   _("Type a number. To go back, press Enter"))
    if index is not None:
        run_kalpis(*[["new", "--rehearse"], ["try"]][index])


def check_result() -> None:
    clear()
    say(_("Which file is the election's archive? It is usually called election.kalpis."))
    with tempfile.TemporaryFile() as answer:
        command = system.as_user("sh", "-c", 'exec "$0" archive 3>&2 2>&1', system.CHOOSER)
        if subprocess.run(command, stderr=answer, check=False).returncode != 0:
            return
        path = os.fsdecode(os.pread(answer.fileno(), 4096, 0))
    poster = ask(_("What is the fingerprint on the poster? Type its six words, or the 64 digits. "
                   "If you have none, press Enter"))
    say(_("The election is being checked. This can take several minutes."))
    report = subprocess.run(
        system.as_user("kalpis", "verify", *[f"--fingerprint={poster}"] * bool(poster), "--", path),
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)
    lines = report.stdout.splitlines()
    for first in range(0, len(lines), page_length()):   # the console cannot scroll back
        print("\n".join(lines[first:first + page_length()]))
        pause()


def copy_results() -> None:
    clear()
    system.run_on_console(*system.as_user(system.CHOOSER, "results"))


def ask_clock(s: settings.Settings) -> None:
    settings.ask_zone(s)
    settings.ask_time(s)


def change_settings() -> None:
    clear()
    s = settings.load()
    index = choose([_("Language"), _("Keyboard"), _("Network"), _("Time zone and time")],
                   _("Type a number. To go back, press Enter"))
    if index is not None:
        try:
            [settings.ask_language, settings.ask_keyboard, lambda _s: network.ask_network(),
             ask_clock][index](s)
            s.save()
        finally:
            settings.load().apply()


def typed_command(line: str) -> list[str]:
    """The arguments of a command that another screen shows, or [] for any other line."""
    with contextlib.suppress(ValueError):
        program, command, *rest = shlex.split(line)
        if program.lower() == "kalpis" and command in TYPED_COMMANDS:
            return [command, *rest]
    return []


def show_menu() -> None:
    choices = {_("Organise an election"): lambda: run_kalpis("new"),
               _("Join an election, as a trustee or a voting machine"):
                   lambda: run_kalpis("join", "--nearby"),
               _("Rehearse"): rehearse, _("Check a result"): check_result,
               _("Copy a result or the logs to a USB drive"): copy_results,
               _("Change the language, keyboard, network or time"): change_settings,
               _("Test this laptop"): laptop_test.run, _("Switch off"): switch_off}
    connection, can_continue = network.describe(), has_election()
    clear()
    say(f"Kalpis {system.version()}    {time.strftime('%Y-%m-%d %H:%M')}    {connection}")
    print()
    show_list(list(choices))
    print()
    say(_('If another screen tells you to type a line that begins with "kalpis", type it here.'))
    while True:
        answer = ask(_("To continue the election on this drive, press Enter. Otherwise type a "
                       "number") if can_continue else _("Type a number"))
        if (index := number_in(answer, len(choices))) is not None:
            list(choices.values())[index]()
        elif words := typed_command(answer or "kalpis join" * can_continue):
            run_kalpis(*words)
        elif answer:
            say(_("That is not one of the choices."))
            continue
        return


def set_up(s: settings.Settings) -> None:
    """Another laptop may have another keyboard and network adapter, as well as another clock."""
    if s.laptop != settings.this_laptop():
        s.inches = settings.Settings.inches
        settings.ask_language(s)
        settings.ask_keyboard(s)
        network.ask_network()
        settings.ask_zone(s)
    settings.ask_time(s)
    s.save()


def main() -> NoReturn:
    signal.signal(signal.SIGINT, lambda *_frame: None)   # unlike SIG_IGN, it is not inherited
    system.prepare_console()
    screen.set_menu_font()
    system.load_keyboard("us")
    require_drive()
    settings.load().apply()
    clear()
    while not settings.load().is_time_confirmed():
        wait_for_poll_worker()
        with contextlib.suppress(EOFError):
            set_up(settings.load())
    settings.load().set_clock()
    system.start_services()
    while True:
        wait_for_poll_worker()
        with contextlib.suppress(EOFError):
            show_menu()


if __name__ == "__main__":
    try:
        main()
    except PowerButton:
        switch_off()
