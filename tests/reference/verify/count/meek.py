"""Meek STV (ranked.md 2.10 to 2.13)."""
from collections import Counter

from .rounds import Rounds

ENCODING, FORMAT = "rankings", 6
REOPENS_ONE_SEAT = True
U = 1_000_000
UPDATES_MAX = 500     # in a row


class Count(Rounds):
    DECIMALS = 6

    def run(self, papers):
        self.keep = [U * (o in self.continuing) for o in range(len(self.votes))]
        self.updates, self.is_stable = 0, False
        step, continuing = ([], False, False), None
        while True:
            if continuing != self.continuing:
                continuing, paths = set(self.continuing), self.paths(papers)
            self.distribute(paths)
            self.record([] if self.limits else self.winners(), *step, keep=self.keep[:])
            if self.limits:
                self.elect(self.is_settled())
            if not self.goes_on():
                return
            step = self.begin_round()

    def is_settled(self):
        return self.is_stable or self.updates == UPDATES_MAX

    def paths(self, papers):
        """2.11: {(elected options..., option): the ballots that reach it through them}."""
        found = Counter()
        for order, n in papers.items():
            path = ()
            for o in (o for o in order if self.keep[o] > 0):
                path += (o,)
                found[path] += n
                if o in self.continuing:
                    break
        return found

    def distribute(self, paths):
        self.votes = [0] * len(self.votes)
        for (*through, option), m in paths.items():
            r = U
            for o in through:
                r = r * (U - self.keep[o]) // U
            self.votes[option] += m * r * self.keep[option] // U
        self.quota = sum(self.votes) // (self.seats + 1) + 1

    def winners(self):
        """2.12: the options elected in this round. If rounding lets more of them reach the quota
        than seats are open, none is."""
        if len(self.continuing) <= self.open_seats():
            return sorted(self.continuing)
        reached = [o for o in sorted(self.continuing) if self.votes[o] >= self.quota]
        return reached if len(reached) <= self.open_seats() else []

    def begin_round(self):
        """2.13: eliminates the options that cannot catch up, or the last one, or else lowers the
        winners' keep factors. Returns the last arguments of record()."""
        votes, over = self.votes, self.above_quota()
        s = sum(votes[o] - self.quota for o in over)
        lowest = sorted(self.unprotected(), key=lambda o: votes[o])
        is_skipped = self.have_room() or (self.approves_first and self.reopen in self.continuing)
        for j in () if is_skipped else range(len(lowest) - self.free_seats(), 0, -1):
            if self.approves_last and len(set(lowest[j:]) - {self.reopen}) < self.free_seats():
                continue                       # protocol.md E4
            if sum(votes[o] for o in lowest[:j]) + s < votes[lowest[j]]:
                return self.eliminate(lowest[:j], False)
        if s == 0 or self.is_settled():
            loser, by_lot = self.pick_loser()
            return self.eliminate([loser], by_lot)
        keep = [-(-k * self.quota // votes[o]) if o in over else k for o, k in enumerate(self.keep)]
        self.keep, self.is_stable, self.updates = keep, keep == self.keep, self.updates + 1
        return over, True, False

    def eliminate(self, losers, by_lot):
        for o in losers:
            self.continuing.remove(o)
            self.keep[o] = 0
        self.updates, self.is_stable = 0, False
        return losers, False, by_lot


count = Count
