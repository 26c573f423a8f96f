"""
steps.py: what can happen to an election.  Each step acts on the server and updates the model.

To add one, write a function under @step.  A parameter's default lists the values to draw from.
A step that finds nothing to act on returns SKIPPED, and then does not count as taken.
"""
import os
import pathlib
import re
import time

from testlib import read
from testlib.servers import bounces
import invariants
import restoring
import trustee_steps
import views
from invariants import (CAN_VOTE, DID_ITS_JOB, ENDS, ERASED, ONCE, VIEWS, check_end, check_erased,
                        check_one_count, check_photographs_erased, files_with, require, settle,
                        try_cancelled_codes)
from life import local_time
from model import CANDIDATES, HOUR_S, MEMBERS, MINIMUM, REOPEN, Ballot
from testlib.servers.operated_server import backup_times, remove as remove_folder, seconds_of

STEPS, SKIPPED = {}, "skipped"
ANYBODY, EITHER = range(MEMBERS + 2), (False, True)
ANY_ADDRESS = b"+coop@example.com"
VOTING, OPEN = ["voting"], ["voting", "typing"]
WAITING = ["waiting"]   # for the scheduled opening
RUNNING = [*OPEN, "counting", "held"]
OVER = ["published", "cancelled"]
ALWAYS = RUNNING + OVER


def step(stages, needs=(), leads_to=None, weight=1, most=2, earliest=0, can_hurry=False):
    """
    needs: options of the draft, and earlier steps.  most: how often a plan may have it.
    earliest: how many steps come first.  can_hurry: it may overtake the effects of the step before.
    """
    def register(function):
        vars(function).update(stages=stages, needs=set(needs), leads_to=leads_to, weight=weight,
                              most=most, earliest=earliest, can_hurry=can_hurry)
        STEPS[function.__name__] = function
        return function
    return register


# --- members and tellers ------------------------------------------------------------------------

def cast(life, members):
    screens = life.browsers.cast({m.link: [m.ballot.ranking] for m in members})
    for m in members:
        require(CAN_VOTE, screens[m.link] != "voted" and f"member {m.number}: {screens[m.link]}")
        m.ballot.record(life.site.now())


@step(VOTING, weight=8, most=3, can_hurry=True)
def vote(life, first=ANYBODY, count=(1, 2, 3)):
    members = life.model.yet_to_vote(first)[:count]
    return cast(life, members) if members else SKIPPED


@step(VOTING, needs=["vote"], most=1)
def vote_twice(life):
    """With the same code, with a new one, and on paper."""
    for m in (m for m in life.model.members if m.ballot.counts):
        screen = life.browsers.cast({m.link: [[0]]})[m.link]
        require(ONCE, screen != "used" and f"member {m.number}: {screen}")
        life.order("resend", status=409, member=m.number)
        if "paper" in life.model.options:
            life.order("check-in", members=[m.number])
        return None
    return SKIPPED


@step(OPEN, needs=["paper"], weight=14, can_hurry=True)
def check_in(life, first=ANYBODY, count=(1, 2)):
    model = life.model
    members = (model.having("mistake") + model.having("no code")[:first % 2] +
               [m for m in model.yet_to_vote(first) if m.address])[:count]
    if not members:
        return SKIPPED
    give = life.order_as_teller if first % 2 else life.order
    give("check-in", members=[m.number for m in members])
    for m in members:
        if m.standing != "mistake":
            model.papers.append(Ballot(m.ballot.choice))
        m.cancel_code("paper")


@step(OPEN, needs=["paper"], most=1)
def find_sender(life, first=ANYBODY):
    """An envelope with only an initial is offered a match, and checks nobody in."""
    for m in life.model.yet_to_vote(first):
        line = f"{m.name[0]}. {m.name.split()[-1]}"
        found, = life.order("find-members", status=0, lines=[line])["found"]
        offered = [one["member"] for one in found.get("near", [])]
        return require(VIEWS, ("member" in found or m.number not in offered) and (m.name, found))
    return SKIPPED


def enter(life, number, typed, wanted):
    news = life.type_paper(number, *typed)
    require(CAN_VOTE, news != wanted and f"paper {number} as {typed}: {news}")


