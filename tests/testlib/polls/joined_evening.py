"""
joined_evening.py: a Town (joined_election.py) that holds several votes in a hall, one after the
other, with `next`. Each vote has one post with two candidates, and cards without names.

    evening = Evening(folder)
    evening.hold_votes(3)    # or: open_first(), count(TIE), open_next("run-off"), count(CLEAR)
"""
import collections
import glob
import json
import re
import subprocess

from testlib import PROGRAMS, expect, read, wait_for, write_file
from testlib.polls.joined_desk import cards_of, in_a_hall
from testlib.polls.joined_election import KIOSKS, MAYORS, PATIENCE_S, Town

MEMBERS = 10   # with fewer votes, the trustees are asked before the count
TIE, CLEAR = [1, 2] * 5, [1] * 6 + [2] * 4
STARTED = r"Step \d of 9.*?Getting ready"   # on a kiosk, in a new vote
# `slips` has the number on each voter's slip.
Vote = collections.namedtuple("Vote", "fingerprint archive cards slips")


class Evening(Town):
    """`held` has a Vote for each that was counted. `packs` has the printed packs of cards that no
    vote has used yet."""

    def __init__(self, root, trustees=4, kiosks=2, members=MEMBERS, **options):
        super().__init__(root, trustees=trustees, voters=members, **options)
        self.kiosks = [self.kiosk, *(self.person(name) for name in KIOSKS[1:kiosks])]
        self.held, self.packs, self.reserves, self.slips, self.number = [], [], [], [], 0
        ballot = json.loads(read(self.with_one_question().definition))
        ballot["contests"][0]["needed"] = "most"
        write_file(self.definition, json.dumps(ballot))
        in_a_hall(self, finish_minutes=30)
        self.organiser.answers.update({
            "How many members may vote": str(members), "type printed": self.print_pack,
            "And the next one": [*KIOSKS[1:kiosks], ""], "type complete": "complete"})
        if self.organiser in self.trustees:
            self.organiser.answers["First trustee"] = self.organiser.name
        for person in self.organiser, *self.trustees:
            person.answers["How many members signed"] = lambda: str(len(self.cast))
            person.answers["type accept"] = "accept"   # a late member can put a tie in doubt

    def print_pack(self):
        path = re.findall(r"^(/.*cards\.pdf)$", self.organiser.screen, re.M)[-1]
        self.packs.append(sorted(cards_of(path), key=lambda card: (len(card.label), card.label)))
        return "printed"

    def print_ahead(self):
        self.organiser.type("pack")
        self.organiser.sees(r"Pack \d+ is ready")

    def folder_of(self, person, number=None):
        """The member's folder for a vote, by default the current one."""
        number = number or self.number
        found = sorted(glob.glob(person.file_pattern("").rstrip("/")))
        return next(path for path in found if re.search(
            rf"/\d+-\w{{4}}{f'-vote-{number}' * (number > 1)}$", path))

    def archive_of(self, person, number=None):
        return f"{self.folder_of(person, number)}/out/election.kalpis"

    def poster_word(self, person):
        """The word that this person's screen asks for, from the first vote's poster."""
        asked = re.findall(r"[A-Z_]+(?:  [A-Z_]+){5}", person.screen)[-1].split()
        poster = re.search(r"On the poster:((?:\s+[A-Z]+){6})", self.organiser.screen)[1].split()
        return poster[asked.index("______")]

    def let_sign(self, *trustees):
        """The others press Enter when they are asked for their secret words."""
        for trustee in self.trustees:
            trustee.answers["Secret words"] = (lambda t=trustee: t.words) \
                if trustee in trustees else ""

    # --- opening ---------------------------------------------------------------------------------

    def open_polls(self, kiosks=None):
        """Waits until these kiosks are approved, opens the vote, and hands out the oldest pack."""
        self.number += 1
        for kiosk in self.kiosks if kiosks is None else kiosks:
            kiosk.sees(STARTED)
        super().open_polls()
        pack, self.cast, self.slips = self.packs.pop(0), [], []
        self.cards = [card.code for card in pack if not card.label.startswith("Reserve")]
        self.reserves = [card.code for card in pack if card.label.startswith("Reserve")]

    def open_first(self):
        self.begin()
        self.invite(*(p for p in self.people if p is not self.organiser))
        self.open_polls()

    def send_next(self, choice="other", **answers):
        """The organiser types `next`, and chooses `run-off`, `repeat` or `other`."""
        anna = self.organiser
        anna.answers.update({
            "type run-off": choice, "Do abstentions count": "",
            "What is the election called?": f"Vote {self.number + 1}",
            "What do you vote on?": "Treasurer", "What else do you vote on?": "",
            "a post, a motion or a poll?": "", "How many seats": "", "Which majority": "",
            "First name on the ballot": MAYORS[0], "Next name": [MAYORS[1], ""],
            "If it is right, press Enter": "", **answers})
        anna.answers["type repeat"] = choice
        anna.type("next")
        anna.sees("has been sent to the trustees")

    def open_next(self, choice="other", kiosks=None):
        self.send_next(choice)
        self.open_polls(kiosks)

    # --- voting and counting ---------------------------------------------------------------------

    def cast_vote(self, kiosk, code, choice):
        kiosk.sees("your voting card")
        kiosk.terminal.type(code)
        if kiosk.sees("(Is this your ballot)|Question 1")[1]:   # it names a district
            kiosk.terminal.type("yes")
        for mark in choice if isinstance(choice, tuple) else [choice]:   # one for each question
            kiosk.terminal.type(mark)
            kiosk.terminal.type("next")
        for line in "lock", "cast":
            kiosk.terminal.type(line)
        self.slips.append(kiosk.sees(r"is ((?:\w{4}-){3}\w{4}).*?You have voted")[1])
        kiosk.terminal.type("done")
        self.cast.append(choice)

    def cast_votes(self, choices, kiosks=None):
        kiosks = kiosks or self.kiosks
        for choice in choices:
            self.cast_vote(kiosks[len(self.cast) % len(kiosks)], self.cards[len(self.cast)], choice)

    def await_result(self):
        for person in dict.fromkeys([self.organiser, *self.trustees]):
            person.sees("counted this result")
        archive = self.archive_of(self.organiser)
        self.held.append(Vote(self.organiser.fingerprint(), archive, self.cards, self.slips))
        report = json.loads(subprocess.check_output(
            [f"{PROGRAMS}/kalpis", "verify", archive, "--fingerprint", self.held[-1].fingerprint,
             "--json"]))
        expect([option["votes"] for option in report["contests"][0]["options"]],
               [self.cast.count(1), self.cast.count(2)], f"the count of vote {self.number}")

    def state_register(self):
        """The organiser states the register's count, and the last trustee confirms it."""
        for person in self.organiser, self.trustees[-1]:
            person.type("register")
        wait_for("the register's count", lambda: re.search(
            "stated.*a trustee, vouches|a trustee, vouches.*stated", self.organiser.status()),
            PATIENCE_S, 0.3)

    def count(self, choices=CLEAR, kiosks=None):
        """The members vote, the trustees close the polls, and the register is counted."""
        self.cast_votes(choices, kiosks)
        for trustee in self.trustees[:len(self.trustees) - (len(self.trustees) > 2)]:
            trustee.type("close")
        self.await_result()
        self.state_register()

    def expect_one_tally_each(self):
        """Before a trustee's program computes a decryption share, it records the vote and the
        tally in KEY.opening (formats.md). This reads them on every computer there has been."""
        records = {read(path)[16:112] for path in glob.glob(
            f"{self.root}/home-*/.local/share/kalpis/joined/*/keys/*/*.key.opening*")}
        expect(sorted(record[:32].hex() for record in records),
               sorted(vote.fingerprint for vote in self.held), "the vote of each decrypted tally")

    def winners(self, person, number):
        """The elected choices, by this official's own archive of that vote."""
        report = json.loads(subprocess.check_output(
            [f"{PROGRAMS}/kalpis", "verify", self.archive_of(person, number), "--fingerprint",
             self.held[number - 1].fingerprint, "--json"]))
        return [choice for choice, option in enumerate(report["contests"][0]["options"], 1)
                if option["status"] == "elected"]

    def hold_votes(self, votes):
        """A tie, its run-off, and then other votes. Returns `held`."""
        self.open_first()
        self.count(TIE)
        for number in range(2, votes + 1):
            self.open_next("run-off" if number == 2 else "other")
            self.count()
        return self.held
