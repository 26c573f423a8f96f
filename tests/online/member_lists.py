"""
member_lists.py: generates member lists, and plays an organiser who imports each with online.ini.
The organiser knows who the members are, and adds only settings that the program's output names.
"""
import csv
import io
import os
import random
import re
import shutil
from typing import NamedTuple

from testlib import expect, read
from testlib.servers.online_cases import Server
from testlib.polls.registers import Sheet, excel, libreoffice

FIRST = ["Alma", "Bodo", "Cora", "Dino", "Édda", "Finn", "Gus", "Hana", "Ivo", "Sum", "Ward"]
LAST = ["Birk", "Crane", "Dietz", "O'Neill", "Müller", "Total", "Street", "van der Berg", "Lid"]
OWN = ["Email", "E-mail Address", "E-Mail-Adresse", "Courriel", "Your email address", "Work email",
       "Contact"]
OTHERS = ["Emergency contact email", "Parent email", "Email (next of kin)", "Billing email",
          "E-mail 2", "Invited by"]
CURRENT = ["Current", "Honorary", "Life"]
FORMER = ["Expired", "Cancelled", "Lapsed", "Dormant", "In arrears"]
ROLES = ["member", "member", "owner", "Name", "unit", "voter", "email"]
TITLES = ["Members for group garden", "Email list", "Member list 2027", "Exported by Kim"]
ROUNDS_MAX = 6


class Importer(Server):
    def __init__(self, folder):
        super().__init__(folder, 3)
        self.question = self.ballot

    def load(self, name, *settings):
        """Returns whether the list was accepted, and the output on one line."""
        self.stop()
        self.process = None
        shutil.rmtree(self.home, ignore_errors=True)
        self.ballot = self.question + "".join(f"{line}\n" for line in (
            ["[members]", *settings] if settings else []))
        p = self.set_up(ok=(0, 2, 65, 78), members=name, minimum=1)
        return p.returncode == 0, " ".join((p.stdout + p.stderr).replace("\n    | ", " ").split())

    def stored(self):
        """The address of each member, as the service will use it."""
        return [line.split("\t")[0] for line in
                read(os.path.join(self.home, "private", "members")).decode().split("\n")[:-1]]

    def foreign_addresses(self):
        """The stored lines with an address from an unused column."""
        return [(path, line) for path in self.files_with(b"@example.net")
                for line in read(path).split(b"\n") if b"@example.net" in line]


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
        if gap == "address" and is_identified:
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
            **{c: f"other{k}.{i}@example.net" for k, c in enumerate(OTHERS)}}, address, status)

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
        return f"list.{kind}"

    def react(self, output, keys):
        """Adds the settings that the output calls for."""
        if "email_column = " in output:
            keys["email_column"] = {self.own}
        if "without_address = letter" in output:
            keys["without_address"] = {"letter"}
        if "shared_address = allow" in output:
            keys["shared_address"] = {"allow"}
        for row in re.findall(r"use keep = (\d+)", output):
            member = self.row_of.get(int(row))
            keys.setdefault("keep" if member and member.status in CURRENT else "leave_out",
                            set()).add(row)
        for value in re.findall(r'keep = Status=([\w ]+) \(|"([\w ]+)" \(\d+\)', output):
            if "".join(value) in FORMER:
                keys.setdefault("leave_out", set()).add("Status=" + "".join(value))


def import_random_list(s, seed):
    """Returns the list, and whether it was accepted without any setting."""
    members, keys = MemberList(random.Random(seed)), {}
    name = members.save(s)
    for _ in range(ROUNDS_MAX):
        before = {key: set(values) for key, values in keys.items()}
        is_accepted, output = s.load(name, *(f"{k} = {' | '.join(sorted(v))}"
                                             for k, v in keys.items()))
        context = f"SEED={seed} {keys} {output} {members.rows}"
        if is_accepted:
            expect([a for a in s.stored() if "example.net" in a], [], f"foreign: {context}")
        members.react(output, keys)
        if keys == before:
            break
    expect(is_accepted, True, f"accepted: {context}")
    expect(s.stored(), members.voters(), f"addresses: {context}")
    expect(f'addresses in the column "{members.own}"' in output, True, f"column: {context}")
    total, *parts = map(int, re.search(
        r"(\d+) rows in all: (\d+) voters?, (\d+) headings?, (\d+) empty rows?, (\d+) rows? left",
        output).groups())
    expect((total, sum(parts), parts[0], parts[1], parts[2]),
           (len(members.rows), total, len(members.voters()), members.rows.count(members.columns),
            members.rows.count([])), f"totals: {context}")
    named = {int(row) for row in re.findall(r"row (\d+) (?!continues)[a-z ]*left out", output)}
    for rows in re.findall(r"for the same reason: ([\d, ]+)", output):
        named |= {int(row) for row in re.findall(r"\d+", rows)}
    expect(len(named), parts[3], f"rows that were named as left out: {context}")
    return members, not keys
