"""The rules of the chain that format 5 changes (protocol.md 7.24 to 7.27)."""
from .errors import require
from .hashing import h, u32
from .rules import CARD_CHANGE, EXTEND
from .rules4 import State4

PAPER, REMOVED = 5, 6                          # reasons for a card change
CHANGES_MAX, BOTH_BYTES = 4096, 130            # 130: both officials' flags and signatures


class State5(State4):
    def __init__(self, manifest, genesis):
        super().__init__(manifest, genesis)
        self.members_close = manifest.members_close
        self.paper, self.removed = set(), set()    # indices on the roll
        self.open_block = None

    # ------------------------------------------------------------ card changes

    def _read_changes(self, r):
        """7.24: reads card changes, which share one reason and ascend by roll index."""
        changes = super()._read_changes(r)
        while len(r.data) - r.at > BOTH_BYTES:
            require(len(changes) < CHANGES_MAX, "a transaction has too many card changes")
            changes += super()._read_changes(r)
        require(all(a.place < b.place for a, b in zip(changes, changes[1:])),
                "the places of card changes do not ascend")
        require(len({c.reason for c in changes}) == 1, "card changes differ in their reason")
        return changes

    def _change_card(self, place, old, new, reason):
        """7.25: a card change may also check in a paper ballot or remove a member."""
        require(place not in self.removed, "a removed place is changed")
        require(place not in self.paper or reason == REMOVED, "a paper place can only be removed")
        super()._change_card(place, old, new, reason)
        if reason == PAPER:
            self.paper.add(place)
        elif reason == REMOVED:
            self.paper.discard(place)
            self.removed.add(place)

    def sound_ballot(self, b):
        """7.25.  Such a ballot cannot prove a broken promise either."""
        voter, pairs = super().sound_ballot(b)
        require(voter.index not in self.removed, "a removed member has a ballot")
        return voter, pairs

    # ------------------------------------------------------------ the members' deadline

    def is_closed_to_members(self):
        """7.26: has an earlier deadline for members passed, including the time to finish?"""
        return 0 < self.members_close < self.closes and \
            self.block.time >= self.members_close + self.m.finish_minutes

    def _takes_its_place(self, voter, b):
        """7.26: after the members' deadline, only paper ballots are accepted."""
        require(voter.index in self.paper or not self.is_closed_to_members(),
                "a member's ballot comes after the members' deadline")
        super()._takes_its_place(voter, b)

    def has_room(self):
        """formats-evidence.md 2.5: also false after the members' deadline."""
        return super().has_room() and not self.is_closed_to_members()

    def _extend(self, r):
        """7.27: moves the closing time, the members' deadline or both later."""
        if not self.members_close:
            super()._extend(r)
            return
        anchor, closes, members_close = r.hash(), r.u32(), r.u32()
        self._cosigned(r, EXTEND)
        self._anchored(anchor)
        require(closes >= self.closes and members_close >= self.members_close,
                "an extension makes a deadline earlier")
        require(closes > self.closes or members_close > self.members_close,
                "an extension makes no deadline later")
        require(members_close <= closes, "the members' deadline is after the closing time")
        self.closes, self.members_close = closes, members_close

    def apply(self, tx):
        super().apply(tx)
        if tx.kind == EXTEND and self.members_close:   # 7.27
            self.running[CARD_CHANGE] = h("run", self.running[CARD_CHANGE], tx.id)

    def papers(self):
        """10.3: how many paper ballots were checked in, and how many of them were entered."""
        return {"received": len(self.paper), "entered": len(self.paper & self.live.keys())}

    # ------------------------------------------------------------ shuffled order

    def _open(self, r):
        super()._open(r)
        self.open_block = self.block

    def shuffled(self, credential, contest):
        """formats-files.md 2.12: the options in the order in which this voter sees them."""
        return sorted(range(self.named(contest)), key=lambda option: h(
            "shuffle", self.open_block.id, credential, u32(contest), u32(option)))
