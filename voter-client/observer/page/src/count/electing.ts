/** Who is elected in a round of STV since format 7, and who can be eliminated (ranked.md §7-9). */
import type { Pile, Rankings, Stage, Transfer } from "./rule.ts";
import { byVotes, pick, standing, total } from "./stages.ts";

export interface Election {
  readonly elected: number[];
  /** Empty once the count has ended. */
  readonly continuing: number[];
}

export const unprotected = ({ kept = [] }: Rankings, options: readonly number[]): number[] =>
  options.filter((o) => !kept.includes(o));

/** The candidates whom more ballots rank above re-open nominations than below it (8.5). */
export function beatingReopen({ piles, withdrawn, reopen }: Rankings): number[] {
  const lead = (o: number, { ranking, papers }: Pile): bigint => {
    const first = ranking.find((k) => k === o || k === reopen);
    return first === undefined ? 0n : first === reopen ? -papers : papers;
  };
  return standing(withdrawn).filter((o) => total(piles.map((pile) => lead(o, pile))) > 0n);
}

/** The candidates among `options` who are not approved in the last of these stages (8.5). `now`
 * seats were filled that it does not record yet. */
function unapproved(input: Rankings, stages: readonly Stage[], options: number[], now = 0) {
  const { votes, lost, setAside = 0n } = stages.at(-1) as Stage;
  const filled = BigInt(stages.flatMap((s) => s.elected).length + now);
  const least = (stages[0]?.quota ?? 0n) - ((total(votes) + lost + setAside) / 100000n) * filled;
  return unprotected(input, options)
    .filter((o) => o !== input.reopen && input.beatsReopen?.includes(o) === false)
    .filter((o) => (votes[o] ?? 0n) < least);
}

/** Whether protocol.md E5 applies: the open seats suffice for the continuing candidates. */
export const haveRoom = (input: Rankings, continuing: number[], open: number): boolean =>
  input.beatsReopen !== undefined &&
  !input.isFormat10 &&
  continuing.filter((o) => o !== input.reopen).length <= open;

/** Whether only unapproved candidates and re-open nominations can be eliminated, singly (8.2). */
export const needsApproval = (input: Rankings, continuing: number[], open: number): boolean =>
  input.isFormat10 ? continuing.includes(input.reopen) : haveRoom(input, continuing, open);

/** 7.2. The last of `stages` is this round, with nobody elected yet. `isSettled` says that Meek's
 * updates have stopped. */
export function elect(
  input: Rankings,
  stages: readonly Stage[],
  before: number[],
  isSettled: boolean,
): Election {
  const { seats, reopen, kept = [], categories = [] } = input;
  const { votes, quota } = stages.at(-1) as Stage;
  const earlier = stages.flatMap((s) => s.elected);
  const open = seats - earlier.length;
  // protocol.md E4
  const barred = seats === 1 && !input.isFormat10 ? unapproved(input, stages, before) : [];
  const reached = before.filter((o) => (votes[o] ?? 0n) >= quota && !barred.includes(o));
  const withQuota = reached.length > open ? [] : reached;
  const reserved = before.filter((o) => kept.includes(o));
  const free = open - reserved.length;
  const others = unprotected(input, withQuota).sort(byVotes(input, stages)).slice(0, free);
  const endWith = (all: readonly number[]): Election => ({
    elected: before.filter((o) => all.includes(o)),
    continuing: [],
  });
  if (input.noFurtherPlaces && others.includes(reopen))
    return endWith([...others.slice(0, others.indexOf(reopen) + 1), ...reserved]);

  const elected = withQuota.filter((o) => kept.includes(o) || others.includes(o));
  const continuing = before.filter((o) => o === reopen || !elected.includes(o));
  const canMove = !isSettled && [...earlier, ...elected].some((o) => (votes[o] ?? 0n) > quota);
  const isIn = (o: number): boolean => earlier.includes(o) || before.includes(o);
  const waits = canMove && categories.some(({ options, max }) => options.filter(isIn).length > max);
  if (haveRoom(input, continuing, open - elected.length)) {
    const isPending = canMove || elected.includes(reopen);
    if (!isPending && unapproved(input, stages, continuing, elected.length).length === 0)
      return endWith(before.filter((o) => o !== reopen));
  } else if (before.length <= open && !before.includes(reopen) && !waits) return endWith(before);
  if (others.length === free || unprotected(input, continuing).every((o) => o === reopen))
    return endWith([...others, ...reserved]);
  return { elected, continuing };
}

/** Picks the option with the fewest votes, apart from those that 8.2 and 9.3 exempt. */
export function pickLoser(input: Rankings, stages: Stage[], continuing: number[]): Transfer {
  const { reopen, isFormat7 } = input;
  const { votes } = stages.at(-1) as Stage;
  if (needsApproval(input, continuing, input.seats - stages.flatMap((s) => s.elected).length)) {
    const rejected = unapproved(input, stages, continuing);
    if (rejected.length === 0) return pick(input, stages, [reopen], false);
    return { ...pick(input, stages, rejected, false), isRejection: true };
  }
  const options = unprotected(input, continuing);
  const isTied = isFormat7 && options.some((o) => o !== reopen && votes[o] === votes[reopen]);
  return pick(input, stages, isTied ? options.filter((o) => o !== reopen) : options, false);
}
