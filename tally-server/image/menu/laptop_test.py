"""
laptop_test.py: "Test this laptop" leads through the hardware that an election needs, and says what
the laptop is fit for.

Invariants: what was not tried counts as unknown. The report has only measurements and the names of
hardware models: nothing that was typed, and no serial number, address or name of a network.
"""
import dataclasses
import glob
import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable

import network
import screen
import settings
import system
from dialogue import ROOT, _, ask, choose, clear, pause, say

SLOW_DRIVE_MS = 200   # DRIVE_SLOW_MS in common/base/drive_speed.h
SYNCS = 9
WORN_PERCENT = 50
PRINT_S = 60


@dataclasses.dataclass
class Finding:
    is_good: bool | None   # None: unknown
    sentence: str
    facts: str = ""        # for the report, in English


def not_tested(facts: str = "") -> Finding:
    return Finding(None, _("Not tested."), facts)


def judge(choices: dict[str, Finding], facts: str) -> Finding:
    """The finding that the user picks."""
    index = choose(list(choices), _("Type a number. To skip this test, press Enter"))
    if index is None:
        return not_tested(facts)
    return dataclasses.replace(list(choices.values())[index], facts=f"{facts} answer={index + 1}")


def try_keyboard(s: settings.Settings) -> Finding:
    ask(_("Type a name with the accents of your language, and then all ten digits. If there is a "
          "number pad, try it too. Then press Enter"))
    return judge({_("The screen shows what I typed"): Finding(True, _("It works.")),
                  _("Some keys are wrong or do nothing"): Finding(False, _(
                      "Some keys are wrong. Choose another keyboard in the menu, or plug in a USB "
                      "keyboard."))}, f"layout={s.keyboard}")


def ask_inches(s: settings.Settings) -> None:
    while answer := ask(_("How large is the screen from corner to corner, in inches? One inch is "
                          "2.54 cm. To keep %s, press Enter") % f"{s.inches:g}"):
        digits = answer.replace(",", ".").rstrip('" ')
        if digits.replace(".", "", 1).isdecimal() and 7 <= float(digits) <= 100:
            s.inches = float(digits)
            s.save()
            s.apply()
            return
        say(_("Type a number from 7 to 100, such as 15.6."))


def try_text(s: settings.Settings) -> Finding:
    ask_inches(s)
    heights = screen.kiosk_heights(s.inches)
    mm = screen.capital_mm(heights[1], s.inches)
    facts = "pixels=%dx%d inches=%g fonts=%s" % (*screen.pixels(), s.inches,
                                                 ",".join(map(str, heights)))
    try:
        screen.set_font(heights[1])
        clear()
        say(_("Voters see text of this size, and can make it larger. Its capitals are about %s mm "
              "high.") % f"{mm:.1f}")
        return judge({_("It is easy to read"): Finding(True, _("It works.")),
                      _("It is hard to read, or a part is cut off"): Finding(False, _(
                          "The text is hard to read. Use a laptop with a larger screen."))}, facts)
    finally:
        screen.set_menu_font()


def try_sound(s: settings.Settings) -> Finding:
    if ask(_("Plug in headphones or a USB headset, put them on, and press Enter. To skip this "
             "test, type 0")) == "0":
        return not_tested()
    text = _("This is the voice of the voting machine.")
    said = system.run(*system.as_user("voter-voice"), typed=f"say\t{s.language[:2]}\t{text}\n")
    lines = said.stdout.splitlines()
    facts = ", ".join(line for line in lines if line.startswith(("card ", "jack ", "mute ")))
    silent = Finding(False, _("The voice is silent. Try a USB headset, and plug it in before you "
                              "start the voting machine."), facts)
    if "card yes" not in lines:
        return silent
    if "jack out" in lines:
        return Finding(False, _("The laptop did not notice headphones, so a voting machine would "
                                "not speak. Try a USB headset."), facts)
    return judge({_("I heard the voice in the headphones only"): Finding(True, _("It works.")),
                  _("The voice came from the loudspeaker"): Finding(False, _(
                      "Others would hear a voter's choices. Use a USB headset.")),
                  _("I heard nothing"): silent}, facts)


