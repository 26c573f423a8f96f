"""phone_trustees.py: a meeting's trustee at trustee.html, in Chromium."""
import base64
import tempfile

from testlib.browsers.trustee_browsers import ChromiumTrustee

STORED_KEY = """new Promise((resolve) => {
  const request = indexedDB.open('kalpis-trustee');
  request.onsuccess = () => {
    const table = request.result.transaction('markers').objectStore('markers');
    const link = new URLSearchParams(location.hash.slice(1));
    const place = `key ${link.get('server') ?? location.origin} ${link.get('token')}`;
    table.get(place).onsuccess = (e) => resolve(e.target.result);
  };
})"""
COUNT_WAKE_LOCKS = """{
  const request = window.WakeLock?.prototype.request;
  window.wakeLocks = 0;
  if (request) WakeLock.prototype.request = function (type) {
    window.wakeLocks += type === 'screen';
    return request.call(this, type);
  };
}"""


class TrusteePhone(ChromiumTrustee):
    link = None

    def __init__(self, authority):
        super().__init__(authority)
        self.say("Page.enable")
        self.say("Page.addScriptToEvaluateOnNewDocument", source=COUNT_WAKE_LOCKS)

    def whole_picture(self):
        return base64.b64decode(self.say("Page.captureScreenshot")["data"])

    def join(self, link):
        self.link = link
        self.load(link, "join")
        self.look("join")
        self.activate("new", "words")
        self.words = " ".join(self.text("#words").split())
        self.save_key(tempfile.mkdtemp(dir=self.folder))
        self.look("words")
        self.activate("next", "type words")
        self.look("type-words")
        self.enter("typed", self.words)

    def scan_again(self):
        self.load(self.link, "type words")
        self.enter("typed", self.words)

    def recover_key(self):
        """Restores the key after the browser has cleared the page's storage."""
        self.clear_storage("/".join(self.link.split("/")[:3]))
        self.load(self.link, "key file")
        self.look("key-file")
        self.unlock()

    def shows(self, text):
        self.wait(f"document.querySelector('main').innerText.includes({text!r})")

    def sealed_key(self):
        return bytes.fromhex(self.run(STORED_KEY))


def compare(phones, screen):
    """The trustees hold their phones side by side, and tap."""
    for phone in phones:
        phone.until(screen)
    digits = {"".join(phone.text("#digits").split()) for phone in phones}
    assert len(digits) == 1 and len(digits.pop()) == 64, digits
    phones[0].look(screen.replace(" ", "-"))
    for phone in phones:
        phone.activate("same")
