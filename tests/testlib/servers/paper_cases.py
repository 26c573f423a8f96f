"""
paper_cases.py: what the tests of paper ballots share.  Member n is "Member n" of member_list.
"""
import json
import re
import subprocess
import time

from testlib import BUILD, ROOT, expect
from testlib.servers.api_cases import draft, in_days, member_list, wait_mail
from verify.audit import Audit
from verify.hashing import h   # the protocol's domain-separated hash


def paper_draft(s, **changes):
    return draft(s, **{"closes": in_days(s, 0.25), "paper": {
        "until": in_days(s, 0.5), "address": "The office, 4 Mill Lane, Wendbury"},
        "slate": {"one_post": False}, **changes})


def open_election(s, members, **changes):
    e = s.login().create()
    e.put("/draft", paper_draft(s, **changes))
    e.put("/files/members", member_list(members))
    e.order("start")
    s.wait_for("the opening", lambda: paper_of(e))
    return e


def paper_of(e):
    return e.get()["state"].get("paper")


def pdf_text(e, name, *options):
    return subprocess.check_output(["pdftotext", *options, "-", "-"],
                                   input=e.get(f"/downloads/{name}").body).decode()


def tellers_token(e):
    secret = paper_of(e)["link"].split(".")[-2]
    return h("tellers-token", secret.encode())[:16].hex().encode()


def link_of(s, member):
    text = wait_mail(s, f"member{member}@example.org", "voting code:")
    return re.search(r"http\S+/#\S+", text)[0]


def outcomes(e, members):
    paper = e.organiser.server.wait_for("the outcomes",
                                        lambda: not (p := paper_of(e))["waiting"] and p)
    known = {**dict.fromkeys(paper["accepted"], "accepted"),
             **{r["member"]: r["reason"] for r in paper["refused"]}}
    return [known.get(member) for member in members]


def local_time(seconds):
    return time.strftime("%Y-%m-%dT%H:%M", time.gmtime(seconds))


def skip_to_result(s, e):
    s.pass_minutes((paper_of(e)["until"] - s.now()) / 60 + 2)
    s.wait_for("the close", lambda: e.get()["phase"] != "open")
    s.pass_minutes(4)   # a longer jump would look like a restore, and need the operator
    e.wait_phase("final")


def verify_thrice(s, e):
    """Returns the C verifier's report, once all three accept and agree on the papers."""
    archive, fingerprint = e.get("/downloads/election.kalpis").body, e.get()["state"]["fingerprint"]
    with open(s.path("archive"), "wb") as f, open(s.path("vector"), "w") as g:
        f.write(archive)
        json.dump({"archive": archive.hex(), "fingerprint": fingerprint,
                   "reported": {"orders": []}}, g)
    c = json.loads(subprocess.check_output([f"{BUILD}/voter-observer", "verify", "--json",
                                            "--fingerprint", fingerprint, f.name]))
    typescript = json.loads(subprocess.check_output(["node", f"{ROOT}/tests/e2e/reported.mjs",
                                                     f"{BUILD}/page", g.name]))
    python = Audit(archive, bytes.fromhex(fingerprint)).run().state.papers()
    for key in "received", "entered":
        expect([typescript[key], python[key]], [c["papers"][key]] * 2, key)
    return c
