"""
Drives headless Chromium and Firefox over their remote protocols. All their requests go through a
proxy on loopback, which records and refuses them.
"""
import base64
import contextlib
import json
import os
import re
import shutil
import socket
import subprocess
import sys
import tempfile
import threading

from testlib import EFFORT, read, wait_for

# Hosts that the browsers contact on their own.
VENDOR_HOSTS = re.compile(r"\b(google|googleapis|gvt1|mozilla|firefox)\.(com|org|net)\b")
PATIENCE = 600          # seconds; generous, for a busy machine
# The headless shell is the same engine without the desktop browser around it, and costs less.
SHELL = "/usr/lib/chromium/chromium-headless-shell"
CHROMIUM = SHELL if os.path.exists(SHELL) and not EFFORT else shutil.which("chromium")
QUIET = ["--headless", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-sync",
         "--disable-background-networking", "--disable-component-update", "--disable-default-apps",
         "--remote-debugging-pipe", "--disable-extensions", "--disable-breakpad",
         "--disable-component-extensions-with-background-pages",
         # Disables preloaded pages and spare processes, which cost more CPU time than the test.
         "--disable-features=Translate,OptimizationHints,MediaRouter,PreloadTopChromeWebUI,"
         "SpareRendererForSitePerProcess,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,"
         "WebUIReloadButton"]
if not EFFORT:   # without a GPU, each frame of a spinner is costly
    QUIET += ["--force-prefers-reduced-motion", "--disable-smooth-scrolling"]
# Without screenshots, pages need layout but no drawing.
if not EFFORT and os.path.basename(sys.argv[0]).startswith("test_") and "SCREENS" not in os.environ:
    QUIET += ["--disable-gl-drawing-for-tests", "--disable-threaded-animation",
              "--disable-threaded-compositing"]
# Adds to the result page's worker script, so that it ends after its last answer.  From outside, a
# busy worker cannot be stopped at once.
SKIP_RECHECK = """{
  const create = URL.createObjectURL, ending = `
    ;addEventListener('message', ({ data }) => {
      const post = postMessage, last = data?.files?.length === 2 ? 'compared' : 'report';
      self.postMessage = (message) => { post(message); if (message.kind === last) self.close(); };
    });`;
  URL.createObjectURL = (blob) => create(window.wantsRecheck || blob.type !== 'text/javascript' ?
    blob : new Blob([blob, ending], { type: blob.type }));
}"""
OFF = ["network.captive-portal-service.enabled", "network.connectivity-service.enabled",
       "app.update.enabled", "browser.safebrowsing.malware.enabled", "app.normandy.enabled",
       "browser.safebrowsing.phishing.enabled", "extensions.getAddons.cache.enabled",
       "datareporting.healthreport.uploadEnabled", "toolkit.telemetry.unified",
       "dom.push.connection.enabled", "extensions.update.enabled",
       "browser.newtabpage.activity-stream.feeds.topsites",
       "messaging-system.rsexperimentloader.enabled", "browser.shell.checkDefaultBrowser",
       "dom.ipc.processPrelaunch.enabled", "browser.newtab.preload", "browser.newtabpage.enabled",
       "browser.aboutwelcome.enabled"]
PREFS = {"network.proxy.type": 1, "network.proxy.no_proxies_on": "",
         "browser.region.network.url": "", "network.proxy.allow_hijacking_localhost": True,
         **dict.fromkeys(OFF, False)}


class Proxy:
    """Records the first line of every request, and refuses the request."""

    def __init__(self):
        self.heard = []
        self.socket = socket.create_server(("127.0.0.1", 0))
        self.port = self.socket.getsockname()[1]
        threading.Thread(target=self.listen, daemon=True).start()

    def listen(self):
        with contextlib.suppress(OSError):
            while True:
                asked, _ = self.socket.accept()
                asked.settimeout(5)
                with asked, contextlib.suppress(OSError):
                    self.heard.append(asked.recv(4096).split(b"\r\n")[0].decode("latin-1"))
                    asked.sendall(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n")

    def asked_by_pages(self):
        """The recorded requests, except the browser's own."""
        return [line for line in self.heard if not VENDOR_HOSTS.search(line)]

    def close(self):
        self.socket.close()


def renderers(folder):
    """The renderer processes of the Chromium with this profile folder. In the headless shell, only
    their ancestor has the folder on its command line."""
    commands, parents = {}, {}
    for pid in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):
            parents[pid] = read(f"/proc/{pid}/stat").rpartition(b")")[2].split()[1].decode()
            commands[pid] = os.fsdecode(read(f"/proc/{pid}/cmdline"))

    def uses_folder(pid):
        return pid in commands and (folder in commands[pid] or uses_folder(parents[pid]))
    found = [pid for pid in commands if "--type=renderer" in commands[pid] and uses_folder(pid)]
    assert found, "Chromium's renderers were not found"
    return found


