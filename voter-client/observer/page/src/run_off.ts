/** Who can still get an open seat, by a run-off or by a lot (run-off.md §2). */
import type { Contest } from "./contests.ts";
import { allowsRunOff } from "./manifest_slate.ts";
import { hasSeat } from "./result_query.ts";
import type { Result } from "./results.ts";

/** 2.2. */
export function openSeats(c: Contest, r: Result): number {
  if (r.outcome?.kind !== "decided" || r.isAnnulled || !allowsRunOff(c)) return 0;
  return (c.outcome?.seats ?? c.seats) - c.options.filter((_, i) => hasSeat(r, i)).length;
}

/** The options that a lot could draw from a tie, even if they have declined (slate.md 3.1). */
export const tiedOf = (c: Contest, r: Result): number[] =>
  ((r.settled ?? r.outcome)?.level ?? []).filter((i) => !hasSeat(r, i) && openSeats(c, r) > 0);

const isAhead = (r: Result, a: number, b: number, lead: number): boolean =>
  r.counts.every(({ votes }) => (votes[a] ?? 0) >= (votes[b] ?? 0) + lead);

/** 2.3. `otherPost` has, for each option, an earlier post that its person has won, or -1. */
export function contendersOf(c: Contest, r: Result, otherPost: readonly number[]): number[] {
  if (!c.isFormat10 || openSeats(c, r) === 0 || c.categories.length > 0) return [];
  if (c.isRanked && tiedOf(c, r).length === 0) return [];
  const beatsReopen = (i: number): boolean =>
    c.isRanked ? r.outcome?.reasons[i] === "outvoted" : c.reopen < 0 || isAhead(r, i, c.reopen, 1);
  return [...c.options.keys()].filter(
    (i) => r.status[i] === "not elected" && otherPost[i] === -1 && beatsReopen(i),
  );
}

/** 2.5: those among whom a lot can choose after a missed majority. */
export function equalLeadersOf(c: Contest, r: Result, otherPost: readonly number[]): number[] {
  const all = tiedOf(c, r).length > 0 ? [] : contendersOf(c, r, otherPost);
  const leaders = all.filter((i) => all.every((k) => isAhead(r, i, k, 0)));
  return leaders.length > openSeats(c, r) ? leaders : [];
}
