"""
console_cases.py: one election in the console, from the login to the deletion of its member list.
WHOLE_PATH is the shortest way to a result; EVERY_SCREEN adds the other screens and orders.
"""
from testlib import expect
from testlib.browsers.organiser import KIM, REFUSED
from testlib.servers import coop
from testlib.servers.api_cases import code_of, vote, wait_mail
from testlib.servers.bounces import hand_in, last_mail, report_on
from testlib.servers.server_elections import member_list, prepare
from testlib.servers.server_harness import Election

MARKUP = "<b>Owen</b> Pryce"
CANDIDATES = ["Priya Nair", "Elena Marsh", "Sam Adeyemi", MARKUP]
NAMES = coop.names(16)
ADDRESSES = [f"flat{101 + i}@example.org" for i in range(len(NAMES))]
MESSY_LIST = "\n".join(["Members 2027", "Full name\tE-mail\tBoat", *(
    f"{name}\t{address}\tRack {i % 3}" for i, (name, address) in enumerate(zip(NAMES, ADDRESSES))),
    "", "Derek Cole\t\tRack 1", "Joan Lindqvist\t\tRack 2", f"Maria Tan\t{REFUSED}\tRack 0"])
CHOICES = [0, 1, 2, 0] * 3   # Priya wins, the next two tie, and nine of twelve say yes
Q = "f-questions-0"   # the prefix of the first question's field ids


def other_organiser(o):
    """The same election through the API, as somebody else sees it."""
    other = Election(o.server.login("jun@example.org"), o.id)
    other.get()
    return other


def a_link_logs_the_organiser_in(o):
    o.browser.load(o.server.console, "login")
    o.look("login")
    o.log_in("list")
    expect(o.browser.run("location.hash"), "#/", "the address after the link was used")
    o.sees("You have no elections yet")
    o.look("list-empty")


def next_leads_to_the_first_mistake(o):
    o.actions = 0
    o.press("new-election", "ballot")
    o.id = int(o.browser.run("location.hash").split("/")[2])
    o.sees("Draft saved")
    expect(o.browser.run("document.querySelector('.error')"), None, "mistakes before any typing")
    o.press("next")
    o.browser.wait("document.activeElement.matches('#f-title[aria-invalid]')")
    o.look("ballot-mistakes")


def the_preview_follows_the_ballot_and_keeps_text_as_text(o):
    actions = o.actions
    o.fill("f-title", "Committee election 2027")
    o.fill("f-organisation", "Alder Reach Rowing Club")
    o.fill(f"{Q}-text", "Who shall join the committee?")
    o.fill(f"{Q}-options-0-name", CANDIDATES[0])
    o.paste(f"{Q}-options-1-name", "1.\t{}\n•\t{}\n{}".format(*CANDIDATES[1:]))
    o.browser.wait(f"document.activeElement.id === '{Q}-options-4-name'")   # a timer moves it
    o.sees(MARKUP, ".phone")
    expect([o.value(f"{Q}-options-{i}-name") for i in range(4)], CANDIDATES, "the pasted names")
    o.press(f"{Q}-options-0-add")
    o.fill(f"{Q}-options-0-statement", "Junior coach for six years.")
    o.actions = actions   # typing the ballot does not count
    o.press(f"{Q}-more")
    o.press(f"{Q}-groups-add")
    o.browser.wait(f"document.activeElement.id === '{Q}-groups-0-name'")
    o.fill(f"{Q}-groups-0-name", "Racing")
    o.fill(f"{Q}-groups-0-max", "1")
    o.press(f"{Q}-groups-0-options-0")
    o.press(f"{Q}-groups-0-options-3")
    o.sees("Choose 1 to 2.", ".phone")
    o.sees("There are 2 seats to fill.", ".phone")
    o.sees("At most 1 from the category", ".phone")
    o.press("add-motion")
    o.browser.wait("document.activeElement.id === 'f-questions-1-text'")
    o.browser.type("Shall the yearly fee rise?")
    o.press("f-questions-1-majority-two-thirds")
    o.press("f-questions-1-majority_of-votes")
    o.fill("f-quorum", "8")
    o.reach(f"{Q}-text")
    o.sees("Draft saved")
    o.look("ballot")
    o.press("next", "members")


