"""
joined_election.py: the fixture of the tests of `kalpis new` and `kalpis join`. Each person has a
computer of their own: network and process namespaces on one bridge, without any privilege. People
know only their screens, their secret words, and what they tell each other.
"""
import contextlib
import glob
import hashlib
import json
import os
import re
import select
import socket
import struct
import subprocess
import threading
import time

from testlib import BUILD, PROGRAMS, ROOT, expect, read, wait_for, write_file
from testlib.terminal import ESCAPES, Terminal
from testlib.polls.desk import codes_of, state_minimum
from testlib.polls.editor import editor_reply
from network import run

ORGANISER, KIOSK, SECOND_KIOSK = "Anna Lind", "Town hall, west door", "Library"
THIRD_KIOSK = "Boat shed"
KIOSKS = KIOSK, SECOND_KIOSK, THIRD_KIOSK
TRUSTEES = ["Ruth Okafor, County Court", "Tomás Reyes", "Mina Sato", "Omar Haddad"]
MAYORS = ["Ada Lovelace", "Alan Turing"]
COUNCIL = ["Emmy Noether", "Grace Hopper", "Kurt Gödel", "Sofia Kovalevskaya", "Évariste Galois",
           "Mary Somerville", "Niels Abel", "Sophie Germain"]
PATIENCE_S = int(os.environ.get("PATIENCE") or 240)
PROMPT = re.compile(r"(?:^|\n)((?:\S[^\n]*\n(?:  \S[^\n]*\n)*  )?\S[^\n]*(?: > |: ))\Z")
PARTICIPANT = re.compile(r"\n  [^\n]* \((?:organiser|trustee|voting machine)\): \Z")
CODE = re.compile(r"".join(rf"^ +{line}\.  ([a-z ]+)\n" for line in range(1, 5)), re.M)
SIX_DIGITS = r"six digits: (\d+ \d+).*?To stop, press Enter"
WHOLE_VIEW_ENDS = "stop taking part\n> "
# These prompts belong to reading the ballot, comparing, or a warning.
NOT_COUNTED = ["For page", "To go on, press Enter", "type same"]


def definition(trustees):
    def options(names):
        return [{"id": f"o{i}", "name": {"en": name}} for i, name in enumerate(names)]
    return {
        "title": {"en": "Town election"}, "languages": ["en"], "publish_min": 10,
        "finish_minutes": 0, "threshold": trustees - (trustees > 2),
        "trustees": [f"trustee-{i + 1}.card" for i in range(trustees)],
        "registrar": "registrar.card", "officer": "officer.card",
        "units": [{"id": "all", "name": {"en": "All"}}],
        "styles": [{"id": "all", "unit": "all", "contests": ["mayor", "council"]}],
        "contests": [
            {"id": "mayor", "type": "choose", "min": 1, "max": 1, "title": {"en": "Mayor"},
             "options": options(MAYORS)},
            {"id": "council", "type": "ranked", "rule": "stv", "seats": 2, "ranks": 4,
             "title": {"en": "Council"}, "options": options(COUNCIL)}]}


def votes(count):
    """(mayor, ranking) for each voter, numbered as on the kiosk. Candidates 2 and 5 win."""
    return [(1 + (i % 3 == 0), ["2 1 3", "5 8", "2 7", "5 4 6 1", "3 2"][i % 5])
            for i in range(count)]


def add_memo(path, like, content):
    """Adds the organiser's memo to a list of workflow files (workflow_file.h). `like` is
    any workflow file of the election."""
    memo = like[:32] + bytes([11, 1, 1]) + struct.pack(">I", len(content)) + content
    memo += hashlib.sha256(memo).digest()
    replace(path, read(path) + struct.pack(">I", len(memo)) + memo)
    return memo


def replace(path, data):
    write_file(path + ".new", data)
    os.rename(path + ".new", path)


def last_view(person):
    """The live view, if it is waiting for a command."""
    screen = person.screen
    if not screen.endswith(WHOLE_VIEW_ENDS):
        person.ask_for_everything()
        return ""
    return screen.rpartition("\nTown election. ")[2]


