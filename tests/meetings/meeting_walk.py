"""
meeting_walk.py: a random walk of a meeting's chair and of its members' phones.

The meeting, its nodes and its gateway are the real programs; the phones are the voting page's logic
and prover (meeting_phones.mjs).  After every step, each phone that is awake gets ten seconds of its
own clock, and is then compared with what the chair and the members have really done.
"""
import collections
import contextlib
import json
import random
import signal
import subprocess

from testlib import ROOT
from phone_meeting import PhoneMeeting

LIMIT_MS = 10_000
PHONES, VOTES_MIN = 5, 3
# Phone i starts with card i.  The next two are proxies, and the last three are always present.
PROXIES, REGULARS = [PHONES, PHONES + 1], [PHONES + 2, PHONES + 3, PHONES + 4]
BALLOT, CONFIRMATION = ("question", "review"), ("voted", "used")


class Phone:
    def __init__(self, walk, name):
        self.walk, self.name = walk, name
        self.cards, self.cast, self.is_awake, self.shown = [], set(), False, {}

    def do(self, *action):
        """Every answer is checked for false confirmations."""
        self.shown = self.walk.ask(self.name, *action)
        for kind, title, card in self.shown["confirmations"]:
            cast = self.cast if kind == "voted" else self.walk.cast
            self.expect((self.walk.round, card) in cast and self.walk.is_asked(title),
                        f"confirms a vote of {card} on {title}")
        return self.shown["screen"]

    def expect(self, holds, complaint):
        if not holds:
            raise AssertionError(f"phone {self.name} {complaint}: {self.shown}")

    def enter(self, card, is_typed):
        """Enters a card on a phone that has none, or in place of its cards."""
        screen = self.do("open", "" if is_typed and not self.cards else f"{card}.meeting")
        if is_typed and not self.cards:
            self.expect(screen == "add card", "does not ask for the code")
            self.do("press", "next", card)
        elif screen == "second card":
            self.do("press", "only", card)
        self.cards, self.is_awake = [card], True

    def vote(self):
        card = self.shown["card"]
        if self.shown["screen"] == "question":
            self.do("press", "next")
        for cast in (self.cast, self.walk.cast):
            cast.add((self.walk.round, card))
        self.do("press", "cast")
        self.expect(self.do("pass", LIMIT_MS) == "voted", "does not confirm the vote")

    def check(self):
        walk, screen = self.walk, self.do("pass", LIMIT_MS)
        shown, due = self.shown, [card for card in self.cards if walk.is_due(card)]
        self.expect(shown["notice"] != "offline", "reports that the meeting does not answer")
        if screen in BALLOT + CONFIRMATION:
            self.expect(walk.is_open and walk.is_asked(shown["question"]), "shows an old vote")
            self.expect((shown["card"] in due) == (screen in BALLOT), "misjudges the card")
        else:
            self.expect(screen in ("waiting", "add card"), "shows an unexpected screen")
        if due:
            self.expect(screen in BALLOT or shown["notice"] == "vote open" or
                        (screen in CONFIRMATION and shown["cards_left"] > 0), "offers no ballot")
            walk.seen["offers"] += 1
        for outcome, title, card in shown["history"]:
            rounds = [r for r, asked in enumerate(walk.titles) if title.startswith(asked)]
            if outcome == "cancelled":
                self.expect(walk.cancelled.intersection(rounds), f"calls {title} cancelled")
            elif outcome == "voted":
                self.expect(any((r, card) in walk.cast and r not in walk.cancelled for r in rounds),
                            f"lists a vote of {card} on {title}")

    def use_every_card(self):
        """The member follows the buttons, which must lead to a ballot for each card that is due."""
        for _ in range(2 * len(self.cards) + 2):
            self.check()
            if not any(self.walk.is_due(card) for card in self.cards):
                return
            if self.shown["screen"] in BALLOT:
                self.vote()
            else:
                self.do("press", "back" if self.shown["screen"] == "add card" else "finish")
        self.expect(False, "does not lead to the ballot of every card")


