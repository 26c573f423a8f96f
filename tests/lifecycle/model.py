"""
model.py: what an election must look like after the steps so far.  It knows nothing of a server.

The model allows the losses that no design can prevent (docs/check/threat-model.md), and no others:

- Ballots cast since the newest surviving copy, or since the time that the operator restores.
  Members and the report must then say so.  The tellers' marks of spoiled papers can go with them.
- Orders given since the newest surviving copy.  The organiser must be told, and repeats them.
- The record of a count that no backup has yet.  People then have to remember it, so here the
  operator makes a backup before a closed election is lost.
- Everything, if all copies are damaged or the operator erases the election.
"""
import dataclasses
import itertools
import math
import os

from testlib.servers import coop   # the sample election of a housing co-operative

OPTIONS = ["people", "paper", "weights", "quorum", "held", "voted_list", "format_5", "as_console",
           "single_entry", "paper_only", "listed_twice", "format_6", "reopen", "many_seats", "meek",
           "rankings", "scheduled", "format_7", "no_further_places", "pictures",
           "nominations", "draft_folder_lost", "draft_server_lost", "two_drafts",
           "longer_old_draft", "slate", "replaced_trustee", "replacement_crashes",
           "replacement_lost"]
CANDIDATES = ["Zoë D'Arcy", "Trần Văn Minh", "Ruth Okafor"]
MEMBERS, MINIMUM, HOUR_S = 9, 5, 3600
REOPEN, MANY_SEATS = 2, 4   # the option that can re-open nominations; more seats than options
PHASES = {"voting": ["open"], "typing": ["open"], "counting": ["closed", "counting"],
          "held": ["final"], "published": ["final"], "cancelled": ["cancelled"]}


def allowed(options):
    """Leaves out those that the server refuses with the others, or the model cannot count."""
    refused = ["weights", "meek"] if "paper" in options else ["single_entry", "paper_only"]
    if "meek" in options and "meek" not in refused:
        ends_early = {"reopen", "no_further_places"} <= set(options)
        refused += ["weights", "many_seats",
                    *(["rankings"] if ends_early else ["reopen", "no_further_places"])]
    else:
        refused += ["rankings", "no_further_places"]
    if "nominations" not in options:
        refused += ["draft_folder_lost", "draft_server_lost", "two_drafts"]
    if not {"nominations", "two_drafts"} <= set(options):
        refused += ["longer_old_draft"]
    if not {"people", "replaced_trustee"} <= set(options):
        refused += ["replaced_trustee", "replacement_crashes", "replacement_lost"]
    if "many_seats" in options:   # its candidates would be unopposed
        refused += ["slate"]
    return [option for option in options if option not in refused]


def first_stage(options):
    return "debate" if "meeting" in options else "waiting" if "scheduled" in options else "voting"


def first_choices(ballots, standing):
    """Each candidate's votes, once those who are not standing are struck from the rankings."""
    return [sum(b.weight for b in ballots if [c for c in b.ranking if c in standing][:1] == [i])
            for i in range(len(CANDIDATES))]


def runoff_winners(ballots, standing):
    """(winner, votes when elected) of an instant run-off, for each way of breaking its ties."""
    votes = first_choices(ballots, standing)
    if majority := {(i, votes[i]) for i in standing if 2 * votes[i] > sum(votes)}:
        return majority
    if len(standing) == 2:   # the last candidate is elected without another transfer
        return {(i, votes[i]) for i in standing}
    return {winner for last in standing if votes[last] == min(votes[i] for i in standing)
            for winner in runoff_winners(ballots, standing - {last})}


@dataclasses.dataclass(eq=False)
class Ballot:
    """A member's or a paper's.  After a loss it is cast again with the same choice."""
    choice: int | None   # None is blank
    weight: int = 1
    later_choices: tuple[int, ...] = ()
    recorded_since: float | None = None
    had_receipt: bool = False
    is_spoiled: bool = False
    is_void: bool = False   # a paper's number that was given up for a new code

    def record(self, now):
        self.recorded_since, self.had_receipt = now, True

    @property
    def ranking(self):
        return [self.choice, *self.later_choices]

    @property
    def counts(self):
        return self.recorded_since is not None


