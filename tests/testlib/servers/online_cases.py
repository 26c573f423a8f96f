"""online_cases.py: `kalpis-host online` on loopback, with trustees who use tally-trustee and HTTP.
The organiser is Kim. A "round" is one iteration of the service's main loop."""
import email
import glob
import http.client
import json
import os
import re
import shutil
import struct
import subprocess
import time

from testlib import BUILD, expect, polling, read, write_file
from testlib.mail import MAIL_POLICY
from testlib.servers.last_steps import vote_on_page
from ports import free_base

TRUSTEES = ["Ruth Okafor <ruth@example.org>", "Jun Sato <jun@example.org>",
            'Léa "W" & Co <lea@example.org>']
RECOVERY_KEY = "5a" * 32
# STICK can be among the election's six words.
JARGON = re.compile(r"\b(?!STICK)(?i:manifest|genesis|archive|stick)")
SENDMAIL = '#!/bin/sh\ncd "$(dirname "$0")" && cat >new && mv new "mail/$(date +%s%N)"\n'


class Server:
    def __init__(self, folder, members):
        self.folder, self.process, self.port = folder, None, free_base()
        self.home = self.path("home")
        self.env = {**os.environ, "LC_ALL": "C"}
        self.programs = os.path.join(BUILD, "cheap")
        self.shift = 0
        self.patience = 120 + 2 * members   # seconds: a mailing to everybody may come first
        self.parsed = {}
        self.ballot = "title = Board <2027>\nquestion = Who shall chair?\n" \
                      "candidates = Ada | Ben | Cleo\n"
        os.mkdir(self.path("mail"))
        self.write("sendmail", SENDMAIL)
        os.chmod(self.path("sendmail"), 0o700)
        self.write("members.csv", "Number,Name,Email\n" + "".join(
            f"{i},Member {i},member{i}@example.org\n" for i in range(1, members + 1)))
        self.write("passphrase", "machine-key:" + os.urandom(32).hex())
        self.settings = {
            "address": f"http://127.0.0.1:{self.port}", "port": self.port,
            "from": "vote@example.org", "organiser": "kim@example.org",
            "sendmail": self.path("sendmail"), "mails_per_minute": 60000, "members": "members.csv",
            "minimum": 3, "closes": self.in_days(14), "recovery_key": RECOVERY_KEY,
            "backup": "none", **{f"trustee{i + 1}": t for i, t in enumerate(TRUSTEES)}}

    def path(self, *names):
        return os.path.join(self.folder, *names)

    def write(self, name, contents):
        write_file(self.path(name), contents.encode() if isinstance(contents, str) else contents)
        return self.path(name)

    def in_days(self, days):
        return time.strftime("%Y-%m-%d %H:%M", time.gmtime(time.time() + days * 86400))

    def use_shifted_clock(self):
        self.env.update(LD_PRELOAD=os.path.join(BUILD, "tests", "e2e", "shifted.so"),
                        SHIFTED_CLOCK=self.write("clock", bytes(8)))

    def now(self):
        return time.time() + self.shift

    def pass_days(self, days):
        self.shift += int(days * 86400)
        with open(self.path("clock"), "r+b") as f:
            f.write(struct.pack("q", self.shift))

    def run(self, program, *words, ok=(0,), typed=""):
        p = subprocess.run([os.path.join(BUILD, "cheap", program), *map(str, words)], input=typed,
                           capture_output=True, text=True, env=self.env, timeout=300)
        expect(p.returncode in ok, True, f"{program} {words}: {p.returncode} {p.stderr}")
        return p

    def home_option(self):
        return ["--home", self.home]

    def online(self, *words, **how):
        return self.run("kalpis-host", "online", *self.home_option(), *words, **how)

    def set_up(self, ok=(0,), **changes):
        lines = "".join(f"{k} = {v}\n" for k, v in {**self.settings, **changes}.items())
        config = self.write("online.ini", f"[online]\n{lines}[ballot]\n{self.ballot}")
        return self.online("--config", config, "--yes", ok=ok)

    def start(self, **env):
        with open(self.path("service.log"), "ab") as log:
            self.process = subprocess.Popen(
                [os.path.join(self.programs, "kalpis-host"), "online", "--home", self.home,
                 "serve"], stdin=subprocess.DEVNULL, stdout=log, stderr=log,
                env={**self.env, **env})

    def kill(self):
        self.process.kill()
        self.process.wait()

    def stop(self):
        if self.process is not None:
            self.process.terminate()
            self.process.wait(60)

    def connect(self):
        return http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)

    def request(self, path, body=None):
        connection = self.connect()
        try:
            connection.request("GET" if body is None else "POST", path, body)
            answer = connection.getresponse()
            return answer.status, answer.read()
        except (OSError, http.client.HTTPException):
            return 0, b""
        finally:
            connection.close()

    def wait_for(self, what, find):
        """Starts the service again if it has ended, as systemd would."""
        for _ in polling(lambda: f"{what}; state {self.state()}", self.patience):
            if found := find():
                return found
            if self.process.poll() is not None:
                self.start()

    def fetch(self, path, body=None):
        return self.wait_for(path, lambda: (a := self.request(path, body))[0] == 200 and a)[1]

    def state(self):
        status, body = self.request("/state")
        return json.loads(body) if status == 200 else {}

    def wait_state(self, **wanted):
        self.wait_for(wanted, lambda: wanted.items() <= self.state().items())

    def mails(self, to, containing=""):
        for path in sorted(glob.glob(self.path("mail", "*"))):
            if path not in self.parsed:
                with open(path, "rb") as f:
                    m = email.message_from_binary_file(f, policy=MAIL_POLICY)
                self.parsed[path] = (str(m["To"]), m.get_content())
        return [text for who, text in self.parsed.values()
                if who == f"{to}@example.org" and containing in text]

    def wait_mail(self, to, containing):
        return self.wait_for(f"mail to {to}: {containing}", lambda: self.mails(to, containing))[-1]

    def token(self, trustee):
        text = self.wait_mail(re.search(r"<(\w+)@", self.settings[f"trustee{trustee + 1}"])[1],
                              "#token=")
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
        self.run("tally-trustee", *words, *own, "--out", out)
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

    def vote_on_page(self, who, option):
        """With the link in the member's latest mail, and the voting page's code."""
        link = re.search(r"http\S+/#\S+", self.wait_mail(who, "voting code:"))[0]
        self.fetch("/open")
        vote_on_page([link], [[[option]]], GATEWAY_PORT=str(self.port))

    def settle(self):
        """Waits for a whole round of the service, each of which begins by removing this file."""
        path = self.path("home", "private", "ordered")

        def begins():
            self.write(path, "")
            self.wait_for("a round of the service", lambda: not os.path.exists(path))
            return self.process.pid
        self.wait_for("a whole round", lambda: begins() == begins())

    def verify(self):
        """What kalpis-verify says about the chain."""
        return self.run(os.path.join(BUILD, "kalpis-verify"), self.write(
            "chain", self.fetch("/chain")), self.state()["fingerprint"]).stdout

    def files_with(self, text):
        found = []
        for path in [self.path("service.log")] + [
                os.path.join(at, name) for at, _, names in os.walk(self.home) for name in names]:
            if os.path.isfile(path):
                found += [path] * (text in read(path))
        return found
