"""
gap_cases.py: gaps in the record of presence, and ordinary events that must leave none open
(docs/spec/server-copies.md §3).

The receipts say Ben 5, Ada 3, and the state that survives an accident has Ada 3, Ben 2. The
operator answers truly or not at all, but adds --yes to whatever the server waits for.
"""
import glob
import os
import pathlib
import re
import shutil
import signal
import struct
import subprocess
import tempfile
import time

from testlib import expect, write_file
from testlib.meetings.server_meetings import Meeting
from testlib.terminal import Terminal
from testlib.servers.api_cases import draft, has, in_days, member_list, people, wait_mail
from testlib.servers.last_steps import skip_to_count, verify_result
from testlib.servers.mock_ssh import PLACE, MockSsh
from testlib.servers.operated_server import remove, restore
from testlib.servers.outages import set_clock_wrong
from testlib.servers.partner_harness import OperatedServer, send
from testlib.servers.restore_cases import (ADA, BEN, backed_up_server, replace, start_election,
                                           vote, wait_open, withhold_newer)
from testlib.servers.stale_cases import (address_leads_to, copy_folder, copy_state, recover,
                                         second_machine, send_backups_to, wait_stale)
from accident_cases import (ALL, EARLY, LATE, LOST, MISSING, RESTORED, UNCHECKED, expect_result,
                            gap_question, minute, opened, result_text, say_none_did,
                            server_with_backup_host, server_with_second_disk, wait_for_result,
                            wait_for_trustees_question)

HOST_IS_OFF = [["sh", "-c", "echo 'ssh: connect: No route to host' >&2; exit 255"]] * 9999
NONE_DID, ONE_DID, UNKNOWN = ((RESTORED + ".*do not know", choice) for choice in (1, 2, 3))
GO_AHEAD = ("change nothing", 1)
VOID = "that vote is void"


def words(text):
    return " ".join(text.split())


def at_terminal(s, command, *answers):
    with Terminal(s.command(*command), env={**s.env, "LC_ALL": "C", "KALPIS_IN_CONTAINER": "1"}) \
            as terminal:
        for question, answer in answers:
            terminal.answer(question, answer)
        expect(terminal.wait(), 0, terminal.screen)


def restore_at_terminal(s, place, *answers):
    at_terminal(s, ["restore", place], ("recovery key", s.recovery_key), *answers)


def move(s, place=None):
    s.operate("move")
    s.lose()
    restore_at_terminal(s, place or s.path("offsite"), NONE_DID)


def stay_logged_in(s, e):
    e.organiser.token = s.operate("token", e.organiser.address).split("token=")[1]
    e.get()


def snapshot_with_backups(s):
    """A snapshot of the whole machine, whose second disk has the backups."""
    s.wait_for_monitor()
    s.freeze()
    copy_folder(s.path("offsite", "."), s.path("earlier"))
    return s.snapshot()


def roll_back_with_backups(s, disk):
    s.crash()
    s.pass_minutes(120)
    withhold_newer(s, "earlier")
    s.roll_back(disk)


def reboot(s, minutes):
    s.wait_for_monitor()
    s.crash()
    s.pass_minutes(minutes)
    s.start()


def told(s, e, member=6):
    """Returns the result page, and this member's last mail."""
    wait_mail(s, f"member{member}@", "have been counted")
    return result_text(s, e), words(s.mailbox.texts(f"member{member}@")[-1])


def count(s, e):
    stay_logged_in(s, e)
    wait_for_result(s, e, approves=True)


def is_warned(s, e):
    """In the first lines of the page and of the mail, which must agree."""
    on_page, in_mail = (MISSING in re.split("Ada Quill|Ben Stone", text)[0] for text in told(s, e))
    expect(on_page, in_mail, "the warning on the page and in the mail")
    return on_page


def expect_warning(s, e, warnings=(LOST, UNCHECKED)):
    expect_result(s, e, EARLY, warnings, approves=True)


def expect_peace(s, e):
    """All ballots count, without a question, a wait or a warning."""
    expect_result(s, e, ALL)
    expect(s.operator_mail("server approve"), [], "the questions")


def expect_peace_after_a_no(s, e):
    """The mail has the exact command, and one answer is enough."""
    mail = words(wait_mail(s, "operator@", RESTORED))
    s.operate(*re.search(r"kalpis server (approve \w{12} --ballots-taken=no)", mail)[1].split())
    expect(s.questions(), [], "further questions")
    expect_result(s, e, ALL)


# --- drafts --------------------------------------------------------------------------------------

