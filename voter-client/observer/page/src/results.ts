/** Computes each contest's result as plain data. It mirrors common/audit/result.c. */
import type { Limits } from "./allocation.ts";
import { isolate } from "./bidi.ts";
import type { Contest } from "./contests.ts";
import { lotsOf, settle, vacateLists } from "./decisions.ts";
import type { Settled } from "./decisions.ts";
import type { Manifest } from "./manifest.ts";
import { isPost } from "./manifest_slate.ts";
import type { Names } from "./members.ts";
import type { LastCount } from "./count/caps.ts";
import type { Pairs } from "./count/rule.ts";
import { fromPairs, fromStages, vacanciesOf, vacancyRowsOf } from "./count/seats.ts";
import { outcomeWith } from "./outcome.ts";
import type { Outcome } from "./outcome.ts";
import type { Change } from "./manifest_run_off.ts";
import { namesOf, WITHDRAWAL } from "./notices.ts";
import { countsOf, together } from "./result_counts.ts";
import { outcomeOf, summaryOf } from "./result_outcome.ts";
import type { ContestOutcome } from "./result_outcome.ts";
import { byOption, comparedOf, roundsOf, sumsOf } from "./result_ranked.ts";
import { drawLots, hasRules } from "./result_rules.ts";
import type { Rules } from "./result_rules.ts";
import { countSlate } from "./slate.ts";
import type { Terms } from "./slate.ts";
import type { Notice, State } from "./state.ts";
import { CALLED_OFF, ways } from "./tally.ts";
import type { Tally } from "./tally.ts";
import { prospectsOf } from "./ties.ts";
import type { Prospect } from "./ties.ts";

/** The unweighted or the weighted count of a set of ballots. */
export interface Count {
  readonly isWeighted: boolean;
  readonly decimals: number;
  readonly votes: readonly number[];
  readonly blank: number;
  readonly ballots: number;
  /** The total weight of the ballots in a weighted count, and otherwise their number. */
  readonly power: number;
  /** Whether `power` may be published without exposing a small group of voters. */
  readonly isTold: boolean;
}

/** A notice, or a decision on the result, with its text in the page's language. */
export interface NoticeText {
  readonly contest: number;
  readonly kind: number;
  readonly option: number;
  readonly text: string;
}

export interface Rounds extends LastCount {
  /** If format 10 corrects this count's rule: whom it would elect, in its order. */
  readonly newestWinners: readonly number[] | null;
  /** The ballots whose first choice withdrew: `redirected` ones went to a later choice, and
   * `onlyWithdrawn` ones had none. */
  readonly redirected: number;
  readonly onlyWithdrawn: number;
  /** In format 8, each option's ballots that rank it above re-open nominations, and below it. */
  readonly againstReopen: readonly (readonly [number, number])[];
}

/** One contest's result. Right-to-left names and texts are wrapped in Unicode bidi isolates. */
export interface Result extends Settled, ContestOutcome, Terms {
  /** Whether slate.md applies, and whether it then counts again after a decline. */
  readonly isPost: boolean;
  readonly countsAgain: boolean;
  readonly isUncontested: boolean;
  /** For each winner, the later post that they gave up for this one; otherwise -1. */
  readonly movedFrom: readonly number[];
  /** This post and those on which it depends (slate.md 3.5). */
  readonly dependsOn: readonly number[];
  /** While it waits, the options that win however the earlier posts are decided (slate.md 2.4). */
  readonly winsEitherWay: readonly number[];
  readonly title: string;
  readonly options: readonly string[];
  readonly ids: readonly string[];
  /** The description of the contest and then of each option, or "". These are not isolated. */
  readonly texts: readonly string[];
  /** The number of options that have a name. The rest are unused placeholders. */
  readonly named: number;
  readonly arePoints: boolean;
  readonly max: number;
  readonly eachMax: number;
  readonly hasBlank: boolean;
  readonly hasBoth: boolean;
  readonly isByWeight: boolean;
  readonly weightName: string | null;
  readonly notices: readonly NoticeText[];
  /** How this run-off differs from the usual one. */
  readonly changes: readonly ChangeText[];
  /** For each option that won its seat in a later vote of the evening, that vote's number. */
  readonly wonInVote?: Readonly<Record<number, number>>;
  /** The options that the count leaves out, for whatever reason. */
  readonly isWithdrawn: readonly boolean[];
  readonly isCalledOff: boolean;
  readonly isWithheld: boolean;
  /** The totals over all groups; empty if any group is unpublished. */
  readonly counts: readonly Count[];
  /** The groups of districts that are counted separately. An unpublished group has no counts. */
  readonly groups: readonly {
    readonly units: readonly string[];
    readonly counts: readonly Count[];
  }[];
  readonly rule: Contest["outcome"];
  /** The contest's categories, budget, lists and minimum of votes, if it has any. `settled` is the
   * outcome under these rules after the lots. */
  readonly rules: Rules | null;
  readonly settled: Outcome | null;
  /** What an unsettled tie means for each option; empty if that is not known. */
  readonly prospects: readonly Prospect[];
  /** The options that became tied when an earlier tie was settled. */
  readonly tiedLater: readonly number[];
  /** Wording that the publisher may choose: "chosen" for "elected", and "were tied" for "are". */
  readonly hasThings?: boolean;
  readonly isTiePast?: boolean;
  /** The vacant seats for each cause (protocol.md D3). */
  readonly vacant: readonly number[];
  /** The same seats by the five rows of outcomes.md 11.2, which the sentences follow. */
  readonly vacancyRows: readonly number[];
  readonly invalidRankings: number;
  /** The STV stages; null unless this is an STV contest whose counts are published. */
  readonly rounds: Rounds | null;
  readonly seats: number;
  /** The pairwise comparisons of a Schulze or Borda contest; otherwise null. */
  readonly compared: Compared | null;
}

