"""
list_check_cases.py: the cases of test_api_lists about doubtful rows, and pasted texts.
"""
import json
import pathlib

from testlib import expect
from testlib.servers.api_cases import MOTION, draft, has
from testlib.servers.paper_cases import paper_draft

PEOPLE = ["Ada Okafor", "Ben Lund", "Cleo Marsh", "Dino Eck", "Eve Roy", "Finn Ode"]
EMAILS = [f"{name.split()[0].lower()}@example.org" for name in PEOPLE]


def upload(e, heading, rows):
    return e.put("/files/members", "\n".join([heading, *rows, ""]).encode())


def with_column(e, heading, cells):
    return upload(e, f"Name;Email;{heading}", map(";".join, zip(PEOPLE, EMAILS, cells)))


def questions(findings):
    return [(d.get("reason", d["topic"]), d["rows"]) for d in findings["doubts"] if d["is_open"]]


def nobody_gets_two_votes_without_a_question(s):
    s.checked, meeting = s.kim.create(), s.kim.create(kind="meeting")
    rows = [f"{101 + i},{name},{email}" for i, (name, email) in enumerate(zip(PEOPLE, EMAILS))]
    for e in s.checked, meeting:
        f = upload(e, "Member no,Name,Email", rows + ['0103,"MARSH, Cleo",cleo@example.net',
                                                      "102,Benjamin Lund,ben@example.net",
                                                      "110,Dino Eck,junior@example.net"])
        expect(questions(f), [("duplicate", [row]) for row in (8, 10, 9)], "the questions")
        f = e.put("/findings", {"rows": [{"rows": [4, 9], "choice": "leave-out"}]})
        expect(questions(f), [("duplicate", [10])], "after leaving out the earlier row")
        f = e.put("/findings", {"rows": [{"rows": [4, 9], "choice": "leave-out"},
                                         {"rows": [10], "choice": "keep"}]})
        expect((questions(f), f["voters"]), ([], 7), "after each answer")
    f = upload(s.checked, "Name,Email", [row[4:] for row in rows] + ["Eve Roy,eve@example.net"])
    expect(questions(f), [("duplicate", [8])], "the same name")
    f = upload(s.checked, "Order ID,Name,Email", rows + ["110,Eve Roy,eve@example.net"])
    expect(questions(f), [("duplicate", [8])], "a number that is not the member's own")
    f = upload(s.checked, "No,Name,Email,Expires",
               [f"{rows[0]},2020-01-01"] + [f"{row},2090-01-01" for row in rows])
    expect(questions(f), [("duplicate", [2])], "a member who joined again")
    flats = [f"{row},{i}A,2020-01-15" for i, row in enumerate(rows, 1)]
    upload(s.checked, "Member no,Name,Email,Flat,Joined",
           flats + ["101,Ada Okafor,ada@example.net,9B,2024-05-01"])
    expect(questions(s.checked.get("/findings")), [("duplicate", [8])], "an owner of two flats")
    f = s.checked.put("/findings", {"rows": [{"rows": [8], "choice": "keep"}]})
    expect(f["voters"], 7, "one vote for each flat")


def ended_memberships_are_questions(s):
    for heading, stays, gone, reason in [
            ("expires", "Never", "03/31/2024", "expired"), ("Paid thru", "2090", "2023", "expired"),
            ("Gültig bis", "31.12.68", "1. März 2021", "expired"),
            ("subscriptionEnd", "3786912000", "1600000000", "expired"),
            ("Voimassa", "Jun 30, 2090", "Jun 30, 2021 4:05 PM", "expired"),
            ("next_payment_date", "2090-06-15", "", "status"),
            ("Level", "Full", "Guest", "status"), ("Tila", "OK", "Expired", "status"),
            ("Classification", "Regular", "Non-Attender", "status"),
            ("Ryhmä", "Member", "Friend", "status"), ("categorycode", "PT", "X", "status"),
            ("Inactive reason", "", "Moved away", "status"), ("SU member", "Full", "No", "status"),
            ("Tenancy", "Resident", "Moved out", "status"),
            ("Notes", "left a message", "left Nov 2026", "status"),
            ("Dues paid", "TRUE", "FALSE", "status")]:
        cells = [stays, stays, gone] * 2
        f = with_column(s.checked, heading, cells)
        expect((questions(f), [u["column"] for u in f["unused"]]), ([(reason, [4, 7])], [2]),
               heading)
    expect(f["unused"][0]["values"], ['"TRUE" (4)', '"FALSE" (2)'], "nobody is left out yet")
    f = s.checked.put("/findings", {"rows": [{"rows": [4], "choice": "leave-out"}]})
    expect(f["unused"][0]["values"][1], '"FALSE" (2, left out: 1)', "after one answer")
    expect(questions(with_column(s.checked, "Joined;Last renewal;Phone;Newsletter", [
        "2020-01-15;2021-02-03;020 7946 0001;yes", "2019-01-15;;2025550101;no"] * 3)), [], "others")
    expect(questions(with_column(s.checked, "Eronnut", ["2021-02-03"] + [""] * 5)),
           [("expired", [2])], "a date that few have")
    f = with_column(s.checked, "Family ID;Person Id;app;Role;expire_dt;renew_dt", [
        f"1{i};2{i};Application;{'Member' if i else 'Admin'};2090-01-15;2021-01-15"
        for i in range(6)])
    expect((questions(f), f["columns"]["number"]), ([], 3), "columns that need no question")
    expect(questions(upload(s.checked, "name,email", ["Al Roe,a@example.org",
                                                      "# Bo Kim,b@example.org"])),
           [("comment", [3])], "a row that is commented out")


