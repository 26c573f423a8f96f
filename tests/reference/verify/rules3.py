"""
The chain's rules in format 3 (protocol.md §6, §7), in addition to the common ones in rules.py. A
"closing" is a kiosk's close-of-poll report.
"""
from collections import Counter, namedtuple

from . import group, limits
from .behind import Reports2
from .errors import require
from .groups import Groups
from .hashing import h, u8, u16, u32, u64
from .mixing import Mixing
from .reports import read_flag, read_text
from .rounds import Rounds
from .rules import (ADVANCE, BALLOT, CANCEL, CARD_CHANGE, CLOSE, CLOSING, COMMIT, COMPLAIN, DEAL,
                    DECISION, DEVICE, END, EXTEND, MIX, MIXERS, NONE, NOTICE, OPEN, P_CLOSED,
                    P_COMPLAIN, P_ENROLMENT, P_OPEN, REPORT, RESULT, ROLL, ROLL_CHANGE, SHARE, TEST,
                    State, Voter, bits)

P_CANCELLED = 11
CORRECTION, WITHDRAWAL, CALLED_OFF, NAMED = 1, 2, 3, 4   # kinds of notices
ALL = 65_535                                   # stands for all options, or all contests

Change = namedtuple("Change", "place old new reason")   # of a card; place: its roll index
Closing = namedtuple("Closing", "cast tested voided waiting is_approved")
Announcement = namedtuple("Announcement", "kind contest option texts")  # a notice or a decision


