"""
The state of an election of every format but the first (protocol.md §7): in which phases each
transaction is accepted, which method applies it, and the state hash.

Each subject is a class that extends rules.State with its own fields and rules. A method that
several of them override runs through super(), in the order of LaterState's bases.
"""
from .card_changes import CardChanges
from .deadlines import Deadlines
from .gateways import Gateways
from .hashing import h, u8, u32, u64
from .incident_reports import IncidentReports
from .mixing import Counting
from .notices import Notices
from .paper_ballots import PaperBallots
from .roll_changes import RollChanges
from .rounds import CeremonySteps, Rounds
from .rules import (ADVANCE, BALLOT, CANCEL, CARD_CHANGE, CLOSE, CLOSING, COMMIT, COMPLAIN, DEAL,
                    DECISION, DEVICE, END, EXTEND, MIX, MIXERS, NEXT_VOTE, NONE, NOTICE, OPEN,
                    P_COMPLAIN, REPORT, RESULT, ROLL, ROLL_CHANGE, SHARE, STATEMENT, TEST, bits)
from .signers import Signers
from .statements import Statements

RUNS_WITH = {DECISION: NOTICE, NEXT_VOTE: NOTICE, STATEMENT: REPORT}   # they share a running hash


class LaterState(PaperBallots, CardChanges, RollChanges, Gateways, Deadlines, Notices, Counting,
                 CeremonySteps, Statements, Signers):
    PHASES = {COMMIT: (1,), DEAL: (2,), COMPLAIN: (3, 5), ADVANCE: (1, 2, 3), ROLL: (5,),
              ROLL_CHANGE: (5,), DEVICE: (5, 6), OPEN: (5,), CARD_CHANGE: (6,), EXTEND: (6,),
              BALLOT: (6, 7), CLOSE: (6,), TEST: (7,), END: (7,), CLOSING: (7, 8), SHARE: (8,),
              RESULT: (8,), NOTICE: range(1, 8), CANCEL: range(1, 8), DECISION: (9, 11),
              REPORT: range(1, 12), MIXERS: (8,), MIX: (8,), STATEMENT: (7, 8, 9),
              NEXT_VOTE: (9, 11)}
    PHASE_CHANGES = (ADVANCE, OPEN, CLOSE, END, CANCEL, RESULT)
    ALONE = (*PHASE_CHANGES, CARD_CHANGE, MIXERS)   # may not share a block
    CEREMONY, REPORTS = Rounds, IncidentReports

    def __init__(self, manifest, genesis):
        super().__init__(manifest, genesis)
        if manifest.format == 2:               # protocol.md A2: it has no late complaints
            self.PHASES = {**self.PHASES, COMPLAIN: (P_COMPLAIN,)}
        self.anchor_before = NONE              # the anchor at the start of this block
        self.running = dict.fromkeys((CARD_CHANGE, DEVICE, CLOSING, NOTICE, REPORT, MIX), NONE)

    def begin_block(self, block):
        super().begin_block(block)
        if block.height:
            self.anchor_before = self.anchor.id

    def apply(self, tx):
        super().apply(tx)
        run = RUNS_WITH.get(tx.kind, tx.kind)
        if run in self.running:
            self.running[run] = h("run", self.running[run], tx.id)

    def handler(self, kind):
        return {ROLL_CHANGE: self._roll_change, CARD_CHANGE: self._card_change,
                EXTEND: self._extend, NOTICE: self._notice, CANCEL: self._cancel,
                DECISION: self._decision, MIXERS: self._mixers, MIX: self._mix,
                STATEMENT: self._statement,
                NEXT_VOTE: self._next_vote}.get(kind) or super().handler(kind)

    def rest(self):
        """7.12: the hash of the fields that format 1 does not have."""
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

    def _open(self, r):
        super()._open(r)
        self.open_block = self.block

    def shuffled(self, credential, contest):
        """formats-files.md 2.12: the options in the order in which this voter sees them."""
        return sorted(range(self.named(contest)), key=lambda option: h(
            "shuffle", self.open_block.id, credential, u32(contest), u32(option)))