def new_draft(s):
    e = s.login().create()
    e.put("/draft", draft(s, closes=in_days(s, 0.4), minimum=5,
                          questions=[people("Ada Quill", "Ben Stone")]))
    e.put("/files/members", member_list(12))
    return e


def start(e, **answer):
    e.get()
    receipt = e.order("start", **answer)
    e.origin = e.get()["origin"]
    return receipt["what"]


def is_asked(e):
    return "started-before" in [problem["code"] for problem in e.get()["problems"]]


def start_and_take_ballots(s, e):
    s.pass_minutes(60)
    start(e)
    vote(s, e, LATE)
    wait_mail(s, "member12@", e.origin)
    s.mailbox.messages.clear()


def start_again(s, e, first_origin):
    """The three members with a receipt ignore the second invitation."""
    s.wait_for("the console", lambda: e.get(status=0).status == 200)
    expect(is_asked(e), True, "the question to the organiser")
    has(start(e, started_before=True), "earlier start")
    expect(e.origin == first_origin, False, "the same address")
    has(words(wait_mail(s, "member6@", e.origin)), VOID)
    vote(s, e, EARLY)
    expect((s.questions(), s.operator_mail("server approve")), ([], []), "the operator's questions")
    count(s, e)
    expect(is_warned(s, e), True, "the warning")
    for text in told(s, e):
        has(text, "earlier start are void")


def snapshot_of_the_draft(declares=False):
    with server_with_second_disk() as s:
        e = new_draft(s)
        s.operate("backup")
        disk, since = snapshot_with_backups(s), minute(s.now())
        start_and_take_ballots(s, e)
        s.operate("backup")
        roll_back_with_backups(s, disk)
        if declares:
            s.operate("recover", "--rolled-back", since, "--yes")
        start_again(s, e, e.origin)


def snapshot_of_the_draft_declared():
    snapshot_of_the_draft(declares=True)


def restore_of_the_draft():
    """The server and its second disk are lost. The copy on a USB drive has the draft."""
    with server_with_second_disk() as s:
        e = new_draft(s)
        s.operate("backup")
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        start_and_take_ballots(s, e)
        s.lose()
        withhold_newer(s, "earlier")
        s.restore()
        start_again(s, e, e.origin)


def restore_of_the_drafts_folder():
    """The server keeps running, and the organiser looks before its monitor's next minute."""
    with server_with_second_disk() as s:
        e = new_draft(s)
        s.operate("backup")
        remove(s, e.folder)
        s.pass_minutes(30 - s.now() % 60 / 60)
        s.wait_for_monitor()
        restore(s, "--election", e.id)
        expect(is_asked(e), True, "the question to the organiser")
        start(e, started_before=False)
        vote(s, e, ALL)
        expect_peace(s, e)


def rollback_of_the_draft_then_restore():
    """The operator's no is true, because it is about the time since the last backup."""
    with server_with_second_disk() as s:
        e = new_draft(s)
        s.operate("backup")
        reboot(s, 120)   # as after a snapshot of the disk, which keeps every file's inode and times
        expect(is_asked(e), True, "the question after the rollback")
        stay_logged_in(s, e)
        s.operate("backup")
        s.lose()
        restore(s, s.path("offsite"), "--ballots-taken=no")
        s.start().wait_for("the console", lambda: e.get(status=0).status == 200)
        expect(is_asked(e), True, "the question after the restore")


def snapshot_from_before_the_draft():
    with OperatedServer() as s:
        s.wait_for_monitor()
        disk = s.snapshot()
        start_and_take_ballots(s, lost := new_draft(s))
        s.roll_back(disk)
        start_again(s, new_draft(s), lost.origin)


def healthy_outage_of_a_draft():
    """The organiser says no. Two weeks later, a new draft is not asked."""
    with OperatedServer() as s:
        e = new_draft(s)
        origin = e.get()["origin"]
        reboot(s, 30)
        expect(is_asked(e), True, "the question to the organiser")
        start(e, started_before=False)
        expect((e.origin, VOID in words(wait_mail(s, "member6@", origin))), (origin, False),
               "the invitation")
        vote(s, e, ALL)
        expect_peace(s, e)
        s.pass_minutes(15 * 24 * 60)
        expect(is_asked(new_draft(s)), False, "a question much later")


