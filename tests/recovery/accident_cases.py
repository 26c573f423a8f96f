"""
accident_cases.py: an operator's accidents, and their right outcomes (docs/spec/server-copies.md).

Five members vote before the snapshot, and Ada leads 3 to 2. Three more make Ben win 5 to 3.
"""
import contextlib
import glob
import html
import os
import re
import shutil
import sqlite3
import struct
import tempfile
import time

from testlib import expect, read_text, wait_for
from testlib.terminal import Terminal
from testlib.servers.api_cases import draft, has, in_days, member_list, people, wait_mail
from testlib.servers.last_steps import skip_to_count, verify_result
from testlib.servers.mock_ssh import PLACE, MockSsh
from testlib.servers.nominating import Nominator, decide, on_ballot
from testlib.servers.operated_server import restore
from testlib.servers.partner_harness import OperatedServer, Partners
from testlib.servers.restore_cases import (ADA, BEN, Trustees, backed_up_server, damage, parts,
                                           replace, start_election, vote, wait_open)
from testlib.servers.server_elections import member_list as named_members, prepare
from testlib.meetings.server_meetings import Meeting
from testlib.servers.stale_cases import (address_leads_to, alerts, boot_after_the_close,
                                         copy_folder, copy_state, full_backups, old_dns_answer,
                                         recover, result_page, second_history, second_machine,
                                         unreachable_backups, wait_challenge, wait_stale)

EARLY, LATE = {1: ADA, 2: ADA, 3: ADA, 4: BEN, 5: BEN}, {6: BEN, 7: BEN, 8: BEN}
ALL = {**EARLY, **LATE}
LOST, UNCHECKED = "may have been lost", "without a check"
RESTORED = "Did any machine take ballots"
MISSING = "Ballots may be missing"


def opened(s, **changes):
    e = start_election(s, **changes)
    vote(s, e, EARLY)
    wait_mail(s, "member12@", e.origin)
    if s.recovery_key:
        s.operate("backup")
    return e


def result_text(s, e):
    page = re.sub(r"(?s)<(head|svg)\b.*?</\1>", "", result_page(s, e))
    return " ".join(html.unescape(re.sub(r"<[^>]+>", " ", page)).split())


def wait_for_result(s, e, approves):
    def is_final():
        for question in s.questions() if approves else ():
            s.operate("approve", question, "--yes")
        return e.get()["phase"] == "final"

    skip_to_count(e)
    s.wait_for("the result", is_final)


def expect_result(s, e, ballots, warnings=(), approves=False):
    """The count has these ballots, and the result has exactly these warnings."""
    wait_for_result(s, e, approves)
    verify_result(e, list(ballots.values()))
    text = result_text(s, e)
    expect([w for w in (LOST, UNCHECKED) if w in text], list(warnings), "the result's warnings")
    expect("special cases (possibly lost ballots" in text or "special cases (lost ballots" in text,
           LOST in warnings, "the loss beside the winners")
    mails = s.wait_for("the members' mails", lambda: len(found := [
        " ".join(mail.split()) for mail in s.mailbox.texts("member", "have been counted")
        if e.origin in mail]) >= 6 and found)
    for mail in mails:
        expect(LOST in mail, LOST in warnings, "the loss in the result's mail")
        expect([MISSING in re.split("Ada Quill|Ben Stone", told)[0] for told in (text, mail)],
               [LOST in warnings] * 2, "the warning in the first lines of the page and the mail")


def minute(unix_s):
    return time.strftime("%Y-%m-%dT%H:%MZ", time.gmtime(unix_s))


def gap_question(s):
    """Returns the id of the question, and the time that its mail gives for --rolled-back."""
    mail = " ".join(wait_mail(s, "operator@", RESTORED).split())
    return re.search(r"approve (\w{12})", mail)[1], re.search(r"--rolled-back (\S+)", mail)[1]


def say_none_did(s, question):
    has(s.operate("approve", question, "--ballots-taken=no"), "no longer puts the result in doubt")


def wait_for_end(s, e):
    s.wait_for("the end", lambda: s.pass_minutes(0.2) or
               os.listdir(f"{s.home}/private/counts/{e.id}/tallies"))


def wait_for_trustees_question(s):
    s.wait_for("the trustees' question", lambda: s.pass_minutes(0.2) or
               "no record of running" in s.operate("approve"))


