/** Scottish STV (ranked.md §2), with re-open nominations (§8; protocol.md D2). */
import { elect, pickLoser, type Election } from "./electing.ts";
import type { Rounds, Stage, Transfer } from "./rule.ts";
import { NO_TRANSFER, pick, standing, total } from "./stages.ts";

const ONE = 100000n;

export const rounds: Rounds = (input) => {
  const { piles, withdrawn, seats, reopen, isFormat7 } = input;
  const stages: Stage[] = [];
  const votes = withdrawn.map(() => 0n);
  let [continuing, open, setAside] = [standing(withdrawn), seats, 0n];
  const next = (ranking: readonly number[]) => ranking.find((o) => continuing.includes(o));
  const held = piles
    .map((p) => ({ ...p, value: ONE, at: next(p.ranking) }))
    .filter((p) => p.at !== undefined);
  const papers = total(held.map((p) => p.papers));
  const quota = (papers / BigInt(seats + 1) + 1n) * ONE;
  const of = (o: number): bigint => votes[o] ?? 0n;

  const count = (at: number | undefined, papersThere: bigint): void => {
    if (at !== undefined) votes[at] = of(at) + papersThere;
  };
  const surpluses = (): number[] =>
    of(reopen) >= quota ? [reopen] : [...votes.keys()].filter((o) => of(o) > quota);
  const electBefore7 = (): Election => {
    const waits = continuing.includes(reopen) && surpluses().length > 0;
    const isEnd = continuing.length <= open && !waits;
    const elected = continuing.filter((o) => isEnd || of(o) >= quota);
    const left = continuing.filter((o) => o === reopen || !elected.includes(o));
    return { elected, continuing: isEnd ? [] : left };
  };
  const close = (transfer: Transfer): void => {
    const lost = papers * ONE - total(votes) - setAside;
    const stage = { ...transfer, votes: [...votes], quota, lost, setAside, elected: [] };
    const now = isFormat7 ? elect(input, [...stages, stage], continuing, false) : electBefore7();
    continuing = now.continuing;
    open -= now.elected.length;
    stages.push({ ...stage, elected: now.elected });
  };

  if (papers === 0n && !input.kept) return { papers, decimals: 5, stages };
  for (const p of held) count(p.at, p.papers * ONE);
  close(NO_TRANSFER);
  while (open > 0 && continuing.length > 0) {
    const isSurplus = surpluses().length > 0;
    const transfer = isSurplus
      ? pick(input, stages, surpluses(), true)
      : pickLoser(input, stages, continuing);
    const [from = 0] = transfer.sources;
    const had = of(from);
    votes[from] = 0n;
    if (!isSurplus) continuing = continuing.filter((o) => o !== from);
    else if (from === reopen) setAside += quota;
    else votes[from] = quota;
    for (const p of held.filter(({ at }) => at === from)) {
      if (isSurplus) p.value = ((had - quota) * p.value) / had;
      p.at = next(p.ranking);
      count(p.at, p.papers * p.value);
    }
    if (isFormat7 && isSurplus && from === reopen) votes[from] = had - quota; // 8.3
    close(transfer);
  }
  return { papers, decimals: 5, stages };
};
