"""
accident_walk.py: drawn elections with up to three rollbacks, restores and moves, judged only by the
voters' receipts (docs/spec/server-copies.md §3).

Snapshots and copies of the backups are taken at any moment from the draft on. Backups go nowhere,
to a second disk or to a host that may be off, new or restored. People answer truly or not at all.
Nobody lies and no clock goes back, so the only excuse is a short rollback to a draft.
"""
import calendar
import dataclasses
import itertools
import os
import random
import re
import shutil
import time

from testlib import read_text
from testlib.terminal import Terminal
from testlib.servers.api_cases import draft, in_days, member_list, people
from testlib.servers.last_steps import skip_to_count
from testlib.servers.mock_ssh import PLACE, MockSsh
from testlib.servers.operated_server import remove
from testlib.servers.server_harness import Organiser
from testlib.servers.stale_cases import copy_folder, send_backups_to
from testlib.servers.web_people import VOTING_LINK
from invariants import PROMISE, require
from life import ORGANISER
from parties import Browsers, has_stopped

MEMBERS, ACCIDENTS_MAX = 30, 3
HOST_IS_OFF = [["sh", "-c", "echo 'ssh: connect: No route to host' >&2; exit 255"]] * 9999
TIME = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d(?= UTC)")


def draw(seed, number):
    """Most accidents go back over some votes, because only those can break the promise."""
    chance = random.Random(f"{seed} {number}")

    def some(*steps):
        return [step for step in steps if chance.random() < 0.3]

    def host():
        return ["host", chance.choice(["off", "on", "new", "restored"])]

    steps = []
    for _ in range(chance.randint(1, ACCIDENTS_MAX)):
        steps += some(["start"], ["vote"], host(), ["reboot", chance.choice([0, 2, 30])],
                      ["restart"])
        kind = chance.choice(["roll_back", "roll_back", "restore", "replace", "move", "call_off"])
        if kind == "move":
            steps.append(["move", chance.choice([2, 30]), chance.random() < 0.5])
        elif kind == "call_off":
            steps.append(["call_off"])
        else:
            steps += [["copy"]] * (chance.random() < 0.7) + some(host())
            steps += [["vote"]] * (chance.random() < 0.7) + some(host())
            steps.append([kind, chance.random() < 0.6, chance.choice([0, 1, 8, 30, 120])])
    return {"options": ["accidents", chance.choice(["no backups", "second disk", "host", "host"]),
                        chance.choice(["answers", "answers", "silent"])],
            "steps": steps + some(host())}


@dataclasses.dataclass
class Copy:
    """A snapshot of the disk, the destination at that time, and what the test knew then."""
    disk: str
    backups: str | None
    place: str
    time: float
    is_draft: bool


