"""
A mock ESC/POS receipt printer on a pseudo-terminal or a local TCP port. It reports its paper
status, and keeps its printouts as images. MODELS has the ways in which real printers differ.
"""
import os
import select
import socket
import struct
import threading
import time
import tty
import zlib

from testlib import qr, write_file

DLE, ENQ, EOT, ESC, GS = 0x10, 0x05, 0x04, 0x1b, 0x1d
CLEAR = bytes([DLE, 0x14, 8, 1, 3, 20, 1, 6, 2, 8])   # DLE DC4 8 empties the buffers
FIXED = 0x12                     # the bits that every answer to DLE EOT has
# The status bits in the replies to DLE EOT 2, 3 and 4, for each paper state.
STATUS_BITS = {"good": {}, "low": {4: 0x0c}, "empty": {2: 0x20, 4: 0x6c}, "open": {2: 0x04},
               "jam": {2: 0x40, 3: 0x08}, "mended": {2: 0x40, 3: 0x08}, "stalled": {}}
# Automatic Status Back, for each paper state.
REPORTS = {"good": "10000000", "low": "10000300", "empty": "18000f00", "open": "38000000",
           "jam": "18080000", "mended": "18080000", "stalled": ""}
XON, XOFF = b"\x11", b"\x13"
FULL, PARTIAL = 65, 66           # the cuts of GS V
MODELS = {
    "576 dots": {},
    "512 dots": {"dots": 512},
    "384 dots": {"dots": 384},
    "no cutter": {"dots": 384, "cuts": {}},
    "partial cut": {"dots": 512, "cuts": {FULL: PARTIAL, PARTIAL: PARTIAL}},
    "ignores the full cut": {"dots": 512, "cuts": {PARTIAL: PARTIAL}},
    "no replies": {"replies": False},
    "unasked replies": {"chatters": True},
    "busy while stopped": {"is_busy": True},
}


