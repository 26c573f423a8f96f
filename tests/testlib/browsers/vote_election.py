"""
vote_election.py: a real election with every kind of contest, for the tests of the voting page.

Browsers reach each of its two gateways through a proxy on loopback, which records their requests
and can answer in the gateway's place.
"""
import contextlib
import glob
import http.client
import http.server
import json
import os
import subprocess
import threading

from testlib import BUILD, ROOT, expect, read
import count
from election import Election
from testlib.polls.gateway import Gateway, prepare_remote_election, stop_remote_election
from kiosk import Kiosk
from testlib.counts.ranked_count import read_blt
from verify.audit import Audit

SIGNERS = range(3)
MARKUP = "<img src=x onerror=alert(1)>"
LATE_NAME = "Emmy Brandt"


def contest(ident, title, kind, names, **more):
    options = [{"id": f"o{i}", "name": {"en": name}} for i, name in enumerate(names.split(", "))]
    return {"id": ident, "title": {"en": title}, "type": kind, "options": options, **more}


def contests():
    chair = contest("chair", "Who shall chair the club?", "choose",
                    "Ada Okafor, Ben Castillo, Henri Vidal, Late nomination",
                    min=1, max=1, blank=True, order="rotated")
    chair["options"][3]["spare"] = True
    projects = contest("projects", "Which projects shall be funded?", "choose",
                       "New landing stage, Solar roof, Showers", min=1, max=2, needed="most",
                       seats=3, budget={"amount": 50000, "unit": {"en": "EUR"}, "overrun": "skip"},
                       description={"en": "The projects with most votes are funded first."})
    for option, cost in zip(projects["options"], (32000, 18500, 9000)):
        option["cost"] = cost
    projects["options"][0] |= {"description": {"en": "Replaces the wooden stage from 1974."},
                               "link": "https://example.org/stage"}
    projects["options"][2]["description"] = {"en": MARKUP}
    lists = [{"id": f"l{i}", "name": {"en": name}, "options": [f"o{2 * i}", f"o{2 * i + 1}"]}
             for i, name in enumerate(("Racing crews", "Touring crews"))]
    return [
        chair,
        contest("board", "Who shall join the board?", "choose",
                "Ada Okafor, Ben Castillo, Emmy Brandt, Henri Vidal", min=1, max=2, blank=True,
                needed="most", seats=2, categories=[
                    {"id": "staff", "name": {"en": "Staff"}, "max": 1, "options": ["o0", "o1"]}]),
        contest("budget", "What shall the budget favour?", "score",
                "New boats, Youth training, Boathouse roof", each_max=5, max=8),
        contest("trip", "Where shall the summer trip go?", "ranked",
                "Lake Annecy, Lake Bled, Mosel, Thames", rule="stv", ranks=2),
        contest("boat", "What shall the new boat be called?", "ranked",
                "Kingfisher, Donaudampfschifffahrtsgesellschaft, نورس", rule="schulze", ranks=2),
        contest("colour", "Which colour for the oars?", "ranked", "Blue, Green, Red",
                rule="borda", ranks=2, equal=True),
        projects,
        contest("delegates", "Who shall be our delegates?", "score",
                "Ines Moreau, Jan Novak, Kemi Adeyemi, Luis Ortega", each_max=20, max=30,
                needed="most", seats=2, apportion={"method": "dhondt", "lists": lists}),
        contest("council", "Who shall sit on the council?", "ranked",
                "Ali, Bea, Cem, Dora, Eli, Fay, Gus, Hana, Ivo, Jo, Kai, Lea, Max, Nia",
                rule="stv", ranks=13, seats=2),
    ]


CONTESTS = contests()
STYLES = {"all": CONTESTS, "short": CONTESTS[:1]}
EVERY_KIND = {
    "chair": {"o3": 1}, "board": {"o0": 1, "o2": 1}, "budget": {"o0": 5, "o1": 2},
    "trip": {"o2>o0": 1}, "boat": {"o2>o0": 1}, "colour": {"o0": 1, "o1": 2, "o2": 1},
    "projects": {"o1": 1}, "delegates": {"o0": 17, "o3": 2},
    "council": {"o13>o0>o5>o2>o9>o7>o1": 1},
}


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        proxy = self.server
        proxy.requests.append((self.path, f"{self.requestline}\n{self.headers}".encode() + body))
        with contextlib.suppress(OSError, http.client.HTTPException):
            answer = proxy.rules.get(self.path, proxy.forward)(self.path, body or None)
            status, data, headers = (*answer, {"Access-Control-Allow-Origin": "*"})[:3]
            self.send_response_only(status)
            for name, value in headers.items():
                if name not in ("Content-Length", "Connection"):
                    self.send_header(name, value)
            self.send_header("Content-Length", len(data))
            self.end_headers()
            self.wfile.write(data)

    do_POST = do_GET


