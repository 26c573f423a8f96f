"""
drive.py: a simulated drive, whose syncs are counted and take as long as the test says
(tests/e2e/late/drive.c).
"""
import ctypes
import mmap
import time

from testlib import BUILD, write_file

LIBRARY = f"{BUILD}/tests/e2e/drive.so"


class Shared(ctypes.Structure):
    _fields_ = [("delay_ns", ctypes.c_int64), ("busy_until_ns", ctypes.c_int64),
                ("syncs", ctypes.c_int64), ("is_watched", ctypes.c_int64),
                ("request", ctypes.c_uint64 * 16)]


class Drive:
    """Programs that are started with `env` share it. `path` is a new file for its state."""

    def __init__(self, path):
        write_file(path, bytes(ctypes.sizeof(Shared)))
        with open(path, "r+b") as file:
            self.shared = Shared.from_buffer(mmap.mmap(file.fileno(), 0))
        self.env = {"LD_PRELOAD": LIBRARY, "TEST_DRIVE": path}

    def set_delay(self, ms):
        """Takes effect at once, also in running programs."""
        self.shared.delay_ns = int(ms * 1e6)

    def syncs(self):
        return self.shared.syncs

    def idle_s(self):
        """The time since the last sync ended; negative while syncs are queued."""
        return time.monotonic() - self.shared.busy_until_ns / 1e9