export interface Compared {
  /** before[i][j] is the number of voters who ranked option i above option j. */
  readonly before: Pairs;
  /** Each option's place, counted from 1; 0 if it has withdrawn. */
  readonly place: readonly number[];
}

/** A name in the page's language, or else in the election's first language. */
export const plainIn = (language: string, names: Names | null): string =>
  names?.get(language) ?? [...(names?.values() ?? [])][0] ?? "";
export const nameIn = (language: string, names: Names): string => isolate(plainIn(language, names));

export const textIn = (m: Manifest, language: string, n: Notice): string =>
  isolate(n.texts[Math.max(0, m.languages.indexOf(language))] ?? "");

/** The value that breaks an STV tie which no earlier stage resolves (ranked.md 2.7). */
export type Lot = (contest: number, stage: number, option: number) => Uint8Array;

function totalOf(c: Contest, groups: Result["groups"]): Count[] {
  if (groups.length === 0 || groups.some((g) => g.counts.length === 0)) return [];
  return ways(c).map((_, w) => groups.flatMap((g) => g.counts[w] ?? []).reduce(together));
}

function rulesOf(c: Contest & Limits, language: string): Rules | null {
  const names = (all: readonly { name: Names }[]): string[] =>
    all.map(({ name }) => nameIn(language, name));
  const { minVotes, reopen, categories, budget, apportion, lists, isFormat7, noFurtherPlaces } = c;
  if (!hasRules(c)) return null;
  return {
    ...{ minVotes, reopen, categories, budget, apportion, lists, isFormat7, noFurtherPlaces },
    ...{ isFormat8: c.isFormat8, isFormat10: c.isFormat10, kept: c.kept },
    seats: c.outcome?.seats ?? c.seats,
    unit: budget === null ? "" : nameIn(language, budget.unit),
    categoryNames: names(categories),
    listNames: names(lists.length > 0 ? lists : c.options),
  };
}

const invalidOf = (c: Contest, state: State, contest: number): number =>
  c.width > 1 ? (state.mixing?.rankingsOf(contest) ?? []).filter((r) => r === null).length : 0;

/** What the ballot says of a contest. `names` are the notices that named its placeholders. */
const ballotOf = (m: Manifest, c: Contest, names: readonly Notice[], language: string) => ({
  isPost: isPost(m, c),
  countsAgain: m.countsAgain,
  isUncontested: c.isUncontested,
  title: nameIn(language, c.title),
  options: c.options.map((o, i) => {
    const given = names[i - c.sure];
    return given === undefined ? nameIn(language, o.name) : textIn(m, language, given);
  }),
  ids: c.options.map((o) => o.id),
  texts: [c, ...c.options].map(({ description }) => plainIn(language, description)),
  arePoints: c.arePoints,
  max: c.max,
  eachMax: c.eachMax,
  hasBlank: c.blank,
  isByWeight: c.count !== "heads",
  weightName: c.weightName === null ? null : nameIn(language, c.weightName),
});

type ChangeText = Omit<Change, "name" | "reason"> & Readonly<Record<"name" | "reason", string>>;

const changesOf = ({ changes = [] }: Manifest, post: string, language: string): ChangeText[] =>
  changes
    .filter(({ posts }) => posts.includes(post))
    .map(({ name, reason, ...rest }) => ({
      ...rest,
      name: name ? nameIn(language, name) : "",
      reason: reason ? nameIn(language, reason) : "",
    }));

/** With `both`, lots can elect every tied option and leave seats vacant (outcomes.md 11.1). */
const electDrawn = (outcome: Outcome, drawn: readonly number[]): Outcome => ({
  ...outcome,
  elected: [...outcome.elected, ...drawn],
  level: outcome.level.filter((i) => !drawn.includes(i)),
});

