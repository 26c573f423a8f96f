/**
 * Bounds the false ballots, and decides for each contest whether that many could matter.
 *
 * In each group, the false ballots are at most the ballots without a name plus the names of members
 * who did not vote. The first are counted, and the sample bounds the second. A member who did not
 * vote never confirms, so counting silence as a failure can only raise the bound. For the same
 * reason, the false names never outnumber the unconfirmed ones, so that cap costs no confidence.
 */
import { isHarmless } from "verifier/core.ts";
import { surplus } from "./comparison.ts";
import type { Comparison, Group, Voter } from "./comparison.ts";
import type { Contest } from "./election.ts";
import { largest, upperBound } from "./sampling.ts";

/** "missing": the member voted, but the ballot number is not among the counted ones. */
export type Answer = "yes" | "no" | "missing";
/** By Member.id. A member who is not here has not answered. */
export type Answers = ReadonlyMap<string, Answer>;

/** Rows of the list of who voted: those that could be drawn, and those that were. */
export interface Draw {
  readonly population: readonly number[];
  readonly sample: readonly number[];
  /** The ids of the members who were to be asked. Work that was saved earlier may lack them. */
  readonly asked?: readonly string[];
}

export type Verdict = "safe" | "could matter" | "cannot tell";

export interface Assessment {
  /** The answers of the sample. */
  readonly sample: Readonly<Record<Answer | "silent", number>>;
  /** The confirmations of those who were asked in addition to the sample. */
  readonly alsoConfirmed: number;
  /** Among all members: those who deny a recorded vote, and those whose vote is missing. */
  readonly denials: number;
  readonly lost: number;
  /** The ballots for which the register has no name. They are part of the bound. */
  readonly unnamed: number;
  /** The bounds on the number and the weight of false ballots. */
  readonly ballots: number;
  readonly weight: number;
  readonly verdicts: readonly Verdict[];
}

/** Members who hold at least one part in this many of the weight are always asked. */
const HEAVY = 20;

const weightOf = (all: readonly { weight: number | null }[]): number =>
  all.reduce((sum, { weight }) => sum + (weight ?? 0), 0);

const byWeight = (a: Group, b: Group): number => (b.weight ?? 0) - (a.weight ?? 0);

/** The sample, and then the voters whom it cannot vouch for: those who were added to the register
 * after the draw, and those whose weight alone would spoil the bound. */
export function votersToAsk({ voters }: Comparison, draw: Draw): Voter[] {
  const [sample, population] = [new Set(draw.sample), new Set(draw.population)];
  const total = weightOf(voters);
  const isHeavy = (weight: number): boolean =>
    weight * HEAVY >= total && weight * voters.length > total;
  const others = voters.filter((v) => !population.has(v.row) || isHeavy(v.weight ?? 0));
  return [...new Set([...voters.filter((v) => sample.has(v.row)), ...others])];
}

function verdictOf(c: Comparison, contest: Contest, ballots: number, weight: number): Verdict {
  const { doubt, voters } = contest;
  const isCompared =
    (voters === "all" || (voters === "districts" && c.hasDistricts)) &&
    (!contest.isWeighted || c.totalWeight !== null);
  if (!isCompared) return "cannot tell";
  const doubting = (m: typeof doubt.heads, most: number): typeof m => {
    const doubtful = Math.min(most, m.ballots);
    return { ...m, doubtful, counted: doubtful };
  };
  // Without weights, all ballots have the same weight on the roll.
  const each = doubt.weight.ballots / Math.max(doubt.heads.ballots, 1);
  const weighed = c.totalWeight === null ? Math.ceil(ballots * each) : weight;
  const heads = doubting(doubt.heads, ballots);
  if (!isHarmless({ ...doubt, heads, weight: doubting(doubt.weight, weighed) }))
    return contest.hasRule ? "could matter" : "cannot tell";
  const isFirm = contest.earlier.every((post) => verdictOf(c, post, ballots, weight) === "safe");
  return isFirm ? "safe" : "cannot tell";
}

/** The largest bound at which the contest is safe, even if the heaviest ballots are the false ones.
 * It is -1 if there is none. */
export function tolerance(c: Comparison, contest: Contest): number {
  const heaviest = [...c.ballots].sort(byWeight);
  const isSafe = (n: number): boolean =>
    verdictOf(c, contest, n, weightOf(heaviest.slice(0, n))) === "safe";
  return largest(-1, heaviest.length, isSafe);
}

export function assess(c: Comparison, draw: Draw, answers: Answers): Assessment {
  // Only those who were asked have a reference, so anybody else's confirmation could be forged.
  const asked = new Set(votersToAsk(c, draw));
  const answerOf = (v: Voter | undefined): Answer | "silent" => {
    const answer = v && answers.get(v.member.id);
    return v && answer && (answer !== "yes" || asked.has(v)) ? answer : "silent";
  };
  const byRow = new Map(c.voters.map((v) => [v.row, v]));
  const sample = { yes: 0, no: 0, missing: 0, silent: 0 };
  for (const row of draw.sample) sample[answerOf(byRow.get(row))]++;
  const size = draw.sample.length;
  const population = new Set(draw.population);
  const named = c.voters.filter((v) => population.has(v.row) || answerOf(v) === "yes");
  // A complaint stands even if its member can no longer be found in the register.
  const ids = new Set([...c.voters.map((v) => v.member), ...c.nonVoters].map((m) => m.id));
  const gone = (draw.asked ?? []).filter((id) => !ids.has(id) && answers.get(id) !== "yes");
  const saying = (answer: Answer): number =>
    c.voters.filter((v) => answerOf(v) === answer).length +
    gone.filter((id) => answers.get(id) === answer).length;
  const [denials, missing] = [saying("no"), saying("missing")];
  const most = Math.max(upperBound(population.size, size, size - sample.yes), denials + missing);
  // The false names are among the unconfirmed ones, and at worst they are the heaviest of those.
  const suspects = named.filter((v) => answerOf(v) !== "yes").sort(byWeight).slice(0, most);
  const unnamed = surplus(c.ballots, named);
  const ballots = Math.min(unnamed.length + suspects.length, c.ballots.length);
  const weight = Math.min(weightOf(unnamed) + weightOf(suspects), weightOf(c.ballots));
  const lost = missing + c.nonVoters.filter((m) => (answers.get(m.id) ?? "no") !== "no").length;
  // Nothing bounds lost ballots, so a sign of one leaves every outcome open.
  const hasLoss = lost > 0 || c.differences.some((d) => d.kind === "short" && d.isSerious);
  const verdicts = c.election.contests
    .map((contest) => verdictOf(c, contest, ballots, weight))
    .map((verdict) => (verdict === "safe" && hasLoss ? "cannot tell" : verdict));
  const found = { sample, alsoConfirmed: saying("yes") - sample.yes, denials, lost };
  return { ...found, unnamed: unnamed.length, ballots, weight, verdicts };
}
