"""watching.py: an observer who runs `kalpis watch` without a terminal, and a mock gateway."""
import hashlib
import http.server
import json
import os
import re
import subprocess
import tempfile
import threading

from testlib import PROGRAMS, expect, read_text, wait_for

KALPIS = os.path.join(PROGRAMS, "kalpis")


class Watch:
    def __init__(self, election, *options):
        self.folder = tempfile.TemporaryDirectory()
        with open(f"{self.folder.name}/lines", "wb") as lines:
            self.process = subprocess.Popen(
                [KALPIS, "watch", election, "-i", "1", *options], stdin=subprocess.DEVNULL,
                stdout=lines, stderr=lines, env={"TMPDIR": self.folder.name, "LC_ALL": "C.UTF-8"})

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.stop()
        self.folder.cleanup()

    def text(self):
        return read_text(self.folder.name, "lines")

    def sees(self, pattern):
        wait_for(lambda: f"{pattern!r} in\n{self.text()}",
                 lambda: self.process.poll() is not None or re.search(pattern, self.text()))
        assert (found := re.search(pattern, self.text())), f"no {pattern!r} in\n{self.text()}"
        return found

    def stop(self):
        self.process.terminate()
        return self.process.wait(60)

    def check_blocks(self, archive):
        """Every block that was shown must be in this archive."""
        listing = subprocess.run([KALPIS, "chain", archive, "--json"], stdout=subprocess.PIPE,
                                 check=False).stdout
        true = {(str(b["height"]), b["hash"][:12]) for b in json.loads(listing)["blocks"]}
        shown = set(re.findall(r"^Block (\d+)  (\w+)", self.text(), re.M))
        expect((bool(shown), shown - true), (True, set()), "blocks that are not in the archive")


class Publisher(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        if (chain := self.server.chain) is None:
            self.wfile.write(b"HTTP/1.0 503 Unavailable\r\n\r\n")
        else:
            body = chain if self.path == "/chain" else hashlib.sha256(chain).digest()
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + body)


class MockGateway(http.server.ThreadingHTTPServer):
    """Publishes the bytes of `chain`; with None, it is down."""
    def __init__(self, chain):
        super().__init__(("127.0.0.1", 0), Publisher)
        self.chain, self.origin = chain, f"http://127.0.0.1:{self.server_port}"
        threading.Thread(target=self.serve_forever, daemon=True).start()
