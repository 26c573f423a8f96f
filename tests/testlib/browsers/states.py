"""
states.py: leads a browser through every state of the voting page.  look(name) is called in each.
"""
import time

from testlib import expect
from testlib.browsers.vote_election import CONTESTS, EVERY_KIND, LATE_NAME, MARKUP, STYLES

SHORT = STYLES["short"]
CHAIR = {"chair": {"o0": 1}}


def shows(phone, *texts):
    whole = " ".join(phone.text().split())
    for text in texts:
        expect(text in whole, True, f"{phone.name} shows {text!r} in {whole!r}")


def mistyped(code, at):
    return code[:at] + ("2" if code[at] == "3" else "3") + code[at + 1:]


def phase(club, polls, minutes_left=None):   # polls: 0 open, 1 not yet, 2 closed, 3 cancelled
    real = club.gateways[0].request("/phase")[1]
    now = int.from_bytes(real[33:37], "big")
    closes = 0 if minutes_left is None else now + minutes_left
    return {"/phase": (200, real[:32] + bytes([polls]) + real[33:37] + closes.to_bytes(4, "big"))}


def vote_on_every_kind(club, phone, look):
    """Returns the card's code and a check code."""
    code = club.card("all")
    wanted = {"chair": [LATE_NAME], "board": ["Withdrawn: He moved away.", "2 of 2 chosen"],
              "projects": [MARKUP, "32,000 EUR", "Read more at example.org"],
              "delegates": ["Racing crews", "11 points are left"]}

    def check_and_look(state):
        shows(phone, *wanted.get(state, []))
        look(state)
    with club.rules(phase(club, 0, 300)):
        phone.fill(club.gateways[0].link(code), CONTESTS, EVERY_KIND, check_and_look)
    phone.activate("change-1", "question")
    phone.activate("option-1")
    shows(phone, "You can choose at most 2.")
    look("too-many")
    phone.activate("next", "review")
    reviewed = phone.run("[...document.querySelectorAll('.item div')].map((e) => e.innerText)")
    openings = len(club.requests("/opening"))
    phone.activate("cast", "voted")
    club.expect_vote(EVERY_KIND)
    look("voted")
    expect(len(club.requests("/opening")), openings, "openings sent unasked")
    phone.activate("offer", "check code")
    look("check-code")
    club.secrets.append(phone.text("#code"))
    return code, club.secrets[-1], reviewed


def open_on_second_device(club, phone, look, code, check_code, reviewed):
    phone.load(club.gateways[1].link(code))
    phone.activate("start", "used")
    look("used")
    phone.activate("other", "other number")
    look("other-number")
    phone.activate("back", "used")
    phone.activate("same", "same number")
    phone.enter("typed", mistyped(check_code, 2))
    phone.wait("document.querySelector('#error') !== null")
    shows(phone, "Character 3 looks wrong.")
    look("check-code-mistyped")
    with club.rules({"/check": (404, b"not-found")}):
        phone.enter("typed", check_code)
        phone.until("unknown check code")
    look("check-failed")
    phone.activate("back", "same number")
    phone.activate("back", "used")
    phone.activate("not-mine", "not mine")
    look("not-mine")
    phone.activate("back", "used")
    phone.activate("same", "same number")
    phone.enter("typed", check_code)
    phone.until("checked")
    expect(phone.run("[...document.querySelectorAll('.item div')].map((e) => e.innerText)"),
           reviewed, "the opened ballot")
    look("checked")
    phone.activate("finish", "finished")
    look("finished")


def troubles_before_voting(club, phone, look):
    g, code = club.gateways[0], club.card()
    link = g.link(code)
    _, page, headers = g.request("/")
    policy = headers["Content-Security-Policy"].replace(" 'wasm-unsafe-eval'", "")
    no_wasm = (200, page, {"Content-Type": "text/html", "Content-Security-Policy": policy})
    other = g.request("/manifest")[1].replace(b"Ada", b"Eve")
    for screen, rules in (("early", phase(club, 1)), ("cancelled", phase(club, 3)),
                          ("unreachable", {"/phase": (503, b"again")}),
                          ("wrong election", {"/manifest": (200, other)}),
                          ("unsupported", {"/": no_wasm})):
        with club.rules(rules):
            phone.load(link, screen)
        look(screen.replace(" ", "-"))
    phone.load(link[:-5], "damaged link")
    look("damaged-link")
    phone.load(g.origin)
    look("code")
    phone.enter("typed", mistyped(code, 2))
    phone.wait("document.querySelector('#error') !== null")
    shows(phone, "Character 3 looks wrong.")
    look("code-mistyped")
    phone.enter("typed", "0123-4567-89AB-CDEF-GHJK-MN0J")
    phone.until("unknown card")
    shows(phone, "elections@example.org")
    look("unknown-card")
    with club.rules(phase(club, 0, 4)):
        phone.fill(link, SHORT, {"chair": {"blank": 1}})
    shows(phone, "Cast your vote now.", "Left blank")
    look("closing-soon")
    with club.rules(phase(club, 2)):
        phone.activate("cast", "closed")
        shows(phone, "Your choices were not sent.")
        look("closed-meanwhile")
        phone.load(link, "closed")
        look("closed")


def troubles_after_sending(club, phone, look):
    """A ballot is held back, the voter starts again, and the held ballot then arrives first."""
    g, code, held = club.gateways[0], club.card(), []

    def hold(_, ballot):
        held.append(ballot)
        return 202, b""
    phone.fill(g.link(code), SHORT, CHAIR)
    with club.rules({"/ballot": hold}):
        phone.activate("cast", "sending")
        look("sending")
        phone.until("unconfirmed")
        look("unconfirmed")
        for proxy in club.proxies:
            proxy.rules["/ballot"] = lambda *_: (409, b"proof")
        phone.until("refused")
        look("refused")
        phone.leave()
        time.sleep(0.5)   # let the previous page's requests finish
    with club.rules({"/voter": (200, b"\0\1\1" + bytes(range(32)))}):   # style 1, waiting
        phone.load(g.link(code))
        phone.activate("start", "pending")
        look("pending")
        phone.activate("again", "question")
    phone.answer(SHORT[0], {"o1": 1})
    phone.activate("next", "review")
    shows(phone, "This ballot is not sent yet")
    expect((len(set(held)), g.request("/ballot", held[0])[0]), (1, 202), "the held ballot")
    club.expect_vote(CHAIR)
    for gateway in club.gateways:   # until the ballot's credential has the state 2, "voted"
        gateway.wait_for("ballot", lambda: gateway.request("/voter", held[0][-128:-96])[1][2] == 2)
    phone.activate("cast", "earlier")
    look("earlier")
