"""
volunteer.py: the people of accidents.py. They read their screens, tell each other what they read,
and do what it says. They look at a computer only when a screen names it. Apart from that, they know
their own papers, and that the polls are to close after the last voter.
"""
import calendar
import re
import time

from testlib.polls.editor import editor_reply
from testlib.polls.joined_election import (CODE, KIOSK, KIOSKS, PATIENCE_S, PROMPT,
                                           WHOLE_VIEW_ENDS, Person)
from testlib.terminal import ESCAPES, Terminal
from further_votes import FurtherVotes
from newcomers import Newcomers

VIEW, FIRST_VIEW = "This screen updates by itself", "Changes appear by themselves"
AGAIN_S = 15   # before the same advice is followed again
WRONG_WORDS = "turbine uphill soccer hockey gain"


def flat(text):
    return " ".join(text.split())


class Volunteer(Person):
    """`view` is the live view on one line, after the end of the dialogue that preceded it."""

    def __init__(self, town, name, computer):
        super().__init__(town, name, computer)
        self.short = name if name == KIOSK else name.split(",")[0]
        self.earlier_computers, self.invited, self.forgotten = [], "", None
        self.text, self.view, self.step, self.typed_at, self.has_ended = "", "", 0, 0, True
        self.has_closed = self.has_closed_before = self.is_locked_out = False
        self.since, self.command, self.told, self.spare_line = 0, (), "", None

    @property
    def screen(self):
        return self.text

    def start(self, *words):
        """Opens a new window, in place of any other."""
        self.close_window()
        self.town.note(f"{self.short} runs: kalpis {' '.join(words[:2])}")
        self.earlier, self.text, self.typed_at = self.earlier + self.text, "", 0
        self.terminal = self.open_terminal(words)
        self.has_ended, self.command, self.since = False, words, time.monotonic()

    def open_terminal(self, words):
        return Terminal(self.computer.command(*words))

    def close_window(self):
        if self.terminal:
            self.terminal.hang_up()
            self.terminal.close()
        self.terminal, self.view, self.has_ended = None, "", True

    def lose_computer(self):
        self.computer.switch_off()
        self.close_window()

    def forget(self):
        self.forgotten = self.words

    def has_key(self):
        return "written the words down" in self.earlier + self.text

    def is_at_work(self):
        return not self.has_ended and not self.computer.is_asleep

    def read(self):
        if not self.is_at_work():
            return
        while more := self.terminal.receive(0):
            pass
        self.has_ended = more == b""
        if not self.terminal.raw.endswith(b"\n") and not self.terminal.raw[-1:].isascii():
            return   # in the middle of a letter
        if not self.terminal.raw:
            return
        self.take_in(ESCAPES.sub("", self.terminal.raw.decode(errors="replace")))
        self.terminal.raw = b""
        self.view = ""
        kiosk_began = max(self.text.rfind("Passphrase:"), self.text.rfind("Getting ready."))
        view_began = max(self.text.rfind(part) for part in (VIEW, FIRST_VIEW, " of 9: "))
        if not self.text.endswith("\n> ") or view_began <= kiosk_began:
            return
        if self.text.endswith(WHOLE_VIEW_ENDS):
            before, _, whole = self.text[:self.text.rfind(VIEW)].rpartition("> ")
            self.view = flat(before.rpartition("> ")[2] + whole)
        else:
            self.terminal.type("")   # line mode has printed only what changed

    def take_in(self, text):
        self.text += text
        self.since, new = time.monotonic(), self.text[self.typed_at:]
        if shown := re.findall(r"^        ([^\W\d_]+(?: [^\W\d_]+){4})$", new, re.M):
            self.words, self.is_locked_out = shown[-1], False
        if steps := re.findall(r"Step (\d) of 9", new[-4000:]):
            self.step = int(steps[-1])
        self.has_closed |= "You have agreed" in new and self.prompts[-2:-1] == ["close"]
        if told := re.search(r"(?:If your secret words are lost.*)?STOP +These are not your secret "
                             r"words.*?\n\n", new, re.S):
            self.is_locked_out, self.told = True, flat(told[0])
        if self.text[-500:].count("passphrase is wrong") > 1:
            self.is_locked_out = True
            self.told = flat(self.text.rpartition("This voting machine is set up")[2])

    def new_text(self):
        return self.text[self.typed_at:]

    def enter(self, line):
        self.typed_at, self.view = len(self.text), ""
        self.prompts.append(line)
        self.terminal.type(line)

    def code(self):
        found = CODE.findall(self.text[-6000:])
        return " ".join(found[-1]).split() if found and self.is_at_work() else None


