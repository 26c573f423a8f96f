"""
making_servers.py: fills a release's servers with elections, and stores them for stored_servers.py.
"""
import json
import os
import shutil
import time

from testlib import expect
from testlib.releases import keystream
from testlib.releases import stored
from testlib.releases.stored_servers import StoredServers
from testlib.servers import coop   # a sample cooperative's draft, members and ballots
from testlib.servers import last_steps
from testlib.servers import pictures
from testlib.servers.api_cases import wait_mail
from testlib.servers.nominating import Nominator, decide
from testlib.servers.operated_server import backup_times
from testlib.servers.paper_cases import outcomes, paper_of
from testlib.servers.server_harness import Organiser
from testlib.meetings.server_meetings import Meeting
from testlib.servers.web_people import TRUSTEE_LINK

TRUSTEES = [{"name": name, "address": f"trustee{i}@example.org"}
            for i, name in enumerate(["Ruth Okafor", "Zoë D'Arcy", "Trần Văn Minh"])]
MAILED, VOTED = 10, 6
POST = 7


def in_hours(p, hours):
    return time.strftime("%Y-%m-%dT%H:%M", time.gmtime(p.now() + hours * 3600))


def create(p, name, hours, **changes):
    draft = coop.draft(title=f"{coop.TITLE} ({name})", closes=in_hours(p, hours), **changes)
    e = Organiser(p[0], p.notes["token"]).create()
    e.put("/draft", draft)
    coop.upload_members(e)
    p.notes[name] = {"id": e.id}


def begin(p, name, hours, voted=VOTED, edit=None, **changes):
    create(p, name, hours, **changes)
    if edit:
        edit(p.election(name))
    p.election(name).order("start")
    if name == "people":
        p.notes[name]["tokens"] = [TRUSTEE_LINK.search(p.wait_for(
            "an invitation", lambda: p[0].mailbox.texts(t["address"], "#token="))[0])[2]
            for t in TRUSTEES]
        p.play_trustees(until="open")
    e = p.election(name)
    e.wait_phase("open")
    p[0].operate("backup")   # the codes wait for one
    links = last_steps.mailed_links(p[0], e.get()["origin"], MAILED)
    p.notes[name]["links"] = [link for m in coop.MEMBERS[:MAILED] for link in links
                              if m.name in "".join(p[0].mailbox.texts(m.email, link))]
    expect(len(p.notes[name]["links"]), MAILED, "the links in the members' order")
    p.vote(name, 0, voted)
    print(name, "is open", flush=True)


def hold_result(p, format_number):
    begin(p, "held", 1, format=format_number, announce_by=in_hours(p, 240), voted_list=True,
          quorum_share={"numerator": 1, "denominator": 2})
    p.vote("held", VOTED)
    last_steps.skip_to_count(p.election("held"))
    p.election("held").wait_phase("final")
    p.align_clocks()


def begin_paper(p, format_number):
    begin(p, "paper", 5, voted=5, format=format_number, voted_list=True,
          paper={"until": in_hours(p, 6), "address": "The office, 12 Ropers' Quay"})
    kept, e = p.notes["paper"], p.election("paper")
    e.order("letters")   # a new code ends the history while letters wait
    e.get("/downloads/letters.pdf")
    p.pass_minutes(61)
    p.wait_for("the erasure", lambda: e.get("/downloads/letters.pdf", status=0).status == 404)
    p[0].operate("backup")
    kept["earlier"] = backup_times(p[0], e)[-1]
    p.pass_minutes(61)
    p.election("paper").order("remove", member=10, now=True)
    p.election("paper").order("resend", member=6, address="kjaer@example.net", now=True)
    wait_mail(p[0], "kjaer@example.net", "voting code:")
    kept["cancelled"] = [kept["links"][5], kept["links"].pop()]
    kept["links"][5] = last_steps.mailed_links(p[0], e.get()["origin"], MAILED + 1)[-1]
    p.check_in(*(member.name for member in coop.MEMBERS[6:9]))
    outcomes(e, [])
    kept["tellers"] = paper_of(e)["link"]
    p.type_papers(1)
    p.wait_for("the paper", lambda: paper_of(e)["entered"] == 1)


def begin_meeting(p):
    m = Meeting(p.election("draft").organiser, "General meeting 🏡", ["Ann Bo", "Cem Dag", "Jo Li"])
    coop.upload_members(m.api)
    m.api.order("agenda", text="Shall we repair the roof?\n\nWho shall chair?\n" +
                "".join(f"- {name}\n" for name in coop.CANDIDATES[:3]))
    m.order("start")
    m.order("begin")
    m.hold(1, {card: [int(card > 8)] for card in range(1, 11)})
    p.notes["meeting"] = {"id": m.api.id, "links": [m.link(card) for card in range(1, 11)]}


def add_pictures(e):
    e.put("/draft", pictures.illustrate(e, e.get()["draft"]))


def collect_nominations(p, counting_rules):
    board, motion = coop.questions()
    create(p, "nominations", 96, counting_rules=counting_rules,
           questions=[{**board, "post": POST, "options": board["options"][1:]}, motion])
    e = p.election("nominations")
    add_pictures(e)
    e.order("call-nominations", closes=in_hours(p, 48), words=150, supporters=0)
    accepted, waiting, withdrawn = (Nominator(p[0], coop.MEMBERS[i].email) for i in (0, 7, 6))
    for number, member in enumerate([accepted, waiting, withdrawn]):
        member.act("stand", post=POST, statement="I’ll mend the roof & publish the bills.")
        member.upload(POST, pictures.photograph(number))
    withdrawn.act("withdraw", post=POST)
    e.get()
    decide(e, accepted, "accept")
    p.notes["nominations"].update(link=waiting.token, entries=e.get("/nominations")["nominations"])


def store(release, fill):
    """Packs what fill(servers) leaves."""
    os.mkdir(stored.FOLDER)
    p = StoredServers(stored.FOLDER, release)
    p[0].configure({"ports": {"first": 4096, "last": 8191}})
    p.set_clock(stored.MADE_AT)
    try:
        p.start(is_paired=len(p.servers) > 1)
        p.notes.update(token=p.organiser().token, recovery_key=p[0].recovery_key, voted=VOTED,
                       ports=[s.port for s in p], ballots=coop.BALLOTS[:MAILED])
        fill(p)
        p[0].operate("backup")
    finally:
        p.stop()
    with open(os.path.join(stored.FOLDER, "notes.json"), "w") as f:
        json.dump({**p.notes, "time": int(p.now())}, f, indent=1)
    keystream.toggle(stored.FOLDER, p.notes["recovery_key"])
    os.environ["XZ_OPT"] = "-8"
    stored.pack(p.archive, "notes.json", "trustees", "a/offsite",
                *(os.path.relpath(s.path(name), stored.FOLDER)
                  for s in p for name in ("home", "Caddyfile")))
    shutil.rmtree(stored.FOLDER)
