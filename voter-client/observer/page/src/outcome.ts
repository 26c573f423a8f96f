/** Determines who is elected, by the rule in the manifest (docs/spec/outcomes.md). */
import { allocate, costOf, exceeded } from "./allocation.ts";
import type { Claim, Limits } from "./allocation.ts";
import { total } from "./count/stages.ts";
import { requiredBy } from "./quorum.ts";
import type { Fraction } from "./quorum.ts";

export type Needed = "most" | "half" | "two-thirds" | "three-quarters";
export type Base = "votes" | "ballots" | "cards" | "roll";

/** The totals of a contest, unweighted or weighted. */
export interface Totals {
  readonly votes: readonly bigint[];
  readonly valid: bigint;
  readonly ballots: bigint;
  readonly roll: bigint;
  /** The decimal places of the weights. If it is 2, a count of 100 is one vote. */
  readonly decimals?: number;
  /** The bounds of the base `cards`, if a register narrows them (hall.md 8.4). */
  readonly present?: readonly [bigint, bigint] | undefined;
}

export interface Apportion {
  readonly method: "dhondt" | "sainte-lague" | "hare";
  /** The first Sainte-Laguë divisor, in tenths. */
  readonly firstDivisor: number;
  /** The share of the votes that a list needs to get seats, in thousandths. */
  readonly threshold: number;
  /** The candidates of each list, or null if the options themselves are the lists. */
  readonly lists: readonly (readonly number[])[] | null;
  /** The most seats that each list can take; Infinity if there is no limit. */
  readonly sizes: readonly number[];
}

export interface Rule extends Limits {
  readonly needed: Needed | Fraction;
  readonly of: Base;
  readonly quorum: bigint;
  readonly minVotes?: number;
  readonly apportion?: Apportion | null;
}

/** Why an option was or was not elected (outcomes.md §6). A number is the index of the category
 * whose cap was reached. */
export type Reason =
  | "undecided"
  | "elected"
  | "tied"
  | "withdrawn"
  | "too-few-votes"
  | "outvoted"
  | "reserved"
  | "over-budget"
  | "stopped"
  | "below-threshold"
  | "reopen"
  | "below-reopen"
  | number;

export interface ListResult {
  readonly votes: bigint;
  readonly seats: number;
  /** How many of the list's seats stay empty because it has too few candidates. */
  readonly vacant: number;
  readonly reason: Reason;
}

export interface Outcome {
  readonly kind: "decided" | "no-quorum" | "depends";
  /** The votes needed to be elected, for each count (unweighted or weighted). They can depend on
   * how many voting cards were issued: `least` assumes the fewest possible, and `most` the
   * most. */
  readonly least: readonly bigint[];
  readonly most: readonly bigint[];
  readonly elected: readonly number[];
  /** The options that are tied for a seat, which was therefore not awarded. */
  readonly level: readonly number[];
  readonly reasons: readonly Reason[];
  readonly spent: number;
  readonly lists: readonly ListResult[];
}

/** The votes needed for each kind of majority of a given base (protocol.md 8.7). */
const LEAST: Record<Needed, (base: bigint) => bigint> = {
  most: () => 1n,
  half: (base) => base / 2n + 1n,
  "two-thirds": (base) => (2n * base + 2n) / 3n,
  "three-quarters": (base) => (3n * base + 3n) / 4n,
};

const leastOf = (needed: Rule["needed"], base: bigint): bigint =>
  typeof needed === "string" ? LEAST[needed](base) : BigInt(requiredBy(needed, () => base));

const BASES: Record<Base, (way: Totals) => readonly [bigint, bigint]> = {
  votes: (way) => [way.valid, way.valid],
  ballots: (way) => [way.ballots, way.ballots],
  cards: (way) => way.present ?? [way.ballots, way.roll],
  roll: (way) => [way.roll, way.roll],
};

const larger = (a: bigint, b: bigint): bigint => (a > b ? a : b);

