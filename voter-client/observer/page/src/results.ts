/** The model of the result, as plain data: what common/audit/result.c computes in the programs. */
import { isolate } from "./bidi.ts";
import type { Contest } from "./contests.ts";
import { lotsOf, settle, vacateLists } from "./decisions.ts";
import type { Settled } from "./decisions.ts";
import type { Manifest } from "./manifest.ts";
import type { Names } from "./members.ts";
import { borda, schulze, stv } from "./ranked.ts";
import type { Pairs, Stv } from "./ranked.ts";
import { fromPlaces, outcomeWith, reckon } from "./outcome.ts";
import type { Outcome } from "./outcome.ts";
import { namesOf, WITHDRAWAL } from "./notices.ts";
import { countsOf, pilesOf, together } from "./result_counts.ts";
import { drawLots, hasRules } from "./result_rules.ts";
import type { Rules } from "./result_rules.ts";
import type { Notice, State } from "./state.ts";
import { CALLED_OFF, PUBLISHED, ways } from "./tally.ts";
import type { Tally } from "./tally.ts";

/** One way of counting some ballots. */
export interface Count {
  readonly isWeighted: boolean;
  readonly decimals: number;
  readonly votes: readonly number[];
  readonly blank: number;
  readonly ballots: number;
  /** Of these ballots: their number, or their weight. */
  readonly power: number;
  /** Power may be told. */
  readonly isTold: boolean;
}

/** A notice or a decision. */
export interface Said {
  readonly contest: number;
  readonly kind: number;
  readonly option: number;
  readonly text: string;
}

export interface Rounds extends Stv {
  /** Ballots that skipped a withdrawn first choice, and ballots that ranked nobody else. */
  readonly redirected: number;
  readonly onlyWithdrawn: number;
}

/** Names and texts in it are isolated for their writing direction. */
export interface Result extends Settled {
  readonly title: string;
  readonly options: readonly string[];
  /** So many of them have a name. */
  readonly named: number;
  readonly arePoints: boolean;
  readonly max: number;
  readonly eachMax: number;
  readonly hasBlank: boolean;
  readonly hasBoth: boolean;
  readonly isByWeight: boolean;
  readonly weightName: string | null;
  readonly notices: readonly Said[];
  readonly isWithdrawn: readonly boolean[];
  readonly isCalledOff: boolean;
  readonly isWithheld: boolean;
  /** All ballots together; none where some are not published. */
  readonly counts: readonly Count[];
  /** Groups that are counted apart; a group without counts was not opened. */
  readonly groups: readonly {
    readonly units: readonly string[];
    readonly counts: readonly Count[];
  }[];
  readonly rule: Contest["outcome"];
  /** What the count alone gives, before decisions. */
  readonly outcome: Outcome | null;
  /** Categories, budget, lists and minimum of votes, and their outcome after the lots. */
  readonly rules: Rules | null;
  readonly settled: Outcome | null;
  readonly invalidRankings: number;
  /** Of a ranked contest whose counts are published. */
  readonly rounds: Rounds | null;
  readonly seats: number;
  /** Where each two options are compared. */
  readonly compared: Compared | null;
}

export interface Compared {
  readonly by: "schulze" | "borda";
  /** [i][j]: who put i before j. */
  readonly before: Pairs;
  /** Of each option, from 1; 0: it has withdrawn. */
  readonly place: readonly number[];
}

/** In the language of the page, or in the election's first. */
export const nameIn = (language: string, names: Names): string =>
  isolate(names.get(language) ?? [...names.values()][0] ?? "");

export const textIn = (m: Manifest, language: string, n: Notice): string =>
  isolate(n.texts[Math.max(0, m.languages.indexOf(language))] ?? "");

/** Places on the roll that have the contest. */
function rollOf(m: Manifest, state: State, contest: number, isWeighted: boolean): bigint {
  let sum = 0;
  for (const { style, weight } of state.voters)
    if (m.styles[style]?.contests.includes(contest)) sum += isWeighted ? weight : 1;
  return BigInt(sum);
}