class Proxy(http.server.ThreadingHTTPServer):
    """rules: {path: function of path and body that returns status, body and perhaps headers}."""

    def __init__(self, election, number):
        super().__init__(("127.0.0.1", 0), Handler)
        self.gateway = Gateway(election, number, f"http://127.0.0.1:{self.server_port}")
        self.forward = self.gateway.request
        self.rules, self.requests = {}, []
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Club:
    finish_minutes = 0

    def __init__(self, folder, long_cards, short_cards):
        self.definition = {
            "title": {"en": "Rowing Club, spring meeting"}, "languages": ["en"], "threshold": 3,
            "batch_wait_ms": 0, "publish_min": 1, "contests": CONTESTS,
            "finish_minutes": self.finish_minutes,
            "units": [{"id": "all", "name": {"en": "All"}}],
            "styles": [{"id": name, "unit": "all", "contests": [c["id"] for c in own]}
                       for name, own in STYLES.items()],
            "remote": {"help": {"en": "Write to elections@example.org, or ask at the boathouse."}}}
        self.e = Election(folder, os.path.join(BUILD, "cheap"), 4, self.definition)
        self.proxies = [Proxy(self.e, number) for number in (1, 2)]
        self.gateways = [proxy.gateway for proxy in self.proxies]
        self.counted, self.secrets = [], []
        try:
            self.open(long_cards, short_cards)
        except BaseException:
            self.stop()
            raise

    def open(self, long_cards, short_cards):
        e = self.e
        prepare_remote_election(e, self.gateways)
        codes = e.enrol([("all", 1)] * long_cards + [("short", 1)] * short_cards)
        self.cards = {"all": codes[:long_cards], "short": codes[long_cards:]}
        self.secrets += codes
        for g in self.gateways:
            g.admit()
            g.start()
        e.notice(SIGNERS, "named", "--contest", "chair", f"en={LATE_NAME}")
        e.phase("open", range(4))
        e.notice(SIGNERS, "withdrawal", "--contest", "board", "--option", "o3", "en=He moved away.")
        for g in self.gateways:
            g.wait_for("notice", lambda g=g: b"He moved away." in g.request("/open")[1])

    def stop(self):
        stop_remote_election(self.e, self.gateways)

    def card(self, style="short"):
        return self.cards[style].pop()

    def expect_vote(self, votes):
        self.counted.append(("all" if len(votes) > 1 else "short", 1, votes))

    @contextlib.contextmanager
    def rules(self, rules, proxies=(0, 1)):
        """A rule may also be a fixed answer."""
        for i in proxies:
            self.proxies[i].rules = {path: rule if callable(rule) else lambda *_, fixed=rule: fixed
                                     for path, rule in rules.items()}
        try:
            yield
        finally:
            for i in proxies:
                self.proxies[i].rules = {}

    def requests(self, path, *proxies):
        return [whole for i in proxies or (0, 1) for at, whole in self.proxies[i].requests
                if at == path]

    def run_session_cases(self):
        """session.mjs, which prints its own cases."""
        plan, votes = self.e.path("plan.json"), self.e.path("votes.json")
        with open(plan, "w", encoding="utf-8") as f:
            json.dump({"links": [self.gateways[0].link(self.card()) for _ in range(16)],
                       "ports": {g.origin: g.port for g in self.gateways}}, f)
        subprocess.run(["node", f"{ROOT}/tests/web/session.mjs", plan, votes], check=True)
        with open(votes, encoding="utf-8") as f:
            for option in json.load(f):
                self.expect_vote({"chair": {f"o{option}": 1}})

    def tally(self):
        """From `end` to the result.  Returns the path of the archive."""
        e = self.e
        for g in self.gateways:
            g.wait_report()
        Kiosk(e, start=False).close()
        e.phase("end", SIGNERS)
        for trustee in SIGNERS:
            out = e.paper(f"visit-{trustee}.tx")
            e.trustee(trustee, "decrypt", e.archive(), out)
            e.submit(*sorted(glob.glob(f"{out}*"), key=len))
        e.phase("result", SIGNERS)
        e.heads_agree()
        return e.final_archive()

    def check_result(self, archive):
        e, report = self.e, self.e.verify(archive)
        summed = {**self.definition, "contests": CONTESTS[:-1]}
        expect({key: counts for key, counts in count.published(report).items()
                if key[0] != "council"}, count.count(summed, self.counted), "the sums")
        e.run(e.program("voter-observer"), "results", archive, "--fingerprint", e.fingerprint,
              "--contest", "council", "--out", e.path("council.blt"))
        papers = read_blt(e.path("council.blt"))[0]["papers"]
        expect(sorted(">".join(f"o{o}" for o in paper[1:]) for paper in papers
                      for _ in range(paper[0])),
               sorted(next(iter(v["council"])) for _, _, v in self.counted if "council" in v),
               "the mixed rankings")
        with open(e.path("cases.json"), "w", encoding="utf-8") as f:
            json.dump([{"name": "club", "file": archive, "fingerprint": e.fingerprint}], f)
        script = e.run("node", f"{ROOT}/tests/e2e/verify.mjs",
                       os.path.join(BUILD, "page"), e.folder, 1).stdout.splitlines()[0]
        python = Audit(read(archive), bytes.fromhex(e.fingerprint)).run()
        expect((report["verdict"], python.verdict, json.loads(script)["verdict"]),
               ("yes",) * 3, "the three verifiers")