@step(OPEN, needs=["check_in"], weight=12)
def type_paper(life, is_last=EITHER, is_invalid=(False, False, True)):
    if not life.model.untyped():
        return SKIPPED
    number = life.model.untyped()[-is_last]
    paper = life.model.papers[number - 1]
    if is_invalid and "as_console" in life.model.options and not paper.had_receipt:
        paper.choice = None
    enter(life, number, ["12" if paper.choice is None else str(paper.choice + 1)], "entered")
    paper.record(life.site.now())


@step(OPEN, needs=["check_in"], weight=2, most=1)
def mistype_paper(life):
    """The second teller types something else.  With single entry, nobody types after the first."""
    if not life.model.untyped():
        return SKIPPED
    number, is_single = life.model.untyped()[0], "single_entry" in life.model.options
    paper = life.model.papers[number - 1]
    typed = "12/1" if paper.choice is None else f"{paper.choice + 1}/{(paper.choice + 1) % 3 + 1}"
    enter(life, number, [typed], "entered" if is_single else "differs")
    if is_single:
        paper.record(life.site.now())


@step(OPEN, needs=["check_in"], weight=2, most=1)
def spoil_paper(life):
    for number in (n for n in life.model.untyped() if not life.model.papers[n - 1].had_receipt):
        life.model.papers[number - 1].is_spoiled = True
        enter(life, number, [], "spoiled")
        return settle(life)   # the page gets no receipt for the mark
    return SKIPPED


@step(OPEN, needs=["check_in"], weight=6, most=1)
def mistaken_check_in(life, new_code=EITHER):
    model = life.model
    if not model.untyped():
        return SKIPPED
    m = model.having("paper")[0]
    new_code = new_code and model.stage == "voting" and m.address != ""
    life.order("mistaken-check-in", member=m.number, new_code=new_code)
    life.can_repeat_orders = False
    if new_code:
        model.papers[model.untyped()[-1] - 1].is_void = True
        m.number = next(model.numbers)
        m.cancel_code("online")
        settle(life)   # which number is given up depends on what is typed by then
    else:
        m.standing = "mistake"


@step(OPEN, needs=["type_paper"], weight=4, most=1)
def confirm_papers(life):
    choices = [paper.choice for paper in life.model.papers if paper.counts]
    life.order("confirm-papers", status=409 if life.model.untyped() else 202,
               entered=len(choices), spoiled=len(life.model.spoiled()), invalid=choices.count(None))


# --- the organiser ------------------------------------------------------------------------------

@step(WAITING + VOTING, weight=4, can_hurry=True)
def resend(life, first=ANYBODY, elsewhere=EITHER, now=EITHER):
    for m in (m for m in life.model.to_change(first) if m.address):
        m.cancel_code("online")
        m.address = "new." * elsewhere + m.address
        return life.order("resend", member=m.number, address=m.address, now=now)
    return SKIPPED


@step(WAITING + VOTING, weight=3, can_hurry=True)
def add(life, now=EITHER):
    m = life.model.add()
    life.order("add", name=m.name, address=m.address, now=now)


def print_pack(life, m, address, has_code=True):
    life.eventually(CAN_VOTE, lambda: life.read_console()["state"]["letters"] != 1 and "no letter")
    life.order("letters", packs=True)
    letter = views.pdf_text(life, "letters.pdf")
    code = re.search(r"([0-9A-Z]{4}[- ]+){5}[0-9A-Z]{4}",
                     re.sub(r"six\s+words:(\s+[A-Z]+){6}", "", letter))   # they can look like one
    require(CAN_VOTE, bool(code) != has_code and letter)
    require(VIEWS, views.phrases("the pack", letter, {
        "Elm Street": False, address: True, CANDIDATES[-1]: "paper" in life.model.options}))
    if code:
        life.letters[m] = re.sub(r"#[^.]+", "#" + re.sub(r"\W", "", code[0]),
                                 next(x for one in life.model.members for x in life.links_of(one)))


@step(VOTING, needs=["paper_only"], most=1)
def post_code(life):
    """A member who got only a paper ballot asks for a code."""
    for m in life.model.having("no code"):
        m.cancel_code("online")
        life.can_repeat_orders = False
        life.order("resend", member=m.number, now=True)
        return print_pack(life, m, "Elm Street")
    return SKIPPED


