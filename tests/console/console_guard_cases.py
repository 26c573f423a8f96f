"""
console_guard_cases.py: the console loses no edit, hides no failure, and sends only what its screen
shows.  Each case begins at any screen after the login, and makes its own draft.
"""
import contextlib
import json

from testlib import expect
from testlib.browsers.organiser import KIM
from testlib.servers.api_cases import MOTION, draft, in_days, member_list, people
from testlib.servers.server_harness import Organiser as Client
from testlib.meetings.server_meetings import Meeting

# The page's requests to matching paths never end, or fail as they do without a network.
BREAK_FETCH = """((real) => !!(window.fetch = (url, how) => !url.includes('%s') ? real(url, how) :
    (window.fetch = real, %s)))(fetch.bind(window))"""
HANG, FAIL = "new Promise(() => null)", "Promise.reject(new TypeError())"


def kim(o):
    return Client(o.server, json.loads(o.browser.run("localStorage.token")), KIM)


def new_meeting(o):
    """The console would set these three itself, and so change the revision."""
    m = Meeting(kim(o), "Spring meeting", ["Ann Bo", "Cem Da", "Eva Fu"], sends_links=False,
                zone="Europe/Berlin", list_checks=2, counting_rules=8)
    m.api.order("agenda", text="Buy a boat?\n\nSell the van?\n")
    o.go(f"#/elections/{m.api.id}", "agenda")
    o.sees("Sell the van?")
    return m


@contextlib.contextmanager
def answering(o, answers):
    """The page gets these answers, by the end of the path, which saves holding an election."""
    o.in_page(f"""!!(window.realFetch = fetch.bind(window), window.fetch = async (url, how) =>
        ((answer) => answer ? Response.json(answer) : realFetch(url, how))(
            ({json.dumps(answers)})['/' + url.split('?')[0].split('/').pop()]))""")
    yield
    o.go("#/", "list")
    o.in_page("!!(window.fetch = realFetch)")


def press_labelled(o, label):
    o.in_page(f"""document.querySelector('[aria-label="{label}"]').id = 'wanted'""")
    o.press("wanted")
    o.in_page("document.getElementById('wanted').id = 'used'")


def a_close_at_midnight_gets_a_warning(o):
    e = kim(o).create()
    e.put("/draft", draft(o.server, closes=in_days(o.server, 3)[:11] + "00:00"))
    o.go(f"#/elections/{e.id}/key", "key")
    o.sees("00:00 is the very start of that day.")


def the_review_shows_statements_and_the_key_holders_addresses(o):
    holders = [{"name": f"Holder {i}", "address": f"holder{i}@example.org"} for i in range(3)]
    question = people({"name": "Ada", "statement": "Ten years of coaching."}, "Ben",
                      description="The term is two years.")
    e = kim(o).create()
    e.put("/draft", draft(o.server, questions=[question], language="fr",
                          announce_by=in_days(o.server, 40),
                          key={"holder": "people", "people": holders}))
    e.put("/files/members", member_list(6))
    o.go(f"#/elections/{e.id}/review", "review")
    o.sees("Holder 2", ".facts")
    expect([text for text in ("Ten years of coaching.", "The term is two years.", "Français",
                              "holder2@example.org") if text not in o.browser.text(".facts")],
           [], "what the review omits")
    for words in "Any 2 of them together", "Minimum turnout":
        o.sees(words, ".facts")
    last = o.each(".when li", "textContent")[-1]
    expect((last[:3], "Members get the result" in last), ("By ", True), last)
    o.look("review-details")


def the_review_locates_mistakes_and_shows_the_option_that_is_added(o):
    e = kim(o).create()
    sole = people({"name": "Ada", "statement": "I can count."}, method="stv")
    e.put("/draft", draft(o.server, questions=[sole, people("Sam", "Sam", "Eva")], key={},
                          slate={"unopposed": "vote"}))
    o.go(f"#/elections/{e.id}/review", "review")
    o.sees("type it again. (Question 2)", "#problems")
    for words in "Ada, Re-open nominations", "automatic lot":
        o.sees(words, ".facts")
    expect("no statement for Re-open" in o.browser.text(), False, "a missing statement")


def the_seats_of_a_title_can_be_adopted(o):
    e = kim(o).create()
    board = people("Ada", "Ben", "Cleo", "Dan", text="Committee (3 seats)")
    e.put("/draft", draft(o.server, questions=[board]))
    o.go(f"#/elections/{e.id}/ballot", "ballot")
    o.sees("Ignore the title, and count as set")
    o.look("title-differs")
    o.press("f-questions-0-text-follow")
    o.sees("There are 3 seats to fill.", ".phone")