def healthy_outage_of_a_draft_that_a_script_starts():
    """It must answer. If it does not know, the operator can answer later, as `status` advises."""
    with OperatedServer() as s:
        e = new_draft(s)
        origin = e.get()["origin"]
        reboot(s, 30)
        refusal = e.order("start", status=422).body.decode()
        expect(("started_before" in refusal, e.get()["origin"]), (True, origin), refusal)
        has(start(e, started_before=True), "tell the server's operator")
        vote(s, e, ALL)
        say_none_did(s, re.search(r"approve (\w+) --ballots-taken=no", s.attempt("status")[1])[1])
        expect_peace(s, e)


# --- moves ---------------------------------------------------------------------------------------

def rollback_then_move(refuses=False):
    """After a rollback without backups, the operator leaves that provider. A move needs backups."""
    s = OperatedServer()
    os.mkdir(s.path("offsite"))
    s.env["PATH"] = MockSsh(s, s.path("offsite")).path
    with s:
        e = opened(s)
        s.wait_for_monitor()
        disk = s.snapshot()
        vote(s, e, LATE)
        s.crash()
        s.pass_minutes(60)
        s.roll_back(disk)
        question, _ = gap_question(s)
        if refuses:
            s.operate("approve", question, "--no")
        s.configure({"backup": {"target": PLACE}})
        s.set_up()
        move(s, PLACE)
        wait_open(s.start(), e)
        s.operate("backup")
        expect((s.questions(), copy_state(s)), ([question], "unchecked"), "after the move")
        expect("You have refused" in s.operate("approve"), refuses, "the refusal")
        if refuses:
            stay_logged_in(s, e)
            skip_to_count(e)
            s.wait_for("the organiser's notice", lambda: s.pass_minutes(0.2) or
                       "operator" in [problem["code"] for problem in e.get()["problems"]])
            s.pass_minutes(25 * 60)
            time.sleep(12)
            expect(e.get()["phase"], "counting", "the phase a day later")
        expect_warning(s, e)


def refusal_then_move():
    rollback_then_move(refuses=True)


def snapshot_while_stopped_for_a_move():
    """The move is called off, because the new machine is not ready. It never runs."""
    with server_with_second_disk() as s:
        e = opened(s)
        s.operate("move")
        s.freeze()
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        disk = s.snapshot()
        s.operate("recover", "--yes")
        vote(s, e, LATE)
        s.operate("backup")
        roll_back_with_backups(s, disk)
        at_terminal(s, ["recover"], ONE_DID, GO_AHEAD)
        expect_warning(s, e)


def restore_of_a_move_that_was_called_off(answers=(ONE_DID, GO_AHEAD), warnings=(LOST,)):
    """The old machine runs on, and is then lost with its second disk."""
    with server_with_second_disk() as s:
        e = opened(s)
        s.operate("move")
        copy_folder(s.path("offsite", "."), s.path("carried"))
        s.operate("recover", "--yes")
        vote(s, e, LATE)
        s.operate("backup")
        s.lose()
        s.pass_minutes(120)
        withhold_newer(s, "carried")
        restore_at_terminal(s, s.path("offsite"), *answers)
        wait_open(s.start(), e)
        expect_warning(s, e, warnings)


def restore_of_a_move_by_somebody_who_does_not_know():
    restore_of_a_move_that_was_called_off([UNKNOWN], (LOST, UNCHECKED))


def snapshot_before_the_first_start():
    with server_with_second_disk() as s:
        e = opened(s)
        move(s)
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        disk = s.snapshot()
        vote(s.start(), e, LATE)
        s.operate("backup")
        roll_back_with_backups(s, disk)
        expect_warning(s, e)


def snapshot_of_a_stopped_election_after_a_move():
    with server_with_second_disk() as s:
        e = opened(s)
        s.operate("election", "stop", str(e.id), "--yes")
        move(s)
        s.start().operate("backup")
        disk = snapshot_with_backups(s)
        s.operate("election", "resume", str(e.id))
        vote(s, e, LATE)
        roll_back_with_backups(s, disk)
        s.operate("election", "resume", str(e.id))
        wait_open(s, e)
        expect_warning(s, e)


def move_by_script(s, place, *options):
    """It takes 20 minutes, and the election has been idle for an hour."""
    e = opened(s)
    s.pass_minutes(60)
    s.wait_for_monitor()
    s.operate("move")
    s.lose()
    s.pass_minutes(20)
    output = restore(s, place, *options)
    vote(s.start(), e, LATE)
    return e, output


def healthy_scripted_move_with_second_disk():
    with server_with_second_disk() as s:
        e, output = move_by_script(s, s.path("offsite"), "--ballots-taken=no")
        expect(RESTORED in output, False, output)
        expect_peace(s, e)


