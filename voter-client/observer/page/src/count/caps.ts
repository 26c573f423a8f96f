/** Runs an STV count, and since format 7 the recounts that caps require (ranked.md §9). */
import type { Category } from "../allocation.ts";
import { beatingReopen } from "./electing.ts";
import type { Rankings, Rounds, Stage, Trace } from "./rule.ts";
import { orderOfElection } from "./stages.ts";

/** A count after which somebody was over a cap. The lists follow its order. */
export interface EarlierCount {
  readonly stages: readonly Stage[];
  readonly order: readonly number[];
  readonly kept: readonly number[];
  readonly overTheCap: readonly number[];
  /** All who are passed over in the next count. */
  readonly passedOver: readonly number[];
}

export interface LastCount extends Trace {
  /** The options that it protects, and those that it eliminates for lack of approval. */
  readonly protected: readonly number[];
  readonly rejected: readonly number[];
  readonly order: readonly number[];
  readonly earlier: readonly EarlierCount[];
}

/** The index of the option's first category that `kept` fills, or -1. */
export const fullCategory = (all: readonly Category[], kept: readonly number[], option: number) =>
  all.findIndex(
    ({ options, max }) =>
      options.includes(option) && kept.filter((o) => options.includes(o)).length >= max,
  );

export function countWithCaps(rounds: Rounds, first: Rankings): LastCount {
  const categories = (first.isFormat7 && first.categories) || [];
  const earlier: EarlierCount[] = [];
  const beatsReopen = first.isFormat8 && first.reopen >= 0 ? beatingReopen(first) : undefined;
  const protects = first.kept?.length ? first.kept : undefined; // slate.md 3.3
  for (let input = { ...first, beatsReopen, kept: protects }; ; ) {
    const trace = rounds(input);
    const { stages } = trace;
    const { kept: head = protects ?? [], passedOver: tail = [] } = earlier.at(-1) ?? {};
    const order = [...new Set([...head, ...orderOfElection(input, stages), ...tail])];
    const won = stages.flatMap((s) => s.elected).filter((o) => o !== first.reopen);
    const [kept, overTheCap]: [number[], number[]] = [[], []];
    const isBarred = (o: number): boolean => fullCategory(categories, kept, o) >= 0;
    for (const o of order) if (won.includes(o)) (isBarred(o) ? overTheCap : kept).push(o);
    const rejected = stages.flatMap((s) => (s.isRejection ? s.sources : []));
    if (overTheCap.length === 0) return { ...trace, protected: head, rejected, order, earlier };
    const passedOver = order.filter((o) => !kept.includes(o) && isBarred(o));
    const withdrawn = first.withdrawn.map((isOut, o) => isOut || passedOver.includes(o));
    earlier.push({ stages, order, kept, overTheCap, passedOver });
    input = { ...input, kept, withdrawn };
  }
}
