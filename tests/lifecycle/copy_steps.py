"""
copy_steps.py: steps in which a server has more than one copy: a snapshot and its rollback, an old
machine that is switched on again, and a move.  Meetings share the functions in the first part.
"""
import contextlib
import pathlib
import re
import shutil
import time

import restoring
from invariants import BACKUP_KEPT, DID_ITS_JOB, STALE_STOPS, require, settle
from testlib.servers.stale_cases import second_machine, unreachable_backups
from steps import (ALWAYS, ANYBODY, EITHER, SKIPPED, VOTING, WAITING, cast, lose_server,
                   make_backup, remove, restart, step)


def back_up_a_new_draft(life):
    """Returns a draft that no earlier copy of the disk knows."""
    draft = life.api.organiser.create()
    make_backup(life)
    return draft


def check_stale(life, server, draft):
    """A stale server refuses even a backup that its operator asks for."""
    code, output = server.attempt("backup")
    parts = pathlib.Path(life.site.path("offsite")).glob(f"kalpis-server-*/{draft.id}.*")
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


@step(WAITING + ALWAYS, weight=3, most=1, can_hurry=True)
def move(life):
    """The model does not change, so nothing may be lost, and the report may name no restore."""
    move_home(life)
    restart(life)
    told = [m.number for m in life.model.members
            if any("restored" in text and "#nominate" not in text
                   for text in life.site.inbox(m.address))]
    require(DID_ITS_JOB, life.model.restores == 0 and told and f"told of a restore: {told}")


@step(WAITING + ALWAYS, most=1, can_hurry=True)
def call_off_move(life):
    life.site.operate("move")
    life.site.operate("recover", "--yes")
    restoring.wait_for_gateway(life)
    settle(life)


@step(VOTING, weight=3, most=1)
def reboot(life, destination=("sound", "silent", "empty", "rolled back"), minutes=(2, 15)):
    """Nothing is lost, so the server must not stop, whatever has become of its backups."""
    site, offsite = life.site, pathlib.Path(life.site.path("offsite"))
    if life.model.closes - site.now() < 3600:
        return SKIPPED
    mark, = offsite.glob("kalpis-lineage-*")
    earlier = mark.read_bytes()
    back_up_a_new_draft(life)
    site.crash()
    site.pass_minutes(minutes)
    if destination == "empty":
        mark.unlink()
        for folder in offsite.glob("kalpis-server-*"):
            shutil.rmtree(folder)
    elif destination == "rolled back":
        mark.write_bytes(earlier)
    with unreachable_backups(site) if destination == "silent" else contextlib.nullcontext():
        site.start()
        restoring.wait_for_gateway(life)
    make_backup(life)
    return settle(life)


@step(VOTING, weight=2, most=1)
def declare_rollback(life, unsaved_votes=(0, 2)):
    """No backup has seen the later votes, so only the operator knows."""
    site = life.site
    make_backup(life)
    site.crash()
    disk, since = site.snapshot(), site.now()
    with unreachable_backups(site):
        restart(life)
        cast(life, life.model.yet_to_vote()[:unsaved_votes])
        site.crash()
    site.roll_back(disk)
    restoring.restore(life, "--rolled-back", time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime(since)),
                      "--yes", command="recover", safe_before=since)


@step(ALWAYS, most=1)
def replace_recovery_key(life):
    if life.snapshot or life.site.old_machine:
        return SKIPPED
    output = life.site.operate("backup", "--new-key")
    life.site.recovery_key = re.search(r"recovery_key=(\w+)", output)[1]
    return make_backup(life)