class Computer:
    """Switching it off ends every process on it, but keeps its files."""

    def __init__(self, town, number):
        self.number, self.address = number, f"10.77.0.{number}"
        self.home = town.folder(f"home-{number}")
        self.init, self.boots = None, 0
        self.switch_on()

    def switch_on(self):
        self.init = subprocess.Popen(
            ["setpriv", "--pdeathsig", "KILL", "unshare", "--net", "--pid", "--mount-proc",
             "--kill-child", "sh", "-c", "echo; while :; do sleep 10000; done"],
            stdout=subprocess.PIPE)
        self.init.stdout.readline()
        self.boots += 1
        cable = f"v{self.number}-{self.boots}"
        run("ip", "link", "add", "name", cable, "type", "veth", "peer", "name", "eth", "address",
            f"02:00:00:00:00:{self.number:02x}", "netns", str(self.init.pid))
        run("ip", "link", "set", cable, "master", "bridge", "up")
        self.ip("addr", "add", f"{self.address}/16", "dev", "eth")
        self.ip("link", "set", "eth", "up")
        self.ip("link", "set", "lo", "up")

    def inside(self):
        """Without --root, entering a mount namespace would leave a chroot."""
        init = f"/proc/{self.init.pid}"
        return ["nsenter", f"--net={init}/ns/net", f"--pid={init}/ns/pid_for_children",
                f"--mount={init}/ns/mnt", f"--root={init}/root", f"--wd={init}/root"]

    def ip(self, *words):
        run("nsenter", "-t", str(self.init.pid), "-n", "ip", *words)

    def set_address(self, address):
        """As a new lease from the router does, while everything keeps running."""
        self.ip("addr", "flush", "dev", "eth", "scope", "global")
        self.ip("addr", "add", f"{address}/{64 if ':' in address else 16}", "dev", "eth",
                *(["nodad"] if ":" in address else []))
        self.address = address

    def set_cable(self, state):
        run("ip", "link", "set", f"v{self.number}-{self.boots}", state)

    def switch_off(self):
        if self.init:
            run("ip", "link", "del", f"v{self.number}-{self.boots}")
            pid = self.init.pid
            first = os.pidfd_open(int(read(f"/proc/{pid}/task/{pid}/children")))
            self.init.kill()
            self.init.communicate()
            select.select([first], [], [], 10)   # it ends last; until then, others may hold locks
            os.close(first)
            self.init = None

    def processes(self):
        """The command line of each living process, by its folder in the computer's own /proc."""
        found = {}
        for path in glob.glob(f"/proc/{self.init.pid}/root/proc/[0-9]*"):
            with contextlib.suppress(OSError):
                if line := read(f"{path}/cmdline"):
                    found[path] = line.decode().split("\0")
        return found

    def programs(self):
        return {os.path.basename(command[0]) for command in self.processes().values()}

    def is_connected_to(self, address, port):
        remote = f"{socket.inet_aton(address)[::-1].hex()}:{port:04x} 01".upper()
        return remote in read(f"/proc/{self.init.pid}/net/tcp").decode()

    def command(self, *words, term="dumb"):
        """nsenter stays as the parent, and must survive Ctrl-C as a shell would. This machine's
        own logind and user session are out of reach."""
        return ["env", "--ignore-signal=INT", *self.inside(),
                "setpriv", "--securebits", "+noroot", "--bounding-set=-all", "--inh-caps=-all",
                "env", "--default-signal=INT", "-u", "XDG_DATA_HOME", f"HOME={self.home}",
                "DBUS_SYSTEM_BUS_ADDRESS=disabled:", "DBUS_SESSION_BUS_ADDRESS=disabled:",
                f"TERM={term}", "LC_ALL=C", os.path.join(PROGRAMS, "kalpis"), *words]


