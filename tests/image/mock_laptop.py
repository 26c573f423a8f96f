"""
mock_laptop.py: a folder that stands in for the image's root, with mocks of the system's tools.

The menu sets the clock, kills processes and switches off. Its PATH therefore has only the mocks and
the few harmless tools in REAL, so that it cannot do that to this machine.
"""
import json
import os
import re
import shutil
import sys
import tempfile

from testlib import BUILD, ROOT, read_text, write_file
from testlib.terminal import TIMEOUT_S, Terminal

MENU_FOLDER = f"{ROOT}/tally-server/image/menu"
CHOOSER = f"{MENU_FOLDER}/drives.py"
PATIENCE_S = int(os.environ.get("PATIENCE") or TIMEOUT_S)
REAL = "cat", "env", "rm", "sh", "stty", "timeout"
MOCKED = ("date", "kalpis", "loadkeys", "loginctl", "lsblk", "nmcli", "nmtui", "pkill", "setfont",
          "setpriv", "sync", "systemctl", "voter-client", "voter-printer", "voter-voice")
MOCK = r"""#!/bin/sh
root=$KALPIS_IMAGE_ROOT IFS=$(printf '\t')
set -- "${0##*/}" "$@"
printf '%s\n' "$*" >>"$root/log"
unset IFS
case $* in
setpriv*) shift; while [ "${1#--}" != "$1" ]; do shift; done; exec "$@" ;;
lsblk*) cat "$root/lsblk.json" ;;
sync*/media/broken/*) exit 1 ;;
pkill*)   # only the children of the menu that called it
    for child in $(cat /proc/$PPID/task/*/children); do
        [ "$child" = $$ ] || kill -KILL "$child"
    done ;;
nmcli*wifi\ list*) cat "$root/networks" ;;
nmcli*wifi\ connect*) read -r typed; [ "$typed" = "$(cat "$root/password")" ] ;;
nmcli*TYPE,STATE\ device)
    while IFS=: read -r kind state _; do echo "$kind:$state"; done <"$root/devices" ;;
nmcli*device) cat "$root/devices" ;;
voter-voice*) cat >"$root/spoken"; cat "$root/voice" ;;
"voter-printer find") cat "$root/printers" ;;
voter-printer*) cat >"$root/slip" ;;
"kalpis verify"*) cat "$root/report" ;;
kalpis*)
    printf 'Mock election in %s > ' "$LANG"
    read -r typed
    [ "$typed" != start ] || : >"$HOME/voting-machine" ;;
voter-client*)
    printf 'Mock PIN > '
    read -r typed
    [ "$typed" = right ] && rm "$HOME/voting-machine" ;;
esac
"""


def number_of(name, screen):
    """The number that the name has in the last list that shows it."""
    return re.findall(rf"(\d+)  {re.escape(name)}", screen)[-1]


class Console(Terminal):
    def until(self, condition, timeout_s=PATIENCE_S):
        return super().until(condition, timeout_s)

    def prompt(self, question):
        """Waits for the prompt, and returns all that was printed since the previous one."""
        begin = self.read_to
        self.sees(f"(?:{question})[^>]*> ")
        return self.screen[begin:self.read_to]

    def pick(self, question, name):
        self.type(number_of(name, self.prompt(question)))


class Laptop:
    """At the end of a `with` statement, its program is killed and its folder is deleted."""

    def __init__(self, folder=None, mocked=MOCKED):
        self.root, self.console, self.disks = folder or tempfile.mkdtemp(prefix="kalpis-"), None, []
        for name in "bin", "drive/home", "media", "sys/dev/block/8:3", "usr/share":
            os.makedirs(self.path(name))
        os.symlink(f"{BUILD}/share/kalpis", self.path("usr/share/kalpis"))
        os.chmod(self.write("mock", MOCK), 0o755)
        for name in mocked:
            os.symlink(self.path("mock"), self.path(f"bin/{name}"))
        for name in REAL:
            os.symlink(shutil.which(name), self.path(f"bin/{name}"))
        for name in "log", "lsblk.json", "networks", "devices", "password", "report", "printers":
            self.write(name, "")
        self.write("proc/self/mountinfo", "21 1 0:20 / / ro - squashfs /dev/dm-0 ro\n"
                                          "30 21 8:3 / /drive rw - ext4 /dev/sda3 rw\n")
        self.write("usr/lib/kalpis/version", "1.2.3\n")
        self.set_serial("A1")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.cut_power()
        shutil.rmtree(self.root)

    def path(self, name):
        return os.path.join(self.root, name)

    def write(self, name, content):
        os.makedirs(os.path.dirname(path := self.path(name)), exist_ok=True)
        write_file(path, content)
        return path

    def set_serial(self, serial):
        self.write("sys/class/dmi/id/product_serial", serial)

    def set_hardware_clock(self, seconds):
        """It stands still, so that the times that the menu sets are exact."""
        self.write("sys/class/rtc/rtc0/since_epoch", str(seconds))

    def plug_in(self, name, label, files=(), **columns):
        """Each file contains its own name. A drive with the name "broken" cannot be synced.
        `columns` are those of lsblk."""
        os.mkdir(path := self.path(f"media/{name}"))
        for file in files:
            self.write(f"{path}/{file}", os.fsencode(file))
        part = {"name": name, "label": label, "model": None, "size": "8G", "type": "part",
                "fstype": "vfat", "parttype": "0xc", "ro": False, "mountpoint": None, **columns}
        self.disks.append({**part, "name": f"disk-{name}", "model": "Flash", "type": "disk",
                           "label": None, "fstype": None, "children": [part]})
        self.write("lsblk.json", json.dumps({"blockdevices": self.disks}))
        return path

    def calls(self, *programs):
        """The command lines of these mocks since the program was started, or those of all."""
        lines = [line.split("\t") for line in read_text(self.path("log")).split("\n")[:-1]]
        return [line for line in lines if line[0] in programs or not programs]

    def run(self, *command):
        self.cut_power()
        self.write("log", "")
        self.console = Console(command, size=(30, 90), env={
            "PATH": self.path("bin"), "KALPIS_IMAGE_ROOT": self.root, "LANG": "C.UTF-8",
            "HOME": self.path("drive/home"), "PYTHONUTF8": "1", "PYTHONDONTWRITEBYTECODE": "1"})
        return self.console

    def boot(self):
        return self.run(sys.executable, f"{MENU_FOLDER}/menu.py")

    def choose(self, *words, file_blocks="unlimited"):
        """Runs the chooser, whose answer goes to the file "answer"."""
        script = f'ulimit -f {file_blocks}; exec "$@" 3>"$KALPIS_IMAGE_ROOT/answer"'
        return self.run("sh", "-c", script, "sh", sys.executable, CHOOSER, *words)

    def cut_power(self):
        if self.console:
            self.console.stop()
            self.console = None
