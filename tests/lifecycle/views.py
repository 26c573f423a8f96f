"""
views.py: the numbers, dates and phase in the console's state, the status page, the mails and the
report.  Each function returns where they differ from the model.
"""
import html
import re
import subprocess

from life import local_time
from model import CANDIDATES, MANY_SEATS, MINIMUM, PHASES

IN_WORDS = "%-d %B %Y, %H:%M"
GAPS = "The server has no records for"


def mismatches(where, seen, **wanted):
    return [f"{where}: {key} is {seen.get(key)!r} instead of {value!r}"
            for key, value in wanted.items() if seen.get(key) != value]


def phrases(where, text, wanted):
    """wanted: for each phrase, whether the text must have it."""
    text = " ".join(text.split())
    wrong = {phrase: is_wanted for phrase, is_wanted in wanted.items()
             if (phrase in text) != bool(is_wanted)}
    return [f"{where} should have {wrong}: {text}"] if wrong else []


def schedule(where, model, state):
    seen = state.get("schedule", {})
    if model.stage == "cancelled":
        return mismatches(where, seen, stage="cancelled")
    return mismatches(where, seen, stage=model.stage, closes=model.closes, members=model.base(),
                      typing_ends=model.typing_ends, announce_by=model.announce_by,
                      quorum=model.quorum())


def result(model, seen):
    found = mismatches("the result", seen, is_withheld=0 < model.turnout() < MINIMUM,
                       held_until=model.announce_by or None)
    if found or model.totals() is None:
        return found
    options = seen["questions"][0]["options"]
    elected = [i for i, option in enumerate(options) if option.get("outcome") == "elected"]
    winners = [i for i, _ in model.winners()]
    if "meek" in model.options:
        winners = [i for i in winners if i in elected][:1] or winners
    if "many_seats" in model.options and model.turnout() >= model.quorum():
        found = mismatches("the result", seen["questions"][0],
                           vacant_seats=MANY_SEATS - len(winners))
    return found + mismatches("the result",
                              {"votes": [o["votes"] for o in options], "elected": elected},
                              votes=model.totals(), elected=winners)


def bounced(life, count):
    """Only members with a code are compared: the others need no invitation. After a merge, a ballot
    can precede its member's bounce, which is then ignored."""
    waiting = [m for m in life.model.having("online")
               if not (m.ballot.counts and life.model.restores)]
    wanted = {m.number for m in waiting if m.has_bounced}
    listed = life.api.get("/members?delivery=refused")["members"] if count else []
    seen = {row["member"] for row in listed} & {m.number for m in waiting}
    return mismatches("the console", {"bounced": seen}, bounced=wanted)


def console(life):
    model, seen = life.model, life.read_console()
    if seen["phase"] not in PHASES[model.stage]:
        return [f"the console has the phase {seen['phase']}"]
    found = [] if "views" in life.without else schedule("the console", model, seen["state"])
    if model.stage == "cancelled":
        return found
    found += mismatches("the console", seen, ballots=model.turnout(), closes=model.closes,
                        members=model.base())
    found += mismatches("the console", seen["state"], withdrawn=[[0, i] for i in model.withdrawn])
    if "paper" in model.options:
        paper = seen["state"].get("paper", {})
        spoiled = paper.get("spoiled", 0) if model.may_lack_spoiled else len(model.spoiled())
        found += mismatches("the papers", {**paper, "accepted": set(paper.get("accepted", []))},
                            accepted={m.number for m in model.having("paper")}, waiting=[],
                            until=model.typing_ends, entered=sum(p.counts for p in model.papers),
                            untyped=len(model.untyped() + model.spoiled()) - spoiled,
                            spoiled=spoiled)
    if model.stage == "voting":
        found += bounced(life, seen["state"]["mail"]["refused"])
    if model.stage in ("held", "published"):
        found += result(model, seen.get("result", {}))
    return found


def public(life):
    model = life.model
    found = schedule("/state", model, life.fetch("/state").json)
    page = life.fetch("/status/").body.decode().split("</style>")[-1]
    wanted = {"cancelled": model.stage == "cancelled",
              "Members:": False,   # the turnout has the only number of members
              "Go to the voting page": model.stage == "voting",
              "is due by": model.announce_by and model.stage not in ("cancelled", "published")}
    if model.stage != "cancelled":
        wanted[f"Turnout: {model.turnout()} of {model.base()}"] = True
    for label, moment, stages in (
            ("Closing time:", model.closes, ["voting"]),
            ("Typing of paper ballots ends:", model.typing_ends, ["typing"]),
            ("is due by", model.announce_by, ["voting", "typing", "counting", "held"])):
        if moment and model.stage in stages:
            wanted[f"{label} {local_time(moment, '%A ' + IN_WORDS)}"] = True
    return found + phrases("the status page", html.unescape(re.sub("<[^>]*>", " ", page)), wanted)


def not_mailed(life, words):
    return [f"no mail to member {m.number} has {words!r}" for m in life.model.members
            if m.address and m.standing != "removed" and
            not any(words in text for text in life.site.inbox(m.address))]


def mails(life):
    model = life.model
    if model.stage == "voting":
        return not_mailed(life, local_time(model.closes, IN_WORDS))
    if model.stage == "published":
        return not_mailed(life, f"Turnout: {model.turnout()} of {model.base()} ") + [
            text for m in model.having("paper") for text in life.site.inbox(m.address)
            if (told := re.search(r"Paper ballots counted: \d+ of (\d+)", text)) and
            int(told[1]) != len(model.having("paper"))]
    return []


def pdf_text(life, name):
    return subprocess.run(["pdftotext", "-layout", "-", "-"], check=True,
                          input=life.api.get(f"/downloads/{name}").body,
                          stdout=subprocess.PIPE).stdout.decode()


def report(life):
    model, text = life.model, pdf_text(life, "report.pdf")
    page = text.split("\f")[0]
    wanted = {f"{model.turnout()} of {model.base()} ": True, GAPS: False}
    has_lost_ballots = any(not ballot.counts for ballot in model.once_lost)
    if has_lost_ballots or not (model.restores or model.lacks_evidence):
        wanted["restored from a backup"] = has_lost_ballots
    if model.restores == 0 or not model.was_stopped:   # a lost server may take the record with it
        wanted["operator stopped"] = model.was_stopped
    if has_lost_ballots or wanted.get("operator stopped"):
        wanted["could not have changed"] = False
    if any(votes > model.totals()[i] for i, votes in model.winners()):
        wanted["include transferred votes"] = True
    found = phrases("page 1 of the report", page, wanted)
    found += phrases("the events", text if "next page" in page else page,   # if page 1 is full
                     {"checked in by mistake": model.having("mistake")})
    found += phrases("the report", text, dict.fromkeys(model.notes, True))
    if model.was_rebooted:
        found += phrases("the report", text, {GAPS: True})
    missing = [(i, votes) for i, votes in model.winners()
               if not re.search(rf"{CANDIDATES[i]}\D*\b{votes}\b", page)]
    if "meek" in model.options and missing != model.winners():
        missing = []
    return found + [f"page 1 of the report lacks a winner's {votes} votes: {page}"
                    for _, votes in missing]