class Person:
    """Answers prompts in a thread. `answers` maps part of a prompt to a text, a list of successive
    texts, or a function; None leaves the prompt waiting. The test types the view's commands."""

    def __init__(self, town, name, computer):
        self.town, self.name, self.computer = town, name, computer
        self.red = town.folder(f"red-{len(town.people)}")
        self.words = self.terminal = self.thread = self.trouble = None
        self.prompts, self.earlier, self.seen = [], "", 0
        self.looked = 0, 0   # the screen's length, and since when it has had it
        self.entries = []   # every line that this person has ended with Enter
        self.answers = {
            "Then they disappear": "", "Secret words": lambda: self.words,
            "Passphrase:": lambda: self.words, "type same": self.compare, "For page": "",
            "type agree": "agree", "To make no cards yet": "anyway",
            "To go on, press Enter": "", "To start it": "start", "Plug in the red": "",
            "type destroy": "", "type running": "running"}

    @property
    def screen(self):
        return ESCAPES.sub("", self.terminal.raw.decode(errors="replace")) if self.terminal else ""

    def start(self, *words):
        self.earlier, self.seen = self.earlier + self.screen, 0
        self.entries.append(" ".join(["kalpis", *words[:1]]))
        self.terminal = Terminal(self.computer.command(*words))
        self.thread = threading.Thread(target=self.answer_all, args=[self.terminal], daemon=True)
        self.thread.start()

    def join(self, *words):
        is_kiosk = self.name in KIOSKS
        self.start("join", *words, *(["--plain"] if is_kiosk else ["--spare", self.red]))

    def look_up(self, question):
        text = next(text for part, text in self.answers.items() if part in question)
        return text() if callable(text) else text.pop(0) if isinstance(text, list) else text

    def answer_all(self, terminal):
        asked = 0
        while terminal.receive(None):
            screen = self.screen
            if shown := re.findall(r"^        ([^\W\d_]+(?: [^\W\d_]+){4})$", screen, re.M):
                self.words = shown[-1]
            # A read can end in the middle of a line that lists a participant.
            if not (prompt := PROMPT.search(screen[asked:])) or PARTICIPANT.search(prompt[1]):
                continue
            asked, question = len(screen), " ".join(prompt[1].split())
            self.prompts.append(question)
            try:
                text = state_minimum(question, screen, self.town.minimum) or \
                    editor_reply(question, screen, self.answers, self.look_up)
            except (StopIteration, IndexError, AssertionError) as error:
                self.trouble = f"{self.name} cannot answer {question!r}: {error!r}"
                return
            if text is not None:
                self.entries.append(question)
                terminal.type(text)

    def enter(self, line):
        """Answers a prompt that was left waiting."""
        self.entries.append(line)
        self.terminal.type(line)

    def fingerprint(self):
        return self.report()["election"]["fingerprint"]

    def code(self):
        """The last code to compare on this person's screen."""
        found = CODE.findall(self.screen)
        return " ".join(found[-1]).split() if found else None

    def compare(self):
        """A trustee telephones all the others. For a kiosk, one of them shows the code."""
        if self.name in KIOSKS:
            helper = self.town.trustees[-1]
            if not helper.code():
                helper.type("code")
            return "same" if wait_for("a code", helper.code) == self.code() else "different"
        others = [t for t in self.town.trustees if t is not self]
        wait_for("the others' codes", lambda: all(t.code() for t in others), PATIENCE_S, 0.05)
        return "same" if all(t.code() == self.code() for t in others) else "different"

    def is_at_view(self):
        screen = self.screen
        return screen.endswith("\n> ") and "Getting ready." not in re.split(
            r" of 9: |The election (?:is over|was cancelled)", screen)[-1]

    def ask_for_everything(self):
        """Line mode prints only changes. Somebody who misses a line for a while presses Enter."""
        screen = self.screen
        has_unread_view = screen.endswith(WHOLE_VIEW_ENDS) and self.seen < screen.rfind("> \n")
        if len(screen) != self.looked[0]:
            self.looked = len(screen), time.monotonic()
        elif time.monotonic() > self.looked[1] + 1 and self.is_at_view() and not has_unread_view:
            self.looked = self.looked[0], time.monotonic() + PATIENCE_S
            self.terminal.type("")

    def sees(self, pattern):
        """Waits for the pattern after the previous match. A space also matches a line break."""
        wanted = re.compile(pattern.replace(" ", r"\s+"), re.S)

        def look():
            expect([p.trouble for p in self.town.people if p.trouble], [], "unanswered prompts")
            has_ended = not self.thread.is_alive()
            found = wanted.search(self.screen, self.seen)
            expect(has_ended and not found, False, f"ended without {pattern!r}:\n{self.screen}")
            if not found:
                self.ask_for_everything()
            return found
        found = wait_for(lambda: f"{pattern!r} for {self.name}:\n{self.screen[-2500:]}", look,
                         PATIENCE_S, 0.05)
        self.seen = found.end()
        return found

    def type(self, word):
        """Types a command once the live view is waiting for one. A trustee's computer may learn
        of the opening after the kiosk does, so `close` must also be on offer."""
        def is_ready():
            view = self.screen.rpartition(" of 9: ")[2]
            return view.endswith("\n> ") and (word != "close" or "type: close" in view)
        wait_for(lambda: f"the view of {self.name}:\n{self.screen[-2500:]}", is_ready,
                 PATIENCE_S, 0.02)
        self.prompts.append(word)
        self.enter(word)

    def follow(self, word):
        self.sees(f"type: {word}\n")
        self.type(word)

    def exit_code(self):
        self.thread.join(PATIENCE_S)
        expect(self.thread.is_alive(), False, f"still running:\n{self.screen[-2500:]}")
        return self.terminal.exit_code()

    def ask_status(self, *options):
        return subprocess.run(self.computer.command("status", *options), capture_output=True,
                              text=True, timeout=PATIENCE_S, check=False).stdout

    def status(self):
        return " ".join(self.ask_status().split())

    def report(self):
        """What `kalpis status --json` says about this person's newest election."""
        def is_mine(report):
            return any(p["here"] and p["person"]["name"] == self.name
                       for p in (report["election"] or {}).get("participants", []))
        return list(filter(is_mine, map(json.loads, self.ask_status("--json").splitlines())))[-1]

    def file_pattern(self, name):
        return f"{self.computer.home}/.local/share/kalpis/joined/*/{name}"

    def file(self, name):
        return glob.glob(self.file_pattern(name))[0]

    def archive(self):
        return read(self.file("out/election.kalpis"))

    def lose_computer(self):
        self.computer.switch_off()
        if self.terminal:
            self.terminal.close()

    def counted_prompts(self):
        return [p for p in self.prompts if not any(part in p for part in NOT_COUNTED)]


