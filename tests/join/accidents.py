"""
accidents.py: draws up to three accidents from a seed, lets them happen to an election over a
network (joined_election.py), and judges how it ends. The people are in volunteer.py, and are told
nothing of the draw.
"""
import collections
import contextlib
import json
import os
import random
import re
import shutil
import signal
import struct
import subprocess
import sys
import tempfile
import time
import traceback

from testlib import BUILD, PROGRAMS, expect, read, report, write_file
from testlib.polls.joined_election import (KIOSK, KIOSKS, ORGANISER, PATIENCE_S, TRUSTEES, Computer,
                                           Town)
from testlib.polls.joined_faults import redefine
from network import run
from screen_volunteer import ScreenVolunteer
from volunteer import Team, Volunteer

VOTERS = 12   # a result needs ten, and a lost kiosk may take an unconfirmed ballot with it
EVERYBODY = "everybody"
BUSY_VOTERS = (1, 4, 7, 10)
# The numbers are those of Hall.progress.
STAGES = {"the keys": 1.5, "the signing": 2, "the first signature": 2.5, "the ceremony": 3,
          "the key check": 4, "the cards": 5, "the opening": 6,
          **{f"voter {i}": 7 + i / 20 for i in BUSY_VOTERS},
          "the close": 7.9, "the end of voting": 8, "the count": 9}
REGISTER = "the register"   # after the result; see Draw.postpone
ORDER = {**STAGES, REGISTER: 9.5}
NODE_ACCIDENTS = {"address", "sleep", "restart", "clock", "disk", "loss"}
DETAILS = {
    "address": [""], "sleep": [""], "restart": [""], "disk": [""], "words": [""], "absence": [""],
    "clock": [300, -300, 3600, -3600, 86400, -400 * 86400],
    "loss": ["for good", "until it is replaced", "until it is needed", "with the red drive"]}

# Accidents of one stage happen together. Otherwise the earlier ones are dealt with first.
Accident = collections.namedtuple("Accident", "stage kind victim detail")


