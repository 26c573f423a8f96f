"""
Extends the election copies of copy.py to the elections of parties.py, so that a mutant can change a
transaction and sign it again. S identifies a step of the key ceremony in signatures. A draft is an
unsigned block, and an anchor is the block of the last phase change.
"""
from verify.codec import Reader
from verify.hashing import u8
from verify.rules import (ADVANCE, CANCEL, CARD_CHANGE, CLOSE, CLOSING, COMPLAIN, DECISION, END,
                          EXTEND, NEXT_VOTE, NOTICE, OPEN, REPORT, RESULT, ROLL_CHANGE, SHARE)

from .copy import Copy, spliced
from .parties import ROUND

COSIGNED = (ADVANCE, OPEN, CLOSE, END, CANCEL, EXTEND)   # signed by several trustees
ANCHORED = {ADVANCE: 2,   # offsets
            **dict.fromkeys((OPEN, CLOSE, END, CANCEL, EXTEND, RESULT, NEXT_VOTE), 1)}


def _size(kind, payload, languages):
    """The length of a transaction's signed part."""
    r = Reader(payload)

    def texts():
        for _ in range(languages):
            r.opaque(2, 512)

    if kind in (NOTICE, DECISION):
        r.raw(7)
        texts()
    elif kind == CANCEL:
        r.raw(32)
        r.raw(32 * r.u8())
        texts()
    elif kind == ROLL_CHANGE:
        r.raw(32)
        r.opaque(4, 2**20)
        r.opaque(4, 2**20)
        r.raw(44)
    elif kind == CLOSING:
        r.raw(78)
        r.raw(32 * r.u16())
    elif kind == END:
        r.raw(32)
        r.raw(2 * r.u16())
    else:
        r.raw({ADVANCE: 33, OPEN: 110, CLOSE: 32, EXTEND: 36, CARD_CHANGE: 73, NEXT_VOTE: 64}.get(
            kind, len(payload) - 64))
    return r.at


class EditableCopy(Copy):
    def __init__(self, election):
        super().__init__(election)
        # Ceremony messages, which must be signed again when their step's S changes.
        self.messages = [tx for d in self.drafts for tx in d.items]

    def signer(self, tx):
        if tx[0] == REPORT:
            return self.e.reporter((tx[1], int.from_bytes(tx[2:4], "big")))
        return super().signer(tx)

    def of(self, kind, trustee, n):
        """The index of a trustee's nth message, among all messages of this kind."""
        have = [tx for d in self.drafts for tx in d.items if tx[0] == kind]
        return [at for at, tx in enumerate(have) if tx[1] == trustee][n]

    def say(self, kind, trustee, n, message):
        """Replaces a trustee's nth message of this kind."""
        at, e = self.of(kind, trustee, n), self.e
        e.is_before_y, e.step = True, self.place(kind, at)[0].step
        tx = e.from_trustee(kind, trustee, message)
        e.is_before_y, e.step = False, None
        self.messages.append(tx)
        self.put(kind, at, tx)

    def resigned(self, tx, by=None, step=None):
        """Signs again. `by` overrides the signers, and `step` overrides the S of its block."""
        kind, e = tx[0], self.e
        if kind == RESULT:
            return tx
        if kind in ROUND and step is None:
            step = next((d.step for d in self.drafts if tx in d.items), None)
        e.is_before_y, e.step = kind in ROUND, step
        size = 1 + _size(kind, tx[1:], len(e.m.languages))
        out = self._signed(kind, tx[1:size], tx[size:], by)
        e.is_before_y, e.step = False, None
        return out

    def _signed(self, kind, body, tail, by):
        """Signs with the parties whose signatures end the original transaction."""
        e = self.e
        if kind in COSIGNED:
            return e.cosigned(kind, body, by or self._trustees(tail))
        if kind in (ROLL_CHANGE, CARD_CHANGE):
            return e.by_both(kind, body, (tail[0] == 1, tail[65] == 1))
        if kind in (NOTICE, DECISION, NEXT_VOTE):
            return e.by_officer_and(kind, body, by or self._trustees(tail[65:]), tail[0] == 1)
        if kind == CLOSING:
            signed = e.signed(kind, body, self.signer(u8(kind) + body))
            return signed + e.signatures_of(kind, body, by or self._trustees(tail[64:]))
        return e.signed(kind, body, self.signer(u8(kind) + body))

    @staticmethod
    def _trustees(tail):
        return [tail[1 + 65 * i] for i in range(tail[0])]

    def change(self, kind, n, at, new):   # writes `new` at offset `at` of the nth of this kind
        draft, i = self.place(kind, n)
        self.put(kind, n, self.resigned(spliced(draft.items[i], at, new), step=draft.step))

    def follow(self, tx, draft):   # updates a transaction after earlier blocks have changed
        kind, state = tx[0], self.state_before()
        if kind == SHARE:
            self.e.step = self.renamed.get(self.e.state.decryption.end.id)
            tx = super().follow(tx, draft)
            self.e.step = None
            return tx
        new = self.renamed.get(tx[ANCHORED[kind]:][:32]) if kind in ANCHORED else None
        if new:
            tx = spliced(tx, ANCHORED[kind], new)
        if kind in ROUND and tx in self.messages and state.ceremony.stepped != draft.step:
            if kind == COMPLAIN and tx[6] == 0 and state.ceremony.confirmation:
                tx = spliced(tx, 7, state.ceremony.confirmation)
            return self.resigned(tx, step=state.ceremony.stepped)
        return self.resigned(tx) if new else tx


def election_at(c, kind, n=0):
    """The election as it was at this transaction, for building a valid replacement."""
    e = c.e.moment()
    before = c.e.drafts[:c.drafts.index(c.place(kind, n)[0])]
    e.state.anchor = next((d for d in reversed(before) if d.items[0][0] in e.state.PHASE_CHANGES),
                          c.e.drafts[0])
    return e


def copy_of(election):
    return (Copy if election.m.format == 1 else EditableCopy)(election)
