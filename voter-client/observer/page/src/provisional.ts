/** What an outcome still awaits before it is final (declaration.md 1.3, §2). */
import type { Contest } from "./contests.ts";
import { IDENTICAL } from "./hall_rules.ts";
import { approvalOf } from "./motion.ts";
import type { Register } from "./register_report.ts";
import type { Result } from "./results.ts";
import type { Notice, State } from "./state.ts";

export type Awaited = "" | "hand-count" | "decision";

const OTHER = 4;
/** The row of outcomes.md 11.2 for seats that too few votes leave vacant. */
const TOO_FEW_VOTES = 4;

/** outcomes.md 2.5: whether more options may stand than too few votes have left seats open. */
function hasRunOff(c: Contest, r: Result): boolean {
  const seats = c.isRanked || c.categories.length > 0 ? 0 : (r.vacancyRows[TOO_FEW_VOTES] ?? 0);
  const beatsReopen = (i: number): boolean =>
    c.reopen < 0 || r.counts.every(({ votes }) => (votes[i] ?? 0) > (votes[c.reopen] ?? 0));
  const standing = r.status.filter((status, i) => status === "not elected" && beatsReopen(i));
  return seats > 0 && standing.length > seats;
}

function awaitsDecision({ m, decisions }: State, r: Result, index: number): boolean {
  const c = m.posts[index];
  const hasRuling = decisions.some((d) => d.kind === OTHER && d.contest === index);
  if (!c || hasRuling || r.outcome === null || r.outcome.kind === "no-quorum") return false;
  if (r.waitsFor >= 0 || r.outcome.kind === "depends") return true;
  return approvalOf(r) < 0 && (r.status.includes("level") || hasRunOff(c, r));
}

/** 2.2. An outcome that is in doubt may await something too. `uncounted` has the decisions that
 * came from a run-off that awaits its hand count. */
export const awaitedOf = (
  state: State, results: readonly Result[], hall: Register | null, uncounted: readonly Notice[],
) =>
  results.map((r, i): Awaited => {
    if (r.isAnnulled || r.isCalledOff) return "";
    if (uncounted.some((d) => d.contest === i && r.byRunOff.includes(d.option)))
      return "hand-count";
    const { authors = [], leading = 0, decisions = 0 } = hall?.handCounts[i] ?? {};
    const isCovered =
      authors.length > 0 &&
      (state.m.format < 10 || leading === IDENTICAL || decisions >= r.afterDecision);
    const isDue = state.m.hall?.hasPaperRecord && r.counts.length > 0 && !state.successor;
    if (isDue && !isCovered) return "hand-count";
    return awaitsDecision(state, r, i) ? "decision" : "";
  });