def try_network(_s: settings.Settings) -> Finding:
    if not network.connections():
        network.ask_network()
    facts = " ".join(f"{kind}={state.partition(' ')[0]}" for kind, state in
                     network.nmcli("TYPE,STATE", "device") if kind in ("ethernet", "wifi"))
    if active := network.connections():
        return Finding(True, _("Connected: %s. A rehearsal shows whether the computers reach each "
                               "other.") % ", ".join(active), facts)
    return Finding(False, _("Not connected. If no Wi-Fi network is listed, use a cable, with a USB "
                            "adapter if necessary."), facts)


def try_clock(s: settings.Settings) -> Finding:
    before = s.offset_s
    settings.ask_time(s)
    s.save()
    facts = f"corrected_s={s.offset_s - before}"
    if not system.read(settings.RTC):
        return Finding(False, _("This laptop forgets the time. Set it after every start."), facts)
    return Finding(True, _("You have confirmed the time."), facts)


def try_battery(_s: settings.Settings) -> Finding:
    """The batteries of mice and keyboards have the scope "Device"."""
    def value(folder: str, *names: str) -> int:
        texts = (system.read(f"{folder}/{name}") for name in names)
        return next((int(text) for text in texts if text.isdecimal()), 0)
    folders = (path.removeprefix(ROOT) for path in glob.glob(f"{ROOT}/sys/class/power_supply/*"))
    batteries = [f for f in folders if system.read(f"{f}/type") == "Battery" and
                 system.read(f"{f}/scope") != "Device" and system.read(f"{f}/present") != "0"]
    if not batteries:
        return Finding(False, _("No battery was found, so a power cut stops this computer."))
    now, full, new = (sum(value(f, f"energy_{name}", f"charge_{name}") for f in batteries)
                      for name in ("now", "full", "full_design"))
    if not full or not new:
        return Finding(None, _("The battery does not report its state."))
    charge, health = min(100 * now // full, 100), 100 * full // new
    facts = f"charge={charge}% health={health}%"
    if health < WORN_PERCENT:
        return Finding(False, _("The battery is worn, and may not last through a power cut."),
                       facts)
    return Finding(True, _("It is charged to %u%%. Keep the charger plugged in during the "
                           "election.") % charge, facts)


def print_slip(speed: str, device: str) -> None:
    """At the width of a narrow roll, which every printer can print."""
    slip = "title\t%s\nnumber\tTEST-TEST-TEST-TEST\nprint\t1\n" % _("This is a test")
    options = [f"--device={device}", "--width=384", *[f"--speed={speed}"] * (speed != "0")]
    system.run(*system.as_user("timeout", str(PRINT_S), "voter-printer", *options), typed=slip)


def try_printer(_s: settings.Settings) -> Finding:
    if ask(_("Plug in the receipt printer, switch it on, and press Enter. If you have none, type "
             "0")) == "0":
        return not_tested()
    say(_("Looking for a printer. This takes a few seconds."))
    lines = system.run(*system.as_user("voter-printer", "find")).stdout.splitlines()
    found = [fields[1:] for line in lines if len(fields := line.split("\t")) == 4]
    facts = ",".join(state for state, _speed, _device in found)
    if not (ready := [place for state, *place in found if state in ("good", "low")]):
        return Finding(False, _("No printer is ready. Check its cable, cover and paper."), facts)
    print_slip(*ready[0])
    return judge({_("A test slip came out, and I can read it"): Finding(True, _("It works.")),
                  _("No slip came out, or I cannot read it"): Finding(False, _(
                      "The printer does not print slips. Kalpis needs one that understands "
                      "ESC/POS."))}, facts)


def try_drive(_s: settings.Settings) -> Finding:
    """As `kalpis join` does, it judges by the fastest sync, which other programs did not delay."""
    times = []
    with tempfile.TemporaryFile(dir=system.DRIVE, buffering=0) as file:
        for _sync in range(SYNCS):
            begun = time.monotonic()
            file.write(b"\n")
            os.fdatasync(file.fileno())
            times.append(round(1000 * (time.monotonic() - begun)))
    facts = "sync_ms=" + ",".join(map(str, times))
    if min(times) >= SLOW_DRIVE_MS:
        return Finding(False, _("Saving takes %u ms, so voters would wait. Try another USB port, "
                                "or a better drive.") % min(times), facts)
    return Finding(True, _("Saving takes %u ms, which is fast enough.") % min(times), facts)


def tests() -> dict[str, tuple[str, Callable[[settings.Settings], Finding]]]:
    return {"keyboard": (_("Keyboard"), try_keyboard), "text": (_("Text size"), try_text),
            "sound": (_("Sound"), try_sound), "network": (_("Network"), try_network),
            "clock": (_("Clock"), try_clock), "battery": (_("Battery"), try_battery),
            "printer": (_("Printer"), try_printer), "drive": (_("Kalpis drive"), try_drive)}


def show_verdict(found: dict[str, Finding]) -> None:
    """A laptop without a battery or a lasting clock can serve, with the advice above."""
    clear()
    for key, (title, _test) in tests().items():
        sign = {True: "+", False: "!", None: "?"}[found[key].is_good]
        say(f"{sign} {title}: {found[key].sentence}", "  ")
    print()
    official = ["keyboard", "network", "drive"]
    kiosk = [*official, "text"]
    for use, needs in {_("For a trustee or the organiser"): official,
                       _("As a voting machine"): kiosk,
                       _("As a voting machine with a voice"): [*kiosk, "sound"],
                       _("As a voting machine that prints"): [*kiosk, "printer"]}.items():
        results = {found[key].is_good for key in needs}
        say(f"{use}: " + (_("not fit") if False in results else
                          _("not fully tested") if None in results else _("fit")))
    print()


def hardware() -> list[str]:
    """The model, and the ids and drivers of the sound cards and network adapters."""
    names = "sys_vendor", "product_name", "bios_version"
    lines = [f"{name}={system.read(f'/sys/class/dmi/id/{name}')}" for name in names]
    for path in sorted(glob.glob(f"{ROOT}/sys/bus/*/devices/*/uevent")):
        event = dict(line.partition("=")[::2]
                     for line in system.read(path.removeprefix(ROOT)).splitlines())
        is_wanted = event.get("PCI_CLASS", "").zfill(6)[:2] in ("02", "04") or "INTERFACE" in event
        if is_wanted and (model := event.get("PCI_ID") or event.get("PRODUCT")):
            lines.append(f"device={model} driver={event.get('DRIVER', 'none')}")
    return lines


def report(found: dict[str, Finding]) -> str:
    words = {True: "good", False: "bad", None: "unknown"}
    return "".join(f"{line.strip()}\r\n" for line in [
        f"kalpis={system.version()}", f"linux={os.uname().release}", *hardware(),
        *(f"{key}={words[f.is_good]} {f.facts}" for key, f in found.items())])


def save_report(found: dict[str, Finding]) -> None:
    folder = tempfile.mkdtemp()
    try:
        with open(path := f"{folder}/laptop-test.txt", "w", encoding="utf-8") as file:
            file.write(report(found))
        os.chmod(folder, 0o755)
        os.chmod(path, 0o644)
        subprocess.run(system.as_user("sh", "-c", 'exec "$0" save Kalpis "$1" 3>&1', system.CHOOSER,
                                      path), check=False)
        print()
    finally:
        shutil.rmtree(folder)


def run() -> None:
    s, found = settings.load(), {}
    for number, (key, (title, test)) in enumerate(tests().items(), 1):
        clear()
        say(_("Test %u of %u: %s") % (number, len(tests()), title))
        print()
        found[key] = test(s)
    show_verdict(found)
    if ask(_("To save a report on a USB drive, type 1. It has no secrets or personal data. "
             "Otherwise press Enter")) == "1":
        save_report(found)
        pause()
