"""trustee_browsers.py: a trustee at trustee.html, in Chromium or Firefox, using the keyboard."""
import base64
import glob
import json
import os

from testlib import polling, wait_for, write_file
from testlib.browsers.phones import SCREEN, ChromiumPhone, FirefoxPhone
from testlib.browsers.trustee_stage import PATIENCE


class Trustee:
    """With PICTURES=FOLDER, look() saves screenshots there."""
    key_file = words = None

    def until(self, screen):
        def describe():
            shown = self.run("document.querySelector('main').textContent")
            return f"{screen}: {self.name} shows {shown}"

        for _ in polling(describe, PATIENCE, 0.05):
            if (now := self.run(SCREEN)) == screen:
                return
            assert now != "stop", f"stopped before {describe()}"

    def look(self, name):
        if folder := os.environ.get("PICTURES"):
            write_file(os.path.join(folder, f"{self.name}-{name}.png"), self.whole_picture())

    def save_key(self, folder):
        self.save_downloads(folder)
        self.activate("save")
        self.key_file = wait_for("the key file", lambda: [
            f for f in glob.glob(f"{folder}/*.key") if os.path.getsize(f) > 0], PATIENCE)[0]

    def make_key(self, link, folder):
        self.load(link)
        self.look("welcome")
        self.activate("new", "key")
        self.words = " ".join(self.text("#words").split())
        self.save_key(folder)
        self.look("key")
        self.activate("next", "unlock")

    def unlock(self, words=None):
        self.choose("#file", [self.key_file])
        self.enter("typed", words or self.words)

    def come_back(self, link):
        self.load(link, "unlock")
        self.unlock()

    def enter_text(self, ident, text):
        """Inserts the whole text at once, as pasting does."""
        self.reach(ident)
        self.run(f"document.activeElement.value = {json.dumps(text)}")

    def paste(self, lines, button):
        self.enter_text("pasted", "\n".join(lines))
        self.activate(button)

    def stop_reason(self):
        self.until("stop")
        return self.run("document.getElementById('reason').dataset.reason")


class ChromiumTrustee(Trustee, ChromiumPhone):
    def save_downloads(self, folder):
        self.say("Browser.setDownloadBehavior", behavior="allow", downloadPath=folder)

    def clear_storage(self, origin):
        self.leave()
        self.say("Storage.clearDataForOrigin", origin=origin, storageTypes="all")

    def whole_picture(self):
        shot = self.say("Page.captureScreenshot", captureBeyondViewport=True)
        return base64.b64decode(shot["data"])


class FirefoxTrustee(Trustee, FirefoxPhone):
    def save_downloads(self, folder):
        self.in_chrome(f"""Services.prefs.setIntPref('browser.download.folderList', 2);
            Services.prefs.setStringPref('browser.download.dir', {folder!r});
            Services.prefs.setBoolPref('browser.download.alwaysOpenPanel', false);""")

    def whole_picture(self):
        return base64.b64decode(self.say("WebDriver:TakeScreenshot", full=True)["value"])
