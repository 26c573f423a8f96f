/** Parses the manifest's contests and ballot styles (formats-files.md 2.4 to 2.7, 2.11, 2.12). */
import { RULES } from "./count/registry.ts";
import { readDetails, readPicture } from "./details.ts";
import type { Details } from "./details.ts";
import { demand } from "./fault.ts";
import { COMPARED, layoutOf } from "./layout.ts";
import type { Layout } from "./layout.ts";
import * as limits from "./limits.ts";
import { mostSeatsOf, readOptionKeys, readRules } from "./manifest_allocation.ts";
import type { ContestRules, Option } from "./manifest_allocation.ts";
import { demandKeys } from "./manifest_keys.ts";
import type { Maths } from "./maths.ts";
import { demandDifferent } from "./members.ts";
import type { Fields, Names } from "./members.ts";
import type { Rule } from "./outcome.ts";
import { nameOfNeeded, readNeeded, readQuorums } from "./quorum.ts";
import type { Quorums } from "./quorum.ts";
import { boundOf, rankingOf, rankings, widthOf } from "./ranked.ts";
import { readReopen } from "./reopen.ts";
import { rootOf } from "./units.ts";
import type { Unit } from "./units.ts";

export type Format = 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10;

/** Maps each contest type to whether voters award points in it. */
export const TYPES = new Map([
  ["choose", false],
  ["score", true],
  ["ranked", false],
]);

export interface Contest extends ContestRules, Details, Quorums {
  readonly id: string;
  readonly title: Names;
  readonly options: readonly Option[];
  /** The number of named options. The remaining ones are placeholder candidates. */
  readonly sure: number;
  /** The number of choices that are tallied: options, rankings or pairs (ranked.md 5.1). */
  readonly choices: number;
  /** True only among Slate.posts, for a post that needs no vote. */
  readonly isUncontested: boolean;
  readonly isRanked: boolean;
  /** Whether a ranking may have ties. */
  readonly mayBeEqual: boolean;
  /** Whether the list of options is rotated, so that its first option varies between voters. */
  readonly isRotated: boolean;
  readonly isShuffled: boolean;
  /** If ballots are shuffled, each holds `width` numbers below this bound. Otherwise 0. */
  readonly rankings: number;
  readonly width: number;
  /** The rankings or ordered pairs that a ranked contest tallies, after an empty first entry. */
  readonly orders: readonly (readonly number[])[];
  /** The counting rule of a ranked contest, or "", and whether its ballots are encoded as pairs. */
  readonly method: string;
  readonly isCompared: boolean;
  readonly ranks: number;
  readonly seats: number;
  readonly arePoints: boolean;
  readonly min: number;
  readonly max: number;
  readonly eachMax: number;
  readonly blank: boolean;
  readonly count: "heads" | "weight" | "both";
  readonly tooSmall: "withhold" | "publish";
  readonly weightDecimals: number;
  readonly weightName: Names | null;
  /** The rule that decides who is elected. Null for ranked contests and if none is defined. */
  readonly outcome: (Rule & { readonly isByLot: boolean }) | null;
}

export interface Style {
  readonly unit: number;
  readonly contests: readonly number[];
  readonly layout: Layout;
}

/** Parses how votes are weighted and whether small counts are published (formats-files.md 2.4). */
function readCount(f: Fields, format: Format, weights: boolean, languages: readonly string[]) {
  if (format === 1) {
    return { count: "weight", tooSmall: "withhold", weightDecimals: 0, weightName: null } as const;
  }
  const count = f.word("count", "heads", "weight", "both");
  const tooSmall = f.word("too_small", "withhold", "publish");
  demand(weights || count === "heads", `${f.where}.count needs weights`);
  if (count === "heads") return { count, tooSmall, weightDecimals: 0, weightName: null };
  return {
    count,
    tooSmall,
    weightDecimals: f.int("weight_decimals", 0, limits.DECIMALS_MAX),
    weightName: f.has("weight_name") ? f.names("weight_name", languages) : null,
  };
}

