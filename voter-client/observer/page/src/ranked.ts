/** Encodes rankings as numbers, and counts them by STV, Schulze or Borda (ranked.md §1 to §3). */
import { compare } from "./bytes.ts";

/** One whole vote. STV counts in units of 1/100,000 of a vote. */
const ONE = 100000n;

/** S(n, k): the number of rankings of at most k out of n options, including the empty one. */
export const rankings = (options: number, ranks: number): number =>
  options === 0 || ranks === 0 ? 1 : 1 + options * rankings(options - 1, ranks - 1);

/** Decodes a ranking from its number. The most preferred option comes first. */
export function rankingOf(number: number, options: number, ranks: number): number[] {
  const left = Array.from({ length: options }, (_, i) => i);
  const out: number[] = [];
  for (let rest = number; rest > 0; ) {
    const each = rankings(left.length - 1, ranks - out.length - 1);
    out.push(...left.splice(Math.floor((rest - 1) / each), 1));
    rest = (rest - 1) % each;
  }
  return out;
}

/** If a contest has at most COUNT_MAX possible rankings, a ballot encodes its ranking as one
 * number. Otherwise it holds several numbers, each of which encodes DIGITS ranks. */
const COUNT_MAX = 1431655766;
const DIGITS = 5;

/** How many numbers a shuffled ballot holds (ranked.md 1.2). */
export const widthOf = (options: number, ranks: number): number =>
  rankings(options, ranks) <= COUNT_MAX ? 1 : Math.ceil(ranks / DIGITS);

/** The exclusive upper bound of each number on a shuffled ballot. */
export const boundOf = (options: number, ranks: number): number =>
  widthOf(options, ranks) === 1 ? rankings(options, ranks) : (options + 1) ** DIGITS;

/** Encodes a ranking as the numbers on a shuffled ballot. */
export function encodeRanking(
  ranking: readonly number[],
  options: number,
  ranks: number,
): number[] {
  const width = widthOf(options, ranks);
  if (width > 1) {
    return Array.from({ length: width }, (_, k) =>
      ranking
        .slice(DIGITS * k, DIGITS * (k + 1))
        .reduce((number, option, i) => number + (option + 1) * (options + 1) ** i, 0),
    );
  }
  const steps = ranking.map((option, i) => {
    const at = option - ranking.slice(0, i).filter((earlier) => earlier < option).length;
    return 1 + at * rankings(options - i - 1, ranks - i - 1);
  });
  return [steps.reduce((a, b) => a + b, 0)];
}

/** Decodes the numbers on a shuffled ballot; null if they encode no ranking (ranked.md 1.3). */
export function decodeRanking(
  numbers: readonly number[],
  options: number,
  ranks: number,
): number[] | null {
  if (widthOf(options, ranks) === 1) return rankingOf(numbers[0] ?? 0, options, ranks);
  const digits = numbers.flatMap((n) =>
    Array.from({ length: DIGITS }, (_, i) => Math.floor(n / (options + 1) ** i) % (options + 1)),
  );
  const named = digits.filter((digit) => digit > 0);
  const isValid =
    named.length <= ranks &&
    new Set(named).size === named.length &&
    named.every((digit, i) => digits[i] === digit);
  return isValid ? named.map((digit) => digit - 1) : null;
}

export interface Stage {
  readonly votes: readonly bigint[];
  readonly lost: bigint; // votes that are exhausted or lost to rounding
  /** The option whose ballots were transferred in this stage; null in the first stage. */
  readonly from: number | null;
  readonly isSurplus: boolean;
  readonly byLot: boolean;
  readonly elected: readonly number[];
}

export interface Stv {
  readonly papers: bigint;
  readonly quota: bigint;
  readonly stages: readonly Stage[];
}

export interface Pile {
  readonly ranking: readonly number[];
  readonly papers: bigint;
}

/** Counts by single transferable vote. A tie that no earlier stage resolves is broken by `lot`: the
 * option with the smallest value is picked. */
