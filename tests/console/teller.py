"""
teller.py: an organiser who checks envelopes in and types papers.  PICTURES names a folder for
screenshots.
"""
import os
import pathlib

from testlib.browsers.organiser import Organiser


def keep(name, make):
    if "PICTURES" in os.environ:
        pathlib.Path(os.environ["PICTURES"], name).write_bytes(make())


class Teller(Organiser):
    keys = 0

    def look(self, state):
        keep(f"{state}.png", self.browser.picture)
        super().look(state)

    def press_keys(self, keys, screen):
        for key in keys:
            if key in "\n\t":
                self.browser.key("Enter" if key == "\n" else "Tab")
            else:
                self.browser.spell(key)
        self.keys += len(keys)
        self.browser.until(screen)

    def open_console(self, screen, step=""):
        self.browser.load(f"{self.server.console}/#/elections/{self.e.id}{step}", screen)
        self.follow_clock()

    def check_in(self, lines):
        self.open_dialog("check-in", "check-in")
        self.fill("f-lines", "\n".join(lines))
        self.press("confirm-inner")
        self.sees("Compare the names")
        self.look("found")
        self.press("confirm-inner")
