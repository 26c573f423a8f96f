"""
console_partner_cases.py: a second election in the console, with uploaded files, sign-in and
partner servers.  o.group has four paired servers, of which the first is the organiser's.
"""
from testlib import expect
from testlib.servers.api_cases import add_provider, workbook
from testlib.servers.partner_elections import STEP_MINUTES
from testlib.servers.server_harness import Election

Q = "f-questions-0"   # the prefix of the first question's field ids
FORM = {"Election": [["Question", "Your answer"], ["Name of the election", "Council"]],
        "Ballot": [["Question", "Choose", "Name on the ballot"], ["Who leads?", "1", "Ada"],
                   ["", "", "Ben"]]}
MEMBERS = [["Surname", "Called", "Email", "Staff card"],
           *([f"Lind{'aeiouystr'[i]}", "Ann", f"m{i}@example.org" * (i % 2), f"S10{i}"]
             for i in range(9)),
           ["Guest", "Gil", "gil@example.org", ""], ["Typo", "Tom", "tom@example.org", "S1"],
           ["Twin", "Tia", "tia@example.org", "S100"], ["Post", "Pia", "", ""]]


def upload(o, ident, **sheets):
    workbook(o.server, **sheets)
    o.reach(ident)
    o.browser.choose(f"#{ident}", [o.server.path("upload.xlsx")])


def ranked_and_points_questions_can_be_tried_in_the_preview(o):
    add_provider(o.server)
    o.browser.load(o.server.console, "login")
    o.log_in("list")
    o.press("new-election", "ballot")
    o.id = int(o.browser.run("location.hash").split("/")[2])
    o.fill("f-title", "Staff council 2027")
    o.fill(f"{Q}-text", "Who shall join the council?")
    o.paste(f"{Q}-options-0-name", "Ada\nBen\nCleo")
    o.press(f"{Q}-method-stv")
    o.press("add-1")
    o.browser.wait("document.querySelector('.phone #remove-1') !== null")
    o.look("ballot-ranked")
    o.press(f"{Q}-other-methods")
    o.press(f"{Q}-method-points")
    o.press("more-2")
    o.sees("1 point for Cleo.", ".phone")
    o.look("ballot-points")
    o.press(f"{Q}-method-most")


def a_spreadsheet_form_can_describe_the_ballot(o):
    o.press("more-form")
    upload(o, "form-file", Members=MEMBERS)
    o.browser.wait("document.querySelector('#f-form .error') !== null")
    upload(o, "form-file", **FORM)
    o.sees("Who leads?")
    o.sees("Council", "main h3")
    o.look("ballot-form")
    o.press("remove-form")
    o.sees("Who shall join the council?", ".phone")
    o.press("next", "members")


def with_sign_in_every_member_is_accounted_for(o):
    o.sees("could vote in the place of members")
    o.look("members-access")
    o.press("f-provider-0")
    o.sees("such as the employer")
    upload(o, "member-file", Members=MEMBERS)
    o.sees("In which column is the identifier")
    o.press("next")
    o.browser.wait("document.activeElement.id === 'f-doubts-0'")
    o.select("f-doubts-0", "Staff card")
    o.sees("which looks like S123")
    o.select("f-columns-1", "Name")
    o.sees("Typo Tom")
    o.look("members-identifiers")
    for doubt, answer in (("no email address", "keep"), ("is not valid", "link"),
                          ("the same identifier", "leave-out")):
        o.press(o.browser.run(f"""[...document.querySelectorAll('.doubt')].find((doubt) =>
            doubt.innerText.toLowerCase().includes('{doubt}')).querySelector('fieldset').id""")
                + f"-{answer}")
        o.browser.wait(f"""[...document.querySelectorAll('.settled')].some((doubt) =>
            doubt.innerText.toLowerCase().includes('{doubt}'))""")
    o.sees("12 members can vote")
    expect(o.browser.run("[...document.querySelectorAll('#ways b')].map((e) => e.innerText)"),
           ["9", "2", "1"], "who signs in, gets a link, and gets a letter")
    o.press("rows-link")
    o.sees("gil@example.org", "dialog")
    o.close_dialog("close")
    o.look("members-sign-in")
    o.press("next", "key")


def three_partners_are_recommended_and_fewer_get_a_warning(o):
    expect(o.browser.run("document.querySelector('.offers :checked')"), None, "the key holder")
    o.sees("Recommended")
    o.press("f-key-holder-partners")
    o.sees("Counting needs 3 of the 4 servers")
    o.sees("Run by Cedar Guild")
    o.look("key-three-partners")
    o.spare, o.down = (next(s for s in o.group if s.host in o.browser.run(
        f"document.getElementById('f-key-partners-{i}').closest('label').innerText").split())
                       for i in (2, 1))
    o.press("f-key-partners-2")
    o.sees("Losing one server means voting again.")
    o.press("minutes")
    o.look("key-two-partners")
    o.press("next", "review")
    o.sees("9 of them sign in")
    o.look("review-partners")


def a_partner_that_is_down_is_named_and_replaced(o):
    o.down.halt()
    o.open_dialog("next", "start-partners")
    o.press("confirm", "running")
    o.browser.wait("document.querySelector('#servers > :nth-child(3)')"
                   "?.innerText.includes('No answer yet')")
    o.look("waiting-partners")
    o.open_dialog("replace-2", "replace")
    o.select("f-with", o.spare.host)
    o.close_dialog()
    o.sees("Voting open", ".head")
    o.turn_to("manage")
    o.sees(o.spare.host, "#servers")
    expect(o.down.host in o.browser.text(), False, "the replaced partner")


def the_sign_in_address_is_shown_and_a_member_can_be_added(o):
    o.turn_to("overview")
    o.sees(f"http://signin.{o.server.host}/staff-council-2027", "#sign-in-link")
    o.turn_to("members")
    o.fill("f-search", "s108")
    o.sees("Can sign in", ".member")
    o.look("running-partners")
    o.open_dialog("resend-9", "change-sign-in")
    o.close_dialog("close")
    o.open_dialog("add-member", "add-sign-in")
    o.fill("f-identifier", "S108")
    o.press("confirm")
    o.browser.wait("document.activeElement.matches('#f-identifier[aria-invalid]')")
    o.fill("f-identifier", "S200")
    o.close_dialog()
    o.open_dialog("extend", "extend-partners")
    o.sees("The partners must agree", "dialog")
    o.close_dialog("close")


def the_result_names_each_servers_address(o):
    e = Election(o.server.login(), o.id)
    origins = [found["origin"] for found in e.get()["state"]["servers"]]

    def has_noticed(origin):
        peer = o.group.fetch(origin + "/peer").json
        return peer["time"] >= moment or peer["phase"] == "final"

    for _ in range(60):
        if e.get()["phase"] == "final":
            break
        o.pass_minutes(STEP_MINUTES)
        moment = o.server.now() // 60 * 60
        o.server.wait_for("the services", lambda: all(map(has_noticed, origins)))
    o.sees("The votes are counted.")
    expect(o.browser.run("[...document.querySelectorAll('a.host')].map((a) => a.href)"),
           [origin + "/result/" for origin in origins], "the results' addresses")
    o.look("result-partners")


WITH_PARTNERS = [ranked_and_points_questions_can_be_tried_in_the_preview,
                 a_spreadsheet_form_can_describe_the_ballot,
                 with_sign_in_every_member_is_accounted_for,
                 three_partners_are_recommended_and_fewer_get_a_warning,
                 a_partner_that_is_down_is_named_and_replaced,
                 the_sign_in_address_is_shown_and_a_member_can_be_added,
                 the_result_names_each_servers_address]
