/** What a counting rule takes and returns. */
import type { Limits } from "../allocation.ts";

/** The transfer with which a stage, or round, begins. */
export interface Transfer {
  /** The options whose surpluses were transferred, or who were eliminated; none at first. */
  readonly sources: readonly number[];
  readonly isSurplus: boolean;
  /** The options from which a tie-break chose the source, if one did. */
  readonly tied: readonly number[];
  /** The stage, from 1, whose votes broke that tie; 0 if the lot did. */
  readonly tieStage: number;
  /** Whether the source was eliminated for not being approved (ranked.md 8.2). */
  readonly isRejection?: boolean;
}

export interface Stage extends Transfer {
  readonly votes: readonly bigint[];
  readonly quota: bigint;
  readonly lost: bigint; // votes that are exhausted or lost to rounding
  readonly setAside?: bigint; // the quotas of the seats that re-open nominations took earlier
  readonly keep?: readonly bigint[];
  /** The options that won a seat with these votes, before any cap. */
  readonly elected: readonly number[];
}

export interface Trace {
  readonly papers: bigint;
  /** The decimal places of the stages' figures. */
  readonly decimals: number;
  readonly stages: readonly Stage[];
}

export interface Pile {
  readonly ranking: readonly number[];
  readonly papers: bigint;
}

/** Pairwise preferences: [i][j] counts the votes that rank option i above option j. */
export type Pairs = readonly (readonly number[])[];
export const cell = (of: Pairs, i: number, j: number): number => of[i]?.[j] ?? 0;
export const margin = (of: Pairs, i: number, j: number): number => cell(of, i, j) - cell(of, j, i);

export interface Rankings extends Limits {
  readonly piles: readonly Pile[];
  readonly withdrawn: readonly boolean[];
  /** Only if ranked.md 8.5 applies: the candidates who beat re-open nominations. */
  readonly beatsReopen?: readonly number[] | undefined;
  /** The option that re-opens nominations, or -1. */
  readonly reopen: number;
  /** Of the options that no earlier stage separates, the one with the smallest value is picked. */
  readonly lot: (stage: number, option: number) => Uint8Array;
}

export type Rounds = (input: Rankings) => Trace;
/** Each option's place, from 1. Tied options share a place, and those not in `all` get 0. */
export type Places = (before: Pairs, all: readonly number[]) => number[];
/** Whether a stays ahead of b if n ballots are added or removed (outcomes.md 10.5). */
export type Ahead = (d: Pairs, all: readonly number[], a: number, b: number, n: number) => boolean;
