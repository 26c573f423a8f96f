"""
joined_crowd.py: an election over a network (joined_election.py) with more voters than a test can
type for. tests/e2e/cast encrypts their ballots, and sends them with the kiosk's key.
"""
import contextlib
import json
import os
import re
import subprocess

from testlib import BUILD, PROGRAMS, expect, read_text, wait_for, write_file
from testlib.polls import joined_election
from testlib.polls.desk import codes_of
from network import run

CAST = f"{BUILD}/tests/e2e/cast"
MAKERS = 6
ROUND = len(joined_election.COUNCIL)   # after so many voters, the choices repeat


def usage(computer):
    """CPU seconds and bytes written, with ended children; bytes received; private bytes in RAM."""
    used = dict.fromkeys(("cpu_s", "written", "memory"), 0)
    for path in computer.processes():
        with contextlib.suppress(OSError):
            ticks = read_text(f"{path}/stat").rpartition(")")[2].split()[11:15]
            written = re.search(r"^write_bytes: (\d+)", read_text(f"{path}/io"), re.M)[1]
            memory = re.search(r"RssAnon:\s*(\d+)|$", read_text(f"{path}/status"))[1]
            used["cpu_s"] += sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
            used["written"] += int(written)
            used["memory"] += 1024 * int(memory or 0)
    return {**used, "received": received(computer)}


def received(computer):
    """Since the computer was switched on, with the headers of Ethernet, IP and TCP."""
    return int(re.search(r"eth: *(\d+)", read_text(f"/proc/{computer.init.pid}/net/dev"))[1])


def limit_line(computer, rate):
    """Limits what the computer receives. None removes the limit."""
    cable = ["dev", f"v{computer.number}-{computer.boots}", "root"]
    if rate:
        run("tc", "qdisc", "replace", *cable, "tbf", "rate", rate, "burst", "16k", "latency",
            "400ms")
    else:
        run("tc", "qdisc", "del", *cable)


class Crowd(joined_election.Town):
    def __init__(self, root, voters):
        super().__init__(root, voters=voters)
        self.sent, self.ballots = 0, self.folder("ballots")
        self.opened, self.secret = f"{root}/opened.kalpis", f"{root}/kiosk-secret"

    def print_cards(self):
        """The program deletes the file, and reading it takes a while."""
        path = re.findall(r"^(/.*cards\.pdf)$", self.organiser.screen, re.M)[-1]
        os.link(path, f"{self.root}/cards.pdf")
        return "printed"

    def wait(self, what, condition):
        def look():
            expect([p.trouble for p in self.people if p.trouble], [], "unanswered prompts")
            return condition()
        return wait_for(lambda: f"{what}:\n{self.organiser.screen[-1500:]}", look,
                        joined_election.PATIENCE_S, 0.1)

    def encrypt(self):
        """Once the polls are open. Voter i chooses option i in each question, counting round."""
        self.kiosk.sees("your voting card")
        write_file(self.opened, self.trustees[0].archive())
        write_file(f"{self.root}/kiosk-words", self.kiosk.words + "\n")
        run(CAST, "unlock", self.kiosk.file("keys/*/machine-1.key"), f"{self.root}/kiosk-words",
            self.secret)
        codes, makers = codes_of(f"{self.root}/cards.pdf")[:len(self.votes)], []
        self.share = -(-len(codes) // (MAKERS * ROUND)) * ROUND
        for i, code in enumerate(codes):
            write_file(f"{self.folder(f'cards/{i // self.share}')}/{i:06}", f"\n    {code}\n")
        for name in os.listdir(f"{self.root}/cards"):
            makers.append(subprocess.Popen(
                ["setpriv", "--pdeathsig", "KILL", CAST, "make", self.opened, self.secret,
                 self.folder(f"ballots/{name}"), f"{self.root}/cards/{name}"],
                start_new_session=True))
        expect({maker.wait() for maker in makers}, {0}, "the exit codes of cast make")

    def send(self, count, nodes="0,1,2,3"):
        """Returns when the next `count` ballots have their receipts."""
        files = [f"{i // self.share}/{i % self.share + 1:06}.tx"
                 for i in range(self.sent, self.sent + count)]
        subprocess.run(["nsenter", "-t", str(self.kiosk.computer.init.pid), "-n",
                        os.path.abspath(CAST), "vote", self.opened, self.secret, nodes, "4",
                        *files], cwd=self.ballots, check=True, stdout=subprocess.DEVNULL)
        self.sent += count

    def turnout(self, person):
        tail = bytes(person.terminal.raw[-4000:]).decode(errors="replace")
        shown = re.findall(r"([\d,]+)\s+(?:votes?\s+ha(?:ve|s)|of\s+[\d,]+\s+ha(?:ve|s)\s+voted)",
                           tail)
        return int(shown[-1].replace(",", "")) if shown else 0

    def await_turnout(self, person):
        self.wait(f"{self.sent} votes for {person.name}",
                  lambda: self.turnout(person) == self.sent)

    def has_result(self, person):
        return re.search(rb"counted\s+this\s+result", bytes(person.terminal.raw[-8000:]))

    def check_result(self, person):
        """Verifies the person's archive without a cache. Returns the CPU seconds of that."""
        before = os.times()
        report = json.loads(subprocess.check_output(
            [f"{PROGRAMS}/kalpis", "verify", person.file("out/election.kalpis"), "--fingerprint",
             self.fingerprint, "--json"],
            env={**os.environ, "XDG_STATE_HOME": self.folder(f"state-{person.computer.number}")}))
        for contest in report["contests"]:
            votes = [option["votes"] for option in contest["options"]]
            expect(votes, [len(range(i, self.sent, len(votes))) for i in range(len(votes))],
                   "the votes, or first choices")
        after = os.times()
        return (after.children_user + after.children_system -
                before.children_user - before.children_system)

    def open_polls(self):
        super().open_polls()
        self.fingerprint = self.organiser.fingerprint()