/** Parses the rule for who is elected (formats-files.md 2.11). */
function readOutcome(
  f: Fields,
  format: Format,
  mostSeats: number,
  { arePoints, min }: Pick<Contest, "arePoints" | "min">,
): Contest["outcome"] {
  if (!f.has("needed")) return null;
  const needed = readNeeded(f, format);
  const rule = {
    needed,
    seats: f.int("seats", 1, mostSeats),
    isByLot: f.word("tie", "again", "lot") === "lot",
    // From format 5 on, only the contest's own `quorum` is used.
    quorum: BigInt(format < 5 && f.has("quorum") ? f.int("quorum", 1, limits.VOTERS) : 0),
  };
  if (needed === "most") return { ...rule, of: "votes" };
  demand(!arePoints, `${f.where}.needed is a part, and points have no whole`);
  const of = f.word("needed_of", "votes", "ballots", "cards", "roll");
  demand(of !== "votes" || min > 0, `${f.where}.needed_of counts who chose nothing`);
  return { ...rule, of };
}

/** Parses the keys of a ranked contest, and derives how its ballots are encoded (ranked.md §4). */
function readOrders(f: Fields, options: number) {
  const method = f.word("rule", ...RULES.map((rule) => rule.name));
  const isCompared = RULES.some((rule) => rule.name === method && rule.encoding === "pairs");
  const mayBeEqual = f.has("equal") && f.bool("equal");
  demand(!mayBeEqual || isCompared, `${f.where}.equal needs comparisons`);
  const ranks = f.int("ranks", 1, options - 1);
  const keys = { method, isCompared, ranks, orders: [[]], rankings: 0, width: 0 };
  if (isCompared) {
    demand(options <= 16, `${f.where} compares too many options`);
    demand(ranks === options - 1, `${f.where} lets voters name too few options`);
    const all = Array.from({ length: options }, (_, i) => i);
    const pairs = all.flatMap((i) => all.filter((j) => j !== i).map((j) => [i, j]));
    return { ...keys, orders: [[], ...pairs] };
  }
  const length = rankings(options, ranks);
  return length > 128
    ? { ...keys, rankings: boundOf(options, ranks), width: widthOf(options, ranks) }
    : { ...keys, orders: Array.from({ length }, (_, i) => rankingOf(i, options, ranks)) };
}

/** Parses the options. Placeholder candidates must come last (formats-files.md 2.14). */
function readOptions(
  f: Fields,
  format: Format,
  isRanked: boolean,
  languages: readonly string[],
): Pick<Contest, "options" | "sure"> {
  let sure = 0;
  const list = f.each("options", isRanked ? 2 : 1, isRanked ? 40 : limits.OPTIONS);
  const options = list.map((o, i) => {
    demandKeys(o, format, "option");
    const more = readOptionKeys(o, languages, format);
    const option = { id: o.id(), name: o.names("name", languages), ...more };
    const isSpare = o.has("spare") && o.bool("spare");
    demand(isSpare || sure === i, `${o.where} stands behind a spare one`);
    if (!isSpare) sure++;
    const picture = isSpare ? null : readPicture(o, "picture");
    o.end();
    return { ...option, picture };
  });
  demandDifferent(options.map((o) => o.id), "options");
  return { options, sure };
}

export function readContest(
  f: Fields,
  format: Format,
  weights: boolean,
  languages: readonly string[],
): Contest {
  const type = f.word("type", ...TYPES.keys());
  const arePoints = TYPES.get(type) === true;
  const isRanked = type === "ranked";
  demand(!isRanked || format > 2, `${f.where} is ranked`);
  demandKeys(f, format, "contest", isRanked ? "ranked" : "marked");
  const { options, sure } = readOptions(f, format, isRanked, languages);
  const ranked = isRanked
    ? readOrders(f, options.length)
    : { orders: [], method: "", isCompared: false, ranks: 0, rankings: 0, width: 0 };
  demand(ranked.width <= 1 || format >= 4, `${f.where} has too many rankings`);
  const choices = isRanked ? ranked.orders.length - 1 : options.length;
  const most = format === 1 ? limits.EACH_MAX : limits.EACH_MAX_2;
  const eachMax = arePoints ? f.int("each_max", 1, most) : 1;
  const max = isRanked ? 1 : f.int("max", 1, options.length * eachMax);
  const min = isRanked ? 1 : f.int("min", 0, max);
  demand(sure >= (isRanked ? 2 : 1), `${f.where} has too few names`);
  demand(min <= sure * eachMax, `${f.where}.min is more than voters can give`);
  const order = format >= 3 ? f.word("order", "fixed", "rotated", "shuffled") : "fixed";
  demand(order !== "shuffled" || format >= 5, `${f.where}.order needs format 5`);
  const mostSeats = mostSeatsOf(f, format, options.length, isRanked);
  const contest = {
    id: f.id(),
    title: f.names("title", languages),
    options,
    sure,
    choices,
    isUncontested: false,
    isRanked,
    mayBeEqual: f.members.get("equal") === true,
    isRotated: order === "rotated",
    isShuffled: order === "shuffled",
    ...ranked,
    seats: isRanked ? f.int("seats", 1, mostSeats) : 0,
    arePoints,
    min,
    max,
    eachMax,
    blank: isRanked || f.bool("blank"),
    ...readCount(f, format, weights && !isRanked, languages),
  };
  const outcome = isRanked ? null : readOutcome(f, format, mostSeats, contest);
  const quorums =
    format >= 5 && (isRanked || outcome !== null)
      ? readQuorums(f, weights)
      : { quorum: Number(outcome?.quorum ?? 0n), quorumWeight: 0 };
  const hasPlaces = format >= 6 ? isRanked : ranked.isCompared;
  const context = {
    languages,
    options,
    seats: outcome?.seats ?? contest.seats,
    decidedBy: outcome ? nameOfNeeded(outcome.needed) : hasPlaces ? "places" : "",
    isOpenEnded: contest.count === "both" || sure < options.length,
  };
  const allocation = readRules(f, context);
  const hasMinimum = allocation.categories.some((category) => category.min > 0);
  demand(!isRanked || ranked.isCompared || !hasMinimum, `${f.where} reserves too many seats`);
  const since = { isFormat7: format >= 7, isFormat8: format >= 8, isFormat10: format >= 10 };
  const rules = readReopen(f, contest, { ...allocation, ...since });
  const details = readDetails(f, languages, format);
  f.end();
  const rule = outcome && { ...outcome, ...rules };
  return { ...contest, ...rules, ...details, ...quorums, outcome: rule };
}

