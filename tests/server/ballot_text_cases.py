"""
ballot_text_cases.py: long texts, a quorum, the order of names and corrections, from the start to
the published result.  These cases share the election of test_announcement.
"""
import html
import re
import subprocess

from testlib import expect
from testlib.servers import coop   # the sample election of a housing co-operative
from testlib.servers.api_cases import people, served, wait_mail
from testlib.servers.last_steps import vote_on_page

AUDITORS = coop.names(12)
BALLOTS = [[*ballot, [0]] for ballot in coop.BALLOTS[:6]]   # a tie for the last seat
CORRECTIONS = [{"question": 1, "text": 'In § 2, read <b>"ten"</b> for 100%s.'},
               {"question": 0, "option": 2, "text": "The survey was in 2025."}]


def draft(**changes):
    """The quorum is met exactly, once a thirteenth member has joined."""
    d = coop.draft(True, quorum_share={"numerator": 6, "denominator": 13}, **changes,
                   description="Cafe\u0301 mem\u00adbers\r\n\r\n\uf0b7\tAdults\t40\r\n")
    d["questions"][0]["order"] = "shuffled"
    d["questions"].append(people(*AUDITORS, order="drawn", text="Who shall audit?"))
    d["slate"] = {"one_post": False}
    return d


def pasted_texts_and_a_drawn_order_are_signed(s):
    e = s.e.get()
    m = s.fetch(e["origin"] + "/manifest").json
    board, motion, drawn = m["contests"]
    expect((m["organisation"], m["operator"], m["description"]["en"]),
           (coop.ORGANISATION, "Wend Valley Union", "Café members\n\n• Adults    40"), "the names")
    expect([o["description"]["en"] for o in [motion, *board["options"]]],
           [coop.BYLAW, *coop.STATEMENTS], "the texts")
    expect((board["order"], motion["quorum"]), ("shuffled", {"at_least": [6, 13]}), "the rules")
    names = [o["name"]["en"] for o in drawn["options"]]
    expect((sorted(names), names == AUDITORS), (sorted(AUDITORS), False), "the draw")
    expect([e["ballot"][2]["options"], [o["name"] for o in e["draft"]["questions"][2]["options"]]],
           [names] * 2, "the order in the console")
    expect(s.kim.create(copy_of=e["id"]).get()["draft"]["message"], coop.MESSAGE, "a copy")


def corrections_are_published_and_mailed(s):
    for wrong in {"question": 3}, {"option": 2}, {"text": " "}, {"text": "é" * 257}:
        s.e.order("correct", status=422, **CORRECTIONS[0] | wrong)
    vote_on_page(s.links[:2], BALLOTS[:2], RUN=s.run)
    for correction in CORRECTIONS:
        s.e.order("correct", **correction)
    s.wait_for("the corrections", lambda: s.e.get()["state"]["corrections"] == CORRECTIONS)
    expect(s.e.get()["state"]["withdrawn"], [], "withdrawals")
    expect(s.e.order("correct", status=422, **CORRECTIONS[0])["code"], "duplicate", "a repetition")
    for correction in CORRECTIONS:
        wait_mail(s, coop.MEMBERS[0].email, correction["text"])
    vote_on_page(s.links[2:], BALLOTS[2:], RUN=s.run)


def the_result_page_and_the_report_repeat_texts_and_corrections(s):
    e = s.e.get()
    expect([q["has_quorum"] for q in e["result"]["questions"]], [True] * 3, "six of thirteen")
    page = html.unescape(re.sub("<[^>]*>", "", served(s, e["origin"] + "/result/").decode()))
    report = subprocess.check_output(["pdftotext", "-raw", "-", "-"],
                                     input=s.e.get("/downloads/report.pdf").body).decode()
    closes = re.search("Voting closes: (.*)", wait_mail(s, coop.MEMBERS[0].email, "Voting closes"))
    period = f"to {closes[1].strip()}. 2 ballots were cast before the last correction"
    expect("".join(period.split()) in "".join(report.split()), True, f"{period} in {report}")
    short = [e["state"]["words"], *(c["text"] for c in CORRECTIONS)]
    # A page break or another script changes what pdftotext returns.
    for name, output, texts in (("page", page, [coop.BYLAW, *coop.STATEMENTS]),
                                ("report", report, coop.BYLAW.split("\n")[-5:])):
        expect([t[:60] for t in short + texts if "".join(t.split()) not in "".join(output.split())],
               [], f"missing from the {name}")