@contextlib.contextmanager
def server_with_second_disk():
    s = OperatedServer()
    other = next(folder for folder in ("/dev/shm", "/var/tmp")
                 if os.stat(folder).st_dev != os.stat(s.folder).st_dev)
    with tempfile.TemporaryDirectory(dir=other) as disk:
        s.use_backups()
        os.rmdir(s.path("offsite"))
        os.symlink(disk, s.path("offsite"))
        s.give(disk)
        s.set_up()
        with s:
            yield s


def server_with_backup_host(make=OperatedServer, place=PLACE):
    s = make()
    os.mkdir(s.path("offsite"))
    s.ssh = MockSsh(s, s.path("offsite"))
    s.env["PATH"] = s.ssh.path
    s.configure({"backup": {"target": place}})
    s.set_up()
    return s


# --- a snapshot that boots after the close -------------------------------------------------------

def an_end_that_was_never_counted_costs_no_ballot():
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        boot_after_the_close(s, e, disk)
        output = recover(s)
        for fact in ("On this disk: Voting has ended, but nothing has been counted. It has 5",
                     "In the backup: Voting has not ended. It has 8 ballots"):
            has(output, fact)
        expect_result(s, e, ALL, [LOST], approves=True)
        has(read_text(s.path("home", "operator.log")), "recover (merge): done")


def an_order_that_waited_on_the_old_disk_costs_no_ballot():
    """The old disk changes the card when it boots. Paper keeps its chain open long enough."""
    with backed_up_server() as s:
        e = opened(s, paper={"until": in_days(s, 0.5), "address": "12 Ropers' Quay"})
        e.get()
        e.order("resend", member=9, address="member99@example.org")
        disk = s.snapshot()
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        s.pass_minutes(7 * 60)
        with unreachable_backups(s):
            s.roll_back(disk)
            s.wait_for("the change", lambda: os.path.exists(f"{e.folder}/private/changes-done"))
        s.pass_minutes(1)
        wait_stale(s)
        has(recover(s), "The backup's state will be kept")
        s.wait_for("the ballots", lambda: (r := s.fetch(e.origin + "/state")).status == 200 and
                   r.json["ballots"] == len(ALL))


def an_extended_election_goes_on():
    with backed_up_server() as s:
        e = opened(s)
        disk, closes = s.snapshot(), e.get()["closes"]
        e.order("extend", closes=in_days(s, 0.6), reason="The post was late.", now=True)
        s.wait_for("the extension", lambda: e.get()["closes"] > closes)
        vote(s, e, LATE)
        boot_after_the_close(s, e, disk)
        recover(s)
        has(" ".join(wait_mail(s, "kim@", "was restored from").split()), "you can extend it")
        vote(s, e, {9: BEN}, refused=[8])
        expect_result(s, e, {**ALL, 9: BEN}, [LOST])


def wiping_the_disk_and_restoring_gives_the_same_result():
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        boot_after_the_close(s, e, disk)
        s.lose()
        s.restore()
        expect_result(s, e, ALL, [LOST], approves=True)


def an_ended_old_machine_does_not_end_its_replacement():
    with backed_up_server() as s, address_leads_to(s):
        e = opened(s)
        disk, closes = s.snapshot(), e.get()["closes"]
        e.order("extend", closes=in_days(s, 0.6), reason="The post was late.", now=True)
        s.wait_for("the extension", lambda: e.get()["closes"] > closes)
        vote(s, e, LATE)
        s.operate("backup")
        s.halt()
        s.pass_minutes(7 * 60)
        with second_machine(s, disk) as old:
            with unreachable_backups(s):
                old.start()
                s.wait_for("the old chain's end",
                           lambda: os.listdir(f"{old.home}/private/counts/{e.id}/tallies"))
            s.start()
            s.pass_minutes(1)
            wait_stale(old)
            recover(old, codes=[73])
            has(recover(s, f"{old.home}/backup"), "keeps this disk's state")
        say_none_did(s, *s.wait_for("the question on the outage", s.questions))
        vote(s, e, {9: BEN})
        expect_result(s, e, {**ALL, 9: BEN})


def a_held_end_is_counted_only_after_asking_about_the_replacement():
    """The replacement's last backup is from before its own end, so it may have counted since."""
    with backed_up_server() as s:
        e = opened(s)
        s.halt()
        s.pass_minutes(20)
        with unreachable_backups(s):
            s.start()
            vote(s, e, LATE)
            has(s.operate("recover", "--rolled-back", minute(s.now() - 60), codes=[77]),
                "could not be checked")
            skip_to_count(e)
            wait_for_end(s, e)
            disk = s.snapshot()
            s.lose()
        restore(s, s.path("offsite"))
        s.operate("backup")
        s.roll_back(disk)
        wait_stale(s)
        has(recover(s), "keeps this disk's state")
        wait_for_trustees_question(s)
        expect(e.get()["phase"], "counting", "the phase before the answer")
        expect_result(s, e, ALL, [LOST], approves=True)


