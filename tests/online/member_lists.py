"""
member_lists.py: generates member lists, and plays an organiser who imports each into a draft.
The organiser knows who the members are, and decides only what the server asks about.
"""
import csv
import io
import random
from typing import NamedTuple

from testlib import expect, read
from testlib.servers.online_cases import Hosted
from testlib.polls.registers import Sheet, excel, libreoffice

FIRST = ["Alma", "Bodo", "Cora", "Dino", "Édda", "Finn", "Gus", "Hana", "Ivo", "Sum", "Ward"]
LAST = ["Birk", "Crane", "Dietz", "O'Neill", "Müller", "Total", "Street", "van der Berg", "Lid"]
OWN = ["Email", "E-mail Address", "E-Mail-Adresse", "Courriel", "Your email address", "Work email",
       "Contact"]
SECOND = "E-mail 2"   # the member's own too, so it fills a missing address (api.md)
OTHERS = ["Emergency contact email", "Parent email", "Email (next of kin)", "Billing email",
          SECOND, "Invited by"]
CURRENT = ["Current", "Honorary", "Life"]
FORMER = ["Expired", "Cancelled", "Lapsed", "Dormant", "In arrears"]
ROLES = ["member", "member", "owner", "Name", "unit", "voter", "email"]
TITLES = ["Members for group garden", "Email list", "Member list 2027", "Exported by Kim"]
ROUNDS_MAX = 6


class Importer(Hosted):
    def __init__(self, folder):
        super().__init__(folder, leases=1)
        self.start().create(3)

    def load(self, content, **how):
        """Returns the findings."""
        return self.e.put("/files/members", content, **how)

    def stored(self):
        """The address of each member, as the service will use it."""
        return [line.split("\t")[0] for line in
                read(f"{self.home}/private/members").decode().split("\n")[:-1]]


class Member(NamedTuple):
    cells: dict
    address: str
    status: str


class MemberList:
    def __init__(self, rng):
        self.rng, self.own = rng, rng.choice(OWN)
        self.columns = [self.own, *rng.sample(OTHERS, rng.choice([0, 0, 1, 2])),
                        *rng.choice([["Name"], ["First name", "Last name"], []]),
                        *(c for c in ("Member no.", "Status", "Role") if rng.random() < 0.5)]
        if self.own in ("Work email", "Contact") and not {"Name", "First name"} & set(self.columns):
            self.columns.append("Name")
        rng.shuffle(self.columns)
        self.members = []
        for i in range(rng.randint(5, 30)):
            self.members.append(self.make_member(i))
        self.rows = [[title] for title in rng.sample(TITLES, rng.choice([0, 0, 1, 2]))]
        self.rows.append(self.columns)
        self.row_of = {}
        for member in self.members:
            if rng.random() < 0.05:
                self.rows.append(rng.choice([[], self.columns]))
            self.rows.append([member.cells[c] for c in self.columns])
            self.row_of[len(self.rows)] = member
        if rng.random() < 0.3:
            self.rows.append([rng.choice(["Total", "Printed 1.12.2026 by Ida", "# checked twice"])])

    def make_member(self, i):
        rng = self.rng
        first, last = FIRST[i % len(FIRST)], LAST[i % len(LAST)]
        address = f"{rng.choice(['m', 'no.', 'name.', 'total.', 'id.'])}{i}@example.org"
        is_identified = bool({"Name", "First name", "Member no."} & set(self.columns))
        gap = rng.choice(["name", "number", "address", "shared"] + [None] * 20) if i > 2 else None
        moved = {}
        if gap == "address" and is_identified and SECOND in self.columns:
            moved = {self.own: "", SECOND: address}
        elif gap == "address" and is_identified:
            address = ""
        if gap == "shared" and is_identified:
            address = self.members[1].address
        if gap == "name":
            first = last = ""
        status = rng.choice(CURRENT * 5 + FORMER) if "Status" in self.columns and i > 2 else "Life"
        return Member({
            self.own: address, "Name": f"{first} {last}".strip(), "First name": first,
            "Last name": last, "Member no.": "" if gap == "number" else f"M-{i + 100}",
            "Status": status, "Role": rng.choice(ROLES),
            **{c: f"other{k}.{i}@example.net" for k, c in enumerate(OTHERS)}, **moved},
            address, status)

    def voters(self):
        return [m.address for m in self.members if m.status in CURRENT]

    def save(self, s):
        kind = self.rng.choice(["csv", "csv", "xlsx", "ods"])
        if kind == "csv":
            text = io.StringIO()
            csv.writer(text, delimiter=self.rng.choice(",;\t")).writerows(self.rows)
            s.write("list.csv", text.getvalue())
        else:
            (excel if kind == "xlsx" else libreoffice)(s.path(f"list.{kind}"),
                                                       [Sheet("Members", self.rows)])
        return read(s.path(f"list.{kind}"))

    def decide(self, findings, decisions):
        """Answers the open doubts, and leaves out the former members that raised none."""
        for doubt in findings["doubts"]:
            if doubt["is_open"] and doubt["topic"] == "column":
                decisions["columns"] = {"email": self.columns.index(self.own)}
                return
        asked = {row for doubt in findings["doubts"] for row in doubt["rows"]}
        current = {row for row, member in self.row_of.items() if member.status in CURRENT}
        rows = {"keep": asked & current, "leave-out": (asked | set(self.row_of)) - current}
        for earlier in decisions.get("rows", []):
            rows[earlier["choice"]] |= set(earlier["rows"])
        decisions["rows"] = [{"rows": sorted(rows[c]), "choice": c} for c in rows if rows[c]]


def import_random_list(s, seed):
    """Returns the list, and whether it was accepted without a question."""
    members, decisions = MemberList(random.Random(seed)), {}
    findings = s.load(members.save(s))
    is_plain = not any(doubt["is_open"] for doubt in findings["doubts"])
    for _ in range(ROUNDS_MAX):
        members.decide(findings, decisions)
        findings = s.e.put("/findings", decisions)
        context = f"SEED={seed} {decisions} {findings.json} {members.rows}"
        if "rows" in decisions and not any(doubt["is_open"] for doubt in findings["doubts"]):
            break
    expect(s.stored(), members.voters(), f"addresses: {context}")
    expect(b"example.net" in read(f"{s.home}/private/members"), False, f"unused columns: {context}")
    totals = findings["totals"]
    expect((findings["rows"], sum(totals.values()), totals["voter"], totals["heading"],
            totals["empty"]),
           (len(members.rows), len(members.rows), len(members.voters()),
            members.rows.count(members.columns), members.rows.count([])), f"totals: {context}")
    return members, is_plain