class Voter:
    """The queue at the kiosk. `slips` has (vote, ballot's number, whether it was confirmed)."""

    def __init__(self, town, slips):
        self.town, self.slips, self.is_locked, self.is_casting = town, slips, False, False
        self.number = None

    def act(self, may_go_on):
        kiosk = self.town.kiosk
        if not kiosk.is_at_work() or kiosk.view:
            self.is_locked = self.is_casting = False
            return
        said, turn = flat(kiosk.new_text()), len(self.slips)
        if self.is_casting and (end := re.search("You have voted|waiting to be sent", said)):
            self.slips.append((self.town.votes[turn], self.number, end[0] == "You have voted"))
            self.town.team.has_progressed(f"voter {turn + 1}: {end[0]}")
            self.is_casting = False
            return
        self.is_casting &= "You have not voted" not in said
        is_waiting = self.town.cards and turn < len(self.town.votes) and may_go_on
        is_waiting = is_waiting and not self.town.team.desk.word()
        is_waiting = is_waiting and not self.town.team.newcomers.holds_up_the_queue()
        mayor, ranking = self.town.votes[turn % len(self.town.votes)]
        replies = {
            "code from your voting card": self.town.cards[turn] if is_waiting else None,
            "If yes, type yes": "yes", "Question 1 of|Mayor. Choose 1": mayor,
            "Question 2 of": ranking, "(Added|You chose) [^>]*type next": "next",
            "type lock": "lock", "type cast": "cast" if may_go_on else None, "type done": "done",
            "To continue voting, type yes": "yes", "type mine": "mine",
            "Press any key|Please wait. Do not press a key": None}
        found = [(m.end(), reply) for pattern, reply in replies.items()
                 for m in re.finditer(pattern, said)]
        if not found or not said.endswith(">"):
            return
        reply = max(found, key=lambda pair: pair[0])[1]
        if reply == "cast" and not self.is_locked:   # an accident may happen now
            self.number = re.findall(r"is ((?:\w{4}-){3}\w{4})", flat(kiosk.text[-3000:]))[-1]
            self.is_locked = True
        elif reply is not None:
            self.is_locked, self.is_casting = False, reply == "cast"
            kiosk.enter(reply)


class Desk:
    """Sees to the voters of the draw's errands, who wait until they have a reserve card."""
    ON_RECORD = {"lost": "Replacements on record", "late": "Late members on record"}

    def __init__(self, town, team):
        self.town, self.team = town, team
        self.errands, self.served, self.reserve = dict(town.draw.errands), [], None

    def word(self):
        return self.errands.get(len(self.team.slips), "") if self.team.further.is_last() else ""

    def act(self, may_go_on):
        anna, turn, word = self.town.organiser, len(self.team.slips), self.word()
        if not word or not may_go_on or max(p.step for p in self.town.people) < 7:
            return
        if told := re.findall(r"hand out reserve card (\d+)", flat(anna.earlier + anna.text)):
            self.reserve = int(told[-1])
        if anna.computer.away == "with its owner":
            self.team.call_back(anna)
        elif anna.is_at_work() and self.ON_RECORD[word] in anna.view:
            self.team.has_progressed(f"{word}: voter {turn + 1} gets reserve card {self.reserve}")
            self.town.cards[turn] = self.town.cards[len(self.town.votes) + self.reserve - 1]
            self.served.append(self.errands.pop(turn))
        elif self.team.does_without(anna) or anna.is_locked_out:
            self.team.has_progressed(f"{word}: nobody can help, but voter {turn + 1} finds a card")
            del self.errands[turn]
        elif "Step 7" in anna.view and "not on record yet" not in anna.view:
            self.team.command(anna, "more")


