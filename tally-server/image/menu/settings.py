"""
settings.py: asks for the language, keyboard, time zone and time, and keeps them on the boot drive.

The hardware clock belongs to the laptop's own system, and Windows keeps it in local time. It is
never set. Instead, the difference from the confirmed time is stored, and added at each boot.
"""
import contextlib
import dataclasses
import json
import os
import re
import time
from datetime import datetime, timedelta, timezone
from zoneinfo import ZoneInfo

import screen
import system
from dialogue import (_, ask, begins_word, choose, clear, fold, number_in, page_length, say,
                      show_list)

FILE = f"{system.DRIVE}/settings.json"
LANGUAGES = {"en_GB": "English", "de_DE": "Deutsch", "es_ES": "Español", "fr_FR": "Français"}
RTC = "/sys/class/rtc/rtc0/since_epoch"
ZONES = "/usr/share/zoneinfo"
ABBREVIATIONS = {"us": "US", "usa": "US", "america": "US", "uk": "GB", "uae": "AE"}
CONFIRMED_FOR = timedelta(hours=12)
TIME = re.compile(r"(?:(20\d\d)-(\d\d?)-(\d\d?)\s+)?(\d\d?)[:.h](\d\d)(?::(\d\d))?\s*(?:([ap])m)?")


@dataclasses.dataclass
class Place:
    name: str
    zone: str
    country: str


@dataclasses.dataclass
class Settings:
    language: str = "en_GB"
    keyboard: str = "us"
    zone: str = "UTC"
    laptop: str = ""        # the one whose clock was confirmed
    offset_s: int = 0       # the true time, less that laptop's hardware clock
    confirmed_s: int = 0    # the true time then
    inches: float = 14.0    # the diagonal of that laptop's screen

    def save(self) -> None:
        with open(FILE + ".new", "w") as file:
            json.dump(dataclasses.asdict(self), file)
            file.flush()
            os.fsync(file.fileno())
        os.replace(FILE + ".new", FILE)
        system.run("sync", system.DRIVE)

    def apply(self) -> None:
        """Everything but the clock."""
        os.environ["LANG"] = f"{self.language}.UTF-8"
        os.environ["TZ"] = self.zone
        time.tzset()
        system.load_keyboard(self.keyboard)
        screen.choose_kiosk_fonts(self.inches)

    def is_for_this_clock(self) -> bool:
        """A clock that has gone backwards has lost its battery, or has been set by Windows."""
        return self.laptop == this_laptop() and hardware_s() + self.offset_s >= self.confirmed_s

    def is_time_confirmed(self) -> bool:
        """Windows sets the clock when summer time begins or ends, and whenever it is wrong."""
        then, now = (datetime.fromtimestamp(time_s, ZoneInfo(self.zone))
                     for time_s in (self.confirmed_s, hardware_s() + self.offset_s))
        return self.is_for_this_clock() and now - then < CONFIRMED_FOR and now.dst() == then.dst()

    def set_clock(self) -> None:
        system.run("date", "--set", f"@{hardware_s() + self.offset_s}")


def load() -> Settings:
    with contextlib.suppress(OSError, ValueError, TypeError), open(FILE) as file:
        return Settings(**json.load(file))
    return Settings()


def this_laptop() -> str:
    """Without a hardware clock, each boot counts as another laptop."""
    names = "sys_vendor", "product_name", "product_uuid", "product_serial", "board_serial"
    boot = "" if system.read(RTC) else system.read("/proc/sys/kernel/random/boot_id")
    return "/".join(system.read(f"/sys/class/dmi/id/{name}") for name in names) + boot


def hardware_s() -> int:
    """What the hardware clock shows, taken as UTC. Without one, the time since the boot."""
    return int(system.read(RTC) or time.clock_gettime(time.CLOCK_BOOTTIME))


def table(path: str) -> list[list[str]]:
    with open(path, encoding="utf-8") as file:
        return [line.rstrip("\n").split("\t") for line in file if not line.startswith("#")]


