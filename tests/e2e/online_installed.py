"""
online_installed.py: the site of full_online, with Kalpis installed in a bare Debian under systemd.

Voters and trustees reach it through Caddy.  The mail server runs outside, on the same loopback.
"""
import http.client
import importlib.machinery
import os
import ssl
import subprocess

from bare_debian import AUTHORITY, NAME, PATIENCE, isolate
from gateway_cases import HERE, expect

story = importlib.machinery.SourceFileLoader("full_online", f"{HERE}/full_online").load_module()

HOME = "var/lib/kalpis-online"
UNITS = "kalpis-online kalpis-online-gateway caddy"


class Systemd:
    """In place of the service's process, which the tests never have to start again."""

    def poll(self):
        return None


class Installed(story.Site):
    def __init__(self, folder, debian):
        isolate(debian.path("etc/hosts"))
        super().__init__(folder)
        self.debian, self.process, self.trust = debian, Systemd(), None
        self.variables, self.patience = [], self.patience + 120
        self.point_home()

    def point_home(self):
        os.symlink(self.debian.path(HOME), self.path("link"))
        os.rename(self.path("link"), self.home)

    def start(self, **_):
        self.debian.boot(f"--bind={self.folder}")

    def kill(self):
        self.debian.cut_power()

    def stop(self):
        if self.debian.nspawn is not None:
            self.write("journal", self.debian.run("journalctl --no-pager", check=False))
        self.kill()
        self.process = None
        super().stop()

    def run(self, program, *words, ok=(0,), typed=""):
        """The tests' own tools are named by their paths, and run outside."""
        if os.path.isabs(program):
            return super().run(program, *words, ok=ok, typed=typed)
        p = subprocess.run(self.debian.command(*self.variables, program, *words), input=typed,
                           capture_output=True, text=True, timeout=PATIENCE, check=False)
        expect(p.returncode in ok, True, f"{program} {words}: {p.returncode} {p.stderr}")
        return p

    def online(self, *words, **how):
        return self.run("kalpis", "online", *words, **how)

    def connect(self):
        if self.trust is None:
            self.trust = ssl.create_default_context(
                cafile=self.debian.path(f"{AUTHORITY}/root.crt"))
        return http.client.HTTPSConnection(NAME, timeout=60, context=self.trust)
