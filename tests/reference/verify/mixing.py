"""
Tracks the mixing of ranked ballots (ranked.md §6). A layer is one trustee's mix step, and a turn is
one attempt to mix all ballots.
"""
from . import mix, ranked
from .errors import require
from .hashing import u8, u32


class Mixing:
    """The state after `end`. The first members are the trustees who signed it."""

    def __init__(self, state, signers):
        self.state, self.lists = state, state.tally.lists
        self.turn, self.members, self.layers = 0, [], 0
        if self.lists:
            self._begin(0, signers)

    def _begin(self, turn, signers):
        self.turn, self.members, self.layers = turn, signers[:self.state.m.t], 0
        self.made = {(x.contest, x.number): (x.pairs, []) for x in self.lists}
        self.next = {}   # by list: the results of the layer in progress

    def is_done(self):
        return not self.lists or self.layers == self.state.m.t

    def figures(self):
        """6.7: the values that enter the state hash."""
        return u8(self.turn), u32(sum(1 << j - 1 for j in self.members)), u8(self.layers)

    def mixers(self, end, turn, signers):
        """6.5: starts a new turn."""
        require(end == self.state.decryption.end.id, "the turn names the wrong end block")
        require(not self.is_done() and turn == self.turn + 1, "no such turn is awaited")
        self._begin(turn, signers)

    def member(self, turn, layer):
        """6.4: who makes this layer."""
        require(not self.is_done() and (turn, layer) == (self.turn, self.layers),
                "no such layer is awaited")
        return self.members[layer]

    def mix(self, contest, number, data):
        require((contest, number) in self.made, "there is no such list")
        require((contest, number) not in self.next, "the list has this layer already")
        self.next[contest, number] = mix.check(self.statement(contest, number), data)

    def statement(self, contest, number):
        """The public inputs of a list's next layer."""
        s = self.state
        return mix.Statement(
            s.m.id, s.decryption.end.id, s.y, s.ceremony.public, contest, number, self.turn,
            sum(1 << j - 1 for j in self.members), self.layers, s.m.contests[contest].size,
            self.made[contest, number][0])

    def end_block(self):
        """6.4: completes the mix step once every list of ballots has been mixed."""
        if self.lists and len(self.next) == len(self.lists):
            self.made, self.next = self.next, {}
            self.layers += 1

    def rankings(self, number):
        """A contest's decrypted rankings in shuffled order, with None for an invalid one."""
        c = self.state.m.contests[number]
        numbers = [n for (contest, _), (_, opened) in self.made.items() if contest == number
                   for n in opened] if self.lists else []
        return [ranked.decode(numbers[i:i + c.width], len(c.options), c.max)
                for i in range(0, len(numbers), c.width)]