class Draw:
    """Three of four consecutive seeds are survivable."""

    def __init__(self, seed, most_votes=3):
        rng = random.Random(seed)
        self.seed, self.is_ranked = seed, seed % 7 == 0
        self.strikes_a_locked_ballot = rng.random() < 0.5
        self.errands = self.draw_errands(random.Random(f"desk {seed}"))
        newcomers = random.Random(f"newcomers {seed}")
        self.pairs = newcomers.random() < 0.5
        self.further_machine = newcomers.choice([None, None, *BUSY_VOTERS])   # before this voter
        for _ in range(10000):
            self.accidents = []
            for _ in range(rng.choice([1, 2, 2, 3, 3, 3])):
                self.add(rng)
            self.accidents.sort(key=lambda a: STAGES[a.stage])
            if self.is_survivable() == (seed % 4 != 3) and (seed % 8 != 7 or self.may_fail()):
                self.postpone(random.Random(f"register {seed}"))
                self.votes = min(self.draw_votes(random.Random(f"evening {seed}")), most_votes)
                return
        raise AssertionError(f"no draw for seed {seed}")

    @staticmethod
    def draw_errands(rng):
        """The voters who have lost their card, or are not on the list. They come when other
        accidents can happen too."""
        words = rng.choice([[], ["lost"], ["late"], ["lost", "late"]])
        return dict(zip(rng.sample(BUSY_VOTERS, len(words)), words))

    def draw_votes(self, rng):
        """A further vote needs every official's own computer and words until it opens, and gets
        no further machine."""
        is_early = any(a.kind in ("loss", "words") and ORDER[a.stage] <= STAGES["the opening"]
                       for a in self.accidents)
        return 1 if is_early or self.is_ranked or self.further_machine else rng.choice([2, 2, 3])

    def add(self, rng):
        kind = rng.choice([*DETAILS, "address", "loss", "loss"])
        joins = self.accidents and rng.random() < 0.3
        stage = self.accidents[-1].stage if joins else rng.choice(list(STAGES))
        victim = rng.choice([*TRUSTEES, *TRUSTEES, ORGANISER, KIOSK, KIOSK])
        if kind == "absence":
            victim = ORGANISER
        elif kind in ("address", "restart") and rng.random() < 0.4:
            victim = EVERYBODY
        # Before these stages, no screen has said what to do after a power cut, or shown the words.
        if STAGES[stage] < 6 and (kind, victim) in (("restart", EVERYBODY), ("words", KIOSK)):
            victim = rng.choice(TRUSTEES)
        self.accidents.append(Accident(stage, kind, victim, rng.choice(DETAILS[kind])))

    def postpone(self, rng):
        """Some of the last accidents happen while the register is counted. A computer that is lost
        by then is not replaced."""
        last = [a for a in self.accidents if a.stage == self.accidents[-1].stage]
        if rng.random() < 0.3 and not {"loss", "disk"} & {a.kind for a in last}:
            self.accidents[-len(last):] = [a._replace(stage=REGISTER) for a in last]

    def victims(self, kind, details=None):
        return {a.victim for a in self.accidents if a.kind == kind and a.victim in TRUSTEES and
                (details is None or a.detail in details)}

    def fills_disk_of(self, name):
        return any((a.kind, a.victim) == ("disk", name) for a in self.accidents)

    def has_power_cut(self):
        return any((a.kind, a.victim) == ("restart", EVERYBODY) for a in self.accidents)

    def keyless(self):
        return self.victims("words") | self.victims("loss", ["with the red drive"])

    def is_survivable(self):
        """At most one node is missing at a time, and three trustees keep their words and a key.
        A node without a spare key stays missing."""
        gone, at = set(), collections.defaultdict(set)
        for a in self.accidents:
            if a.kind in NODE_ACCIDENTS and a.victim in TRUSTEES:
                at[a.stage] |= gone | {a.victim}
            if a.kind == "loss" and a.victim in self.keyless():
                gone.add(a.victim)
        return (not self.has_power_cut() and len(self.keyless()) <= 1 and
                all(len(nodes) <= 1 for nodes in at.values()))

    def losses(self):
        """The trustees who lose something for good."""
        return self.keyless() | self.victims("loss", ["for good", "until it is replaced"])

    def may_fail(self):
        """More than the promise: whatever passes, such as a power cut, must be survived too."""
        return not self.is_survivable() and len(self.losses()) > 1

    def may_lack_a_machine(self):
        """Only the organiser's key approves a kiosk, however many trustees keep theirs."""
        early = [ORDER[a.stage] < STAGES["the opening"] for a in self.accidents
                 if a.victim == ORGANISER and a.detail == "with the red drive"]
        return any(early) or early and any(
            a.victim == KIOSK and a.kind in ("loss", "words") for a in self.accidents)

    def __str__(self):
        extras = (", ranked" * self.is_ranked + ", paired" * self.pairs +
                  f", in vote {self.votes}" * (self.votes > 1) +
                  f", another kiosk at voter {self.further_machine}" * bool(self.further_machine))
        return f"seed {self.seed}{extras}: " + "; ".join(
            f"{a.kind} {a.detail}".strip() + f" ({a.victim.split()[0].replace('Town', 'kiosk')}) "
            f"at {a.stage}" for a in self.accidents) + "".join(
            f"; {word} (desk) at voter {turn}" for turn, word in self.errands.items())