def dropping_a_ballot_needs_consent_and_can_be_undone():
    """This disk's ballot has a code that the backup lacks, and the backup has the later change."""
    with backed_up_server() as s:
        e = opened(s, remind_with_link=True)
        s.halt()
        early = s.snapshot()
        with unreachable_backups(s):
            s.start()
            wait_open(s, e)
            e.get()
            e.order("resend", member=7, address="member77@example.org", now=True)
            vote(s, e, {77: BEN})
            disk = s.snapshot()
            s.crash()
        s.pass_minutes(2)
        s.roll_back(early)
        wait_open(s, e)
        e.get()
        e.order("resend", member=8, address="member88@example.org", now=True)
        wait_mail(s, "member88@", e.origin)
        s.operate("backup")
        s.roll_back(disk)
        wait_stale(s)
        has(recover(s, "--keep=backup", codes=[77]), "1 recorded ballot would be dropped")
        with Terminal(s.command("recover"), env={**s.env, "LC_ALL": "C"}) as terminal:
            terminal.answer("recovery key", s.recovery_key)
            terminal.answer("Number 1 is recommended.*press Enter", 2)
            terminal.answer("would be dropped.*change nothing", 1)
            terminal.sees("--undo")
            expect(terminal.wait(), 0, terminal.screen)
        wait_mail(s, "member1@", "vote again")
        restore(s, "--election", e.id, "--undo", "--yes")
        wait_open(s, e)   # a jump of the clock before that would be another gap
        expect_result(s, e, {**EARLY, 77: BEN}, [LOST])


def a_declared_rollback_does_not_make_an_uncounted_end_final():
    """The server no longer waits for its backups, but the trustees still ask."""
    with backed_up_server() as s:
        e = opened(s)
        disk, since = s.snapshot(), minute(s.now())
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        s.pass_minutes(7 * 60)
        with unreachable_backups(s):
            s.roll_back(disk)
            wait_for_end(s, e)
            s.operate("recover", "--rolled-back", since, "--yes")
            wait_for_trustees_question(s)
        s.pass_minutes(1)
        wait_stale(s)
        has(recover(s), "takes the state from the backup")
        expect_result(s, e, ALL, [LOST], approves=True)


def drop_ballots_after_the_close(s, e):
    """The operator keeps the old disk's state, which has the later change of a card."""
    disk = s.snapshot()
    vote(s, e, LATE)
    e.get()
    e.order("note", name="Kim Roe", text="The post was late.")
    s.wait_for("the note", lambda: not os.path.exists(f"{e.folder}/private/notes-due"))
    s.pass_minutes(20)
    with second_history(s, disk):
        wait_open(s, e)
        e.get()
        e.order("resend", member=9, address="member99@example.org", now=True)
        wait_mail(s, "member99@", e.origin)
        skip_to_count(e)
        wait_for_end(s, e)
    preview = recover(s, "--keep=disk", codes=[77])
    for fact in "can no longer be added", "3 recorded ballots would be dropped", "your consent":
        has(preview, fact)
    has(recover(s, "--keep=disk", "--yes"), "--undo")


def ballots_of_the_backup_can_be_brought_back_until_the_count():
    """The codes that are kept for reminders must not take that state with them at the close."""
    with backed_up_server() as s:
        e = opened(s, remind_with_link=True)
        drop_ballots_after_the_close(s, e)
        wait_for_trustees_question(s)
        has(replace(s, e, "--undo"), "is restored")
        wait_for_trustees_question(s)
        expect_result(s, e, ALL, [LOST, UNCHECKED], approves=True)   # the old disk's gap stays open
        replace(s, e, "--undo", codes=range(1, 99))
        verify_result(e, list(ALL.values()))


def an_end_that_was_given_up_can_be_brought_back_until_the_count():
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        s.pass_minutes(20)
        with second_history(s, disk):
            vote(s, e, {9: ADA})
            skip_to_count(e)
            wait_for_end(s, e)
        has(recover(s, "--yes"), "1 recorded ballot was dropped")
        wait_for_trustees_question(s)
        has(replace(s, e, "--undo"), "3 recorded ballots were dropped")
        wait_for_trustees_question(s)
        expect_result(s, e, {**EARLY, 9: ADA}, [LOST], approves=True)