@step(VOTING, weight=4)
def bounce(life, first=ANYBODY, kind=("failed", "failed", "delayed", "forged")):
    """An invitation comes back twice.  Its code stays valid, so the member may still vote."""
    for m in (m for m in life.model.yet_to_vote(first) if m not in life.letters):
        mail = next(one for one in life.site.mailbox.messages if m.link in one.get_content())
        report = bounces.report_on(mail, action="delayed" if kind == "delayed" else "failed")
        report = bounces.forged(report, mail) if kind == "forged" else report
        bounces.hand_in(life.site, report, report)
        m.has_bounced, life.can_repeat_orders = m.has_bounced or kind == "failed", False
        return bounces.wait_until_read(life.site, life.api)
    return SKIPPED


@step(VOTING, needs=["bounce"], weight=3, most=1)
def resend_by_letter(life):
    for m in (m for m in life.model.yet_to_vote() if m.has_bounced):
        m.cancel_code("online")
        life.can_repeat_orders = False
        life.order("resend-by-letter", member=m.number, postal="3 Mill Lane\nEly", now=True)
        return print_pack(life, m, "3 Mill Lane")
    return SKIPPED


@step(VOTING, most=1)
def add_by_post(life):
    """Their address is corrected before the letter is printed."""
    m, life.can_repeat_orders = life.model.add(), False
    m.address = ""
    life.order("add", name=m.name, postal="1 Elm Street\nEly", now=True)
    life.order("readdress", member=m.number, postal="c/o Żółkiewska\n2 Far Road\nEly")
    print_pack(life, m, "2 Far Road")


@step([*RUNNING, "published"], most=1)
def add_note(life):
    life.model.notes.append("The tellers' recount <agrees> & is signed.")
    life.order("note", name="Kim Roe", text=life.model.notes[-1])
    life.can_repeat_orders = False


@step(WAITING + VOTING, weight=4, can_hurry=True)
def remove(life, first=ANYBODY, now=EITHER):
    for m in life.model.to_change(first):
        m.cancel_code("removed")
        return life.order("remove", member=m.number, now=now)
    return SKIPPED


@step(VOTING, weight=2, most=1)
def withdraw(life, option=range(len(CANDIDATES))):
    is_allowed = option != REOPEN or "reopen" not in life.model.options
    life.order("withdraw", status=202 if is_allowed else 422, question=0, option=option,
               reason="Moved away.")
    if is_allowed:
        life.model.withdrawn.add(option)


@step(VOTING, weight=2, most=1)
def extend(life, hours=(1, 1, 80)):
    model = life.model
    model.closes += hours * HOUR_S
    model.typing_ends += hours * HOUR_S * ("paper" in model.options)
    if model.closes >= model.announce_by:
        model.announce_by = 0
    life.order("extend", closes=local_time(model.closes))


@step(OPEN, needs=["paper"], most=1)
def extend_typing(life):
    life.model.typing_ends += HOUR_S
    life.order("extend-typing", closes=local_time(life.model.typing_ends))


@step(VOTING, leads_to="cancelled", earliest=6, weight=2)
def cancel(life):
    life.order("cancel", reason=restoring.REASON)
    life.model.stage = "cancelled"


@step(["held"], leads_to="published", weight=4)
def announce(life, by_itself=EITHER):
    if not life.model.announce_by:
        return SKIPPED
    if by_itself:
        life.skip_to(life.model.announce_by + 60)
    else:
        life.order("announce")
    life.model.stage, life.model.announce_by = "published", 0


@step(["published"], needs=["slate"], weight=6, most=1)
def decline(life):
    """By the unopposed treasurer, which leaves the model's count as it is."""
    if life.model.turnout() < max(MINIMUM, life.model.quorum()):
        return SKIPPED
    life.order("decline", question=1, option=0)
    life.can_repeat_orders = False
    life.eventually(DID_ITS_JOB, lambda: life.read_console()["result"]["posts"][1]["winners"])
    return None


@step(OVER, leads_to="gone", weight=6)
def delete_members(life):
    check_end(life)
    for secret in life.photographs[:1] + life.unpublished:
        life.eventually(VIEWS, lambda: "/offsite/" not in str(files_with(life.site, secret)))
    life.eventually(DID_ITS_JOB, lambda: (r := life.order("delete", status=0)).status != 202 and
                    r.body)
    life.eventually(DID_ITS_JOB, lambda: not life.read_console().get("is_deleted"))
    life.eventually(ERASED, lambda: list(pathlib.Path(life.api.folder).rglob("bounce*")))
    for secret in ANY_ADDRESS, *life.unpublished:
        check_erased(life, secret)
    check_photographs_erased(life)
    life.model.stage = "gone"


