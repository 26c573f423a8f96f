/** Whether the doubtful members could have changed an outcome (outcomes.md §10). */
import { COUNTERS } from "./count/registry.ts";
import type { Pairs } from "./count/rule.ts";
import { extraBallots, lostBallots } from "./hall.ts";
import { allowsRunOff } from "./manifest_slate.ts";
import { requiredBy } from "./quorum.ts";
import type { Quorum } from "./quorum.ts";
import { computeOutcome, fromPlaces } from "./outcome.ts";
import type { Rule } from "./outcome.ts";
import type { Count, Result } from "./results.ts";
import type { State } from "./state.ts";

type Kind = "roll" | "ballots" | "doubtful" | "counted" | "missing" | "removed";
type Members = Record<Kind, number> & { extra?: number };
type Votes = Pick<Count, "isWeighted" | "votes" | "blank" | "decimals">;

/** The same as struct doubt_contest in common/count/doubt.h. */
interface Doubt {
  readonly method: string; // "votes", "order", a counting rule, or "" (slate.md 3.5)
  readonly rule: Rule;
  readonly quorum: Quorum;
  readonly quorumWeight: Quorum;
  readonly withdrawn: readonly boolean[];
  readonly eachMax: number;
  readonly minimum: number;
  readonly heads: Members;
  readonly weight: Members;
  readonly counts: readonly Votes[];
  readonly before: Pairs;
  readonly firstRoundLead?: number;
  readonly present?: Result["present"];
  readonly allowsRunOff?: boolean;
}

type Reach = "never" | "perhaps" | "always";

interface Standing {
  readonly elected: readonly number[];
  readonly eligible: readonly Reach[];
  readonly staysAhead: (a: number, b: number) => boolean;
}

const reach = (isNever: boolean | undefined, isAlways: boolean): Reach =>
  isNever ? "never" : isAlways ? "always" : "perhaps";

/** The ballots that could be taken from an option, and the most by which a lead could fall. */
const atRisk = (m: Members): number => m.counted + (m.extra ?? 0);
const swing = (m: Members): number => atRisk(m) + m.doubtful;

function ballotsReach(m: Members, quorum: Quorum): Reach {
  const needed = requiredBy(quorum, () => BigInt(m.roll + m.removed));
  return reach(m.ballots + m.missing < needed, needed === 0 || m.ballots - atRisk(m) >= needed);
}

function byVotes(d: Doubt, m: Members, count: Votes): Standing {
  const { votes, blank, decimals, isWeighted } = count;
  const withoutExtra = (n: number): bigint => BigInt(Math.max(n - (m.extra ?? 0), 0));
  const all = m.ballots + m.doubtful - m.counted;
  const [ballots, valid] = [withoutExtra(all), withoutExtra(all - blank)];
  const roll = BigInt(m.roll + m.removed);
  const [fewest, highest] = (isWeighted ? null : d.present) ?? [0, m.roll + m.removed];
  const present = [
    withoutExtra(Math.max(fewest, all)),
    BigInt(Math.min(highest + m.missing, Number(roll))),
  ] as const;
  const full = { votes: votes.map(BigInt), valid, ballots, roll, decimals, present };
  const { elected, least, most } = computeOutcome(d.rule, [full], d.rule.quorum, d.withdrawn);
  const [gain, loss] = [m.doubtful * d.eachMax, atRisk(m) * d.eachMax];
  return {
    elected,
    eligible: votes.map((v, i) =>
      reach(d.withdrawn[i] || v + gain < Number(least[0]), v - loss >= Number(most[0])),
    ),
    staysAhead: (a, b) => (votes[a] ?? 0) - loss > (votes[b] ?? 0) + gain,
  };
}