def people_are_asked_again_after_an_undo_and_their_answers_end_it():
    with backed_up_server() as s:
        e = start_election(s, key={"holder": "people", "people": Trustees.PEOPLE},
                           announce_by=in_days(s, 2))
        trustees = Trustees(s, e)
        trustees.play_until("open")
        vote(s, e, EARLY)
        wait_mail(s, "member12@", e.origin)
        drop_ballots_after_the_close(s, e)
        for asked in 1, 2:
            wait_mail(s, "trustee2@", "already used your key", asked)
            s.wait_for("the release", lambda: s.pass_minutes(0.2) or
                       not os.path.exists(f"{s.home}/hosted/{e.id}/count-held"))
            if asked == 1:
                replace(s, e, "--undo")
        s.pass_minutes(61)
        s.operate("approve", *s.wait_for("the question", s.questions), "--yes")
        s.wait_for("the request", lambda: "decrypt" in trustees.look()[1])
        has(replace(s, e, "--undo", codes=range(1, 99)), "has already begun")
        trustees.play_until("final")
        e.get()
        e.order("announce")
        verify_result(e, list(ALL.values()))


def a_ballot_whose_code_is_cancelled_later_is_a_loss():
    """The organiser of the old disk does not see that this member has voted."""
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, {6: BEN})
        s.pass_minutes(2)
        with second_history(s, disk):
            wait_open(s, e)
            e.get()
            e.order("resend", member=6, address="member66@example.org", now=True)
            wait_mail(s, "member66@", e.origin)
        has(preview := recover(s, "--keep=disk", codes=[77]), "1 recorded ballot would be dropped")
        has(preview, "Keep this disk's state. That gives up 1 ballot.")
        expect("can no longer be added" in preview, False, "a claim that voting is over")
        has(recover(s), "takes the state from the backup")


def a_merge_is_repeated_with_a_sound_copy_of_a_damaged_backup():
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        copy_folder(s.path("offsite"), s.path("sound"))
        s.give(s.path("sound"))
        for part in parts(s, f"{e.id}.*"):
            damage(part)
        s.roll_back(disk)
        wait_stale(s)
        has(recover(s), "is damaged")
        recover(s, s.path("sound"))
        expect_result(s, e, ALL, [LOST])


def a_deletion_on_the_other_copy_is_shown_first():
    with backed_up_server() as s:
        e = opened(s)
        unwanted = e.organiser.create()
        disk = s.snapshot()
        unwanted.delete()
        s.operate("election", "erase", str(e.id), "--yes")
        s.roll_back(disk)
        wait_stale(s)
        with Terminal(s.command("recover"), env={**s.env, "LC_ALL": "C"}) as terminal:
            terminal.answer("recovery key", s.recovery_key)
            terminal.answer("was deleted.*was deleted.*change nothing", 2)
            expect(terminal.wait(), 77, terminal.screen)
        expect([os.path.exists(one.folder) for one in (e, unwanted)], [True, True], "the folders")


def with_one_partner_the_loss_of_the_key_needs_consent():
    with Partners(2, backups=[0]) as p:
        s, e = p[0], p.prepare("Board", named_members("member", 12), days=0.25, minimum=5)
        e.order("start")
        e.origin = e.get()["origin"]
        wait_mail(s, "member12@", e.origin)
        disk = s.snapshot()
        vote(s, e, EARLY)
        s.wait_for("the ballots", lambda: s.fetch(e.origin + "/state")["ballots"] == len(EARLY))
        s.operate("backup")
        s.roll_back(disk)
        wait_stale(s)
        has(recover(s, codes=[77]), "could then never be counted")
        has(recover(s, "--yes"), "STOP This election can no longer be counted")


# --- a rollback that no backup shows -------------------------------------------------------------

def declare_a_rollback(s, has_backups):
    e = opened(s)
    if has_backups:
        s.halt()
        copy_folder(s.path("offsite"), s.path("earlier"))
        s.start()
    disk = s.snapshot()
    vote(s, e, LATE)
    s.crash()
    s.pass_minutes(60)
    if has_backups:
        copy_folder(s.path("earlier"), s.path("offsite"))
    s.roll_back(disk)
    question, since = gap_question(s)
    has(s.attempt("status")[1], f"server approve {question}")
    expect(copy_state(s), "unchecked", "the server")
    has(s.operate("recover", codes=[0 if has_backups else 78]), "cannot confirm")
    has(s.operate("recover", "--overrule", "--yes", codes=range(1, 99)), "--rolled-back")
    for wrong in "yesterday", "2027-02-30T10:00Z", minute(s.now() + 3600):
        s.operate("recover", "--rolled-back", wrong, "--yes", codes=[2])
    has(s.operate("recover", "--rolled-back", since, codes=[77]), "--yes")
    s.operate("recover", "--rolled-back", since, "--yes")
    has(" ".join(wait_mail(s, "member6@", "vote again").split()), since[11:16])
    vote(s, e, LATE)
    expect_result(s, e, ALL, [LOST])


