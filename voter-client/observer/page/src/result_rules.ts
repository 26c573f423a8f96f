/** Applies tie-breaking lots in contests with categories, budgets or party lists. It mirrors
 * common/audit/result_rules.c. */
import { sum } from "./allocation.ts";
import type { Limits } from "./allocation.ts";
import type { ContestRules } from "./manifest_allocation.ts";
import { fromPlaces } from "./outcome.ts";
import type { ListResult, Outcome, Reason } from "./outcome.ts";
import type { Notice } from "./state.ts";

/** The rules of a contest, with their names in the language of the page. */
export interface Rules extends ContestRules {
  readonly seats: number;
  readonly kept: Limits["kept"];
  readonly unit: string;
  readonly categoryNames: readonly string[];
  /** The names of the party lists. For closed lists, these are the options' names. */
  readonly listNames: readonly string[];
}

export const hasRules = (c: ContestRules): boolean =>
  c.categories.length > 0 || c.minVotes > 0 || c.reopen >= 0 || Boolean(c.budget ?? c.apportion);

export const isEligible = (reason: Reason | undefined): boolean =>
  !["withdrawn", "too-few-votes", "reopen", "below-reopen"].includes(String(reason));

/** Runs the allocation again, ranking the options drawn by lot above those with equal votes. */
function allocateAgain(
  rules: Rules,
  before: Outcome,
  votes: readonly number[],
  drawn: readonly number[],
): Outcome {
  const lotOf = (i: number): number => (drawn.includes(i) ? drawn.indexOf(i) : Infinity);
  const places = votes.map((own, i) => {
    const ahead = votes.filter((n, k) => n > own || (n === own && lotOf(k) < lotOf(i)));
    return isEligible(before.reasons[i]) || rules.kept?.includes(i) ? 1 + ahead.length : 0;
  });
  const again = fromPlaces({ ...rules, reopen: -1 }, places);
  const reasons = again.reasons.map((r, i) => (places[i] === 0 ? (before.reasons[i] ?? r) : r));
  return { ...again, reasons };
}

/** Gives a tied seat to the option's list. If it was the last seat, the other tied lists lose. */
function giveSeat(rules: Rules, before: Outcome, option: number): Outcome {
  const isClosed = rules.lists.length === 0;
  const winner = isClosed ? option : rules.lists.findIndex((l) => l.options.includes(option));
  const isFull = sum(before.lists.map((list) => list.seats)) + 1 === rules.seats;
  const lists = before.lists.map((list, l): ListResult => {
    if (l === winner) return { ...list, seats: list.seats + 1, reason: "elected" };
    if (!isFull || list.reason !== "tied") return list;
    return { ...list, reason: list.seats > 0 ? "elected" : "outvoted" };
  });
  const reasons = before.reasons.map((r, i): Reason => {
    if (isClosed) return lists[i]?.reason ?? r;
    return i === option ? "elected" : isFull && r === "tied" ? "outvoted" : r;
  });
  return { ...before, lists, reasons };
}

/** Breaks ties by lot (outcomes.md 2.3). `lots` lists the drawn options in the order drawn. */
export function drawLots(
  rules: Rules,
  outcome: Outcome,
  votes: readonly number[],
  lots: readonly Pick<Notice, "option" | "isAhead">[],
): { settled: Outcome; drawn: number[]; tiedLater: number[] } {
  const tiedLater: number[] = [];
  const drawn: number[] = [];
  let settled = outcome;
  const kept = [...(rules.kept ?? [])];
  for (const { option, isAhead } of lots) {
    if (!isAhead && settled.reasons[option] !== "tied") continue;
    drawn.push(option);
    if (isAhead) kept.push(option);
    settled = rules.apportion
      ? giveSeat(rules, settled, option)
      : allocateAgain({ ...rules, kept }, outcome, votes, drawn);
    tiedLater.push(...settled.level.filter((i) => !outcome.level.includes(i)));
  }
  return { settled, drawn, tiedLater };
}
