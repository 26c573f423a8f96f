/** Compares the statements from a hall with the chain (hall.md §4, 6.1). */
import { hex } from "./bytes.ts";
import { Subject } from "./hall_rules.ts";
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
}

export interface Compared {
  readonly entries: readonly HallEntry[];
  /** The least favourable value, if there are entries. */
  readonly leading: number;
  readonly isWitnessed: boolean;
}

export interface District extends Compared {
  readonly unit: number;
  readonly ballots: number;
  readonly surplus: number;
}

const FINDINGS = ["none", "differ", "too-close", "agree-not-certain", "agree"];

const rankOf = ({ role, index }: Party): number => (role === Role.trustee ? index : role - 5);

/** The least value leads if it is below `expected`, and otherwise the greatest. */
function compare(s: State, subject: number, index: number, expected = Infinity): Compared {
  const current = new Map<number, HallEntry>();
  for (const { by, entries } of s.statements.filter((one) => one.subject === subject))
    for (const { count, finding } of entries.filter((entry) => entry.index === index)) {
      const value = subject === Subject.register ? count : finding;
      current.set(rankOf(by), { by, value, count, first: current.get(rankOf(by))?.first ?? value });
    }
  const entries = [...current.values()].sort((a, b) => rankOf(a.by) - rankOf(b.by));
  const values = entries.map(({ value }) => value);
  const leading = Math.min(...values) < expected ? Math.min(...values) : Math.max(0, ...values);
  const isWitnessed = entries.some(
    ({ by, value }) =>
      value === leading && by.role === Role.trustee && !s.m.hall?.officials.includes(by.index),
  );
  return { entries, leading, isWitnessed };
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
  const surplus = districtsOf(s)
    .filter(({ unit }) => s.m.styles.some((x) => x.unit === unit && x.contests.includes(contest)))
    .reduce((sum, district) => sum + district.surplus, 0);
  return surplus && surplus + lostBallots(s);
}

const authorName = ({ role, index }: Party): string =>
  role === Role.trustee ? `trustee-${index}` : role === Role.officer ? "officer" : "registrar";

function authors({ entries, leading, isWitnessed }: Compared): string {
  const names = entries.filter(({ value }) => value === leading).map(({ by }) => authorName(by));
  return names.length === 0 ? "" : ` by=${names.join(",")} witnessed=${isWitnessed ? "yes" : "no"}`;
}

function statementLines(s: State): string[] {
  const registers = s.m.units.flatMap(({ id }, i) =>
    compare(s, Subject.register, i).entries.map(
      ({ by, value, first }) =>
        `register unit=${id} by=${authorName(by)} signatures=${value} first=${first}`,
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
  const handCounts = s.m.contests.map(({ id }, i) => {
    const x = compare(s, Subject.handCount, i);
    return `hand-count contest=${id} finding=${FINDINGS[x.leading] ?? ""}${authors(x)}`;
  });
  return [...registers, ...(s.m.hall?.hasPaperRecord ? handCounts : [])];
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
