"""
server_users.py: the two users of an installed server, for tests that run as root.

The owners, modes and commands are those of hosted/supervisor/machine/.  No account is made.
The operator's commands look up the home folder's owner, so `nobody` stands for kalpis-server, and
its group for the group kalpis-web.  ONE_USER=1 runs everything as the caller, as without root.
"""
import os
import pathlib
import pwd
import shlex
import stat
import tempfile

from testlib import read_text

SERVER_USER, WEB_GROUP = pwd.getpwnam("nobody")[2:4]
SERVER_GROUP, WEB_USER = 64900, 64901
# Runs both units until one ends or it gets SIGTERM.  If it is killed, so are they.
UNITS = """umask 077; trap : TERM
%s & %s &
wait -n; kill $(jobs -p) 2>/dev/null; wait"""


def can_switch():
    """The root of `unshare -r` has no other user ids."""
    mapped = sum(map(int, read_text("/proc/self/uid_map").split()[2::3]))
    return os.geteuid() == 0 and mapped > SERVER_USER


def closed_folders(path):
    """The folders on the way to this one that other users cannot enter."""
    path = pathlib.Path(path).resolve()
    return [at for at in (path, *path.parents) if not at.stat().st_mode & stat.S_IXOTH]


def make_reachable(folder):
    """Opens the test's own temporary folders, and no others."""
    tops = {pathlib.Path(top).resolve() for top in (tempfile.gettempdir(), "/tmp")}
    for closed in closed_folders(folder):
        if tops.isdisjoint(closed.parents):
            raise PermissionError(f"the server's users cannot enter {closed}; try ONE_USER=1")
        closed.chmod(0o755)


def give(top, user=SERVER_USER, group=SERVER_GROUP):
    for path in (top, *pathlib.Path(top).rglob("*")):
        os.lchown(path, user, group)


def is_roots(path):
    return os.path.exists(path) and os.stat(path).st_uid == 0


def install_home(home):
    """Makes the folder as the package does.  One that the test has unpacked or copied gets the
    owners that it would have on a server.  What the programs have made is never corrected."""
    os.makedirs(home, exist_ok=True)
    if not is_roots(home):
        return
    give(home)
    os.chown(home, SERVER_USER, WEB_GROUP)
    os.chmod(home, 0o750)
    for shared in pathlib.Path(home).glob("elections/*/*"):
        if shared.name in ("inbox", "gateway-data"):
            give(shared, WEB_USER, WEB_GROUP)
            os.chown(shared, SERVER_USER, WEB_GROUP)


def units(program, home, run, preload):
    """Makes the folder of sockets, and returns the command that stands for systemd."""
    def unit(user, group, *words):
        return shlex.join([
            "setpriv", f"--reuid={user}", f"--regid={group}", f"--groups={WEB_GROUP}",
            "--no-new-privs", "--pdeathsig=KILL", "env", "--chdir=/", "--unset=XDG_STATE_HOME",
            f"HOME={home}", f"LD_PRELOAD={preload}", program, *words, "--home", home, "--run", run])

    os.makedirs(run, 0o750, exist_ok=True)
    give(run, WEB_USER, 0)   # the tests' Caddy runs as root
    return ["bash", "-c", UNITS % (unit(SERVER_USER, SERVER_GROUP, "serve", "--no-web"),
                                   unit(WEB_USER, WEB_GROUP, "web"))]


ARE_SEPARATE = can_switch() and not os.environ.get("ONE_USER")
if ARE_SEPARATE:
    os.umask(0o022)   # the server must be able to read what a test writes for it
    if closed_folders(tempfile.gettempdir()):
        tempfile.tempdir = os.environ["TMPDIR"] = "/tmp"