def a_list_that_an_earlier_release_accepted_is_checked_before_the_start(s):
    e = s.kim.create()
    e.put("/draft", draft(s))
    with_column(e, "Dues", ["paid"] * 6)
    stored = next(pathlib.Path(e.folder).rglob("findings*"))
    findings = json.loads(stored.read_text())
    del findings["unused"]
    stored.write_text(json.dumps(findings))
    rows = stored.with_name("list")
    rows.write_bytes(rows.read_bytes().replace(b"paid", b"in arrears", 1))
    expect(e.order("start", status=422).json["field"], "/members", "the refusal")
    expect(questions(e.get("/findings")), [("status", [2])], "the question")


def an_envelope_has_one_whole_address_or_a_question(s):
    keep = {"rows": [{"rows": [2], "choice": "keep"}]}
    two = "Property Address;City;Zip;Mailing Address;Mailing City;Mailing State;Mailing Zip"
    swiss = "zusätzliche Adresszeile;Strasse;Hausnummer;Postfach;PLZ;Ort"
    for heading, cells, lines in [
            (two, "8 Elm St;Salem;02134;88 Palm Rd;Tampa;FL;33999", "88 Palm Rd|Tampa FL 33999"),
            (two, "8 Elm St;Salem;02134;;;;", "8 Elm St|Salem 02134"),
            (swiss, "c/o Frei;Seeweg;27;;3999;Au", "c/o Frei|Seeweg 27|3999 Au"),
            (swiss, ";;;412;3999;Au", "Postfach 412|3999 Au"),
            ("Addr L1;Addr L2;Addr L5", "17 Elm St;;Salem, MN 55999", "17 Elm St|Salem, MN 55999"),
            ("billing_address_1;billing_city;billing_postcode;IP address", "1 Elm St;Ely;CB7;::1",
             "1 Elm St|Ely CB7"),
            ("address;city;zip;address_2;city_2;zip_2", ";;;88 Palm Rd;Tampa;33999",
             "88 Palm Rd|Tampa 33999"),
            ("Street;Apt;City;Zip", "1 Elm St;4;Salem;97301", "Apt 4|1 Elm St|Salem 97301"),
            ("streetnumber;streettype;address;zipcode;city;country", "11;Way;Elm;78701;Austin;US",
             "11 Elm Way|Austin 78701|US"),
            ("country;street_number;street;city;zip;use_alt_address;Emergency address",
             "Germany;11;Seeweg;Bonn;53111;No;9 Far Lane", "Seeweg 11|53111 Bonn|Germany"),
            ("Postal Greeting;Street;City;Zip;Address Name;State;Country",
             "Dear Al;1 Elm St;Salem;97301;;OR;US", "1 Elm St|Salem OR 97301|US"),
            ("x-address-one;x-address-two;x-address-city;x-address-zip;expired_count",
             "1 Elm St;Apt 2;Salem;97301;1", "1 Elm St|Apt 2|Salem 97301"),
            ("Ort;PLZ;Strasse", "Bonn;53111;Seeweg 1", "Seeweg 1|53111 Bonn"),
            ("Talo;Address;Address 2;City;Zip", "11;Elm St;Apt 2;Salem;97301", None),
            ("Street;Talo;Postcode;Town", "Seeweg;27;3999;Au", None),
            ("Street;Kaupunki", "1 Elm St;Salem", None), ("Osoite", "1 Elm St, Salem", None)]:
        upload(s.checked, f"Member no;Name;Email;{heading}",
               [f"1;Al Roe;;{cells}", f"2;Bo Kim;b@example.org;{cells}"])
        f = s.checked.put("/findings", keep)
        expect(questions(f) or "|".join(f["envelopes"][0]["lines"]), lines or [("postal", [2])],
               heading)
    expect(questions(s.checked.put("/findings", {**keep, "postal_accepted": [2]})), [], "accepted")
    f = s.checked.put("/findings", {**keep, "postal": [{"row": 2, "text": "2 Elm St\n\nEly"}]})
    expect((questions(f), f["envelopes"][0]["lines"]), ([], ["2 Elm St", "Ely"]), "corrected")