class Printer:
    """`device` is its address, and `papers` has an image of each slip that was cut, even partly.
    `is_apart` says whether the last one was cut right through. `commands` has the bytes that
    printed each, without the real-time commands.

    `cuts` maps the cut that is asked for to the one that is made. A printer that `chatters` sends
    flow control and a status report before each reply. One that `is_busy` takes no data while it
    has stopped."""

    def __init__(self, behind_a_port=False, dots=576, cuts=None, replies=True, chatters=False,
                 is_busy=False):
        self.dots, self.replies, self.chatters, self.is_busy = dots, replies, chatters, is_busy
        self.cuts = {FULL: FULL, PARTIAL: PARTIAL} if cuts is None else cuts
        self.is_apart = False
        self.sent_dots = None        # the width of the last image
        self.reports = chatters      # Automatic Status Back is on
        if behind_a_port:
            self.held = socket.create_server(("127.0.0.1", 0))
            self.device = f"tcp:127.0.0.1:{self.held.getsockname()[1]}"
            self.master = None
        else:
            self.master, self.held = os.openpty()   # kept open, to avoid a hangup
            tty.setraw(self.master)
            self.device = os.ttyname(self.held)
        self.state = "good"
        self.rows_left = None        # until the paper ends
        self.is_slow = False         # it finishes just before it answers the next status request
        self.late_reply = b""
        self.rows = []
        self.papers = []
        self.commands = []
        self.executed = b""          # since the last cut
        self.stops_as = "empty"      # its state when rows_left runs out
        self.commands_in_image = 0       # real-time commands found inside image data
        self.buffer = bytearray()
        self.lock = threading.Lock()
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def run(self):
        if self.master is None:
            self.held.settimeout(30)
            caller, _ = self.held.accept()
            self.master = caller.detach()
        while True:
            while self.is_busy and self.state not in ("good", "low"):
                time.sleep(0.02)
            try:
                data = os.read(self.master, 4096)
            except OSError:
                return
            if not data:
                return
            with self.lock:
                self.buffer += data
                self.execute_real_time()
                while self.state in ("good", "low") and self.execute():
                    pass

    def reply(self, data):
        if self.chatters:
            report = bytes.fromhex(REPORTS[self.state])
            data = report[:2] + XOFF + report[2:] + XON + data
        if self.replies:
            os.write(self.master, data)

    def change_to(self, state):
        was, self.state = self.state, state
        if self.reports and state != was:
            self.reply(bytes.fromhex(REPORTS[state]))

    def set(self, state, rows_left=None, stops_as="empty"):
        with self.lock:
            self.rows_left, self.stops_as = rows_left, stops_as
            self.change_to(state)
            while state in ("good", "low") and self.execute():   # resume the buffered commands
                pass

    def switch_off_and_on(self):
        """Loses whatever it has not printed."""
        while select.select([self.master], [], [], 0.1)[0]:   # until `run` has read it all
            pass
        with self.lock:
            self.buffer.clear()
            self.state, self.rows_left, self.reports = "good", None, self.chatters

    def execute_real_time(self):
        """Handles the real-time commands, wherever they occur in the input."""
        if CLEAR in self.buffer:
            del self.buffer[:self.buffer.rindex(CLEAR) + len(CLEAR)]
            self.reply(b"\x37\x25\0")
        at = 0
        while (at := self.buffer.find(DLE, at)) >= 0 and at + 2 < len(self.buffer):
            kind, what = self.buffer[at + 1], self.buffer[at + 2]
            if kind == EOT and 1 <= what <= 4:
                status = FIXED | STATUS_BITS[self.state].get(what, 0)
                self.reply(self.late_reply + bytes([status]))
                self.late_reply = b""
            elif kind == ENQ and what == 2:
                self.change_to("good" if self.state == "mended" else self.state)
            else:
                at += 1
                continue
            self.commands_in_image += self.is_inside(at)
            del self.buffer[at:at + 3]

    def is_inside(self, at):
        """Is this byte part of the image data of the first buffered command?"""
        head = self.buffer[:8]
        return head[:3] == bytes([GS, 0x76, 0x30]) and 8 <= at < 8 + head[4] * head[6]

    def execute(self):
        """Executes the first buffered command. Returns False if it is incomplete."""
        b = self.buffer
        if b[:2] == bytes([ESC, 0x40]):
            self.take(2)
        elif b[:2] == bytes([GS, 0x61]) and len(b) >= 3:
            self.reports = b[2] != 0
            self.take(3)
        elif b[:3] == bytes([GS, 0x76, 0x30]):
            if len(b) < 8 or len(b) < 8 + (size := (b[4] + 256 * b[5]) * (b[6] + 256 * b[7])):
                return False
            stride = b[4] + 256 * b[5]
            self.sent_dots = 8 * stride
            for at in range(8, 8 + size, stride):
                self.rows.append(bytes(b[at:at + min(stride, self.dots // 8)]))
            self.take(8 + size)
            if self.rows_left is not None:
                self.rows_left -= size // stride
                if self.rows_left <= 0:
                    self.change_to(self.stops_as)
        elif b[:2] == bytes([GS, 0x56]) and len(b) >= 4:
            cut = self.cuts.get(b[2])
            self.take(4)
            if cut is not None:
                self.cut_off(cut)
        elif b[:2] == bytes([GS, 0x72]) and len(b) >= 3:
            del b[:3]
            if self.is_slow:
                self.late_reply = b"\0"
            else:
                self.reply(b"\0")
        elif CLEAR.startswith(b):    # nothing, or the rest of it is on its way
            return False
        elif b[0] == 0:
            del b[:1]
        else:
            assert len(b) < 4, f"no command of ESC/POS: {bytes(b[:16])!r}"
            return False
        return True

    def cut_off(self, cut):
        self.commands.append(self.executed)
        self.executed = b""
        self.is_apart = cut == FULL
        self.papers.append(self.picture())
        self.rows = []

    def tear_off(self):
        """Takes what was printed last, whether or not it was cut."""
        with self.lock:
            piece = self.picture() if self.rows else self.papers.pop()
            self.rows = []
        return piece

    def take(self, count):
        self.executed += self.buffer[:count]
        del self.buffer[:count]

    def picture(self):
        """The paper printed since the last cut, as a PNG."""
        return png(self.rows)


def png(rows):
    """Encodes rows of pixels (1 is black) as a 1-bit PNG."""
    def chunk(kind, data):
        return struct.pack(">I", len(data)) + kind + data + \
            struct.pack(">I", zlib.crc32(kind + data))

    light = bytes(range(255, -1, -1))
    return b"\x89PNG\r\n\x1a\n" + \
        chunk(b"IHDR", struct.pack(">IIBBBBB", 8 * len(rows[0]), len(rows), 1, 0, 0, 0, 0)) + \
        chunk(b"IDAT", zlib.compress(b"".join(b"\0" + row.translate(light) for row in rows))) + \
        chunk(b"IEND", b"")


def codes(picture, path):
    """Scans the QR codes in an image with an independent decoder."""
    write_file(path, picture)
    return qr.scan(path)