def every_row_of_the_list_is_accounted_for(o):
    o.sees("Drop your spreadsheet here")
    o.look("members-empty")
    o.paste("f-pasted", MESSY_LIST)
    o.sees("Derek Cole")
    o.press("next")
    o.browser.wait("document.activeElement.name === '/doubts/0'")
    expect(o.browser.run("document.querySelector('.doubt :checked')"), None, "a ready-made answer")
    o.press("f-doubts-0-split")
    o.press("f-doubts-0-20-keep")
    o.press("f-doubts-0-21-leave-out")
    o.sees("18 members can vote")
    o.sees("All are answered.")
    total, *parts, voters = (int(n.strip("−")) for n in o.browser.run(
        "[...document.querySelectorAll('.sum span')].map((e) => e.innerText)"))
    expect((total, total - sum(parts)), (22, voters), "the rows")
    o.look("members")
    o.press("next", "key")


def no_key_holder_is_preselected(o):
    expect(o.browser.run("document.querySelector('.offers :checked')"), None, "the key holder")
    o.sees("could read how each member voted")
    o.sees("Wend Valley Union")
    o.look("key")
    o.press("f-key-holder-server")
    o.press("weeks-1")
    o.press("next", "review")


def the_start_is_at_most_30_actions_from_the_login(o):
    o.fill("f-message", "It takes two minutes. Thank you! Kim")
    o.sees("Thank you! Kim", "#mail")
    o.sees('At most 1 seat goes to the category "Racing".')
    o.look("review")
    o.press("test")
    wait_mail(o.server, KIM, "Thank you! Kim")
    o.open_dialog("next", "start")
    deny_an_earlier_start(o)
    o.press("confirm", "running")
    print(f"{o.actions} actions from the login to the start")
    expect(o.actions <= 30, True, f"{o.actions} actions")


def polling_shows_votes_and_does_not_disturb_typing(o):
    o.sees("Voting open", ".head")
    o.origin = f"http://committee-election-2027.localhost:{o.server.port}"
    o.sees("9 more needed for the quorum")
    o.turn_to("members")
    o.fill("f-search", "Łukasz Wiś")
    o.sees("1 member found.")
    o.browser.run("performance.clearResourceTimings()")
    for first, last in o.batches:
        vote(o.server, o.origin, {code_of(o.server, ADDRESSES[i]): CHOICES[i]
                                  for i in range(first, last)})
        if last < len(CHOICES):
            o.pass_minutes(5 * 60)
    o.browser.wait("performance.getEntries().some((e) => e.name.includes('/members?'))")
    o.browser.type("n")
    expect((o.focused(), o.value("f-search")), ("f-search", "Łukasz Wiśn"), "the search")
    o.press("correct")   # the alert's button forgets the search
    o.sees(REFUSED, ".member")
    o.look("running-members")
    o.turn_to("overview")
    o.browser.wait(rf"/\b{len(CHOICES)}\sof 18/"
                   ".test(document.querySelector('#turnout')?.innerText)")
    o.sees("Quorum reached")
    expect("there is no result" in o.browser.text(), False, "the warning after twelve votes")
    o.unreached = f"Maria Tan, {REFUSED}"
    o.look("running")


def the_result_is_shown_after_a_new_login(o):
    closes = other_organiser(o).get()["closes"]
    o.pass_minutes((closes - o.server.now()) / 60 + 2)
    o.sees("Your login has expired.")
    o.log_in()
    o.browser.wait("!document.querySelector('.head .chip.open') && "
                   "/running|result/.test(document.querySelector('main').dataset.screen)")
    o.pass_minutes(4)   # a longer jump would look like a restore, and need the operator
    o.sees("1 tie is left to settle.")
    rows = o.browser.run("[...document.querySelectorAll('.tally li')].map((li) =>"
                         "[li.querySelector('bdi').innerText, Number(li.children[2].innerText)])")
    expect(rows, [*([name, CHOICES.count(i)] for i, name in enumerate(CANDIDATES)),
                  ["Yes", 9], ["No", 3]], "the result")
    o.sees("Carried\n")   # the badge, not the headline
    # The clock skips the batch with the late member's link, unless the run took that long anyway.
    is_reached = bool(o.server.mailbox.texts("late@example.org", "voting code:"))
    if not is_reached:
        o.sees(o.unreached)
    expect("never got a link" in o.browser.text(), not is_reached, "the warning about links")
    o.look("result")


def without_counting(case):
    """For detours, which are not among the actions from the login to the start."""
    def detour(o):
        actions = o.actions
        case(o)
        o.actions = actions
    detour.__name__ = case.__name__
    return detour


