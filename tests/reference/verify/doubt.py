"""Whether doubtful members could have changed a contest's own count (outcomes.md §10)."""
from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from . import outcome, quorum, winners
from .count import borda
from .manifest_slate import allows_run_off

NEVER, PERHAPS, ALWAYS = range(3)
Standing = tuple[list[int], list[int], Callable[[int, int], bool]]   # winners, reach, stays ahead


@dataclass
class Members:
    """10.2: R, B, D, C, M and X."""
    roll: int
    ballots: int
    doubtful: int
    counted: int
    missing: int
    extra: int

    @property
    def at_risk(self) -> int:
        return self.counted + self.extra

    @property
    def swing(self) -> int:
        return self.at_risk + self.doubtful

    def reach(self, rule: Any) -> int:
        needed = quorum.required(rule, self.roll)
        return _reach(self.ballots + self.missing < needed,
                      needed == 0 or self.ballots - self.at_risk >= needed)


def _reach(is_never: bool, is_always: bool) -> int:
    return NEVER if is_never else ALWAYS if is_always else PERHAPS


class Doubt:
    """One contest. `places` are the doubtful ones on the roll, and `extra` a hall's ballots."""

    def __init__(self, audit: Any, number: int, places: set[int], extra: int) -> None:
        self.audit, self.number, self.c = audit, number, audit.m.contests[number]
        self.places, self.extra = places, extra
        post = winners.posts_of(audit).get(number)
        self.gone = post.left_out if post else audit.passed_over(number)
        self.is_first_count = not post or (post.counts == 1 and not post.waits_for)
        self.is_waiting = bool(post and post.waits_for)
        self.groups = [g for g in audit.result() if g["contest"] == self.c.id]
        self.has_counts = all(g["counts"] for g in self.groups)
        self.standing = set(range(len(self.c.options))) - self.gone
        self.is_stv = self.c.is_ranked and not self.c.is_compared

    def members(self, is_weighted: bool) -> Members:
        state = self.audit.state
        voters = {v.index: v.weight if is_weighted else 1 for at_opening in (False, True)
                  for v in state.electorate(self.number, at_opening)}

        def weight(places: Any) -> int:
            return sum(n for place, n in voters.items() if place in places)

        roll = weight(voters.keys() - state.removed)
        heaviest, ballots = max(voters.values(), default=0), weight(state.live)
        lost = min(sum(state.lost().values()) * heaviest, roll) if self.extra else 0
        own, counted = weight(self.places), weight(self.places & state.live.keys())
        return Members(roll + weight(self.places & state.removed), ballots, own + lost,
                       counted + lost, own - counted + lost, min(self.extra * heaviest, ballots))

    def _is_single_seat_ranking(self) -> bool:
        """10.8."""
        return bool(self.is_stv and self.c.seats == 1 and "categories" not in self.c.rules and
                    self.is_first_count and self._rounds())

    def _rounds(self) -> list[Any]:
        return list(winners.of_rounds(self.audit, self.number)["rounds"])

    def has_bound(self) -> bool:
        """Can it be shown to be close?"""
        if self.is_waiting or self.c.rules.keys() & {"reopen", "apportion"}:
            return False
        if not self.is_first_count:   # slate.md 3.5
            return not self.c.is_ranked and "categories" not in self.c.rules
        return not self.is_stv or (self._is_single_seat_ranking() and len(self.standing) == 2)

    def _has_safe_lead(self, m: Members) -> bool:
        if not self._is_single_seat_ranking():
            return False
        votes, reopen = list(self._rounds()[0]["votes"].values()), self.c.rules.get("reopen")
        best = max(n for i, n in enumerate(votes) if i != reopen)
        one = 10 ** winners.of_rounds(self.audit, self.number)["decimals"]
        return bool(2 * best - sum(votes) > m.swing * one)

    def _by_votes(self, way: dict[str, Any], m: Members) -> Standing:
        """10.4, 10.5."""
        c, votes, more = self.c, way["votes"], m.doubtful - m.counted
        full = {**way, "ballots": way["ballots"] + more - m.extra,
                "valid": max(way["valid"] + more - m.extra, 0), "roll": m.roll,
                "fewest": max(way.get("fewest", 0), way["ballots"] + more) - m.extra,
                "most": min(way.get("most", m.roll) + m.missing, m.roll)}
        found = outcome.from_votes({
            "needed": c.needed or "most", "of": (c.needed and c.needed_of) or "votes", "quorum": 0,
            "seats": c.seats if c.needed else 1, "ballots": 0, "ways": [full], **c.rules,
            "withdrawn": [i in self.gone for i in range(len(votes))]})
        gain, loss = m.doubtful * c.each_max, m.at_risk * c.each_max
        return (found["elected"],
                [_reach(i in self.gone or n + gain < found["least"][0],
                        n - loss >= found["most"][0]) for i, n in enumerate(votes)],
                lambda a, b: votes[a] - loss > votes[b] + gain)

    def _by_pairs(self, m: Members) -> Standing:
        pairs, swing = self.audit.ballots_of(self.number), m.swing

        def margin(a: int, b: int) -> int:
            return int(pairs.get((a, b), 0) - pairs.get((b, a), 0))

        def stays_ahead(a: int, b: int) -> bool:
            if self.c.rule is not borda:
                return margin(a, b) > swing
            lead = sum(margin(a, i) - margin(b, i) for i in self.standing)
            return lead > swing * 2 * (len(self.standing) - 1)

        is_ranked = any(n > m.at_risk for n in pairs.values())
        return (winners.outcomes(self.audit)[self.c.id]["elected"],
                [_reach(i in self.gone, is_ranked) for i in range(len(self.c.options))],
                stays_ahead)

    def _keeps(self, standing: Standing) -> bool:
        """10.6."""
        elected, reach, stays_ahead = standing
        c, running = self.c, [i for i, found in enumerate(reach) if found != NEVER]
        has_rule = c.is_ranked or c.needed is not None
        if c.rules.keys() & {"categories", "budget"} or (not has_rule and c.max > 1):
            behind = {sum(stays_ahead(a, b) for b in running) for a in running}
            return PERHAPS not in reach and len(behind) == len(running)
        return all(reach[i] == ALWAYS if i in elected else
                   len(elected) == (c.seats if has_rule else 1) and
                   all(stays_ahead(winner, i) for winner in elected) for i in running)

    def keeps_run_off(self) -> bool:
        """10.6."""
        c, has_doubt = self.c, self.members(False).swing > 0
        found = winners.outcomes(self.audit).get(c.id) if has_doubt else None
        if not found or found["kind"] != "decided" or c.is_ranked or "categories" in c.rules or \
                not allows_run_off(c):
            return True
        places = 2 * c.seats - len(found["elected"])
        return not c.seats < places < len(self.standing) or all(
            votes[places - 1] - votes[places] > m.swing * c.each_max
            for way, m in self._ways()
            for votes in [sorted((way["votes"][i] for i in self.standing), reverse=True)])

    def _ways(self) -> list[tuple[dict[str, Any], Members]]:
        weighted = {"heads": [False], "weight": [True], "both": [False, True]}[self.c.count]
        return list(zip(winners.ways(self.audit, self.number, self.groups, False),
                        map(self.members, weighted)))

    def is_harmless(self) -> bool:
        """10.3."""
        c, heads = self.c, self.members(False)
        if heads.swing == 0 or any(g["fate"] == "called off" for g in self.groups):
            return True
        published = heads.reach(0 if c.is_published else self.audit.m.publish_min)
        if published != ALWAYS or not self.has_counts:
            return published == NEVER and heads.ballots > heads.at_risk
        quorums = [self.members(key != "quorum").reach(rule) for key, rule in c.quorums.items()]
        if set(quorums) - {ALWAYS}:
            return NEVER in quorums
        if self.is_stv or not self.has_bound():
            return self._has_safe_lead(heads)
        if c.is_ranked:
            return self._keeps(self._by_pairs(heads))
        return all(self._keeps(self._by_votes(way, m)) for way, m in self._ways())