def keyboards() -> list[list[str]]:
    """The keymap, country and name of each."""
    return table(f"{system.HERE}/keyboards")


def ask_language(s: Settings) -> None:
    clear()
    say(f"Kalpis {system.version()}")
    print()
    index = choose(list(LANGUAGES.values()), "Language, Sprache, idioma, langue (1-4, Enter)")
    s.language = s.language if index is None else list(LANGUAGES)[index]
    s.apply()


def ask_keyboard(s: Settings) -> None:
    clear()
    say(_("Which keyboard does this computer have?"))
    names = {keymap: name for keymap, _country, name in keyboards()}
    index = choose(list(names.values()),
                   _("Type its number. To keep %s, press Enter") % names[s.keyboard])
    s.keyboard = s.keyboard if index is None else list(names)[index]
    s.apply()


def places() -> list[Place]:
    """The cities of the time zone database, and then the common names that it lacks."""
    countries = {row[0]: row[1] for row in table(f"{ZONES}/iso3166.tab")}
    cities = [Place(f"{row[2].rpartition('/')[2].replace('_', ' ')}, {countries[row[0]]}", row[2],
                    row[0]) for row in table(f"{ZONES}/zone.tab")]
    return cities + [Place(name, zone, "") for name, zone in table(f"{system.HERE}/places")]


def find_places(typed: str) -> list[Place]:
    country = ABBREVIATIONS.get(fold(typed))
    return [p for p in places()
            if (p.country == country if country else fold(typed) and begins_word(typed, p.name))]


def ask_zone(s: Settings) -> None:
    """First offers the zones of the keyboard's country."""
    home = next(row[1] for row in keyboards() if row[0] == s.keyboard)
    found = [p for p in places() if p.country == home]
    clear()
    while True:
        say(_("Which of these places has the same time as yours?"))
        found = found[:page_length()]
        show_list([p.name for p in found])
        answer = ask(_("Type its number. For other places, type the English name of your country "
                       "or its capital"))
        if (index := number_in(answer, len(found))) is not None:
            s.zone = found[index].zone
            s.apply()
            return
        if others := find_places(answer):
            found = others
            clear()
        else:
            say(_("That place is not in the list."))


def read_time(answer: str, shown: datetime) -> datetime | None:
    """If only the hour is corrected, the clock's seconds are kept. Otherwise, the middle of the
    minute is the best guess."""
    if not (found := TIME.fullmatch(answer.lower())):
        return None
    year, month, day, hour, minute, second, half = found.groups()
    with contextlib.suppress(ValueError):
        return shown.replace(
            int(year or shown.year), int(month or shown.month), int(day or shown.day),
            int(hour) % 12 + 12 * (half == "p") if half and int(hour) < 13 else int(hour),
            int(minute),
            int(second) if second else shown.second if int(minute) == shown.minute else 30)
    return None


def ask_time(s: Settings) -> None:
    """Without a confirmed time, it first takes the hardware clock for local time."""
    zone = ZoneInfo(s.zone)
    if not s.is_for_this_clock():
        wall = datetime.fromtimestamp(hardware := hardware_s(), timezone.utc)
        s.offset_s = int(wall.replace(tzinfo=zone).timestamp()) - hardware
    clear()
    say(_("Compare the date and time with your phone. Every computer in an election must be right "
          "to the minute."))
    while True:
        print(f"\n    {datetime.fromtimestamp(hardware_s() + s.offset_s, zone):%Y-%m-%d  %H:%M}\n")
        answer = ask(_("If both are right, press Enter. Otherwise type the time, like 14:30, or "
                       "the date and time, like 2027-03-28 14:30"))
        now = datetime.fromtimestamp(hardware_s() + s.offset_s, zone)
        if not answer:
            break
        if typed := read_time(answer, now):
            s.offset_s += int(typed.timestamp() - now.timestamp())
        else:
            say(_("That is not a valid time."))
    s.laptop, s.confirmed_s = this_laptop(), int(now.timestamp())
    s.set_clock()