export function readStyles(
  maths: Maths,
  f: Fields,
  units: readonly Unit[],
  contests: readonly Contest[],
): Style[] {
  const list = f.each("styles", 1, limits.STYLES);
  demandDifferent(
    list.map((s) => s.id()),
    "styles",
  );
  const styles = list.map((s, label): Style => {
    const unit = units.findIndex((u) => u.id === s.id("unit"));
    const places = s
      .list("contests", 1, limits.STYLE_CONTESTS)
      .map((id) => contests.findIndex((c) => c.id === id));
    demand(unit >= 0, `${s.where}.unit is none`);
    demand(
      places.every((c, i) => c > (places[i - 1] ?? -1)),
      `${s.where}.contests are not in order`,
    );
    s.end();
    const rules = places.map((c) => {
      const { choices, eachMax, min, max, blank, ...ranked } = contests[c] as Contest;
      const { isCompared, ranks, options, rankings: all, width } = ranked;
      const most = options.length * ranks;
      const numbers = { options: width, eachMax: all - 1, max: width * (all - 1) };
      if (all > 0) return { label: c, ...numbers, min: 0, blank: 0 };
      return !isCompared
        ? { label: c, options: choices, eachMax, min, max, blank: Number(blank) }
        : { label: c, options: options.length, eachMax: ranks, min, max: most, blank: COMPARED };
    });
    return { unit, contests: places, layout: layoutOf(maths, label, rules) };
  });
  contests.forEach((c, i) => {
    demand(
      styles.some((s) => s.contests.includes(i)),
      `no style has the contest ${c.id}`,
    );
  });
  return styles;
}

/** The number of encrypted totals in one count (weighted or unweighted) of a contest. */
export const slotsOf = (c: Contest): number =>
  c.rankings > 0 ? 0 : c.choices + Number(c.blank);

/** Whether a decrypted value seeds the random tie-break of this contest (ranked.md 2.8). */
export const decryptsLot = (format: Format, c: Contest): boolean =>
  format >= 4 && c.isRanked && !c.isCompared;

/** Checks the limit on encrypted totals and, from format 2 on, that all districts of a contest have
 * the same root district (formats-files.md 2.6, 2.3). */
export function demandTallyLimits(
  format: Format,
  units: readonly Unit[],
  contests: readonly Contest[],
  styles: readonly Style[],
): void {
  let sums = Number(contests.some((c) => decryptsLot(format, c)));
  contests.forEach((c, i) => {
    const voting = new Set(styles.filter((s) => s.contests.includes(i)).map((s) => s.unit));
    sums += voting.size * slotsOf(c) * (c.count === "both" ? 2 : 1);
    const roots = new Set([...voting].map((u) => rootOf(units, u)));
    demand(format === 1 || roots.size === 1, `the units of ${c.id} lead to several roots`);
  });
  demand(sums <= limits.AGGREGATES, "there are too many totals to decrypt");
}
