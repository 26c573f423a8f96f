"""trustee_rehearsal.py: `kalpis online --rehearse` at a terminal, as its user sees it."""
import contextlib
import html
import os
import pty
import re
import subprocess
import threading
import urllib.request

from testlib import polling
from testlib.browsers.trustee_stage import BUILD, PATIENCE


class Rehearsal:
    def __init__(self, folder, program, *options):
        self.folder, self.printed = folder, b""
        self.keyboard, terminal = pty.openpty()
        self.process = subprocess.Popen(
            [os.path.join(BUILD, program), "online", "--rehearse", *options], stdin=terminal,
            stdout=terminal, stderr=terminal, env={**os.environ, "LC_ALL": "C.UTF-8"})
        os.close(terminal)
        threading.Thread(target=self.read, daemon=True).start()

    def read(self):
        with contextlib.suppress(OSError):   # the program has ended
            while more := os.read(self.keyboard, 4096):
                self.printed += more

    def stop(self):
        self.process.terminate()
        self.process.wait(PATIENCE)

    def wait_for(self, what, find):
        for _ in polling(lambda: f"{what}:\n{self.printed.decode()}", PATIENCE, 0.2):
            assert self.process.poll() is None, f"it ended before {what}:\n{self.printed.decode()}"
            if found := find():
                return found

    def says(self, pattern):
        return self.wait_for(pattern, lambda: re.search(
            pattern, " ".join(self.printed.decode(errors="replace").split())))

    def in_mailbox(self, pattern):
        def find():
            try:
                with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                        self.says(r"Open your mailbox.*?(http://\S+\.html)")[1]) as page:
                    return re.search(pattern, html.unescape(page.read().decode()), re.S)
            except OSError:
                return None
        return self.wait_for(pattern, find)[0]

    def press_enter(self):
        os.write(self.keyboard, b"\n")