class Town:
    Computer = Computer

    def __init__(self, root, trustees=4, voters=30, is_one_computer=False,
                 has_separate_organiser=True):
        self.is_one_computer = is_one_computer
        self.minimum = 3 if voters < 5 else None   # of a typed ballot; None: the default
        self.root, self.people, self.cards, self.cast = root, [], [], []
        run("ip", "link", "add", "name", "bridge", "type", "bridge")
        run("ip", "link", "set", "bridge", "up")
        self.organiser = self.person(ORGANISER)
        first = self.person(TRUSTEES[0]) if has_separate_organiser else self.organiser
        self.trustees = [first, *(self.person(name) for name in TRUSTEES[1:trustees])]
        self.kiosk = self.person(KIOSK)
        self.votes = votes(voters)
        self.definition = os.path.join(root, "election.json")
        write_file(self.definition, json.dumps(definition(trustees)))
        self.voters = os.path.join(root, "members 2027.csv")
        write_file(self.voters, "Name;Member no.\r\n" +
                   "".join(f"\"Müller, Voter {i}\";M-{i:03}\r\n" for i in range(voters)))
        self.organiser.answers.update({
            "What is the election called?": "Town election", "Your own name": ORGANISER,
            "Who keeps the list": ORGANISER, "the election must be held again": "yes",
            "First trustee": TRUSTEES[0], "Next trustee": [*TRUSTEES[1:trustees], ""],
            "first voting machine": KIOSK, "And the next one": "",
            "How many members may vote": "named",
            "Which file is the list": self.voters, "type printed": self.print_cards})

    def with_one_question(self):
        """Leaves out the council, whose count needs a mix."""
        ballot = json.loads(read(self.definition))
        ballot["styles"][0]["contests"].remove(ballot["contests"].pop()["id"])
        write_file(self.definition, json.dumps(ballot))
        self.votes = [(mayor, "") for mayor, _ in self.votes]
        return self

    def folder(self, name):
        os.makedirs(path := os.path.join(self.root, name), exist_ok=True)
        return path

    def person(self, name):
        shares = self.is_one_computer and self.people
        computer = self.people[0].computer if shares else self.Computer(self, len(self.people) + 1)
        self.people.append(Person(self, name, computer))
        return self.people[-1]

    def replace_computer(self, person, helper):
        """The person types the line that the helper's screen shows, on a new computer."""
        line = helper.sees(r"kalpis join (\S+/spare)")[1]
        person.computer = self.Computer(self, person.computer.number + 50)
        person.join(line)

    def print_cards(self):
        screens = "".join(p.screen for p in self.people)
        self.cards = codes_of(re.findall(r"^(/.*cards\.pdf)$", screens, re.M)[-1])
        return "printed"

    def begin(self, *options):
        self.organiser.start("new", "--spare", self.organiser.red, "--definition", self.definition,
                             *options)
        self.organiser.sees("Send each line")

    def invitation(self, name):
        flat = " ".join(self.organiser.screen.split())
        return re.findall(rf"{re.escape(name)}[^:.>]*: kalpis join (\S+)", flat)[-1]

    def invite(self, *people):
        others = [t for t in self.trustees if t is not self.organiser]
        for person in people or [*others, self.kiosk]:
            person.join(self.invitation(person.name))

    def begin_pairing(self):
        """Returns the addresses that the organiser's screen offers."""
        anna = self.organiser
        anna.answers["type its six digits"] = None
        anna.type("pair")
        return re.findall(r"--nearby (\S+:\d+)", anna.sees("Everybody in this room.*?type: end")[0])

    def connect(self, person, *address):
        person.answers["shows four digits"] = None
        person.join("--nearby", *address)

    def exchange_digits(self, digits):
        """The organiser goes down her list. `digits` has the six that each person shows."""
        anna = self.organiser
        for _ in range(len(digits)):
            while True:
                asked = " ".join(anna.sees(r"([^\n]*): type its six digits > ")[1].split())
                if person := next((p for p in digits if p.name == asked), None):
                    break
                anna.enter("")
            anna.enter(digits[person])
            last = anna.sees(r"type these four: (\d+)")[1]
            person.sees("shows four digits.*?press Enter > ")
            person.enter(last)
            person.sees("invitation has been accepted")
        if "six digits" in anna.sees("type its six digits > |Pairing has ended")[0]:
            anna.enter("end")

    def pair(self, *people, options=()):
        """Everybody connects at once, and each side types the digits on the other's screen."""
        self.begin_pairing()
        for person in people:
            self.connect(person, *options)
        self.exchange_digits({p: p.sees(SIX_DIGITS)[1] for p in people})

    def open_polls(self):
        self.trustees[-1].sees("type: open")
        for trustee in self.trustees[:definition(len(self.trustees))["threshold"]]:
            trustee.follow("open")
            trustee.sees("You have agreed")
        self.trustees[0].sees("type: close")

    def propose(self, topic, answers, trustees, shown):
        """The organiser picks a topic under `more`, and these trustees agree to her request."""
        anna = self.organiser
        anna.answers.update({
            "has lost a card": "", **answers,
            "If nothing has happened": lambda: re.findall(rf"(\d+)  {topic}", anna.screen)[-1]})
        anna.type("more")
        for trustee in trustees:
            trustee.answers["If they are to close now"] = ""
            trustee.follow("more")
            trustee.sees(f"{shown}.*You have agreed")

    def marks(self, mayor, ranking):
        return [mayor, "next", *([ranking, "next"] if ranking else [])]

    def vote(self, count, kiosk=None, may_wait=False):
        kiosk = kiosk or self.kiosk
        for vote in self.votes[len(self.cast):][:count]:
            kiosk.sees("your voting card")
            for line in self.cards[len(self.cast)], "yes", *self.marks(*vote), "lock", "cast":
                kiosk.terminal.type(line)
            kiosk.sees("You have voted" + may_wait * "|waiting to be sent")
            kiosk.terminal.type("done")
            self.cast.append(vote)

    def check_result(self, person):
        """Verifies the archive that this person's screen names, with all three verifiers."""
        line = person.sees(r"counted this result.*?\nkalpis (verify \S+ --fingerprint \w+)\n")[1]
        _, archive, _, fingerprint = line.split()
        expect(fingerprint, person.fingerprint(), "the fingerprint in the command")
        report = json.loads(subprocess.check_output(
            [f"{PROGRAMS}/kalpis", *line.split(), "--json"]))
        self.check_contests(*report["contests"])
        return archive, fingerprint

    def check_contests(self, mayor, *councils):
        expect([o["votes"] for o in mayor["options"]],
               [sum(m == i for m, _ in self.cast) for i in (1, 2)], "the votes for mayor")
        if self.cast[0][1]:
            firsts = [sum(r.startswith(str(i)) for _, r in self.cast) for i in range(1, 9)]
            expect([(o["votes"], o["status"] == "elected") for o in councils[0]["options"]],
                   [(first, i in (1, 4)) for i, first in enumerate(firsts)],
                   "the council's first choices and winners")

    def check_elsewhere(self, archive, fingerprint):
        run("python3", f"{ROOT}/tests/reference/verify", archive, "--fingerprint", fingerprint)
        write_file(os.path.join(self.root, "cases.json"),
                   json.dumps([{"name": "joined", "file": archive, "fingerprint": fingerprint}]))
        lines = subprocess.check_output(["node", f"{ROOT}/tests/e2e/verify.mjs", f"{BUILD}/page",
                                         self.root, "2"], text=True).splitlines()
        expect({json.loads(line)["verdict"] for line in lines}, {"yes"}, "the page's verifier")

    def stop(self):
        for i, person in enumerate(self.people):
            write_file(os.path.join(self.root, f"screen-{i + 1}.txt"),
                       person.earlier + person.screen)
            person.lose_computer()
        run("ip", "link", "del", "bridge")
