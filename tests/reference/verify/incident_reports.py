"""
Incident reports since format 2 (protocol.md 7.15). The chain has only their hashes; the texts and
attachments may follow the blocks in the archive.
"""
from collections import namedtuple

from . import limits
from .accuse import COMPLAIN, DEAL, PURPOSE, SHARE, Spoken, breach, is_false, two_fates
from .codec import Reader
from .errors import Refused, require
from .hashing import h, sha256, u8
from .reports import (BREACH, FALSE_MESSAGE, KINDS, TRUSTEE, TWO_FATES,
                      Reports, read_party, read_text)
from .rules import TYPES

REPORT, ALONE = 25, (6, 9, 12, 13, 16, 21, 24)   # types; ALONE: may not share a block
REPORT_TEXT = 6                                # a record type; attachments have type 7
MAX_NUMBER, MAX_ATTACHMENT = 15, 2**20
NONE = bytes(32)

Report = namedtuple("Report", "id by about text size attachment")   # text, attachment: hashes


class SpokenInRounds(Spoken):
    """formats-evidence.md 2.4: checks evidence about a message of the last ceremony round."""

    def _step(self, state, phase):
        rounds = state.ceremony.steps.get(phase)
        require(rounds is not None and self.trustee in rounds.members,
                "the trustee took no part in this step")
        self.signed(context=rounds.stepped)
        return rounds

    def deal(self, state):
        rounds = self._step(state, 2)
        self.fits(rounds.deal_size())
        return is_false(self.check_deal, rounds.alone())

    def complain(self, state):
        rounds = self._step(state, 3)
        self.fits(1 + (self.m.n - 1) * 97)   # a complaint has 97 bytes
        return is_false(rounds.check_list, self.trustee, self.message)


def false_message(state, r):
    s = SpokenInRounds(state.m, r.opaque(4, limits.TX_BYTES))
    r.end()
    require(s.kind in (DEAL, COMPLAIN, SHARE), f"no {PURPOSE[s.kind]} is false")
    judge = {DEAL: s.deal, COMPLAIN: s.complain, SHARE: s.share}[s.kind]
    require(judge(state), "nothing is false in the message")
    return (TRUSTEE, s.trustee), s.kind


class IncidentReports(Reports):
    """`list` has every Report on the chain, and `texts` and `attachments` those in the archive."""

    ALONE = ALONE
    OF_THE_CHAIN = {FALSE_MESSAGE: false_message, BREACH: breach, TWO_FATES: two_fates}

    def __init__(self, manifest):
        super().__init__(manifest)
        self.TYPES = TYPES[manifest.kinds]     # formats-evidence.md 2.1
        self.texts, self.attachments = {}, {}  # by the report's id; by SHA-256
        self.last = b""                        # the previous record's sort key

    def apply(self, kind, payload, state):
        """7.15: applies a report transaction."""
        r = Reader(payload)
        by = read_party(r)
        about = self._about(r)
        number, said, size, attachment = r.u8(), r.hash(), r.u32(), r.hash()
        body, signature = payload[:r.at], r.raw(64)
        r.end()
        self.check_signed(by, signature, "report", body)
        if about is not None:
            self._exists(about, state.kiosks)
        require(number <= MAX_NUMBER, "a report has too large a number")
        require(size <= MAX_ATTACHMENT, "an attachment is too long")
        require((size == 0) == (attachment == NONE), "an attachment has no length, or no hash")
        require((by, about, number) not in self.said, "a report of this number was made already")
        self.said.add((by, about, number))
        self.list.append(Report(h("tx", u8(kind), payload), by, about, said, size, attachment))

    @staticmethod
    def _about(r):
        if r.data[r.at:r.at + 3] == u8(TRUSTEE) + bytes(2):
            r.raw(3)
            return None                        # nobody in particular
        return read_party(r)

    # --- records after the blocks ---------------------------------------------------------------

    def take(self, kind, data):
        """7.15: reads a text or attachment record."""
        if kind == REPORT_TEXT:
            r = Reader(data)
            key, salt = r.hash(), r.raw(32)
            said = data[r.at + 2:]
            self.texts[key] = read_text(r, 0)
            r.end()
            require(any((x.id, x.text) == (key, sha256(salt + said)) for x in self.list),
                    "a text belongs to no report")
        else:
            key = sha256(data)
            self.attachments[key] = data
            require(any((x.attachment, x.size) == (key, len(data)) for x in self.list),
                    "an attachment belongs to no report")
        require((kind, key) > self.last if self.last else True, "reports are not in order")
        self.last = kind, key

    def proven(self, report, state):
        """7.15: the kind of the attached evidence, if it is valid."""
        data = self.attachments.get(report.attachment)
        if data is None:
            return None
        try:
            kind, accused, _ = self._judge(data, state)
        except Refused:
            return None
        return KINDS[kind] if accused == report.about else None


def said(reports, state, name):
    """The reports for output: author, subject and text. `name` formats a party."""
    out = []
    for r in reports.list:
        kind = reports.proven(r, state)
        entry = {"type": "report", "by": name(r.by), "weight": "proof" if kind else "claim"}
        if r.about is not None:
            entry["about"] = name(r.about)
        if reports.texts.get(r.id):
            entry["text"] = reports.texts[r.id]
        if kind:
            entry["kind"] = kind
        out.append(entry)
    return out