def a_member_who_is_listed_twice_keeps_one_vote(o):
    e = kim(o).create()
    e.put("/draft", draft(o.server))
    rows = ("Number,Name,Email,Born\n1,Ann Bo,ann@example.org,1970-03-04\n"
            "2,Ann Bo,ann@example.org,%s\n3,Ian Fenn,fenns@example.org,1961-01-20\n"
            "4,Mo Fenn,fenns@example.org,1963-07-15\n")
    first = e.put("/files/members", (rows % "1970-03-04").encode())["doubts"][0]
    expect((first["reason"], first["rows"]), ("duplicate", [3]), "with one date of birth")
    e.put("/files/members", (rows % "1970-04-03").encode())
    o.go(f"#/elections/{e.id}/members", "members")
    o.sees("Leave them all out")
    expect(o.each("input[id$=-once]", "id"), ["f-doubts-0-once"], "who may be one person")
    o.press("f-doubts-0-once")
    o.sees("1 member can vote")
    expect(o.each(".doubt input:checked", "id"), ["f-doubts-0-once"], "the answer")
    o.look("listed-twice")
    expect([row["row"] for row in e.get("/rows?fate=excluded")["rows"]], [3], "the rows left out")


def copying_says_that_the_members_are_copied(o):
    e = kim(o).create()
    e.put("/draft", draft(o.server))
    e.put("/files/members", member_list(6))
    with answering(o, {"/elections": {"elections": [e.get().json | {"phase": "final"}]}}):
        o.go(f"#/elections/{e.id}/review", "review")
        o.go("#/", "list")
        o.press(f"copy-{e.id}")
        o.sees("The list of members is copied too", "dialog")
        o.close_dialog("close")


def the_trustees_card_gives_the_threshold_before_all_are_named(o):
    for holders in [], [{"name": "Ruth"}]:
        e = kim(o).create()
        e.put("/draft", draft(o.server, key={"holder": "people", "people": holders}))
        o.go("#/", "list")
        o.go(f"#/elections/{e.id}/key", "key")
        o.sees("Any 2 of them together could read every vote.")


def two_removals_of_questions_are_not_merged_into_one(o):
    first, second, third = ({"kind": "motion", "text": text} for text in ("One?", "Two?", "Three?"))
    e = kim(o).create()
    base = e.put("/draft", draft(o.server, questions=[first, second, third]))["draft"]
    unsaved = {"base": base, "mine": base | {"questions": [second, third]}, "sent": None}
    o.in_page(f"localStorage['draft {e.id} {KIM}'] = {json.dumps(json.dumps(unsaved))}")
    e.put("/draft", base | {"questions": [first, second]})
    o.go(f"#/elections/{e.id}", "ballot")
    expect("Which version is right?" in o.browser.text(), True, "a conflict")
    o.press("keep-theirs")
    o.sees("Draft saved")


def a_motion_with_a_withheld_result_is_not_shown_as_lost(o):
    e = kim(o).create()
    options = [{"name": name, "votes": None, "outcome": "not-elected"} for name in ("Yes", "No")]
    ended = e.put("/draft", draft(o.server, questions=[MOTION], key={"holder": "people"})).json | {
        "is_deleted": True, "phase": "final", "problems": [],
        "result": {"is_withheld": True, "questions": [{**MOTION, "options": options}]}}
    with answering(o, {f"/{e.id}": ended}):
        o.go(f"#/elections/{e.id}", "result")
        expect(o.browser.text(".tally").split(), ["Yes", "No"], "the motion's rows")
        expect("Counting needs" in o.browser.text(), False, "the deleted key holders")


def the_running_page_follows_the_schedule_and_the_plan(o):
    e = kim(o).create()
    base = e.put("/draft", draft(o.server)).json | {
        "phase": "open", "problems": [], "members": 62, "ballots": 28,
        "state": {"schedule": {"quorum": 31, "papers_waiting": 10, "typing_ends": 4e9}}}
    members = {"total": 1, "members": [{"member": 1, "name": "Ann Bo", "delivery": "sent"}]}
    for is_counted, words in (True, "still counted out of 62"), (False, "no longer count"):
        with answering(o, {f"/{e.id}": base | {"plan": {"counts_removed": is_counted}},
                           "/members": members}):
            o.go(f"#/elections/{e.id}", "running")
            o.sees("The quorum depends on the untyped papers")
            o.turn_to("members")
            o.fill("f-search", "Ann")
            o.press("remove-1")
            o.sees(words, "dialog")
            o.close_dialog("close")
    with answering(o, {f"/{e.id}": base | {"phase": "closed", "stage": "typing"}}):
        o.go(f"#/elections/{e.id}", "running")
        o.sees("Waiting for the tellers")


