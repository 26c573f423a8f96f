/** Adds up the encrypted ballots, and decides which totals are decrypted (protocol.md 8). */
import { u32, u64, u8, ZERO32 } from "./bytes.ts";
import { decryptsLot, slotsOf } from "./contests.ts";
import type { Contest } from "./contests.ts";
import type { Manifest } from "./manifest.ts";
import { SUITE } from "./maths.ts";
import type { Maths, Pair } from "./maths.ts";
import { Terms } from "./engine.ts";
import { listMax } from "./mix.ts";
import { inMixOrder } from "./mixing.ts";
import type { Votes } from "./votes.ts";

export const PUBLISHED = 0;
export const WITHHELD = 1;
export const CALLED_OFF = 2;

export interface Group {
  readonly contest: number;
  readonly unit: number;
  /** The districts whose ballots the group contains, in ascending order. */
  readonly units: readonly number[];
  readonly ballots: number;
  readonly weight: number;
  readonly fate: number; // PUBLISHED, WITHHELD or CALLED_OFF
}

export interface Aggregate {
  readonly group: number;
  readonly slot: number;
  readonly sum: Pair;
  readonly isOpened: boolean;
  /** The largest value that this total can decrypt to. */
  readonly bound: number;
}

/** A list of one contest's ballots that are shuffled together (ranked.md 6.2). */
export interface Ballots {
  readonly contest: number;
  readonly list: number;
  readonly width: number;
  /** The ciphertexts, `width` for each ballot. */
  readonly pairs: readonly Pair[];
}

interface Cell {
  unit: number;
  units: number[];
  ballots: number;
  weight: number;
}

const FLUSH = 4096; // the terms that a Sum collects before it adds them up

/** The counts that a contest has: unweighted ("heads"), weighted, or both. */
export const ways = (c: Contest): readonly ("heads" | "weight")[] =>
  c.count === "both" ? ["heads", "weight"] : [c.count];

/** A running sum of weighted group elements, evaluated in batches (protocol.md 3.2). */
class Sum {
  private readonly terms = new Terms();

  constructor(private readonly maths: Maths) {}

  add(k: bigint, p: Uint8Array): void {
    this.terms.add(k, p);
    if (this.terms.length < FLUSH) return;
    const sum = this.value();
    this.terms.length = 0;
    this.terms.add(1n, sum);
  }

  value(): Uint8Array {
    return this.terms.length === 0 ? ZERO32 : (this.maths.engine.sum(this.terms) as Uint8Array);
  }
}

