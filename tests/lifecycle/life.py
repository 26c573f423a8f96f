"""
life.py: one election on a real server, beside its model.
"""
import datetime
import http.client
import os
import time
import zoneinfo

from testlib import polling
from testlib.servers import coop   # the sample election of a housing co-operative
import nomination_steps
from testlib.servers import pictures
from model import CANDIDATES, MANY_SEATS, MINIMUM, REOPEN, Model
from parties import Trustees
from testlib.servers.server_harness import Election, Organiser
from testlib.servers.web_people import VOTING_LINK

ORGANISER, ZONE = "kim@example.org", "America/St_Johns"
PATIENCE_S = int(os.environ.get("PATIENCE", 240))


class Violation(Exception):
    """Its arguments are the invariant, and what was seen."""


def local_time(seconds, pattern="%Y-%m-%dT%H:%M"):
    return datetime.datetime.fromtimestamp(seconds, zoneinfo.ZoneInfo(ZONE)).strftime(pattern)


def draft(model):
    paper = {"until": local_time(model.typing_ends), "address": "12 Ropers' Quay",
             **({"single_entry": True} if "single_entry" in model.options else {}),
             **({"invalid_answers": "blank"} if "as_console" in model.options else {})}
    additions = {
        "as_console": {"list_checks": 2, "page_size": "letter", "late_members": 6,
                       "remind_non_voters": True, "remind_with_link": True},
        "people": {"key": {"holder": "people", "people": Trustees.PEOPLE}},
        "paper": {"paper": paper},
        "quorum": {"quorum_share": {"numerator": 2, "denominator": 3}},
        "held": {"announce_by": local_time(model.announce_by)},
        "voted_list": {"scrutineer": {"name": "Sam Okoye", "address": "sam@example.com"}}
        if "as_console" in model.options else {"voted_list": True},
        "scheduled": {"opens": local_time(model.opens)},
        "format_5": {"format": 5},
        "format_6": {"format": 6},
        "format_7": {"format": 7, "counting_rules": 7},
        "slate": {"counting_rules": 8, "ballot_checks": 1,
                  "slate": {"one_post": True, "recount": True, "unopposed": "elected"}}}
    unopposed = {"kind": "people", "text": "Treasurer", "options": [{"name": "Wei Zhang"}]}
    question = {"kind": "people", "text": "Who shall chair?",
                "options": [{"name": name} for name in CANDIDATES]}
    if "reopen" in model.options:
        question["options"][REOPEN]["is_reopen"] = True
    if "many_seats" in model.options:
        question.update(seats=MANY_SEATS, choices=1)
        if "reopen" not in model.options:   # people would be unopposed
            question["kind"] = "options"
    if "meek" in model.options:
        question["method"] = "meek"
    if "slate" in model.options and not {"meek", "many_seats"} & set(model.options):
        question["majority_text"] = "1/10000 of the votes cast"   # one vote reaches it
    if "no_further_places" in model.options:
        question["no_further_places"] = True
    chosen = {key: value for option in model.options
              for key, value in additions.get(option, {}).items()}
    return coop.draft(zone=ZONE, closes=local_time(model.closes), minimum=MINIMUM,
                      questions=[question] + [unopposed] * ("slate" in model.options), **chosen)