def the_operator_declares_a_rollback_without_backups():
    with OperatedServer() as s:
        has(s.operate("setup", "--config", s.path("home", "server.ini")), "Without backups")
        declare_a_rollback(s, has_backups=False)


def the_operator_declares_a_rollback_that_included_the_backups():
    with backed_up_server() as s:
        has(s.operate("setup", "--config", s.path("home", "server.ini")), "own disk")
        has(s.attempt("status")[1], "own disk")
        declare_a_rollback(s, has_backups=True)


def an_unchecked_copy_counts_only_after_the_answer_and_a_late_declaration_is_stated():
    with OperatedServer() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        s.crash()
        s.pass_minutes(60)
        s.roll_back(disk)
        question, since = gap_question(s)
        skip_to_count(e)
        s.wait_for("the organiser's notice", lambda: s.pass_minutes(0.2) or
                   "operator" in [problem["code"] for problem in e.get()["problems"]])
        expect((e.get()["phase"], s.questions()), ("counting", [question]), "hours later")
        say_none_did(s, question)   # which is false
        expect_result(s, e, EARLY)
        s.wait_for("the end", lambda: "finished" in s.attempt("status")[1])
        s.operate("recover", "--rolled-back", since, "--yes")
        s.wait_for("the loss", lambda: LOST in result_page(s, e))
        wait_mail(s, "member6@", "Voting has closed")


def a_snapshot_from_before_the_opening_is_asked_about_and_a_refusal_stays_visible():
    with OperatedServer() as s:
        e = start_election(s, opens=in_days(s, 0.1))
        e.wait_phase("ready")
        s.crash()
        s.pass_minutes(20)
        disk = s.start().snapshot()   # nobody can have voted during this outage
        s.pass_minutes(130)
        vote(s, e, ALL)
        expect(s.operator_mail(RESTORED), [], "questions")
        s.roll_back(disk)
        question, since = gap_question(s)
        s.operate("approve", question, "--no")
        expect(s.questions(), [question], "the open questions")
        has(s.attempt("status")[1], f"server approve {question}")
        s.operate("recover", "--rolled-back", since, "--yes")
        wait_mail(s, "member6@", "vote again")
        s.wait_for("the loss", lambda: LOST in s.fetch(e.origin + "/status/").body.decode())


def an_outage_between_the_test_ballot_and_the_start_does_not_hold_the_count():
    with OperatedServer() as s:
        e = prepare(s.login(), "Committee", member_list(12), days=0.5, minimum=5,
                    questions=[people("Ada Quill", "Ben Stone")])
        e.order("test")
        wait_mail(s, "kim@example.org", "your test ballot")
        s.crash()
        s.pass_minutes(180)
        s.start()
        e.organiser.token = s.login().token
        has(str(e.get()["problems"]), "started-before")
        origin = e.get()["origin"]
        e.order("start", started_before=False)
        e.origin = e.get()["origin"]
        expect(e.origin, origin, "the address")
        vote(s, e, ALL)
        expect_result(s, e, ALL)
        expect(s.operator_mail(RESTORED), [], "questions")


def a_second_outage_does_not_overrule_a_refusal():
    with server_with_second_disk() as s:
        e = opened(s)
        for asked in 1, 2:
            s.crash()
            s.pass_minutes(20)
            wait_mail(s.start(), "operator@", RESTORED, asked)
            if asked == 1:
                s.operate("approve", *s.questions(), "--no")
        expect_result(s, e, EARLY, [LOST, UNCHECKED], approves=True)


def an_empty_destination_is_no_evidence():
    with server_with_backup_host() as s:
        e = opened(s)
        disk = s.snapshot()
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        s.pass_minutes(20)
        os.rename(s.path("offsite"), s.path("detached"))
        os.mkdir(s.path("offsite"))
        s.give(s.path("offsite"))
        s.roll_back(disk)
        wait_open(s, e)
        s.operate("backup")   # its own new mark proves nothing
        expect(copy_state(s), "unchecked", "the server")
        expect_result(s, e, EARLY, [LOST, UNCHECKED], approves=True)


