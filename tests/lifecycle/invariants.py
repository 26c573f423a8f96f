"""
invariants.py: compares what members, organisers and observers can see with the model.
"""
import base64
import csv
import io
import json
import pathlib
import re
import subprocess

from testlib import write_file
import file_rows
from testlib.releases import keystream
from testlib.servers import pictures
import views
from testlib.servers.held_results import blocks_after_end, blocks_from_end
from life import Violation
from model import CANDIDATES, MINIMUM, PHASES
from parties import has_stopped
from views import mismatches

RECEIPT = "a ballot with a receipt counts, or its loss is announced"
PROMISE = "a result that lacks a ballot with a receipt begins by saying so, and a healthy one never"
ONCE = "no member counts twice"
CANCELLED = "a cancelled code never votes"
REPLACED = "a replaced trustee is not listed, and their link never works"
CAN_VOTE = "an eligible member has a way to vote"
ONE_COUNT = "there is at most one count"
ONE_RESULT = "members are never told two results"
BACKUP_KEPT = "no newer backup is deleted"
STALE_STOPS = "a stale copy stops, and no other does"
SECRET = "a held result is not public"
DID_ITS_JOB = "a command that reports success did its job"
LOST_NOTHING = "a command that fails lost nothing"
ENDS = "the election reaches a verified result or an announced cancellation"
ERASED = "an erasure reaches every copy"
VIEWS = "every view agrees with the model"
ROWS = "every file has a row in tally-server/hosted/election/state/files.c"


def require(invariant, faults):
    if faults:
        raise Violation(invariant, faults)


# --- codes --------------------------------------------------------------------------------------

def working_codes(life, members):
    """Those of their cancelled codes that the voting page accepts."""
    screens = life.browsers.look_up(link for m in members for link in m.cancelled)
    return {link: f"member {m.number}: {screens[link]}" for m in members for link in m.cancelled
            if screens[link] not in ("unknown card", "on paper", "cancelled")}


def try_cancelled_codes(life, members):
    if life.model.stage == "voting":
        working = working_codes(life, [m for m in members if m.is_settled])
        screens = life.browsers.cast(dict.fromkeys(working, [[0]]))
        require(CANCELLED, [working[link] for link in working if screens[link] == "voted"])


def codes_awaited(life, members):
    """Gives each member the newest link in their mail.  Returns those for whom it fails."""
    for m in members:
        m.link = next((x for x in reversed(life.links_of(m)) if x not in m.cancelled), None)
    if missing := [f"member {m.number} has no code" for m in members if not m.link]:
        return missing
    screens = life.browsers.look_up(m.link for m in members)
    return [f"member {m.number}: {screens[m.link]}" for m in members
            if screens[m.link] not in (["used"] if m.ballot.counts else ["ready", "closed"])]


def check_codes(life):
    changed = [m for m in life.model.members if not m.is_settled]
    life.eventually(CAN_VOTE,
                    lambda: codes_awaited(life, [m for m in changed if m.standing == "online"]))
    for m in changed:
        m.cancelled |= set(life.links_of(m)) - {m.link}
    life.eventually(CANCELLED, lambda: list(working_codes(life, changed).values()))
    for m in changed:
        m.is_settled = True


# --- the count ----------------------------------------------------------------------------------

def check_one_count(life, *archives):
    for archive in (*archives, *(life.trustees.decrypted if life.trustees else [])):
        life.tallies.add(blocks_from_end(archive)[0].log_root)
    require(ONE_COUNT, len(life.tallies) > 1 and "different sets of ballots were decrypted")


def check_one_result(life):
    """A restored server may repeat the mail, but not with other winners or another turnout."""
    facts = re.compile("|".join([r"Turnout: \d+ of \d+", *CANDIDATES]))
    for m in life.model.members:
        told = {tuple(facts.findall(text)) for text in life.site.inbox(m.address)
                if "/result/" in text and "Turnout:" in text}
        require(ONE_RESULT, len(told) > 1 and f"member {m.number}: {told}")


def check_secret(life):
    try:
        require(SECRET, blocks_after_end(life.fetch("/chain").body) and "/chain has the count")
    except ValueError:
        if life.model.turnout() >= MINIMUM:   # otherwise the result can follow `end` at once
            return "the gateway's chain has not reached `end` yet"
    require(SECRET, [path for path in ("/result/", "/result/election.kalpis", "/held-result/")
                     if life.site.fetch(life.origin + path).status == 200])
    require(SECRET, [text for m in life.model.members for text in life.site.inbox(m.address)
                     if "/result/" in text])
    return None


def verify(life, archive, fingerprint, totals):
    write_file(path := life.site.path("published.kalpis"), archive)
    done = subprocess.run([life.site.path("bin", "voter-observer"), "verify", "--json", path,
                           "--fingerprint", fingerprint],
                          capture_output=True, check=False, timeout=600)
    require(ENDS, done.returncode != 0 and done.stdout + done.stderr)
    if totals:
        options = json.loads(done.stdout)["contests"][0]["options"]
        require(RECEIPT, mismatches("the verified result", {"votes": [o["votes"] for o in options]},
                                    votes=totals))


def check_result(life):
    """The published archive verifies, and has the model's totals."""
    model, archive = life.model, life.fetch("/result/election.kalpis").body
    check_one_count(life, archive)
    verify(life, archive, life.console["state"]["fingerprint"], model.totals())
    if "voted_list" in model.options:
        rows = csv.DictReader(io.StringIO(life.api.get("/downloads/voted.csv").body.decode()))
        require(VIEWS, mismatches("voted.csv", {"rows": sorted((r["email"], r["voted"])
                                                               for r in rows)},
                                  rows=sorted((m.address, m.voted) for m in model.members)))


