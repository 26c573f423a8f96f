"""
laptop.py: a borrowed laptop in QEMU, with Secure Boot, Microsoft's keys, two disks of its own and a
hardware clock that is an hour ahead of UTC. Tests see only its screen, and press only its keys.

It boots the unchanged image. Two units reach it as systemd credentials, which only a virtual
machine's host can pass: one copies the journal out, and one is the hall's Wi-Fi access point.
"""
import base64
import datetime
import gzip
import json
import os
import re
import shutil
import socket
import subprocess
import time

from testlib import ROOT, expect, read, wait_for, write_file
from testlib.polls.ballot_papers import DRIVER
from console_text import ConsoleReader
from network import run

PATIENCE_S = int(os.environ.get("PATIENCE") or 900)
OVMF = "/usr/share/OVMF/OVMF_%s_4M.ms.fd"
WIFI, WIFI_PASSWORD = "Gemeindesaal Süd", "zyklus-Yard/27"
FRAME = re.compile(r"(?s)[^\n]*\n┌.*\n└[^\n]*(\n[^\n]*)?\Z")

JOURNAL = "exec journalctl --follow --no-tail --output=short-monotonic >/dev/vport*p1"
# The second radio and the network card move to their own namespace, so the laptop has no cable.
ACCESS_POINT = f"""set -x
modprobe mac80211_hwsim radios=2 && udevadm settle
ip netns add ap && iw phy phy1 set netns name ap
for i in $(seq 300); do   # udev may still be renaming the card
  cable=$(basename /sys/class/net/en*) && ip link set $cable netns ap && break; sleep 1
done
printf 'network={{\\nssid="{WIFI}"\\nmode=2\\nfrequency=2437\\nkey_mgmt=WPA-PSK\\nproto=RSN
pairwise=CCMP\\ngroup=CCMP\\npsk="{WIFI_PASSWORD}"\\n}}\\n' >/run/ap.conf
ip netns exec ap wpa_supplicant -i wlan1 -c /run/ap.conf &
ip -n ap link add br0 up type bridge && ip -n ap link set $cable master br0 up
for i in $(seq 100); do ip -n ap link set wlan1 master br0 && break; sleep 1; done
wait"""

KEYS = ("grave_accent 1 2 3 4 5 6 7 8 9 0 minus equal q w e r t y u i o p bracket_left "
        "bracket_right a s d f g h j k l semicolon apostrophe backslash z x c v b n m comma dot "
        "slash").split()
# What those keys type, without and with Shift.
LAYOUTS = {"us": ("`1234567890-=qwertyuiop[]asdfghjkl;'\\zxcvbnm,./",
                  '~!@#$%^&*()_+QWERTYUIOP{}ASDFGHJKL:"|ZXCVBNM<>?'),
           "de": ("^1234567890ß´qwertzuiopü+asdfghjklöä#yxcvbnm,.-",
                  "°!\"§$%&/()=?`QWERTZUIOPÜ*ASDFGHJKLÖÄ'YXCVBNM;:_")}