type Setting = Readonly<{ state: State; language: string; lot: Lot; isRaised: boolean }>;

function resultOf(setting: Setting, contest: number, terms: Terms): Result {
  const { state, language, lot, isRaised } = setting;
  const [{ m }, tally, { kept }] = [state, state.tally as Tally, terms];
  const post = m.posts[contest] as Contest;
  const c = { ...post, kept, outcome: post.outcome && { ...post.outcome, kept } };
  const names = namesOf(state, contest);
  const named = c.sure + names.length;
  const notices = state.notices.filter((n) => n.contest === contest && !names.includes(n));
  const isAbsent = terms.otherPost.map(
    (won, i) =>
      won >= 0 || i >= named || notices.some((n) => n.kind === WITHDRAWAL && n.option === i),
  );
  const isWithdrawn = isAbsent.map((isOut, i) => isOut || terms.removed.includes(i));
  const own = tally.groups.flatMap((g, at) => (g.contest === contest ? [{ g, at }] : []));
  const groups = own.map(({ g, at }) => ({
    units: g.units.map((u) => nameIn(language, m.units[u]?.name ?? new Map())),
    counts: countsOf(m, state, tally, at),
  }));
  const counts = totalOf(c, groups);
  const rounds = counts.length > 0 ? roundsOf(state, c, contest, isWithdrawn, lot) : null;
  const compared = comparedOf(c, sumsOf(state, contest), isWithdrawn);
  const byPairs = compared && fromPairs(c, compared.before, compared.place);
  const unopposed = c.isUncontested && isWithdrawn.map((out) => (out ? "withdrawn" : "elected"));
  const byRanks = rounds ? fromStages(c, rounds, isWithdrawn) : byPairs;
  const ranked = unopposed ? outcomeWith(c, unopposed) : byRanks;
  const input = { contest, c, counts, isWithdrawn, isWaiting: terms.waitsFor >= 0, ranked };
  const { outcome, ...quorums } = outcomeOf(state, { ...input, isRaised });
  const seats = c.outcome?.seats ?? c.seats;
  const shown = counts.map((count) => byOption(count, rounds, compared));
  const rules = rulesOf(c, language);
  const hasBoth = c.count === "both"; // then settle() applies the lots, not drawLots()
  const lots = hasBoth ? [] : lotsOf(contest, terms.decisions);
  const votes = shown[0]?.votes ?? [];
  const byRules = rules && outcome && drawLots(rules, outcome, votes, lots);
  const counted = { outcome, named, seats, isWithdrawn: isAbsent, removed: terms.removed };
  const afterLots = hasBoth ? null : byRules;
  const decisions = settle({ ...counted, byRules: afterLots }, contest, terms.decisions);
  const final = afterLots?.settled ?? (outcome && electDrawn(outcome, decisions.byLot));
  return {
    ...terms,
    ...ballotOf(m, c, names, language),
    movedFrom: [],
    dependsOn: [],
    winsEitherWay: [],
    named,
    hasBoth,
    notices: notices.map((n) => ({ ...n, text: textIn(m, language, n) })),
    changes: changesOf(m, c.id, language),
    isWithdrawn,
    isCalledOff: own.some(({ g }) => g.fate === CALLED_OFF),
    isWithheld: !c.isUncontested && groups.every((g) => g.counts.length === 0),
    counts: shown,
    groups,
    rule: c.outcome,
    outcome,
    ...quorums,
    rules,
    settled: byRules && vacateLists(byRules.settled, c.apportion?.lists === null, decisions),
    prospects:
      byRules && !hasBoth ? prospectsOf(rules, byRules.settled, votes, decisions.status) : [],
    tiedLater: byRules?.tiedLater ?? [],
    vacant: final ? vacanciesOf({ ...c, seats }, final, rounds) : [],
    vacancyRows: final ? vacancyRowsOf({ ...c, seats }, final, rounds) : [],
    invalidRankings: invalidOf(c, state, contest),
    rounds,
    seats: c.seats,
    compared,
    ...decisions,
  };
}

/** `decisions` may continue the chain's with an evening's run-offs. */
export function resultsOf(
  m: Manifest, state: State, language: string, lot: Lot, decisions = state.decisions,
): Result[] {
  if (state.tally === null) return [];
  const count = (isRaised: boolean): Result[] =>
    countSlate(m, decisions, resultOf.bind(null, { state, language, lot, isRaised }));
  // outcomes.md 1.6 and slate.md 3.7
  const raised = state.removed.size > 0 ? count(true) : [];
  return count(false).map((r, i) => ({
    ...r,
    isChangedByRemovals: summaryOf(raised[i] ?? r) !== summaryOf(r),
  }));
}