class Laptop(Computer):
    """It has a clock of its own, and if it is to become full, a disk too."""

    def __init__(self, town, number, owner):
        self.town, self.wrong_s, self.is_asleep, self.is_full = town, 0, False, False
        self.away = None   # how it is lost, or "with its owner"
        self.clock = os.path.join(town.root, f"clock-{number}")
        write_file(self.clock, bytes(24))
        self.set_clock(0)
        self.is_mounted = town.draw.fills_disk_of(owner)   # the screen warns of such a disk
        if self.is_mounted:
            run("mount", "-t", "tmpfs", "-o", "size=1g", "tmpfs", town.folder(f"home-{number}"))
        super().__init__(town, number)
        town.laptops.append(self)

    def command(self, *words, term="dumb"):
        line = super().command(*words, term=term)
        at = line.index("LC_ALL=C")
        return [*line[:at], "TZ=UTC", f"LD_PRELOAD={BUILD}/tests/e2e/shifted.so",
                f"SHIFTED_CLOCK={self.clock}", *line[at:]]

    def set_clock(self, wrong_s):
        self.wrong_s = wrong_s
        with open(self.clock, "r+b") as mapped:
            mapped.write(struct.pack("qq", self.town.ahead_s, wrong_s))

    def set_disk(self, is_full):
        """While it is full, it has room for no more than its files."""
        for spare in range(0, 1 << 20, 4096):   # its programs may be writing
            disk = os.statvfs(self.home)
            size = max((disk.f_blocks - disk.f_bfree) * disk.f_frsize, 4096) + spare
            if subprocess.run(["mount", "-o", f"remount,size={size if is_full else '1g'}",
                               self.home], capture_output=True, check=False).returncode == 0:
                self.is_full = is_full
                return
        raise AssertionError("the disk's size cannot be changed")

    def set_asleep(self, is_asleep):
        """Signals the processes of this computer's own namespace, one by one."""
        self.set_cable("down" if is_asleep else "up")
        for path in self.processes():
            with contextlib.suppress(OSError), contextlib.ExitStack() as stack:
                stack.callback(os.close, process := os.open(path, os.O_RDONLY))
                signal.pidfd_send_signal(process, signal.SIGSTOP if is_asleep else signal.SIGCONT)
        self.is_asleep = is_asleep

    def switch_off(self):
        super().switch_off()
        self.is_asleep = False


