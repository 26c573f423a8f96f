/**
 * The facts (names, numbers and outcomes) that a result page may state about one contest. They
 * correspond to the tables of results.c, ranked.c and districts.c in
 * voter-client/observer/site, and to the explanations of common/explain/result_explain.c.
 */
import { sum } from "./allocation.ts";
import { exactly, inSentence, required, row } from "./fact.ts";
import type { Fact, Value } from "./fact.ts";
import type { Reason } from "./outcome.ts";
import {
  amountText,
  detailsOf,
  headlineOf,
  labelOf,
  listLabel,
  listsOf,
  namesOf,
  noticesOf,
  shareText,
} from "./outcome_words.ts";
import type { Report } from "./report.ts";
import { columnsOf, earlierCounts, hasOtherPost, orderOf, partOf } from "./result_query.ts";
import { hasSeat, rowsOf, votes, wholeOf, withStatus } from "./result_query.ts";
import { isEligible } from "./result_rules.ts";
import type { Rules } from "./result_rules.ts";
import type { Compared, Count, Result } from "./results.ts";
import { roundFacts } from "./round_facts.ts";
import { counted, number, say } from "./say.ts";
import { listTie } from "./ties.ts";

const UNITS_NAMED = 6;

/** The rows of a table of votes: name, details, outcome, votes and percentage. */
export const voteRows = (r: Result, c: Count): string[][] =>
  rowsOf(r, c).map((i) => [
    r.options[i] ?? "",
    detailsOf(r, i),
    labelOf(r, i),
    number(votes(c, i), c.decimals),
    shareText(votes(c, i), wholeOf(r, c)),
  ]);

/** The rows of a table of party lists, with the same columns as voteRows(). */
export function listRows(r: Result): string[][] {
  const lists = r.rules?.lists.length ? listsOf(r) : [];
  const whole = sum(lists.map((list) => Number(list.votes)));
  return lists.map((list) => [
    list.name,
    "",
    listLabel(r, list),
    number(Number(list.votes), r.counts[0]?.decimals),
    shareText(Number(list.votes), whole),
  ]);
}

function tableFacts(r: Result): Fact[] {
  const blank = inSentence("blank", ...r.counts.map((c) => number(c.blank, c.decimals)));
  return [
    ...listRows(r).map((cells) => row(r, "list", cells)),
    ...r.counts.flatMap((c) => voteRows(r, c)).map((cells) => row(r, "votes", cells)),
    inSentence("weight", r.isByWeight && (r.weightName ?? false)),
    inSentence(
      "whole",
      ...r.counts.map((c) => wholeOf(r, c) > 1 && number(wholeOf(r, c), c.decimals)),
    ),
    ...(r.hasBlank && r.counts.length > 0 ? [required(blank)] : []),
  ];
}

/** The weakest winner's lead over the strongest loser, and the scale that magnifies it. */
function marginFacts(r: Result): Fact[] {
  const [c] = r.counts;
  if (c === undefined) return [];
  const order = orderOf(r, c);
  const hasRule = r.outcome !== null;
  const seats = r.outcome?.elected.length ?? 1;
  const [last, next] = [order[seats - 1], order[seats]];
  const lead = votes(c, last) - votes(c, next);
  const points = r.arePoints ? 0 : partOf(lead, wholeOf(r, c));
  const aboveHalf = Math.floor((votes(c, order[0]) * 100000) / wholeOf(r, c)) - 50000;
  const reach = aboveHalf < 900 ? 1 : 5;
  return [
    inSentence(
      "margin",
      ...(hasRule ? [r.options[last ?? -1], number(lead, c.decimals), r.options[next ?? -1]] : []),
      points > 0 && number(points, 1),
      points > 0 && !hasRule && r.options.length !== 2 && r.options[next ?? -1],
    ),
    exactly("scale", `${50 - reach} %`, "50 %", `${50 + reach} %`),
  ];
}

function unitsText(units: readonly string[]): string {
  const more = units.length - UNITS_NAMED;
  const first = units.slice(0, UNITS_NAMED).join(", ");
  return more > 0 ? `${first} ${say(counted("and %u more", "and %u more", more), more)}` : first;
}

function districtCells(r: Result, c: Count | undefined, order: readonly number[]): Value[] {
  if (c === undefined) return [say("not published")];
  const cell = (n: number): string[] => [shareText(n, wholeOf(r, c)), number(n, c.decimals)];
  return [...order.flatMap((i) => cell(votes(c, i))), r.hasBlank && number(c.blank, c.decimals)];
}

