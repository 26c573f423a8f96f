"""
accessibility.py: checks the state that the voting page is in.  SCREENS=FOLDER also saves pictures.
"""
import os

from testlib import ROOT, expect, read_text, write_file
from testlib.browsers.phones import WIDTH

WEB = f"{ROOT}/voter-client/web"
LANGUAGES = (("de", "es"), ("fr", "en"))
AXE = """axe.run(document, { resultTypes: ['violations'],
    rules: { 'target-size': { enabled: true } } })
    .then((r) => r.violations.map((v) => `${v.id}: ${v.nodes[0].html}`))"""
SMALL_TARGETS = """[...document.querySelectorAll('button, select, label.row, summary, a, #typed')]
    .filter((e) => Math.min(e.offsetWidth, e.offsetHeight) < 46).map((e) => e.outerHTML)"""
STORED = """Promise.all([indexedDB.databases(), caches.keys()]).then((all) =>
    [...all.flat(), ...Object.keys(localStorage), ...Object.keys(sessionStorage),
     document.cookie, location.hash, window.name].filter(Boolean))"""


def speak(phone, language):   # switches the page's language
    phone.run(f"""((menu) => {{ menu.value = '{language}'; menu.dispatchEvent(new Event('change'));
        }})(document.getElementById('language'))""")
    phone.wait(f"document.documentElement.lang === '{language}'")


def save_pictures(phone, state):
    for width in (320, 390, 1280):
        for scheme in ("light", "dark", *(["forced-dark"] if width == WIDTH else [])):
            phone.display(width, scheme)
            phone.run("scrollTo(0, 0)")
            name = f"{width}-{scheme}-{state}.png"
            write_file(os.path.join(os.environ["SCREENS"], name), phone.picture())


def auditor(phone, stored=()):
    """Checks a state in every language at 320 pixels.  Each language uses dark mode in one browser
    and light mode in the other.  stored: the keys that the page may have in browser storage."""
    schemes = ("dark", "light") if phone.name == "chromium" else ("light", "dark")
    axe = read_text(WEB, "node_modules/axe-core/axe.min.js")

    def look(state):
        phone.inject(axe)
        if "SCREENS" in os.environ and phone.name == "chromium":
            save_pictures(phone, state)
        for scheme, languages in zip(schemes, LANGUAGES):
            phone.display(320, scheme)
            for language in languages:
                speak(phone, language)
                where = f"{phone.name}, {state}, {language}, {scheme}"
                expect(phone.in_page(AXE), [], f"axe in {where}")
                expect(phone.run("document.documentElement.scrollWidth <= innerWidth"), True,
                       f"fits the width in {where}")
        expect(phone.run(SMALL_TARGETS), [], f"small targets in {state}")
        expect(set(phone.run(STORED)) - set(stored), set(), f"stored in {state}")
        phone.display(WIDTH, "light")
        phone.run("document.querySelector('h1').focus()")
    return look
