"""
restore_cases.py: what the tests of restores share. Member n is "Member n" of member_list.
"""
import glob
import os
import subprocess

from testlib import expect
from testlib.meetings import hall   # casts ballots with the voting page's code
from testlib.servers import web_people
from testlib.servers.api_cases import draft, in_days, member_list, people, wait_mail
from testlib.servers.operated_server import backup_times, restore
from testlib.servers.partner_harness import OperatedServer

ADA, BEN = [[0]], [[1]]


class Trustees(web_people.Election):
    PEOPLE = [{"name": f"Trustee {i}", "address": f"trustee{i}@example.net"} for i in range(3)]

    def __init__(self, s, e):
        super().__init__(e.origin, s.folder, s.env)
        self.site = s
        self.tokens = {i: web_people.TRUSTEE_LINK.search(
            wait_mail(s, person["address"], "#token="))[2].encode()
            for i, person in enumerate(self.PEOPLE)}

    def connect(self):
        return self.site.connect(self.origin)

    def look(self):
        self.known = self.site.wait_for("the state", lambda: (
            r := self.site.fetch(self.origin + "/state")).status == 200 and r.json)
        return self.known["phase"], {trustee["task"] for trustee in self.known["trustees"]}

    def play_until(self, phase):
        self.site.wait_for(phase, lambda: self.look()[0] == phase or self.play_trustees() and None)


def backed_up_server(**how):
    s = OperatedServer(**how)
    s.use_backups()
    s.set_up()
    return s


def start_election(s, is_asked=False, **changes):
    e = s.login().create()
    e.put("/draft", draft(s, **{"closes": in_days(s, 0.25), "format": 5, "minimum": 5,
                                "questions": [people("Ada Quill", "Ben Stone")], **changes}))
    e.put("/files/members", member_list(12))
    e.order("start", **({"started_before": False} if is_asked else {}))
    e.origin = e.get()["origin"]
    return e


def link(s, member):
    """The first link that this member's address got."""
    return s.wait_for(f"the link of member {member}", lambda: web_people.VOTING_LINK.search(
        " ".join(s.mailbox.texts(f"member{member}@"))))[0]


def wait_open(s, e):
    s.wait_for("the gateway", lambda: s.fetch(e.origin + "/open").status == 200)


def vote(s, e, ballots, refused=()):
    """ballots: {member: choices}. The page must refuse the links of the members in `refused`."""
    links = {member: link(s, member) for member in (*ballots, *refused)}
    wait_open(s, e)
    errors = hall.cast([(links[m], ballots.get(m, BEN)) for m in links], {"RUN": s.run})
    expect([m for m in links if errors[links[m]]], list(refused), f"refused links: {errors}")


def keep_generation(s, e):
    """Returns the time of a backup that stays for a day. One with unsent codes would not."""
    s.wait_for("the codes", lambda: not glob.glob(f"{e.folder}/private/outbox/code-*"))
    s.operate("backup")
    time = backup_times(s, e)[-1]
    s.pass_minutes(61)
    return time


def replace(s, e, *words, **how):
    return restore(s, "--election", e.id, "--yes", *words, **how)


def withhold_newer(s, copy):
    """The backup server goes back to this earlier copy of its folder, whose path is returned."""
    subprocess.run(["rsync", "-aI", "--delete", s.path(copy, ""), s.path("offsite")], check=True)
    return s.path(copy)


def parts(s, pattern, place="offsite"):
    return sorted(glob.glob(s.path(place, "kalpis-server-*", pattern)))


def damage(path):
    with open(path, "r+b") as f:
        f.seek(os.path.getsize(path) // 2)
        f.write(b"\xa5" * 16)