export class Tally {
  readonly groups: readonly Group[];
  readonly aggregates: readonly Aggregate[];
  readonly lists: readonly Ballots[];
  /** The pair (A, identity) whose decryption seeds STV tie-breaks, or null (ranked.md 2.8). */
  readonly lot: Pair | null;
  readonly digest: Uint8Array;
  /** The hash of everything to be decrypted, called G in protocol-ceremony.md 9.2. */
  readonly openedDigest: Uint8Array;

  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
    votes: Votes,
    private readonly calledOff: ReadonlySet<number>,
  ) {
    this.groups = m.contests.flatMap((_, contest) => this.groupsOf(contest, votes));
    this.aggregates = this.sums(votes);
    this.lists = this.groups.flatMap((g) =>
      g.fate === PUBLISHED && (m.contests[g.contest] as Contest).rankings > 0
        ? this.listsOf(g.contest, votes)
        : [],
    );
    this.digest = this.digestOf();
    const hasLot = this.groups.some(
      (g) =>
        g.fate === PUBLISHED &&
        g.ballots > 0 &&
        decryptsLot(m.format, m.contests[g.contest] as Contest),
    );
    this.lot = hasLot ? [maths.engine.derive(maths.x(64, "lot-base", m.id)), ZERO32] : null;
    const { opened } = this;
    this.openedDigest = maths.hList("aggregates", [
      SUITE,
      m.id,
      u32(opened.length),
      ...opened.flat(),
      ...(this.lists.length === 0 ? [] : [u32(this.lists.length), ...this.fieldsOfLists()]),
    ]);
  }

  /** The ciphertexts that the trustees decrypt. */
  get opened(): readonly Pair[] {
    const sums = this.aggregates.filter((a) => a.isOpened).map((a) => a.sum);
    return this.lot === null ? sums : [...sums, this.lot];
  }

  /** The number and weight of a contest's ballots in each district (protocol.md 8.1). */
  private cells(contest: number, votes: Votes): Cell[] {
    const cells = new Map<number, Cell>();
    for (const s of this.m.styles) {
      if (s.contests.includes(contest))
        cells.set(s.unit, { unit: s.unit, units: [s.unit], ballots: 0, weight: 0 });
    }
    for (const { entry } of votes.counted()) {
      const style = this.m.styles[entry.style];
      const cell = style?.contests.includes(contest) ? cells.get(style.unit) : undefined;
      if (cell !== undefined) {
        cell.ballots++;
        cell.weight += entry.weight;
      }
    }
    return [...cells.values()];
  }

  private depth(unit: number): number {
    let depth = 0;
    for (let at = unit; at >= 0; at = this.m.units[at]?.parent ?? -1) depth++;
    return depth;
  }

  /** Groups districts: small ones, and all in a ranked contest, merge into their parents
   * (protocol.md 8.2, B9). */
  private groupsOf(contest: number, votes: Votes): Group[] {
    const cells = new Map(this.cells(contest, votes).map((c) => [c.unit, c]));
    const order = this.m.units.map((_, u) => u).sort((a, b) => this.depth(b) - this.depth(a));
    for (const unit of order) {
      const cell = cells.get(unit);
      const parent = this.m.units[unit]?.parent ?? -1;
      const isSmall =
        this.m.contests[contest]?.isRanked === true ||
        (cell !== undefined && cell.ballots < this.m.publishMin);
      if (cell !== undefined && isSmall && parent >= 0) {
        cells.delete(unit);
        cells.set(parent, joined(cells.get(parent), { ...cell, unit: parent }));
      }
    }
    const left = [...cells.values()].sort((a, b) => a.unit - b.unit);
    const groups = this.m.format === 1 ? left : this.withRemainder(left);
    return groups.map((c): Group => ({
      contest,
      ...c,
      units: c.units.sort((a, b) => a - b),
      fate: this.fate(contest, c),
    }));
  }

  /** Merges a too-small root group into the largest publishable group (protocol.md 8.2). */
  private withRemainder(cells: Cell[]): Cell[] {
    const standing = cells.filter((c) => c.ballots >= this.m.publishMin);
    const rest = cells.find((c) => c.ballots < this.m.publishMin);
    if (rest === undefined || standing.length === 0) return cells;
    const largest = standing.reduce((a, b) => (b.ballots > a.ballots ? b : a));
    return standing.map((c) => (c === largest ? joined(c, { ...rest, unit: c.unit }) : c));
  }

  private fate(contest: number, c: Cell): number {
    if (this.calledOff.has(contest)) return CALLED_OFF;
    const isSmall = c.ballots > 0 && c.ballots < this.m.publishMin;
    return isSmall && this.m.contests[contest]?.tooSmall === "withhold" ? WITHHELD : PUBLISHED;
  }

  /** The encrypted totals, ordered by contest, group and slot (protocol.md 8.3). */
  private sums(votes: Votes): Aggregate[] {
    const sums = this.groups.map((g) => {
      const contest = this.m.contests[g.contest] as Contest;
      return g.fate !== PUBLISHED
        ? []
        : ways(contest).map(() =>
            Array.from(
              { length: slotsOf(contest) },
              () => [new Sum(this.maths), new Sum(this.maths)] as const,
            ),
          );
    });
    const groupOf = new Map(
      this.groups.flatMap((g, i) => g.units.map((u) => [`${g.contest} ${u}`, i] as const)),
    );
    for (const { entry, cipher } of votes.summands()) {
      const style = this.m.styles[entry.style];
      style?.contests.forEach((contest, place) => {
        const group = sums[groupOf.get(`${contest} ${style.unit}`) as number] ?? [];
        const start = style.layout.starts[place] as number;
        group.forEach((slots, way) => {
          const isHeads = ways(this.m.contests[contest] as Contest)[way] === "heads";
          const k = isHeads ? 1n : BigInt(entry.weight);
          slots.forEach((sum, slot) =>
            cipher(start + slot).forEach((p, side) => sum[side as 0 | 1].add(k, p)),
          );
        });
      });
    }
    return sums.flatMap((group, i) =>
      group.flatMap((slots, way) =>
        slots.map(([a, b], slot): Aggregate => ({
          group: i,
          slot: way * slots.length + slot,
          sum: [a.value(), b.value()],
          isOpened: (this.groups[i] as Group).ballots > 0,
          bound: this.bound(i, way, slot),
        })),
      ),
    );
  }

  /** Splits a contest's ballots into lists whose sizes differ by at most 1 (ranked.md 6.2). */
  private listsOf(contest: number, votes: Votes): Ballots[] {
    const { width } = this.m.contests[contest] as Contest;
    const pairs: Pair[] = [];
    for (const { entry, first } of inMixOrder(this.maths, this.m, contest, votes)) {
      const style = this.m.styles[entry.style];
      const place = style?.contests.indexOf(contest) ?? -1;
      for (let k = 0; place >= 0 && k < width; k++)
        pairs.push(votes.cipher(first + (style?.layout.starts[place] as number) + k));
    }
    const ballots = pairs.length / width;
    const count = Math.ceil(ballots / listMax(width));
    const cut = (i: number): number => width * Math.floor((i * ballots) / count);
    return Array.from({ length: count }, (_, list) => ({
      contest,
      list,
      width,
      pairs: pairs.slice(cut(list), cut(list + 1)),
    }));
  }

  private fieldsOfLists(): Uint8Array[] {
    return this.lists.flatMap(({ contest, list, width, pairs }) => [
      ...[contest, list, pairs.length / width].map(u32),
      ...pairs.flat(),
    ]);
  }

  private bound(group: number, way: number, slot: number): number {
    const g = this.groups[group] as Group;
    const contest = this.m.contests[g.contest] as Contest;
    const each = contest.blank && slot === 0 ? 1 : contest.eachMax;
    return each * (ways(contest)[way] === "heads" ? g.ballots : g.weight);
  }

  /** The hash of the tally, which becomes part of the state hash (protocol.md 8.5). */
  private digestOf(): Uint8Array {
    const units = (g: Group): Uint8Array[] =>
      this.m.format === 1 ? [] : [u32(g.units.length), ...g.units.map(u32)];
    return this.maths.hList("tally", [
      this.m.id,
      ...this.groups.flatMap((g) => [
        u32(g.contest),
        u32(g.unit),
        ...units(g),
        u32(g.ballots),
        u64(g.weight),
        u8(g.fate),
      ]),
      ...this.aggregates.flatMap((a) => [u32(a.group), u32(a.slot), ...a.sum]),
      ...this.fieldsOfLists(),
    ]);
  }
}

const joined = (a: Cell | undefined, b: Cell): Cell =>
  a === undefined
    ? b
    : {
        unit: b.unit,
        units: [...a.units, ...b.units],
        ballots: a.ballots + b.ballots,
        weight: a.weight + b.weight,
      };
