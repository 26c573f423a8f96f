"""Builds an election of format 5, playing every party."""
from verify.hashing import h, u8, u32
from verify.rules import CARD_CHANGE, EXTEND

from . import provers
from .election2 import sized
from .election4 import Election4

PAPER, REMOVED = 5, 6   # reasons for a card change


class Election5(Election4):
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

    def extend_both(self, closes, members_close):   # moves closing time and members' deadline
        return self.cosigned(EXTEND, self.state.anchor.id + u32(closes) + u32(members_close),
                             (1, 2))

    def shuffled(self, name, contest):
        """formats-files.md 2.12; only while the polls are open."""
        block, key = self.state.anchor.id, self.voters[name][0].public
        order = sorted(range(len(self.value["contests"][contest]["options"])),
                       key=lambda option: h("shuffle", block, key, u32(contest), u32(option)))
        return {"open": block.hex(), "credential": key.hex(), "contest": contest, "order": order}
