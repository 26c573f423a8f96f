"""
stale_cases.py: what the tests of a server's copies share. `codes` are expected exit codes.

The cases at the end build on each other. They use only the operator's commands, the backup's folder
`offsite` and public addresses, so they also run on a server that was installed from the packages.
"""
import contextlib
import copy
import glob
import http.server
import os
import re
import shutil
import subprocess
import tempfile
import threading

from testlib import expect, read, read_text, write_file
from testlib.servers.api_cases import has, wait_mail
from testlib.servers.last_steps import skip_to_count, verify_result
from testlib.servers.restore_cases import ADA, BEN, parts, start_election, vote, wait_open
from testlib.servers.server_harness import Organiser


def copy_state(s):
    """One of newest, stale, moved and unchecked."""
    return re.search(r"copy=(\w+)", s.operate("recover", "--check", codes=(0, 1, 3)))[1]


def wait_stale(s):
    """Waits until the server has stopped by itself."""
    s.wait_for("the stop", lambda: (r := Organiser(s).get("/server", status=0)).status == 503 and
               b"interrupted" in r.body)


def recover(s, *words, **how):
    return s.operate("recover", *words, typed=s.recovery_key, **how)


def alerts(s):
    """The mails which say that the server has stopped."""
    return [text for text in s.mailbox.texts("operator@", "kalpis server recover")
            if "--rolled-back" not in text and "server approve" not in text]


def mails_to_members(s):
    return len(s.mailbox.texts("member"))


def backup_files(s):
    return {path: read(path) for path in glob.glob(s.path("offsite", "**"), recursive=True)
            if os.path.isfile(path)}


@contextlib.contextmanager
def second_machine(s, disk=None):
    """Yields a machine that is off, with the clock, mail server and backup server of `s`. Its disk
    is empty, or a snapshot. The public address keeps leading to `s`."""
    other = copy.copy(s)
    other.folder = tempfile.mkdtemp(prefix="", dir=s.folder)
    other.home, other.run = other.path("home"), other.path("run")
    other.process = None
    other.make_memory()
    for name in "bin", "offsite":
        os.symlink(s.path(name), other.path(name))
    if disk:
        subprocess.run(["cp", "-a", disk, other.home], check=True)
    try:
        yield other
    finally:
        other.halt()


@contextlib.contextmanager
def unreachable_backups(s):
    """A file takes the folder's place, because an upload would create a missing folder."""
    os.rename(s.path("offsite"), s.path("unreachable"))
    write_file(s.path("offsite"), "")
    try:
        yield
    finally:
        os.unlink(s.path("offsite"))
        os.rename(s.path("unreachable"), s.path("offsite"))


@contextlib.contextmanager
def full_backups(s):
    """A mock of rsync refuses every upload, for the programs that start from now on."""
    write_file(mock := s.path("bin", "rsync"), f"""#!/bin/sh
for last; do :; done
case $last in */offsite/) echo "rsync: No space left on device" >&2; exit 11;; esac
exec {shutil.which("rsync")} "$@"
""")
    os.chmod(mock, 0o755)
    s.env["PATH"] = f"{s.path('bin')}:{os.environ['PATH']}"
    try:
        yield
    finally:
        os.unlink(mock)


def copy_folder(source, target):
    shutil.rmtree(target, ignore_errors=True)
    subprocess.run(["cp", "-a", source, target], check=True)


def send_backups_to(s, place):
    """Changes only this line of server.ini, which a restore may have replaced."""
    ini = s.path("home", "server.ini")
    write_file(s.path("new.ini"), re.sub(r"(?m)^target = .*", f"target = {place}", read_text(ini)))
    os.chmod(s.path("new.ini"), 0o600)
    s.give(s.path("new.ini"))
    os.rename(s.path("new.ini"), ini)


@contextlib.contextmanager
def second_history(s, disk):
    """The rolled-back server runs until it reaches its backups again."""
    s.operate("backup")
    s.crash()
    with unreachable_backups(s):
        s.roll_back(disk)
        yield
    s.pass_minutes(1)
    wait_stale(s)