class Hall(Town):
    def __init__(self, root, draw, uses_full_screen):
        self.uses_full_screen = uses_full_screen
        self.draw, self.ahead_s, self.laptops, self.began = draw, 0, [], time.monotonic()
        self.due, self.struck, self.replaced, self.leases = list(draw.accidents), [], [], 100
        self.diary = []
        super().__init__(root, voters=VOTERS)
        redefine(self, draw.is_ranked, format=9, hall={}, finish_minutes=30,
                 card_changes={"added": 1})
        self.team = Team(self)

    def person(self, name):
        kind = ScreenVolunteer if self.uses_full_screen and name not in KIOSKS else Volunteer
        self.people.append(kind(self, name, self.new_computer(name)))
        return self.people[-1]

    def new_computer(self, owner):
        return Laptop(self, len(self.laptops) + 1, owner)

    def note(self, text):
        self.diary.append(f"{time.monotonic() - self.began:6.1f} s  {text}")
        with open(os.path.join(self.root, "diary.txt"), "a", encoding="utf-8") as diary:
            print(self.diary[-1], file=diary)

    def now_s(self):
        """What a phone shows."""
        return int(time.time()) + self.ahead_s

    def let_time_pass(self, seconds):
        self.ahead_s += seconds
        for laptop in self.laptops:
            laptop.set_clock(laptop.wrong_s)

    # --- the accidents ---------------------------------------------------------------------------

    def progress(self):
        step = max(p.step for p in self.people)
        said = "".join(t.screen for t in self.trustees) if step in (1, 2) else ""
        further = self.team.further
        if not further.is_last():
            return 0
        if further.number > 1 and step == 0:
            return further.progress()
        if any(map(further.has_result, self.trustees)):
            return 9.5
        if step == 7 and any(t.has_closed for t in self.trustees):
            return 7.9
        if step == 7:
            is_ready = self.team.voter.is_locked or not self.draw.strikes_a_locked_ballot
            return 7 + (len(self.team.slips) + is_ready) / 20
        return step + 0.5 * ({1: "written the words down", 2: "You have signed"}.get(step, "\0")
                             in said)

    def is_calm(self):
        """Has everything been put right that can be? The organiser may stay away."""
        team = self.team
        missing = [p for p in self.people if not p.is_at_work() or p.computer.wrong_s or
                   p.computer.is_full]
        if not all(map(team.does_without, missing)) or not team.have_old_computers_retired():
            return False
        views = [t.view for t in self.trustees if t not in missing and t.step >= 3]
        margin = "stops if one more" if set(missing) & set(self.trustees) else "goes on even if"
        return not self.struck or (time.monotonic() - self.struck[-1][1] > 2 and
                                   all(margin in view or "this result" in view for view in views))

    def strike(self, accident, person):
        laptop, kind = person.computer, accident.kind
        if kind == "address":
            self.leases += 1
            laptop.address = f"10.77.{self.leases}.{laptop.number}"
            if laptop.init:
                laptop.set_address(laptop.address)
        elif kind == "sleep" and laptop.init:
            laptop.set_asleep(True)
            self.let_time_pass(20 * 60)
        elif kind == "restart" and laptop.init:
            person.lose_computer()
            laptop.switch_on()
        elif kind == "clock":
            laptop.set_clock(accident.detail)
        elif kind == "disk":
            laptop.set_disk(True)
        elif kind == "words":
            person.forget()
        elif kind in ("loss", "absence"):
            person.lose_computer()
            laptop.away = accident.detail or laptop.away or "with its owner"
            if accident.detail == "with the red drive":
                shutil.rmtree(person.red)
                os.mkdir(person.red)

    def let_accidents_happen(self):
        """Returns whether one is due, but has to wait."""
        if not self.due or ORDER[self.due[0].stage] > self.progress():
            return False
        group = [a for a in self.due if a.stage == self.due[0].stage]
        people = {p.name: [p] for p in self.people} | {EVERYBODY: self.people}
        if (self.struck and not self.is_calm()) or self.team.voter.is_casting:
            return True
        if any(a.kind == "words" and not people[a.victim][0].has_key() for a in group):
            return False
        for accident in group:
            self.note(f"ACCIDENT at {self.progress():.2f}: {accident}")
            self.due.remove(accident)
            self.struck.append((accident, time.monotonic()))
            for person in people[accident.victim]:
                self.strike(accident, person)
        return False

    def let_replaced_computers_return(self):
        for person in self.people:
            for laptop in person.earlier_computers:
                if laptop.away == "until it is replaced" and person.step >= 3 and person.view:
                    laptop.away = None
                    laptop.switch_on()
                    self.team.find(person, laptop)

    # --- the end ---------------------------------------------------------------------------------

    def hold(self):
        while not self.team.outcome:
            self.team.read()
            is_held = self.let_accidents_happen()
            self.let_replaced_computers_return()
            self.team.act(may_go_on=not is_held, may_close=self.is_calm())
            if time.monotonic() > min(self.team.progressed + PATIENCE_S,
                                      self.began + 10 * PATIENCE_S):
                raise AssertionError("the volunteers are stuck")
        if self.team.outcome == "result":
            self.check_count()
        else:
            self.check_loss()

    def check_count(self):
        """Uses the command on a trustee's screen, and the numbers on the voters' slips."""
        line = next(m[1] for t in self.trustees if t.is_at_work() and (m := re.search(
            r"kalpis (verify \S+ --fingerprint \w+)", f"{t.view} {t.status()}")))
        _, archive, _, fingerprint = line.split()
        kiosk_was_lost = any((a.kind, a.victim) == ("loss", KIOSK) for a, _ in self.struck)
        for vote, number, is_confirmed in self.team.slips:
            found = subprocess.run(
                [f"{PROGRAMS}/voter-observer", "find", number, "-a", archive, "-f", fingerprint],
                capture_output=True, text=True, check=False)
            if "fate=counted" in found.stdout.split():
                self.cast.append(vote)
            elif is_confirmed or not kiosk_was_lost:
                raise AssertionError(f"ballot {number} is not counted: {found.stdout}")
        expect(len(self.team.slips), VOTERS, "the voters who have voted")
        result = json.loads(subprocess.check_output([f"{PROGRAMS}/kalpis", *line.split(),
                                                     "--json"]))
        expect((result["verdict"], result["turnout"]["live"]), ("yes", len(self.cast)),
               "the verdict and the turnout")
        self.check_contests(*result["contests"])
        register, = result["hall"]["register"]
        if not self.team.lacks_quorum():
            expect((register["signatures"], register["surplus"], register["witnessed"]),
                   (VOTERS, 0, True), "the register's count")
        expect(result["late_voters"]["given"], self.team.desk.served.count("late"), "late members")

    def check_loss(self):
        if self.draw.may_lack_a_machine() and "No voting machine is ready" in self.team.outcome:
            return
        expect(self.draw.may_fail(), True, f"the right to say {self.team.outcome!r}")
        if "Several trustees' computers have been replaced" in self.team.outcome:
            return
        # One loss can be noticed, and its computer replaced, before the other.
        lost = [name for name in self.draw.losses() if re.search(
            rf"(computer of {name.split(',')[0]} does not answer|"
            rf"{name} \(trustee\): server waits for the others|"
            rf"{name.split(',')[0]} did not type the right secret words)", self.team.outcome)]
        expect(len(lost) > 1, True, f"whether the screen names the losses: {self.team.outcome}")

    def stop(self):
        """Keeps each mounted disk's files in a folder beside it."""
        super().stop()
        for laptop in self.laptops:
            laptop.switch_off()
            if laptop.is_mounted:
                run("cp", "-a", laptop.home, laptop.home + "-disk")
                run("umount", "-l", laptop.home)


