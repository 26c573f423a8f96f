"""
desk_election.py: the fixture of the tests of the guided workflow: an election with three trustees,
whose simulated officials (polls/desk.py) pass a USB drive around and follow the screen.
"""
import collections
import os
import re
import time

from testlib import PROGRAMS
from testlib.polls.desk import Booth, Place, Stuck, codes_of

TRUSTEES = ["Ruth Okafor", "Tom Reyes", "Mina Sato"]
OPERATORS = ["Ben Adler", "Nina Falk", "Omar Haddad"]
VOTES = ["1", "2", "1", "1"]
VISITS_MAX = 90
COUNTED = r"All checks passed.*Blank +0\s+Ada Lovelace +3\s+Alan Turing +1\s"


def print_cards(registrar):
    """Reads the codes from the registrar's PDF, and confirms that it was printed."""
    path = re.findall(r"^(/.*\.pdf)\r?$", registrar.screen, re.M)[-1]
    codes = codes_of(path)
    registrar.place.cards, registrar.place.reserve = codes[:len(VOTES)], codes[len(VOTES):]
    return "printed"


def make_town(root, stayers=(), trustees=len(TRUSTEES), options=(), machine="Lucy Hart"):
    """Creates the officials. `stayers` leave their windows open, `options` go to the officer's
    command, and `machine` names the kiosk's poll worker."""
    names, operators = TRUSTEES[:trustees], OPERATORS[:trustees]
    place = Place(root, PROGRAMS, stayers)
    voters = os.path.join(root, "voters.txt")
    with open(voters, "w", encoding="utf-8") as f:
        f.writelines(f"all 1 voter {i}\n" for i in range(len(VOTES)))
    place.person("Anna Lind", "tally-officer", "stick", "--rehearse", *options, answers={
        "What is the election called?": "Town council", "What do you vote on?": "Mayor",
        "What else do you vote on?": "", "First name on the ballot": "Ada Lovelace",
        "Next name": ["Alan Turing", ""], "Your own name": "Anna Lind",
        "telephone number": "555 0142", "Who keeps the list": "Piet Vos",
        "First trustee": TRUSTEES[0], "Next trustee": [*names[1:], ""],
        **{f"For {t}": k for t, k in zip(names, operators)},
        "first voting machine": machine, "And the next one": "",
        "how many minutes": "0", "If it is right": "",
    }).minimum = 3
    place.person("Piet Vos", "tally-officer", "stick", answers={
        "list of voters": voters, "type printed": print_cards})
    for name in names:
        place.person(name, "tally-trustee", "stick")
    for name in operators:
        command = ["kalpis"] if name == OPERATORS[1] else ["tally-server", "stick"]
        place.person(name, *command, answers={
            "If that is right": [place.address(), ""], "Type the number": "3"})
    place.machine = place.person(machine, "voter-client", "stick")
    return place


def vote(place):
    """Starts the kiosk, after one wrong passphrase, and casts VOTES."""
    booth = Booth(place.machine, "these are not its words")
    for code, choice in zip(place.cards, VOTES):
        booth.vote(code, choice)
    return booth


class Workflow:
    """Passes the drive on until the screen names nobody. Subclasses inject failures."""

    def __init__(self, place):
        self.place, self.booth = place, None
        self.commands = collections.Counter()    # completed visits, by person
        self.twice = []              # people who needed two commands in a row

    def before(self, who):
        """Hook that runs before each visit."""

    def take_turn(self, who):
        """Runs the person's program, and returns its exit code."""
        return who.visit()

    def accepts(self, who, code):
        """May the election continue after a visit with this exit code?"""
        return code == 0

    def visit(self, who):
        self.before(who)
        begun = time.monotonic()
        got, line = self.take_turn(who), who.next()
        print(f"    {time.monotonic() - begun:5.2f} s  {who.name}: {line}")
        if not self.accepts(who, got):
            raise Stuck(f"{who.name}: exit {got}\n{who.screen}")
        self.commands[who.name] += 1
        if self.place.recipient(line) is who or "next step is yours too" in line:
            self.twice.append(who.name)
        return line

    def vote(self):
        """Called when the polls are open."""
        return vote(self.place)

    def next(self, line):
        """The person who gets the drive next."""
        return self.place.recipient(line)

    def hold(self):
        """Runs the whole election. Returns the person who had the drive last."""
        who = self.place.people["Anna Lind"]
        for _ in range(VISITS_MAX):
            line = self.visit(who)
            if "When the polls are to close" in line:
                self.booth = self.vote()
            if self.place.recipient(line) is None:
                return who
            who = self.next(line)
        raise Stuck("the stick travels for ever")
