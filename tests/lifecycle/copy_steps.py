"""
copy_steps.py: steps in which a server has more than one copy: a snapshot and its rollback, an old
machine that is switched on again, and a move.  Meetings share the functions in the first part.
"""
import contextlib
import os
import pathlib
import re
import shutil
import time

import restoring
from invariants import (BACKUP_KEPT, CAN_VOTE, DID_ITS_JOB, ENDS, ONE_COUNT, RECEIPT, STALE_STOPS,
                        check_codes, require, settle)
from model import MINIMUM
from parties import has_stopped
from testlib.servers.outages import set_clock_wrong
from testlib.servers.stale_cases import (copy_folder, full_backups, old_dns_answer, second_machine,
                                         send_backups_to, unreachable_backups)
from steps import (ALWAYS, ANYBODY, EITHER, OPEN, SKIPPED, VOTING, WAITING, cast, close,
                   last_votes, lose_server, make_backup, remove, restart, step)

FATES = ("silent", "empty", "full", "rolled back", "changed")   # of a destination


def back_up_a_new_draft(life):
    """Returns a draft that no earlier copy of the disk knows."""
    draft = life.api.organiser.create()
    make_backup(life)
    return draft


def check_stale(life, server, draft, place="offsite"):
    """A stale server refuses even a backup that its operator asks for."""
    code, output = server.attempt("backup")
    parts = pathlib.Path(life.site.path(place)).glob(f"kalpis-server-*/{draft.id}.*")
    require(BACKUP_KEPT, not any(parts) and f"a later election is gone from the backup: {output}")
    require(STALE_STOPS, (code == 0 or server.attempt("status")[0] == 0) and output)


def check_no_voting(life):
    try:
        life.fetch("/open")
    except (ConnectionError, FileNotFoundError):
        return
    require(STALE_STOPS, "the gateway of a stale copy is open")


def start_old_machine(life, disk, backs_up):
    """It keeps running until the end of the plan."""
    draft = back_up_a_new_draft(life)
    life.site.old_machine = life.site.cleanup.enter_context(second_machine(life.site, disk))
    life.site.old_machine.start()
    if backs_up:
        check_stale(life, life.site.old_machine, draft)


@contextlib.contextmanager
def other_destination(life):
    """Afterwards the backups go to `offsite` again, where the other steps expect them."""
    site = life.site
    os.mkdir(place := site.path("elsewhere"))
    site.give(place)
    send_backups_to(site, place)
    yield place
    send_backups_to(site, site.path("offsite"))
    make_backup(life)
    shutil.rmtree(place)


@contextlib.contextmanager
def destination_becomes(life, fate):
    """The server is off. An earlier state of the destination is in the folder `earlier`."""
    site = life.site
    if fate == "empty":
        shutil.rmtree(site.path("offsite"))
        os.mkdir(site.path("offsite"))
    elif fate == "rolled back":
        copy_folder(site.path("earlier"), site.path("offsite"))
    shutil.rmtree(site.path("earlier"))
    with (unreachable_backups(site) if fate == "silent" else full_backups(site) if fate == "full"
          else other_destination(life) if fate == "changed" else contextlib.nullcontext()):
        yield


def keep_destination(life):
    """Switches the server off, and copies its destination to `earlier`."""
    make_backup(life)
    life.site.crash()
    copy_folder(life.site.path("offsite"), life.site.path("earlier"))


def move_home(life):
    site = life.site
    site.operate("move")
    site.lose()
    site.operate("restore", site.path("offsite"), typed=site.recovery_key)


# --- elections ----------------------------------------------------------------------------------

@step(WAITING + ALWAYS, weight=5, most=1, can_hurry=True)
def snapshot(life):
    life.snapshot = life.site.snapshot()


@step(ALWAYS, needs=["snapshot"], weight=14)
def roll_back(life, unsaved_votes=(0, 0, 1)):
    draft = back_up_a_new_draft(life)
    if life.model.stage == "voting":
        cast(life, life.model.yet_to_vote()[:unsaved_votes])
    life.site.roll_back(life.snapshot)
    check_stale(life, life.site, draft)
    if life.model.stage == "voting":
        check_no_voting(life)
    restoring.restore(life, "--yes", command="recover", safe_before=life.backed_up_at)
    draft.get()