def ones_own_test_ballot_is_not_somebody_elses_change(o):
    """The dialog opens while that order is under way.  A cheaper change stands in for it."""
    e = kim(o).create()
    e.put("/files/members", member_list(6))
    e.put("/draft", draft(o.server, format=5, list_checks=2, counting_rules=8, slate={},
                          ballot_checks=1))
    with answering(o, {}):
        o.go(f"#/elections/{e.id}/review", "review")
        o.in_page("""!!(window.orders = [], window.fetch = (url, how) => url.endsWith('/orders')
            ? new Promise((answer) => orders.push([answer, new Headers(how.headers)]))
            : realFetch(url, how))""")
        o.sees("Vote now", "#mail")
        o.in_page("!['test', 'next'].forEach((id) => document.getElementById(id).click())")
        o.server.wait_for("the order", lambda: o.in_page("orders.length"))
        o.press("confirm")
        e.put("/draft", e.get()["draft"])
        o.in_page(f"!orders[0][0](Response.json({{what: ''}}, {{headers: {{ETag: '{e.tag}'}}}}))")
        expect(o.server.wait_for("the start", lambda: o.in_page(
            "orders[1]?.[1].get('If-Match') ?? ''")), e.tag, "the revision")


def a_dialog_sends_nothing_while_a_number_is_refused(o):
    m = new_meeting(o)
    o.press("add-item")
    o.fill("f-text", "Paint the hall?")
    o.fill("f-min_votes", "2")
    o.browser.type("%")
    o.press("confirm")
    o.browser.wait("document.activeElement.id === 'f-min_votes' || "
                   "!document.querySelector('dialog')")
    expect(len(m.view()["agenda"]), 2, "the questions")
    o.fill("f-min_votes", "3")
    o.close_dialog()
    expect(m.question(3)["min_votes"], 3, "the fewest votes")


def a_dialog_does_not_act_on_the_question_that_took_its_number(o):
    m = new_meeting(o)
    press_labelled(o, "Remove: Buy a boat?")
    m.api.order("swap", question=1, **{"with": 2})
    o.sees("Sell the van?", ".items li")
    for _ in range(2):
        o.press("confirm")
        o.browser.wait("!document.querySelector('dialog [aria-disabled=true]')")
    expect([q["text"] for q in m.view()["agenda"]], ["Sell the van?", "Buy a boat?"], "the agenda")
    o.sees("moved or changed this question", "dialog")
    o.close_dialog("close")


def a_meetings_draft_can_be_deleted(o):
    m = new_meeting(o)
    o.go(f"#/elections/{m.api.id}/key", "key")
    expect("Delete this draft" in o.browser.text(), True, "the button")
    o.look("meeting-key")
    o.open_dialog("discard", "discard-dialog")
    o.press("confirm", "list")
    m.api.get(status=404)


def a_failed_download_of_the_cards_is_reported(o):
    new_meeting(o).order("start")
    o.reach("cards")
    o.in_page(BREAK_FETCH % ("/downloads/", FAIL))
    o.press("cards")
    o.sees("The server does not answer.", ".checklist")
    o.look("cards-failed")


def logging_out_does_not_wait_for_the_server(o):
    o.in_page(BREAK_FETCH % ("/session", HANG))
    o.press("log-out")
    expect(o.browser.run("localStorage.getItem('token')"), None, "the token")
    o.browser.until("login")


GUARDS = [the_trustees_card_gives_the_threshold_before_all_are_named,
          the_review_shows_statements_and_the_key_holders_addresses,
          the_review_locates_mistakes_and_shows_the_option_that_is_added,
          the_seats_of_a_title_can_be_adopted,
          two_removals_of_questions_are_not_merged_into_one,
          a_motion_with_a_withheld_result_is_not_shown_as_lost,
          the_running_page_follows_the_schedule_and_the_plan,
          ones_own_test_ballot_is_not_somebody_elses_change,
          a_dialog_sends_nothing_while_a_number_is_refused,
          a_dialog_does_not_act_on_the_question_that_took_its_number,
          a_meetings_draft_can_be_deleted, a_failed_download_of_the_cards_is_reported,
          a_member_who_is_listed_twice_keeps_one_vote, copying_says_that_the_members_are_copied,
          a_close_at_midnight_gets_a_warning, logging_out_does_not_wait_for_the_server]
