"""
join_0_8_0.py: the people of a `join` election of release 0.8.0. It is that release's
testlib/polls/joined_election.py, without what only its own tests used, and knows that release's
prompts. Do not adapt it to later ones.
"""
import json
import os
import re
import subprocess
import threading

from testlib import expect, wait_for, write_file
from testlib.terminal import ESCAPES, Terminal
from testlib.polls.desk import codes_of
from network import run

ORGANISER, KIOSK = "Anna Lind", "Town hall, west door"
TRUSTEES = ["Ruth Okafor, County Court", "Tomás Reyes", "Mina Sato", "Omar Haddad"]
MAYORS = ["Ada Lovelace", "Alan Turing"]
COUNCIL = ["Emmy Noether", "Grace Hopper", "Kurt Gödel", "Sofia Kovalevskaya", "Évariste Galois",
           "Mary Somerville", "Niels Abel", "Sophie Germain"]
PATIENCE_S = 240
PROMPT = re.compile(r"(?:^|\n)((?:\S[^\n]*\n(?:  \S[^\n]*\n)*  )?\S[^\n]*(?: > |: ))\Z")
DIGITS = r"((?:[0-9a-f]{4}\s+){15}[0-9a-f]{4})"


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


class Computer:
    """Switching it off ends every process on it, but keeps its files."""

    def __init__(self, town, number):
        self.number, self.address = number, f"10.77.0.{number}"
        self.home = town.folder(f"home-{number}")
        self.programs, self.init, self.boots = town.programs, None, 0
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

    def switch_off(self):
        if self.init:
            run("ip", "link", "del", f"v{self.number}-{self.boots}")
            self.init.kill()
            self.init.communicate()
            self.init = None

    def command(self, *words, term="dumb"):
        """nsenter stays as the parent, and must survive Ctrl-C as a shell would."""
        return ["env", "--ignore-signal=INT", *self.inside(),
                "setpriv", "--securebits", "+noroot", "--bounding-set=-all", "--inh-caps=-all",
                "env", "--default-signal=INT", "-u", "XDG_DATA_HOME", f"HOME={self.home}",
                f"TERM={term}", "LC_ALL=C", os.path.join(self.programs, "kalpis"), *words]


class Person:
    """Answers prompts in a thread. `answers` maps part of a prompt to a text, a list of successive
    texts, or a function; None leaves the prompt waiting. The test types the view's commands."""

    def __init__(self, town, name, computer):
        self.town, self.name, self.computer = town, name, computer
        self.red = town.folder(f"red-{len(town.people)}")
        self.words = self.terminal = self.thread = self.trouble = None
        self.prompts, self.earlier, self.seen = [], "", 0
        self.answers = {
            "Then they disappear": "", "Secret words": lambda: self.words,
            "Passphrase:": lambda: self.words, "type same": self.compare, "For page": "",
            "To go on, press Enter": "", "To start it": "start", "Plug in the red": ""}

    @property
    def screen(self):
        return ESCAPES.sub("", self.terminal.raw.decode(errors="replace")) if self.terminal else ""

    def start(self, *words):
        self.earlier, self.seen = self.earlier + self.screen, 0
        self.terminal = Terminal(self.computer.command(*words))
        self.thread = threading.Thread(target=self.answer_all, args=[self.terminal], daemon=True)
        self.thread.start()

    def join(self, *words):
        self.start("join", *words, *(["--plain"] if self.name == KIOSK else ["--spare", self.red]))

    def answer_all(self, terminal):
        asked = 0
        while terminal.receive(None):
            screen = self.screen
            if shown := re.findall(r"^        ([^\W\d_]+(?: [^\W\d_]+){4})$", screen, re.M):
                self.words = shown[-1]
            if not (prompt := PROMPT.search(screen[asked:])):
                continue
            asked, question = len(screen), " ".join(prompt[1].split())
            self.prompts.append(question)
            try:
                text = next(text for part, text in self.answers.items() if part in question)
                text = text() if callable(text) else text.pop(0) if isinstance(text, list) else text
            except (StopIteration, IndexError, AssertionError) as error:
                self.trouble = f"{self.name} cannot answer {question!r}: {error!r}"
                return
            if text is not None:
                terminal.type(text)

    def digits_after(self, word):
        found = re.findall(word + r":\s+" + DIGITS, self.screen)
        return re.sub(r"\s", "", found[-1]) if found else None

    def code(self):
        return self.digits_after("characters")

    def compare(self):
        """Telephones the other trustees."""
        others = [t for t in self.town.trustees if t is not self]
        wait_for("the others' codes", lambda: all(t.code() for t in others), PATIENCE_S, 0.05)
        return "same" if {t.code() for t in others} == {self.code()} else "different"

    def sees(self, pattern):
        """Waits for the pattern after the previous match. A space also matches a line break."""
        wanted = re.compile(pattern.replace(" ", r"\s+"), re.S)

        def look():
            expect([p.trouble for p in self.town.people if p.trouble], [], "unanswered prompts")
            has_ended = not self.thread.is_alive()
            found = wanted.search(self.screen, self.seen)
            expect(has_ended and not found, False, f"ended without {pattern!r}:\n{self.screen}")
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
        self.terminal.type(word)

    def follow(self, word):
        self.sees(f"type: {word}\n")
        self.type(word)

    def lose_computer(self):
        self.computer.switch_off()
        if self.terminal:
            self.terminal.close()


