"""
phones.py: browsers with a phone's screen, and a voter who uses only the keyboard.

They reach loopback directly.  Any other request goes to browser.py's proxy, which refuses it.
"""
import base64
import hashlib
import subprocess

from testlib import read_text, wait_for
from testlib.browsers.browser import PREFS, Chromium, Firefox

WIDTH, HEIGHT = 390, 844
PATIENCE = 120   # seconds
# The DevTools protocol's key code and text, and WebDriver's character.
KEYS = {"Tab": (9, "", "\ue004"), "Enter": (13, "\r", "\ue007"), " ": (32, " ", " "),
        "ArrowUp": (38, "", "\ue013"), "ArrowDown": (40, "", "\ue015"),
        "Escape": (27, "", "\ue00c")}
SHIFT = "\ue008"
SCREEN = "document.querySelector('main')?.dataset.screen"


class Voter:
    """A mixin for a browser class that provides visit, run and key."""

    def wait(self, script):
        wait_for(lambda: f"{script}; {self.name} shows {self.text()}", lambda: self.run(script),
                 PATIENCE, 0.2)

    def until(self, screen):
        self.wait(f"{SCREEN} === '{screen}'")

    def text(self, selector="body"):
        return self.run(f"document.querySelector('{selector}').innerText")

    def leave(self):
        self.visit("about:blank")

    def load(self, link, screen="welcome"):
        self.leave()
        self.visit(link)
        self.until(screen)

    def reach(self, ident):
        """Moves the focus with Tab, Shift+Tab, and within radio buttons the arrow key."""
        for _ in range(100):
            way = self.run(f"""((to, at) => to === at ? 'here' :
                to.type === 'radio' && at.type === 'radio' ? 'down' :
                to.compareDocumentPosition(at) & 4 ? 'back' : 'on')(
                document.getElementById('{ident}'), document.activeElement)""")
            if way == "here":
                return
            self.key("ArrowDown" if way == "down" else "Tab", way == "back")
        raise AssertionError(f"{self.name}: the keyboard does not reach {ident}")

    def activate(self, ident, screen=None):
        self.reach(ident)
        self.key(" ")
        if screen is not None:
            self.until(screen)

    def enter(self, ident, text):
        self.reach(ident)
        self.run("document.activeElement.select()")
        self.type(text)
        self.key("Enter")

    def answer(self, contest, vote):
        if "blank" in vote:
            self.activate("blank")
        elif contest["type"] == "ranked" and not contest.get("equal"):
            best, second, *others = next(iter(vote)).replace("o", "").split(">")
            for ident in (f"add-{second}", f"add-{best}", f"up-{best}", f"remove-{second}",
                          f"add-{second}", *(f"add-{o}" for o in others)):
                self.activate(ident)
        else:
            for option, points in vote.items():
                if contest["type"] == "choose":
                    self.activate(f"option-{option[1:]}")
                elif points > 10:
                    self.enter(f"points-{option[1:]}", str(points))
                else:
                    for _ in range(points):
                        self.activate(f"more-{option[1:]}")

    def fill(self, link, contests, votes, look=lambda state: None):
        """Opens the link and fills in the ballot, up to the review screen."""
        self.load(link)
        look("welcome")
        self.mark(contests, votes, look)

    def mark(self, contests, votes, look=lambda state: None):
        self.activate("start", "question")
        for contest in contests:
            self.answer(contest, votes[contest["id"]])
            look(contest["id"])
            self.activate("next")
        self.until("review")
        look("review")


