"""boot.py: a damaged drive and a legacy BIOS get a sentence, and nothing starts."""
import contextlib
import mmap
import subprocess

from testlib import expect, expect_in, read, wait_for, write_file
from laptop import PATIENCE_S

OFFSETS = 6000001, 9000001, 12000001, 13000001, 14000001, 15000001


@contextlib.contextmanager
def flipped_bit(drive, name, offset):
    """mtools puts each file of a new drive in one piece."""
    with subprocess.Popen(["mtype", "-i", f"{drive}@@1M", f"::kalpis/{name}"],
                          stdout=subprocess.PIPE) as mtype:
        start = mtype.stdout.read(4096)
    with open(drive, "r+b") as file, mmap.mmap(file.fileno(), 0) as content:
        at = content.find(start) + offset
        content[at] ^= 1
        try:
            yield
        finally:
            content[at] ^= 1


def each_flipped_bit_in_the_root_is_refused_with_advice(town):
    laptop = town.laptop
    for offset in OFFSETS:
        with flipped_bit(laptop.drive, "root.squashfs", offset):
            laptop.switch_on()
            expect_in(laptop.shows(r".*(To switch off, press Enter|Language)")[0],
                      "drive is damaged", "use another drive")
            laptop.switch_off("")


def a_changed_kernel_is_refused(town):
    laptop = town.laptop
    with flipped_bit(laptop.drive, "vmlinuz", OFFSETS[0]):
        laptop.switch_on()
        wait_for("the refusal", lambda: b"has been changed" in read(laptop.path("firmware.log")),
                 PATIENCE_S)
        for key in "esc", "c", "e", "ret":
            laptop.press(key)
        expect(laptop.qemu.wait(PATIENCE_S), 0, "it switches off")
    log = read(laptop.path("firmware.log")).decode(errors="replace")
    expect(("signature" in log, "grub>" in log), (True, False), f"(the reason, a prompt) in {log}")


def a_legacy_bios_gets_a_sentence(town):
    """Reads the memory of the text screen, in which every second byte is a colour."""
    def screen():
        print('pmemsave 0xb8000 4000 "text"', file=qemu.stdin, flush=True)
        return read(path)[::2].decode("latin-1")
    write_file(path := town.laptop.path("text"), b"")
    with subprocess.Popen(
            f"""qemu-system-x86_64 -nodefaults -accel tcg -display none -device VGA -monitor stdio
            -device qemu-xhci -blockdev driver=file,node-name=boot,filename={town.laptop.drive}
            -device usb-storage,drive=boot,bootindex=0""".split(), cwd=town.laptop.folder,
            stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as qemu:
        try:
            wait_for("the sentence", lambda: "use another laptop" in screen(), PATIENCE_S, 1)
        finally:
            qemu.kill()


CASES = [a_legacy_bios_gets_a_sentence, each_flipped_bit_in_the_root_is_refused_with_advice,
         a_changed_kernel_is_refused]