@step(ALWAYS, needs=["snapshot"], weight=7, most=1)
def roll_back_to_former_destination(life):
    site = life.site
    with other_destination(life) as place:
        draft = back_up_a_new_draft(life)
        site.roll_back(life.snapshot)
        check_stale(life, site, draft, "elsewhere")
        code, output = site.attempt("recover", "--yes", typed=site.recovery_key)
        require(BACKUP_KEPT, (code == 0 or f"recover {place}" not in output) and output)
        restoring.restore(life, place, "--yes", command="recover", safe_before=life.backed_up_at)
        draft.get()


@step(OPEN, needs=["snapshot"], leads_to="counting", earliest=3, weight=14)
def boot_after_the_close(life):
    """The snapshot ends its own chain before it reaches its backups, which have every ballot."""
    site, model = life.site, life.model
    last_votes(life, is_busy=True)
    settle(life)
    draft, life.is_settled = back_up_a_new_draft(life), False
    site.crash()
    life.skip_to(max(model.closes, model.typing_ends) + 3600)
    with unreachable_backups(site):
        site.roll_back(life.snapshot)
        life.eventually(ENDS, lambda: still_voting(life), is_attended=False)
    check_stale(life, site, draft)
    model.stage = "counting"
    restoring.restore(life, "--yes", command="recover", safe_before=life.backed_up_at)


def still_voting(life):
    """A snapshot from before the opening has no vote to end."""
    life.site.pass_minutes(0.5)
    seen = life.read_console()
    state = f"{seen['phase']}: {seen['problems']}"
    return seen["phase"] != "counting" and "before voting could open" not in state and state


@step(VOTING, leads_to="counting", earliest=4, weight=3)
def undo_merge_after_the_close(life):
    """The operator keeps the snapshot's later order and drops a ballot, but then undoes that."""
    site, model = life.site, life.model
    last_votes(life, is_busy=True)
    members = [m for m in model.yet_to_vote() if m.address]
    if len(members) < 2 or model.turnout() < MINIMUM or model.typing_ends:
        return close(life, is_busy=False)
    settle(life)
    disk = site.snapshot()
    cast(life, members[:1])
    draft, life.is_settled = back_up_a_new_draft(life), False
    site.crash()
    site.pass_minutes(20)
    with unreachable_backups(site), site.operator_away():   # an approval would start the count
        site.roll_back(disk)
        restoring.wait_for_gateway(life)
        members[1].cancel_code("online")
        life.order("resend", member=members[1].number, address=members[1].address, now=True)
        check_codes(life)
        life.skip_to(model.closes + 120)
        life.eventually(ENDS, lambda: still_voting(life), is_attended=False)
    check_stale(life, site, draft)
    output = site.operate("recover", "--keep=disk", "--yes", typed=site.recovery_key)
    require(RECEIPT, "1 recorded ballot was dropped" not in output and output)
    life.eventually(ONE_COUNT, lambda: nobody_is_asked(life), is_attended=False)
    model.stage, model.restores = "counting", model.restores + 1
    return restoring.restore(life, "--election", str(life.api.id), "--undo", "--yes",
                             safe_before=life.backed_up_at)


def nobody_is_asked(life):
    life.site.pass_minutes(0.2)
    if life.trustees:
        return "restore" not in life.fetch("/state").json["trustees"][0] and "no question"
    return "no record of running" not in life.site.operate("approve") and "no question"