def check_promise(life):
    """Judges by the receipts that voters got, and by what comes before the first name or number."""
    model = life.model
    lacks_ballot = any(b.had_receipt and not (b.counts or b.is_void) for b in model.ballots())
    if not lacks_ballot and (model.restores or model.lacks_evidence):
        return []
    told = {"the page": life.fetch("/result/").body.decode().split("</head>")[-1]}
    for m in model.members:
        if mails := [text for text in life.site.inbox(m.address) if "Turnout:" in text]:
            told[f"the mail to member {m.number}"] = mails[-1]
    return [where for where, text in told.items() if lacks_ballot != (
        "Ballots may be missing" in re.split('Who shall chair|id="results"', text)[0])]


def check_end(life):
    if life.model.stage == "published":
        life.eventually(ENDS, lambda: check_result(life))
    words = "/result/" if life.model.stage == "published" else "cancelled"
    life.eventually(ENDS, lambda: views.not_mailed(life, words))
    if old := life.site.old_machine:
        life.eventually(STALE_STOPS, lambda: check_one_result(life) or
                        not has_stopped(old) and "the old machine is still running")
    check_one_result(life)
    if life.model.stage == "published" and "promise" not in life.without:
        life.eventually(PROMISE, lambda: check_promise(life))
    if life.model.stage == "published" and "views" not in life.without:
        life.eventually(VIEWS, lambda: views.report(life))
    if life.key_file and life.model.restores:
        check_erased(life, life.key_file)


def files_with(site, secret):
    """Searches the server's folder and the destination of its backups, also inside each backup."""
    found = []
    for path in (p for top in ("home", "offsite") for p in pathlib.Path(site.path(top)).rglob("*")):
        data = path.read_bytes() if path.is_file() else b""
        if data.startswith(b"KALPIS-BACKUP-2\n"):
            data = keystream.toggled(data, site.recovery_key)
        if secret in data:
            found.append(str(path))
    return found


def check_erased(life, secret):
    life.eventually(ERASED, lambda: life.site.attempt("backup")[0] or files_with(life.site, secret))


# --- pictures -----------------------------------------------------------------------------------

def pictures_missing(life):
    served = [life.fetch("/brand").body[4:], *pictures.split(life.fetch("/photographs").body)]
    return not {life.logo, *life.photographs} <= set(served) and "the gateway lacks a picture"


def check_photographs_erased(life):
    for photograph in life.photographs:
        check_erased(life, photograph)
    if life.logo and life.model.stage == "published":
        life.eventually(ENDS, lambda: verify(life, life.fetch("/result/election.kalpis").body,
                                             life.fingerprint, life.model.totals()))
        life.eventually(VIEWS, lambda: base64.b64encode(life.logo) not in
                        life.fetch("/result/").body and "the result has no logo")


# --- after each step ----------------------------------------------------------------------------

def check_rows(life):
    for folder in pathlib.Path(life.site.path("home", "elections")).glob("[0-9]*"):
        require(ROWS, file_rows.without_row(folder))


def wrong_trustees(life):
    shown = [t["name"] for t in life.fetch("/state").json["trustees"]]
    if shown != [person["name"] for person in life.trustees.people]:
        return f"the trustees are {shown}"
    tokens = [life.trustees.token_of(i) for i in range(len(shown))]
    working = [token for token in tokens + life.trustees.cancelled
               if life.site.fetch(life.origin + "/invitation", "POST", token).status == 200]
    return working != tokens and f"the invitations {working} work, instead of {tokens}"


def progress(life):
    """The public state costs no process, so it is polled before the other views."""
    model, state = life.model, life.fetch("/state").json
    require(ONCE, life.model.restores == 0 and state["ballots"] > model.turnout() and state)
    life.fingerprint = life.fingerprint or state["fingerprint"]
    require(CAN_VOTE, state["fingerprint"] not in (None, life.fingerprint) and "a new fingerprint")
    if state["phase"] not in PHASES[model.stage]:
        return f"the phase is {state['phase']} instead of {PHASES[model.stage]}"
    return model.stage != "cancelled" and mismatches(
        "/state", state, ballots=model.turnout(), voters=model.base(), closes=model.closes)


def settle(life):
    """Waits until the steps so far have taken effect, and checks everything that can be seen."""
    model = life.model
    if life.is_settled:
        return
    require(STALE_STOPS, has_stopped(life.site) and life.site.attempt("status")[1])
    if model.stage == "waiting":
        life.eventually(DID_ITS_JOB, lambda: mismatches("/state", life.fetch("/state").json,
                                                        phase="ready"))
        return
    if model.stage == "counting" and (not life.trustees or life.trustees.counting > 1 or
                                      model.turnout() < MINIMUM):
        model.stage = "held" if model.announce_by else "published"
    is_open = model.stage in ("voting", "typing")
    life.eventually(DID_ITS_JOB if is_open else ONE_COUNT if life.tallies and model.restores
                    else ENDS, lambda: check_one_count(life) or progress(life))
    if is_open:
        check_codes(life)
    if is_open and "replaced_trustee" in model.options:
        life.eventually(REPLACED, lambda: wrong_trustees(life))
    if is_open and life.logo:
        life.eventually(VIEWS, lambda: pictures_missing(life))
    if "views" not in life.without:
        life.eventually(VIEWS, lambda: views.public(life) or views.mails(life))
    life.eventually(VIEWS, lambda: views.console(life))
    if model.stage in ("held", "published"):
        check_one_count(life, life.api.get("/downloads/election.kalpis").body)
    if model.stage == "held":
        life.eventually(SECRET, lambda: check_secret(life))
    check_rows(life)
    life.is_settled = True