@without_counting
def a_draft_survives_a_reload_and_an_expired_login(o):
    o.server.halt()
    o.fill("f-message", "Typed without a server")
    o.sees("Not saved yet")
    o.look("offline")
    o.pass_minutes(25 * 60)
    address = o.browser.run("location.href")
    o.browser.leave()
    o.server.start()
    o.browser.visit(address)
    o.sees("Your login has expired.")
    o.look("expired")
    o.log_in("review")
    expect(o.value("f-message"), "Typed without a server", "the message")
    o.sees("Typed without a server", "#mail")
    o.had_outage = True


@without_counting
def deny_an_earlier_start(o):
    """For two weeks after an outage, every start asks (server-copies.md 3.7)."""
    if getattr(o, "had_outage", False):
        o.sees("Had you already started this election?", "dialog")
        o.look("started-before")
        o.press("f-started_before-no")


@without_counting
def two_organisers_lose_nothing(o):
    o.open_dialog("organisers", "organisers")
    o.fill("f-address", "jun@example.org")
    o.close_dialog()
    jun = other_organiser(o)
    # A draft that is too long is refused, so this edit stays unsaved while Jun makes two.
    o.reach("f-contact")
    o.in_page("""((field) => { field.value = 'x'.repeat(300);
        return field.dispatchEvent(new Event('input')); })(document.activeElement)""")
    o.sees("Not saved yet")
    jun.put("/draft", jun.get()["draft"] | {"quorum": 9, "contact": "jun@example.org"})
    o.sees("You and jun@example.org changed the same thing.")
    o.fill("f-contact", "office@example.org")
    o.sees("office@example.org", "#conflict")
    o.look("conflict")
    o.press("keep-mine")
    o.sees("Draft saved")
    draft = jun.get()["draft"]
    expect((draft["quorum"], draft["contact"]), (9, "office@example.org"), "both changes")


@without_counting
def the_other_parts_of_a_draft_work(o):
    o.open_dialog("change-host", "host")
    o.fill("f-name", "console")
    o.press("confirm")
    o.browser.wait("document.activeElement.matches('#f-name[aria-invalid]')")
    o.close_dialog("close")
    o.press("step-members", "members")
    o.open_dialog("leave-out", "rows")
    for voters in (17, 18):
        o.press("f-rows-3")
        o.sees(f"{voters} members can vote")
    o.close_dialog("close")
    o.press("step-ballot", "ballot")
    o.press(f"{Q}-details")
    o.press("more-form")
    o.fill(f"{Q}-choices", "2.5")
    o.press("next")
    o.browser.wait(f"document.activeElement.matches('#{Q}-choices[aria-invalid]')")
    o.look("ballot-details")
    o.fill(f"{Q}-choices", "2")
    o.press("step-review", "review")


def the_orders_of_a_running_election_are_carried_out(o):
    o.press("correct")
    o.open_dialog("resend-18", "resend")
    o.fill("f-address", "maria")
    o.press("confirm")
    o.browser.wait("document.activeElement.matches('#f-address[aria-invalid]')")
    o.fill("f-address", "maria@example.org")
    o.close_dialog()
    wait_mail(o.server, "maria@example.org", "voting code:")
    o.press("show-sent")
    o.browser.wait("document.activeElement.id === 'f-filter'")
    o.fill("f-search", ADDRESSES[15])
    o.open_dialog("remove-16", "remove")
    o.close_dialog()
    o.open_dialog("add-member", "add")
    o.fill("f-name", "Lee Late")
    o.fill("f-address", "late@example.org")
    o.close_dialog()
    o.unreached = "Lee Late"
    o.open_dialog("letters", "letters")
    o.close_dialog()
    o.sees("Letter printed", ".sum")
    o.turn_to("manage")
    o.open_dialog("withdraw", "withdraw")
    o.press("confirm")
    o.browser.wait("document.activeElement.matches('#f-option[aria-invalid]')")
    for reason, option in ("Ill", "1"), ("Moved away", "3"):
        o.reach("f-option")
        o.browser.key("ArrowDown")
        o.browser.key("ArrowDown")
        o.fill("f-reason", reason)
        expect(o.value("f-option"), option, "the candidate after the dialog was drawn again")
    o.close_dialog()
    jun = other_organiser(o)
    o.server.wait_for("the withdrawal", lambda: jun.get()["state"]["withdrawn"] == [[0, 3]])
    closes = jun.get()["closes"]
    o.open_dialog("extend", "extend")
    o.close_dialog()
    o.server.wait_for("the extension", lambda: jun.get()["closes"] == closes + 86400)


