"""system.py: the console, the boot drive, and the programs that the menu starts."""
import contextlib
import fcntl
import os
import subprocess
import sys
import termios

from dialogue import ROOT

HERE = os.path.dirname(os.path.abspath(__file__))
DRIVE = f"{ROOT}/drive"
HOME = f"{DRIVE}/home"
USER, UID = "official", 1000
VT_LOCKSWITCH, RFKILL_IOCTL_NOINPUT = 0x560B, 0x5201
FONTS = [(32, 16), (28, 14), (24, 12), (22, 11)]   # height and width, in pixels


def read(path: str) -> str:
    """Returns "" if the file cannot be read."""
    with contextlib.suppress(OSError), open(ROOT + path, errors="replace") as file:
        return file.read().strip()
    return ""


def run(*command: str, typed: str = "") -> subprocess.CompletedProcess[str]:
    """Runs a tool of the system, which the keyboard cannot interrupt."""
    return subprocess.run(command, capture_output=True, text=True, errors="replace", check=False,
                          start_new_session=True, input=typed)


def sound_card() -> str:
    """The last card with a headphone output, so a USB headset if there is one. The first card is
    often that of the HDMI port."""
    outputs = [line for line in read("/proc/asound/pcm").splitlines()
               if line[2:5] == "-00" and "playback" in line and "HDMI" not in line]
    return str(int(outputs[-1][:2])) if outputs else "0"


def as_user(*command: str) -> list[str]:
    return ["setpriv", f"--reuid={UID}", f"--regid={UID}", "--init-groups", "--no-new-privs", "env",
            "-C", HOME, f"HOME={HOME}", f"XDG_RUNTIME_DIR=/run/user/{UID}",
            f"KALPIS_IMAGE={HERE}/drives.py", f"ALSA_CARD={sound_card()}", *command]


def run_on_console(*command: str) -> int:
    """Restores the console's modes afterwards, because the program may have crashed."""
    modes = termios.tcgetattr(sys.stdin)
    try:
        return subprocess.run(command, check=False).returncode
    finally:
        termios.tcsetattr(sys.stdin, termios.TCSAFLUSH, modes)


def load_keyboard(name: str) -> None:
    run("loadkeys", "--unicode", f"{ROOT}/usr/lib/kalpis/keymaps/{name}.map")


def prepare_console() -> None:
    """No key may switch the console, stop its output, suspend a program or turn off the Wi-Fi. The
    font is the largest that leaves 90 columns and 30 rows."""
    with contextlib.suppress(OSError):   # this lasts for as long as the file is open
        fcntl.ioctl(os.open(f"{ROOT}/dev/rfkill", os.O_RDONLY), RFKILL_IOCTL_NOINPUT)
    with contextlib.suppress(OSError):   # in tests, the terminal is not a console
        fcntl.ioctl(sys.stdin, VT_LOCKSWITCH, 1)
    print("\033c", end="", flush=True)
    subprocess.run(["stty", "sane", "iutf8", "-ixon", "susp", "undef", "quit", "undef"],
                   check=False)
    width, height = map(int, (read("/sys/class/graphics/fb0/virtual_size") or "0,0").split(","))
    size = next((f"{h}x{w}" for h, w in FONTS if width >= 90 * w and height >= 30 * h), "20x10")
    run("setfont", "-C", "/dev/tty1", f"/usr/share/consolefonts/Uni2-TerminusBold{size}.psf.gz")


def drive_device() -> str | None:
    """The folder in sysfs of the partition for elections, or None if that was never mounted."""
    for fields in map(str.split, read("/proc/self/mountinfo").splitlines()):
        if fields[4] == "/drive":
            return f"{ROOT}/sys/dev/block/{fields[2]}"
    return None


def is_drive_working(device: str) -> bool:
    """After an error, ext4 refuses every change. Setting the folder's time is one, and it reaches
    the drive only with the journal's next commit."""
    try:
        os.stat(device)
        os.utime(DRIVE)
    except OSError:
        return False
    return True


def start_services() -> None:
    """Starts the user's units, among them the nodes. The clock must be right by now."""
    run("loginctl", "enable-linger", USER)
    run("systemctl", "start", f"user@{UID}.service")


def kill_elections() -> None:
    run("pkill", "-KILL", "--euid", USER)