class ChromiumPhone(Voter, Chromium):
    flags = []

    def __init__(self, authority=None, host=None):
        """authority: the folder of a local certificate authority of Caddy, which it then trusts.
        host: a server in the test's own network, which it may reach besides loopback."""
        if authority is not None:
            key = subprocess.check_output(["openssl", "x509", "-pubkey", "-noout", "-in",
                                           f"{authority}/intermediate.crt"], text=True)
            pin = base64.b64encode(hashlib.sha256(base64.b64decode(key.split("-----")[2])).digest())
            self.flags = [f"--ignore-certificate-errors-spki-list={pin.decode()}"]
        if host is not None:
            self.flags = [*self.flags, f"--proxy-bypass-list={host}"]
        super().__init__()
        self.say("Emulation.setFocusEmulationEnabled", enabled=True)   # say: a DevTools command
        self.display(WIDTH, "light")

    def display(self, width, scheme, height=HEIGHT, scale=1):
        self.say("Emulation.setDeviceMetricsOverride", width=width, height=height,
                 deviceScaleFactor=scale, mobile=False)
        self.say("Emulation.setScrollbarsHidden", hidden=True)
        self.say("Emulation.setEmulatedMedia", features=[
            {"name": "prefers-color-scheme", "value": scheme.removeprefix("forced-")},
            {"name": "forced-colors", "value": "active" if "forced" in scheme else "none"}])

    def wait(self, script):
        """A navigation can interrupt the script."""
        try:
            super().wait(script)
        except RuntimeError as error:
            if "navigated or closed" not in str(error):
                raise
            super().wait(script)

    def navigate(self, method, **params):
        """Navigates, and confirms any prompt about leaving the page."""
        self.run("Event.prototype.preventDefault = () => {}; window.isOld = true")
        self.say(method, **params)
        self.wait("document.readyState === 'complete' && !window.isOld")

    def visit(self, url):
        self.navigate("Page.navigate", url=url)

    def reload(self):
        self.navigate("Page.reload")

    def inject(self, script):
        if not self.run("'axe' in window"):
            self.run(script + ";0")

    def in_page(self, script):
        return self.run(script)

    def key(self, key, is_shifted=False):
        code, text, _ = KEYS[key]
        for kind in ("keyDown", "keyUp"):
            self.say("Input.dispatchKeyEvent", type=kind, key=key, text=text,
                     windowsVirtualKeyCode=code, modifiers=8 * is_shifted)

    def spell(self, text):
        """Presses each character's key, whereas `type` inserts the whole text."""
        for character in text:
            for kind in ("keyDown", "keyUp"):
                self.say("Input.dispatchKeyEvent", type=kind, key=character, text=character)

    def tap(self, x, y, time):
        for kind in ("mousePressed", "mouseReleased"):
            self.say("Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1,
                     timestamp=time)

    def go_back(self):
        history = self.say("Page.getNavigationHistory")
        self.say("Page.navigateToHistoryEntry",
                 entryId=history["entries"][history["currentIndex"] - 1]["id"])

    def picture(self):
        return base64.b64decode(self.say("Page.captureScreenshot")["data"])


class WebDriverKeys:
    """A mixin for a browser class that provides perform."""

    def press_all(self, strokes):
        self.perform([{"type": "key", "id": "keyboard",
                       "actions": [{"type": kind, "value": key} for kind, key in strokes]}])

    def key(self, key, is_shifted=False):
        keys = [SHIFT] * is_shifted + [KEYS[key][2]]
        self.press_all([("keyDown", k) for k in keys] + [("keyUp", k) for k in reversed(keys)])

    def type(self, text):
        self.press_all([(kind, c) for c in text for kind in ("keyDown", "keyUp")])

    spell = type


class FirefoxPhone(Voter, WebDriverKeys, Firefox):
    flags = ["--remote-allow-system-access"]
    prefs = PREFS | {"network.proxy.allow_hijacking_localhost": False,
                     "dom.disable_beforeunload": True}

    def __init__(self, authority=None, host=None):
        if host is not None:
            self.prefs = self.prefs | {"network.proxy.no_proxies_on": host}
        super().__init__()
        self.display(WIDTH, "light")
        if authority is not None:
            self.trust(authority)

    def trust(self, authority):
        root = "".join(read_text(f"{authority}/root.crt").split("-----")[2].split())
        self.in_chrome("Cc['@mozilla.org/security/x509certdb;1'].getService(Ci.nsIX509CertDB)"
                       f".addCertFromBase64('{root}', 'C,,')")

    def in_chrome(self, script):
        self.say("Marionette:SetContext", value="chrome")
        try:
            return self.say("WebDriver:ExecuteScript", script=script, args=[])["value"]
        finally:
            self.say("Marionette:SetContext", value="content")

    def display(self, width, scheme):
        """A window cannot be this narrow, so the view inside it is resized."""
        self.in_chrome(f"""const view = gBrowser.selectedBrowser;
            view.style.cssText = 'width: {width}px; max-width: {width}px; min-height: {HEIGHT}px';
            view.browsingContext.prefersColorSchemeOverride = '{scheme}';""")
        self.wait(f"innerWidth === {width} && "
                  f"matchMedia('(prefers-color-scheme: {scheme})').matches")

    def visit(self, url):
        self.say("WebDriver:Navigate", url=url)

    def perform(self, actions):
        self.say("WebDriver:PerformActions", actions=actions)

    def go_back(self):
        self.say("WebDriver:Back")

    def reload(self):
        self.say("WebDriver:Refresh")

    def inject(self, script):
        if not self.in_page("'axe' in window"):
            self.say("WebDriver:ExecuteScript", script=script, args=[], sandbox=None)

    def in_page(self, script):
        """Runs a script with the page's own globals."""
        return self.say("WebDriver:ExecuteScript", script=f"return ({script})", args=[],
                        sandbox=None)["value"]
