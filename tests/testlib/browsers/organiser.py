"""
organiser.py: an organiser who uses the console by keyboard, against a real server.

`look(state)` is called on every screen and dialog; each program decides what it checks there.
"""
import json
import os

from testlib import expect
from testlib.browsers.accessibility import AXE, WEB
from testlib.servers.server_harness import Server

KIM, REFUSED = "kim@example.org", "gone@example.org"


class Organiser:
    """`actions` counts the buttons pressed and the fields filled in.  `group` may be the Partners
    whose first server the organiser uses."""

    def __init__(self, folder, make_browser, group=None, server=None):
        self.server = group[0] if group else server or Server(folder, has_caddy=True)
        self.group = group or self.server
        self.server.mailbox.replies[REFUSED] = "550 5.1.1 no such user"
        self.group.start()
        try:
            self.browser = make_browser()
        except BaseException:
            self.group.stop()
            raise
        self.actions = 0

    def stop(self):
        self.browser.__exit__(None, None, None)
        self.group.stop()

    def look(self, state):
        """Runs axe-core on the page as it is."""
        if not self.in_page("'axe' in window"):
            with open(os.path.join(WEB, "node_modules/axe-core/axe.min.js"), encoding="utf-8") as f:
                self.browser.inject(f.read())
        expect(self.in_page(AXE), [], f"axe in {self.browser.name}, {state}")

    def in_page(self, script):
        return self.browser.in_page(script)

    def value(self, ident):
        return self.browser.run(f"document.getElementById('{ident}').value")

    def each(self, selector, key):
        return self.browser.run(
            f"[...document.querySelectorAll('{selector}')].map((e) => e.{key})")

    def focused(self):
        return self.browser.run("document.activeElement.id")

    def sees(self, text, selector="body"):
        self.browser.wait(f"!!document.querySelector('{selector}')?.innerText"
                          f".includes({json.dumps(text)})")

    def reach(self, ident):
        """Moves the focus with Tab, Shift+Tab, and within radio buttons the arrow keys. Tab enters
        a group of them only at the one that is checked."""
        self.browser.wait(f"document.getElementById('{ident}') !== null")
        for _ in range(150):
            is_there, is_radio, is_past = self.browser.run(f"""((to, at) => [to === at,
                to.type === 'radio' && at.name === to.name,
                !!((to.type === 'radio' && at.name !== to.name &&
                    [...document.getElementsByName(to.name)].find((one) => one.checked) || to)
                    .compareDocumentPosition(at) & 4)])(
                document.getElementById('{ident}'), document.activeElement)""")
            if is_there:
                return
            if is_radio:
                self.browser.key("ArrowUp" if is_past else "ArrowDown")
            else:
                self.browser.key("Tab", is_past)
        raise AssertionError(f"{self.browser.name}: the keyboard does not reach {ident}")

    def press(self, ident, screen=None):
        self.reach(ident)
        self.browser.key("Enter" if self.browser.run("!!document.activeElement.href") else " ")
        self.actions += 1
        if screen is not None:
            self.browser.until(screen)

    def fill(self, ident, text):
        self.reach(ident)
        self.browser.run("document.activeElement.select()")
        self.browser.type(text)
        self.actions += 1

    def select(self, ident, text):
        """Chooses a menu's entry by typing its beginning."""
        self.reach(ident)
        self.browser.spell(text.split()[0])
        self.browser.wait(f"document.getElementById('{ident}').selectedOptions[0].text"
                          f".startsWith({json.dumps(text)})")
        self.actions += 1

    def paste(self, ident, text):
        """Sends the event of a paste, because headless browsers share no clipboard."""
        self.reach(ident)
        self.in_page(f"""document.activeElement.dispatchEvent(Object.assign(
            new Event('paste', {{ bubbles: true, cancelable: true }}),
            {{ clipboardData: {{ getData: () => {json.dumps(text)} }} }}))""")
        self.actions += 1

    def open_dialog(self, ident, state):
        self.press(ident)
        self.browser.wait("document.querySelector('dialog[open]') !== null")
        self.look(state)

    def close_dialog(self, button="confirm"):
        self.press(button)
        self.browser.wait("document.querySelector('dialog') === null")
        self.browser.wait("document.activeElement !== document.body")

    def turn_to(self, page):
        """Opens one of the pages of a running election."""
        self.press(f"page-{page}")
        self.browser.wait(f"!!document.querySelector('#page-{page}[aria-current]')")

    def go(self, fragment, screen):
        self.browser.run(f"location.assign('{fragment}')")
        self.browser.until(screen)

    def log_in(self, screen=None, who=KIM):
        """From the login screen, through the mailbox."""
        mailbox = self.server.mailbox
        before = len(mailbox.texts(who, "#login="))
        self.browser.until("login")
        self.fill("f-address", who)
        self.press("confirm", "link-sent")
        self.look("link-sent")
        text = self.server.wait_for("the link", lambda: mailbox.texts(who, "#login=")[before:])[0]
        self.browser.load(next(word for word in text.split() if "#login=" in word), "link")
        self.follow_clock()
        self.look("link")
        self.press("confirm", screen)

    def follow_clock(self):
        self.in_page(f"!!(Date.now = () => new Date().getTime() + {1000 * self.server.shift})")

    def pass_minutes(self, minutes):
        self.group.pass_minutes(minutes)
        self.follow_clock()
