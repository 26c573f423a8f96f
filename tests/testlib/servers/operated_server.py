"""
operated_server.py: one server with Caddy and backups, as its operator sees it.
"""
import contextlib
import calendar
import os
import re
import shutil
import time

from testlib.servers import coop   # the sample election of a housing co-operative
from testlib.servers import last_steps
from testlib.servers.api_cases import in_days
from testlib.servers.partner_harness import Partners


@contextlib.contextmanager
def operated_server():
    """Yields the server, whose `kim` is an organiser."""
    group = Partners(1, backups=[0]).start(is_paired=False)
    with contextlib.ExitStack() as stack:
        stack.push(group)
        group[0].kim = group.organiser()
        yield group[0]


def coop_draft(s, **changes):
    e = s.kim.create()
    e.put("/draft", coop.draft(**{"closes": in_days(s, 3), **changes}))
    coop.upload_members(e)
    return e


def open_election(s, **changes):
    """Its `links` are those of the ten members who have an email address."""
    e = coop_draft(s, **changes)
    e.order("start")
    e.wait_phase("open")
    e.origin = e.get()["origin"]
    e.links = last_steps.mailed_links(s, e.origin, 10)
    return e


def vote(s, e, first, last):
    s.wait_for("the gateway", lambda: s.fetch(e.origin + "/open").status == 200)
    last_steps.vote_on_page(e.links[first:last], coop.BALLOTS[first:last])


def finish(e):
    last_steps.skip_to_count(e)
    last_steps.verify_result(e, coop.BALLOTS[:10])


def hold_another_election(s):
    """For a restore after which nothing is left to vote on."""
    last_steps.hold_election(coop_draft(s, title="Next year"), coop.BALLOTS[:10])


def restore(s, *words, **how):
    return s.operate("restore", *map(str, words), typed=s.recovery_key, **how)


def backup_times(s, e):
    return re.findall(rf"election={e.id} time=(\S+)", s.operate("backup", "--list"))


def seconds_of(backup_time):
    return calendar.timegm(time.strptime(backup_time, "%Y-%m-%dT%H:%MZ"))


def remove(s, folder):
    """In one step, because the server may be writing to it."""
    os.rename(folder, s.path("removed"))
    s.wait_for("the removal", lambda: shutil.rmtree(s.path("removed"), ignore_errors=True) or
               not os.path.exists(s.path("removed")))