/** Awards seats to options and returns each option's Reason (outcomes.md §3, §4, §6). Without
 * categories or a budget, this is the rule of protocol.md 8.8. */
function seatOptions(
  limits: Limits,
  votes: readonly bigint[],
  needed: bigint,
  withdrawn: readonly boolean[],
  winners: readonly number[] = [],
): Reason[] {
  const { kept = [] } = limits;
  const votesOf = (i: number): bigint => (kept.includes(i) ? total(votes) + 1n : (votes[i] ?? 0n));
  const barred = votes.map((n, i): Reason | null => {
    if (kept.includes(i)) return null;
    if (withdrawn[i]) return "withdrawn";
    if (i === limits.reopen) return "reopen"; // outcomes.md 1.8; protocol.md D2
    if (n < needed) return "too-few-votes";
    return n > votesOf(limits.reopen ?? -1) || winners.includes(i) ? null : "below-reopen";
  });
  const sizes = barred.map((reason) => Number(reason === null));
  const { seats, tied, overrun } = allocate(limits, sizes, (i) => [votesOf(i), 1n]);
  const hasLimits = (limits.categories ?? []).length > 0 || Boolean(limits.budget);
  return votes.map((own, i): Reason => {
    if (barred[i]) return barred[i];
    if (seats[i] === 1) return "elected";
    if (tied.includes(i)) return "tied";
    const atItsTurn = seats.map((n, k) => (k === i ? 1 : votesOf(k) > own ? n : 0));
    const limit = exceeded(limits, sizes, atItsTurn);
    const isStopped = overrun.some((k) => votesOf(k) > own);
    if (isStopped && (limit === null || limit === "over-budget")) return "stopped";
    const isOpen = hasLimits && atItsTurn.filter(Boolean).length < limits.seats;
    return limit ?? (isOpen ? "undecided" : "outvoted");
  });
}

const standing = (reason: Reason | undefined): number =>
  reason === "elected" ? 2 : Number(reason === "tied");

/** A list's claim to its next seat, when it already has `held` seats (outcomes.md 5.2). */
function claimOf(how: Apportion, votes: bigint, held: bigint, seats: bigint, all: bigint): Claim {
  if (how.method === "hare") return [votes * seats - held * all, 1n];
  if (how.method === "dhondt") return [votes, held + 1n];
  return [votes, held === 0n ? BigInt(how.firstDivisor) : 20n * held + 10n];
}

/** Apportions seats among party lists, and then among their candidates (outcomes.md §5). */
function seatLists(
  seats: number,
  how: Apportion,
  votes: readonly bigint[],
  withdrawn: readonly boolean[],
): Pick<Outcome, "reasons" | "lists"> {
  const votesOf = (i: number): bigint => votes[i] ?? 0n;
  const members = how.lists ?? votes.map((_, i) => (withdrawn[i] ? [] : [i]));
  const sums = members.map((names) => total(names.map(votesOf)));
  const barred = sums.map((v, l): Reason | null => {
    if (members[l]?.length === 0) return "withdrawn";
    if (1000n * v < BigInt(how.threshold) * total(sums)) return "below-threshold";
    return v === 0n ? "too-few-votes" : null;
  });
  const all = total(sums.filter((_, l) => barred[l] === null));
  const sizes = members.map((names, l) =>
    barred[l] === null ? (how.sizes[l] ?? 0) - names.filter((i) => withdrawn[i]).length : 0,
  );
  const won = allocate({ seats }, sizes, (l, held) =>
    claimOf(how, sums[l] ?? 0n, BigInt(held), BigInt(seats), all),
  );
  const reasons = votes.map((): Reason => "withdrawn");
  const lists = members.map((names, l): ListResult => {
    const [held, isTied] = [won.seats[l] ?? 0, won.tied.includes(l)];
    const order = names.filter((i) => !withdrawn[i]);
    order.sort((a, b) => Number(votesOf(b) - votesOf(a)));
    order.forEach((i, place) => {
      const isNext = isTied && place === held;
      reasons[i] = barred[l] ?? (place < held ? "elected" : isNext ? "tied" : "outvoted");
    });
    return {
      votes: sums[l] ?? 0n,
      seats: held,
      vacant: how.lists === null ? 0 : Math.max(0, held - order.length),
      reason: barred[l] ?? (isTied ? "tied" : held > 0 ? "elected" : "outvoted"),
    };
  });
  return { lists, reasons: how.lists === null ? lists.map((list) => list.reason) : reasons };
}

