"""
webkit.py: the voter of phones.py in WebKitGTK, the nearest engine to Safari that Debian has.
"""
import contextlib
import json
import os
import shutil
import signal
import socket
import subprocess
import urllib.request

from testlib import ROOT
from testlib.browsers.browser import Browser, Firefox
from testlib.browsers.phones import Voter, WebDriverKeys


class WebKitPhone(Voter, WebDriverKeys, Browser):
    """WebKitGTK's MiniBrowser by WebDriver, on a display of its own."""
    name = "webkit"

    def __init__(self):
        subprocess.run([os.path.join(ROOT, ".ci/deps.sh"), "install", "try"], check=True)
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        number, written = os.pipe()
        self.screen = subprocess.Popen(["Xvfb", "-displayfd", str(written), "-nolisten", "tcp"],
                                       pass_fds=[written], stderr=subprocess.DEVNULL)
        os.close(written)
        with os.fdopen(number) as f:
            env = os.environ | {"DISPLAY": f":{f.readline().strip()}", "NO_AT_BRIDGE": "1",
                                "WEBKIT_DISABLE_COMPOSITING_MODE": "1"}
        super().__init__(lambda _: [shutil.which("WebKitWebDriver"), f"--port={port}"], env=env,
                         start_new_session=True)
        Firefox.connect(port).close()
        self.url = f"http://127.0.0.1:{port}/session"
        proxy = f"127.0.0.1:{self.proxy.port}"
        self.url += "/" + self.post("", capabilities={"alwaysMatch": {"proxy": {
            "proxyType": "manual", "httpProxy": proxy, "sslProxy": proxy,
            "noProxy": ["127.0.0.1", "localhost"]}}})["sessionId"]

    def __exit__(self, *_):
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGTERM)
        super().__exit__()
        self.screen.terminate()
        self.screen.wait()

    def post(self, path, **body):
        request = urllib.request.Request(self.url + path, json.dumps(body).encode())
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as answer:
            return json.load(answer)["value"]

    def visit(self, url):
        self.post("/url", url=url)

    def run(self, script):
        return self.post("/execute/sync", script=f"return ({script})", args=[])

    def choose(self, selector, paths):
        found = self.post("/element", using="css selector", value=selector)
        self.post(f"/element/{next(iter(found.values()))}/value", text="\n".join(paths))

    def perform(self, actions):
        self.post("/actions", actions=actions)
