"""
member_walk.py: what a member and a trustee see of an election with trustees, paper ballots, a held
result and a list of who voted.  Each step takes an Organiser with a ChromiumTrustee, and calls
o.look(name) on every screen and mail, and o.keep(name, pdf) on every PDF.
"""
import base64
import json
import pathlib
import re

from testlib import expect
from testlib.mail import html_of
from testlib.servers import coop
from testlib.servers import web_people
from testlib.servers.api_cases import has, in_days, wait_mail
from testlib.browsers.organiser import KIM
from testlib.servers.paper_cases import paper_of, pdf_text
from testlib.servers.server_elections import prepare

TITLE, ORGANISATION, BOARD = "Annual election", "Wendleford Makers' Association", "The board"
TRUSTEES = ("Ruth Adler", "Jun Sato", "Lea Brandt")
MESSAGE = "Dear member, please take five minutes to vote. Kim, Secretary"
INTRODUCTION = "Please vote for three board members, and on one change to our articles."
MOTION = "A general meeting is called on [deleted: twenty-one] [added: fourteen] days' notice."
MEMBERS = ("Member no,Name,Email,Address\nM-100,Harold Pike,,4 Canal Side\n" + "".join(
    f"M-{100 + i},{name},member{i}@example.org,\n"
    for i, name in enumerate(coop.names(11), 1))).encode()
WIDTH, HEIGHT = 375, 667


def scripted_trustees(o, e, name, numbers):
    s = o.server
    trustees = web_people.Election(e.get()["origin"], s.folder, s.env)
    s.wait_for("the gateway", trustees.state)
    for i in numbers:
        mail = wait_mail(s, f"{name}-key{i}@", "#token=")
        trustees.invite(web_people.TRUSTEE_LINK.search(mail)[2].encode())
    return trustees


def play(o, e, trustees, phase):
    def step():
        trustees.known = trustees.state()
        if trustees.known:
            trustees.play_trustees()
        return e.get()["phase"] == phase
    o.server.wait_for(phase, step)


def start(o, name, minimum):
    """o.decorate(election, draft) may add pictures."""
    s, e = o.server, o.kim.create()
    holders = [{"name": n, "address": f"{name}-key{i}@example.org"} for i, n in enumerate(TRUSTEES)]
    board, motion = coop.questions(True)
    draft = coop.draft(
        True, title=TITLE, organisation=ORGANISATION, message=MESSAGE, description=INTRODUCTION,
        questions=[board | {"text": BOARD, "method": "stv"}, motion | {"description": MOTION}],
        key={"holder": "people", "people": holders}, zone="Europe/London", closes=in_days(s, 6),
        paper={"until": in_days(s, 6.1), "address": "The office, 4 Mill Lane"}, voted_list=True,
        announce_by=in_days(s, 9), remind_non_voters=True, remind_with_link=True, minimum=minimum)
    o.decorate(e, draft)
    e.put("/draft", draft)
    e.put("/files/members", MEMBERS)
    e.put("/findings", {"rows": [{"rows": [2], "choice": "keep"}], "postal_accepted": [2]})
    e.order("start")
    return e


def look(o, name):
    o.look(name)
    o.browser.display(WIDTH, "light", HEIGHT)


def read_mail(o, name, to, words):
    """Shows the HTML part of the latest such mail, and returns its button's address."""
    wait_mail(o.server, to, words)
    o.mail = [m for m in o.server.mailbox.messages
              if to in m["To"] and words in m.get_content()][-1]
    html = html_of(o.mail)
    for part in o.mail.walk():
        if part["Content-ID"]:
            logo = base64.b64encode(part.get_payload(decode=True)).decode()
            html = html.replace(f"cid:{part['Content-ID'][1:-1]}", f"data:image/png;base64,{logo}")
    o.browser.leave()
    o.browser.run(f"document.write({json.dumps(html)}); document.close()")
    look(o, f"mail-{name}")
    return o.browser.run("document.links[0]?.href ?? ''")


def count_words(text):
    """Only the organiser's texts are left out.  Names, dates, links and codes count."""
    for own in MESSAGE, INTRODUCTION, TITLE, ORGANISATION, BOARD:
        text = text.replace(own, "")
    return sum(1 for word in text.split() if re.search(r"\w", word))


def in_view(o, selector, edge="innerHeight"):
    return o.browser.run(f"""[...document.querySelectorAll('{selector}')]
        .filter((e) => e.getBoundingClientRect().bottom <= {edge}).length""")


def above_the_buttons(o, selector):
    return in_view(o, selector,
                   "document.querySelector('.start, .foot').getBoundingClientRect().top")


