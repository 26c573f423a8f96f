/** Compares the statements from a hall with the chain (hall.md §4, 6.1). */
import { hex } from "./bytes.ts";
import { countsPresent, IDENTICAL, Subject } from "./hall_rules.ts";
import type { HallStatement } from "./hall_rules.ts";
import type { Entry } from "./roll.ts";
import { Role } from "./signers.ts";
import type { Party } from "./signers.ts";
import { Phase } from "./state.ts";
import type { State } from "./state.ts";

/** One author's current entry. A value is a number of signatures, or a finding. */
export interface HallEntry {
  readonly by: Party;
  readonly value: number;
  readonly first: number;
  readonly count: number;
  readonly withoutCard: number;
  readonly decisions: number;
}

export interface Compared {
  readonly entries: readonly HallEntry[];
  /** The settled or least favourable value, if there are entries. */
  readonly leading: number;
  readonly statedBy: readonly Party[];
  readonly isWitnessed: boolean;
  /** The final count, or the settled finding. */
  readonly settled: HallEntry | null;
}

export interface District extends Compared {
  readonly unit: number;
  readonly ballots: number;
  readonly surplus: number;
}

const FINDINGS = ["none", "differ", "too-close", "agree-not-certain", "agree", "identical"];

const rankOf = ({ role, index }: Party): number => (role === Role.trustee ? index : role - 5);

const isWitness = ({ m }: State, by: Party): boolean =>
  by.role === Role.trustee && !m.hall?.officials.includes(by.index);

/** Every entry about one district or contest, in chain order. */
const statedIn = (statements: readonly HallStatement[], subject: number, index: number) =>
  statements
    .filter((one) => one.subject === subject)
    .flatMap(({ by, entries }) =>
      entries
        .filter((entry) => entry.index === index)
        .map((e) => ({ ...e, by, value: subject === Subject.register ? e.count : e.finding })),
    );

/** The least value leads if it is below `expected`, and otherwise the greatest, unless a settled
 * entry overrides it (3.8, 4.3, 4.4). */
function compare(s: State, subject: number, index: number, expected = Infinity): Compared {
  const current = new Map<number, HallEntry>();
  let [settled, settlers]: [HallEntry | null, Party[]] = [null, []];
  for (const stated of statedIn(s.statements, subject, index)) {
    const own = { ...stated, first: current.get(rankOf(stated.by))?.first ?? stated.value };
    current.set(rankOf(own.by), own);
    const same = [...current.values()].filter(
      (e) =>
        e.by.role === Role.trustee &&
        e.value === own.value &&
        e.withoutCard === own.withoutCard &&
        e.decisions === own.decisions,
    );
    const isOpen = s.m.format >= 10 && (settled === null || subject === Subject.handCount);
    if (isOpen && same.includes(own) && same.length >= s.m.threshold)
      [settled, settlers] = [own, same.map(({ by }) => by)];
  }
  const entries = [...current.values()].sort((a, b) => rankOf(a.by) - rankOf(b.by));
  const isCounted = (e: HallEntry): boolean =>
    settled === null || (e.decisions > settled.decisions && settled.value !== IDENTICAL);
  const values = [...entries.filter(isCounted), ...(settled ? [settled] : [])].map((e) => e.value);
  const leading = Math.min(...values) < expected ? Math.min(...values) : Math.max(0, ...values);
  const hasSettled = (by: Party): boolean =>
    settled?.value === leading && settlers.some((other) => rankOf(other) === rankOf(by));
  const statedBy = entries.filter((e) => e.value === leading || hasSettled(e.by)).map((e) => e.by);
  const isWitnessed = statedBy.some((by) => isWitness(s, by));
  return { entries, leading, statedBy, isWitnessed, settled };
}

/** 8.2, 8.3: the fewest and the most members who were present in a district. */
function presentIn(s: State, unit: number, ballots: number, roll: number): [number, number] {
  const { settled } = compare(s, Subject.register, unit);
  const stated = statedIn(s.statements.slice(0, s.statementsSeen), Subject.register, unit);
  const authors = new Set(stated.map(({ by }) => rankOf(by)));
  if (!settled && (authors.size < 2 || !stated.some(({ by }) => isWitness(s, by))))
    return [ballots, roll];
  const all = (settled ? [settled] : stated).map((e) =>
    Math.min(Math.max(e.count + e.withoutCard, ballots), roll),
  );
  return [Math.min(...all), Math.max(...all)];
}

/** The same, by the district's whole roll. */
export const presentInDistrict = (s: State, { unit, ballots }: District): [number, number] =>
  presentIn(s, unit, ballots, s.voters.filter((v) => s.m.styles[v.style]?.unit === unit).length);

/** 8.4, 8.5: the same for a contest's unweighted count, with each district's roll taken from the
 * largest of `rolls`. Null if no register narrows them. */
