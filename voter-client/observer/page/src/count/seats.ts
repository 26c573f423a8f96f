/** Awards the seats of a ranked count, and explains vacancies. */
import type { Limits } from "../allocation.ts";
import { fromPlaces, outcomeWith } from "../outcome.ts";
import type { Outcome, Reason } from "../outcome.ts";
import { fullCategory, type LastCount } from "./caps.ts";
import { margin, type Pairs } from "./rule.ts";

function withoutBallots(limits: Limits, withdrawn: readonly boolean[]): Outcome {
  const reasonOf = (isOut: boolean, i: number): Reason =>
    isOut ? "withdrawn" : i === limits.reopen ? "reopen" : "outvoted";
  return outcomeWith(limits, withdrawn.map(reasonOf));
}

export function fromPairs(limits: Limits, before: Pairs, places: readonly number[]): Outcome {
  const { reopen = -1, isFormat10 } = limits;
  if (!before.flat().some((n) => n > 0))
    return withoutBallots(limits, places.map((place) => place === 0));
  if (reopen < 0 || !isFormat10) return fromPlaces(limits, places);
  // outcomes.md 1.8: with the first place, it bars all but those who beat it.
  const beating = [...places.keys()].filter((i) => margin(before, i, reopen) > 0);
  return fromPlaces(limits, places.map((place, i) => (i === reopen ? 1 : place)), beating);
}

/** ranked.md 9.5; protocol.md D1. */
export function fromStages(
  limits: Limits,
  { stages, order, earlier }: LastCount,
  withdrawn: readonly boolean[],
): Outcome {
  if (stages.length === 0) return withoutBallots(limits, withdrawn);
  const won = stages.flatMap((s) => s.elected);
  if (!limits.isFormat7)
    return fromPlaces(limits, withdrawn.map((_, i) => 1 + order.indexOf(i)), won);
  const reasonOf = (isOut: boolean, i: number): Reason => {
    if (isOut) return "withdrawn";
    if (i === limits.reopen) return "reopen";
    if (won.includes(i)) return "elected";
    const isPassedOver = earlier.at(-1)?.passedOver.includes(i);
    return isPassedOver ? fullCategory(limits.categories ?? [], won, i) : "outvoted";
  };
  return outcomeWith(limits, withdrawn.map(reasonOf));
}

/** Gives each cause in turn as many of the vacant seats as its limit allows. */
function share(limits: Limits, outcome: Outcome, most: readonly number[]): number[] {
  const { kind, level, lists, elected } = outcome;
  const isFinal = kind === "decided" && level.length + lists.length === 0 && !limits.budget;
  let left = isFinal ? limits.seats - elected.length : 0;
  return most.map((limit) => {
    const seats = Math.max(0, Math.min(limit, left));
    left -= seats;
    return seats;
  });
}

const causesOf = ({ seats, reopen = -1 }: Limits, { reasons }: Outcome, stv: LastCount | null) => ({
  lacking: seats - reasons.filter((r) => r !== "withdrawn" && r !== "reopen").length,
  capped: reasons.filter((r) => typeof r === "number").length,
  below: reasons.filter((r) => r === "below-reopen").length,
  reopened: stv?.stages.filter((s) => s.elected.includes(reopen)) ?? [],
});

/** The vacant seats for each of the five rows of outcomes.md 11.2, in any format. */
export function vacancyRowsOf(limits: Limits, outcome: Outcome, stv: LastCount | null): number[] {
  const { seats, reopen = -1, isFormat7, noFurtherPlaces } = limits;
  const { lacking, capped, below, reopened } = causesOf(limits, outcome, stv);
  if (!stv?.stages.length) return share(limits, outcome, [0, lacking, capped, below, seats]);
  const taken = reopened.filter(({ votes, quota }) => (votes[reopen] ?? 0n) >= quota).length;
  return share(limits, outcome, [
    noFurtherPlaces && taken > 0 ? seats : taken,
    lacking,
    isFormat7 ? stv.earlier.flatMap((count) => count.overTheCap).length : capped,
    reopen >= 0 ? seats : 0,
    seats,
  ]);
}

/** The seats that are reported as vacant for lack of candidates, by re-open nominations, by a cap,
 * and for lack of votes (outcomes.md 11.2; protocol.md D3). */
export function vacanciesOf(limits: Limits, outcome: Outcome, stv: LastCount | null): number[] {
  if (limits.isFormat7) {
    const [taken = 0, few = 0, cap = 0, behind = 0, rest = 0] = vacancyRowsOf(limits, outcome, stv);
    return [few, taken + behind, cap, rest];
  }
  const { lacking, capped, below, reopened } = causesOf(limits, outcome, stv);
  return share(limits, outcome, [lacking, stv ? reopened.length : below, capped, limits.seats]);
}