def healthy_scripted_move_with_backup_host():
    with server_with_backup_host() as s:
        expect_peace_after_a_no(s, move_by_script(s, PLACE)[0])


def healthy_scripted_move_that_is_answered_later():
    with server_with_second_disk() as s:
        e, output = move_by_script(s, s.path("offsite"), "--yes")
        question = re.search(r"approve (\w+) --ballots-taken=no", output)[1]
        for misuse in ["--ballots-taken=perhaps"], []:
            s.operate("approve", question, *misuse, codes=[2])
        say_none_did(s, question)
        expect_result(s, e, ALL)


# --- rollbacks and restores ----------------------------------------------------------------------

def rollback_onto_a_full_disk():
    """The disk is full at the boot. The operator frees space, and restarts the service."""
    with OperatedServer() as s:
        e = opened(s)
        s.wait_for_monitor()
        disk = s.snapshot()
        vote(s, e, LATE)
        s.crash()
        s.pass_minutes(120)
        subprocess.run(f"mount -t tmpfs -o size=200m none {s.home} && cp -a {disk}/. {s.home} && "
                       f"! cat /dev/zero >{s.home}/filler 2>/dev/null", shell=True, check=True)
        try:
            s.start()
            time.sleep(12)
            subprocess.run(f"rm {s.home}/filler && mount -o remount,size=4g {s.home}", shell=True,
                           check=True)
            s.halt()
            wait_open(s.start(), e)
            expect_warning(s, e)
        finally:
            s.halt()
            subprocess.run(["umount", "-l", s.home], check=True)


def rollback_after_a_night_without_the_backup_host():
    """The snapshot itself records that the backups are failing."""
    with server_with_backup_host() as s:
        e = opened(s)
        s.ssh.prefixes += HOST_IS_OFF
        s.operate("backup", codes=range(1, 99))
        s.wait_for_monitor()
        disk = s.snapshot()
        vote(s, e, LATE)
        s.crash()
        s.pass_minutes(120)
        s.ssh.prefixes.clear()
        s.roll_back(disk)
        s.operate("backup")
        has(s.operate("recover"), "cannot confirm")
        expect_warning(s, e)


def backup_host_is_this_machine():
    for place in "localhost:.", "127.0.0.1:.":
        with server_with_backup_host(place=place) as s:
            e = opened(s)
            disk = snapshot_with_backups(s)
            vote(s, e, LATE)
            s.operate("backup")
            roll_back_with_backups(s, disk)
            s.operate("backup")
            has(s.operate("recover"), "cannot confirm")
            expect_warning(s, e)


def rollback_and_an_older_backup_host():
    with server_with_backup_host() as s:
        e = start_election(s)
        vote(s, e, {1: ADA})
        s.operate("backup")
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        vote(s, e, {m: EARLY[m] for m in (2, 3, 4, 5)})
        s.operate("backup")
        s.wait_for_monitor()
        disk = s.snapshot()
        vote(s, e, LATE)
        roll_back_with_backups(s, disk)
        s.operate("backup")
        move(s, PLACE)
        wait_open(s.start(), e)
        expect_warning(s, e)


def nodes_lose_their_logs():
    """After a power cut, a repair of the file system discards the databases' write-ahead logs. The
    nodes may get the ballots back from an export."""
    with server_with_backup_host() as s:
        e = opened(s)
        s.halt()
        vote(s.start(), e, LATE)
        s.pass_minutes(1)
        s.wait_for_monitor()
        s.crash()
        for log in glob.glob(f"{e.folder}/private/server-*/data/*-wal"):
            os.unlink(log)
        wait_open(s.start(), e)
        s.deny_ballots()   # the machine was only switched off
        count(s, e)
        is_whole = "Turnout: 8 " in told(s, e)[1]
        # The question cannot be denied until the ballots are back.
        if late := re.search(r"approve (\w+) --ballots-taken=no", s.attempt("status")[1]):
            say_none_did(s, late[1])
            s.wait_for("the page", lambda: "has confirmed" in result_text(s, e))
            wait_mail(s, "member6@", "has confirmed")
        expect(is_warned(s, e), not is_whole, "the warning")


def the_nodes_alone_go_back():
    """No time is missing, but the record names a ballot that the chain lacks. No answer helps."""
    with OperatedServer() as s:
        e = opened(s)
        s.halt()
        copy_folder(e.folder, s.path("earlier"))
        vote(s.start(), e, LATE)
        s.pass_minutes(1)
        s.wait_for_monitor()
        s.halt()
        shutil.copy2(f"{e.folder}/private/presence", s.path("earlier", "private"))
        copy_folder(s.path("earlier"), e.folder)
        question, _ = gap_question(s.start())
        has(s.operate("approve", question, "--ballots-taken=no"), "may be missing")
        expect_warning(s, e)