@contextlib.contextmanager
def site_at_address(s, answer):
    """The public address leads to answer(path). Yields the list of requested paths."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            with contextlib.suppress(OSError):
                self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + answer(self.path))
            asked.append(self.path)

    asked = []
    with http.server.HTTPServer(("127.0.0.1", s.port), Handler) as site:
        threading.Thread(target=site.serve_forever, daemon=True).start()
        try:
            yield asked
        finally:
            site.shutdown()


def address_leads_to(s):
    return site_at_address(s, lambda path: s.fetch(s.console + path).body)


@contextlib.contextmanager
def old_dns_answer(s, disk):
    """A lost server returns without access to the backups, and the address leads to it. Yields
    that machine, a list whose item is the machine that the address leads to, and the requests."""
    with second_machine(s, disk) as old:
        leads_to = [old]
        write_file(old.path("revoked"), "")
        send_backups_to(old, old.path("revoked"))
        with site_at_address(s, lambda path: leads_to[0].fetch(s.console + path).body) as asked:
            yield old.start(), leads_to, asked


def wait_challenge(s, asked):
    asked.clear()
    s.pass_minutes(1)
    s.wait_for("a challenge", lambda: asked)


def is_interrupted(s, e):
    """Members get a notice in place of the voting page, and no gateway runs."""
    return (s.fetch(e.origin + "/").status == 303 and s.fetch(e.origin + "/open").status != 200 and
            b"interrupted" in s.fetch(e.origin + "/status/").body)


def boot_after_the_close(s, e, disk):
    """The old disk ends its own chain before it reaches its backups."""
    s.operate("backup")
    s.crash()
    s.pass_minutes(7 * 60)
    with unreachable_backups(s):
        s.roll_back(disk)
        s.wait_for("the held count", lambda: e.get(status=0).status == 200 and
                   e.get()["phase"] == "counting")
    s.pass_minutes(1)
    wait_stale(s)


def result_page(s, e):
    return s.wait_for("the result", lambda: (r := s.fetch(e.origin + "/result/")).status == 200 and
                      r.body.decode().split("<script")[0])


# --- the cases -----------------------------------------------------------------------------------

def a_rolled_back_server_stops_and_deletes_nothing(s):
    s.e = e = start_election(s)
    vote(s, e, {1: ADA, 2: ADA})
    wait_mail(s, "member12@", e.origin)
    disk = s.snapshot()
    e.order("resend", member=7, address="member77@example.org", now=True)
    vote(s, e, {3: BEN, 4: BEN, 77: BEN})
    s.later = e.organiser.create()
    s.later.put("/draft", {"title": "Later"})
    s.operate("backup")
    s.crash()
    newer, mailed = backup_files(s), mails_to_members(s)
    s.roll_back(disk)
    wait_stale(s)
    s.wait_for("the notice", lambda: is_interrupted(s, e))
    s.wait_for("the operator's mail", lambda: alerts(s))
    s.pass_minutes(2)
    has(s.operate("status", codes=[1]), "kalpis server recover")
    expect(s.fetch(s.console + "/health?only=voting").status, 503, "the health")
    for words in ["backup"], ["move"], ["election", "erase", str(e.id), "--yes"]:
        s.operate(*words, codes=[73])
    s.operate("bounce", codes=[75])
    s.operate("recover", typed="5a" * 32, codes=[66])
    expect((copy_state(s), len(alerts(s)), mails_to_members(s)), ("stale", 1, mailed), "the stop")
    expect(backup_files(s) == newer, True, "an unchanged backup")


def one_command_brings_back_the_ballots_the_orders_and_the_later_election(s):
    recover(s)
    vote(s, s.e, {5: BEN}, refused=[3, 7])
    expect((copy_state(s), s.later.get()["title"]), ("newest", "Later"), "the later draft")
    s.wait_for("every member's mail", lambda: len(s.mailbox.texts("member", "restored")) >= 12)


def a_backup_made_by_hand_outlasts_later_ones(s):
    s.operate("backup")
    s.by_hand = parts(s, f"{s.later.id}.*")[-1]
    for title in "Later still", "Last":
        s.later.put("/draft", {"title": title})
        s.operate("backup")
    expect(s.by_hand in parts(s, f"{s.later.id}.*")[:-2], True, "the part")


def a_new_recovery_key_leaves_nothing_for_the_old_one_and_erasing_works(s):
    s.recovery_key = re.search(r"recovery_key=(\w+)", s.operate("backup", "--new-key"))[1]
    expect(os.listdir(os.path.dirname(s.by_hand)), [], "the old key's parts")
    s.operate("election", "erase", str(s.later.id), "--yes")
    expect(parts(s, f"{s.later.id}.*") + glob.glob(f"{s.home}/backup/*/{s.later.id}.*"), [],
           "the erased election's parts")


def a_test_of_the_backup_starts_nothing_and_does_not_disturb_the_server(s):
    expect(re.findall(r"serve --home|caddy run|systemctl", s.restore_into_folder()), [], "commands")
    expect(copy_state(s), "newest", "the server")


def a_move_loses_nothing_and_alarms_nobody(s):
    vote(s, s.e, {6: ADA})
    mailed = len(s.mailbox.texts("", "restored"))
    s.operate("move")
    s.wait_for("the notice", lambda: is_interrupted(s, s.e))
    moved = s.snapshot()
    s.lose()
    s.restore()
    vote(s, s.e, {8: BEN}, refused=[6])
    with s.old_machine(moved) as old:
        expect((copy_state(old), len(alerts(s))), ("moved", 1), "the old machine")
    expect(len(s.mailbox.texts("", "restored")), mailed, "mails about a restore")


def an_old_machine_that_comes_back_counts_nothing_and_the_result_is_the_receipts(s):
    wait_open(s, s.e)
    disk = s.snapshot()
    vote(s, s.e, {9: BEN})
    skip_to_count(s.e)
    verify_result(s.e, [ADA] * 3 + [BEN] * 6)
    s.wait_for("the result's mails, to 12 members and the former address of member 7",
               lambda: len(s.mailbox.texts("member", "/result/")) >= 13)
    mailed = mails_to_members(s)
    with s.old_machine(disk) as old:
        wait_stale(old)
        s.wait_for("the notice", lambda: is_interrupted(old, s.e))
        s.wait_for("the operator's mail", lambda: len(alerts(s)) == 2)
        old.operate("backup", codes=[73])
    expect((copy_state(s), mails_to_members(s)), ("newest", mailed), "the new machine")


CASES = [a_rolled_back_server_stops_and_deletes_nothing,
         one_command_brings_back_the_ballots_the_orders_and_the_later_election,
         a_backup_made_by_hand_outlasts_later_ones,
         a_new_recovery_key_leaves_nothing_for_the_old_one_and_erasing_works,
         a_test_of_the_backup_starts_nothing_and_does_not_disturb_the_server,
         a_move_loses_nothing_and_alarms_nobody,
         an_old_machine_that_comes_back_counts_nothing_and_the_result_is_the_receipts]
