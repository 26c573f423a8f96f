/** Meek STV (ranked.md 2.10 to 2.13). */
import { elect, haveRoom, needsApproval, pickLoser, unprotected } from "./electing.ts";
import type { Election } from "./electing.ts";
import type { Pile, Rankings, Rounds, Stage, Transfer } from "./rule.ts";
import { NO_TRANSFER, standing, total } from "./stages.ts";

const U = 1000000n;
const UPDATES_MAX = 500; // in a row

/** The ballots that reach an option through one sequence of elected options. */
interface Branch {
  papers: bigint;
  readonly next: Map<number, Branch>;
}

function treeOf(piles: readonly Pile[], keep: readonly bigint[], continuing: number[]): Branch {
  const root: Branch = { papers: 0n, next: new Map() };
  for (const { ranking, papers } of piles) {
    let at = root;
    for (const option of ranking) {
      if (keep[option] === 0n) continue;
      const branch = at.next.get(option) ?? { papers: 0n, next: new Map<number, Branch>() };
      at.next.set(option, branch);
      at = branch;
      at.papers += papers;
      if (continuing.includes(option)) break;
    }
  }
  return root;
}

/** 2.11: each option's votes. A ballot leaves the fraction `keep` of its value with each option on
 * its way, and passes the rest on. */
function votesOf(root: Branch, keep: readonly bigint[]): bigint[] {
  const votes = keep.map(() => 0n);
  const queue: [Branch, bigint][] = [[root, U]];
  for (const [from, value] of queue) {
    for (const [option, branch] of from.next) {
      const k = keep[option] ?? 0n;
      votes[option] = (votes[option] ?? 0n) + (branch.papers * value * k) / U;
      queue.push([branch, (value * (U - k)) / U]);
    }
  }
  return votes;
}

/** 2.12: elects those who reach the quota, unless rounding makes them more than the open seats. */
function electBefore7({ votes, quota }: Stage, before: number[], open: number): Election {
  const reached = before.filter((o) => before.length <= open || (votes[o] ?? 0n) >= quota);
  const elected = reached.length <= open ? reached : [];
  return { elected, continuing: before.filter((o) => !elected.includes(o)) };
}

/** Whether the last update changed nothing, or was the last that is allowed in a row. */
const isSettled = (stages: readonly Stage[]): boolean =>
  stages.at(-1)?.keep?.join() === stages.at(-2)?.keep?.join() ||
  stages.slice(-UPDATES_MAX).every((s) => s.isSurplus);

/** 2.13: eliminates the options that cannot catch up even with all surpluses; otherwise transfers
 * the surpluses, or eliminates the last option once that changes nothing. */
function nextStep(input: Rankings, stages: Stage[], continuing: number[], open: number): Transfer {
  const { votes, quota } = stages.at(-1) as Stage;
  const of = (o = -1): bigint => votes[o] ?? 0n;
  const over = [...votes.keys()].filter((o) => !continuing.includes(o) && of(o) > quota);
  const surplus = total(over.map((o) => of(o) - quota));
  const lowest = unprotected(input, continuing).sort((a, b) => Number(of(a) - of(b)));
  for (let j = needsApproval(input, continuing, open) ? 0 : continuing.length - open; j > 0; j--) {
    const sources = lowest.slice(0, j).sort((a, b) => a - b);
    const left = continuing.filter((o) => !sources.includes(o));
    if (haveRoom(input, left, open - 1)) continue; // protocol.md E4
    if (total(sources.map(of)) + surplus < of(lowest[j])) return { ...NO_TRANSFER, sources };
  }
  return surplus === 0n || isSettled(stages)
    ? pickLoser(input, stages, continuing)
    : { ...NO_TRANSFER, sources: over, isSurplus: true };
}

export const rounds: Rounds = (input) => {
  const { piles, withdrawn, seats } = input;
  const stages: Stage[] = [];
  const keep = withdrawn.map((isOut): bigint => (isOut ? 0n : U));
  let [continuing, open, transfer] = [standing(withdrawn), seats, NO_TRANSFER];
  let tree = treeOf(piles, keep, continuing);
  const papers = total([...tree.next.values()].map((branch) => branch.papers));
  while (papers > 0n || input.kept) {
    const votes = votesOf(tree, keep);
    const quota = total(votes) / BigInt(seats + 1) + 1n;
    const lost = papers * U - total(votes);
    const stage = { ...transfer, votes, quota, lost, keep: [...keep], elected: [] };
    stages.push(stage);
    const { elected, continuing: left } = input.isFormat7
      ? elect(input, stages, continuing, isSettled(stages))
      : electBefore7(stage, continuing, open);
    stages[stages.length - 1] = { ...stage, elected };
    continuing = left;
    open -= elected.length;
    if (open === 0 || continuing.length === 0) break;
    transfer = nextStep(input, stages, continuing, open);
    for (const o of transfer.sources) {
      const [k = 0n, v = 0n] = [keep[o], votes[o]];
      keep[o] = transfer.isSurplus ? (k * quota + v - 1n) / v : 0n;
    }
    continuing = continuing.filter((o) => keep[o] !== 0n);
    if (elected.length > 0 || !transfer.isSurplus) tree = treeOf(piles, keep, continuing);
  }
  return { papers, decimals: 6, stages };
};