function byPairs({ method, rule, before, withdrawn }: Doubt, m: Members): Standing {
  const running = [...withdrawn.keys()].filter((i) => !withdrawn[i]);
  const { places, isAhead } = COUNTERS[method] ?? {};
  const isRanked = before.flat().some((n) => n > atRisk(m));
  return {
    elected: fromPlaces(rule, places?.(before, running) ?? []).elected,
    eligible: withdrawn.map((isOut) => reach(isOut, isRanked)),
    staysAhead: (a, b) => isAhead?.(before, running, a, b, swing(m)) ?? false,
  };
}

/** Whether a bound is known for this kind of contest. */
export const hasBound = ({ method, rule }: Doubt): boolean =>
  (method === "votes" || method === "order" || COUNTERS[method]?.isAhead !== undefined) &&
  !rule.apportion &&
  (rule.reopen ?? -1) < 0;

/** Whether this count's winners, or its whole order where that matters, stay the same whatever the
 * doubtful members did (outcomes.md 10.6). False also if no bound is known for the method. */
function keepsCount(d: Doubt, count: Votes): boolean {
  const { method, rule } = d;
  const hasVotes = method === "votes" || method === "order";
  const m = count.isWeighted ? d.weight : d.heads;
  if ((d.firstRoundLead ?? 0) > swing(m)) return true;
  if (!hasBound(d)) return false;
  const { elected, eligible, staysAhead } = hasVotes ? byVotes(d, m, count) : byPairs(d, m);
  const running = [...eligible.keys()].filter((i) => eligible[i] !== "never");
  if (method === "order" || rule.categories?.length || rule.budget) {
    const behind = running.map((a) => running.filter((b) => staysAhead(a, b)).length);
    return !eligible.includes("perhaps") && new Set(behind).size === running.length;
  }
  return running.every((i) =>
    elected.includes(i)
      ? eligible[i] === "always"
      : elected.length === rule.seats && elected.every((winner) => staysAhead(winner, i)),
  );
}

/** Whether the doubtful members cannot have changed the contest: neither whether it is published,
 * nor whether its quorums are met, nor who wins (outcomes.md 10.3). */
export function isHarmless(d: Doubt): boolean {
  const published = ballotsReach(d.heads, d.minimum);
  const quorums = [ballotsReach(d.heads, d.quorum), ballotsReach(d.weight, d.quorumWeight)];
  if (swing(d.heads) === 0) return true;
  if (published !== "always" || d.counts.length === 0)
    return published === "never" && d.heads.ballots > atRisk(d.heads);
  if (quorums.includes("never")) return true;
  return !quorums.includes("perhaps") && d.counts.every((count) => keepsCount(d, count));
}

/** outcomes.md 10.2, without the publisher's statements. With `isSurplusOnly`, only a hall's extra
 * ballots are doubtful (hall.md 4.5). */
function membersOf(
  state: State,
  contest: number,
  isWeighted: boolean,
  isSurplusOnly = false,
): Members {
  const m = { roll: 0, ballots: 0, doubtful: 0, counted: 0, missing: 0, removed: 0 };
  let heaviest = 0;
  state.roll.entries.forEach((entry, place) => {
    const [isLate, isRemoved] = [state.roll.isVacant(entry), state.removed.has(place)];
    const [weight, hasBallot] = [isWeighted ? entry.weight : 1, state.votes?.hasVoted(place)];
    if (isLate && !state.votes?.changed.has(place)) return;
    if (!state.m.styles[entry.style]?.contests.includes(contest)) return;
    heaviest = Math.max(heaviest, weight);
    if (!isRemoved) m.roll += weight;
    if (hasBallot) m.ballots += weight;
    if (isSurplusOnly) return;
    if (isRemoved) m.removed += weight;
    if (isLate || isRemoved || state.papers.has(place))
      m[hasBallot ? "counted" : "missing"] += weight;
  });
  const extra = Math.min(extraBallots(state, contest) * heaviest, m.ballots);
  const lost = extraBallots(state, contest) && Math.min(lostBallots(state) * heaviest, m.roll);
  const doubtful = m.counted + m.missing + lost;
  return { ...m, doubtful, counted: m.counted + lost, missing: m.missing + lost, extra };
}

