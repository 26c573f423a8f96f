/** Computes each option's status after the officials' signed decisions on the result, such as lots,
 * declined seats and annulments (protocol.md 8.10). */
import { RUN_OFF, WHOLE } from "./notices.ts";
import type { Outcome } from "./outcome.ts";
import type { Notice } from "./state.ts";

/** The same names as result_status_name() in common/audit/result_query.c. "level" means tied. */
export type Status =
  | "undecided"
  | "elected"
  | "level"
  | "not elected"
  | "withdrawn"
  | "declined"
  | "annulled"
  | "unused";

export interface Settled {
  readonly status: readonly Status[];
  /** The options that got their seats by a lot or a run-off. */
  readonly byLot: readonly number[];
  readonly isAnnulled: boolean;
}

/** The outcome of the count, before any decisions are applied. */
export interface Counted {
  readonly outcome: Outcome | null;
  readonly isWithdrawn: readonly boolean[];
  /** The options that the count left out because they declined or were annulled (slate.md 2.2). */
  readonly removed?: readonly number[];
  readonly named: number;
  readonly seats: number;
  /** Set for contests with the rules of outcomes.md §3 to §5: the outcome with the lots already
   * applied, and the options that they drew. */
  readonly byRules: { readonly settled: Outcome; readonly drawn: readonly number[] } | null;
}

export const LOT = 1;
export const DECLINED = 2;
export const ANNULLED = 3;

export const annulsAll = ({ kind, contest }: Notice): boolean =>
  kind === ANNULLED && contest === WHOLE;

/** Whether the decision is a lot or a run-off. */
export const givesSeat = ({ kind }: Pick<Notice, "kind">): boolean =>
  kind === LOT || kind === RUN_OFF;

/** The lots and run-offs of this contest, in the order of the decisions. */
export const lotsOf = (contest: number, decisions: readonly Notice[]): Notice[] =>
  decisions.filter((d) => d.contest === contest && givesSeat(d));

function statusOf({ outcome, isWithdrawn, named, byRules }: Counted, option: number): Status {
  if (isWithdrawn[option]) return option < named ? "withdrawn" : "unused";
  if (outcome === null) return "undecided";
  if (outcome.kind === "depends") return outcome.elected.includes(option) ? "elected" : "undecided";
  const reason = outcome.kind === "decided" ? byRules?.settled.reasons[option] : undefined;
  if (reason === "undecided" || reason === "elected") return reason;
  if (reason !== undefined) return reason === "tied" ? "level" : "not elected";
  if (outcome.level.includes(option)) return "level";
  return outcome.elected.includes(option) ? "elected" : "not elected";
}

/** Applies the decisions to one contest. `decisions` lists those of all contests, in order. */
export function settle(counted: Counted, contest: number, decisions: readonly Notice[]): Settled {
  const { isWithdrawn, outcome, seats, byRules, removed = [] } = counted;
  let status = isWithdrawn.map((_, i) => statusOf(counted, i));
  let isAnnulled = decisions.some(annulsAll);
  const byLot = [...(byRules?.drawn ?? [])];
  for (const { kind, option, isAhead } of decisions.filter((d) => d.contest === contest)) {
    if (option === WHOLE) {
      isAnnulled ||= kind === ANNULLED;
    } else if (givesSeat({ kind }) && byRules === null && (isAhead || status[option] === "level")) {
      status[option] = "elected";
      if (byLot.push(option) + (outcome?.elected.length ?? 0) >= seats)
        status = status.map((s) => (s === "level" ? "not elected" : s));
    } else if ((kind === DECLINED || kind === ANNULLED) && !isWithdrawn[option]) {
      status[option] = kind === DECLINED ? "declined" : "annulled";
    }
  }
  if (isAnnulled)
    status = status.map((s, i) => (isWithdrawn[i] || removed.includes(i) ? s : "annulled"));
  return { status, byLot, isAnnulled };
}

/** Removes all party lists' seats if the contest is annulled. A closed list is itself an option, so
 * it also loses its seats if that option is annulled or declined. */
export function vacateLists(outcome: Outcome, areClosed: boolean, after: Settled): Outcome {
  const isRemoved = (i: number): boolean =>
    after.isAnnulled ||
    (areClosed && (after.status[i] === "annulled" || after.status[i] === "declined"));
  const lists = outcome.lists.map((l, i) => (isRemoved(i) ? { ...l, seats: 0, vacant: 0 } : l));
  return { ...outcome, lists };
}
