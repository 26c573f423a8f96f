"""Scottish STV (ranked.md §2), with re-open nominations (§8; protocol.md D2)."""
from .rounds import Rounds

ENCODING, FORMAT = "rankings", 3
ONE = 100000          # a vote, in hundred-thousandths


class Count(Rounds):
    DECIMALS = 5

    def run(self, papers):
        self.quota = (self.papers // (self.seats + 1) + 1) * ONE
        self.held = {o: [] for o in self.standing}         # (value, how many, ranking)
        for order, n in papers.items():
            self.give(order, n, ONE)
        self.close([], False, False)
        while self.goes_on():
            over = [self.reopen] if self.reopens() else self.above_quota()
            self.pass_on(*(self.pick(over, max) if over else self.pick_loser()), bool(over))

    def reopens(self):
        return self.reopen is not None and self.votes[self.reopen] >= self.quota

    def give(self, order, n, value):   # n ballots go to their first continuing candidate
        to = next((o for o in order if o in self.continuing), None)
        if to is not None:
            self.held[to].append((value, n, order))
            self.votes[to] += value * n

    def pass_on(self, source, by_lot, is_surplus):   # transfers a candidate's votes
        had, held = self.votes[source], self.held[source]
        self.votes[source], self.held[source] = 0, []
        if not is_surplus:
            self.continuing.remove(source)
        elif source == self.reopen:
            self.set_aside += self.quota
        else:
            self.votes[source] = self.quota
        for value, n, order in held:
            value = (had - self.quota) * value // had if is_surplus else value
            self.give(order, n, value)
        if self.limits and is_surplus and source == self.reopen:   # 8.3
            self.votes[source] = had - self.quota
        self.close([source], is_surplus, by_lot)

    def close(self, sources, is_surplus, by_lot):
        """2.4: elects those with the quota, or all if seats suffice, and records the stage."""
        if self.limits:
            self.record([], sources, is_surplus, by_lot)
            self.elect()
            return
        now = [o for o in sorted(self.continuing) if self.votes[o] >= self.quota]
        waits = self.reopen in self.continuing and (self.reopens() or max(self.votes) > self.quota)
        if len(self.continuing) <= self.open_seats() and not waits:
            now = sorted(self.continuing)
        self.record(now, sources, is_surplus, by_lot)
        if self.reopens():
            self.continuing.add(self.reopen)


count = Count