@step(VOTING, weight=2, most=1)
def vote_on_two_copies(life, first=ANYBODY):
    """The backup server is away during a rollback, so voting goes on.  The other copy has the newer
    order, so its ballots count, and those from this one only for codes that it has not used."""
    site, members = life.site, life.model.yet_to_vote(first)
    if len(members) < 3:
        return SKIPPED
    (removed, twice, once), disk = members[:3], site.snapshot()
    cancelled_link = removed.link
    cast(life, [twice])
    remove(life, first, now=True)
    settle(life)
    draft, life.is_settled = back_up_a_new_draft(life), False
    site.crash()
    with unreachable_backups(site):
        site.roll_back(disk)
        restoring.wait_for_gateway(life)
        cast(life, [once])
        screens = life.browsers.cast({cancelled_link: [[0]],
                                      twice.link: [[(twice.ballot.choice + 1) % 3]]})
        require(STALE_STOPS, set(screens.values()) != {"voted"} and screens)
    check_stale(life, site, draft)
    return restoring.restore(life, "--yes", command="recover")


@step(ALWAYS, weight=2, most=1)
def old_machine_returns(life, backs_up=EITHER):
    disk = life.site.snapshot()
    lose_server(life, goes_back=False)
    start_old_machine(life, disk, backs_up)


@step(VOTING, weight=3, most=1)
def old_dns(life, later_votes=(0, 1, 2)):
    """The replacement meets the lost server at its own address, and only the lost one may stop."""
    site = life.site
    make_backup(life)
    disk = site.snapshot()
    lose_server(life, goes_back=False)
    cast(life, life.model.yet_to_vote()[:later_votes])
    life.is_settled = False
    with old_dns_answer(site, disk) as (old, leads_to, asked):
        while len(set(asked)) < 4:   # two from each copy
            count = len(asked)
            site.pass_minutes(1)
            life.eventually(STALE_STOPS, lambda: len(asked) == count and "no challenge", False)
            require(STALE_STOPS, has_stopped(site) and "the replacement has stopped")
        leads_to[0] = site
        life.eventually(STALE_STOPS, lambda: not has_stopped(old) and "the lost server runs")
    settle(life)


@step(WAITING + ALWAYS, weight=3, most=1, can_hurry=True)
def move(life):
    """The model does not change, so nothing may be lost, and the report may name no restore."""
    def told_of_a_restore():
        return [m.number for m in life.model.members for text in life.site.inbox(m.address)
                if "restored" in text and "#nominate" not in text]

    before = told_of_a_restore() if "replacement_lost" in life.model.options else []
    move_home(life)
    restart(life)
    told = told_of_a_restore()
    require(DID_ITS_JOB, life.model.restores == 0 and told != before and
            f"told of a restore: {told}")


@step(WAITING + ALWAYS, most=1, can_hurry=True)
def call_off_move(life):
    life.site.operate("move")
    life.site.operate("recover", "--yes")
    restoring.wait_for_gateway(life)
    settle(life)


@step(VOTING, weight=2, most=1)
def call_off_finished_move(life, later_votes=(0, 2)):
    """The new machine has run, and its ballots must come back to the old one."""
    site = life.site
    site.operate("move")
    disk = site.snapshot()
    site.lose()
    site.restore()
    restoring.wait_for_gateway(life)
    cast(life, life.model.yet_to_vote()[:later_votes])
    make_backup(life)
    site.roll_back(disk)
    restoring.restore(life, "--yes", command="recover", safe_before=life.backed_up_at)


@step(VOTING, weight=5, most=1)
def reboot(life, destination=("sound", *FATES), minutes=(2, 15)):
    """Nothing is lost, so the server must not stop, whatever has become of its backups."""
    site = life.site
    if life.model.closes - site.now() < 3600:
        return SKIPPED
    keep_destination(life)
    if destination == "rolled back":
        site.start()
        back_up_a_new_draft(life)
        site.crash()
    site.pass_minutes(minutes)
    life.model.was_rebooted = True
    life.model.lacks_evidence |= destination != "sound"
    with destination_becomes(life, destination):
        site.start()
        restoring.wait_for_gateway(life)
    make_backup(life)
    return settle(life)