def lists_that_are_kept_as_text_are_read(s):
    for top, line in [("", "{1} {0}"), ("", "{0} ({1})"), ("# Voters", "* {0} <{1}>"),
                      ("", "1. {0}, {1}"), ("voters:\n#  - gone@example.org", "  - {1}  # new"),
                      ("members:", '  - name: "{0}"\n    email: {1}')]:
        expect(questions(upload(s.checked, top, map(line.format, PEOPLE, EMAILS))), [], line)
        expect([(m["name"], m["address"]) for m in s.checked.get("/members")["members"]],
               list(zip(PEOPLE if "{0}" in line else [""] * 6, EMAILS)), line)
    upload(s.checked, "Family ID;Person ID;Given Name;First Name;Last Name;Email",
           ["11;21;Benjamin;Ben;Lund;b@example.org", "12;22;;Eve;Roy;e@example.org"])
    first = s.checked.get("/members")["members"][0]
    expect((first["name"], first["label"]), ("Ben Lund", "21"), "the member's own columns")
    f = upload(s.checked, "Floor;Name;Email", map("1. OG;{};{}".format, PEOPLE, EMAILS))
    expect(f["sample"][0]["cells"][0], "1. OG", "a cell that begins like a numbered entry")
    f = upload(s.checked, "Owner;Email", map(";".join, zip(["4 Elm Ltd", *PEOPLE], EMAILS)))
    expect(questions(f), [("column", [])], "names that were not recognised")
    f = upload(s.checked, "prenom_adh;nom;Email",
               [f"{name.replace(' ', ';')};{email}" for name, email in zip(PEOPLE, EMAILS)])
    expect(questions(f), [("column", [])], "given names that were not recognised")


def weights_may_be_percentages_or_fractions(s):
    for cells, wanted in [(["15.5%", "9.5 %"], (95, 155)), (["170/1000", "85/1.000"], (85, 170)),
                          (["3/7", "1/2"], (6, 7)), (["15%", "0.2"], "cannot be compared"),
                          (["0.428571", "2"], "too many decimal places")]:
        with_column(s.checked, "Share", cells * 3)
        f = s.checked.put("/findings", {"columns": {"weight": 2}})
        if isinstance(wanted, str):
            has(f["doubts"][0]["what"], wanted)
        else:
            expect((f["weights"]["least"], f["weights"]["most"]), wanted, cells)
    expect(questions(upload(s.checked, "a@example.org,al,1", ["b@example.org,bo,5"])),
           [("weights", [])], "weights without a heading")


def tabs_and_bullets_are_converted_and_other_characters_located(s):
    with_column(s.checked, "Town", ["Ely"] * 6)
    text = "For hire:\n1.\tby members\n\uf0a7\tuntil ten"
    r = s.checked.put("/draft", draft(s, message=text, late_members=40,
                                      questions=[{**MOTION, "description": text}]))
    expect(([p["code"] for p in r["problems"] if p["blocks"]], r["plan"]["vacant"]),
           (["late-members"], 40), "the draft")
    has(s.checked.get("/preview")["text"], "• until ten")
    text = "Fees\nif \uf0a3 5"
    r = s.checked.put("/draft", draft(s, questions=[{**MOTION, "description": text}]))
    has(r["problems"][0]["next"], "line 2")


def a_question_without_blanks_warns_of_spoiled_papers(s):
    whole = paper_draft(s, questions=[{**MOTION, "allows_blank": False}])
    whole["paper"]["invalid_answers"] = "blank"
    has(str([p for p in s.checked.put("/draft", whole)["problems"] if not p["blocks"]]),
        "spoils the whole paper")


CASES = [nobody_gets_two_votes_without_a_question, ended_memberships_are_questions,
         a_list_that_an_earlier_release_accepted_is_checked_before_the_start,
         an_envelope_has_one_whole_address_or_a_question, lists_that_are_kept_as_text_are_read,
         weights_may_be_percentages_or_fractions,
         tabs_and_bullets_are_converted_and_other_characters_located,
         a_question_without_blanks_warns_of_spoiled_papers]
