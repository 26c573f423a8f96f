"""
scrutineer.py: a scrutineer who uses scrutineer.html from a disk, and knows only what it shows.
SCREENS=FOLDER saves pictures of the page and its printed report.
"""
import base64
import json
import os
import re
import urllib.parse

from testlib import BUILD, ROOT, expect, read_text, write_file
from testlib.browsers.accessibility import AXE, speak
from testlib.browsers.phones import ChromiumPhone

PAGE = os.path.abspath(os.path.join(BUILD, "scrutineer", "scrutineer.html"))


class Scrutineer(ChromiumPhone):
    flags = ["--proxy-bypass-list=<-loopback>"]   # the proxy sees every request

    def return_to_page(self):
        self.display(1000, "light")
        self.wait("!(document.querySelector('main')?.dataset.unsaved > 0)")
        self.leave()
        self.visit("file://" + PAGE)
        self.wait("document.getElementById('fingerprint') !== null")

    def put(self, ident, value):
        """Pastes into a field, or chooses from a menu."""
        self.run(f"""((field) => {{ field.value = {json.dumps(value)};
            for (const kind of ['input', 'change']) field.dispatchEvent(new Event(kind));
            }})(document.getElementById('{ident}'))""")

    def choose(self, selector, paths):
        self.run(f"document.querySelector('{selector}').value = ''")   # as a click does
        super().choose(selector, paths)

    def sees(self, step, text):
        self.wait(f"document.getElementById('step-{step}').textContent"
                  f".includes({json.dumps(text)})")

    def each(self, selector, script):
        return self.run(f"[...document.querySelectorAll('{selector}')].map((e) => {script})")

    def add_files(self, archive, lists):
        self.choose("#archive", [archive])
        self.choose("#lists", lists)
        self.sees("differences", "Voters found in your register")

    def differences(self):
        """The lines under each heading."""
        return dict(self.each("#step-differences details", """[e.firstChild.textContent,
            [...e.querySelectorAll('li')].map((line) => line.textContent)]"""))

    def send_mails(self, step):
        """Returns the text that each address gets, and ticks everything off."""
        inboxes = {}
        for text, links in self.each(f"#step-{step} details", """[e.querySelector('pre')
                .textContent, [...e.querySelectorAll('a')].map((a) => a.href)]"""):
            for link in links:
                parts = urllib.parse.urlsplit(link)
                fields = urllib.parse.parse_qs(parts.query)
                to = fields["bcc"][0].split(",")
                expect((parts.path, sorted(fields), len(to) <= 50, len(link) < 2000),
                       ("", ["bcc", "subject"], True, True), "a mail with hidden recipients")
                expect(inboxes.keys() & to, set(), "addresses that get two mails")
                inboxes.update(dict.fromkeys(to, text))
        for ident in self.each(f"#step-{step} [type=checkbox]", "e.id"):
            self.run(f"document.getElementById('{ident}').click()")
        return inboxes

    def draw(self, size):
        self.put("size", str(size))
        self.run("document.getElementById('draw').click()")

    def asked(self):
        """The menu for each member's answer, by the member's description."""
        return dict(self.each("#step-sample .reply label", "[e.textContent, e.htmlFor]"))

    def record_reply(self, words, answer):
        self.put("search", words)
        self.put(next(menu for who, menu in self.asked().items() if words in who), answer)
        self.put("search", "")

    def report(self):
        sheets = self.sheets()
        expect(len(sheets), 1, "the report's sheets")
        return sheets[0]

    def limit(self):
        return tuple(map(int, re.findall(r"\d+", self.text("#limit"))))

    def look(self, name):
        """Checks accessibility on a phone, and that the report is one sheet in every language."""
        self.inject(read_text(ROOT, "voter-client/web/node_modules/axe-core/axe.min.js"))
        for language in "de", "es", "fr", "en":
            speak(self, language)
            self.each("details:first-of-type", "e.open = true")
            self.report()
            self.display(320, "dark")
            expect(self.run("document.documentElement.scrollWidth <= innerWidth"), True,
                   f"fits a phone in {language}")
            self.save_pictures(f"{name}-{language}")
        expect(self.run(AXE), [], "axe")
        expect(self.proxy.asked_by_pages(), [], "the page's requests")

    def save_pictures(self, name):
        if "SCREENS" not in os.environ:
            return
        stem = os.path.join(os.environ["SCREENS"], f"scrutineer-{name}")
        pdf = self.say("Page.printToPDF", preferCSSPageSize=True)["data"]
        write_file(f"{stem}.pdf", base64.b64decode(pdf))
        for width in 390, 1000:
            self.display(width, "light")
            self.display(width, "light", self.run("document.body.scrollHeight"))
            write_file(f"{stem}-{width}.png", self.picture())
