"""
api_cases.py: drafts, member lists and votes for the tests of the server's API.
"""
import json
import os
import re
import subprocess
import tempfile
import time

from testlib import BUILD, expect, read, write_file
from testlib.polls.registers import Sheet, excel
from testlib.servers.server_harness import Server

OPTIONS_CYCLE = 4   # a multiple of the number of options in every question that is voted on
MOTION = {"kind": "motion", "text": "Shall the fee rise?", "majority": "two-thirds"}


def start(folder):
    s = Server(folder).start()
    s.kim = s.login()
    return s


def has(text, part):
    expect(part in text, True, f"{part!r} in {text!r}")


def people(*names, **rules):
    return {"kind": "people", "text": "Who shall join the board?",
            "options": [n if isinstance(n, dict) else {"name": n} for n in names], **rules}


def in_days(s, days):
    margin = 600 * (days == 1)   # a login lasts one day, and must outlast the count
    return time.strftime("%Y-%m-%dT%H:00", time.gmtime(s.now() + days * 86400 - margin))


def draft(s, **changes):
    return {"title": "Board 2027", "contact": "kim@example.org", "language": "en", "zone": "UTC",
            "closes": in_days(s, 1), "minimum": 5, "key": {"holder": "server"},
            "questions": [people("Ada", "Ben", "Cleo")], **changes}


def member_list(count, stem="member"):
    return ("Name,Email\n" + "".join(f"Member {i},{stem}{i}@example.org\n"
                                     for i in range(1, count + 1))).encode()


def workbook(s, **sheets):
    excel(s.path("upload.xlsx"), [Sheet(name, rows) for name, rows in sheets.items()])
    return read(s.path("upload.xlsx"))


def add_provider(s, **changes):
    """An identity provider that nobody contacts, as the operator's command would store it."""
    os.makedirs(s.path("home", "providers"), exist_ok=True)
    with open(s.path("home", "providers", "staff"), "w") as f:
        json.dump({"name": "staff", "label": "Wend Staff Login", "issuer": "http://localhost:1",
                   "claim": "sub", "pattern": "S[0-9]{3}", "example": "S123", **changes}, f)


def blocked(election):
    return [p["field"] for p in election["problems"] if p["blocks"]]


def wait_mail(s, to, containing, count=1):
    return s.wait_for(f"mail to {to}: {containing}",
                      lambda: s.mailbox.texts(to, containing)[count - 1:])[-1]


def served(s, url):
    """The body at this address.  The gateway may still be starting."""
    return s.wait_for(url, lambda: (r := s.fetch(url)).status == 200 and r).body


def code_of(s, address, count=1):
    return re.search(r"voting code: (\S+)", wait_mail(s, address, "voting code:", count))[1]


def make_ballots(s, origin, choices):
    """choices maps codes to n: that member chooses option n (wrapping around) in every question."""
    cast = os.path.join(BUILD, "tests", "e2e", "cast")
    with tempfile.TemporaryDirectory() as folder:
        chain, key, cards, made = (os.path.join(folder, n) for n in ("chain", "key", "in", "out"))
        os.mkdir(cards)
        os.mkdir(made)
        write_file(chain, served(s, origin + "/chain"))
        wanted, codes = [], []
        for code, n in choices.items():   # `cast` gives the nth card the nth option
            while len(codes) % OPTIONS_CYCLE != n:
                codes.append(code)
            wanted.append(len(codes))
            codes.append(code)
        for i, code in enumerate(codes):
            write_file(os.path.join(cards, f"{i:05}.card"), f"\n    {code}\n")
        subprocess.run([cast, "keygen", key, key + ".pub"], check=True, capture_output=True)
        subprocess.run([cast, "make", chain, key, made, cards], check=True, capture_output=True)
        ballots = [read(os.path.join(made, name)) for name in sorted(os.listdir(made))]
    return [ballots[i] for i in wanted]


def vote(s, origin, choices):
    for ballot in make_ballots(s, origin, choices):
        s.wait_for("the ballot's acceptance",
                   lambda: s.fetch(origin + "/ballot", "POST", ballot).status in (200, 202))