def an_old_folder_is_put_back_by_hand():
    with OperatedServer() as s:
        e = opened(s)
        s.operate("election", "stop", str(e.id), "--yes")
        copy_folder(e.folder, s.path("earlier"))
        s.operate("election", "resume", str(e.id))
        vote(s, e, LATE)
        s.pass_minutes(60)
        s.wait_for_monitor()
        s.operate("election", "stop", str(e.id), "--yes")
        copy_folder(s.path("earlier"), e.folder)
        s.operate("election", "resume", str(e.id))
        wait_open(s, e)
        expect_warning(s, e)


def the_record_is_damaged():
    with OperatedServer() as s:
        e = opened(s)
        s.halt()
        os.truncate(f"{e.folder}/private/presence", 20)
        wait_open(s.start(), e)
        expect_warning(s, e)


def two_restores_and_a_move():
    with backed_up_server() as s:
        e = opened(s)
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        vote(s, e, LATE)
        s.lose()
        s.pass_minutes(5)
        withhold_newer(s, "earlier")
        s.restore()
        wait_open(s, e)
        replace(s, e)
        replace(s, e, "--undo")
        move(s)
        wait_open(s.start(), e)
        expect_warning(s, e, [LOST])


def rolled_back(s, late, early=EARLY):
    e = start_election(s)
    vote(s, e, early)
    wait_mail(s, "member12@", e.origin)
    s.operate("backup")
    disk = snapshot_with_backups(s)
    vote(s, e, late)
    roll_back_with_backups(s, disk)
    return e


def the_loss_makes_a_tie():
    """The lot's mail names the winner. The server is then lost and restored."""
    with server_with_second_disk() as s:
        e = rolled_back(s, {7: BEN, 8: BEN}, {**EARLY, 6: BEN})
        count(s, e)
        expect(is_warned(s, e), True, "the warning")
        e.order("lot", question=0, winners=[0])
        has(words(wait_mail(s, "member7@", "Ada Quill is elected"))[:300], MISSING)
        s.operate("backup")
        s.lose()
        s.restore()
        s.wait_for("the order", lambda: e.get() and e.order("delete", status=0).status == 202)
        s.wait_for("the deletion", lambda: s.pass_minutes(1) or
                   not os.path.exists(f"{e.folder}/private/presence"))
        has(result_text(s, e)[:900], MISSING)


def the_loss_leaves_too_few_ballots():
    """Six members hold a receipt, and the minimum is five."""
    with server_with_second_disk() as s:
        e = rolled_back(s, LATE, {1: ADA, 2: ADA, 4: BEN})
        count(s, e)
        has(words(wait_mail(s, "member6@", "/result/")), MISSING)


def rollback_after_the_count():
    """Members have been told that Ben is elected. Then last night's snapshot boots."""
    with server_with_second_disk() as s:
        e = opened(s)
        disk = snapshot_with_backups(s)
        vote(s, e, LATE)
        expect_result(s, e, ALL)
        roll_back_with_backups(s, disk)
        stay_logged_in(s, e)
        s.operate("approve", gap_question(s)[0], "--yes")
        wait_for_trustees_question(s)
        expect(e.get()["phase"], "counting", "the phase")


def healthy_restore_that_lost_nothing():
    with backed_up_server() as s:
        e = opened(s)
        s.lose()
        s.pass_minutes(30)
        say_none_did(s, re.search(r"approve (\w+) --ballots", restore(s, s.path("offsite")))[1])
        vote(s.start(), e, LATE)
        count(s, e)
        expect(is_warned(s, e), False, "the warning")


def healthy_merge_that_lost_nothing():
    with server_with_backup_host() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        s.pass_minutes(30)
        s.roll_back(disk)
        wait_stale(s)
        recover(s, "--ballots-taken=no")
        wait_open(s, e)
        count(s, e)
        expect((is_warned(s, e), s.operator_mail(RESTORED)), (False, []), "the doubts")


# --- healthy servers -----------------------------------------------------------------------------

def healthy_half_hour_with_second_disk():
    with server_with_second_disk() as s:
        e = opened(s)
        reboot(s, 30)
        at_terminal(s, ["approve", gap_question(s)[0]], NONE_DID)
        vote(s, e, LATE)
        expect_result(s, e, ALL)