class Town:
    def __init__(self, root, programs, voters, trustees=4, has_bridge=False):
        self.programs = programs
        self.root, self.people, self.cards, self.cast = root, [], [], []
        if not has_bridge:
            run("ip", "link", "add", "name", "bridge", "type", "bridge")
            run("ip", "link", "set", "bridge", "up")
        self.organiser = self.person(ORGANISER)
        self.trustees = [self.person(name) for name in TRUSTEES[:trustees]]
        self.kiosk = self.person(KIOSK)
        self.votes = votes(voters)
        self.definition = os.path.join(root, "election.json")
        write_file(self.definition, json.dumps(definition(trustees)))
        self.voters = os.path.join(root, "members 2027.csv")
        write_file(self.voters, "Name;Member no.\r\n" +
                   "".join(f"\"Müller, Voter {i}\";M-{i:03}\r\n" for i in range(voters)))
        self.organiser.answers.update({
            "What is the election called?": "Town election", "Your own name": ORGANISER,
            "telephone number": "555 0142", "Who keeps the list": ORGANISER,
            "First trustee": TRUSTEES[0], "Next trustee": [*TRUSTEES[1:trustees], ""],
            "first voting machine": KIOSK, "And the next one": "",
            "Which file is the list": self.voters, "type printed": self.print_cards})

    def folder(self, name):
        os.makedirs(path := os.path.join(self.root, name), exist_ok=True)
        return path

    def person(self, name):
        self.people.append(Person(self, name, Computer(self, len(self.people) + 1)))
        return self.people[-1]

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
        return re.findall(rf"{re.escape(name)}[^:.]*: kalpis join (\S+)", flat)[-1]

    def invite(self, *people):
        for person in people or [*self.trustees, self.kiosk]:
            person.join(self.invitation(person.name))

    def open_polls(self):
        self.trustees[-1].sees("type: open")
        for trustee in self.trustees[:definition(len(self.trustees))["threshold"]]:
            trustee.follow("open")
            trustee.sees("You have agreed")
        self.trustees[0].sees("type: close")

    def vote(self, count):
        for mayor, ranking in self.votes[len(self.cast):][:count]:
            self.kiosk.sees("your voting card")
            marks = [mayor, "next", *([ranking, "next"] if ranking else [])]
            for line in self.cards[len(self.cast)], "yes", *marks, "lock", "cast":
                self.kiosk.terminal.type(line)
            self.kiosk.sees("You have voted")
            self.kiosk.terminal.type("done")
            self.cast.append((mayor, ranking))

    def stop(self):
        for i, person in enumerate(self.people):
            write_file(os.path.join(self.root, f"screen-0.8.0-{i + 1}.txt"),
                       person.earlier + person.screen)
            person.lose_computer()
        run("ip", "link", "del", "bridge")
