"""
stored_servers.py: runs the servers in a release's folder (tests/compat/README.md) at the time when
they were stored.  Their manifests fix their ports, so they need a network namespace.
"""
import base64
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess

from testlib import expect
from testlib.releases import keystream
from testlib.releases import stored
from testlib.meetings import hall
from testlib.servers import last_steps
from testlib.servers import pictures
import ports
from testlib.servers import web_people
from testlib.servers.paper_cases import outcomes, skip_to_result
from testlib.servers.partner_harness import Partners
from testlib.servers.server_harness import Election, Organiser
from testlib.servers.sign_in_harness import DOMAIN, MockProvider, sign_in, wait_open

SERVERS = {"0.4.0": 4, "0.5.0": 1, "0.6.0": 4, "0.7.0": 1, "0.8.0": 1, "0.9.0": 1, "0.10.0": 1}
PROVIDER_PORT = 9443
# Sentences for people, and values that change while a server runs.
NOT_PROMISED = {"what", "next", "notes", "problems", "now", "outcome", "rule", "revision", "backup",
                "reminders", "summary"}
TABLE = "downloads/result.csv"
OF_THE_FORMAT = {"format", "format_note", "counts_removed"}


def differences(old, new, where=""):
    """An object may gain members; everything else must stay as it was."""
    if isinstance(old, dict) and isinstance(new, dict):
        return [d for key in old for d in (
            [f"{where}/{key} is gone"] if key not in new else
            [] if key in NOT_PROMISED else differences(old[key], new[key], f"{where}/{key}"))]
    if isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        return [d for i, pair in enumerate(zip(old, new))
                for d in differences(*pair, f"{where}/{i}")]
    return [] if old == new else [f"{where}: {new!r} instead of {old!r}"]