def a_full_destination_is_no_evidence():
    with backed_up_server() as s:
        e = opened(s)
        s.halt()
        disk = s.snapshot()
        with full_backups(s):
            s.start()
            vote(s, e, LATE)
            s.pass_minutes(20)
            s.roll_back(disk)
            wait_open(s, e)
            s.operate("backup", codes=[74])
            expect(copy_state(s), "unchecked", "the server")
            expect_result(s, e, EARLY, [LOST, UNCHECKED], approves=True)


def a_destination_that_loses_its_mark_is_reported_but_puts_no_result_in_doubt():
    with server_with_second_disk() as s:
        e = opened(s)
        has(s.attempt("status")[1], "OK The last complete backup")
        os.unlink(*glob.glob(s.path("offsite", "kalpis-lineage-*")))
        s.operate("backup")
        for fact in "earlier backups were missing", "NOTE The last complete backup":
            has(s.attempt("status")[1], fact)
        expect(copy_state(s), "unchecked", "the server")
        expect_result(s, e, EARLY)


def a_rollback_is_not_declared_without_a_warning_of_the_missing_disk():
    with server_with_second_disk() as s:
        opened(s)
        declare = "recover", "--rolled-back", minute(s.now() - 60)
        expect("not mounted" in s.operate(*declare, codes=[77]), False, "a needless warning")
        os.unlink(*glob.glob(s.path("offsite", "kalpis-lineage-*")))
        s.operate("backup")
        for output in s.operate("recover"), s.operate(*declare, codes=[77]):
            has(output, "earlier backups were missing")
            has(output, "mount it first")


def a_snapshot_with_its_memory_is_asked_about_once_its_clock_is_set():
    """Its processes see only a jump of the clock, which takes ten real minutes to be accepted."""
    with OperatedServer() as s:
        e = opened(s)
        resumed_s = s.now()
        with open(s.path("bin", "clock"), "r+b") as f:
            f.write(struct.pack("3q", s.shift, 7200, 1))
        wait_for("the question", lambda: s.operator_mail(RESTORED), 900, 2)
        _, since = gap_question(s)
        expect(since in [minute(resumed_s + late) for late in (-60, 0, 60)], True, since)
        s.operate("recover", "--rolled-back", since, "--yes")
        vote(s, e, LATE)
        s.now = lambda: time.time() + s.shift + 7200
        expect_result(s, e, ALL, [LOST])


def a_former_destination_says_where_the_newer_backup_is():
    with backed_up_server() as s:
        e = opened(s)
        disk = s.snapshot()
        os.mkdir(other := s.path("other place"))
        s.give(other)
        s.configure({"backup": {"target": other}})
        vote(s, e, LATE)
        s.operate("backup")
        s.roll_back(disk)
        wait_stale(s)
        has(recover(s, codes=[73]), f'recover "{other}"')
        recover(s, other)
        expect_result(s, e, ALL, [LOST])


def a_healthy_server_is_the_newest_copy_after_each_answer():
    with server_with_backup_host() as s:
        e = opened(s)
        for minutes in 15, 45:
            s.crash()
            s.pass_minutes(minutes)
            wait_open(s.start(), e)
            s.operate("backup")
            has(s.operate("recover"), "cannot confirm")
            expect(s.deny_ballots(), 1, "the answers")
            has(s.operate("recover"), "This is the newest copy")
        vote(s, e, LATE)
        expect_result(s, e, ALL)


def restore_at_terminal(s, answer, *words, is_real=True, question="switched off.*change nothing"):
    """In a container, a restore with --home is no trial. answer=None expects no question."""
    env = {**s.env, "LC_ALL": "C", **({"KALPIS_IN_CONTAINER": "1"} if is_real else {})}
    shutil.rmtree(s.home, ignore_errors=True)
    with Terminal(s.command("restore", s.path("offsite"), *words), env=env) as terminal:
        terminal.answer("recovery key", s.recovery_key)
        if answer:
            terminal.answer(question, answer)
        expect(terminal.wait(), 77 if answer == 2 else 0, terminal.screen)
    expect(len(glob.glob(f"{s.home}/**/server.ini", recursive=True)), int(answer != 2), "settings")


