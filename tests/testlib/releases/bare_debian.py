"""
bare_debian.py: a minimal Debian in a folder (.ci/bare.sh), booted with systemd-nspawn.  Needs root.

RELEASE names the Debian release; the default is this machine's.
"""
import ctypes
import glob
import os
import platform
import shutil
import subprocess
import sys

from testlib import BUILD, expect, polling, read, skip, wait_for, write_file
from testlib.once import KEPT, current_code, once
from testlib.releases.released import PREVIOUS, make_previous

THIS_RELEASE = platform.freedesktop_os_release()["VERSION_CODENAME"]
RELEASE = os.environ.get("RELEASE") or THIS_RELEASE
NAME = "vote.localhost"   # Caddy certifies such a name with its local authority
BACKUP_HOST = "backup.test"   # on loopback too, but the set-up takes it for another host
AUTHORITY = "var/lib/caddy/.local/share/caddy/pki/authorities/local"
CLONE_NEWNS, CLONE_NEWNET = 0x20000, 0x40000000
PATIENCE = 600   # seconds
# As on a real machine.  By default a container cannot lock the memory that holds keys.
LOCKED_MEMORY = ["--capability=CAP_IPC_LOCK", "--rlimit=RLIMIT_MEMLOCK=8M"]
# Nor can it use Landlock.
LANDLOCK = "--system-call-filter=landlock_create_ruleset landlock_add_rule landlock_restrict_self"
CLOCK = ["LD_PRELOAD=/usr/lib/shifted.so", "SHIFTED_CLOCK=/usr/lib/clock"]


def sh(command):
    subprocess.run(command, shell=True, check=True)


def require_root(groups="remote try"):
    """Also installs these groups of packages."""
    if os.geteuid() != 0:
        skip("only root can make a bare Debian")
        sys.exit(0)
    sh(f".ci/deps.sh install {groups} >&2")


def packages(release=RELEASE, is_previous=False):
    """A folder with the packages of the current code or of the previous release, which are built
    once. DEBS supplies those of the current code."""
    def make(folder):
        words = ["deb", f"DEB={folder}", f"RELEASE={'' if release == THIS_RELEASE else release}"]
        if is_previous:
            make_previous(*words)
        else:
            subprocess.run(["env", "-u", "BUILD", "make", *words], check=True, stdout=sys.stderr)
    if not is_previous and os.environ.get("DEBS"):
        return os.environ["DEBS"]
    code = PREVIOUS if is_previous else current_code()
    return once(os.path.join(KEPT, f"deb-{release}-{code}"), make)


def install_clock(debian):
    """The server's units follow the tests' clock in /usr/lib/clock."""
    shutil.copy(os.path.join(BUILD, "tests/e2e/shifted.so"), debian.path("usr/lib"))
    debian.write("usr/lib/clock", "")
    for unit in ("kalpis-server", "kalpis-web"):
        debian.write(f"etc/systemd/system/{unit}.service.d/clock.conf",
                     f"[Service]\nEnvironment={' '.join(CLOCK)}\n")


def enter_own_network():
    """Moves this thread, and those that it starts later, to a new network namespace."""
    expect(ctypes.CDLL(None).unshare(CLONE_NEWNET), 0, "unshare")
    sh("ip link set lo up")


def isolate(hosts):
    """Enters new mount and network namespaces. Call it before starting any thread."""
    expect(ctypes.CDLL(None).unshare(CLONE_NEWNS | CLONE_NEWNET), 0, "unshare")
    sh(f"mount --make-rprivate / && ip link set lo up && mount --bind {hosts} /etc/hosts && "
       "mount -t tmpfs -o mode=755 none /run && "
       'mount --bind "$(findmnt -fnt cgroup2 -o TARGET)" /sys/fs/cgroup')