class Browser:
    """open() takes a path, run() returns a script's value, say() sends a protocol command."""

    def __init__(self, command, **more):
        self.folder = tempfile.mkdtemp(prefix="browser")
        self.proxy = Proxy()
        quiet = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.DEVNULL)
        if self.name == "firefox":   # as root, it refuses a home that belongs to another user
            more["env"] = {**os.environ, "HOME": self.folder}
        self.process = subprocess.Popen(command(self), **quiet, **more)

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()
        self.proxy.close()
        shutil.rmtree(self.folder, ignore_errors=True)

    def wait(self, script):
        """Evaluates the script until its value is neither null nor false, and returns that."""
        return wait_for(script, lambda: self.run(script), PATIENCE)


class Chromium(Browser):
    """Controlled through the DevTools protocol, over a pipe."""
    name = "chromium"
    flags = ["--proxy-bypass-list=<-loopback>"]

    def __init__(self):
        (there, self.to), (self.back, here) = os.pipe(), os.pipe()
        root = ["--no-sandbox"] if os.geteuid() == 0 else []
        super().__init__(lambda b: [
            "bash", "-c", f'exec "$@" 3<&{there} 4>&{here}', "bash", CHROMIUM,
            *QUIET, *root, *b.flags, f"--proxy-server=127.0.0.1:{b.proxy.port}",
            f"--user-data-dir={b.folder}", "about:blank"], pass_fds=(there, here))
        os.close(there)
        os.close(here)
        self.number, self.rest, self.session = 0, b"", None
        page = next(t for t in self.say("Target.getTargets")["targetInfos"] if t["type"] == "page")
        self.session = self.say("Target.attachToTarget", targetId=page["targetId"],
                                flatten=True)["sessionId"]

    def say(self, method, **params):
        self.number += 1
        message = {"id": self.number, "method": method, "params": params}
        if self.session:
            message["sessionId"] = self.session
        os.write(self.to, json.dumps(message).encode() + b"\0")
        while True:
            while b"\0" not in self.rest:
                piece = os.read(self.back, 1 << 16)
                if not piece:
                    raise ConnectionError("chromium has gone")
                self.rest += piece
            output, self.rest = self.rest.split(b"\0", 1)
            answer = json.loads(output)
            if answer.get("id") == self.number:
                if "error" in answer:
                    raise RuntimeError(f"{method}: {answer['error']}")
                return answer["result"]

    def open(self, path):
        self.say("Page.navigate", url="file://" + path)
        self.wait("document.readyState === 'complete' && location.protocol === 'file:'")

    def run(self, script):
        parsed = self.say("Runtime.evaluate", expression=script, returnByValue=True,
                          awaitPromise=True)
        if "exceptionDetails" in parsed:
            raise RuntimeError(parsed["exceptionDetails"])
        return parsed["result"].get("value")

    def choose(self, selector, paths):
        """Selects files in a file input."""
        root = self.say("DOM.getDocument")["root"]["nodeId"]
        node = self.say("DOM.querySelector", nodeId=root, selector=selector)["nodeId"]
        self.say("DOM.setFileInputFiles", nodeId=node, files=paths)

    def look(self, width, scheme):
        """Sets the viewport's width in pixels, and the colour scheme ("light" or "dark")."""
        self.say("Emulation.setDeviceMetricsOverride", width=width, height=900,
                 deviceScaleFactor=1, mobile=False)
        self.say("Emulation.setEmulatedMedia",
                 features=[{"name": "prefers-color-scheme", "value": scheme}])

    def sheets(self):
        """Prints the page, and returns the text of each sheet."""
        pdf = base64.b64decode(self.say("Page.printToPDF", preferCSSPageSize=True)["data"])
        text = subprocess.run(["pdftotext", "-layout", "-", "-"], input=pdf, capture_output=True,
                              check=True).stdout.decode()
        return [" ".join(sheet.split()) for sheet in text.split("\f")[:-1]]

    def press(self, key):
        """Presses Tab or Enter."""
        code, text = {"Tab": (9, ""), "Enter": (13, "\r")}[key]
        for kind in ("keyDown", "keyUp"):
            self.say("Input.dispatchKeyEvent", type=kind, key=key, code=key, text=text,
                     windowsVirtualKeyCode=code)

    def type(self, text):
        self.say("Input.insertText", text=text)

    def tree(self):
        """The accessibility tree, as (role, name) of each node that has both."""
        nodes = self.say("Accessibility.getFullAXTree")["nodes"]
        output = ((n.get("role", {}).get("value"), n.get("name", {}).get("value")) for n in nodes
                  if not n["ignored"])
        return [(role, name) for role, name in output if role and name]

    def focused(self):
        """(role, name) of what has the focus."""
        element = self.say("Runtime.evaluate", expression="document.activeElement")["result"]
        nodes = self.say("Accessibility.getPartialAXTree", objectId=element["objectId"])["nodes"]
        return next((n["role"]["value"], n["name"]["value"]) for n in nodes if not n["ignored"]
                    and n["role"]["value"] != "RootWebArea"
                    and any(p["name"] == "focused" and p["value"]["value"]
                            for p in n.get("properties", ())))