@step(VOTING, weight=4, most=1)
def declare_rollback(life, destination=FATES[:4], unsaved_votes=(0, 2)):
    """The destination does not show the later votes, so only the operator knows."""
    site = life.site
    keep_destination(life)
    disk, since = site.snapshot(), site.now()
    with (contextlib.nullcontext() if destination in ("empty", "rolled back") else
          full_backups(site) if destination == "full" else unreachable_backups(site)):
        restart(life)
        cast(life, life.model.yet_to_vote()[:unsaved_votes])
        site.attempt("backup")
        site.crash()
    with destination_becomes(life, destination):
        site.roll_back(disk)
        restoring.restore(life, "--rolled-back",
                          time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime(since)), "--yes",
                          command="recover", safe_before=since)
    make_backup(life)


def count_unanswered(life, lost):
    """The mail server starts late, and the operator never answers the question about the gap."""
    site, model = life.site, life.model
    site.mailbox.refusal, site.mailbox.refusals = b"421 Starting\r\n", 10 ** 6
    site.start()
    restoring.wait_for_gateway(life)
    life.eventually(RECEIPT, lambda: not site.questions() and "no question", is_attended=False)
    site.mailbox.refusals = 0
    for m in lost:
        m.ballot.recorded_since = None
        model.once_lost.append(m.ballot)
    model.restores, life.is_settled = model.restores + 1, False
    life.skip_to(max(model.closes, model.typing_ends) + 120)
    life.eventually(ENDS, lambda: still_voting(life), is_attended=False)
    life.eventually(RECEIPT, lambda: site.pass_minutes(0.2) or not os.path.exists(
        site.path("home", "hosted", str(life.api.id), "count-waiting")), is_attended=False)
    site.pass_minutes(24 * 60 + 1)
    life.eventually(ENDS, lambda: os.path.exists(
        site.path("home", "hosted", str(life.api.id), "count-held")), is_attended=False)
    model.stage = "counting"


def can_lose_unanswered(life):
    """The operator would have to answer for an old machine, and tellers would go on typing."""
    model = life.model
    return not (life.site.old_machine or model.typing_ends or model.closes - life.site.now() < 7200)


@step(VOTING, leads_to="counting", earliest=3, weight=3)
def roll_back_unanswered(life):
    """The snapshot includes the backups."""
    site, lost = life.site, life.model.yet_to_vote()[:1]
    if not can_lose_unanswered(life):
        return close(life, is_busy=False)
    keep_destination(life)
    disk = site.snapshot()
    restart(life)
    cast(life, lost)
    site.lose()
    site.pass_minutes(30)
    copy_folder(disk, site.home)
    with destination_becomes(life, "rolled back"):
        return count_unanswered(life, lost)


@step(VOTING, leads_to="counting", earliest=3, weight=3)
def restore_move_twice(life):
    site, lost = life.site, life.model.yet_to_vote()[:1]
    if not can_lose_unanswered(life):
        return close(life, is_busy=False)
    move_home(life)
    copy_folder(site.path("offsite"), site.path("earlier"))
    restart(life)
    cast(life, lost)
    site.lose()
    site.pass_minutes(30)
    with destination_becomes(life, "rolled back"):
        site.operate("restore", site.path("offsite"), typed=site.recovery_key)
        return count_unanswered(life, lost)


@step(VOTING, weight=2, most=1)
def boot_past_the_close(life):
    """The clock is wrong until the server has noticed that."""
    site = life.site
    if site.old_machine:   # it has the same clock
        return SKIPPED
    life.eventually(DID_ITS_JOB, lambda: not os.path.exists(
        site.path("home", "hosted", "trusted-time")), is_attended=False)
    site.crash()
    set_clock_wrong(site, int(life.model.closes - site.now()) + 3600)
    site.start()
    life.eventually(CAN_VOTE, lambda: "clock has jumped" not in site.attempt("status")[1],
                    is_attended=False)
    set_clock_wrong(site, 0)
    life.is_settled = False
    restoring.wait_for_gateway(life)
    return settle(life)


@step(ALWAYS, most=1)
def replace_recovery_key(life):
    if life.snapshot or life.site.old_machine:
        return SKIPPED
    output = life.site.operate("backup", "--new-key")
    life.site.recovery_key = re.search(r"recovery_key=(\w+)", output)[1]
    return make_backup(life)