class Walk:
    def __init__(self, site, browsers, options):
        self.site, self.browsers, self.answers = site, browsers, "answers" in options
        self.receipts, self.excused = {}, set()   # {link: the time of its ballot}; links
        self.copy, self.api, self.starts, self.has_said_yes = None, None, 0, False
        self.voters, self.folders = iter(range(1, MEMBERS + 1)), itertools.count()
        os.mkdir(site.path("host"))
        self.ssh = MockSsh(site, site.path("host"))
        site.env["PATH"] = self.ssh.path
        site.configure({"backup": {"target": PLACE if "host" in options else site.path("offsite")}})
        site.set_up()
        if "no backups" in options:
            send_backups_to(site, '""')

    # --- what people can see ---------------------------------------------------------------------

    def place(self):
        ini = read_text(self.site.path("home", "server.ini"))
        return re.search(r'(?m)^target = "?([^"\n]*)', ini)[1]

    def folder_of(self, place):
        return self.site.path("host") if place == PLACE else place

    def links(self, member):
        return [found[0] for text in self.site.inbox(f"member{member}@example.org")
                if (found := VOTING_LINK.search(text)) and found[0].startswith(self.origin + "/")]

    def lost(self):
        """The receipts for which the voting page shows no ballot."""
        here = [link for link in self.receipts if link.startswith(self.origin + "/")]
        screens = self.site.wait_for("the voting page", lambda: not here or (
            self.site.fetch(self.origin + "/open").status == 200 and self.browsers.look_up(here)))
        return {link for link in self.receipts if link not in here or screens[link] != "used"}

    def took_ballots(self, question, lost=()):
        """The true answer. In the first and last minute, only a lost ballot counts as between."""
        first, last = (calendar.timegm(time.strptime(text, "%Y-%m-%d %H:%M")) // 60
                       for text in TIME.findall(" ".join(question.split()))[-2:])
        answer = any(first < at // 60 < last or (first <= at // 60 <= last and link in lost)
                     for link, at in self.receipts.items())
        self.has_said_yes |= answer
        return answer

    # --- the operator ----------------------------------------------------------------------------

    def pause(self, minutes):
        site = self.site
        site.pass_minutes(minutes)
        site.wait_for("the monitor", lambda: has_stopped(site) or int(read_text(
            site.path("home", "hosted", "monitored"))) >= site.now() // 60)

    def back_up(self):
        if self.place():
            self.site.attempt("backup")

    def at_terminal(self, *command):
        """Gives the true reply to whatever is asked."""
        site = self.site
        env = {**site.env, "LC_ALL": "C", "KALPIS_IN_CONTAINER": "1"}
        with Terminal(site.command(*command), env=env) as t:
            for _ in range(20):
                if not (prompt := t.until(lambda: re.search(r"> $", t.screen[t.read_to:]))):
                    break
                asked, t.read_to = " ".join(prompt.string.split()), len(t.screen)
                t.type(site.recovery_key if "Paste the recovery key" in asked[-80:] else
                       "" if "press Enter" in asked[-80:] else
                       1 if "do not know" not in asked else
                       1 + self.took_ballots(asked) if self.answers else 3)
            return t.wait(), " ".join(t.screen.split())

    def answer(self):
        site = self.site
        if not self.answers or self.api.get()["phase"] != "open":
            return
        lost = self.lost()
        asked = re.findall(r"Question (\w{12}), (.*?)To answer", site.operate("approve"))
        asked += [(question, text) for text, question in re.findall(
            r"(Did any machine .*?)approve (\w{12}) --ballots", site.attempt("status")[1])]
        for question, text in dict(asked).items():
            reply = "yes" if self.took_ballots(text, lost) else "no"
            site.operate("approve", question, f"--ballots-taken={reply}")

    def settle(self):
        """After a start or a change of the host: recovers if the server has stopped."""
        site = self.site
        self.back_up()
        if has_stopped(site):
            self.ssh.prefixes.clear()
            code, output = self.at_terminal("recover")
            if code != 0 and f"recover {PLACE}" in output:
                code, output = self.at_terminal("recover", PLACE)
            if code != 0 and "recover --overrule" in output:
                code, output = self.at_terminal("recover", "--overrule", "--yes")
            require("the advice of `recover` works", code != 0 and output)
            self.back_up()
        token = site.operate("token", ORGANISER).split("token=")[1]
        self.api.organiser = Organiser(site, token, ORGANISER)
        self.origin = site.wait_for("the console", lambda: (
            r := self.api.get(status=0)).status == 200 and r)["origin"]
        self.pause(2)

    def take_copy(self):
        site, place = self.site, self.place()
        site.freeze()
        backups = place and site.path(f"backups-{next(self.folders)}")
        if backups:
            copy_folder(self.folder_of(place), backups)
        is_draft = not os.path.exists(os.path.join(self.api.folder, "private", "started"))
        self.copy = Copy(site.snapshot(), backups, place, site.now(), is_draft)

    def replace_destination(self, place, source):
        folder = self.folder_of(place)
        shutil.rmtree(folder)
        if source:
            copy_folder(source, folder)
        else:
            os.mkdir(folder)

    # --- steps -----------------------------------------------------------------------------------

    def begin(self):
        site = self.site.start()
        self.api = site.login().create()
        self.api.put("/draft", draft(site, closes=in_days(site, 3),
                                     questions=[people("Ada Quill", "Ben Stone")]))
        self.api.put("/files/members", member_list(MEMBERS))
        self.settle()
        self.copy_all()

    def copy_all(self):
        self.back_up()
        self.take_copy()
        self.pause(2)

    def start(self):
        if (seen := self.api.get())["phase"] != "draft":
            return
        reply = {}
        if "started-before" in [problem["code"] for problem in seen["problems"]]:
            reply = {"started_before": self.starts > 0 or not self.answers}
            self.has_said_yes |= self.starts > 0
        self.api.order("start", **reply)
        self.origin, self.starts = self.api.get()["origin"], self.starts + 1

    def vote(self, count=2):
        """Invitations wait for a backup, for an hour at most."""
        def is_invited():
            if self.site.fetch(self.origin + "/open").status != 200:
                return False
            links = [self.links(member)[-1:] for member in members]
            if all(links) and set(self.browsers.look_up(sum(links, [])).values()) == {"ready"}:
                return sum(links, [])
            self.site.pass_minutes(10 * bool(self.ssh.prefixes))
            return False

        self.start()
        members = list(itertools.islice(self.voters, count))
        links = self.site.wait_for("the invitations", is_invited)
        self.pause(2)
        screens = self.browsers.cast(dict.fromkeys(links, [[1]]))
        require("members can vote", set(screens.values()) != {"voted"} and screens)
        self.receipts |= dict.fromkeys(links, self.site.now())
        self.pause(2)
        self.back_up()

    def host(self, fate):
        self.ssh.prefixes[:] = HOST_IS_OFF if fate == "off" else []
        if fate == "new":
            self.site.crash()
            self.replace_destination(PLACE, None)
            send_backups_to(self.site, PLACE)
            self.site.start()
        elif fate == "restored" and self.copy.place == PLACE:
            self.site.crash()
            self.replace_destination(PLACE, self.copy.backups)
            self.site.start()
        self.settle()

    def reboot(self, minutes):
        self.site.crash()
        self.site.pass_minutes(minutes)
        self.site.start()
        self.settle()

    def restart(self):
        asked = self.site.questions()
        self.site.halt()
        self.site.start()
        require("a restart asks nothing", set(self.site.questions()) - set(asked))
        self.settle()

    def roll_back(self, with_backups, minutes=30):
        site, copy = self.site, self.copy
        site.crash()
        site.pass_minutes(minutes)
        if with_backups and copy.backups:
            self.replace_destination(copy.place, copy.backups)
        if copy.is_draft and site.now() // 60 <= copy.time // 60 + 10:
            self.excused |= {link for link, at in self.receipts.items() if at > copy.time}
        site.roll_back(copy.disk)
        self.settle()

    def restore_from(self, place):
        self.ssh.prefixes.clear()
        code, output = self.at_terminal("restore", place)
        require("a backup can be restored", code != 0 and output)

    def restore(self, from_copy, minutes=30):
        site, place, copy = self.site, self.place(), self.copy
        from_copy = from_copy or not place or not os.listdir(self.folder_of(place))
        if from_copy and not (copy.backups and os.listdir(copy.backups)):
            return self.roll_back(False, minutes)
        site.lose()
        site.pass_minutes(minutes)
        if from_copy:
            self.replace_destination(place := copy.place, copy.backups)
        self.restore_from(place)
        site.start()
        return self.settle()

    def replace(self, is_stopped, minutes):
        """The election's folder is lost, and restored from the server's own copy of the backup."""
        site = self.site
        if not self.place():
            return self.roll_back(False, minutes)
        if is_stopped:
            site.halt()
            site.pass_minutes(minutes)
        else:
            site.operate("election", "stop", str(self.api.id), "--yes")
        remove(site, self.api.folder)
        site.operate("restore", "--election", str(self.api.id), "--yes", typed=site.recovery_key)
        if is_stopped:
            site.start()
        else:
            site.operate("election", "resume", str(self.api.id))
        return self.settle()

    def stop_for_move(self):
        """A move needs backups that work."""
        self.host("on" if self.place() else "new")
        self.site.operate("move")

    def move(self, minutes, is_copied):
        """The copy is taken before the new machine's first start."""
        site = self.site
        self.stop_for_move()
        place = self.place()
        site.lose()
        site.pass_minutes(minutes)
        self.restore_from(place)
        if is_copied:
            self.take_copy()
        site.start()
        self.settle()

    def call_off(self):
        """The copy is taken while the server is stopped."""
        self.stop_for_move()
        self.take_copy()
        self.site.pass_minutes(2)
        self.settle()

    # --- the verdict -----------------------------------------------------------------------------

    def count(self):
        """Whatever is unanswered now stays so, and the count waits for its day."""
        site = self.site
        waiting = site.path("home", "hosted", str(self.api.id), "count-waiting")

        def is_final():
            site.pass_minutes(6 * 60 if os.path.exists(waiting) else 0.2)
            return self.api.get()["phase"] == "final" or time.sleep(1)

        skip_to_count(self.api)
        site.wait_for("the result", is_final)

    def finish(self):
        """Returns the kind of outcome."""
        site = self.site
        self.host("on")
        self.vote(5)
        self.answer()
        lost = self.lost()
        self.count()
        told = [site.wait_for("the page", lambda: (
            r := site.fetch(self.origin + "/result/")).status == 200 and r).body.decode()
            .split("</head>")[-1], site.wait_for("the mail", lambda: [
                text for text in site.inbox("member1@example.org") if "Turnout:" in text])[-1]]
        require("the result has the other ballots",
                f"Turnout: {len(self.receipts) - len(lost)} of" not in told[1] and told[1])
        warnings = ["Ballots may be missing" in re.split("Ada Quill|Ben Stone", text)[0]
                    for text in told]
        require(PROMISE, lost - self.excused and not all(warnings) and
                f"{len(lost)} of {len(self.receipts)} ballots are lost in silence")
        must_be_clean = not lost and self.answers and not self.has_said_yes
        require(PROMISE, must_be_clean and any(warnings) and f"a right result warns: {told[1]}")
        return ("lost, and warned" if lost and all(warnings) else "lost, and excused" if lost else
                "complete, with every answer no" if must_be_clean else
                "complete, and clean" if not any(warnings) else
                "complete, and warned after a true yes" if self.answers else
                "complete, and warned for lack of an answer")


def follow(life, plan):
    """An address may get another election, so the browsers must not remember the first."""
    walk = Walk(life.site, browsers := Browsers(life.site.run, remembers=False), plan["options"])
    life.site.cleanup.callback(browsers.stop)
    walk.begin()
    for name, *values in plan["steps"]:
        life.log.append(f"{name} {values}")
        getattr(walk, "copy_all" if name == "copy" else name)(*values)
    life.taken.append(walk.finish())