export function stv(
  piles: readonly Pile[],
  withdrawn: readonly boolean[],
  seats: number,
  lot: (stage: number, option: number) => Uint8Array,
): Stv {
  const continuing = new Set(withdrawn.flatMap((isOut, i) => (isOut ? [] : [i])));
  const elected = new Set<number>();
  const stages: Stage[] = [];
  const votes = withdrawn.map(() => 0n);
  const next = (ranking: readonly number[]) => ranking.find((o) => continuing.has(o));
  const held = piles
    .map((p) => ({ ...p, value: ONE, at: next(p.ranking) }))
    .filter((p) => p.at !== undefined);
  const papers = held.reduce((sum, p) => sum + p.papers, 0n);
  const quota = (papers / BigInt(seats + 1) + 1n) * ONE;
  const of = (o: number): bigint => votes[o] ?? 0n;

  const count = (at: number | undefined, papersThere: bigint): void => {
    if (at !== undefined) votes[at] = of(at) + papersThere;
  };
  const close = (from: number | null, isSurplus: boolean, byLot: boolean): void => {
    const lost = votes.reduce((left, v) => left - v, papers * ONE);
    const isEnd = continuing.size <= seats - elected.size;
    const now = [...continuing].filter((o) => isEnd || of(o) >= quota);
    for (const o of now) {
      continuing.delete(o);
      elected.add(o);
    }
    stages.push({ votes: [...votes], lost, from, isSurplus, byLot, elected: now });
  };
  const pick = (options: readonly number[], sign: 1 | -1): [number, boolean] => {
    let those = options;
    for (const past of [votes, ...stages.map((s) => s.votes).reverse()]) {
      const is = (o: number): number => sign * Number(past[o] ?? 0n);
      const best = Math.max(...those.map(is));
      those = those.filter((o) => is(o) === best);
    }
    const lots = those.map((o) => ({ o, drawn: lot(stages.length + 1, o) }));
    lots.sort((a, b) => compare(a.drawn, b.drawn));
    return [lots[0]?.o ?? 0, those.length > 1];
  };

  if (papers === 0n) return { papers, quota: 0n, stages };
  for (const p of held) count(p.at, p.papers * ONE);
  close(null, false, false);
  while (elected.size < seats && continuing.size > 0) {
    const over = [...elected].filter((o) => of(o) > quota);
    const isSurplus = over.length > 0;
    const [from, byLot] = pick(isSurplus ? over : [...continuing], isSurplus ? 1 : -1);
    const had = of(from);
    continuing.delete(from);
    votes[from] = isSurplus ? quota : 0n;
    for (const p of held.filter(({ at }) => at === from)) {
      if (isSurplus) p.value = ((had - quota) * p.value) / had;
      p.at = next(p.ranking);
      count(p.at, p.papers * p.value);
    }
    close(from, isSurplus, byLot);
  }
  return { papers, quota, stages };
}

/** Pairwise preferences: [i][j] counts the votes that rank option i above option j. */
export type Pairs = readonly (readonly number[])[];
const cell = (of: Pairs, i: number, j: number): number => of[i]?.[j] ?? 0;

/** Each option's Schulze place, from 1; tied options share a place, and withdrawn ones get 0.
 * before[i][j] is the number of voters who ranked i above j. */
export function schulze(before: Pairs, withdrawn: readonly boolean[]): number[] {
  const all = withdrawn.flatMap((isOut, i) => (isOut ? [] : [i]));
  const paths = before.map((row, i) => row.map((n, j) => (n > cell(before, j, i) ? n : 0)));
  for (const k of all) {
    for (const i of all) {
      for (const j of all) {
        const row = paths[i] ?? [];
        row[j] = Math.max(cell(paths, i, j), Math.min(cell(paths, i, k), cell(paths, k, j)));
      }
    }
  }
  const place = withdrawn.map(() => 0);
  for (let left = all; left.length > 0; left = left.filter((i) => place[i] === 0)) {
    const best = left.filter((i) => left.every((j) => cell(paths, j, i) <= cell(paths, i, j)));
    for (const i of best) place[i] = all.length - left.length + 1;
  }
  return place;
}

export function borda(before: Pairs, withdrawn: readonly boolean[]): number[] {
  const all = withdrawn.flatMap((isOut, i) => (isOut ? [] : [i]));
  const points = withdrawn.map((_, i) =>
    all.reduce((sum, j) => sum + cell(before, i, j) - cell(before, j, i), 0),
  );
  const mine = (i: number): number => points[i] ?? 0;
  return withdrawn.map((isOut, i) => (isOut ? 0 : 1 + all.filter((j) => mine(j) > mine(i)).length));
}