class Walk:
    def __init__(self, stack, seed, rounds):
        self.rng, self.rounds = random.Random(seed), rounds
        self.meeting = PhoneMeeting(stack, REGULARS[-1] + 1, rounds)
        self.node = stack.enter_context(subprocess.Popen(
            ["node", f"{ROOT}/tests/meetings/meeting_phones.mjs", str(self.meeting.port)],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        stack.callback(self.node.kill)
        self.node.stdout.readline()   # the seed of cases.mjs, which is not used here
        self.phones = [Phone(self, str(i)) for i in range(PHONES)]
        self.codes, self.replaced = self.meeting.codes(), []
        self.absent, self.on_roll = set(), set()
        self.titles, self.counted, self.is_open = [], 0, False
        self.cast, self.cancelled = set(), set()   # (round, code); rounds
        self.seen = collections.Counter()

    def ask(self, *line):
        print(json.dumps(line), file=self.node.stdin, flush=True)
        return json.loads(self.node.stdout.readline())

    @property
    def round(self):
        return len(self.titles) - 1

    def is_asked(self, title):
        return title.startswith(self.titles[-1])

    def is_due(self, code):
        return (self.is_open and code in [self.codes[card] for card in self.on_roll] and
                (self.round, code) not in self.cast)

    def note(self, step):
        print(step, flush=True)
        self.seen[step.split(":")[0]] += 1

    def check(self):
        if self.is_open:
            self.ask(None, "catch up", [self.codes[card] for card in self.on_roll], self.replaced)
        for phone in self.phones:
            if phone.is_awake:
                phone.check()

    # --- the chair ---

    def command(self, line, is_open):
        self.note(line.replace(" ", ": ", 1))
        assert self.meeting.command(line) == is_open, self.meeting.chair.screen[-2000:]
        self.is_open = is_open

    def open_vote(self):
        self.command(f"vote {self.counted + 1}", True)
        self.titles.append(f"Motion {self.counted + 1}.")
        self.on_roll = set(range(len(self.codes))) - self.absent

    def close_vote(self, is_cancelled):
        for phone in self.phones:
            if phone.is_awake and self.rng.random() < 0.5:
                phone.use_every_card()
        if is_cancelled:
            self.cancelled.add(self.round)
            self.command("stop", False)
            return
        for card in REGULARS[:max(0, VOTES_MIN - sum(r == self.round for r, _ in self.cast))]:
            self.vote_elsewhere(card)
        votes = sum(r == self.round for r, _ in self.cast)
        begin = self.meeting.chair.read_to
        self.command("end", False)
        result = " ".join(self.meeting.chair.screen[begin:].split())
        assert f"Yes: {votes} · No: 0" in result, f"{votes} votes were cast: {result}"
        self.counted += 1

    def change_attendance(self, card):
        if card in self.absent:
            self.command(f"present {card + 1}", self.is_open)
            self.on_roll.add(card)
        else:
            self.command(f"absent {card + 1}", self.is_open)
        self.absent ^= {card}

    def replace_card(self, card):
        if not self.is_open or (self.round, self.codes[card]) not in self.cast:
            self.command(f"lost {card + 1}", self.is_open)
            self.replaced.append(self.codes[card])
            self.codes = self.meeting.codes()

    def restart(self):
        self.note("restart")
        assert self.meeting.restart() == self.is_open

    # --- the members ---

    def vote_elsewhere(self, card):
        other = Phone(self, f"other {self.round} {card}")
        other.enter(self.codes[card], False)
        other.use_every_card()

    def move_phone(self, index):
        phone, rng = self.phones[index], self.rng
        screen = phone.shown.get("screen")
        if not phone.cards:
            steps = ["scan", "type"]
        elif not phone.is_awake:
            steps = ["wake", "wake", "reload"]
        else:
            steps = ["sleep", "sleep during a request", "reload", "go offline", "scan a proxy"]
            steps += ["scan"] * 4 * (self.codes[index] not in phone.cards)
            steps += {"question": ["choose", "cast", "cast", "vote elsewhere"], "review": ["cast"],
                      "voted": ["finish"], "used": ["finish"], "waiting": ["add a card"],
                      "add card": ["type a proxy"] * 2}[screen]
        step, proxy = rng.choice(steps), self.codes[rng.choice(PROXIES)]
        self.note(f"{step}: phone {index}")
        if step in ("scan", "type"):
            phone.enter(self.codes[index], step == "type")
        elif step == "scan a proxy" and phone.do("open", f"{proxy}.meeting") == "second card":
            phone.do("press", "add-card", proxy)
        elif step == "type a proxy":
            phone.do("press", "next", proxy)
        elif step == "vote elsewhere":
            self.vote_elsewhere(self.codes.index(phone.shown["card"]))
        elif step == "cast":
            phone.vote()
        elif step in ("choose", "finish", "add a card"):
            phone.do("press", {"choose": "next", "add a card": "add-card"}.get(step, step))
        else:
            self.interrupt(phone, step)
        if step.endswith("proxy") and proxy not in phone.cards:
            phone.cards.append(proxy)

    @staticmethod
    def interrupt(phone, step):
        if step == "reload":
            phone.do("open", "")
        elif step == "wake":
            phone.do("wake")
        elif step == "go offline":
            phone.do("connect", "down", 2 * LIMIT_MS)
            phone.expect(phone.shown["notice"] == "offline", "does not say that it is offline")
        elif step == "sleep during a request":
            phone.do("connect", "silent", LIMIT_MS / 2)
        phone.do("connect", "up", 0)
        phone.is_awake = not step.startswith("sleep")

    def take_random_steps(self, steps, may_restart):
        for _ in range(steps):
            chance, card = self.rng.random(), self.rng.randrange(PHONES + len(PROXIES))
            if chance < 0.12:
                self.change_attendance(self.rng.choice(sorted(self.absent) + [card]))
            elif chance < 0.15:
                self.replace_card(card)
            elif chance < 0.17 and may_restart:
                self.restart()
            else:
                self.move_phone(self.rng.randrange(PHONES))
            self.check()

    def run(self, steps, may_restart):
        """Every third vote is cancelled."""
        for card in self.rng.sample(range(PHONES), 2):
            self.change_attendance(card)
        for number in range(self.rounds):
            self.take_random_steps(steps // 3, may_restart)
            self.open_vote()
            self.check()
            self.take_random_steps(steps, may_restart)
            self.close_vote(number % 3 == 1)
            self.check()


def walk(seed, rounds, steps, may_restart, required):
    """`required` names the steps that must occur, or the walk would show too little."""
    print(f"SEED={seed}", flush=True)
    # Without a session leader's SIGHUP, as when the program is killed in a shell.
    signal.signal(signal.SIGHUP, signal.SIG_IGN)
    with contextlib.ExitStack() as stack:
        w = Walk(stack, seed, rounds)
        w.run(steps, may_restart)
    print(f"{len(w.cast)} ballots;", ", ".join(f"{n} {step}" for step, n in sorted(w.seen.items())))
    return [f"the walk has no step {step!r}" for step in required if not w.seen[step]]