def few_words_come_before_the_first_candidate(o):
    o.kim = o.server.login(KIM)
    o.e = start(o, "annual", 1)
    o.trustees = scripted_trustees(o, o.e, "annual", range(3))
    play(o, o.e, o.trustees, "open")
    o.closes = o.e.get()["closes"]
    link = read_mail(o, "invitation", "member1@", "voting code:")
    mail = o.browser.text()
    o.browser.load(link)
    look(o, "vote-start")
    expect((in_view(o, "#start"), above_the_buttons(o, "#holders")), (1, 1), "Start and the risk")
    seen = [mail, o.browser.text("main")]
    o.each(".fold summary", "click()")
    o.sees("will see who voted")
    look(o, "vote-start-unfolded")
    o.press("start", "question")
    look(o, "vote-ranking")
    seen.append(o.browser.text("main").split(o.browser.text(".name bdi"))[0])
    head, names = count_words(mail.split("Vote now")[0]) + 2, above_the_buttons(o, ".option")
    total = sum(map(count_words, seen)) + 2   # the language menu on both screens
    plain = total - count_words(mail) + count_words(o.mail.get_content())
    print(f"words to the button: {head}; to the first name: {total}, or {plain} with the text "
          f"part; candidates in view: {names}")
    expect((head <= 50, max(total, plain) <= 250, names >= 4), (True, True, True), seen)
    shown = [one for one in o.e.get()["draft"]["questions"][0]["options"] if one.get("picture")]
    expect(len(o.each("img.photo", "alt")), len(shown), "the photographs")


def a_member_votes_and_sees_finish(o):
    for option in 2, 0:
        o.press(f"add-{option}")
    look(o, "vote-ranked")
    o.press("next")
    o.press("option-0")
    expect(o.each("del", "childNodes[1].data"), ["twenty-one"], "the struck words")
    look(o, "vote-motion")
    o.press("next", "review")
    look(o, "vote-review")
    o.press("cast", "voted")
    look(o, "vote-voted")
    expect((in_view(o, "#finish"), above_the_buttons(o, ".fact")), (1, 1), "Finish and the number")


def a_weighted_voter_sees_their_weight(o):
    members = "Name,Email,Weight\n" + "".join(
        f"Owner {i},owner{i}@example.org,{3 if i % 2 else 1}\n" for i in range(20))
    e = prepare(o.kim, "Owners", members.encode())
    e.put("/findings", {"columns": {"weight": 2}})
    e.order("start")
    o.browser.load(re.search(r"http\S+/#\S+", wait_mail(o.server, "owner1@", "voting code:"))[0])
    o.press("start", "question")
    has(o.browser.text("#weight"), "Your voting weight is 3")
    look(o, "vote-weighted")


def the_postal_pack_is_complete(o):
    o.server.wait_for("the pack", lambda: o.e.order("letters", packs=True, status=0).status == 202)
    o.keep("postal-pack", o.e.get("/downloads/letters.pdf").body)
    letter, *_, ballot = pdf_text(o.e, "letters.pdf").split("\f")[:-1]
    has(letter, "Your member number: M-100")
    for rule in "There are 3 seats to fill.", "two thirds of the votes cast":
        has(ballot, rule)


def a_reminder_leads_non_voters_to_the_ballot_and_nobody_to_a_dead_link(o):
    """The address memberN is on line N + 1 of the list."""
    s = o.server
    wait_mail(s, "member9@", "voting code:")
    s.wait_for("the tellers", lambda: paper_of(o.e))
    o.e.order("check-in", members=[4])
    o.e.order("resend", member=3, now=True)
    s.wait_for("the correction",
               lambda: o.e.order("mistaken-check-in", member=4, status=0).status == 202)
    wait_mail(s, "member2@", "This is a new code")
    s.pass_minutes((o.e.get()["state"]["next_reminder"] - s.now()) / 60 + 2)
    expect(read_mail(o, "no-link", "member3@", "This reminder"), "", "the blocked member's link")
    o.browser.load(read_mail(o, "reminder", "member2@", "This reminder"))
    o.press("start", "question")
    wait_mail(s, "member9@", "This reminder")
    expect(s.mailbox.texts("member1@", "This reminder"), [], "reminders to the member who voted")


def kept_codes(server):
    return list(pathlib.Path(server.folder).rglob("reminder-codes/*"))


def the_trustees_mail_for_the_count_says_so_and_has_their_link(o):
    s = o.server
    first = read_mail(o, "trustee", "annual-key0@", "asks you to be")
    expect(len(kept_codes(s)), 11, "the kept codes")
    s.pass_minutes((o.closes - s.now()) / 60)

    def is_asked():
        s.pass_minutes(30)
        return s.mailbox.texts("annual-key0@", "Please count")
    s.wait_for("the request to count", is_asked)
    expect(read_mail(o, "count", "annual-key0@", "Please count"), first, "the link")
    has(o.mail["Subject"], "Please count the votes")
    expect(kept_codes(s), [], "the kept codes after the close")


def a_trustee_reads_the_ballot(o):
    e = start(o, "second", 10)
    trustees = scripted_trustees(o, e, "second", (0, 1))
    link = re.search(r"http\S+#token=\S+", wait_mail(o.server, "second-key2@", "#token="))[0]
    o.browser.look = lambda name: look(o, f"trustee-{name}")
    o.browser.make_key(link, o.server.path("downloads"))
    o.browser.unlock()
    play(o, e, trustees, "signing")
    o.browser.until("ballot")
    o.sees(coop.CANDIDATES[-1])
    look(o, "trustee-ballot")


STEPS = [few_words_come_before_the_first_candidate, a_member_votes_and_sees_finish,
         the_postal_pack_is_complete, a_trustee_reads_the_ballot,
         a_weighted_voter_sees_their_weight,
         a_reminder_leads_non_voters_to_the_ballot_and_nobody_to_a_dead_link,
         the_trustees_mail_for_the_count_says_so_and_has_their_link]