function districtFacts(r: Result): Fact[] {
  if (r.isCalledOff || r.isWithheld || r.groups.length < 2) return [];
  const tables = (r.hasBoth ? [0, 1] : [0]).flatMap((way) => {
    const c = r.counts[way];
    const order = c === undefined ? [...Array(r.named).keys()] : columnsOf(r, c);
    return [
      required(inSentence("district-columns", ...order.map((i) => r.options[i]))),
      ...r.groups.map((g) =>
        row(r, "district", [unitsText(g.units), ...districtCells(r, g.counts[way], order)]),
      ),
    ];
  });
  return [inSentence("district-weight", r.isByWeight && (r.weightName ?? false)), ...tables];
}

function pairFacts(r: Result, { before }: Compared): Fact[] {
  const order = r.counts[0] === undefined ? [] : orderOf(r, r.counts[0]);
  const wins = (i: number): Value[] => order.map((j) => j !== i && number(before[i]?.[j] ?? 0));
  return [
    required(inSentence("columns", ...order.map((i) => r.options[i]))),
    ...order.map((i) => row(r, "pairs", [r.options[i], ...wins(i)])),
  ];
}

/** Whether any ballot contributed to the seat of this elected option. */
function hasSupport(r: Result, option: number): boolean {
  if (r.compared !== null) return r.compared.before[option]?.some((n) => n > 0) ?? false;
  const stages = r.rounds && [...r.rounds.earlier, r.rounds].flatMap((count) => count.stages);
  const counts = stages ?? r.counts.slice(0, 1);
  return counts.some((count) => Number(count.votes[option]) > 0);
}

function limitValues(rules: Rules): Value[] {
  const { apportion, budget, seats, minVotes } = rules;
  const tenths = (n: number): string => (n % 10 === 0 ? number(n / 10) : number(n, 1));
  return [
    apportion !== null && apportion.firstDivisor > 10 && tenths(apportion.firstDivisor),
    apportion !== null && apportion.threshold > 0 && tenths(apportion.threshold),
    budget !== null && amountText(rules, budget.amount),
    budget !== null && seats < budget.costs.length && seats,
    minVotes > 0 && number(minVotes),
    ...rules.categories.flatMap(({ min, max }, k) => [
      ...(min > 0 ? [min, rules.categoryNames[k]] : []),
      ...(max < Infinity ? [max, rules.categoryNames[k]] : []),
    ]),
  ];
}

function ruleFacts(r: Result, rules: Rules): Fact[] {
  const { reasons = [], lists = [] } = r.settled ?? {};
  const order = r.counts[0] === undefined ? [] : orderOf(r, r.counts[0]);
  const passedOver = (reason: Reason): number[] =>
    order.filter((i) => reasons[i] === reason && r.status[i] === "not elected");
  const capped = rules.categoryNames.flatMap((name, k) =>
    passedOver(k).length === 0 ? [] : [...namesOf(r, passedOver(k)), name],
  );
  const unfilled = rules.categories.map(
    ({ options, min }, k) =>
      options.filter((i) => isEligible(reasons[i])).length < min && rules.categoryNames[k],
  );
  const isSettled = lists.every((list) => list.reason !== "tied");
  const unawarded = isSettled ? rules.seats - sum(lists.map((list) => list.seats)) : 0;
  return [
    inSentence("limits", ...limitValues(rules), r.options[rules.reopen]),
    inSentence("capped", ...capped),
    inSentence("unfilled", ...unfilled),
    inSentence("reserved", ...namesOf(r, passedOver("reserved"))),
    inSentence("vacant", unawarded + sum(lists.map((list) => list.vacant))),
  ];
}

function tieFacts(r: Result): Fact[] {
  const [{ settled }, [c]] = [r, r.counts];
  if (c === undefined) return [];
  const inLists = (r.rules?.lists ?? []).flatMap(({ options }) =>
    settled === null ? [] : namesOf(r, listTie(options, settled, c.votes)),
  );
  const later = orderOf(r, c).filter((i) => r.tiedLater.includes(i));
  const laterWith = (n: number): Value[] => namesOf(r, later.filter((i) => votes(c, i) === n));
  return [
    inSentence("broken-ties", ...inLists),
    inSentence("later-ties", ...[...new Set(later.map((i) => votes(c, i)))].flatMap(laterWith)),
  ];
}

function vacancyValues(r: Result, seats: number): Value[] {
  const [won, unopposed, capped, behind, rest] = r.vacancyRows.map((n) => n > 0 && n);
  const reopen = r.options[r.rules?.reopen ?? -1];
  const hasDeclined = r.previous !== null || withStatus(r, "declined").length > 0;
  const explainsRest = seats > 1 || reopen !== undefined || hasDeclined;
  return [won, won && reopen, unopposed, capped, behind, behind && reopen, explainsRest && rest];
}

/** The figures of rule_majority. */
function fractionOf({ rule }: Result): Value {
  const n = rule?.needed;
  if (typeof n !== "object") return false;
  return n.numerator === n.denominator ? 100 : `${n.numerator}/${n.denominator}`;
}