def an_order_is_asked_again_after_another_organisers_change(o):
    o.open_dialog("remind", "remind")
    o.fill("f-message", "Every vote helps.")
    other_organiser(o).put("/organisers", {"organisers": [KIM, "jun@example.org", "a@example.org"]})
    o.press("confirm")
    o.sees("jun@example.org changed this election", "dialog")
    expect(o.value("f-message"), "Every vote helps.", "the message")
    o.close_dialog()
    wait_mail(o.server, ADDRESSES[14], "Every vote helps.")


def a_tie_gives_a_run_off_which_people_hold_and_cancel(o):
    o.press("run-off-0", "ballot")
    o.sees(CANDIDATES[1], ".phone")
    expect(CANDIDATES[0] in o.browser.text(".phone"), False, "the winner in the run-off")
    o.press("step-key", "key")
    o.press("f-key-holder-people")
    for i, name in enumerate(("Ruth Okafor", "Jun Sato", "Lea Winter")):
        o.fill(f"f-key-people-{i}-name", name)
        o.fill(f"f-key-people-{i}-address", f"holder{i}@example.org")
    o.press("weeks-2")
    o.look("key-people")
    o.press("next", "review")
    o.sees("Counting needs 2 of these people")
    o.press("next")
    deny_an_earlier_start(o)
    o.press("confirm", "running")
    wait_mail(o.server, "holder1@example.org", "#token=")
    o.press("remind-trustee-1")
    wait_mail(o.server, "holder1@example.org", "#token=", 2)
    o.look("waiting")
    o.turn_to("manage")
    o.open_dialog("cancel", "cancel")
    o.fill("f-reason", "We draw lots instead.")
    o.press("confirm", "result")
    o.sees("The election was cancelled.")
    o.look("cancelled")
    o.press("home", "list")
    o.sees("Finished elections")
    o.look("list")
    o.press(f"election-{o.id}", "result")


def a_bounced_invitation_becomes_a_letter(o):
    e = prepare(o.server.login(KIM), "Rule change", member_list("rower", 6), minimum=5)
    e.order("start", started_before=False)   # as in deny_an_earlier_start
    hand_in(o.server, report_on(last_mail(o.server, "rower2@")))
    wait_mail(o.server, KIM, "did not get the invitation")
    o.log_in()
    o.browser.wait("document.getElementById('log-out') !== null")
    o.go(f"#/elections/{e.id}", "running")
    o.press("correct")
    o.sees("the address does not exist")
    o.sees("does not notice emails that come back")
    o.look("bounced")
    o.open_dialog("letter-2", "letter-instead")
    o.press("f-now")
    o.close_dialog()
    o.sees("1 letter is waiting")


def a_lot_settles_the_tie_and_the_list_is_deleted(o):
    o.open_dialog("lot-0", "lot")
    o.press("f-winners-2")
    o.close_dialog()
    o.sees("Priya Nair and Sam Adeyemi are elected")
    o.open_dialog("delete", "delete")
    o.close_dialog()
    o.sees("The member list has been deleted.")
    o.browser.wait("document.activeElement.tagName === 'H1'")   # the button has disappeared
    o.press("log-out", "login")
    expect(o.browser.run("Object.keys(localStorage).filter((key) => key !== 'language')"), [],
           "what the browser keeps after logging out")


PREPARING = [a_link_logs_the_organiser_in, next_leads_to_the_first_mistake,
             the_preview_follows_the_ballot_and_keeps_text_as_text,
             every_row_of_the_list_is_accounted_for, no_key_holder_is_preselected,
             two_organisers_lose_nothing]
VOTING = [the_start_is_at_most_30_actions_from_the_login,
          polling_shows_votes_and_does_not_disturb_typing]
WHOLE_PATH = [*PREPARING, *VOTING, the_result_is_shown_after_a_new_login]
EVERY_SCREEN = [*PREPARING, a_draft_survives_a_reload_and_an_expired_login,
                the_other_parts_of_a_draft_work, *VOTING,
                the_orders_of_a_running_election_are_carried_out,
                an_order_is_asked_again_after_another_organisers_change,
                the_result_is_shown_after_a_new_login,
                a_tie_gives_a_run_off_which_people_hold_and_cancel,
                a_lot_settles_the_tie_and_the_list_is_deleted,
                a_bounced_invitation_becomes_a_letter]