# --- time and the trustees ----------------------------------------------------------------------

@step(WAITING, leads_to="voting", earliest=1, weight=14, most=1)
def open_polls(life):
    life.skip_to(life.model.opens)
    life.model.stage = "voting"
    settle(life)
    for m in life.model.having("no code"):
        print_pack(life, m, "Elm Street", has_code=False)
    if not life.trustees:
        life.key_file = read(life.api.folder, "private", "trustee", "1.key")
    back_up(life)


def last_votes(life, is_busy):
    """Without these, most elections would have too few ballots for a result."""
    if is_busy and life.model.stage == "voting":
        cast(life, life.model.yet_to_vote()[:max(MINIMUM - life.model.turnout(), 1)])


@step(VOTING, needs=["paper"], leads_to="typing", earliest=4, weight=4)
def pass_deadline(life, is_busy=(True, True, False)):
    last_votes(life, is_busy)
    life.skip_to(life.model.closes + 360)
    life.model.stage = "typing"


@step(OPEN, leads_to="counting", earliest=5, weight=10)
def close(life, is_busy=(True, True, True, False)):
    last_votes(life, is_busy)
    life.skip_to(max(life.model.closes, life.model.typing_ends) + 120)
    life.model.stage = "counting"


@step(["counting"], needs=["people"], most=1, weight=8)
def first_share(life):
    if life.model.totals() is None:
        return SKIPPED
    life.trustees.counting = 1
    life.eventually(ENDS, lambda: not life.trustees.decrypted and "no trustee was asked to count")
    check_one_count(life)


@step(["counting"], needs=["people"], most=1)
def ask_to_count(life):
    """These ballots are not mixed, so no trustee can take another's place."""
    status = life.api.order("ask-to-count", trustee=2, status=0).status
    require(ONCE, status not in (409, 422) and f"ask-to-count gave {status}")


@step(["counting"], leads_to="held", weight=16)
def count(life):
    if life.trustees:
        life.trustees.counting = 2
    settle(life)


# --- the operator, and accidents ----------------------------------------------------------------

def make_backup(life):
    life.backed_up_at, life.can_repeat_orders = life.site.now(), True
    life.site.operate("backup")
    for m in life.model.members:
        m.is_backed_up = True


@step(ALWAYS, weight=3)
def back_up(life):
    """An hour then passes, so that this generation is kept."""
    make_backup(life)
    life.site.pass_minutes(61)


def restart(life):
    life.site.start()
    restoring.wait_for_gateway(life)
    try_cancelled_codes(life, life.model.members)
    settle(life)


@step(WAITING + ALWAYS, weight=2, can_hurry=True)
def kill(life):
    life.site.crash()
    restart(life)


@step(OPEN, most=1, can_hurry=True)
def stop_and_resume(life):
    for action in ("stop", "resume"):
        life.site.operate("election", action, str(life.api.id))
    life.model.was_stopped = True
    restoring.wait_for_gateway(life)
    settle(life)


@step(RUNNING, weight=2, most=1, can_hurry=True)
def damage_node(life, node=range(3), files=("votes.log", "*.log", "*")):
    life.site.crash()
    paths = list(pathlib.Path(life.api.folder, f"private/server-{node}/data").rglob(files))
    for path in filter(pathlib.Path.is_file, paths):
        path.unlink()
    restart(life)
    return None if paths else SKIPPED


@step(ALWAYS, most=1)
def damage_backup(life, copy=("offsite", "home/backup")):
    make_backup(life)
    part = max(pathlib.Path(life.site.path(copy)).glob(f"kalpis-server-*/{life.api.id}.*"))
    with open(part, "r+b") as f:
        f.seek(1000)
        f.write(bytes(16))
    make_backup(life)
    require(DID_ITS_JOB, part.exists() and part.read_bytes()[1000:1016] == bytes(16) and
            f"{part} is still damaged")


@step(ALWAYS, most=1)
def lose_database(life):
    os.truncate(life.site.path("home", "private", "server.db"), 0)
    life.site.operate("restore", "--database", typed=life.site.recovery_key)
    restoring.wait_for_gateway(life)
    settle(life)


@step(ALWAYS, most=1)
def undo_database(life):
    for words in [], ["--undo"]:
        life.site.operate("restore", "--database", "--yes", *words, typed=life.site.recovery_key)
    restoring.wait_for_gateway(life)
    settle(life)