def hold_election(seed, most_votes):
    """Runs in a network namespace of its own, and ends with a line about the outcome."""
    draw = Draw(seed, most_votes)
    # The screens do not prepare anybody for a power cut if the files are in memory.
    folder = tempfile.mkdtemp(prefix=f"kalpis-accidents-{seed}-",
                              dir=BUILD if draw.has_power_cut() else None)
    hall = Hall(folder, draw, os.environ.get("FULL_SCREEN", str(int(seed % 3 == 0))) == "1")
    try:
        hall.hold()
    except Exception:
        print(*hall.diary[-60:], hall.team.describe(), traceback.format_exc(),
              f"folder {folder} is kept", sep="\n")
        return 1
    finally:
        hall.stop()
    if not os.environ.get("KEEP"):
        shutil.rmtree(folder)
    print("a result" if hall.team.outcome == "result" else "a stated loss",
          f"after {len(hall.struck)} of {len(draw.accidents)} accidents",
          f"and {time.monotonic() - hall.began:.0f} s",
          *(f"(desk: {word})" for word in hall.team.desk.served),
          *["(full screen)"] * hall.uses_full_screen,
          *["(a further machine)"] * hall.team.newcomers.was_approved)
    return 0


def hold_elections(seeds, at_once, most_votes=3):
    """Records a case for each seed."""
    seeds, running = list(seeds), {}
    while seeds or running:
        while seeds and len(running) < at_once:
            log = tempfile.NamedTemporaryFile()
            child = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", "unshare", "-n", "-m",
                                      sys.executable, __file__, str(seeds[0]), str(most_votes)],
                                     stdout=log, stderr=log)
            running[child.pid] = Draw(seeds.pop(0), most_votes), log, child
        pid, status = os.wait()
        draw, log, _ = running.pop(pid)
        said = read(log.name).decode().strip()
        kind = "survivable" if draw.is_survivable() else "not survivable"
        if status == 0:
            report(f"{draw}: {kind}, {said}")
        else:
            report(f"{draw}: {kind}", f"{said}\nTo repeat it: SEED={draw.seed} KEEP=1 "
                                      "tests/join/full_join_accidents 0")


if __name__ == "__main__":
    sys.exit(hold_election(*map(int, sys.argv[1:])))