def healthy_half_hour_with_backup_host():
    with server_with_backup_host() as s:
        e = opened(s)
        reboot(s, 30)
        vote(s, e, LATE)
        expect_peace_after_a_no(s, e)


def healthy_half_hour_across_the_close(minutes=30):
    """The machine goes down two minutes before the close. An answer about ballots does not rule
    out an earlier count, so the trustees ask too."""
    with server_with_backup_host() as s:
        e = opened(s)
        vote(s, e, LATE)
        s.pass_minutes((e.get()["closes"] - s.now()) / 60 - 2)
        s.operate("backup")
        reboot(s, minutes)
        expect(s.deny_ballots(), 1, "the answers")
        wait_for_trustees_question(s)
        question, = s.questions()
        s.operate("approve", question, "--yes")
        expect_result(s, e, ALL)


def healthy_nine_minutes_across_the_close():
    healthy_half_hour_across_the_close(9)


def healthy_night_without_the_backup_host(minutes=None):
    with server_with_backup_host() as s:
        e = opened(s)
        s.ssh.prefixes += HOST_IS_OFF
        if minutes:
            reboot(s, minutes)
        vote(s, e, LATE)
        (expect_peace_after_a_no if minutes else expect_peace)(s, e)


def healthy_short_reboot_in_that_night():
    healthy_night_without_the_backup_host(minutes=1)


def healthy_backup_host_is_restored():
    with server_with_backup_host() as s:
        e = opened(s)
        copy_folder(s.path("offsite", "."), s.path("earlier"))
        vote(s, e, LATE)
        s.operate("backup")
        withhold_newer(s, "earlier")
        s.operate("backup")
        expect_peace(s, e)


def healthy_clock_ahead_at_boot():
    """The hardware clock keeps local time, two hours ahead, until the time service corrects it."""
    with server_with_backup_host() as s:
        e = opened(s)
        s.wait_for_monitor()
        s.crash()
        set_clock_wrong(s, 7200)
        s.start()
        s.wait_for("the pause", lambda: "clock has jumped" in s.attempt("status")[1])
        expect(os.path.exists(f"{s.home}/running/{e.id}"), False, "a service that dates blocks")
        set_clock_wrong(s, 0)
        vote(s, e, LATE)
        expect_peace_after_a_no(s, e)


def a_block_from_a_wrong_clock_is_named_as_the_obstacle():
    s = OperatedServer()
    set_clock_wrong(s, 1)   # it has no time service, so it has nothing to wait for
    with s:
        e = opened(s)
        s.wait_for_monitor()
        s.crash()
        set_clock_wrong(s, 7200)
        vote(s.start(), e, {6: BEN})
        set_clock_wrong(s, 0)
        mail = s.wait_for("the mail", lambda: s.pass_minutes(0.5) or
                          [m for m in map(words, s.operator_mail()) if "cannot record" in m])[0]
        expect(("last block is dated" in mail, "ports" in mail), (True, False), mail)


def healthy_clock_step():
    """A clock that was 15 minutes slow is corrected, and the operator restarts as advised."""
    with server_with_second_disk() as s:
        e = opened(s)
        s.wait_for_monitor()
        with open(s.path("bin", "clock"), "r+b") as f:
            f.write(struct.pack("3q", s.shift, 900, 1))
        s.wait_for("the pause", lambda: "clock has jumped" in s.attempt("status")[1])
        s.now = lambda: time.time() + s.shift + 900
        s.halt()
        vote(s.start(), e, LATE)
        expect_peace_after_a_no(s, e)


def healthy_restart_of_the_service():
    with OperatedServer() as s:
        e = opened(s)
        s.halt()
        s.pass_minutes(1)
        vote(s.start(), e, LATE)
        expect_peace(s, e)


