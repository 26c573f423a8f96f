/** Awards seats one at a time to the option or list with the greatest claim (outcomes.md §2). */

export interface Category {
  readonly options: readonly number[];
  readonly min: number;
  /** The most seats that the category may hold; Infinity if there is no cap. */
  readonly max: number;
}

export interface Budget {
  readonly amount: number;
  readonly overrun: "skip" | "stop";
  readonly costs: readonly number[];
}

export interface Limits {
  readonly seats: number;
  readonly reopen?: number;
  /** Whether ranked.md §7 to §9 and outcomes.md §11 apply. */
  readonly isFormat7?: boolean;
  /** Whether candidates need approval (ranked.md 8.5). */
  readonly isFormat8?: boolean;
  /** Whether today's rules apply, and not those of protocol.md E. */
  readonly isFormat10?: boolean;
  /** Only in a recount: the protected options (ranked.md 9.2; slate.md 3.3). */
  readonly kept?: readonly number[] | undefined;
  readonly noFurtherPlaces?: boolean;
  readonly categories?: readonly Category[];
  readonly budget?: Budget | null;
}

/** The limit that an allocation exceeds, or null. A number is the index of a category that is over
 * its cap. */
export type Exceeded = "outvoted" | "reserved" | "over-budget" | number | null;

/** An item's claim to its next seat, as a fraction: numerator and denominator. */
export type Claim = readonly [bigint, bigint];

export interface Allocation {
  readonly seats: readonly number[];
  readonly tied: readonly number[];
  /** The projects that ended the count because they did not fit into the budget. */
  readonly overrun: readonly number[];
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

export const costOf = (limits: Limits, seats: readonly number[]): number =>
  sum(seats.map((n, i) => n * (limits.budget?.costs[i] ?? 0)));

/** The first limit that these seats exceed (outcomes.md 2.2). The budget is checked last, so
 * "over-budget" implies that all other limits are met. */
export function exceeded(
  limits: Limits,
  sizes: readonly number[],
  seats: readonly number[],
): Exceeded {
  let taken = sum(seats);
  if (taken > limits.seats) return "outvoted";
  for (const [index, { options, min, max }] of (limits.categories ?? []).entries()) {
    const held = sum(options.map((i) => seats[i] ?? 0));
    if (held > max) return index;
    taken += Math.max(0, Math.min(min, sum(options.map((i) => sizes[i] ?? 0))) - held);
  }
  if (taken > limits.seats) return "reserved";
  return costOf(limits, seats) > (limits.budget?.amount ?? 0) ? "over-budget" : null;
}

/** Runs the allocation (outcomes.md 2.1). `sizes` gives the most seats that each item can take. */
export function allocate(
  limits: Limits,
  sizes: readonly number[],
  claimOf: (item: number, held: number) => Claim,
): Allocation {
  let seats = sizes.map((_, i): number => (limits.kept?.includes(i) ? 1 : 0));
  const plus = (items: readonly number[]): number[] =>
    seats.map((n, i) => n + Number(items.includes(i)));
  const limitOf = (...items: number[]): Exceeded => exceeded(limits, sizes, plus(items));
  const ignored: Exceeded[] = limits.budget?.overrun === "stop" ? [null, "over-budget"] : [null];
  for (;;) {
    let best: number[] = [];
    let top: Claim = [0n, 1n];
    for (const [i, held] of seats.entries()) {
      if (held >= (sizes[i] ?? 0)) continue;
      const claim = claimOf(i, held);
      const lead = best.length === 0 ? 1n : claim[0] * top[1] - top[0] * claim[1];
      if (lead < 0n || !ignored.includes(limitOf(i))) continue;
      best = lead > 0n ? [i] : [...best, i];
      top = claim;
    }
    if (best.length === 0 || limitOf(...best) !== null) {
      const isTie = best.some((i) => limitOf(i) === null);
      return { seats, tied: isTie ? best : [], overrun: isTie ? [] : best };
    }
    seats = plus(best);
  }
}
