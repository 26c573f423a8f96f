"""Decodes rankings from numbers, and counts them by STV, Schulze or Borda (ranked.md §1 to §3)."""
from .hashing import h, u32

ONE = 100000          # a vote, in hundred-thousandths
COUNT_MAX = 1431655766   # the most rankings that one number can encode
DIGITS = 5            # ranks in one number of a long ranking


def size(options, ranks):
    """S(n, k): the number of rankings of up to k among n options."""
    return 1 if 0 in (options, ranks) else 1 + options * size(options - 1, ranks - 1)


def ranking(number, options, ranks):
    """The ranking that has this number."""
    left, out = list(range(options)), []
    while number > 0:
        each = size(len(left) - 1, ranks - len(out) - 1)
        out.append(left.pop((number - 1) // each))
        number = (number - 1) % each
    return tuple(out)


def width(options, ranks):
    """1.2: how many numbers a mixed ballot holds."""
    return 1 if size(options, ranks) <= COUNT_MAX else -(-ranks // DIGITS)


def bound(options, ranks):
    """The exclusive upper bound on each number of a mixed ballot."""
    return size(options, ranks) if width(options, ranks) == 1 else (options + 1) ** DIGITS


def decode(numbers, options, ranks):
    """1.3: the ranking on a mixed ballot; None if its numbers encode none."""
    if width(options, ranks) == 1:
        return ranking(numbers[0], options, ranks)
    digits = [n // (options + 1) ** i % (options + 1) for n in numbers for i in range(DIGITS)]
    while digits and digits[-1] == 0:
        digits.pop()
    is_valid = len(digits) <= ranks and 0 not in digits and len(set(digits)) == len(digits)
    return tuple(digit - 1 for digit in digits) if is_valid else None


class Count:
    """Single transferable vote.  papers: {ranking: how many}."""

    def __init__(self, papers, options, seats, withdrawn=(), lot=(b"", b"", 0)):
        self.lot, self.seats = lot, seats   # lot: (election id, seed, contest), to break ties
        self.continuing = {o for o in range(options) if o not in withdrawn}
        self.stages, self.elected = [], []
        papers = {order: n for order, n in papers.items() if self.continuing & set(order)}
        self.papers = sum(papers.values())
        if self.papers == 0:
            self.quota = 0
            return
        self.quota = (self.papers // (seats + 1) + 1) * ONE
        self.held = {o: [] for o in range(options)}        # (value, how many, ranking)
        self.votes = [0] * options
        for order, n in papers.items():
            self.give(order, n, ONE)
        self.close(None, False, False)
        while len(self.elected) < seats and self.continuing:
            over = [o for o in self.elected if self.votes[o] > self.quota]
            self.pass_on(*self.pick(over or self.continuing, max if over else min), bool(over))

    def give(self, order, n, value):   # n ballots go to their first continuing candidate
        to = next((o for o in order if o in self.continuing), None)
        if to is not None:
            self.held[to].append((value, n, order))
            self.votes[to] += value * n

    def pick(self, those, best):
        """2.7: picks one candidate, breaking ties."""
        for votes in [self.votes] + [s["votes"] for s in reversed(self.stages)]:
            top = best(votes[o] for o in those)
            those = [o for o in those if votes[o] == top]
        election_id, y, contest = self.lot
        stage = u32(len(self.stages) + 1)
        return (min(those, key=lambda o: h("lot", election_id, y, u32(contest), stage, u32(o))),
                len(those) > 1)

    def pass_on(self, source, by_lot, is_surplus):   # transfers a candidate's votes
        had, held = self.votes[source], self.held[source]
        self.votes[source] = self.quota if is_surplus else 0
        self.held[source] = []
        self.continuing.discard(source)
        for value, n, order in held:
            value = (had - self.quota) * value // had if is_surplus else value
            self.give(order, n, value)
        self.close(source, is_surplus, by_lot)

    def close(self, source, is_surplus, by_lot):
        """2.4: elects those with the quota, or all if seats suffice, and records the stage."""
        now = [o for o in sorted(self.continuing) if self.votes[o] >= self.quota]
        if len(self.continuing) <= self.seats - len(self.elected):
            now = sorted(self.continuing)
        self.continuing.difference_update(now)
        self.elected += now
        self.stages.append({"votes": self.votes[:], "lost": self.papers * ONE - sum(self.votes),
                            "from": source, "surplus": is_surplus, "lot": by_lot,
                            "elected": now})


def schulze(before, standing):
    """Each option's place, from 1. Tied options share a place.

    before[i][j]: the votes that rank i above j.  standing: the options not withdrawn.
    """
    strength = {(i, j): before[i][j] if before[i][j] > before[j][i] else 0
                for i in standing for j in standing}
    for k in standing:
        for i in standing:
            for j in standing:
                strength[i, j] = max(strength[i, j], min(strength[i, k], strength[k, j]))
    place, left = {}, set(standing)
    while left:
        best = {i for i in left if all(strength[j, i] <= strength[i, j] for j in left)}
        place.update(dict.fromkeys(best, len(place) + 1))
        left -= best
    return place


def borda(before, standing):   # arguments and result as for schulze
    points = {i: sum(before[i][j] - before[j][i] for j in standing) for i in standing}
    return {i: 1 + sum(other > mine for other in points.values()) for i, mine in points.items()}