export function presentOf(
  s: State,
  contest: number,
  rolls: readonly (readonly Entry[])[],
): [number, number] | null {
  if (!countsPresent(s.m)) return null;
  const sum: [number, number] = [0, 0];
  for (const unit of new Set(s.m.styles.map((style) => style.unit))) {
    const isIn = ({ style }: Entry): boolean =>
      s.m.styles[style]?.unit === unit && s.m.styles[style].contests.includes(contest);
    const ballots = s.roll.entries.filter((e, place) => isIn(e) && s.votes?.hasVoted(place)).length;
    const roll = Math.max(...rolls.map((voters) => voters.filter(isIn).length));
    const isWhole = s.m.styles.every((x) => x.unit !== unit || x.contests.includes(contest));
    const [least, most] = isWhole ? presentIn(s, unit, ballots, roll) : [ballots, roll];
    sum[0] += least;
    sum[1] += most;
  }
  return sum;
}

/** Each district's register beside its ballots; empty unless these are final, in a hall. */
export function districtsOf(s: State): District[] {
  if (s.m.hall === null || (s.phase !== Phase.ended && s.phase !== Phase.final)) return [];
  const all = s.m.units.map(() => 0);
  s.roll.entries.forEach((entry, place) => {
    const unit = s.m.styles[entry.style]?.unit ?? 0;
    if (s.votes?.hasVoted(place)) all[unit] = (all[unit] ?? 0) + 1;
  });
  return all.flatMap((ballots, unit) => {
    if (!s.m.styles.some((style) => style.unit === unit)) return [];
    const x = compare(s, Subject.register, unit, ballots);
    const surplus = x.entries.length > 0 ? Math.max(ballots - x.leading, 0) : 0;
    return [{ ...x, unit, ballots, surplus }];
  });
}

/** Each contest's findings; empty without a paper record. */
export const handCountsOf = (s: State): Compared[] =>
  s.m.hall?.hasPaperRecord ? s.m.contests.map((_, i) => compare(s, Subject.handCount, i)) : [];

/** The ballots that kiosks listed and the chain lacks. */
export const lostBallots = (s: State): number =>
  [...s.kiosks.values()]
    .flatMap(({ closing }) => closing?.waiting ?? [])
    .filter((tracker) => !s.votes?.hasBallot(tracker)).length;

/** A contest's extra ballots, with those that lost ballots may hide (4.5). */
export function extraBallots(s: State, contest: number): number {
  return districtsOf(s)
    .filter(({ unit }) => s.m.styles.some((x) => x.unit === unit && x.contests.includes(contest)))
    .reduce((sum, district) => sum + district.surplus, 0);
}

const authorName = ({ role, index }: Party): string =>
  role === Role.trustee ? `trustee-${index}` : role === Role.officer ? "officer" : "registrar";

function authors({ statedBy, isWitnessed }: Compared): string {
  const names = statedBy.map(authorName);
  return names.length === 0 ? "" : ` by=${names.join(",")} witnessed=${isWitnessed ? "yes" : "no"}`;
}

function statementLines(s: State): string[] {
  const registers = s.m.units.flatMap(({ id }, i) =>
    compare(s, Subject.register, i).entries.map(
      ({ by, value, first, withoutCard }) =>
        `register unit=${id} by=${authorName(by)} signatures=${value} first=${first}` +
        (countsPresent(s.m) ? ` without-card=${withoutCard}` : ""),
    ),
  );
  const handCounts = s.m.contests.flatMap(({ id }, i) =>
    compare(s, Subject.handCount, i).entries.map(
      ({ by, value, first, count }) =>
        `hand-count contest=${id} by=${authorName(by)} papers=${count} ` +
        `finding=${FINDINGS[value] ?? ""} first=${FINDINGS[first] ?? ""}`,
    ),
  );
  return [...registers, ...handCounts].map((line) => `statement subject=${line}`);
}

function comparisonLines(s: State): string[] {
  const registers = districtsOf(s).map((d) => {
    const signatures = d.entries.length === 0 ? "none" : `${d.leading} surplus=${d.surplus}`;
    const unit = s.m.units[d.unit]?.id ?? "";
    return `register unit=${unit} ballots=${d.ballots} signatures=${signatures}${authors(d)}`;
  });
  const present = (countsPresent(s.m) ? districtsOf(s) : []).map((d) => {
    const [least, most] = presentInDistrict(s, d);
    const id = s.m.units[d.unit]?.id ?? "";
    return `present unit=${id} least=${least} most=${most} final=${d.settled ? "yes" : "no"}`;
  });
  const handCounts = s.m.contests.map(({ id }, i) => {
    const x = compare(s, Subject.handCount, i);
    return `hand-count contest=${id} finding=${FINDINGS[x.leading] ?? ""}${authors(x)}`;
  });
  return [...registers, ...present, ...(s.m.hall?.hasPaperRecord ? handCounts : [])];
}

/** The lines of 6.1, with which tests compare the verifiers. */
export function hallLines(s: State): string[] {
  if (s.m.hall === null) return [];
  const [p, lines] = [s.m.hall.previous, [] as string[]];
  if (p !== null)
    lines.push(
      `previous number=${p.number} draft=${p.draft} first=${hex(p.first)} before=${hex(p.before)}`,
    );
  if (p?.runOff) lines.push(`run-off vote=${p.runOff.vote} posts=${p.runOff.posts.join(",")}`);
  lines.push(...statementLines(s), ...(s.phase === Phase.final ? comparisonLines(s) : []));
  if (s.successor !== null) lines.push(`next-vote successor=${hex(s.successor)}`);
  return lines;
}