/** Builds a decided Outcome from each option's Reason. */
export function outcomeWith(limits: Limits, reasons: readonly Reason[]): Outcome {
  const having = (reason: Reason): number[] => reasons.flatMap((r, i) => (r === reason ? [i] : []));
  const seats = reasons.map((r) => Number(r === "elected"));
  const [elected, level, spent] = [having("elected"), having("tied"), costOf(limits, seats)];
  return { kind: "decided", least: [], most: [], elected, level, reasons, spent, lists: [] };
}

/** The same outcome, but with nobody elected or tied (outcomes.md 1.5). */
export const undecided = (outcome: Outcome, kind: Outcome["kind"]): Outcome => ({
  ...outcome,
  ...{ kind, elected: [], level: [], spent: 0 },
  reasons: outcome.reasons.map(() => "undecided"),
  lists: outcome.lists.map(({ votes }) => ({ votes, seats: 0, vacant: 0, reason: "undecided" })),
});

/** Computes a contest's outcome. `ways` holds one count, or the unweighted and the weighted count,
 * in which case an option must win in both (outcomes.md 1.3). */
export function computeOutcome(
  rule: Rule,
  ways: readonly Totals[],
  ballots: bigint,
  withdrawn: readonly boolean[],
): Outcome {
  const neededAt = (end: 0 | 1): bigint[] =>
    ways.map((way) => {
      const minVotes = BigInt(rule.minVotes ?? 0) * 10n ** BigInt(way.decimals ?? 0);
      return larger(larger(1n, minVotes), leastOf(rule.needed, BASES[rule.of](way)[end]));
    });
  const [least, most] = [neededAt(0), neededAt(1)];
  const seatBy = (needed: readonly bigint[]): Reason[] =>
    ways
      .map((way, w) => seatOptions(rule, way.votes, needed[w] ?? 1n, withdrawn))
      .reduce((a, b) => a.map((r, i) => (standing(b[i]) < standing(r) ? (b[i] ?? r) : r)));
  const how = rule.apportion ?? null;
  const { reasons, lists } = how
    ? seatLists(rule.seats, how, ways[0]?.votes ?? [], withdrawn)
    : { reasons: seatBy(least), lists: [] };
  // The outcome stays open if it depends on how many cards were issued (protocol.md 8.9).
  const depends = !how && seatBy(most).some((r, i) => standing(r) !== standing(reasons[i]));
  const outcome = { ...outcomeWith(rule, reasons), least, most, lists };
  if (ballots < rule.quorum) return undecided(outcome, "no-quorum");
  if (depends) {
    const kept = reasons.map((_, i): Reason => (rule.kept?.includes(i) ? "elected" : "undecided"));
    return { ...outcomeWith(rule, kept), kind: "depends", least, most }; // slate.md 3.3
  }
  if (how?.lists !== null) return outcome;
  return { ...outcome, elected: lists.flatMap((list, i) => (list.seats > 0 ? [i] : [])) };
}

/** The outcome of a ranked contest. Places count from 1, and 0 marks a withdrawn option. Those
 * who `won` an STV count need not be placed above re-open nominations. */
export function fromPlaces(limits: Limits, places: readonly number[], won: number[] = []): Outcome {
  const claims = places.map((place) => BigInt(places.length + 1 - place));
  const withdrawn = places.map((place) => place === 0);
  return outcomeWith(limits, seatOptions(limits, claims, 1n, withdrawn, won));
}