def every_other_break_asks_once_for_all_elections():
    """Each differs in one respect from the restart that asks nothing."""
    def restart(change, stop=None):
        (stop or s.halt)()
        change()
        s.start()

    def copy_the_volume():
        copy_folder(s.home, s.path("volume"))
        copy_folder(s.path("volume"), s.home)

    def kill():
        send(s.freeze(), signal.SIGKILL)
        s.process.wait()

    def step_the_clock():
        set_clock_wrong(s, 20)

    def use_a_disk():
        s.give(disk)
        s.env["KALPIS_HANDOVER"] = disk
        s.start().deny_ballots()
        s.halt()

    with tempfile.TemporaryDirectory(dir="/var/tmp") as disk, OperatedServer() as s:
        for e in start_election(s), start_election(s):
            wait_open(s, e)
        restart(lambda: None)
        expect(s.questions(), [], "the questions after a restart")
        for what, accident in (("a long stop", lambda: restart(lambda: s.pass_minutes(2))),
                               ("a reboot", lambda: restart(s.crash)),
                               ("a killed service", lambda: restart(lambda: None, kill)),
                               ("a copied volume", lambda: restart(copy_the_volume)),
                               ("a clock that was set", lambda: restart(step_the_clock)),
                               ("a snapshot with memory", lambda: set_clock_wrong(s, 40)),
                               ("no tmpfs", lambda: restart(use_a_disk))):
            s.mailbox.messages.clear()
            s.wait_for_monitor()
            accident()
            s.wait_for(f"the mail after {what}", lambda: s.operator_mail(RESTORED))
            expect((s.deny_ballots(), s.questions()), (1, []), f"the answers after {what}")


def a_short_rollback(minutes=0):
    with server_with_backup_host() as s:
        e = opened(s)
        disk = s.snapshot()
        s.ssh.prefixes += HOST_IS_OFF
        vote(s, e, LATE)
        s.crash()
        s.pass_minutes(minutes)
        s.ssh.prefixes.clear()
        s.roll_back(disk)
        s.operate("backup")
        expect_warning(s, e)


def a_snapshot_sets_the_clock_back():
    """The lost ballots were cast after both of the question's times."""
    with OperatedServer() as s:
        e = opened(s)
        s.wait_for_monitor()
        disk = s.snapshot()
        s.pass_minutes(30)
        vote(s, e, LATE)
        s.crash()
        set_clock_wrong(s, -30 * 60)
        s.roll_back(disk)
        has(words(wait_mail(s, "operator@", RESTORED)), "and this server's return to service")
        set_clock_wrong(s, 0)
        s.halt()
        s.start()
        expect_warning(s, e)


def a_volume_goes_back_under_running_nodes():
    """The snapshot is younger than the record, so only the nodes' files change."""
    with OperatedServer() as s:
        e = opened(s)
        stopped = s.freeze()
        data = pathlib.Path(e.folder, "private").glob("*/data/*")
        files = {file: file.read_bytes() for file in data if file.is_file()}
        send(stopped, signal.SIGCONT)
        vote(s, e, LATE)
        stopped = s.freeze()
        for file, content in files.items():
            file.write_bytes(content)
        send(stopped, signal.SIGCONT)
        s.halt()
        s.start()
        s.wait_for("the question", s.questions)


def a_rollback_that_the_backup_host_has_missed():
    a_short_rollback(120)


def an_answer_about_a_backup_does_not_cover_the_time_before_it(is_whole=False):
    """The election, or the whole disk, goes back while the server is stopped. The operator makes a
    backup, the machine is lost, and truly no machine has taken ballots since that backup."""
    with server_with_second_disk() as s:
        e = opened(s)
        disk = snapshot_with_backups(s)
        vote(s, e, LATE)
        s.crash()
        withhold_newer(s, "earlier")
        copy_folder(disk, s.home)
        s.pass_minutes(1)
        if not is_whole:
            remove(s, e.folder)
            replace(s, e)
        s.operate("backup")
        s.lose()
        restore(s, s.path("offsite"), "--ballots-taken=no")
        wait_open(s.start(), e)
        count(s, e)
        expect(is_warned(s, e), True, "the warning")


def nor_a_rollback_of_the_whole_disk():
    an_answer_about_a_backup_does_not_cover_the_time_before_it(is_whole=True)


def a_restore_mails_its_question():
    with server_with_second_disk() as s:
        e = opened(s)
        s.lose()
        restore(s, s.path("offsite"))
        vote(s.start(), e, LATE)
        mail = words(wait_mail(s, "operator@", RESTORED))
        expect("server recover" in mail, False, "advice to tell the members again")
        say_none_did(s, re.search(r"approve (\w{12}) --ballots-taken=no", mail)[1])
        count(s, e)
        expect(is_warned(s, e), False, "the warning")
        verify_result(e, list(ALL.values()))