@dataclasses.dataclass(eq=False)
class Member:
    number: int
    name: str
    address: str   # empty for a member who gets a letter
    ballot: Ballot
    standing: str = "online"   # or "no code", "paper", "removed", or checked in by "mistake"
    link: str | None = None    # None while a new code is on its way, or if there is none
    cancelled: set[str] = dataclasses.field(default_factory=set)
    is_settled: bool = False   # the last order about this member has been seen to work
    is_backed_up: bool = False
    has_bounced: bool = False  # the invitation with their present code came back

    def cancel_code(self, standing):
        self.has_bounced = False
        self.cancelled |= {self.link} - {None}
        self.link, self.standing, self.is_settled, self.is_backed_up = None, standing, False, False

    @property
    def voted(self):
        """As the list of who voted has it."""
        is_listed = self.standing in ("paper", "removed") or self.ballot.counts
        return self.standing if is_listed else "no"


class Model:
    """Times are seconds since 1970, and 0 is none."""

    def __init__(self, options, now):
        self.options, self.stage = options, first_stage(options)
        self.members, self.papers, self.withdrawn, self.notes = [], [], set(), []
        self.numbers = itertools.count(1)
        self.closes = int(now) // HOUR_S * HOUR_S + 14 * HOUR_S
        self.opens = self.closes - 9 * HOUR_S if "scheduled" in options else 0
        self.typing_ends = self.closes + 6 * HOUR_S if "paper" in options else 0
        self.announce_by = self.closes + 72 * HOUR_S if "held" in options else 0
        self.restores, self.once_lost, self.may_lack_spoiled = 0, [], False
        self.was_stopped = self.was_rebooted = False
        self.lacks_evidence = False   # the server cannot tell that no ballot was lost
        for number in range(MEMBERS):
            self.add(weight=1 + number % 2 * ("weights" in options))
        if "paper_only" in options:
            self.members[-1].address, self.members[-1].standing = "", "no code"

    def add(self, weight=1):
        number = next(self.numbers)
        choice = number * number // 3 % 3
        others = [i for i in range(len(CANDIDATES)) if i != choice][::1 if number % 2 else -1]
        later = tuple(others[:(number + 1) % 3]) if "rankings" in self.options else ()
        self.members.append(Member(number, coop.names(number)[-1], f"m{number}+coop@example.com",
                                   Ballot(choice, weight, later)))
        return self.members[-1]

    def having(self, standing):
        return [m for m in self.members if m.standing == standing]

    def yet_to_vote(self, first=0):
        """Those who have a code, beginning anywhere in the list."""
        return [m for m in self.members[first:] + self.members[:first]
                if m.link and not m.ballot.counts]

    def untyped(self):
        """The numbers of the papers to type.  Each mistaken check-in makes the highest spare."""
        numbers = [n for n, p in enumerate(self.papers, 1)
                   if not (p.counts or p.is_void or p.is_spoiled)]
        return numbers[:max(len(numbers) - len(self.having("mistake")), 0)]

    def spoiled(self):
        return [n for n, p in enumerate(self.papers, 1) if p.is_spoiled]

    def to_change(self, first):
        """Those whom the organiser may remove or give a new code."""
        if self.stage != "waiting":
            return self.yet_to_vote(first)
        return self.having("online")[first:] + self.having("online")[:first]

    def ballots(self):
        return [m.ballot for m in self.members] + self.papers

    def counted(self):
        return [ballot for ballot in self.ballots() if ballot.counts]

    def turnout(self):
        return len(self.counted())

    def base(self):
        """Of turnout and quorum.  Earlier releases' drafts may keep counting removed members."""
        has_removals = not os.environ.get("OLD") or not {
            "format_5", "format_6", "format_7", "paper"}.isdisjoint(self.options)
        return len(self.members) - has_removals * len(self.having("removed"))

    def quorum(self):
        return math.ceil(2 * self.base() / 3) if "quorum" in self.options else 0

    def totals(self):
        """None if too few voted for a result.  Withdrawn names are struck from rankings."""
        struck = self.withdrawn if "meek" in self.options else set()
        return None if self.turnout() < MINIMUM else first_choices(
            self.counted(), set(range(len(CANDIDATES))) - struck)

    def winners(self):
        """(winner, votes) pairs.  Nobody wins without a result or a quorum, or after a tie.  For
        one seat, Meek's rule is an instant run-off, which ends in any one of those returned."""
        if not (totals := self.totals()) or self.turnout() < self.quorum():
            return []
        to_beat = totals[REOPEN] if "reopen" in self.options else 0
        votes = {i: n for i, n in enumerate(totals) if i not in self.withdrawn and n > to_beat}
        if "many_seats" in self.options:
            return list(votes.items())
        if "meek" in self.options:
            return sorted(runoff_winners(self.counted(), set(votes)))
        best = [(i, n) for i, n in votes.items() if n == max(votes.values())]
        return best if len(best) == 1 else []
