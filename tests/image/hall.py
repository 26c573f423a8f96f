"""hall.py: a town of joined_election.py with a router, and a borrowed laptop for one person."""
import datetime
import os
import re
import subprocess
from zoneinfo import ZoneInfo

from testlib import expect, expect_in, write_file
from testlib.polls.joined_election import Town
from laptop import Laptop, write_drive
from network import run

ROUTER = "10.77.255.254"
MENU = "Switch off.*>\\Z"


class WithLaptop(Town):
    def add_laptop(self, image, has_wifi=False, has_router=True):
        run("ip", "addr", "add", f"{ROUTER}/16", "dev", "bridge")
        self.router = has_router and subprocess.Popen(
            ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0", "--leasefile-ro",
             "--interface=bridge", "--no-ping", "--dhcp-range=10.77.1.1,10.77.1.99"],
            stderr=subprocess.DEVNULL)
        write_drive(image, f"{self.root}/drive")
        self.laptop = Laptop(self.folder("laptop"), f"{self.root}/drive", has_wifi)
        self.words = self.printer = None

    def write_down_words(self):
        self.words = re.search(r"secret words:\s+(\w+(?: \w+){4})\n", self.laptop.shown)[1]
        return ""

    def confirm_time(self, zone):
        """Corrects the hour if it is wrong. Returns whether that was necessary."""
        def answer():
            shown = datetime.datetime.fromisoformat(
                " ".join(re.findall(r"(\d{4}-\d\d-\d\d)  (\d\d:\d\d)", self.laptop.shown)[-1]))
            now = datetime.datetime.now(ZoneInfo(zone)).replace(tzinfo=None)
            corrections.append(abs((now - shown).total_seconds()) > 600)
            return f"{now + datetime.timedelta(seconds=4):%Y-%m-%d %H:%M:%S}" * corrections[-1]
        corrections = []
        self.laptop.converse({"If both are right": answer}, MENU)
        return corrections[0]

    def set_up_laptop(self):
        """A German keyboard, and the cable."""
        laptop, cable = self.laptop, "Network: cable\n" if self.router else "without a router"
        laptop.answer("Language", "")
        laptop.answer("To keep", lambda: laptop.number_of("Deutsch (Deutschland)"))
        laptop.layout = "de"
        laptop.converse(
            {"To go on as it is": lambda: "" if re.search(cable, laptop.shown) else "1"}, "Berlin")

    def check_clock(self, observer, name):
        """By another computer's account of the laptop's clock."""
        election = observer.report()["election"]
        expect([o["text"] for o in election["obstacles"] if o["kind"] == "clock"], [], "clocks")
        states = {p["computer"] for p in election["participants"] if p["person"]["name"] == name}
        expect(states & {"silent", "unknown", "not-joined", "wrong-clock"}, set(), name)
        expect_in(observer.status(), name)

    def stop(self):
        self.laptop.cut_power()
        if self.printer and (folder := os.environ.get("SCREENS")):
            for number, paper in enumerate(self.printer.papers, 1):
                write_file(f"{folder}/paper-{number:02}.png", paper)
        if self.router:
            self.router.kill()
        super().stop()


class Hall(WithLaptop):
    def __init__(self, root, image, has_wifi=False, has_router=True, **options):
        super().__init__(root, voters=14, **options)
        self.with_one_question()
        self.add_laptop(image, has_wifi, has_router)
