/** Who is elected in a round of STV since format 7, and who can be eliminated (ranked.md §7-9). */
import type { Rankings, Stage, Transfer } from "./rule.ts";
import { byVotes, pick } from "./stages.ts";

export interface Election {
  readonly elected: number[];
  /** Empty once the count has ended. */
  readonly continuing: number[];
}

export const unprotected = ({ kept = [] }: Rankings, options: readonly number[]): number[] =>
  options.filter((o) => !kept.includes(o));

/** 7.2. The last of `stages` is this round, with nobody elected yet. `isSettled` says that Meek's
 * updates have stopped. */
export function elect(
  input: Rankings,
  stages: readonly Stage[],
  before: readonly number[],
  isSettled: boolean,
): Election {
  const { seats, reopen, kept = [], categories = [] } = input;
  const { votes, quota } = stages.at(-1) as Stage;
  const earlier = stages.flatMap((s) => s.elected);
  const open = seats - earlier.length;
  const reached = before.filter((o) => (votes[o] ?? 0n) >= quota);
  const withQuota = reached.length > open ? [] : reached;
  const reserved = before.filter((o) => kept.includes(o));
  const free = open - reserved.length;
  const others = unprotected(input, withQuota).sort(byVotes(input, stages)).slice(0, free);
  const endWith = (all: readonly number[]): Election => ({
    elected: before.filter((o) => all.includes(o)),
    continuing: [],
  });
  if (input.noFurtherPlaces && others.includes(reopen))
    return endWith(others.slice(0, others.indexOf(reopen) + 1));

  const elected = withQuota.filter((o) => kept.includes(o) || others.includes(o));
  const continuing = before.filter((o) => o === reopen || !elected.includes(o));
  const canMove = !isSettled && [...earlier, ...elected].some((o) => (votes[o] ?? 0n) > quota);
  const isIn = (o: number): boolean => earlier.includes(o) || before.includes(o);
  const waits = canMove && categories.some(({ options, max }) => options.filter(isIn).length > max);
  if (before.length <= open && !before.includes(reopen) && !waits) return endWith(before);
  if (others.length === free || unprotected(input, continuing).every((o) => o === reopen))
    return endWith([...others, ...reserved]);
  return { elected, continuing };
}

/** Picks the option with the fewest votes, apart from those that 8.2 and 9.3 exempt. */
export function pickLoser(input: Rankings, stages: Stage[], continuing: number[]): Transfer {
  const { reopen, isFormat7 } = input;
  const { votes } = stages.at(-1) as Stage;
  const options = unprotected(input, continuing);
  const isTied = isFormat7 && options.some((o) => o !== reopen && votes[o] === votes[reopen]);
  return pick(input, stages, isTied ? options.filter((o) => o !== reopen) : options, false);
}