def a_restore_asks_about_the_old_machine_and_each_gap_is_in_the_details():
    """The restart takes two minutes and the restore 30. The 20 between them are no gap."""
    with backed_up_server() as s:
        e, begun = opened(s), time.monotonic()
        s.crash()
        s.pass_minutes(2)
        s.start().deny_ballots()
        vote(s, e, {6: BEN})
        s.wait_for_monitor()
        s.pass_minutes(20)
        vote(s, e, {7: BEN, 8: BEN})
        s.operate("backup")
        s.lose()
        s.pass_minutes(30)
        restore_at_terminal(s, None, is_real=False)
        restore_at_terminal(s, None, "--yes")
        restore_at_terminal(s, 2)
        restore_at_terminal(s, 1)
        wait_open(s.start(), e)
        expect_result(s, e, ALL, [LOST])
        minutes = int(re.search(r"no records for about (\d+) minutes", result_page(s, e))[1])
        expect(32 <= minutes <= 36 + (time.monotonic() - begun) // 30, True, f"{minutes} minutes")
        told = str(e.get()["result"]) + wait_mail(s, "member1@", "have been counted")
        expect(re.findall(r"no\s+records", told), [], "gaps in the API or the mail")
        with contextlib.closing(sqlite3.connect(s.path("home", "private", "server.db"))) as db:
            s.wait_for("the end of the service", lambda: s.pass_minutes(30) or
                       db.execute("SELECT service FROM elections").fetchall() != [(2,)])
        s.operate("backup")
        s.lose()
        restore_at_terminal(s, None)


def a_day_without_the_backup_server_needs_no_answer():
    with server_with_second_disk() as s:
        e = opened(s, closes=in_days(s, 1.2))
        e.organiser.token = s.operate("token", e.organiser.address).split("token=")[1]
        s.halt()
        s.start()   # a new server would first ask its destination up to a minute from now
        s.wait_for("the service", lambda: os.path.exists(f"{s.home}/running/{e.id}"))
        s.operate("backup")
        with unreachable_backups(s):
            s.pass_minutes(24 * 60)
            vote(s, e, LATE)
            expect_result(s, e, ALL)
        expect(s.operator_mail("server approve"), [], "the questions")


# --- two machines --------------------------------------------------------------------------------

def calling_off_a_move_asks_whether_the_new_machine_ran():
    with backed_up_server() as s:
        e = opened(s)
        s.operate("move")
        old = s.snapshot()
        copy_folder(s.path("offsite"), s.path("old-disk"))
        s.lose()
        restore_at_terminal(s, 1, question="last backup of a move.*do not know")
        s.start()
        vote(s, e, LATE)
        s.operate("backup")
        s.crash()
        os.rename(s.path("offsite"), s.path("new-disk"))
        os.rename(s.path("old-disk"), s.path("offsite"))
        s.roll_back(old)
        has(s.operate("recover", codes=[77]), "recover FOLDER")
        with Terminal(s.command("recover"), env={**s.env, "LC_ALL": "C"}) as terminal:
            terminal.answer(RESTORED + ".*do not know", 2)
            terminal.answer("change nothing", 2)
            expect((terminal.wait(), copy_state(s)), (77, "moved"), "the answer no")
        recover(s, s.path("new-disk"))
        expect_result(s, e, ALL, [LOST])


def a_loss_can_be_declared_on_a_server_that_stopped_for_a_move():
    """The new machine is lost together with its backups."""
    with backed_up_server() as s:
        e = opened(s)
        s.operate("move")
        has(s.operate("recover", "--rolled-back", minute(s.now()), "--yes"), "vote again")
        expect_result(s, e, EARLY, [LOST])


def a_move_warns_of_the_close():
    with backed_up_server() as s:
        e = opened(s)
        s.pass_minutes((e.get()["closes"] - s.now()) / 60 - 20)
        with Terminal(s.command("move"), env={**s.env, "LC_ALL": "C"}) as terminal:
            terminal.answer("closes at.*change nothing", 2)
            expect(terminal.wait(), 77, "the exit code")
        vote(s, e, {6: BEN})


@contextlib.contextmanager
def lost_server_returns(s, e, frees_ports=False):
    disk = s.snapshot()
    s.lose()
    s.restore()
    vote(s, e, LATE)
    s.operate("backup")
    if frees_ports:   # the nodes of both machines use the same ones
        s.halt()
    with old_dns_answer(s, disk) as (old, leads_to, asked):
        wait_open(old, e)
        yield old, leads_to, asked


def the_copy_that_lacks_ballots_stops_and_a_clone_makes_no_backup():
    """Both copies also have a meeting in progress."""
    with backed_up_server() as s:
        e = opened(s)
        m = Meeting(e.organiser, "Assembly", ["Ann Bo", "Cem Da", "Zoë Fu", "Gus Hi", "Al Jo"])
        m.order("start")
        s.operate("backup")
        with lost_server_returns(s, e) as (old, leads_to, asked):
            wait_challenge(s, asked)
            s.wait_for("both challenges", lambda: len(asked) >= 2)
            leads_to[0] = s
            s.pass_minutes(1)
            wait_stale(old)
            with second_machine(s, s.snapshot()) as clone:
                has(clone.operate("backup", codes=[73]), "another copy")
            expect((copy_state(s), len(alerts(s)) <= 1), ("newest", True), "the replacement")
        expect_result(s, e, ALL, [LOST])


def a_replacement_stops_if_the_lost_server_takes_a_ballot():
    with backed_up_server() as s:
        e = opened(s)
        with lost_server_returns(s, e, frees_ports=True) as (old, _, _):
            vote(old, e, {9: ADA})
            wait_stale(s.start())
            has(recover(s, codes=[73]), "another copy")


def of_two_copies_of_a_meeting_the_one_with_more_ballots_or_counts_runs():
    """Without backups the marks are equal, so the copy that asks would stop if nothing differed."""
    with OperatedServer() as s:
        m = Meeting(s.login(), "Assembly", ["Ann Bo", "Cem Da", "Zoë Fu", "Gus Hi", "Al Jo"])
        m.api.order("agenda", text="Buy a boat?\n")
        m.order("start")
        m.order("begin")
        number = m.open(1)
        m.vote({1: [0], 2: [0], 3: [1]})
        early = s.snapshot()
        m.vote({4: [1]})
        with second_machine(s, early) as old:
            with address_leads_to(old.start()) as asked:
                for _ in range(2):   # the second challenge follows the verdict on the first
                    wait_challenge(s, asked)
                m.order("close", round=number, confirmed=True)
            with address_leads_to(s):
                s.pass_minutes(1)
                wait_stale(old)
        expect(m.question(1)["state"], "done", "the vote")


def a_counted_election_does_not_hide_a_missing_ballot_in_another():
    five = dict.fromkeys(range(101, 106), ADA)
    with OperatedServer() as s:
        counted = opened(s)
        e = prepare(counted.organiser, "Motion", named_members("member10", 6), days=0.3, minimum=5)
        e.order("start")
        e.origin = e.get()["origin"]
        vote(s, e, five)
        early = s.snapshot()
        vote(s, e, {106: BEN})
        disk = s.snapshot()
        # Both machines use the same ports, so this gateway would send its ballots to the other.
        for spool in glob.glob(f"{disk}/elections/*/gateway-data/*/spool/*.group"):
            os.unlink(spool)
        s.roll_back(early)
        s.deny_ballots()   # falsely, so that only the other copy is a reason to warn
        expect_result(s, counted, EARLY)
        with second_machine(s, disk) as old, address_leads_to(old):
            old.start()
            s.wait_for("the question", lambda: s.pass_minutes(0.2) or
                       s.operator_mail("may have ballots"))
        skip_to_count(e)
        s.wait_for("the organiser's notice", lambda: s.pass_minutes(0.2) or
                   "operator" in [problem["code"] for problem in e.get()["problems"]])
        expect_result(s, e, five, [LOST, UNCHECKED], approves=True)


# --- nominations ---------------------------------------------------------------------------------

def a_withdrawal_outlasts_a_merge_and_a_lost_nomination_is_named():
    with backed_up_server() as s:
        e = s.login().create()
        e.put("/draft", draft(s, closes=in_days(s, 9), questions=[people(post=7)]))
        e.put("/files/members", member_list(4))
        e.order("call-nominations", closes=in_days(s, 2), words=5, supporters=0)
        first, *others, last = (Nominator(s, f"member{i}@example.org") for i in range(1, 5))
        first.act("stand", post=7)
        e.get()
        decide(e, first, "accept")
        s.operate("backup")
        disk = s.snapshot()
        first.act("withdraw", post=7)
        last.act("stand", post=7)
        with second_history(s, disk):
            for member in others:
                s.wait_for("the nomination", lambda: member.act("stand", 0, post=7).status == 200)
        has(recover(s, codes=[77]), "nomination of Member 4")
        expect(copy_state(s), "stale", "the server without consent")
        recover(s, "--yes")
        expect((on_ballot(e), [n["state"] for n in e.get("/nominations")["nominations"]]),
               ([], ["withdrawn", "waiting", "waiting"]), "the nominations")
