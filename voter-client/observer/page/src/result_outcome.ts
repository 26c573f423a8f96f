/** The parts of an outcome that depend on who may vote: majorities, quorums and removals. */
import type { Contest } from "./contests.ts";
import { presentOf } from "./hall.ts";
import { requiredBy } from "./quorum.ts";
import { computeOutcome, undecided } from "./outcome.ts";
import type { Outcome } from "./outcome.ts";
import type { Count } from "./results.ts";
import type { Entry } from "./roll.ts";
import type { State } from "./state.ts";

interface QuorumResult {
  /** 0 if the contest has no such quorum, or no outcome. */
  readonly needed: number;
  readonly reached: number;
}

export interface ContestOutcome {
  /** The outcome of the count alone, before lots and other decisions. */
  readonly outcome: Outcome | null;
  /** The total of which the first count's majority is a fraction, or 0 if that is not public. */
  readonly base: number;
  /** The bounds of the unweighted base `cards`, if a register narrows them. */
  readonly present: readonly [number, number] | null;
  readonly quorum: QuorumResult;
  readonly quorumWeight: QuorumResult;
  /** Whether the outcome would differ with as many eligible voters as at the opening. */
  readonly isChangedByRemovals: boolean;
}

interface Counted {
  readonly contest: number;
  /** The contest, with the options that this count protects. */
  readonly c: Contest;
  readonly isWaiting: boolean;
  /** Whether each base is at least what it was at the opening (outcomes.md 1.6). */
  readonly isRaised: boolean;
  readonly counts: readonly Count[];
  readonly isWithdrawn: readonly boolean[];
  /** The outcome of a ranked contest or an uncontested post, if its quorum is ignored. */
  readonly ranked: Outcome | null;
}

/** The outcome if each base is taken from the largest of these rolls (outcomes.md 1.5). */
function outcomeAmong(rolls: (readonly Entry[])[], state: State, counted: Counted) {
  const { m, tally } = state;
  const { contest, c, counts, isWithdrawn, isWaiting, ranked } = counted;
  const sizeOf = (voters: readonly Entry[], isWeighted: boolean): number => {
    let sum = 0;
    for (const { style, weight } of voters)
      if (m.styles[style]?.contests.includes(contest)) sum += isWeighted ? weight : 1;
    return sum;
  };
  const rollOf = (isWeighted: boolean): bigint =>
    BigInt(Math.max(...rolls.map((voters) => sizeOf(voters, isWeighted))));
  const bounds = c.outcome?.of === "cards" ? presentOf(state, contest, rolls) : null;
  const within = (n: number): number => Math.min(n, Number(rollOf(false)));
  const present = bounds && ([within(bounds[0]), within(bounds[1])] as const);
  const wayOf = (count: Count) => ({
    present:
      present && !count.isWeighted
        ? ([BigInt(present[0]), BigInt(present[1])] as const)
        : undefined,
    votes: count.votes.map(BigInt),
    valid: BigInt(count.power - count.blank),
    ballots: BigInt(count.power),
    decimals: count.decimals,
    roll: rollOf(count.isWeighted),
  });
  const ballots = counts[0]?.ballots ?? 0;
  const outcome =
    c.outcome === null || counts.length === 0
      ? ranked
      : computeOutcome(c.outcome, counts.map(wayOf), BigInt(ballots), isWithdrawn);
  const none = { needed: 0, reached: 0 };
  const { valid = 0n, ballots: cast = 0n, roll = 0n } = counts[0] ? wayOf(counts[0]) : {};
  const base = Number({ votes: valid, ballots: cast, cards: 0n, roll }[c.outcome?.of ?? "cards"]);
  if (outcome === null) return { outcome, base, present, quorum: none, quorumWeight: none };
  const groups = tally?.groups.filter((g) => g.contest === contest) ?? [];
  const quorum = { needed: requiredBy(c.quorum, () => rollOf(false)), reached: ballots };
  const quorumWeight = {
    needed: requiredBy(c.quorumWeight, () => rollOf(true)),
    reached: groups.reduce((sum, g) => sum + g.weight, 0),
  };
  const isMissed = [quorum, quorumWeight].some((q) => q.reached < q.needed);
  const kind = isMissed ? "no-quorum" : isWaiting && "depends";
  const final = kind ? undecided(outcome, kind) : outcome;
  return { outcome: final, base, present, quorum, quorumWeight };
}

export const summaryOf = ({ outcome }: Pick<ContestOutcome, "outcome">): string =>
  JSON.stringify([outcome?.kind, outcome?.elected, outcome?.level]);

export function outcomeOf(state: State, counted: Counted): ContestOutcome {
  const { voters, roll } = state;
  const atOpening = counted.isRaised ? roll.entries.filter((entry) => !roll.isVacant(entry)) : [];
  return { ...outcomeAmong([voters, atOpening], state, counted), isChangedByRemovals: false };
}
