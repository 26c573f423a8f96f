"""
Builds an election of any format but the first, playing every party. Written from docs/spec/ alone.
"""
import copy

from verify.card_changes import ADDED
from verify.chain import ATTACHMENT, REPORT_TEXT
from verify.hashing import h, leaf_hash, sha256, tree_root, u8, u16, u32, u64
from verify.rules import (ADVANCE, CANCEL, CARD_CHANGE, CLOSING, COMMIT, COMPLAIN, DEAL, DECISION,
                          END, EXTEND, MIX, MIXERS, NEXT_VOTE, NOTICE, REPORT, ROLL_CHANGE, SHARE,
                          STATEMENT, bits)

from . import provers
from .election import NONE, Election

ROUND = (COMMIT, DEAL, COMPLAIN, ADVANCE)      # their signatures cover the ceremony's step
NOBODY = (1, 0)                                # the subject of a report that accuses nobody
LOST, PROXY_GIVEN, PAPER, REMOVED = 1, 2, 5, 6   # reasons for a card change


def sized(data, width=4):   # prefixes the length, in `width` bytes
    return len(data).to_bytes(width, "big") + data


class Parties(Election):
    def __init__(self, definition, seed, trustees=4, deputies=(), names=None):
        self.OFFICIALS = (*Election.OFFICIALS, *deputies)
        self.step = None  # overrides the ceremony step or end block that signatures cover
        self.records = []  # (kind, bytes) of the archive's records after the blocks
        super().__init__({"format": "kalpis/v2/manifest", **definition}, seed, trustees, names)

    def moment(self):
        """A snapshot of the election, for building transactions for this state later."""
        out = copy.copy(self)
        out.sealer = copy.copy(self.sealer)
        out.sealer.state = copy.copy(self.state)
        out.sealer.state.voters = dict(self.state.voters)
        if self.state.mixing:
            out.sealer.state.mixing = copy.copy(self.state.mixing)
            out.state.mixing.next = {}
        out.voters, out.records = dict(self.voters), list(self.records)
        return out

    def y_in(self, kind):   # the election key Y, if this kind's signature covers it
        return b"" if self.is_before_y else self.state.y_in(kind)

    def context(self, kind):
        if kind in (*ROUND, SHARE) and self.step is not None:
            return self.step
        return super().context(kind)

    def behind(self):   # the records that follow the blocks
        texts = sorted(data for kind, data in self.records if kind == REPORT_TEXT)
        more = {sha256(data): data for kind, data in self.records if kind == ATTACHMENT}
        return [(REPORT_TEXT, t) for t in texts] + [(ATTACHMENT, more[k]) for k in sorted(more)]

    # ------------------------------------------------------------ the ceremony

    def commits(self, trustees, polynomials=None):
        """`polynomials` fixes the polynomials of some trustees; the others are random."""
        for i in trustees:
            self.prepare_commit(i, (polynomials or {}).get(i))
        return [self.from_trustee(COMMIT, i, self.trustees[i - 1].commit) for i in trustees]

    def deals(self, trustees, bad_for=None):
        """bad_for: {dealer: receivers whose shares are bad}."""
        for i in trustees:
            self.prepare_parcels(i, (bad_for or {}).get(i, ()))
        return [self.from_trustee(DEAL, i, self.trustees[i - 1].deal) for i in trustees]

    def complain(self, j, *entries):
        """Without entries it confirms the keys."""
        if entries:
            return super().complain(j, *entries)
        return self.from_trustee(COMPLAIN, j, u8(0) + self.state.ceremony.confirmation)

    def whole_round(self, trustees):
        """A round of the ceremony in which everybody takes part and nobody complains."""
        self.block(*self.commits(trustees))
        self.block(*self.deals(trustees))
        self.block(*(self.complain(i) for i in trustees))
        self.take_shares()

    # --- signatures -----------------------------------------------------------------------------

    def official(self, kind, body, role, deputy=False):   # a deputy flag and a signature
        signer = self.officials[role + "_deputy" * deputy]
        return u8(int(deputy)) + self.signature(kind, body, signer)

    def by_both(self, kind, body, deputies=(False, False)):   # signed by registrar and officer
        return u8(kind) + body + self.official(kind, body, "registrar", deputies[0]) + \
            self.official(kind, body, "officer", deputies[1])

    def by_officer_and(self, kind, body, trustees, deputy=False):
        return u8(kind) + body + self.official(kind, body, "officer", deputy) + \
            self.signatures_of(kind, body, trustees)

    # ------------------------------------------------------------ the roll

    def entry(self, name, weight, style):
        """A voter's roll entry, with a new key."""
        key = provers.Schnorr(self.chance)   # chance: the seeded random generator
        styles = [s["id"] for s in self.value["styles"]]
        self.voters[name] = (key, styles.index(style))
        return key.public + u32(weight) + u16(styles.index(style))

    def whole_roll(self, people, vacant=None):
        """One chunk, with these (name, weight, style) and this many vacant places, or all."""
        entries = sorted([self.entry(*person) for person in people] +
                         [key + u32(1) + u16(0) for key in sorted(self.m.vacant_keys)[:vacant]])
        return self.roll_chunk(0, 1, entries, tree_root(map(leaf_hash, entries)))

    def roll_change(self, struck=(), added=(), deputies=(False, False), **other):
        """Removes the voters named in `struck`, and adds the entries in `added`."""
        s = self.state
        keys = sorted(self.voters[name][0].public for name in struck)
        entries = sorted(added)
        left = [v.credential + u32(v.weight) + u16(v.style) for v in s.voters.values()
                if v.credential not in keys]
        new = sorted(left + entries)
        f = {"root": s.roll_root, "keys": b"".join(keys), "entries": b"".join(entries),
             "new_root": tree_root(map(leaf_hash, new)), "count": len(new),
             "weight": sum(int.from_bytes(e[32:36], "big") for e in new), **other}
        return self.by_both(ROLL_CHANGE, f["root"] + sized(f["keys"]) + sized(f["entries"]) +
                            f["new_root"] + u32(f["count"]) + u64(f["weight"]), deputies)

    def card_change(self, name, reason, deputies=(False, False), **other):
        """Replaces a voter's key on the roll."""
        old, style = self.voters[name]
        new = provers.Schnorr(self.chance)
        voter = self.state.voters.get(old.public)
        f = {"place": voter.index if voter else 0, "old": old.public, "new": new.public, **other}
        self.voters[name] = (new, style)
        return self.by_both(CARD_CHANGE, u32(f["place"]) + sized(f["old"], 2) +
                            sized(f["new"], 2) + u8(reason), deputies)

    def add_voter(self, name, old=None, reason=ADDED, key=None):
        """Gives the place of the key `old`, by default a vacant one, to a new card or to `key`."""
        old = old or min(self.m.vacant_keys & set(self.state.voters))
        self.voters[name] = (None, self.state.voters[old].style)
        return self.joined(self.change(name, reason, old, key))

    def change(self, name, reason, old=None, new=None):
        """Encodes one card change. The voter's name then refers to the new card."""
        card, style = self.voters[name]
        old = old or card.public
        self.voters[name] = (provers.Schnorr(self.chance), style)
        return u32(self.state.voters[old].index) + sized(old, 2) + \
            sized(new or self.voters[name][0].public, 2) + u8(reason)

    def joined(self, *changes, reverse=False):   # one transaction with these card changes
        return self.by_both(CARD_CHANGE, b"".join(sorted(changes, reverse=reverse)))

    def changes(self, reason, *names):
        return self.joined(*(self.change(name, reason) for name in names))

    # --- voting and counting --------------------------------------------------------------------

    def extend(self, closes, by, anchor=None):   # by, here and below: the trustees who sign
        return self.cosigned(EXTEND, (anchor or self.state.anchor.id) + u32(closes), by)

    def extend_both(self, closes, members_close):   # moves closing time and members' deadline
        return self.cosigned(EXTEND, self.state.anchor.id + u32(closes) + u32(members_close),
                             (1, 2))

    def shuffled(self, name, contest):
        """formats-files.md 2.12; only while the polls are open."""
        block, key = self.state.anchor.id, self.voters[name][0].public
        order = sorted(range(len(self.value["contests"][contest]["options"])),
                       key=lambda option: h("shuffle", block, key, u32(contest), u32(option)))
        return {"open": block.hex(), "credential": key.hex(), "contest": contest, "order": order}

    def closing(self, number, cast, tested, voided, root=NONE, waiting=(), by=(), **other):
        f = {"key": self.kiosks[number].public, "signer": self.kiosks[number], **other}
        body = u16(number) + f["key"] + u32(cast) + u32(tested) + u32(voided) + root + \
            u16(len(waiting)) + b"".join(waiting)
        return self.signed(CLOSING, body, f["signer"]) + self.signatures_of(CLOSING, body, by)

    def end(self, by, anchor=None, kiosks=None):
        kiosks = sorted(self.state.owing()) if kiosks is None else kiosks
        return self.cosigned(END, (anchor or self.state.anchor.id) + u16(len(kiosks)) +
                             b"".join(map(u16, kiosks)), by)

    def result(self, by=(), counts=None, height=None, anchor=None):
        """The result transaction, which has no signature."""
        signed = super().result((), counts, height, anchor)
        return signed[:-1]

    def mix(self, trustee=None, **other):
        """The next mix step for the first list of ballots."""
        mixing = self.state.mixing
        f = {"turn": mixing.turn, "layer": mixing.layers, "contest": mixing.lists[0].contest,
             "list": 0, **other}
        trustee = self.trustees[(trustee or mixing.members[mixing.layers]) - 1]
        layer = provers.layer(self.chance, mixing.statement(f["contest"], 0), trustee.share)
        return self.signed(MIX, u8(f["turn"]) + u8(f["layer"]) + u16(f["contest"]) +
                           u16(f["list"]) + layer, trustee.sign)

    def mixers(self, by, turn=None, end=None):   # restarts the mix; end: the end block's id
        turn = self.state.mixing.turn + 1 if turn is None else turn
        return self.cosigned(MIXERS, (end or self.state.decryption.end.id) + u8(turn), by)

    def named_mixers(self, members, by):   # restarts the mix with `members`, signed by `by`
        return self.cosigned(MIXERS, self.state.decryption.end.id +
                             u8(self.state.mixing.turn + 1) + u16(bits(members)), by)

    # --- notices, decisions and reports ---------------------------------------------------------

    def words(self, *texts):
        """Encodes one text for each language of the election."""
        return b"".join(sized(t.encode(), 2) for t in texts)

    def notice(self, kind, contest, option, texts, by, number=None, deputy=False):
        number = len(self.state.notices) + 1 if number is None else number
        return self.by_officer_and(NOTICE, u16(number) + u8(kind) + u16(contest) + u16(option) +
                                   self.words(*texts), by, deputy)

    def decision(self, kind, contest, option, texts, by, number=None, deputy=False, run_off=b""):
        number = len(self.state.decisions) + 1 if number is None else number
        return self.by_officer_and(DECISION, u16(number) + u8(kind) + u16(contest) + u16(option) +
                                   run_off + self.words(*texts), by, deputy)

    def cancel(self, texts, by, successor=None, anchor=None):
        return self.cosigned(CANCEL, (anchor or self.state.anchor.id) +
                             (u8(1) + successor if successor else u8(0)) + self.words(*texts), by)

    def tell(self, by, about, number, text, attachment=b"", signer_of=None, **other):
        """An incident report. Its text and attachment become records after the blocks."""
        chance = self.chance.bytes()
        f = {"text": sha256(chance + text.encode()), "size": len(attachment),
             "digest": sha256(attachment) if attachment else NONE, **other}
        signer = signer_of(self) if signer_of else self.reporter(by)
        about = about or NOBODY
        tx = self.signed(REPORT, u8(by[0]) + u16(by[1]) + u8(about[0]) + u16(about[1]) +
                         u8(number) + f["text"] + u32(f["size"]) + f["digest"], signer)
        self.records.append((REPORT_TEXT, h("tx", u8(REPORT), tx[1:]) + chance +
                             sized(text.encode(), 2)))
        if attachment:
            self.records.append((ATTACHMENT, attachment))
        return tx

    # --- votes in a hall ------------------------------------------------------------------------

    def statement(self, by, subject, *entries, number=None, signer=None):
        """Each entry is (unit, signatures) or (contest, papers, finding). Since format 10, they end
        with the members without a card, or the number of decisions."""
        def more(rest):
            if self.m.format < 10:
                return bytes(rest)
            return u32(*rest) if len(rest) == 1 else u8(rest[0]) + u16(rest[1])

        if number is None:
            number = 1 + sum(s.by == by for s in self.state.statements)
        body = u8(by[0]) + u16(by[1]) + u8(number) + u8(subject) + u16(len(entries)) + \
            b"".join(u16(index) + u32(count) + more(rest) for index, count, *rest in entries)
        return self.signed(STATEMENT, body, signer or self.reporter(by))

    def next_vote(self, successor, by, anchor=None, deputy=False, seen=None):
        seen = u8(len(self.state.statements) if seen is None else seen) * (self.m.format >= 10)
        return self.by_officer_and(NEXT_VOTE, (anchor or self.state.anchor.id) + successor + seen,
                                   by, deputy)
