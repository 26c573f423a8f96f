"""system.py: the console, the boot drive, and the programs that the menu starts."""
import contextlib
import fcntl
import os
import signal
import subprocess
import sys
import termios

from dialogue import ROOT

HERE = os.path.dirname(os.path.abspath(__file__))
DRIVE = f"{ROOT}/drive"
HOME = f"{DRIVE}/home"
CHOOSER = f"{HERE}/drives.py"
USER, UID = "official", 1000
VT_LOCKSWITCH, RFKILL_IOCTL_NOINPUT = 0x560B, 0x5201


def read(path: str) -> str:
    """Returns "" if the file cannot be read."""
    with contextlib.suppress(OSError), open(ROOT + path, errors="replace") as file:
        return file.read().strip()
    return ""


def run(*command: str, typed: str = "") -> subprocess.CompletedProcess[str]:
    """Runs a tool of the system, which the keyboard cannot interrupt."""
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False,
                          start_new_session=True, input=typed)


def version() -> str:
    return read("/usr/lib/kalpis/version")


def as_user(*command: str) -> list[str]:
    return ["setpriv", f"--reuid={UID}", f"--regid={UID}", "--init-groups", "--no-new-privs", "env",
            "-C", HOME, f"HOME={HOME}", f"XDG_RUNTIME_DIR=/run/user/{UID}",
            f"KALPIS_IMAGE={CHOOSER}", *command]


def run_on_console(*command: str) -> int:
    """Restores the console's modes afterwards, because the program may have crashed. The menu's
    own standard error is the journal."""
    modes = termios.tcgetattr(sys.stdin)
    try:
        code = subprocess.run(command, stderr=sys.stdout, check=False).returncode
        if code < 0 and code != -signal.SIGINT:
            print(f"A program on the console was ended by signal {-code}.", file=sys.stderr)
        return code
    finally:
        termios.tcsetattr(sys.stdin, termios.TCSAFLUSH, modes)


def load_keyboard(name: str) -> None:
    run("loadkeys", "--unicode", f"{ROOT}/usr/lib/kalpis/keymaps/{name}.map")


def prepare_console() -> None:
    """No key may switch the console, stop its output, suspend a program or turn off the Wi-Fi."""
    with contextlib.suppress(OSError):   # this lasts for as long as the file is open
        fcntl.ioctl(os.open(f"{ROOT}/dev/rfkill", os.O_RDONLY), RFKILL_IOCTL_NOINPUT)
    with contextlib.suppress(OSError):   # in tests, the terminal is not a console
        fcntl.ioctl(sys.stdin, VT_LOCKSWITCH, 1)
    print("\033c", end="", flush=True)
    subprocess.run(["stty", "sane", "iutf8", "-ixon", "susp", "undef", "quit", "undef"],
                   check=False)


def drive_device() -> str | None:
    """The folder in sysfs of the partition for elections, or None if that was never mounted."""
    for fields in map(str.split, read("/proc/self/mountinfo").splitlines()):
        if fields[4] == "/drive":
            return f"{ROOT}/sys/dev/block/{fields[2]}"
    return None


def is_drive_working(device: str) -> bool:
    """After an error, ext4 refuses to open a file for writing. Opening one writes nothing."""
    try:
        os.stat(device)
        os.close(os.open(f"{DRIVE}/probe", os.O_WRONLY | os.O_CREAT, 0o600))
    except OSError:
        return False
    return True


def start_services() -> None:
    """Starts the user's units, among them the nodes. The clock must be right by now."""
    run("loginctl", "enable-linger", USER)
    run("systemctl", "start", f"user@{UID}.service")


def kill_elections() -> None:
    run("pkill", "-KILL", "--euid", USER)