class Team:
    """`outcome` is "result", or the screen which says that there will be none."""

    def __init__(self, town):
        self.town, self.slips, self.outcome, self.finders = town, [], None, []
        self.voter, self.progressed = Voter(town, self.slips), time.monotonic()
        self.done, self.seen_since, self.furthest, self.invitee = {}, {}, 0, None
        self.poster, self.views, self.retiring = None, set(), []
        self.answers, self.desk = dict(town.organiser.answers), Desk(town, self)
        self.newcomers, self.further = Newcomers(town, self), FurtherVotes(town, self)
        self.begin()

    def begin(self, *options):
        """The organiser always names her own ballot file and her red drive."""
        anna = self.town.organiser
        self.answers["Next trustee"] = [*(t.name for t in self.town.trustees[1:]), ""]
        for person in self.town.people:
            person.step = self.furthest = 0
        anna.start("new", "--spare", anna.red, "--definition", self.town.definition, *options)

    def has_progressed(self, what):
        self.town.note(what)
        self.progressed = time.monotonic()

    def is_time_to(self, *what):
        if time.monotonic() < self.done.get(what, 0):
            return False
        self.done[what] = time.monotonic() + AGAIN_S
        return True

    def has_lasted(self, seconds, *what):
        """For something that is noticed on each look."""
        now = time.monotonic()
        first, last = self.seen_since.get(what, (now, now))
        self.seen_since[what] = (first := first if now - last < 5 else now), now
        return now - first >= seconds

    def command(self, person, word):
        if (person.is_at_work() and person.view and time.monotonic() - person.since > 0.2 and
                self.is_time_to(person, word)):
            self.town.note(f"{person.short} types {word}")
            person.enter(word)
            return True
        return False

    def named(self, pattern, text):
        """The people for whom the text has this pattern, with NAME for the name."""
        return [p for p in self.town.people if re.search(pattern.replace("NAME", p.short), text)]

    def is_gone(self, person):
        return person.computer.away not in (None, "with its owner")

    def has_spare(self, person):
        return person.computer.away != "with the red drive" and person.words != person.forgotten

    def does_without(self, person):
        """Has it turned out that nothing can be done, or that nothing needs to be?"""
        if person.computer.away == "with its owner":
            return True
        return self.is_gone(person) and (person, "given up") in self.done

    # --- dialogues -------------------------------------------------------------------------------

    def compare(self, person):
        if person.name in KIOSKS:
            helpers = [t for t in self.town.trustees if t.is_at_work() and t.view]
            if any(t.code() == person.code() for t in helpers):
                return "same"
            if helpers:
                self.command(helpers[-1], "code")
        elif all(t.code() == person.code() for t in self.town.trustees):
            return "same"
        return "" if self.has_lasted(AGAIN_S, person, "compares") else None

    def poster_word(self, person):
        asked = re.findall(r"[A-Z_]+(?:  [A-Z_]+){5}", person.text)[-1].split()
        return self.poster and self.poster[asked.index("______")]

    def confirm_running(self, person):
        needed = int(re.findall(r"at least (\d+), type", flat(person.text))[-1])
        counts = [p.view.count("trustee): is running") for p in self.town.people if p.is_at_work()]
        return "running" if max(counts) >= needed else None

    def reply(self, person, question):
        """None leaves the prompt waiting."""
        recent = person.text[-3000:]
        words = WRONG_WORDS if person.words == person.forgotten else person.words
        replies = {
            "Secret words": words, "Passphrase:": words, "type same": lambda: self.compare(person),
            "word from the poster": lambda: self.poster_word(person),
            "type running": lambda: self.confirm_running(person),
            "type never": "yes" if person.has_closed_before else "never",
            "How many members signed": str(len(self.slips)), "type skip": "skip",
            "type agree": "agree", "has lost a card": self.desk.word,
            "who lost the card": f"M-{len(self.slips):03}", "If nothing has happened": "",
            "type without": "without", "If they can all come": "", "If you agree to that": "yes",
            "To look at the new ballot": "new", "type replace": "replace",
            "Paste the invitation": person.spare_line,   # after an interrupted replacement
            "Which one do you need now": lambda: re.findall(r"^ *(\d+)  ", recent, re.M)[-1],
            "Who needs a new invitation":
                lambda: re.findall(rf"(\d+)  {self.invitee.short}", recent)[-1],
            **{part: text for part, text in self.answers.items()
               if part not in ("Secret words", "Passphrase:", "type same")},
            **self.newcomers.replies(person, question)}
        for part, text in replies.items():
            if part in question:
                return text() if callable(text) else text.pop(0) if isinstance(text, list) else text
        raise AssertionError(f"{person.name} cannot answer {question!r}")

    def answer(self, person):
        prompt = not person.view and PROMPT.search(person.new_text()[-1000:])
        if prompt and (text := editor_reply(flat(prompt[1]), person.text, self.answers,
                                            lambda asked: self.reply(person, asked))) is not None:
            person.enter(text)

    # --- advice about a computer -----------------------------------------------------------------

    def call_back(self, person):
        self.has_progressed(f"{person.short} comes back with the computer")
        person.computer.away = None
        person.computer.switch_on()
        person.join()

    def look_at(self, person, view):
        """The view says that this person's computer does not answer."""
        laptop, name = person.computer, person.short
        if laptop.away == "with its owner":
            if re.search(f"STOP The computer of {name}", view):
                self.call_back(person)
        elif laptop.away:
            self.replace(person, view)
        elif laptop.is_asleep:
            self.has_progressed(f"{name} wakes the computer")
            laptop.set_asleep(False)
        elif "type stop" in person.told:
            pass   # the computer was stopped on purpose
        elif not person.terminal and "type: kalpis join" in view:
            self.has_progressed(f"{name} finds that the computer has restarted")
            person.join()
        elif self.has_lasted(PATIENCE_S / 2, person, "silent"):
            raise AssertionError(f"a false obstacle, because the computer of {name} runs: {view}")

    def take_another_computer(self, person):
        self.has_progressed(f"{person.short} takes another computer")
        person.earlier_computers.append(person.computer)
        person.computer, person.step = self.town.new_computer(person.name), 0
        person.has_closed_before |= person.has_closed

    def invite_again(self, person):
        anna = self.town.organiser
        if anna.computer.away == "with its owner":
            self.call_back(anna)
        is_invited = re.search(rf"Invitation for [^:]*{person.short}", anna.view)
        if not is_invited and self.command(anna, "invite"):
            self.invitee = person

    def replace(self, person, view):
        line = re.search(r"kalpis join (\S+/spare)", view)
        if person is self.town.kiosk:
            if re.search(r"If a voting machine is lost[^.]*\.[^.]*organiser types: invite", view):
                self.invite_again(person)
        elif "organiser starts again on another one" in view and person is self.town.organiser:
            self.take_another_computer(person)
            self.begin()
        elif "its owner needs a new invitation" in view:
            self.invite_again(person)
        elif line and self.has_spare(person):
            self.take_another_computer(person)
            person.spare_line = line[1]
            person.join(line[1])
        elif person.computer.away == "until it is needed" and (line or "are back" in view):
            self.call_back(person)
        elif line and (person, "given up") not in self.done:
            self.has_progressed(f"{person.short} cannot use a spare key")
            self.done[person, "given up"] = 0

    def follow_repairs(self, reader, view):
        own = [reader] if re.search("disk is (not )?full|No space left", view) else []
        for person in self.named("NAME: the disk is nearly full", view) + own:
            if person.computer.is_full:
                self.has_progressed(f"{person.short} deletes other files")
                person.computer.set_disk(False)
        for person in self.named("NAME: this clock differs", view):
            if person.computer.wrong_s:
                self.has_progressed(f"{person.short} corrects the clock")
                person.computer.set_clock(0)
        for person in self.named('(computer of NAME|machine "NAME") does not answer', view):
            self.look_at(person, view)
        for person in self.named("NAME has closed the window", view):
            if person.has_ended and self.is_time_to(person, "join"):
                person.join()
        if "reaches none of the others" in view and self.has_lasted(AGAIN_S, reader, "alone"):
            for person in self.town.people:
                if person is not reader and not person.is_at_work():
                    self.look_at(person, view + " type: kalpis join")

    def follow_last_words(self, person):
        """The program has ended, or the computer has restarted."""
        if person.terminal:
            said = flat(person.text[-1500:].rpartition("> ")[2])
            self.follow_repairs(person, said)
            if re.search("type (stop|quit), and", person.told):
                self.follow_lost_words(person)
            elif (re.search("kalpis join|same command|try again|disk is not full", said, re.I) and
                  time.monotonic() - person.since > 3 and self.is_time_to(person, "join")):
                if "type: kalpis join" in said or person.step:
                    person.join()
                else:
                    person.start(*person.command)
        elif (not any(p.is_at_work() for p in self.town.people) and person.computer.init and
              re.search("after a restart,? type: kalpis join", flat(person.text))):
            self.has_progressed(f"{person.short} remembers what to type after a restart")
            for trustee in self.town.trustees:
                if trustee.computer.init:
                    trustee.join()

    def find(self, owner, laptop):
        """Somebody finds a computer that has been replaced, and starts it as after any restart."""
        self.town.note(f"the old computer of {owner.short} returns")
        self.finders.append(type(owner)(self.town, owner.name, laptop))
        self.finders[-1].join()
        if "has taken the place of the lost one" in flat(owner.text):
            self.retiring.append(self.finders[-1])

    def have_old_computers_retired(self):
        return all(f.has_ended and "has been replaced" in flat(f.text) for f in self.retiring)

    # --- advice about the election ---------------------------------------------------------------

    def send_invitations(self, view):
        for person in self.town.people:
            line = re.search(rf"Invitation for [^:]*{person.short}[^:]*: kalpis join (\S+)", view)
            if not line or line[1][-22:-6] == person.invited and person.is_at_work():
                continue
            if self.is_gone(person):
                self.take_another_computer(person)
            if person.computer.is_asleep:
                person.computer.set_asleep(False)
            if self.is_time_to(person, line[1]):
                person.invited, person.step, person.told = line[1][-22:-6], 0, ""
                person.join(line[1])

    def follow_lost_words(self, person):
        """Takes the next step of what this person was told."""
        if person.is_at_work():
            if word := re.search("type (stop|quit), and", person.told):
                self.command(person, word[1])
            elif person is self.town.kiosk and "organiser types: invite" in person.told:
                self.invite_again(person)
        elif "kalpis new --again" in person.told:
            person.told = ""
            self.begin("--again")
        elif "organiser types: invite" in person.told:
            self.invite_again(person)

    def wait_until(self, text):
        now_s = self.town.now_s()
        date = text if "-" in text else time.strftime("%Y-%m-%d ", time.gmtime(now_s)) + text
        if (wait_s := calendar.timegm(time.strptime(date, "%Y-%m-%d %H:%M")) - now_s) > 0:
            self.has_progressed(f"everybody waits until {text}")
            self.town.let_time_pass(wait_s + 1)

    def is_beyond_help(self, person):
        return self.does_without(person) or person.is_locked_out or person.has_closed_before

    def next_word(self, person, may_close):
        view, kiosk = person.view, self.town.kiosk
        absent = self.named("The next step belongs to NAME, who cannot", view)
        if "To read the request, type: more" in view:
            return "more"
        if absent and all(map(self.is_beyond_help, absent)) and person in self.town.trustees:
            if when := re.search(r"must wait until ([-\d :]+) UTC", view):
                self.wait_until(when[1])
            elif person not in absent:
                return "more"
        if word := re.search(r"(?:ready|to open|the count|can begin), type: (go|open|count)", view):
            return word[1]
        if "type: register" in view:
            return "register"
        if "type: close" in view and len(self.slips) == len(self.town.votes):
            return "close" if may_close or any(t.has_closed for t in self.town.trustees) else None
        # Whoever finds an old computer lacks its secret words, and cannot start it.
        was_replaced = "This means its old computer" in view
        if "has not reported its last votes" in view and (self.is_gone(kiosk) or was_replaced):
            if "If it cannot be brought back, the trustees can type count" in view:
                return "count" if person in self.town.trustees else None
            if when := re.search(r"cannot begin without it before ([-\d :]+) UTC", view):
                self.wait_until(when[1])
        return None

    def fetch_organiser(self):
        anna = self.town.organiser
        if anna.computer.away == "with its owner":
            self.call_back(anna)
        elif not anna.computer.away and self.is_time_to(anna, "state the register"):
            self.look_at(anna, "type: kalpis join")

    def lacks_quorum(self):
        return sum(self.is_gone(t) for t in self.town.trustees) > 1

    def is_register_counted(self, present):
        """By a trustee, and by the organiser if she can."""
        anna = self.town.organiser
        is_needed = not (self.is_gone(anna) or anna.is_locked_out)
        return self.lacks_quorum() or all(
            "a trustee, vouches" in t.view and (f"{anna.name}, stated" in t.view or not is_needed)
            for t in present)

    def follow_view(self, person, may_go_on, may_close):
        view, anna = person.view, self.town.organiser
        if view not in self.views:
            self.views.add(view)
            self.progressed = time.monotonic()
        self.follow_repairs(person, view)
        if poster := re.search("On the poster:((?: [A-Z]+){6})", view):
            self.poster = poster[1].split()
        if person is anna:
            (self.newcomers.pair if self.newcomers.pairs else self.send_invitations)(view)
        if person.is_locked_out:
            self.follow_lost_words(person)
        if (anna.computer.away == "with its owner" and re.search(
                f"We are waiting for [^.]*{anna.short}|on the organiser's screen|"
                "files from the organiser's computer", view)):
            self.call_back(anna)
        if "The organiser has not stated the register's count" in view and not anna.is_at_work():
            self.fetch_organiser()
        if when := re.search(r"The count cannot begin before ([-\d :]+) UTC", view):
            self.wait_until(when[1])
        verdicts = view if self.does_without(anna) else re.sub(
            r"spare key is lost too, the election must be held again", "", view)
        if "must be held again" in verdicts and self.has_lasted(2 * AGAIN_S, person, view):
            self.outcome = view
        word = may_go_on and not person.is_locked_out and self.next_word(person, may_close)
        others_are_busy = any(t.is_at_work() and not t.view for t in self.town.trustees)
        if word and (word == "go" or not others_are_busy):
            self.command(person, word)

    # --- the day ---------------------------------------------------------------------------------

    def read(self):
        time.sleep(0.1)
        for person in [*self.town.people, *self.finders]:
            person.read()
        if (step := max(p.step for p in self.town.people)) > self.furthest:
            self.furthest = step
            self.has_progressed(f"step {step}")

    def act(self, may_go_on, may_close):
        for person in self.town.people:
            if person.is_at_work():
                self.answer(person)
            elif person.has_ended and not person.computer.away:
                self.follow_last_words(person)
            if person.is_at_work() and person.view:
                self.follow_view(person, may_go_on, may_close)
        kiosk = self.town.kiosk
        if kiosk.is_at_work() and "Poll worker: restart it" in flat(kiosk.new_text()[-300:]):
            self.town.note("a poll worker restarts the kiosk")
            kiosk.lose_computer()
            kiosk.computer.switch_on()
        self.desk.act(may_go_on)
        self.newcomers.act(may_go_on)
        self.further.act()
        self.voter.act(may_go_on)
        present = [t for t in self.town.trustees if t.is_at_work()]
        if (present and all(map(self.further.has_result, present)) and
                self.have_old_computers_retired() and self.is_register_counted(present)):
            if self.further.is_last():
                self.outcome = "result"
            else:
                self.further.begin()

    def describe(self):
        return "\n".join(
            f"--- {p.name}{'' if p.is_at_work() else ' (not running)'}\n" +
            (p.view or p.text[-700:]) for p in [*self.town.people, *self.finders]
            if p.terminal)
