"""
dishonest_home.py: an election's home server (its organiser's), which ignores the rules.  It speaks
docs/spec/partners.md to real partners, through a mock, and signs whatever a test wants with the
tools that people use.
"""
import glob
import hashlib
import json
import os
import struct

from testlib import BUILD, Election, expect, read
from testlib.polls.gateway import Gateway
from ports import free_base

MEMBERS, STEP_MINUTES = 8, 3
CAST = os.path.join(BUILD, "tests/e2e/cast")   # a test program that makes and sends ballots
MOTION = {"id": "fee", "title": {"en": "Shall the fee rise?"}, "type": "choose", "min": 1, "max": 1,
          "options": [{"id": name.lower(), "name": {"en": name}} for name in ("Yes", "No")]}


class Home(Election):
    """One election of the mock `site`, which the servers in `partners` have accepted."""

    def __init__(self, p, site, partners, minutes=600):
        self.closes = int(p.now()) // 60 + minutes
        self.p, self.site, self.partners, self.ahead_s = p, site, partners, 0
        self.offer = site.offer(p.now(), [s.host for s in partners], closes=60 * self.closes,
                                members=MEMBERS)
        self.origins = dict(zip(partners, self.offer["servers"][1:]))
        super().__init__(os.path.join(p.folder, self.offer["id"]), os.path.join(BUILD, "cheap"),
                         1 + len(partners), {
            "format": 4, "title": {"en": self.offer["title"]}, "languages": ["en"],
            "threshold": min(3, 1 + len(partners)), "publish_min": 5, "rehearsal": True,
            "closing": "automatic", "closes": self.closes, "finish_minutes": 5,
            "tests_per_kiosk": 1,
            "contests": [MOTION], "units": [{"id": "all", "name": {"en": "All"}}],
            "styles": [{"id": "all", "unit": "all", "contests": ["fee"]}],
            "remote": {"gateways": self.offer["servers"], "help": {"en": "Ask Kim."}}})
        self.env = {"LD_PRELOAD": p[0].env["LD_PRELOAD"], "SHIFTED_CLOCK": self.path("clock")}
        self.write("clock", bytes(8))
        self.doc = {"offer": hashlib.sha256(site.answers["/offer"]).hexdigest(), "server": 1,
                    "phase": "keys", "node": True, "trustee": "ready"}
        self.gateway = Gateway(self, 1, self.offer["servers"][0])
        self.gateway.make_keys()
        self.make_card(0, site.host)
        for role in ("registrar", "officer"):
            self.make_official(role)
        self.publish(card=read(self.path("keys", "t0.card")).hex(),
                     gateway=read(self.path("gateway-1", "gateway.pub")).hex())
        self.collect_keys()

    def stop(self):
        self.gateway.stop()
        self.stop_nodes()

    def run(self, *command, **how):
        return super().run("env", *map("=".join, self.env.items()), *command, **how)

    def write(self, name, data):
        """Keeps the file's inode, because programs map the clock."""
        with open(os.open(self.path(name), os.O_WRONLY | os.O_CREAT, 0o600), "wb") as f:
            f.write(data)
            f.truncate()
        return self.path(name)

    def make_card(self, i, host):
        key, node = ["--key", self.path("keys", f"t{i}.key")], self.path("nodes", str(i))
        self.run(self.program("tally-server"), "keygen", "--out", node, *self.secret())
        self.run(self.program("tally-trustee"), "keygen", *key, *self.secret())
        self.run(self.program("tally-trustee"), "card", *key, *self.secret(), "--name",
                 f"server:{host}/{i + 1}", "--node", f"{node}/node.pub", "--address",
                 f"127.0.0.1:{free_base()}", "--out", out := self.paper("card"))
        os.replace(out, self.path("keys", f"t{i}.card"))

    # --- talking to the partners ----------------------------------------------------------------

    def publish(self, **changes):
        """Also sets home's clock."""
        self.write("clock", struct.pack("q", self.p[0].shift + self.ahead_s))
        self.doc.update(changes, time=int(self.p.now()))
        self.site.answers["/peer"] = json.dumps(self.doc).encode()

    def peer(self, server):
        try:
            r = server.fetch(self.origins[server] + "/peer")
        except (ConnectionError, FileNotFoundError):
            return {}
        return r.json if r.status == 200 else {}

    def wait_all(self, what, condition, servers=None):
        """Waits until each partner's /peer meets the condition."""
        for s in servers or self.partners:
            self.p.wait_for(f"{what} on {s.host}", lambda: (d := self.peer(s)) and condition(d))

    def wait_verdict(self, answer, clause, servers=None):
        self.wait_all(f"the verdict {clause}",
                      lambda d: (d["trustee"], d["clause"]) == (answer, clause), servers)

    def collect_keys(self):
        body = json.dumps({"home": self.site.host, "name": "board"}).encode()
        for s in self.partners:
            expect(s.fetch(s.console + "/offers", "POST", body)["code"], "accepted", "the answer")
        self.wait_all("the keys", lambda d: "card" in d and "gateway" in d)
        for i, s in enumerate(self.partners, 1):
            self.write(f"keys/t{i}.card", bytes.fromhex(self.peer(s)["card"]))
            self.write(f"keys/gateway-{i}.pub", bytes.fromhex(self.peer(s)["gateway"]))

    def request(self, proposal):
        self.trustee(0, "approve", self.archive(), approval := self.paper("approval"), proposal)
        self.publish(request=read(proposal).hex(), approvals=[read(approval).hex()])

    def pass_minutes(self, minutes):
        self.p.pass_minutes(minutes)
        self.publish()
        moment = self.p.now() // 60 * 60
        self.wait_all("the time", lambda d: d["time"] >= moment)

    def walk_to(self, minute):
        """Advances the clocks in steps so small that no trustee suspects an outage."""
        while self.p.now() < 60 * minute:
            self.pass_minutes(STEP_MINUTES)

    # --- the election ---------------------------------------------------------------------------

    def present_manifest(self, **changes):
        self.definition.update(changes)
        self.define()
        self.site.answers["/manifest"] = read(self.path("manifest.json"))
        self.publish(fingerprint=self.fingerprint, signature=read(self.sign_genesis(0)).hex())

    def start_own_node(self):
        self.write_config(0)
        self.start_node(0, self.env)
        self.wait_node(0)

    def take_ceremony_step(self):
        """Returns whether the election key is complete."""
        archive, out = self.archive(), self.paper("ceremony")
        step = self.trustee(0, "ceremony", archive, out, ok=(0, 65, 75))   # 75: not due
        if step.returncode == 0:
            self.submit(out)
        elif step.returncode == 65:   # the others have finished since the last look
            expect("the key ceremony is over" in step.stderr, True, step.stderr)
        return self.ceremony_now() is None

    def officer(self, command, *words):
        self.run(self.program("tally-officer"), command, "--archive", self.archive(),
                 "--fingerprint", self.fingerprint, *words, "--out", out := self.paper(command))
        return out

    def propose(self, step):
        return self.officer("propose", step, "--reason", "Home wants it.", "--minutes",
                            self.path("minutes"))

    def open_polls(self):
        """Does everything as an honest home would, and makes a ballot for each member."""
        self.present_manifest()
        self.wait_all("the signature", lambda d: "signature" in d)
        self.run(self.program("tally-officer"), "genesis", "--manifest", self.path("manifest.json"),
                 "--out", self.path("genesis.kalpis"), self.path("papers", "genesis-0.sig"),
                 *[self.write(f"papers/genesis-{i}.sig", bytes.fromhex(self.peer(s)["signature"]))
                   for i, s in enumerate(self.partners, 1)])
        self.start_own_node()
        self.p.wait_for("the key", self.take_ceremony_step)
        voters = self.write("keys/voters", b"".join(b"all 1 %d\n" % i for i in range(MEMBERS)))
        roll = self.officer("enrol", "--key", self.path("keys", "registrar.key"), *self.secret(),
                            "--voters", voters)
        self.submit(*glob.glob(f"{roll}/*.tx"))
        self.gateway.admit()
        for i, origin in enumerate(self.origins.values(), 1):
            self.submit(self.officer("device", "--key", self.path("keys", "officer.key"),
                                     *self.secret(), "--kiosk", i + 1, "--label", origin,
                                     "--keys", self.path("keys", f"gateway-{i}.pub")))
        self.gateway.start(self.env)
        self.request(self.propose("open"))
        self.wait_all("open polls", lambda d: d["phase"] == "open")
        self.in_phase("open")
        self.run(CAST, "keygen", self.path("keys", "voter"), self.path("keys", "voter.pub"))
        os.mkdir(self.path("ballots"))
        self.run(CAST, "make", self.archive(), self.path("keys", "voter"), self.path("ballots"),
                 f"{roll}/cards")
        self.ballots = sorted(glob.glob(self.path("ballots", "*")))

    def send_ballots(self, server, count):
        """Returns once this partner's gateway has taken them."""
        for _ in range(count):
            ballot = read(self.ballots.pop())
            self.p.wait_for("the gateway", lambda: server.fetch(
                self.origins[server] + "/ballot", "POST", ballot).status == 202)

    def inspect(self):
        return self.run(self.program("tally-trustee"), "inspect", self.archive()).stdout

    def wait_ballots(self, count):
        self.p.wait_for(f"{count} ballots", lambda: f" {count} live," in self.inspect())

    def trustee_folder(self, server):
        return os.path.join(server.election_folder(self.origins[server]), "private", "trustee")

    def markers(self, server):
        """The marker files, one of which a trustee writes before it makes any decryption share."""
        folder = self.trustee_folder(server)
        expect(bool(glob.glob(f"{folder}/*.key")), True, "a key in the folder")
        return [read(path) for path in glob.glob(f"{folder}/*.opening.*")]