class StoredServers(Partners):
    """`notes` has what people kept: tokens, links, the recovery key and the ballots to cast."""

    def __init__(self, folder, release):
        super().__init__(SERVERS[release], folder, backups=[0])
        self.notes, self.archive = {}, os.path.join(stored.COMPAT, release, "servers.tar.xz")

    def set_clock(self, now):
        self.pass_minutes((now - self.now()) / 60)

    def align_clocks(self):
        for s in self[1:]:
            s.pass_minutes((self[0].shift - s.shift) / 60)

    def election(self, name):
        e = Election(Organiser(self[0], self.notes["token"]), self.notes[name]["id"])
        e.get()   # for the current revision
        return e

    def read(self, name):
        """What the API says about the election, in the form of `answers` in the notes."""
        e = self.election(name)
        found = {"election": e.get().json}
        tables = [f"downloads/{table}" for table in ("result.csv", "voted.csv")
                  if table in found["election"].get("downloads", [])]
        for path in (["findings", "rows"] if found["election"]["phase"] == "draft" else
                     ["members", *tables]):
            answer = e.get(f"/{path}")
            found[path] = answer.body.decode() if path in tables else answer.json
        return found

    def check_in(self, *lines):
        """Checks in the envelopes with these names, member numbers or addresses."""
        e = self.election("paper")
        found = e.order("find-members", lines=lines)["found"]
        e.order("check-in", members=[one["member"] for one in found])

    def play_trustees(self, until):
        """The people who hold a key do their tasks, until their election is in this phase."""
        e = self.election("people")
        people = web_people.Election(e.get()["origin"], self.folder, self[0].env)
        if not os.path.exists(kept := os.path.join(self.folder, "trustees")):
            os.rename(people.folder, kept)
        people.folder = kept
        people.tokens = dict(enumerate(t.encode() for t in self.notes["people"]["tokens"]))

        def step():
            people.known = people.state()
            try:
                if people.known:
                    people.play_trustees()
            except AssertionError as refusal:   # the election can move on while a trustee works
                print(f"    a trustee tries again after: {refusal}")
            return e.get()["phase"] == until
        self.wait_for(f"the trustees to reach {until}", step)

    def vote(self, name, first, last=None):
        origin = self.election(name).get()["origin"]
        self.wait_for("the gateway", lambda: self.fetch(origin + "/open").status == 200)
        last_steps.vote_on_page(self.notes[name]["links"][first:last],
                                self.notes["ballots"][first:last])

    def type_papers(self, *numbers):
        """Paper 1 has the seventh ballot, and so on."""
        for number in numbers:
            typed = ["".join(str(option + 1) for option in chosen)
                     for chosen in self.notes["ballots"][5 + number]]
            news = hall.cast([(self.notes["paper"]["tellers"], [number, *typed])])
            expect(list(news.values()), ["entered"], f"paper {number}")

    def sign_in(self, count):
        """Returns the voting links of the first members."""
        e = self.election("sign-in")
        e.url = e.get()["sign_in"]["url"]
        wait_open(e)
        with MockProvider(self[0], PROVIDER_PORT) as provider:
            return [sign_in(provider, e.url, f"member{i + 1}@{DOMAIN}").links[0]
                    for i in range(count)]

    def finish_paper(self, *untyped):
        e, kept = self.election("paper"), self.notes["paper"]
        self.vote("paper", 5, 6)
        refusals = hall.cast([(link, [[0], [0]]) for link in kept["cancelled"] + kept["links"][8:]])
        expect(list(refusals.values()), ["unknown card"] * 2 + ["on paper"], "the cancelled codes")
        self.check_in("111")
        expect(outcomes(e, [7, 8, 9, 11]), ["accepted"] * 4, "the envelopes")
        self.type_papers(*untyped, 4)
        skip_to_result(self[0], e)
        self.verify("paper")

    def announce(self):
        e = self.election("held")
        expect(self.fetch(e.get()["origin"] + "/result/").status == 200, False, "a public result")
        e.order("announce")
        self.verify("held")

    def verify(self, name):
        """Of a ranking, the first choices are compared."""
        ranks = 1 if self.notes[name].get("is_ranked") else None
        last_steps.verify_result(self.election(name),
                                 [[board[:ranks], rest] for board, rest in self.notes["ballots"]])

    def republish(self, name):
        """A restarted service does this by itself, at a time that the test cannot predict."""
        mark = pathlib.Path(self.election(name).folder, "private", "result-current")
        mark.unlink(missing_ok=True)
        self.wait_for("today's version of the result", mark.exists)

    def compare_answers(self, *names):
        for name in names:
            if name == "held":
                self.republish(name)
            old = self.notes[name]["answers"]
            if old["election"]["phase"] == "draft":   # it will start with today's format
                old["election"]["plan"] = {key: value
                                           for key, value in old["election"]["plan"].items()
                                           if key not in OF_THE_FORMAT}
            if name == "held":   # two members got no code, which could have decided both questions
                old = {**old, TABLE: re.sub(r'"(elected|not elected|level)"', r'"\1, in doubt"',
                                            old[TABLE])}
            expect(differences(old, self.read(name)), [], f"what the API says about {name}")

    def check_pictures(self, name):
        e = self.election(name)
        draft = e.get()["draft"]
        for digest in [draft["logo"], *(o["picture"] for o in draft["questions"][0]["options"])]:
            expect(pictures.sha256(e.get(f"/pictures/{digest}").body), digest, "a picture")

    def continue_nominations(self):
        """The candidate who was waiting uses her link, and is accepted with her photograph."""
        kept, e = self.notes["nominations"], self.election("nominations")
        expect(differences(kept["entries"], e.get("/nominations")["nominations"]), [],
               "the nominations")
        page = Organiser(self[0], kept["link"]).get("/nomination").json
        digest = page["own"][0]["picture"]
        expect(pictures.sha256(base64.b64decode(page["pictures"][digest])), digest, "the picture")
        waiting, = (entry for entry in kept["entries"] if entry["state"] == "waiting")
        e.order("decide-nomination", nomination=waiting["id"], version=waiting["version"],
                decision="accept")
        expect(e.get()["draft"]["questions"][0]["options"][-1]["picture"], digest, "the ballot")
        self.check_pictures("nominations")

    def unpack(self, from_backup):
        ports.release()   # they might be the stored ones
        subprocess.run(["tar", "-xpf", self.archive, "-C", self.folder, "-m"], check=True)
        self.notes = json.loads(pathlib.Path(self.folder, "notes.json").read_bytes())
        keystream.toggle(self.folder, self.notes["recovery_key"])
        stored.relocate(self.folder)
        self.set_clock(self.notes["time"] + 60)
        if from_backup:
            shutil.rmtree(self[0].home)
            said = self[0].operate("restore", self[0].path("offsite"),
                                   typed=self.notes["recovery_key"])
            self[0].upgrade_questions = re.findall(r"approve (\w{12})", said)
            stored.relocate(self.folder)
        for s, port in zip(self, self.notes["ports"]):
            s.port, s.host = port, f"localhost:{port}"
            s.console = f"http://console.{s.host}"
            s.confirms_short_breaks = True   # the upgrade asks once
            ini = pathlib.Path(s.home, "server.ini")
            ini.write_text(re.sub(r"127\.0\.0\.1:\d+", s.settings["mail"]["server"],
                                  ini.read_text()))


@contextlib.contextmanager
def continued(release, from_backup=False, count=4):
    """Today's programs run the first `count` servers."""
    with stored.new_folder() as folder:
        p = StoredServers(folder, release)
        try:
            p.unpack(from_backup)
            for s in p[:count]:
                s.start()
                # They may be mailed before they are answered.
                s.upgrade_questions = [*s.upgrade_questions, *s.denied]
            yield p
        finally:
            p.stop()
