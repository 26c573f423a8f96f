"""
public_page.py: the public's side of an election over a network (joined_election.py). The test's own
process is one more host on the hall's network.
"""
import json
import os
import re
import shutil
import subprocess
import sys
import time
import urllib.error
import urllib.request

from testlib import PROGRAMS, ROOT, expect, read_text, wait_for
from testlib.polls.joined_election import PATIENCE_S
from network import run

VISITOR = "10.77.255.254"


def enter_hall():
    run("ip", "link", "set", "lo", "up")
    run("ip", "addr", "replace", f"{VISITOR}/16", "dev", "bridge")


def address_of(person):
    """The address that this person's screen shows."""
    return wait_for(lambda: f"an address on the screen of {person.name}:\n{person.screen[-1500:]}",
                    lambda: re.findall(r"For voters and observers: (\S+)\n", person.screen),
                    PATIENCE_S)[-1]


def fetch(url, method="GET"):
    """The status and the body. The status is None if nothing answers."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    try:
        with opener.open(urllib.request.Request(url, method=method), timeout=PATIENCE_S) as answer:
            return answer.status, answer.read()
    except urllib.error.HTTPError as error:
        return error.code, error.read()
    except OSError:
        return None, b""


def wait_for_page(url, text):
    return wait_for(lambda: f"{text!r} at {url}: {fetch(url)[0]}",
                    lambda: text in (page := fetch(url)[1].decode()) and page, PATIENCE_S, 0.5)


def state_of(address):
    return json.loads(wait_for_page(f"{address}/state.json", "phase"))


class Observer:
    """Has only the programs of the package kalpis-observer, and of the one that it depends on."""

    def __init__(self, town):
        self.home = town.folder("observer")
        for package in "kalpis-observer", "kalpis-common":
            for name in re.findall(r"^usr/bin/(\S+)", read_text(f"{ROOT}/debian/{package}.install"),
                                   re.M):
                shutil.copy(f"{PROGRAMS}/{name}", self.home)

    def type(self, *words):
        """The exit code, and the output with single spaces."""
        done = subprocess.run([f"{self.home}/kalpis", *words], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, timeout=PATIENCE_S, check=False,
                              env={"HOME": self.home, "TMPDIR": self.home, "LC_ALL": "C"})
        return done.returncode, " ".join(done.stdout.split())

    def reads(self, words, code, *texts):
        got, output = self.type(*words)
        expect((got, [text for text in texts if text not in output]), (code, []), output)
        return output


class Crowd:
    """Phones and slow connections on one page, in a process of their own (phone_crowd.py)."""

    def __init__(self, address, phones=500, slow=1000):
        self.process = subprocess.Popen(
            [sys.executable, "-B", f"{os.path.dirname(__file__)}/phone_crowd.py", address,
             str(phones), str(slow)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        expect(self.process.stdout.readline(), "ready\n", "the crowd")

    def leave(self):
        """Returns phone_crowd.py's figures."""
        return json.loads(self.process.communicate("", PATIENCE_S)[0])


def time_receipts(town, count):
    """For each of the next voters, the seconds from "cast" until the kiosk has a receipt."""
    kiosk, times = town.kiosk, []
    for vote in town.votes[len(town.cast):][:count]:
        kiosk.sees("your voting card")
        for line in town.cards[len(town.cast)], "yes", *town.marks(*vote), "lock":
            kiosk.terminal.type(line)
        kiosk.sees("type cast.*> ")
        seen, begun = len(kiosk.terminal.raw), time.monotonic()
        kiosk.terminal.type("cast")
        wait_for("the end of a vote", lambda at=seen: b"You have voted" in kiosk.terminal.raw[at:],
                 PATIENCE_S, 0.002)
        times.append(time.monotonic() - begun)
        kiosk.sees("in the public record")
        kiosk.terminal.type("done")
        town.cast.append(vote)
    return times
