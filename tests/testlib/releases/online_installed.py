"""
online_installed.py: the site of full_online, with Kalpis installed in a bare Debian under systemd.

Voters and trustees reach it through Caddy.  The mail server runs outside, on the same loopback.
"""
import http.client
import importlib.machinery
import os
import re
import shutil
import ssl
import subprocess

from testlib import BUILD, ROOT, expect
from testlib.releases.bare_debian import AUTHORITY, NAME, PATIENCE, isolate

base_test = importlib.machinery.SourceFileLoader(
    "full_online", f"{ROOT}/tests/online/full_online").load_module()

HOME = "var/lib/kalpis-online"
UNITS = "kalpis-online kalpis-online-gateway caddy"
PACKAGES = ("common", "trustee", "node", "gateway", "observer", "online")
CLOCK = ["LD_PRELOAD=/opt/shifted.so", "SHIFTED_CLOCK=/opt/clock"]


def install_packages(debian, debs):
    """Makes the Debian, whose services use the clock that Packaged binds into it."""
    debian.make()
    debian.copy_packages(debs, PACKAGES, "root")
    debian.prepare("apt-get install -y --no-install-recommends /root/*.deb")
    shutil.copy(os.path.join(BUILD, "tests/e2e/shifted.so"), debian.path("opt"))
    for unit in ("kalpis-online", "kalpis-online-gateway"):
        debian.write(f"etc/systemd/system/{unit}.service.d/clock.conf",
                     f"[Service]\nEnvironment={' '.join(CLOCK)}\n")


class Systemd:
    """Stands in for the service's process, which systemd restarts by itself."""

    def poll(self):
        return None


class Installed(base_test.BackedUpService):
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


class Packaged(Installed):
    """The site on a Debian from install_packages."""

    def __init__(self, folder, debian):
        super().__init__(folder, debian)
        self.variables = CLOCK
        os.chmod(self.path("clock"), 0o644)
        del self.settings["port"]
        self.port = 8440   # the default
        self.settings["address"] = NAME

    def start(self, **_):
        self.debian.boot(f"--bind={self.folder}", f"--bind-ro={self.path('clock')}:/opt/clock")

    def authority(self):
        return self.debian.path(AUTHORITY)

    def allow_ssh_key(self):
        """The first setup stops, and prints the key for the backup server."""
        output = self.set_up(ok=range(1, 100)).stderr
        self.write("allowed", " ".join(re.search(r"ssh-ed25519\s+\S+", output)[0].split()) + "\n")