class State3(State):
    PHASES = {COMMIT: (1,), DEAL: (2,), COMPLAIN: (3, 5), ADVANCE: (1, 2, 3), ROLL: (5,),
              ROLL_CHANGE: (5,), DEVICE: (5, 6), OPEN: (5,), CARD_CHANGE: (6,), EXTEND: (6,),
              BALLOT: (6, 7), CLOSE: (6,), TEST: (7,), END: (7,), CLOSING: (7, 8), SHARE: (8,),
              RESULT: (8,), NOTICE: range(1, 8), CANCEL: range(1, 8), DECISION: (9, 11),
              REPORT: range(1, 12), MIXERS: (8,), MIX: (8,)}
    PHASE_CHANGES = (ADVANCE, OPEN, CLOSE, END, CANCEL, RESULT)
    ALONE = (*PHASE_CHANGES, CARD_CHANGE, MIXERS)   # may not share a block
    CEREMONY, REPORTS = Rounds, Reports2
    NOTICES = (CORRECTION, WITHDRAWAL, CALLED_OFF, NAMED)
    KEYLESS = (COMPLAIN, ROLL, ROLL_CHANGE, DEVICE, NOTICE, CANCEL, REPORT, DECISION)

    def __init__(self, manifest, genesis):
        super().__init__(manifest, genesis)
        self.anchor_before = NONE              # the anchor at the start of this block
        self.close_time, self.closes = 0, manifest.closes
        self.ever = set()                      # all keys that were on the roll
        self.corrections, self.struck, self.added = 0, [], []   # roll corrections and their voters
        self.changed_cards = []                # (index on the roll, reason)
        self.trackers, self.late = set(), 0    # ballots' trackers; number of late ballots
        self.listed = {}                       # tracker: height of the closing that has it
        self.room = []  # (height, time, open to all) of blocks that allowed ballots
        self.notices, self.decisions = [], []
        self.successor = self.mixing = None
        self.running = dict.fromkeys((CARD_CHANGE, DEVICE, CLOSING, NOTICE, REPORT, MIX), NONE)

    # ------------------------------------------------------------ blocks and state

    def begin_block(self, block):
        super().begin_block(block)
        if block.height:
            self.anchor_before = self.anchor.id

    def end_block(self):
        super().end_block()
        if self.phase == P_ENROLMENT and self.ceremony.has_complaints():
            self._next_step(())                # 6.9
        if self.mixing:
            self.mixing.end_block()
        if self.has_room():
            self.room.append((self.block.height, self.block.time, self.is_in_time()))

    def has_room(self):
        """Could this block have included a promised ballot (formats-evidence.md 2.5)?"""
        return self.phase in (P_OPEN, P_CLOSED) and not self.is_full

    def _next_step(self, silent):
        """7.12: the state records who has complained or confirmed, until the polls open."""
        self.phase, self.step_time = self.ceremony.next_step(self.phase, silent), self.block.time
        if self.phase != P_ENROLMENT:
            self.acted = set()
        self.y = self.ceremony.y if self.phase == P_ENROLMENT else b""

    # protocol.md 7.13
    def is_in_time(self):
        """7.13: may a ballot still be accepted?"""
        if not self.closes and self.phase == P_OPEN:
            return True
        return self.block.time < (self.closes or self.close_time) + self.m.finish_minutes

    def has_steps(self):
        """Does the state hash include the ceremony's current step (7.12)?"""
        return self.phase <= P_COMPLAIN or self.phase == P_ENROLMENT

    # protocol.md 7.12
    def rest(self):
        """7.12: this format's fields of the state hash."""
        c, run = self.ceremony, self.running
        steps = u8(0), u32(0), NONE, NONE
        if self.has_steps():
            # began, stepped: the transcript hashes at the start of the round and of the step
            steps = u8(c.round), u32(bits(c.members)), c.began, c.stepped
        step_time = self.step_time if self.has_steps() and self.step_time else 0
        mixed = ()
        if self.m.has_mixed:
            mixed = *(self.mixing.figures() if self.mixing else (u8(0), u32(0), u8(0))), run[MIX]
        return (h("rest", self.anchor_before, *steps, self.y, u64(step_time), u64(self.close_time),
                  u32(self.closes), self.roll_root or NONE,
                  *map(u32, (self.corrections, len(self.struck), len(self.added))),
                  run[CARD_CHANGE], run[DEVICE], run[CLOSING], u32(self.late), run[NOTICE],
                  run[REPORT], *mixed),)

    # ------------------------------------------------------------ one transaction

    def apply(self, tx):
        super().apply(tx)
        run = NOTICE if tx.kind == DECISION else tx.kind
        if run in self.running:
            self.running[run] = h("run", self.running[run], tx.id)

    def handler(self, kind):
        return {ROLL_CHANGE: self._roll_change, CARD_CHANGE: self._card_change,
                EXTEND: self._extend, NOTICE: self._notice, CANCEL: self._cancel,
                DECISION: self._decision, MIXERS: self._mixers,
                MIX: self._mix}.get(kind) or super().handler(kind)

    def y_in(self, kind):
        """5.1: the election key Y, as far as this transaction's signature covers it."""
        return b"" if kind in self.KEYLESS else self.y

    def context(self, kind):
        """5.1: the context that a signature on this kind of transaction covers."""
        return self.ceremony.stepped if kind in (COMMIT, DEAL, COMPLAIN, ADVANCE) else \
            super().context(kind)

    def _sign_result(self, r):
        """8.6: the result is unsigned in this format."""

    # protocol.md 5.5
    def _official(self, r, kind, role, body):
        """7.4: checks the signature of an official or their deputy."""
        deputy = read_flag(r)
        require(not deputy or role in self.m.deputies, f"there is no deputy of the {role}")
        card = self.m.deputies[role] if deputy else getattr(self.m, role)
        self._signed(card.signing_key, r.raw(64), kind, body)

    def _by_both(self, r, kind):
        body = r.data[:r.at]
        self._official(r, kind, "registrar", body)
        self._official(r, kind, "officer", body)

    def _by_officer_and_trustees(self, r, kind):
        body = r.data[:r.at]
        self._official(r, kind, "officer", body)
        require(len(self._signers(r, kind, body)) >= self.m.t, "too few trustees signed")

    # protocol.md 6.2
    def _advance(self, r):
        """6.3: the complaint step needs a complaint, or the lists of t trustees, to end."""
        require(self.phase != P_COMPLAIN or self.ceremony.has_complaints() or
                len(self.acted) >= self.m.t, "too few trustees have sent their lists")
        super()._advance(r)

    # ------------------------------------------------------------ the roll

    def _complete_roll(self, data):
        super()._complete_roll(data)
        self.ever |= set(self.voters)

    def _roll_change(self, r):
        """5.5, 7.4: removes and adds entries of a complete roll."""
        root = r.hash()
        struck, added = r.opaque(4, limits.TX_BYTES), r.opaque(4, limits.TX_BYTES)
        new = r.hash(), r.u32(), r.u64()
        self._by_both(r, ROLL_CHANGE)
        require(self.roll_root is not None, "the roll is not complete")
        require(root == self.roll_root, "another roll is corrected")
        require(len(struck) % 32 == 0 and len(struck) // 32 <= limits.ROLL_CHUNK,
                "the list of removed keys has an invalid length")
        keys = [struck[i:i + 32] for i in range(0, len(struck), 32)]
        entries = self._split(added)
        require(len(added) % 38 == 0 and len(entries) <= limits.ROLL_CHUNK,
                "the list of added entries has an invalid length")
        require(keys or entries, "nothing is changed")
        require(all(a < b for a, b in zip(keys, keys[1:])), "the removed keys are not sorted")
        require(all(k in self.voters for k in keys), "somebody is struck who is not on the roll")
        self._check_entries(added)
        require(not self.ever.intersection(e[:32] for e in entries),
                "a key is added that was on the roll before")
        self.corrections += 1
        self.struck += [self.voters[k] for k in keys]
        left = [v.credential + u32(v.weight) + u16(v.style) for v in self.voters.values()
                if v.credential not in keys]
        require(1 <= len(left) + len(entries) <= limits.VOTERS, "the roll is empty or too long")
        self._complete_roll(b"".join(sorted(left + entries)))
        require(new == (self.roll_root, len(self.voters), self.weight_sum),
                "the new roll is not the one that is named")
        self.added += [self.voters[e[:32]] for e in entries]

    def _card_change(self, r):
        changes = self._read_changes(r)
        self._by_both(r, CARD_CHANGE)
        for change in changes:
            self._change_card(*change)

    def _read_changes(self, r):
        return [Change(r.u32(), r.opaque(2, 256), r.opaque(2, 256), r.u8())]

    def _change_card(self, place, old, new, reason):
        """7.6: replaces the unused credential at the roll index `place`."""
        voter = self.voters.get(old)
        require(voter is not None and voter.index == place, "the place has another key")
        require(not group.is_identity(group.decode(new)), "a credential is the identity")
        require(new not in self.ever, "the new key was on the roll before")
        require(self.fingerprint(new) not in self.fingerprints, "two voters share a fingerprint")
        require(place not in self.ballots_of, "the place has had a ballot")
        self._check_reason(reason, old)
        require(sum(r == reason for _, r in self.changed_cards) < self.m.card_changes[reason - 1],
                "too many cards were changed for this reason")
        del self.voters[old]
        self.voters[new] = Voter(place, new, voter.weight, voter.style)
        self.ever.add(new)
        self.fingerprints.add(self.fingerprint(new))
        if old not in self.opened:
            self.fingerprints.remove(self.fingerprint(old))
        self.changed_cards.append((place, reason))

    def _check_reason(self, reason, old):
        require(1 <= reason <= 3, "a card is changed for an unknown reason")

    # --- voting and counting --------------------------------------------------------------------

    def _open(self, r):
        super()._open(r)
        require(self.block.time >= self.m.opens, "the polls open too early")
        self.opened, self.acted = set(self.voters), set()
        self.fingerprints = set(map(self.fingerprint, self.voters))   # at `open`, or current

    def _close(self, r):
        super()._close(r)
        require(self.block.time >= self.closes, "the polls close too early")
        self.close_time = self.block.time

    def _extend(self, r):
        """7.13: moves the closing time later."""
        anchor, closes = r.hash(), r.u32()
        self._cosigned(r, EXTEND)
        self._anchored(anchor)
        require(self.closes, "there is no closing time to extend")
        require(closes > self.closes, "the new closing time is not later")
        self.closes = closes

    def _ballot(self, b):
        """7.13: a late ballot is accepted only if a close-of-poll report lists it."""
        require(self.is_in_time() or b.tracker in self.listed,
                "a ballot comes too late, and no kiosk lists it")
        super()._ballot(b)
        self.trackers.add(b.tracker)
        self.late += self.phase == P_CLOSED

    def _closing(self, r):
        """7.13: applies a kiosk's close-of-poll report."""
        number, key = r.u16(), r.raw(32)
        figures = r.u32(), r.u32(), r.u32()
        r.hash()
        count = r.u16()
        require(count <= limits.WAITING, "too many ballots wait")
        waiting = [r.hash() for _ in range(count)]
        body = r.data[:r.at]
        self._kiosk(number, key)
        require(number not in self.closings, "a kiosk closes twice")
        self._signed(key, r.raw(64), CLOSING, body)
        signers = len(self._signers(r, CLOSING, body))
        require(all(a < b for a, b in zip(waiting, waiting[1:])), "ballots that wait do not ascend")
        require(signers >= self.m.t or signers == 0 and (not waiting or self.is_in_time()),
                "a late list of ballots is not signed by enough trustees")
        self.closings[number] = Closing(*figures, waiting, signers > 0)
        for tracker in waiting:
            self.listed.setdefault(tracker, self.block.height)

    def owing(self):
        """7.13: the kiosks that `end` must name."""
        return {k for k in self.kiosks if k not in self.closings or
                not self.trackers.issuperset(self.closings[k].waiting)}

    def may_end(self):
        """7.13: is the time to finish voting over, or is nothing outstanding from any kiosk?"""
        return not self.is_in_time() or not self.owing()

    def _end(self, r):
        anchor, count = r.hash(), r.u16()
        kiosks = [r.u16() for _ in range(count)]
        signers = self._cosigned(r, END)
        self._anchored(anchor)
        require(self.may_end(), "voters still have time to finish")
        require(all(a < b for a, b in zip(kiosks, kiosks[1:])), "kiosks are not in order")
        require(all(k in self.kiosks for k in kiosks), "a kiosk is named that is not here")
        require(self.owing().issubset(kiosks), "`end` omits a kiosk with missing data")
        self._add_up()
        self.mixing = Mixing(self, signers)

    # ranked.md §6
    def _mixers(self, r):
        end, turn = r.hash(), r.u8()
        self.mixing.mixers(end, turn, self._cosigned(r, MIXERS))

    def _mix(self, r):
        member = self.mixing.member(r.u8(), r.u8())
        contest, number = r.u16(), r.u16()
        layer = r.raw(len(r.data) - r.at - 64)
        body = r.data[:r.at]
        self._signed(self._trustee(member).signing_key, r.raw(64), MIX, body)
        self.mixing.mix(contest, number, layer)

    def _result(self, r):
        require(self.mixing.is_done(), "not all ballots are mixed")
        super()._result(r)

    def lot_seed(self):
        """ranked.md 2.7."""
        return self.y

    def called_off(self):
        return {n.contest for n in self.notices if n.kind == CALLED_OFF}

    def _sums(self, live):
        return Groups(self.m, live, self.called_off())

    def has_ended(self):
        return super().has_ended() or self.phase == P_CANCELLED

    def could_hold(self, tracker, since):
        """formats-evidence.md 2.5."""
        return any(time >= since and (is_for_all or self.listed.get(tracker, height + 1) <= height)
                   for height, time, is_for_all in self.room)

    # --- notices, decisions and cancellation ----------------------------------------------------

    def _texts(self, r):
        return {language: read_text(r) for language in self.m.languages}

    # protocol.md 7.16
    def _announce(self, r, announced, kinds, may_be_all):
        """What notices and decisions have in common (7.16)."""
        number, kind, contest, option = r.u16(), r.u8(), r.u16(), r.u16()
        texts = self._texts(r)
        require(number == len(announced) + 1, "a number is left out or comes twice")
        require(kind in kinds, "a notice or decision of an unknown kind")
        if contest == ALL and may_be_all:
            require(option == ALL, "an option of no contest")
        else:
            require(contest < len(self.m.contests), "there is no such contest")
            require(option == ALL or option < len(self.m.contests[contest].options),
                    "there is no such option")
        announced.append(Announcement(kind, contest, option, texts))
        return announced[-1]

    def _notice(self, r):
        n = self._announce(r, self.notices, self.NOTICES, False)
        self._by_officer_and_trustees(r, NOTICE)
        require(n.kind != WITHDRAWAL or n.option != ALL, "a withdrawal names no option")
        require(n.kind != WITHDRAWAL or self.m.format < 6 or     # protocol.md 7.16
                n.option != self.m.contests[n.contest].rules.get("reopen"),
                "the option that re-opens nominations is withdrawn")
        require(n.kind != CALLED_OFF or n.option == ALL, "an option is called off")
        if n.kind == NAMED:
            require(self.phase <= P_ENROLMENT, "a placeholder is named after the opening")
            require(len(self.notices) <= limits.NOTICES, "a name follows too many notices")
            require(n.option == self.named(n.contest) - 1,
                    "a name is not for the next spare option")

    def named(self, contest):
        """7.16: how many options have a name."""
        # sure: the number of options that are not placeholders
        return self.m.contests[contest].sure + sum(
            n.kind == NAMED and n.contest == contest for n in self.notices)

    def _decision(self, r):
        self._announce(r, self.decisions, range(1, 5), True)
        self._by_officer_and_trustees(r, DECISION)

    # protocol.md 7.17
    def _cancel(self, r):
        """7.17: cancels the election, and may name its successor."""
        anchor = r.hash()
        self.successor = r.hash() if read_flag(r) else None
        self._texts(r)
        self._cosigned(r, CANCEL)
        self._anchored(anchor)
        self.phase, self.y = P_CANCELLED, self.ceremony.y or b""

    # --- statistics that accompany the verdict --------------------------------------------------

    def electorate(self, contest, at_opening=False):
        """The voters of a contest (7.21; protocol.md 7.25)."""
        return [v for key, v in self.voters.items()
                if key not in self.m.vacant_keys and contest in self.m.styles[v.style].contests
                and v.index not in (self.vacant_at_open if at_opening else self.removed)]

    def lost(self):
        """7.13: by kiosk, how many ballots it lists that are not on the chain."""
        counts = {k: len(set(c.waiting) - self.trackers)
                  for k, c in self.closings.items()}
        return {k: count for k, count in counts.items() if count}

    def by_unit(self):
        """10.3: for each unit with any, how many entries were struck, added, changed; who voted."""
        styles, out = self.m.styles, {}
        by_place = {v.index: v for v in self.voters.values()}
        changed = [by_place[place] for place in {place for place, _ in self.changed_cards}]
        voted = [v for v in changed if v.index in self.ballots_of]
        for what, voters in (("struck", self.struck), ("added", self.added), ("changed", changed),
                             ("changed_voted", voted)):
            for unit, count in Counter(styles[v.style].unit for v in voters).items():
                out.setdefault(unit, Counter())[what] = count
        return out