def generation_time(life, index):
    times = backup_times(life.site, life.api)
    text = times[index % len(times)]
    return text, seconds_of(text)


def before_loss(life):
    """Returns what the restore may lose."""
    if life.model.stage != "voting" or not life.can_repeat_orders:
        make_backup(life)
        return {}
    return {"safe_before": life.backed_up_at, "loses_orders": True}


@step(ALWAYS, most=1)
def lose_folder(life):
    losses = before_loss(life)
    remove_folder(life.site, life.api.folder)
    restoring.restore(life, "--election", str(life.api.id), "--yes", **losses)


@step(ALWAYS, weight=2, most=1)
def lose_server(life, goes_back=(False, False, True)):
    losses, words = before_loss(life), []
    if goes_back:
        at, moment = generation_time(life, 0)
        words, losses["safe_before"] = ["--at", at], min(moment, life.backed_up_at)
    life.site.lose()
    restoring.restore(life, *words, life.site.path("offsite"), **losses)


@step(ALWAYS, weight=2, most=1, can_hurry=True)
def restore_newest(life):
    restoring.restore(life, "--election", str(life.api.id), "--yes",
                      may_refuse=life.model.stage not in OPEN)


@step(ALWAYS, weight=6, earliest=2, can_hurry=True)
def restore_earlier(life, generation=(0, 0, 1, 2)):
    at, moment = generation_time(life, generation)
    restoring.restore(life, "--election", str(life.api.id), "--at", at, "--yes", safe_before=moment,
                      may_refuse=life.model.stage not in OPEN or life.model.restores > 0)


@step(ALWAYS, needs=["restore_earlier"], weight=3, most=1, can_hurry=True)
def undo_restore(life):
    restoring.restore(life, "--election", str(life.api.id), "--undo", "--yes",
                      safe_before=0, may_refuse=True)


@step(ALWAYS, leads_to="gone", earliest=8, weight=2, can_hurry=True)
def erase(life):
    site, number = life.site, str(life.api.id)
    code, output = site.attempt("election", "erase", number, "--yes")
    require(DID_ITS_JOB, code != 0 and f"an erasure failed: {output}")
    life.eventually(ERASED, lambda: require(ERASED, files_with(site, ANY_ADDRESS)),
                    is_attended=False)
    for secret in life.photographs[:1] + life.unpublished:
        life.eventually(ERASED, lambda: files_with(site, secret), is_attended=False)
    life.api.get(status=404)
    code, output = site.attempt("restore", "--election", number, "--yes", typed=site.recovery_key)
    require(DID_ITS_JOB, code == 0 and output)
    life.model.stage = "gone"


# --- a whole plan -------------------------------------------------------------------------------

def take(life, name, values, pause_s=None):
    if pause_s is None:
        settle(life)
    else:
        time.sleep(pause_s)
    perform(life, name, values)


def perform(life, name, values):
    life.log.append(f"{time.strftime('%H:%M', time.gmtime(life.site.now()))} {name} {values}")
    life.was_settled, life.is_settled = life.is_settled, False
    if STEPS[name](life, **values) is not SKIPPED:
        life.taken.append(name)
    invariants.check_rows(life)


def follow(life, plan):
    """Takes the plan's steps, and then those that are left until the result is public."""
    life.start()
    if life.trustees and "early_backup" not in life.without:
        # A backup cannot pause a service that starts during it, and would ask to be repeated.
        life.site.wait_for("the service", lambda: os.path.exists(
            life.site.path("home", "running", str(life.api.id))))
        back_up(life)   # nothing happens until they act, so this is from before the opening
    if "replaced_trustee" in life.model.options:
        trustee_steps.replace_trustee(life)
    if life.model.stage == "waiting":
        settle(life)
    else:
        open_polls(life)
    for name, values, pause_s in plan["steps"]:
        if name not in life.without:
            take(life, name, values, pause_s)
    for stages, name, values in ((WAITING, "open_polls", {}), (OPEN, "close", {"is_busy": True}),
                                 (["counting"], "count", {}),
                                 (["held"], "announce", {"by_itself": False})):
        if life.model.stage in stages:
            take(life, name, values)
    if (life.model.stage == "published" and "slate" in life.model.options and
            "decline" not in (*life.taken, *life.without)):   # few plans get far enough to draw it
        take(life, "decline", {})
    if life.model.stage != "gone":
        settle(life)
        check_end(life)
