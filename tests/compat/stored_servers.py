"""
stored_servers.py: runs the four servers in 0.4.0/ (see its README.md) at the time when they were
stored.  Their manifests fix their ports, so they need a network namespace.
"""
import contextlib
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

from testlib import expect
import keystream
import stored
import last_steps
import network
import ports
import web_people
from partner_harness import Partners
from server_harness import Election, Organiser

RELEASE = os.path.join(stored.HERE, "0.4.0")
ARCHIVE = os.path.join(RELEASE, "servers.tar.xz")
# Sentences for people, and values that change while a server runs.
NOT_PROMISED = {"what", "next", "notes", "problems", "now", "outcome", "rule", "revision", "backup"}


def enter_namespace(sentence):
    network.enter(sentence)
    network.run("ip", "link", "set", "lo", "up")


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

    def __init__(self, folder):
        super().__init__(4, folder, backups=[0])
        self.notes = {}

    def set_clock(self, now):
        self.pass_minutes((now - self.now()) / 60)

    def client(self, *words):
        return json.loads(subprocess.run(
            [sys.executable, os.path.join(RELEASE, "client.py"), str(self[0].port),
             self.notes["token"], *map(str, words)], stdout=subprocess.PIPE, check=True).stdout)

    def election(self, name):
        e = Election(Organiser(self[0], self.notes["token"]), self.notes[name]["id"])
        e.get()   # for the current revision
        return e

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

    def verify(self, name):
        last_steps.verify_result(self.election(name), self.notes["ballots"])

    def compare_answers(self, *names):
        for name in names:
            kept = self.notes[name]
            expect(differences(kept["answers"], self.client("read", kept["id"])), [],
                   f"what the stored client reads of {name}")

    def unpack(self, from_backup):
        while ports.HELD:   # they might be the stored ones
            ports.HELD.pop().close()
        subprocess.run(["tar", "-xpf", ARCHIVE, "-C", self.folder, "-m"], check=True)
        self.notes = json.loads(pathlib.Path(self.folder, "notes.json").read_bytes())
        keystream.toggle(self.folder, self.notes["recovery_key"])
        stored.relocate(self.folder)
        self.set_clock(self.notes["time"] + 60)
        if from_backup:
            shutil.rmtree(self[0].home)
            self[0].operate("restore", self[0].path("offsite"), typed=self.notes["recovery_key"])
            stored.relocate(self.folder)
        for s, port in zip(self, self.notes["ports"]):
            s.port, s.host = port, f"localhost:{port}"
            s.console = f"http://console.{s.host}"
            ini = pathlib.Path(s.home, "server.ini")
            ini.write_text(re.sub(r"127\.0\.0\.1:\d+", s.settings["mail"]["server"],
                                  ini.read_text()))


@contextlib.contextmanager
def continued(from_backup=False, count=4):
    """Today's programs run the first `count` servers."""
    with stored.new_folder() as folder:
        p = StoredServers(folder)
        try:
            p.unpack(from_backup)
            for s in p[:count]:
                s.start()
            yield p
        finally:
            p.stop()