class Debian:
    def __init__(self, root):
        self.root, self.nspawn, self.init, self.cgroup = root, None, None, None

    def path(self, name):
        return os.path.join(self.root, name)

    def write(self, name, text):
        os.makedirs(os.path.dirname(self.path(name)), exist_ok=True)
        write_file(self.path(name), text)

    def make(self):
        """Creates the system, with systemd and a host name."""
        sh(f".ci/bare.sh new {RELEASE} {self.root} >/dev/null")
        self.prepare("apt-get update && apt-get install -y --no-install-recommends systemd-sysv")
        self.write("etc/hosts", f"127.0.0.1 localhost {NAME} {BACKUP_HOST} server\n")
        self.write("etc/hostname", "server\n")

    def prepare(self, command):
        """Runs a setup command. Call it before isolate(), so that apt can download."""
        sh(f".ci/bare.sh in {self.root} sh -c '{command}' >/dev/null")

    def copy_packages(self, debs, names, to):
        """Copies the packages in `debs` that were built for this Debian release."""
        version = read(self.path("etc/debian_version")).decode().split(".")[0]
        os.makedirs(self.path(to), exist_ok=True)
        for name in names:
            shutil.copy(*glob.glob(f"{debs}/kalpis-{name}_*+deb{version}_*.deb"), self.path(to))

    def copy_source(self, to):
        """Makes a git repository there with the current code."""
        sh(f"bash -c '. tests/binaries/snapshot.bash && snapshot {self.path(to)}'")

    def boot(self, *options):
        """It shares this process's network, and gets a control group below this process's."""
        own = read("/proc/self/cgroup").decode().rpartition("0::")[2].strip()
        self.cgroup = f"/sys/fs/cgroup{own}/kalpis-test-{os.getpid()}"
        os.mkdir(self.cgroup)
        with open(self.root + ".console", "ab") as console:
            self.nspawn = subprocess.Popen(
                ["sh", "-c", 'echo $$ >"$0/cgroup.procs" && exec "$@"', self.cgroup,
                 "systemd-nspawn", "--boot", "--directory", self.root, "--register=no",
                 "--keep-unit", "--console=read-only", "--link-journal=no", "--resolv-conf=off",
                 "--timezone=off", *LOCKED_MEMORY, *options], stdin=subprocess.DEVNULL,
                stdout=console, stderr=console,
                env=os.environ | {"SYSTEMD_NSPAWN_UNIFIED_HIERARCHY": "1"})
        pid = self.nspawn.pid
        for _ in polling(f"a boot; see {self.root}.console", PATIENCE, 0.2):
            if self.is_up(read(f"/proc/{pid}/task/{pid}/children").decode().split()):
                return
            expect(self.nspawn.poll(), None, f"nspawn's exit code; see {self.root}.console")

    def is_up(self, children):
        try:
            self.init = next(c for c in children if read(f"/proc/{c}/comm") == b"systemd\n")
        except (StopIteration, OSError):
            return False
        state = self.run("systemctl is-system-running --wait", check=False)
        return state.strip() in ("running", "degraded")

    def cut_power(self):
        """Kills all its processes at once."""
        if self.nspawn is None:
            return
        write_file(f"{self.cgroup}/cgroup.kill", "1")
        self.nspawn.wait()
        self.nspawn = None
        wait_for("an empty control group",
                 lambda: b"populated 1" not in read(f"{self.cgroup}/cgroup.events"), PATIENCE)
        for folder, _, _ in os.walk(self.cgroup, topdown=False):
            os.rmdir(folder)
        sh("umount -l /run/systemd/nspawn/unix-export/* 2>/dev/null; rm -rf /run/systemd/nspawn")

    def command(self, *words):
        """The command line that runs `words` inside as root. VARIABLE=VALUE may come first."""
        return ["nsenter", "--target", self.init, "--mount", "--pid", "--uts", "--ipc", "env", "-i",
                "HOME=/root", "LC_ALL=C.UTF-8", "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                *map(str, words)]

    def run(self, script, check=True):
        p = subprocess.run(self.command("sh", "-c", script), capture_output=True, text=True,
                           stdin=subprocess.DEVNULL, timeout=PATIENCE, check=False)
        expect(p.returncode == 0 or not check, True, f"{script}: {p.stdout}{p.stderr}")
        return p.stdout


if __name__ == "__main__":
    print(packages())   # for shell scripts
