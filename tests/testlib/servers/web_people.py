"""
web_people.py: the simulated members and trustees of `make demo-web`.  They know only their mail.
"""
import collections
import http.client
import json
import os
import re
import subprocess
import tempfile
import urllib.parse

from testlib import ROOT
from testlib.servers import online_cases

VOTING_LINK = re.compile(r"(https?://[a-z0-9.:-]+)/#[0-9A-Z-]+\.[0-9A-Z-]+")
TRUSTEE_LINK = re.compile(r"(https?://[a-z0-9.:-]+)/\S*#token=(\w{32})")


def vote(links, seed, **env):
    """Yields the outcome of each link, as web_voters.mjs prints it."""
    with subprocess.Popen(["node", f"{ROOT}/tests/demo/web_voters.mjs"], text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          env={**os.environ, "SEED": str(seed), **env}) as node:
        json.dump(links, node.stdin)
        node.stdin.close()
        yield from (json.loads(line) for line in node.stdout if line.startswith("{"))


class PlainCount:
    def __init__(self):
        self.ballots = 0
        self.votes = collections.Counter()   # by (contest, title, option, name)

    def add(self, outcome):
        self.ballots += 1
        for *key, number in outcome["votes"]:
            self.votes[tuple(key)] += number


class Connection(http.client.HTTPConnection):
    """To a name under localhost, which not every system resolves."""

    def connect(self):
        name, self.host = self.host, "127.0.0.1"
        try:
            super().connect()
        finally:
            self.host = name


class Election(online_cases.Site):
    """One election, as seen at its public address.  Its trustees use tally-trustee."""

    def __init__(self, origin, folder, env):
        self.origin, self.folder, self.env = origin, tempfile.mkdtemp(dir=folder), env
        self.write("passphrase", "machine-key:" + os.urandom(32).hex())
        self.tokens, self.done = {}, {}    # by the trustee's index
        self.has_real_trustee = False
        self.members, self.absent, self.links = set(), set(), set()   # links: still to vote
        self.count, self.known, self.failures, self.trouble = PlainCount(), {}, [], None

    def connect(self):
        return Connection(urllib.parse.urlsplit(self.origin).netloc, timeout=20)

    def fetch(self, path, body=None):
        """Under load, Caddy 2.6 sometimes cuts off the long answer to a POST over HTTP/1.1, from
        any upstream server.  Real trustees' programs ask again too."""
        for _ in range(5 if path == "/trustee-chain" else 1):
            status, answer = self.request(path, body)
            if status != 0:
                break
        if status != 200:
            raise AssertionError(f"{path}: {status}")
        return answer

    def token(self, trustee):
        return self.tokens[trustee]

    def invite(self, token):
        self.tokens[json.loads(self.fetch("/invitation", token))["trustee"] - 1] = token

    def play_trustees(self):
        """Each does a task once for each state of the chain."""
        state = self.known
        for trustee, token in self.tokens.items():
            task = state["trustees"][trustee]["task"]
            step = task, state.get("height"), state.get("proposal")
            if task not in ("wait", "done") and self.done.get(trustee) != step:
                if (first := self.make_answer(trustee, task)) is None:
                    continue
                self.fetch("/card" if task == "card" else "/paper", token + first)
                for more in sorted(n for n in os.listdir(self.folder) if n.startswith("answer.")):
                    self.fetch("/paper", token + online_cases.read(self.path(more)))
                self.done[trustee] = step

    def trustee_lines(self):
        """What real trustees would send to each other, to compare the election."""
        digits = " ".join(re.findall("....", self.known.get("fingerprint") or ""))
        return [f"{self.known['trustees'][i]['name']}: kalpis-election-{i + 1} {digits}"
                for i in sorted(self.tokens) if digits]
