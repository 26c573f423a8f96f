"""
hands.py: runs the demo's election through the guided workflow (desk.py), in which officials pass a
USB drive from hand to hand. It has the same interface as election.py.
"""
import glob
import hashlib
import json
import os
import re
import shutil
import signal
import threading

from testlib import read, wait_for, write_file
from testlib.polls.desk import Place, Stuck, codes_of
from election import Election, Failure

TRUSTEES = ("Ruth Okafor", "Tom Reyes", "Mina Sato", "Karl Brandt", "Lea Winter", "Paul Novak",
            "Amy Stone", "Ivan Costa", "Nora Bell", "Hugo Blanc", "Ines Roth", "Jan Visser",
            "Kim Lee")
OPERATORS = ("Ben Adler", "Nina Falk", "Omar Haddad", "Eva Lund", "Sam Cole", "Ada Quist",
             "Lars Holm", "Rosa Diaz", "Max Engel", "Ute Kern", "Finn Moss", "Gus Ford", "Zoe Hart")
VISITS_MAX = 400


class NodeProcess:
    """A Popen-like handle for a node that another program has started."""

    def __init__(self, pid):
        self.pid = pid

    def poll(self):
        return None if os.path.exists(f"/proc/{self.pid}/fd") else 0

    def send_signal(self, number):
        os.kill(self.pid, number)

    def terminate(self):
        self.send_signal(signal.SIGTERM)

    def kill(self):
        self.send_signal(signal.SIGKILL)

    def wait(self, seconds):
        wait_for(f"process {self.pid} to end", lambda: self.poll() is not None, seconds, 0.05)


class Hands(Election):
    def __init__(self, folder, build, trustees, definition, say=print):
        super().__init__(folder, build, trustees, definition, say)
        self.place = Place(self.path("officials"), self.build)
        self.who = None          # the person who has the drive
        self.codes = []

    def config(self, i):
        found = glob.glob(os.path.join(self.place.people[OPERATORS[i]].home, "*",
                                       f"server-{i + 1}.ini"))
        return found[0] if found else self.path("none")

    def data(self, i):
        return self.config(i).removesuffix(".ini") + ".data"

    # --- people ----------------------------------------------------------------------------------

    def write_definition(self):
        d = dict(self.definition)
        d["trustees"] = [f"trustee-{i + 1}.card" for i in range(self.n)]
        d["registrar"], d["officer"] = "registrar.card", "officer.card"
        d.setdefault("finish_minutes", 0)   # no grace period after the polls close
        path = self.path("keys", "definition.json")
        with open(path, "w", encoding="utf-8") as f:
            json.dump(d, f, ensure_ascii=False, indent=1)
        return path

    def invite(self, voters):
        names, operators = TRUSTEES[:self.n], OPERATORS[:self.n]
        p = self.place
        answers = {
            "What is the election called?": next(iter(self.definition["title"].values())),
            "Your own name": "Anna Lind", "telephone number": "555 0142",
            "Who keeps the list": "Piet Vos", "First trustee": names[0],
            "Next trustee": [*names[1:], ""], **{f"For {t}": k for t, k in zip(names, operators)},
            "first voting machine": "Lucy Hart", "And the next one": ""}
        self.who = p.person("Anna Lind", "tally-officer", "stick", "--definition",
                            self.write_definition(), answers=answers)
        p.person("Piet Vos", "tally-officer", "stick",
                 answers={"list of voters": voters, "type printed": self.take_cards})
        for name in names:
            p.person(name, "tally-trustee", "stick")
        for i, name in enumerate(operators):
            p.person(name, "tally-server", "stick",
                     answers={"If that is right": [self.address(i), ""]})
        p.person("Lucy Hart", "voter-client", "stick")

    def take_cards(self, registrar):
        """Reads the codes from the PDF that the registrar was told to print."""
        self.codes = codes_of(next(w for w in reversed(registrar.screen.split())
                                   if w.endswith(".pdf")))
        return "printed"

    # --- passing the drive on -------------------------------------------------------------------

    def pass_drive(self, until=None):
        """Passes the drive on until the NEXT instruction contains `until`, or names nobody."""
        for _ in range(VISITS_MAX):
            try:
                code = self.who.visit()
            except Stuck as e:
                raise Failure(str(e)) from e
            line = self.who.next()
            step = re.search(r"Step \d of \d: [^.]*|The election is over",
                             " ".join(self.who.screen.split()))
            self.say(f"{self.who.name}: {step[0] if step else 'an election begins'}")
            if code != 0:
                raise Failure(f"{self.who.name}: exit {code}\n{self.who.screen}")
            following = self.place.recipient(line)
            if following is None or (until and until in line):
                self.who = following
                return
            self.who = following
        raise Failure("the workflow does not end")

    def open_polls(self, plan):
        """Runs the workflow until the polls are open. Returns the voters' codes."""
        self.take_ports()
        voters = self.path("keys", "voters")
        with open(voters, "w", encoding="utf-8") as f:
            f.writelines(f"{style} {weight} {i + 1}\n" for i, (style, weight) in enumerate(plan))
        self.invite(voters)
        self.pass_drive("When the polls are to close")
        self.find_servers()
        self.find_machine()
        if len(self.codes) < len(plan):
            raise Failure(f"{len(self.codes)} cards for {len(plan)} voters")
        return self.codes[:len(plan)]      # the rest are reserve cards

    def find_servers(self):
        for pid in sorted(self.place.servers(), reverse=True):
            config = read(f"/proc/{pid}/cmdline").split(b"\0")[3].decode()
            for i in range(self.n):
                if config == self.config(i):
                    self.nodes[i] = NodeProcess(pid)  # the lowest ID wins: it is the parent

    def find_machine(self):
        """Copies the poll worker's kiosk key to where the demo's kiosk expects it."""
        worker = self.place.people["Lucy Hart"]
        folder = os.path.dirname(glob.glob(os.path.join(worker.home, "*", "machine-1.key"))[0])
        os.makedirs(self.path("kiosk"), exist_ok=True)
        shutil.copy(os.path.join(folder, "machine-1.key"), self.path("kiosk", "kiosk.key"))
        shutil.copy(os.path.join(folder, "machine-1.json"), self.path("manifest.json"))
        write_file(self.path("keys", "passphrase"), worker.words + "\n")
        self.fingerprint = hashlib.sha256(read(self.path("manifest.json"))).hexdigest()
        write_file(self.path("fingerprint"), self.fingerprint + "\n")

    def count(self, close_machine):
        """Runs the workflow from the close to the result, while the kiosk closes in parallel."""
        machine = threading.Thread(target=close_machine)
        machine.start()
        self.pass_drive()
        machine.join()

    def final_archive(self):
        newest = max(glob.glob(os.path.join(self.place.stick, "kalpis", "election-*.kalpis")))
        out = self.path("election.kalpis")
        shutil.copy(newest, out)
        return out
