"""What the counts in rounds share: their trace, tie-breaks and order of election."""
from bisect import insort

from ..hashing import h, u32


class Rounds:
    """
    papers: {ranking: how many}.  lot: (election id, seed, contest), to break ties.
    limits and earlier: since format 7, as caps.count passes them.
    A rule supplies DECIMALS and run(papers), which calls record() after each round.
    """

    def __init__(self, papers, options, seats, withdrawn=(), lot=(b"", b"", 0), reopen=None,
                 limits=None, earlier=()):
        self.lot, self.seats, self.reopen = lot, seats, reopen
        self.limits, self.earlier, self.has_ended = limits, earlier, False
        self.protected = earlier[-1]["kept"] if earlier else (limits or {}).get("protected", [])
        self.passed_over = earlier[-1]["passed_over"] if earlier else []
        self.standing = sorted(set(range(options)).difference(withdrawn, self.passed_over))
        self.continuing = set(self.standing)
        self.stages, self.elected = [], []     # re-open nominations appears once for each seat
        self.votes, self.quota, self.set_aside = [0] * options, 0, 0
        papers = {order: n for order, n in papers.items() if self.continuing & set(order)}
        self.papers = sum(papers.values())
        self.has_approval = reopen is not None and (limits or {}).get("format", 0) >= 8
        self.approves_first = self.has_approval and limits["format"] >= 10   # ranked.md 8.2
        self.approves_last = self.has_approval and not self.approves_first    # protocol.md E4, E5
        self.beat_reopen = {o for o in self.standing
                            if self.has_approval and self.lead(o, papers) > 0}
        if self.papers > 0 or earlier or self.protected:
            self.run(papers)

    def lead(self, option, papers):
        """ranked.md 8.5: how many more ballots rank the option above R than below it."""
        firsts = ((next((o for o in order if o in (option, self.reopen)), None), n)
                  for order, n in papers.items())
        return sum(-n if first == self.reopen else n for first, n in firsts if first is not None)

    def unapproved(self):
        """ranked.md 8.5: the continuing candidates who are not approved."""
        allowance = self.papers * len(self.elected) * 10 ** (self.DECIMALS - 5)
        return {o for o in self.unprotected() - self.beat_reopen - {self.reopen}
                if self.has_approval and self.votes[o] + allowance < self.stages[0]["quota"]}

    def have_room(self):
        """Whether protocol.md E5 applies."""
        return self.approves_last and len(self.continuing - {self.reopen}) <= self.open_seats()

    def open_seats(self):
        return self.seats - len(self.elected)

    def free_seats(self):
        return self.open_seats() - len(self.continuing.intersection(self.protected))

    def unprotected(self):
        return self.continuing.difference(self.protected)

    def goes_on(self):
        return self.open_seats() and self.continuing and not self.has_ended

    def above_quota(self):
        return sorted({o for o in self.elected if self.votes[o] > self.quota})

    def drawn(self, stage, option):
        election_id, seed, contest = self.lot
        return h("lot", election_id, seed, u32(contest), u32(stage), u32(option))

    def pick(self, those, best):
        """ranked.md 2.7: one option, and whether the lot chose it."""
        for stage in reversed(self.stages):
            top = best(stage["votes"][o] for o in those)
            those = [o for o in those if stage["votes"][o] == top]
        return min(those, key=lambda o: self.drawn(len(self.stages) + 1, o)), len(those) > 1

    def pick_loser(self):
        """The same for the fewest votes, with ranked.md 8.2 and 9.3, or protocol.md E3."""
        those = self.unapproved() if self.have_room() else self.unprotected()
        if self.approves_first:
            those = self.unapproved() or those & {self.reopen} or those
        fewest = min(self.votes[o] for o in those)
        tied = {o for o in those if self.votes[o] == fewest}
        return self.pick(tied - {self.reopen} if self.limits and len(tied) > 1 else tied, min)

    def seat(self, options):
        for o in options:
            self.elected.append(o)
            insort(self.stages[-1]["elected"], o)
            if o != self.reopen:
                self.continuing.remove(o)

    def elect(self, is_settled=False):
        """ranked.md 7.2, for the round just recorded.  is_settled: Meek's updates have stopped."""
        reached = {o for o in self.continuing if self.votes[o] >= self.quota}
        if len(reached) > self.open_seats():
            reached = set()
        if self.approves_last and self.seats == 1:
            reached -= self.unapproved()       # protocol.md E4
        self.seat(reached.intersection(self.protected))
        for o in sorted(reached & self.continuing, key=self.by_votes)[:self.free_seats()]:
            self.seat([o])
            if o == self.reopen and self.limits.get("no_further_places"):
                self.seat(self.continuing.intersection(self.protected))
                self.has_ended = True
                return
        if self.have_room():
            is_pending = self.reopen in self.stages[-1]["elected"] or \
                (self.above_quota() and not is_settled)
            if not is_pending and not self.unapproved():
                self.seat(self.continuing - {self.reopen})
        elif len(self.continuing) <= self.open_seats() and self.reopen not in self.continuing:
            left = self.continuing.union(self.elected)
            is_crowded = any("max" in x and len(left.intersection(x["options"])) > x["max"]
                             for x in self.limits.get("categories", ()))
            if is_settled or not (is_crowded and self.above_quota()):
                self.seat(list(self.continuing))
        if not self.free_seats() or self.unprotected() <= {self.reopen}:
            self.seat(self.continuing.intersection(self.protected))
            self.has_ended = True

    def record(self, elected, sources, is_surplus, by_lot, **more):
        """sources: the options whose votes or surpluses were transferred as the round began."""
        self.elected += elected
        self.continuing.difference_update(elected)
        self.stages.append({
            "votes": self.votes[:], "quota": self.quota, "set_aside": self.set_aside,
            "lost": self.papers * 10 ** self.DECIMALS - sum(self.votes) - self.set_aside,
            "from": sources[0] if len(sources) == 1 else None, "surplus": is_surplus, "lot": by_lot,
            "eliminated": [] if is_surplus else sorted(sources), "elected": elected, **more})

    def by_votes(self, option, number=None):
        """ranked.md 7.3: the option's sort key within a round, by default the last."""
        now, *before = (-s["votes"][option] for s in reversed(self.stages[:number]))
        return now, not (self.limits and option == self.reopen), before, self.drawn(0, option)

    def order(self):
        """ranked.md 7.4 and 9.4; protocol.md D1."""
        def key(o):
            won, out = (next((n for n, s in enumerate(self.stages, 1) if o in s[event]), None)
                        for event in ("elected", "eliminated"))
            return (0, won) if won else (2, -out) if out else (1, 0), self.by_votes(o, won or out)

        others = [o for o in self.standing if o not in self.protected]
        return self.protected + sorted(others, key=key) + self.passed_over if self.stages else []
