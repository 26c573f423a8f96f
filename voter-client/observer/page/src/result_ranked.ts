/** Counts a ranked contest for its result: in rounds, or by pairwise comparisons. */
import type { Contest } from "./contests.ts";
import { countWithCaps } from "./count/caps.ts";
import { COUNTERS } from "./count/registry.ts";
import { fromStages } from "./count/seats.ts";
import { standing } from "./count/stages.ts";
import { pilesOf } from "./result_counts.ts";
import { hasRules } from "./result_rules.ts";
import type { Compared, Count, Lot, Rounds } from "./results.ts";
import type { State } from "./state.ts";

/** The decrypted totals of a ranked contest, which has only one group. */
export const sumsOf = ({ tally, counts }: State, contest: number): number[] =>
  counts.filter((_, i) => tally?.groups[tally.aggregates[i]?.group ?? -1]?.contest === contest);

export function roundsOf(
  state: State,
  c: Contest,
  contest: number,
  isWithdrawn: boolean[],
  lot: Lot,
): Rounds | null {
  const count = COUNTERS[c.method]?.rounds;
  if (count === undefined) return null;
  const piles = pilesOf(c, sumsOf(state, contest), state, contest);
  const skipping = piles.filter(({ ranking }) => isWithdrawn[ranking[0] ?? -1]);
  const ballots = (hasNext: boolean): number =>
    skipping
      .filter(({ ranking }) => ranking.some((o) => !isWithdrawn[o]) === hasNext)
      .reduce((sum, p) => sum + Number(p.papers), 0);
  const input = { ...c, piles, withdrawn: isWithdrawn, lot: lot.bind(null, contest) };
  const newestWinners = (): number[] => {
    const newer = { ...input, isFormat7: true, isFormat8: true, isFormat10: true };
    const again = countWithCaps(count, newer);
    const { elected } = fromStages(newer, again, isWithdrawn);
    return again.order.filter((o) => elected.includes(o));
  };
  const preferring = (a: number, b: number): number =>
    piles
      .filter(({ ranking }) => ranking.find((o) => o === a || o === b) === a)
      .reduce((sum, p) => sum + Number(p.papers), 0);
  const isOutdated = (!c.isFormat7 && hasRules(c)) || (!c.isFormat10 && c.reopen >= 0);
  const compared = c.isFormat8 && isWithdrawn[c.reopen] === false ? c.options : [];
  return {
    ...countWithCaps(count, input),
    againstReopen: compared.map((_, i) => [preferring(i, c.reopen), preferring(c.reopen, i)]),
    newestWinners: isOutdated ? newestWinners() : null,
    redirected: ballots(true),
    onlyWithdrawn: ballots(false),
  };
}

export function comparedOf(c: Contest, own: number[], isWithdrawn: boolean[]): Compared | null {
  const places = COUNTERS[c.method]?.places;
  if (places === undefined || own.length === 0) return null;
  const before = c.options.map(() => c.options.map(() => 0));
  c.orders.forEach(([i = 0, j], at) => {
    const row = before[i];
    if (row !== undefined && j !== undefined) row[j] = own[at] ?? 0;
  });
  return { before, place: places(before, standing(isWithdrawn)) };
}

/** The figure shown for each option of a ranked contest: under STV its first-stage votes, and under
 * Schulze or Borda the number of options placed below it. */
export function byOption(c: Count, rounds: Rounds | null, compared: Compared | null): Count {
  const first = (rounds?.earlier[0] ?? rounds)?.stages[0]?.votes ?? [];
  const one = 10 ** (rounds?.decimals ?? 0);
  const place = compared?.place ?? [];
  if (rounds !== null) return { ...c, votes: c.votes.map((_, i) => Number(first[i] ?? 0n) / one) };
  if (compared === null) return c;
  return { ...c, votes: place.map((p) => (p === 0 ? 0 : place.filter((q) => q > p).length)) };
}