function outcomeOf(
  m: Manifest,
  state: State,
  contest: number,
  counts: readonly Count[],
  isWithdrawn: readonly boolean[],
): Outcome | null {
  const rule = m.contests[contest]?.outcome ?? null;
  if (rule === null || counts.length === 0) return null;
  const all = counts.map((c) => ({
    votes: c.votes.map(BigInt),
    valid: BigInt(c.power - c.blank),
    ballots: BigInt(c.power),
    decimals: c.decimals,
    roll: rollOf(m, state, contest, c.isWeighted),
  }));
  return reckon(rule, all, BigInt(counts[0]?.ballots ?? 0), isWithdrawn);
}

/** What is drawn where no round tells options apart: ranked.md 2.7. */
export type Lot = (contest: number, stage: number, option: number) => Uint8Array;

function roundsOf(
  m: Manifest,
  state: State,
  tally: Tally,
  contest: number,
  isWithdrawn: readonly boolean[],
  lot: Lot,
): Rounds | null {
  const c = m.contests[contest] as Contest;
  const own = tally.aggregates.flatMap((a, i) =>
    tally.groups[a.group]?.contest === contest ? [state.counts[i] ?? 0] : [],
  );
  const isPublished = tally.groups.some((g) => g.contest === contest && g.fate === PUBLISHED);
  if (!c.isRanked || c.comparedBy !== "" || !isPublished) return null;
  const piles = pilesOf(c, own, state, contest);
  const skipping = piles.filter(({ ranking }) => isWithdrawn[ranking[0] ?? -1]);
  const ballots = (hasNext: boolean): number =>
    skipping
      .filter(({ ranking }) => ranking.some((o) => !isWithdrawn[o]) === hasNext)
      .reduce((sum, p) => sum + Number(p.papers), 0);
  return {
    ...stv(piles, isWithdrawn, c.seats, (stage, option) => lot(contest, stage, option)),
    redirected: ballots(true),
    onlyWithdrawn: ballots(false),
  };
}

const decided = (c: Contest, elected: readonly number[]): Outcome => ({
  ...outcomeWith(
    c,
    c.options.map((_, i) => (elected.includes(i) ? "elected" : "outvoted")),
  ),
  elected,
});

function comparedOf(
  c: Contest,
  state: State,
  tally: Tally,
  contest: number,
  isWithdrawn: readonly boolean[],
): Compared | null {
  const own = tally.aggregates.flatMap((a, i) =>
    tally.groups[a.group]?.contest === contest ? [state.counts[i] ?? 0] : [],
  );
  if (c.comparedBy === "" || own.length === 0) return null;
  const before = c.options.map(() => c.options.map(() => 0));
  c.orders.forEach(([i = 0, j], at) => {
    const row = before[i];
    if (row !== undefined && j !== undefined) row[j] = own[at] ?? 0;
  });
  const place = (c.comparedBy === "borda" ? borda : schulze)(before, isWithdrawn);
  return { by: c.comparedBy, before, place };
}

/** Nobody is elected if no ballot ranks anybody. */
const seated = (c: Contest, { before, place }: Compared): Outcome =>
  before.flat().every((n) => n === 0) ? decided(c, []) : fromPlaces(c, place);

/** Under STV the votes of the first round; under Schulze and Borda, how many are placed lower. */
function byOption(c: Count, rounds: Rounds | null, compared: Compared | null): Count {
  const first = rounds?.stages[0]?.votes ?? [];
  const place = compared?.place ?? [];
  if (rounds !== null) return { ...c, votes: c.votes.map((_, i) => Number(first[i] ?? 0n) / 1e5) };
  if (compared === null) return c;
  return { ...c, votes: place.map((p) => (p === 0 ? 0 : place.filter((q) => q > p).length)) };
}

function totalOf(c: Contest, groups: Result["groups"]): Count[] {
  if (groups.length === 0 || groups.some((g) => g.counts.length === 0)) return [];
  return ways(c).map((_, w) => groups.flatMap((g) => g.counts[w] ?? []).reduce(together));
}