function outcomeFacts(r: Result): Fact[] {
  const seats = r.rule?.seats ?? r.seats;
  const namesSeats = Boolean(r.rules?.apportion) || (seats > 1 && !r.rules?.budget);
  const tieWinners = (r.outcome?.level ?? []).filter((i) => withStatus(r, "elected").includes(i));
  const unsupported = withStatus(r, "elected").filter((i) => !hasSupport(r, i));
  const holders = (status: string): Value[] =>
    namesOf(r, [...r.options.keys()].filter((i) => r.status[i] === status && hasSeat(r, i)));
  return [
    inSentence("seats", fractionOf(r), namesSeats && seats),
    inSentence("needed", number(Number(r.outcome?.least[0] ?? 0n), r.counts[0]?.decimals)),
    inSentence("tie", ...namesOf(r, r.outcome?.level ?? [])),
    inSentence("tie-winners", ...namesOf(r, tieWinners)),
    inSentence("tied-alone", ...namesOf(r, withStatus(r, "level"))),
    inSentence("unsupported", ...namesOf(r, unsupported)),
    inSentence("winners", ...withStatus(r, "elected").map((i) => r.options[i])),
    inSentence("vacancies", ...vacancyValues(r, seats)),
    inSentence("declined-seats", ...holders("declined")),
    inSentence("annulled-seats", ...holders("annulled")),
    inSentence("invalid", r.invalidRankings),
    ...(r.rules === null ? [inSentence("limits")] : ruleFacts(r, r.rules)),
  ];
}

/** The sentences of common/explain/result_open.c. */
function missedFacts(r: Result): Fact[] {
  const [[c], needed] = [r.counts, r.rule?.needed];
  if (c === undefined || r.outcome === null) return [];
  const hasBase = needed !== "most" && !r.rules?.minVotes && r.base > 0;
  const share = hasBase ? [fractionOf(r), number(r.base, c.decimals)] : [];
  const leftOut = sum(c.votes.filter((_, i) => r.isWithdrawn[i]));
  const lost = "not elected"; // as a last argument, build.js would take it for a message
  const losers = withStatus(r, lost);
  const best = losers.filter((i) => votes(c, i) === votes(c, losers[0]));
  return [
    inSentence("missed", number(Number(r.outcome.least[0] ?? 0n), c.decimals), ...share),
    inSentence("missed-left-out", number(leftOut, c.decimals)),
    inSentence("missed-tie", ...namesOf(r, best)),
  ];
}

/** The sentences of common/explain/result_slate.c. */
function slateFacts(r: Result, posts: readonly Result[]): Fact[] {
  const all = [...r.options.keys()];
  const others = all.flatMap((i) => {
    const gaveUp = r.status[i] === "elected" ? r.movedFrom[i] : -1;
    const post = posts[(hasOtherPost(r, i) ? r.otherPost[i] : gaveUp) ?? -1];
    return post ? [r.options[i], post.title] : [];
  });
  const runOffs = all.filter((i) => r.byRunOff.includes(i) && r.status[i] === "elected");
  const recounts = [r, ...earlierCounts(r)].flatMap(({ previous, isWithdrawn }) => [
    ...namesOf(r, all.filter((i) => isWithdrawn[i] && previous?.isWithdrawn[i] === false)),
    ...namesOf(r, all.filter((i) => previous?.outcome?.elected.includes(i))),
  ]);
  return [
    inSentence("run-offs", ...runOffs.flatMap((i) => [r.options[i], r.wonInVote?.[i]])),
    inSentence("other-posts", ...others),
    inSentence("earlier-counts", ...recounts),
    inSentence("either-way", ...r.winsEitherWay.map((i) => r.options[i])),
  ];
}

/** The charts and tables of one count. */
export const figureFacts = (r: Result): Fact[] => [
  ...marginFacts(r),
  ...tableFacts(r),
  ...(r.rounds === null ? [] : roundFacts(r, r.rounds)),
  ...(r.compared === null ? [] : pairFacts(r, r.compared)),
];

/** All facts of a contest. The caller prefixes their data-fact keys with the contest's index, as in
 * "c0.". `isSure` is true if the page says that every check passed. */
export const contestFacts = (r: Result, all: Report, isSure: boolean): Fact[] => [
  required(exactly("title", r.title)),
  row(r, "outcome", [headlineOf(r, all.results, isSure)]),
  exactly("summary", r.title, headlineOf(r, all.results, isSure)),
  ...figureFacts(r),
  ...slateFacts(r, all.results),
  ...noticesOf(r).map((text) => required(exactly("notice", text))),
  inSentence("minimum", all.publishMin),
  ...outcomeFacts(r),
  ...missedFacts(r),
  ...tieFacts(r),
  ...districtFacts(r),
];
