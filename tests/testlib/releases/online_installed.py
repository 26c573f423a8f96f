"""
online_installed.py: `kalpis online`, installed in a bare Debian under systemd.

Voters and trustees reach it through Caddy.  The mail server and the backup's SSH server run
outside, on the same loopback.
"""
import getpass
import http.client
import os
import re
import shutil
import ssl
import subprocess
import time

from testlib import BUILD, expect
from testlib.releases.bare_debian import AUTHORITY, NAME, PATIENCE, isolate
from testlib.releases.online_site import PASSWORD, RECOVERY_KEY, REFUSED, StoredService
from ports import free_base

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


class Packaged(StoredService):
    """The site on a Debian from install_packages."""

    def __init__(self, folder, debian):
        isolate(debian.path("etc/hosts"))
        super().__init__(folder, int(time.time()))
        self.debian, self.process, self.trust, self.port = debian, Systemd(), None, 8440
        self.env, self.ssh_port = dict(os.environ), free_base()
        os.chmod(self.path("clock"), 0o644)
        subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.path("host-key")],
                       check=True)
        os.makedirs("/run/sshd", exist_ok=True)
        config = self.write("sshd_config", f"ListenAddress 127.0.0.1:{self.ssh_port}\n"
                            f"PidFile none\nHostKey {self.path('host-key')}\nStrictModes no\n"
                            f"AuthorizedKeysFile {self.path('allowed')}\n")
        self.sshd = subprocess.Popen(["/usr/sbin/sshd", "-D", "-E", self.path("sshd.log"), "-f",
                                      config])
        self.point_home()

    def point_home(self):
        os.symlink(self.debian.path(HOME), self.path("link"))
        os.rename(self.path("link"), self.home)

    def start(self, **_):
        self.debian.boot(f"--bind={self.folder}", f"--bind-ro={self.path('clock')}:/opt/clock")

    def kill(self):
        self.debian.cut_power()

    def stop(self):
        if self.debian.nspawn is not None:
            self.write("journal", self.debian.run("journalctl --no-pager", check=False))
        self.kill()
        self.smtp.stop()
        self.sshd.terminate()
        self.sshd.wait()

    def run(self, program, *words, ok=(0,), typed=""):
        """The tests' own tools are named by their paths, and run outside."""
        if os.path.isabs(program):
            return super().run(program, *words, ok=ok, typed=typed)
        p = subprocess.run(self.debian.command(*CLOCK, program, *words), input=typed,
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

    def authority(self):
        return self.debian.path(AUTHORITY)

    def set_up(self, members):
        """With release 0.10.0. The first attempt prints the key for the backup server."""
        self.write("members.csv", "Email\n" + "".join(f"{m}@example.org\n" for m in members))
        closes = time.strftime("%Y-%m-%d %H:%M", time.gmtime(self.now() + 20 * 86400))
        config = self.write("online.ini", (
            f"[online]\naddress = {NAME}\nfrom = vote@example.org\norganiser = kim@example.org\n"
            f"mail_server = 127.0.0.1:{self.smtp.port}\nmail_user = kim\n"
            f"mail_password = {PASSWORD}\nmails_per_minute = 6000\nmembers = members.csv\n"
            f"minimum = 3\ncloses = {closes}\nrecovery_key = {RECOVERY_KEY}\n"
            f"backup = {getpass.getuser()}@127.0.0.1:{self.path('backups')}\n"
            f"backup_port = {self.ssh_port}\ntrustee1 = Ruth <ruth@example.org>\n"
            "trustee2 = Jun <jun@example.org>\ntrustee3 = Lea <lea@example.org>\n"
            "[ballot]\ntitle = Board\nquestion = Who shall chair?\n"
            "candidates = Ada | Ben | Cleo\n"))
        output = self.online("--config", config, "--yes", ok=REFUSED).stderr
        self.write("allowed", " ".join(re.search(r"ssh-ed25519\s+\S+", output)[0].split()) + "\n")
        self.online("--config", config, "--yes")
