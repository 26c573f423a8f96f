/** What the counts in stages share: tie-breaks, and the order of election. */
import { compare } from "../bytes.ts";
import type { Rankings, Stage, Transfer } from "./rule.ts";

export const NO_TRANSFER: Transfer = { sources: [], isSurplus: false, tied: [], tieStage: 0 };

export const total = (numbers: readonly bigint[]): bigint => numbers.reduce((a, b) => a + b, 0n);

export const standing = (withdrawn: readonly boolean[]): number[] =>
  [...withdrawn.keys()].filter((i) => !withdrawn[i]);

export const eliminates = (s: Transfer, option: number): boolean =>
  !s.isSurplus && s.sources.includes(option);

/** The latest stage, from 1, in which two options' votes differ, and a's lead in it; or zeros. */
function lastDifference(stages: readonly Stage[], a: number, b: number) {
  const at = stages.map(({ votes }) => votes[a] !== votes[b]).lastIndexOf(true);
  const votes = stages[at]?.votes ?? [];
  return { stage: at + 1, lead: Number((votes[a] ?? 0n) - (votes[b] ?? 0n)) };
}

/** Picks the largest surplus, or the option with the fewest votes (ranked.md 2.7). */
export function pick(
  { lot }: Rankings,
  stages: readonly Stage[],
  options: readonly number[],
  isSurplus: boolean,
): Transfer {
  const [source = 0, next = 0] = [...options].sort(
    (a, b) =>
      (isSurplus ? -1 : 1) * lastDifference(stages, a, b).lead ||
      compare(lot(stages.length + 1, a), lot(stages.length + 1, b)),
  );
  const votes = stages.at(-1)?.votes ?? [];
  const tied = options.filter((o) => votes[o] === votes[source]);
  const tie = tied.length > 1 && { tied, tieStage: lastDifference(stages, source, next).stage };
  return { ...NO_TRANSFER, sources: [source], isSurplus, ...tie };
}

/** Orders options within the last of these stages (ranked.md 7.3). */
export const byVotes =
  ({ lot, reopen, isFormat7 }: Rankings, stages: readonly Stage[]) =>
  (a: number, b: number): number =>
    lastDifference(stages.slice(-1), b, a).lead ||
    (isFormat7 ? Number(b === reopen) - Number(a === reopen) : 0) ||
    lastDifference(stages, b, a).lead ||
    compare(lot(0, a), lot(0, b));

/** The winners, the continuing options and then the eliminated (ranked.md 7.4). */
export function orderOfElection(input: Rankings, stages: readonly Stage[]): number[] {
  const all = (stages.length > 0 ? standing(input.withdrawn) : []).map((option) => {
    const won = 1 + stages.findIndex((s) => s.elected.includes(option));
    const out = 1 + stages.findIndex((s) => eliminates(s, option));
    const stage = won || out || stages.length + 1;
    return { option, stage, group: won || 2 * (stages.length + 1) - stage };
  });
  all.sort(
    (a, b) => a.group - b.group || byVotes(input, stages.slice(0, a.stage))(a.option, b.option),
  );
  return all.map(({ option }) => option);
}