def write_drive(image, path):
    """As Rufus does, on a drive of 4 GB."""
    with gzip.open(image) as packed, open(path, "wb") as drive:
        shutil.copyfileobj(packed, drive, 1 << 22)
        drive.truncate(4 * 10**9 // 512 * 512)


def fat_drive(path, label):
    """A drive as it is sold, or a disk with a file system that the image could mount."""
    write_file(path, b"")
    os.truncate(path, 64 << 20)
    run("sfdisk", "--quiet", path, stdin="start=2048, type=c")
    run("mkfs.fat", "-F", "32", "-n", label, "--offset", "2048", path)
    return path


def without_frame(text):
    """The officials' full screen keeps its titles, the keys in its last row, and each ├."""
    if not FRAME.match(text):
        return text
    text = re.sub(r"(?m)^[│┌└] ?|─+| *[│█┐┤┘]$", "", text)
    return re.sub(r"\n\s*\n(.*)\Z", r"\n\1", text)


def credentials(scripts):
    """QEMU's options that have the guest run each script as a service."""
    files = {"systemd.unit-dropin.multi-user.target":
             f"[Unit]\nWants={' '.join(f'{name}.service' for name in scripts)}\n"}
    for name, script in scripts.items():
        files[name] = script
        files[f"systemd.extra-unit.{name}.service"] = \
            f"[Service]\nExecStart=/bin/bash /run/credentials/@system/{name}\n"
    return [word for name, text in files.items() for word in (
        "-smbios", f"type=11,value=io.systemd.credential.binary:{name}="
        f"{base64.b64encode(text.encode()).decode()}")]


class Laptop:
    """SCREENS=FOLDER saves each screen that a test waits for, and hall.py adds the printouts."""

    def __init__(self, folder, drive, has_wifi=False):
        self.folder, self.drive, self.layout = folder, drive, "us"
        self.scripts = {"journal": JOURNAL, **({"access-point": ACCESS_POINT} if has_wifi else {})}
        self.uses_number_pad = False
        self.qemu = self.monitor = self.pixels = None
        self.events, self.writes, self.shown, self.answered, self.saved = [], 0, "", "", 0
        self.typed = "", ""   # the screen at the last answer, and that answer
        self.clock_changes, self.screen = [], (1366, 768)
        self.disks = {name: read(fat_drive(self.path(name), "WINDOWS"))
                      for name in ("nvme", "sata")}
        shutil.copy(OVMF % "VARS", self.path("firmware"))
        run("mcopy", "-i", f"{drive}@@1M", "::kalpis/root.squashfs", self.path("packed"))
        run("unsquashfs", "-d", self.path("root"), self.path("packed"))
        os.remove(self.path("packed"))
        self.reader = ConsoleReader(self.path("root/usr/share/consolefonts"))
        DRIVER[:] = [f"{ROOT}/.ci/bare.sh", "in", self.path("root"), "voter-printer"]

    def path(self, name):
        return os.path.join(self.folder, name)

    # --- the machine ----------------------------------------------------------------------------

    def switch_on(self):
        clock = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
        run("ip", "tuntap", "add", "tap", "mode", "tap")
        run("ip", "link", "set", "tap", "master", "bridge", "up")
        self.qemu = subprocess.Popen([
            *f"""qemu-system-x86_64 -nodefaults -accel tcg -cpu Nehalem -m 2048 -machine q35,smm=on
            -global driver=cfi.pflash01,property=secure,value=on -display none
            -device bochs-display,xres={self.screen[0]},yres={self.screen[1]},vgamem=64M
            -drive if=pflash,format=raw,readonly=on,file={OVMF % "CODE"}
            -drive if=pflash,format=raw,file=firmware -uuid 0e8e5c3a-6a55-4c1e-9d0b-2f7c41b9a6d4
            -rtc base={clock:%Y-%m-%dT%H:%M:%S} -device virtio-rng-pci -device qemu-xhci
            -blockdev driver=file,node-name=boot,filename={self.drive}
            -device usb-storage,id=boot,drive=boot,removable=on,bootindex=0
            -drive if=none,id=nvme,format=raw,file=nvme -device nvme,drive=nvme,serial=1
            -drive if=none,id=sata,format=raw,file=sata -device ide-hd,drive=sata
            -netdev tap,id=net,ifname=tap,script=no,downscript=no
            -device virtio-net-pci,netdev=net,romfile= -audiodev wav,id=sound,path=sound.wav
            -audiodev wav,id=headset,path=headset.wav
            -device intel-hda -device hda-output,audiodev=sound -serial file:firmware.log
            -device virtio-serial -chardev file,id=journal,path=journal.log,append=on
            -device virtserialport,chardev=journal -qmp unix:monitor,server=on,wait=off""".split(),
            *credentials(self.scripts)], cwd=self.folder)
        connection = socket.socket(socket.AF_UNIX)
        wait_for("QEMU", lambda: connection.connect_ex(self.path("monitor")) == 0)
        self.monitor = connection.makefile("rw")
        self.monitor.readline()
        self.order("qmp_capabilities")
        self.answered = ""

    def order(self, command, **arguments):
        print(json.dumps({"execute": command, "arguments": arguments}), file=self.monitor,
              flush=True)
        while "event" in (reply := json.loads(self.monitor.readline())):
            self.events.append(reply["event"])
            if reply["event"] == "RTC_CHANGE":
                self.clock_changes.append(reply["data"]["offset"])
        expect(reply.get("error"), None, command)
        return reply["return"]

    def count_writes(self):
        self.writes += sum(disk["stats"]["wr_operations"] + disk["stats"]["unmap_operations"]
                           for disk in self.order("query-blockstats")
                           if disk["device"] in self.disks)

    def cut_power(self):
        if self.qemu:
            self.qemu.kill()
            self.qemu.wait()
            self.qemu = None
            run("ip", "link", "del", "tap")

    def switch_off(self, answer):
        """Gives the answer that makes the guest switch itself off."""
        self.order("set-action", shutdown="pause")
        self.type(answer)
        wait_for("the end", lambda: self.order("query-status")["status"] == "shutdown", PATIENCE_S)
        self.count_writes()
        self.cut_power()

    def drive_writes(self):
        return sum(node["stats"]["wr_operations"] for node in self.order("query-blockstats")
                   if node.get("node-name") == "boot")

    def check_untouched(self):
        expect(self.writes, 0, "writes to the laptop's disks")
        expect([name for name, before in self.disks.items() if read(self.path(name)) != before], [],
               "disks that have changed")
        # The firmware writes the time back as it starts, which loses a few seconds.
        expect([s for s in self.clock_changes if abs(s) > 60], [], "changes to the hardware clock")

    def plug_in(self, name, path):
        node = f"{name}-{time.monotonic_ns()}"
        self.order("blockdev-add", driver="file", filename=path, locking="off",
                   **{"node-name": node})
        self.order("device_add", driver="usb-storage", id=name, drive=node, removable=True)

    def plug_in_printer(self, device):
        self.order("chardev-add", id="printer",
                   backend={"type": "serial", "data": {"device": device}})
        self.order("device_add", driver="usb-serial", chardev="printer", id="printer")

    def unplug(self, name):
        self.order("device_del", id=name)

    # --- the screen and the keyboard ------------------------------------------------------------

    def text(self):
        self.order("screendump", filename="screen.ppm")
        if (pixels := read(self.path("screen.ppm"))) != self.pixels:
            self.pixels = pixels
            self.shown = without_frame(self.reader.read(self.path("screen.ppm")))
        if not self.answered.endswith(self.shown):   # Enter alone only scrolls the screen
            self.answered = ""
        return self.shown

    def picture(self, path):
        self.order("screendump", filename=os.path.abspath(path), format="png")
        return path

    def wait(self, what, condition):
        found = wait_for(lambda: f"{what}:\n{self.shown}", condition, PATIENCE_S, 0.7)
        if folder := os.environ.get("SCREENS"):
            self.saved += 1
            self.picture(f"{folder}/{self.saved:03}.png")
        return found

    def shows(self, pattern):
        """Waits until the pattern is on the screen. A space matches any white space."""
        wanted = re.compile(pattern.replace(" ", r"\s+"), re.S)
        return self.wait(repr(pattern), lambda: wanted.search(self.text()))

    def shows_the_last_answer(self):
        """On a slow guest, the typed line stays in its field for a while after Enter."""
        asked, line = self.typed
        before, now = ([row.strip() for row in screen.split("├")[-1].splitlines() if row.strip()]
                       for screen in (asked, self.shown))
        return len(now) > 2 and now[-3:-2] == before[-2:-1] and line.startswith(now[-2])

    def new_prompt(self):
        """The question at the end of a screen that is no longer changing, unless it has been
        answered. On the full screen, it is the whole panel, with "type" before a menu's words."""
        before = self.shown
        found = re.search(r"(?:^|\n)(\S.*(?:\n  \S.*)*(?: >|phrase:|workers:|again:))\Z",
                          self.text(), re.I) or \
            re.search(r"([^├]*)\n.*Enter go on.*\Z", self.shown)
        is_new = found and before == self.shown and not self.answered and \
            not self.shows_the_last_answer()
        return " ".join(re.sub(r"(?m)(?<=\S) {2,}(?=[a-z]+$)", " type ", found[1]).split()) \
            if is_new else None

    def press(self, *keys):
        self.order("input-send-event", events=[
            {"type": "key", "data": {"down": is_down, "key": {"type": "qcode", "data": key}}}
            for is_down in (True, False) for key in (keys if is_down else keys[::-1])])
        time.sleep(0.08)   # the keyboard's buffer has 16 bytes

    def keys(self, keys, then):
        time.sleep(2)   # on a new screen, the kiosk takes Enter only after a pause
        for key in keys:
            self.press(key)
        return self.shows(then)

    def write(self, text):
        plain, shifted = LAYOUTS[self.layout]
        for c in text.replace("á", "´a"):
            self.press(*["spc"] if c == " " else
                       [f"kp_{c}"] if c.isdigit() and self.uses_number_pad else
                       [KEYS[plain.index(c)]] if c in plain else ["shift", KEYS[shifted.index(c)]])

    def type(self, line):
        self.answered, self.typed = self.shown, (self.shown, str(line))
        self.write(str(line))
        self.press("ret")

    def answer(self, question, line):
        self.wait(repr(question), lambda: re.search(question, self.new_prompt() or ""))
        self.type(line() if callable(line) else line)

    def converse(self, answers, until):
        """Answers prompts as joined_election.Person does, until the pattern is on the screen."""
        end = re.compile(until.replace(" ", r"\s+"), re.S)

        def next_question():
            before, prompt = self.shown, self.new_prompt() or ""
            if self.shown == before != self.answered and before.endswith("press the space bar."):
                self.answered = before
                self.press("spc")
            if found := end.search(self.shown):
                return found
            question = max((p for p in answers if p in prompt), key=prompt.rfind, default=None)
            if "> Read on" in prompt or (question is None and prompt.endswith("> Continue")):
                return self.type("")
            return question
        while isinstance(found := self.wait(repr(until), next_question), str):
            text = answers[found]
            text = text() if callable(text) else text.pop(0) if isinstance(text, list) else text
            self.type(text or "done" if "What else do you vote on" in found else text)
        return found

    def number_of(self, item):
        """The number of the last item on the screen that begins with this text."""
        return re.findall(rf"(\d+)  +{re.escape(item)}", self.shown)[-1]