function rulesOf(c: Contest, language: string): Rules | null {
  const names = (all: readonly { name: Names }[]): string[] =>
    all.map(({ name }) => nameIn(language, name));
  const { minVotes, categories, budget, apportion, lists } = c;
  if (!hasRules(c)) return null;
  return {
    ...{ minVotes, categories, budget, apportion, lists },
    seats: c.outcome?.seats ?? c.seats,
    unit: budget === null ? "" : nameIn(language, budget.unit),
    categoryNames: names(categories),
    listNames: names(lists.length > 0 ? lists : c.options),
  };
}

const invalidOf = (c: Contest, state: State, contest: number): number =>
  c.width > 1 ? (state.mixing?.rankingsOf(contest) ?? []).filter((r) => r === null).length : 0;

function resultOf(m: Manifest, state: State, contest: number, language: string, lot: Lot): Result {
  const [c, tally] = [m.contests[contest] as Contest, state.tally as Tally];
  const names = namesOf(state, contest);
  const named = c.sure + names.length;
  const notices = state.notices.filter((n) => n.contest === contest && !names.includes(n));
  const isWithdrawn = c.options.map(
    (_, i) => i >= named || notices.some((n) => n.kind === WITHDRAWAL && n.option === i),
  );
  const own = tally.groups.flatMap((g, at) => (g.contest === contest ? [{ g, at }] : []));
  const groups = own.map(({ g, at }) => ({
    units: g.units.map((u) => nameIn(language, m.units[u]?.name ?? new Map())),
    counts: countsOf(m, state, tally, at),
  }));
  const counts = totalOf(c, groups);
  const rounds = roundsOf(m, state, tally, contest, isWithdrawn, lot);
  const compared = comparedOf(c, state, tally, contest, isWithdrawn);
  const winners = rounds?.stages.flatMap((s) => s.elected);
  const outcome =
    compared !== null
      ? seated(c, compared)
      : winners !== undefined
        ? decided(c, winners)
        : outcomeOf(m, state, contest, counts, isWithdrawn);
  const seats = c.outcome?.seats ?? c.seats;
  const shown = counts.map((count) => byOption(count, rounds, compared));
  const rules = rulesOf(c, language);
  const hasBoth = c.count === "both"; // then a lot just elects its option, in settle()
  const lots = hasBoth ? [] : lotsOf(contest, state.decisions);
  const byRules = rules && outcome && drawLots(rules, outcome, shown[0]?.votes ?? [], lots);
  const counted = { outcome, isWithdrawn, named, seats, byRules: hasBoth ? null : byRules };
  const decisions = settle(counted, contest, state.decisions);
  return {
    title: nameIn(language, c.title),
    options: c.options.map((o, i) => {
      const given = names[i - c.sure];
      return given === undefined ? nameIn(language, o.name) : textIn(m, language, given);
    }),
    named,
    arePoints: c.arePoints,
    max: c.max,
    eachMax: c.eachMax,
    hasBlank: c.blank,
    hasBoth,
    isByWeight: c.count !== "heads",
    weightName: c.weightName === null ? null : nameIn(language, c.weightName),
    notices: notices.map((n) => ({ ...n, text: textIn(m, language, n) })),
    isWithdrawn,
    isCalledOff: own.some(({ g }) => g.fate === CALLED_OFF),
    isWithheld: groups.every((g) => g.counts.length === 0),
    counts: shown,
    groups,
    rule: c.outcome,
    outcome,
    rules,
    settled: byRules && vacateLists(byRules.settled, c.apportion?.lists === null, decisions),
    invalidRankings: invalidOf(c, state, contest),
    rounds,
    seats: c.seats,
    compared,
    ...decisions,
  };
}

export const resultsOf = (m: Manifest, state: State, language: string, lot: Lot): Result[] =>
  state.tally === null ? [] : m.contests.map((_, i) => resultOf(m, state, i, language, lot));