class ResultReader(Chromium):
    """For result pages.  After its answer, such a page verifies a small archive again with its slow
    arithmetic.  At EFFORT=0 that is skipped, unless the test sets window.wantsRecheck, and one
    worker verifies all proofs."""

    def __init__(self):
        super().__init__()
        if not EFFORT:
            self.say("Emulation.setHardwareConcurrencyOverride", hardwareConcurrency=1)
            self.say("Page.enable")
            self.say("Page.addScriptToEvaluateOnNewDocument", source=SKIP_RECHECK)


class Firefox(Browser):
    """Controlled through Marionette, over a socket."""
    name = "firefox"
    flags, prefs = [], PREFS

    def __init__(self):
        with socket.create_server(("127.0.0.1", 0)) as free:
            port = free.getsockname()[1]
        super().__init__(lambda b: self.command(b, port))
        self.number, self.stream = 0, self.connect(port)
        self.read()
        self.say("WebDriver:NewSession", capabilities={})
        self.say("WebDriver:SetTimeouts", script=1000 * PATIENCE, pageLoad=1000 * PATIENCE)

    @staticmethod
    def command(b, port):
        prefs = b.prefs | {"marionette.port": port}
        for kind in ("network.proxy.http", "network.proxy.ssl"):
            prefs |= {kind: "127.0.0.1", f"{kind}_port": b.proxy.port}
        with open(os.path.join(b.folder, "user.js"), "w", encoding="utf-8") as f:
            f.writelines(f"user_pref({json.dumps(name)}, {json.dumps(value)});\n"
                         for name, value in prefs.items())
        program = shutil.which("firefox-esr") or shutil.which("firefox")
        assert program, "Firefox is not installed: neither firefox-esr nor firefox is on the PATH"
        return [program, "--headless", "--marionette", "--no-remote", *b.flags,
                "--profile", b.folder]

    @staticmethod
    def connect(port):
        return wait_for("Firefox", lambda: socket.create_connection(("127.0.0.1", port)), PATIENCE,
                        ignoring=[OSError]).makefile("rwb")

    def read(self):
        digits = b""
        while not digits.endswith(b":"):
            digits += self.stream.read(1)
        return json.loads(self.stream.read(int(digits[:-1])))

    def say(self, method, **params):
        self.number += 1
        message = json.dumps([0, self.number, method, params]).encode()
        self.stream.write(b"%d:%s" % (len(message), message))
        self.stream.flush()
        _, _, error, result = self.read()
        if error:
            raise RuntimeError(f"{method}: {error}")
        return result

    def open(self, path):
        self.say("WebDriver:Navigate", url="file://" + path)

    def run(self, script):
        return self.say("WebDriver:ExecuteScript", script=f"return ({script})", args=[])["value"]

    def choose(self, selector, paths):
        self.run(f"document.querySelector('{selector}').value = ''")      # or Firefox appends
        found = self.say("WebDriver:FindElement", using="css selector", value=selector)["value"]
        self.say("WebDriver:ElementSendKeys", id=next(iter(found.values())), text="\n".join(paths))