def a_recovery_remembers_the_ballots_of_a_clone(gets_them=False):
    """A clone without backups takes ballots while the original is cut off. The original makes a
    later backup, sees the clone, and stops. Truly no machine has taken ballots since then."""
    with server_with_second_disk() as s:
        e = opened(s)
        disk = s.snapshot()
        s.halt()   # the nodes of both machines use the same ports
        with second_machine(s, disk) as clone:
            write_file(clone.path("revoked"), "")
            send_backups_to(clone, clone.path("revoked"))
            vote(clone.start(), e, LATE)
            clone.operate("backup", codes=range(1, 99))   # only the upload fails
            clone.operate("election", "stop", str(e.id), "--yes")
            s.pass_minutes(5)
            s.start().deny_ballots()   # this stands for the original's unbroken record
            s.pass_minutes(5)
            s.wait_for_monitor()
            s.operate("backup")
            with address_leads_to(clone):
                s.pass_minutes(1)
                wait_stale(s)
            clone.halt()
            recover(s, "--ballots-taken=no")
            if gets_them:
                recover(s, f"{clone.home}/backup", "--ballots-taken=no")
        wait_open(s, e)
        expect(os.path.exists(f"{e.folder}/private/doubt-missing"), not gets_them, "the doubt")
        expect_result(s, e, ALL if gets_them else EARLY, [LOST, UNCHECKED], approves=True)


def the_clones_backup_brings_them():
    """Nobody has answered the clone's own question, so the result still warns."""
    a_recovery_remembers_the_ballots_of_a_clone(gets_them=True)


def a_late_answer_takes_the_warning_off():
    with OperatedServer() as s:
        e = opened(s)
        reboot(s, 1)
        vote(s, e, LATE)
        count(s, e)
        expect(is_warned(s, e), True, "the warning")
        s.wait_for("the service's end", lambda: not os.path.exists(f"{s.home}/running/{e.id}"))
        say_none_did(s, re.search(r"approve (\w+) --ballots-taken=no", s.attempt("status")[1])[1])
        wait_mail(s, "member6@", "has confirmed")
        s.wait_for("the service's end", lambda: not os.path.exists(f"{s.home}/running/{e.id}"))
        s.wait_for("the page", lambda: "has confirmed" in result_text(s, e))
        expect(is_warned(s, e), False, "the warning after the answer")
        verify_result(e, list(ALL.values()))


def a_meeting_that_went_back_to_before_its_vote_warns_until_the_answer():
    """It also comes back with another folder of sockets."""
    with OperatedServer() as s:
        m = Meeting(s.login(), "AGM", [f"Member {name}" for name in "ABCDEF"])
        m.api.order("agenda", text="Buy a boat?\n")
        m.order("start")
        m.order("begin")
        disk = s.snapshot()
        s.crash()
        s.run = s.path("run-2")
        s.roll_back(disk)
        m.settle()
        m.hold(1, dict.fromkeys(range(1, 7), [0]))
        has(m.question(1)["outcome"], LOST)
        say_none_did(s, gap_question(s)[0])
        s.wait_for("the outcome", lambda: LOST not in m.question(1)["outcome"])
        minutes = words(m.finish())
        expect((LOST in minutes, "has confirmed" in minutes), (False, True), minutes)


def no_election_starts_without_a_backup_host_unless_both_have_said_so():
    s = OperatedServer(settings={"server": {"domain": "vote.localhost", "check_address": 0}})
    s.console = f"https://console.vote.localhost:{s.port}"
    setup = ("setup", "--config", s.path("home", "server.ini"))
    has(s.operate(*setup, codes=[78]), "target = none")
    s.use_backups()
    has(s.operate(*setup, codes=[78]), "same_host = yes")
    s.configure({"backup": {"target": '""'}})
    with s:
        e = new_draft(s)
        has(e.order("start", status=403, without_backup=True).body.decode(), "no-backup")
        s.wait_for("/health", lambda: b"no-backup" in s.fetch(s.console + "/health").body)
        s.configure({"backup": {"target": "none"}})
        s.wait_for("/health", lambda: s.fetch(s.console + "/health").status == 200)
        has(e.order("start", status=422).body.decode(), "without_backup")
        e.order("start", without_backup=True)


def the_setup_explains_a_backup_host_that_is_off():
    s = OperatedServer()
    os.mkdir(s.path("offsite"))
    s.ssh = MockSsh(s, s.path("offsite"))
    s.env["PATH"] = s.ssh.path
    s.configure({"backup": {"target": PLACE}})
    s.ssh.prefixes += HOST_IS_OFF
    code, output = s.attempt("setup", "--config", s.path("home", "server.ini"))
    expect(code != 0, True, output)
    has(output, f"a test file could not be stored at {PLACE} why:")
    has(output.partition("why:")[2], "No route to host")
    s.ssh.prefixes.clear()
    s.set_up()
    with s:
        expect_result(s, opened(s), EARLY)
