"""online_cases.py: one online election, with trustees who use tally-trustee and HTTP.
The organiser is Kim. A "round" is one iteration of the service's main loop."""
import contextlib
import glob
import http.client
import json
import os
import re
import shutil
import signal
import subprocess
import threading
import time

from testlib import BUILD, expect, read, write_file
from testlib.servers.api_cases import draft, in_days, member_list
from testlib.servers.last_steps import vote_on_page
from testlib.servers.server_harness import Organiser, Server

TRUSTEES = [("ruth", "Ruth Okafor"), ("jun", "Jun Sato"), ("lea", "Léa W & Co"),
            ("ada", "Ada Roy"), ("omar", "Omar Diaz")]
# STICK can be among the election's six words.
JARGON = re.compile(r"\b(?!STICK)(?i:manifest|genesis|archive|stick)")


def people_key(count=3):
    return {"holder": "people", "people": [{"name": name, "address": f"{who}@example.org"}
                                           for who, name in TRUSTEES[:count]]}


class Site:
    """What trustees and members do. A subclass has `folder`, `home` and `env`, and defines
    connect, wait_for and mails. People are named by the first part of their address."""

    def path(self, *names):
        return os.path.join(self.folder, *names)

    def write(self, name, contents):
        write_file(self.path(name), contents.encode() if isinstance(contents, str) else contents)
        return self.path(name)

    def run(self, program, *words, ok=(0,), typed=""):
        p = subprocess.run([os.path.join(BUILD, "cheap", program), *map(str, words)], input=typed,
                           capture_output=True, text=True, env=self.env, timeout=300)
        expect(p.returncode in ok, True, f"{program} {words}: {p.returncode} {p.stderr}")
        return p

    def request(self, path, body=None):
        connection = self.connect()
        try:
            with contextlib.suppress(BrokenPipeError):   # a refusal can come before the body
                connection.request("GET" if body is None else "POST", path, body)
            answer = connection.getresponse()
            return answer.status, answer.read()
        except (OSError, http.client.HTTPException):
            return 0, b""
        finally:
            connection.close()

    def fetch(self, path, body=None):
        return self.wait_for(path, lambda: (a := self.request(path, body))[0] == 200 and a)[1]

    def state(self):
        status, body = self.request("/state")
        return json.loads(body) if status == 200 else {}

    def wait_state(self, **wanted):
        self.wait_for(wanted, lambda: wanted.items() <= self.state().items())

    def wait_mail(self, to, containing):
        return self.wait_for(f"mail to {to}: {containing}", lambda: self.mails(to, containing))[-1]

    def token(self, trustee):
        text = self.wait_mail(TRUSTEES[trustee][0], "#token=")
        return re.search(r"#token=(\w{32})", text)[1].encode()

    def task(self, trustee):
        return self.state().get("trustees", [{}] * 7)[trustee].get("task")

    def make_answer(self, trustee, task):
        """The file that tally-trustee writes for this task."""
        key, out = self.path(f"trustee-{trustee}.key"), self.path("answer")
        own = ["--key", key, "--passphrase-file", self.path("passphrase")]
        for old in glob.glob(f"{out}*"):
            os.unlink(old)
        if task == "card":
            given = json.loads(self.fetch("/invitation", self.token(trustee)))
            if not os.path.exists(key):
                self.run("tally-trustee", "keygen", *own)
            words = ["card", "--name", given["name"], "--address", given["address"], "--node",
                     self.write("node.pub", given["node"])]
        elif task == "sign":
            words = ["sign-genesis", "--yes", "--manifest",
                     self.write("manifest.json", self.fetch("/manifest"))]
        else:
            chain = (self.fetch("/trustee-chain", self.token(trustee))
                     if "announce_by" in json.loads(self.fetch("/state")) else self.fetch("/chain"))
            words = [task, "--yes", "--archive", self.write("chain", chain)]
        if task == "approve":
            words.append(self.write("proposal", self.fetch("/proposal")))
        p = self.run("tally-trustee", *words, *own, "--out", out, ok=(0, 65))
        if task == "ceremony" and "the key ceremony is over" in p.stderr:
            return None   # the chain was newer than the state that named the task
        expect(p.returncode, 0, f"tally-trustee {words}: {p.stderr}")
        return read(out)

    def act(self, trustee, task):
        self.wait_for(f"task {task}", lambda: self.task(trustee) == task)
        before = self.state().get("height")
        self.fetch("/card" if task == "card" else "/paper",
                   self.token(trustee) + self.make_answer(trustee, task))
        self.wait_for("the next state", lambda: (s := self.state()) and (
            s["trustees"][trustee]["task"] != task or
            (task == "ceremony" and s["height"] > (before or 0))))

    def code(self, who):
        return re.search(r"voting code: (\S+)", self.wait_mail(who, "voting code:"))[1]

    def make_ballots(self, codes):
        """The nth is for candidate n modulo 3."""
        for name in ("cards", "ballots"):
            shutil.rmtree(self.path(name), ignore_errors=True)
            os.mkdir(self.path(name))
        for i, code in enumerate(codes):
            self.write(f"cards/{i:05}.card", f"\n    {code}\n")
        cast = os.path.join(BUILD, "tests", "e2e", "cast")
        if not os.path.exists(self.path("secret")):
            self.run(cast, "keygen", self.path("secret"), self.path("secret.pub"))
        self.run(cast, "make", self.write("chain", self.fetch("/chain")), self.path("secret"),
                 self.path("ballots"), self.path("cards"))
        return [read(self.path("ballots", n)) for n in sorted(os.listdir(self.path("ballots")))]

    def settle(self):
        """Waits for a whole round of the service, each of which begins by removing this file."""
        for _ in range(2):
            path = self.write(f"{self.home}/private/ordered", "")
            self.wait_for("a round of the service", lambda p=path: not os.path.exists(p))

    def verify(self):
        """What kalpis-verify says about the chain."""
        return self.run(os.path.join(BUILD, "kalpis-verify"), self.write(
            "chain", self.fetch("/chain")), self.state()["fingerprint"]).stdout

    def open_polls(self, trustees=3, before_opening=lambda: None):
        for task in ("card", "sign", "ceremony", "ceremony", "ceremony"):
            for trustee in range(trustees):
                if task != "card" or not os.path.exists(self.path(f"trustee-{trustee}.key")):
                    self.act(trustee, task)
        for trustee in range(trustees // 2):
            self.act(trustee, "approve")
        before_opening()
        self.act(trustees - 1, "approve")
        self.wait_state(phase="open")

    def link(self, who, containing="voting code:"):
        return re.search(r"http\S+#\S+", self.wait_mail(who, containing))[0]

    def cast(self, codes):
        """The nth votes for candidate n modulo 3."""
        for ballot in self.make_ballots(codes):
            self.wait_for("the ballot's acceptance",
                          lambda b=ballot: self.request("/ballot", b)[0] in (200, 202))

    def close_polls(self):
        self.pass_days((self.wait_for("the state", self.state)["closes"] + 60 - self.now()) / 86400)
        self.wait_for("the close", lambda: self.state().get("phase", "open") != "open")
        # With the turn of a real minute, one jump of five would be an interruption to the trustees.
        for minutes in 3, 2:
            self.settle()
            self.pass_days(minutes / 1440)

    def jargon(self):
        """The technical terms in the mail to Kim, Ruth and a member."""
        return JARGON.findall(" ".join(text for who in ("kim", "ruth", "member1")
                                       for text in self.mails(who)))

    def verified_votes(self):
        return [int(line.split()[-1]) for line in self.verify().splitlines()
                if line.startswith("votes ") and "(blank)" not in line]

    def files_with(self, text):
        def has_text(path):
            try:
                return os.path.isfile(path) and text in read(path)
            except FileNotFoundError:   # the service has just removed it
                return False
        return [path for at, _, names in os.walk(self.home) for name in names
                if has_text(path := os.path.join(at, name))]


class Hosted(Site):
    """A server, and the election that Kim has last started on it."""

    def __init__(self, folder, **options):
        self.folder, self.server, self.is_playing = folder, Server(folder, **options), False
        self.env = {**self.server.env, "LC_ALL": "C", "XDG_CACHE_HOME": self.path("cache")}
        self.wait_for, self.now = self.server.wait_for, self.server.now
        self.write("passphrase", "machine-key:" + os.urandom(32).hex())

    def start(self):
        """Unlike a login, Kim's token does not expire when the clock moves."""
        output = self.run(*self.server.start().command("token", "kim@example.org")).stdout
        self.kim = Organiser(self.server, output.split("token=")[1].split()[0], "kim@example.org")
        return self

    def stop(self):
        self.is_playing = False
        self.server.stop()

    def create(self, members, **changes):
        """`members` is their number, or a list."""
        self.e = self.kim.create()
        self.home, self.order = self.e.folder, self.e.order
        self.e.put("/files/members", member_list(members) if isinstance(members, int) else members)
        self.e.put("/draft", draft(self.server, **{
            "title": "Board <2027>", "closes": in_days(self.server, 14), "minimum": 3,
            "key": people_key(), **changes}))

    def begin(self):
        self.order("start")
        self.origin = self.e.get()["origin"]

    def set_up(self, members, **changes):
        self.create(members, **changes)
        self.begin()
        return self

    def connect(self):
        return self.server.connect(self.origin)

    def pass_days(self, days):
        self.server.pass_minutes(days * 1440)

    def messages(self, address):
        return [m for m in list(self.server.mailbox.messages) if str(m["To"]) == address]

    def mails(self, to, containing=""):
        return [text for m in self.messages(f"{to}@example.org")
                if containing in (text := m.get_content())]

    def members(self, delivery):
        """The numbers of the members whose code is in this state."""
        return [m["member"] for m in self.e.get("/members")["members"] if m["delivery"] == delivery]

    def problems(self):
        return str(self.e.get()["problems"])

    def extend(self, seconds):
        closes = time.gmtime(self.wait_for("the state", self.state)["closes"] + seconds)
        return closes, self.order("extend", closes=time.strftime("%Y-%m-%dT%H:%M", closes))

    def vote_on_page(self, who, option):
        self.fetch("/open")
        vote_on_page([self.link(who)], [[[option]]], RUN=self.server.run)

    def processes(self, words, pid=None):
        """The server's descendants that have these words in their command line."""
        found = []
        try:
            pid = pid or self.server.process.pid
            found += [pid] * (words in read(f"/proc/{pid}/cmdline").replace(b"\0", b" "))
            for child in read(f"/proc/{pid}/task/{pid}/children").split():
                found += self.processes(words, int(child))
        except (FileNotFoundError, ProcessLookupError):   # it has just ended
            pass
        return found

    def kill_service(self):
        """The server starts it again."""
        os.kill(self.wait_for("the service", lambda: self.processes(b"kalpis-host online"))[0],
                signal.SIGKILL)

    def freeze_nodes(self):
        for pid in self.processes(b"tally-server run"):
            os.kill(pid, signal.SIGSTOP)

    def visit(self, trustee, steps=8):
        """Does all that is due, as an open page would. Returns the number of uploads."""
        for step in range(steps):
            self.settle()
            state = self.wait_for("the nodes' first start", lambda: (s := self.state()) and (
                s["phase"] != "signing" or any(t["task"] != "wait" for t in s["trustees"])) and s)
            if (task := state["trustees"][trustee]["task"]) in ("wait", "done"):
                return step
            if (answer := self.make_answer(trustee, task)) is None:
                continue
            self.fetch("/card" if task == "card" else "/paper", self.token(trustee) + answer)
            for mix_step in sorted(glob.glob(self.path("answer.[0-9]*")), key=len):
                self.fetch("/paper", self.token(trustee) + read(mix_step))
            self.wait_for("the upload to be processed",
                          lambda: not glob.glob(f"{self.home}/inbox/*.0???????"))
        return steps

    def visit_until(self, phase, trustees=range(3)):
        """An hour passes whenever nobody has anything to do."""
        for _ in range(100):
            if self.wait_for("the state", self.state)["phase"] == phase:
                return
            if not sum(self.visit(trustee) for trustee in trustees):
                self.pass_days(1 / 24)
        raise AssertionError(f"no phase {phase}: {self.state()}")

    def play_in_background(self, trustees):
        """These trustees do what is asked of them, until voting has opened."""
        def play():
            while self.is_playing and self.state().get("phase") != "open":
                for trustee in trustees:
                    if (task := self.task(trustee)) not in (None, "wait"):
                        try:
                            self.act(trustee, task)
                        except AssertionError as error:   # the others were quicker
                            print(error)
                time.sleep(0.2)
        self.is_playing = True
        threading.Thread(target=play, daemon=True).start()

    def lines_of(self, trustees):
        """What these trustees send to the others, to compare the election."""
        digits = " ".join(re.findall("....", self.wait_for("the state", self.state)["fingerprint"]))
        return "\n".join(f"{TRUSTEES[i][1]}: kalpis-election-{i + 1} {digits}" for i in trustees)