class Life:
    def __init__(self, site, browsers, options, without):
        self.site, self.browsers, self.without = site, browsers, without
        self.model = Model([option for option in options if option not in without], site.now())
        self.api = self.origin = self.trustees = self.tellers_link = self.key_file = None
        self.fingerprint = self.snapshot = None
        self.logo, self.photographs = b"", []   # as the server encoded them
        self.unpublished = []    # what a candidate who withdrew had sent
        self.room = None         # the model of a meeting
        self.console = {}        # the API's last answer
        self.letters = {}        # by member, the link that their letter gives
        self.backed_up_at, self.can_repeat_orders = 0, True
        self.tallies = set()     # for each count so far, a hash of the chain up to its `end`
        self.is_settled = self.was_settled = False   # now, and when the current step began
        self.taken, self.log = [], []

    def start_server(self):
        """Returns the organiser."""
        self.site.set_up()
        self.site.start()
        token = self.site.operate("token", ORGANISER).split("token=")[1]
        return Organiser(self.site, token, ORGANISER)

    def start(self):
        site, options = self.site, self.model.options
        self.api = self.start_server().create()
        self.origin = self.api.put("/draft", self.illustrated(draft(self.model)))["origin"]
        self.upload_members()
        self.trustees = Trustees(site, self.origin) if "people" in options else None
        if "nominations" in options:
            nomination_steps.collect(self, local_time(self.model.closes))
        is_asked = "started-before" in [problem["code"] for problem in self.api.get()["problems"]]
        if is_asked and not {"draft_server_lost", "draft_folder_lost", "two_drafts"} & {*options}:
            raise Violation("a healthy server asks nothing", "about an earlier start")
        risks = [p["accept"] for p in self.api.get()["problems"] if p["code"] == "weights"]
        self.order("start", **({"started_before": False} if is_asked else {}),
                   **({"accept": risks} if risks else {}))
        if "nominations" in options:
            nomination_steps.check_told(self)

    def illustrated(self, plain):
        if "pictures" not in self.model.options:
            return plain
        result = pictures.illustrate(self.api, plain)
        hashes = [result["logo"], *(o["picture"] for o in result["questions"][0]["options"])]
        self.logo, *self.photographs = (self.api.get(f"/pictures/{h}").body for h in hashes)
        return result

    def upload_members(self):
        members, options, findings = self.model.members, self.model.options, {"rows": []}
        rows = [f"{100 + m.number},{m.name},{m.address},{m.ballot.weight},"
                f'"{m.number} Elm Street, Ely CB7 4AA"' for m in members]
        if "listed_twice" in options:
            rows.append(rows[0].replace(members[0].address, "second+coop@example.com"))
        self.api.put("/files/members",
                     "\n".join(["Number,Name,Email,Size,Address", *rows]).encode())
        if "weights" in options:
            findings["columns"] = {"weight": 3}
        if "paper_only" in options:
            findings["rows"].append({"rows": [len(members) + 1], "choice": "paper"})
        if any(findings.values()):
            self.api.put("/findings", findings)
        if "listed_twice" in options:
            self.order("start", status=422)
            findings["rows"].append({"rows": [len(rows) + 1], "choice": "leave-out"})
            self.api.put("/findings", findings)

    def order(self, order, status=202, **more):
        answer = self.api.order(order, status=0, **more)
        if answer.status == 412:   # a restore changes the revision
            self.api.get()
            answer = self.api.order(order, status=0, **more)
        if status not in (0, answer.status):
            raise Violation("an order gets the documented answer", f"{order}: {answer.body}")
        return answer

    def order_as_teller(self, order, **more):
        teller = "tess@example.net"
        if os.environ.get("OLD"):
            return self.order(order, **more)
        if not self.api.get()["tellers"]:
            self.api.put("/tellers", {"tellers": [teller]})
        token = self.site.operate("token", teller).split("token=")[1]
        election = Election(Organiser(self.site, token, teller), self.api.id, self.api.tag)
        answer = election.order(order, **more)
        self.api.tag = election.tag
        return answer

    def fetch(self, path):
        answer = self.site.fetch(self.origin + path)
        if answer.status != 200:
            raise ConnectionError(f"{path}: {answer.status}")
        return answer

    def read_console(self):
        answer = self.api.get(status=0)
        if answer.status != 200:
            raise ConnectionError(f"the console: {answer.body}")
        self.console = answer.json
        return self.console

    def links_of(self, member):
        if member in self.letters and not (member.address and
                                           self.letters[member] in member.cancelled):
            return [self.letters[member]]
        return [found[0] for text in self.site.inbox(member.address)
                if (found := VOTING_LINK.search(text))]

    def type_paper(self, number, *typed):
        """Returns what the tellers' page says.  Without answers, the paper is spoiled."""
        self.tellers_link = self.console["state"]["paper"]["link"]
        return self.browsers.cast({self.tellers_link: [number, *typed]})[self.tellers_link]

    def skip_to(self, moment):
        self.site.pass_minutes(max(moment - self.site.now(), 0) / 60)

    def eventually(self, invariant, faults, is_attended=True):
        """Waits until faults() returns none.  If attended, the trustees and the operator do what
        they are asked, and minutes pass, which also wakes an idle service."""
        begun, skips, first_seen = time.monotonic(), 0, {}
        for _ in polling(invariant, 10 * PATIENCE_S, pause_s=1.5):
            waited = time.monotonic() - begun
            try:
                if not (found := faults()):
                    return
                if is_attended:
                    self.site.approve_everything()
                if is_attended and self.trustees:
                    self.trustees.play(self.fetch("/state").json)
            except (ConnectionError, FileNotFoundError, http.client.HTTPException) as error:
                found = repr(error)
            if waited > first_seen.setdefault(str(found), waited) + PATIENCE_S:
                raise Violation(invariant, found, self.trustees and self.trustees.trouble)
            if is_attended and waited >= 2 * skips ** 3:
                self.site.pass_minutes(3)
                skips += 1
            time.sleep(0.2)