/** outcomes.md 10.8. */
const isSingleSeatRanking = (r: Result): boolean =>
  Boolean(r.rounds?.stages[0]) &&
  r.seats === 1 &&
  !r.rules?.categories.length &&
  !r.previous &&
  r.waitsFor < 0;

/** The winner's first-round votes less all others, or 0 unless that is a lead. */
function firstRoundLeadOf(r: Result): number {
  const [votes = [], winner = -1] = [r.counts[0]?.votes, r.outcome?.elected[0]];
  const lead = 2 * (votes[winner] ?? 0) - votes.reduce((sum, n) => sum + n, 0);
  return isSingleSeatRanking(r) ? Math.max(lead, 0) : 0;
}

/** Whether two candidates compete for one seat under STV. That lead is then the whole margin. */
export const isTwoWayRanking = (r: Result): boolean =>
  isSingleSeatRanking(r) &&
  (r.rules?.reopen ?? -1) < 0 &&
  r.isWithdrawn.filter((isOut) => !isOut).length === 2;

/** The input of outcomes.md §10, or null if the contest was called off or needs no vote. */
export function doubtOf(state: State, r: Result, index: number, members = membersOf): Doubt | null {
  const c = state.m.contests[index];
  if (c === undefined || r.isCalledOff) return null;
  const seats = c.isRanked ? c.seats : 1;
  const method = c.isRanked ? c.method : c.outcome || c.max === 1 ? "votes" : "order";
  return {
    ...c,
    method: r.waitsFor >= 0 || (r.previous && (c.isRanked || c.categories.length)) ? "" : method,
    rule: c.outcome ?? { ...c, seats, needed: "most", of: "votes", quorum: 0n },
    withdrawn: r.isWithdrawn,
    minimum: c.tooSmall === "publish" ? 0 : state.m.publishMin,
    heads: members(state, index, false),
    weight: members(state, index, true),
    counts: r.counts,
    before: r.compared?.before ?? [],
    firstRoundLead: firstRoundLeadOf(r),
    present: r.present,
    allowsRunOff: allowsRunOff(c),
  };
}

/** outcomes.md 10.6: whether, after a missed majority, the same options stand in the run-off. */
export function keepsRunOff(d: Doubt, { outcome }: Result): boolean {
  const { seats, categories } = d.rule;
  if (outcome?.kind !== "decided" || d.method !== "votes" || !d.allowsRunOff) return true;
  const places = 2 * seats - outcome.elected.length;
  if (categories?.length || places === seats || swing(d.heads) === 0) return true;
  return d.counts.every(({ votes, isWeighted }) => {
    const m = isWeighted ? d.weight : d.heads;
    const order = votes.filter((_, i) => !d.withdrawn[i]).sort((a, b) => b - a);
    const [last = 0, next] = order.slice(places - 1);
    return next === undefined || last - next > swing(m) * d.eachMax;
  });
}

function areHarmless(state: State, results: readonly Result[], isSurplusOnly = false): boolean[] {
  const harmless = results.map((r, i) => {
    const d = doubtOf(state, r, i, (s, k, way) => membersOf(s, k, way, isSurplusOnly));
    return !d || (isHarmless(d) && keepsRunOff(d, r));
  });
  return results.map((r) => r.dependsOn.every((i) => harmless[i]));
}

/** For each contest, whether late members, removals and papers are proved not to matter. */
export function areDoubtsHarmless(state: State, results: readonly Result[]): boolean[] {
  if (state.removed.size + state.papers.size + (state.cardChanges[3] ?? 0) === 0)
    return results.map(() => true);
  return areHarmless(state, results);
}

/** The same for a hall's extra ballots alone. */
export const isSurplusHarmless = (state: State, results: readonly Result[]): boolean[] =>
  state.statements.length === 0 ? results.map(() => true) : areHarmless(state, results, true);
