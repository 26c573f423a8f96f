/**
 * Categories, budgets and party lists in words.  The texts must equal those of
 * common/audit/result_rule_words.c and common/define/rule_sentences.c.
 */
import { sum } from "./allocation.ts";
import type { Apportion, ListResult, Reason } from "./outcome.ts";
import { orderOf, withStatus } from "./result_query.ts";
import { isEligible } from "./result_rules.ts";
import type { Rules } from "./result_rules.ts";
import type { Result } from "./results.ts";
import { counted, number, say } from "./say.ts";

const NAMES_MAX = 5;

export function listed(r: Result, options: readonly number[]): string {
  const names = options.map((i) => r.options[i] ?? "");
  if (names.length > NAMES_MAX) {
    const first = names.slice(0, NAMES_MAX - 1);
    return say("%s and %u more", first.join(", "), names.length - first.length);
  }
  return names.length < 2
    ? names.join("")
    : say("%s and %s", names.slice(0, -1).join(", "), names.at(-1) ?? "");
}

const joined = (...parts: string[]): string => parts.filter((p) => p !== "").join(", ");
const amount = (rules: Rules, n: number): string => `${number(n)} ${rules.unit}`;
const tenths = (n: number): string => (n % 10 === 0 ? number(n / 10) : number(n, 1));
const seatsText = (n = 0): string => (n > 0 ? say(counted("%u seat", "%u seats", n), n) : "");
const hasClosedLists = (rules: Rules): boolean => rules.apportion?.lists === null;

/** The party lists, most votes first. */
export const listsOf = (r: Result): (ListResult & { name: string })[] =>
  (r.settled?.lists ?? [])
    .map((list, i) => ({ ...list, name: r.rules?.listNames[i] ?? "" }))
    .sort((a, b) => Number(b.votes - a.votes));

/** For a budget or lists; otherwise "". */
export function rulesHeadline(r: Result): string {
  const { rules } = r;
  if (rules?.budget) {
    const { costs, amount: all } = rules.budget;
    const funded = withStatus(r, "elected");
    const n = funded.length;
    const form = counted("%u project is funded: %s of %s", "%u projects are funded: %s of %s", n);
    const spent = amount(rules, sum(funded.map((i) => costs[i] ?? 0)));
    return n === 0 ? say("No project is funded") : say(form, n, spent, amount(rules, all));
  }
  const winners = listsOf(r).flatMap(({ name, seats }) => (seats > 0 ? [`${name} ${seats}`] : []));
  const first = winners.slice(0, NAMES_MAX).join(", ");
  const more = winners.length - NAMES_MAX;
  if (winners.length === 0) return "";
  return say("Seats: %s", more > 0 ? say("%s and %u more", first, more) : first);
}

function whyLost(reason: Reason | undefined): string | undefined {
  if (typeof reason === "number" || reason === "reserved") return say("passed over");
  if (reason === "too-few-votes") return say("too few votes");
  if (reason === "over-budget") return say("does not fit");
  if (reason === "stopped") return say("count had stopped");
  return reason === "below-threshold" ? say("below the threshold") : undefined;
}

/** What stands beside the name; undefined: the usual label applies. */
export function rulesLabel(r: Result, option: number): string | undefined {
  const { rules, outcome } = r;
  const status = r.status[option];
  if (rules === null || outcome?.kind !== "decided") return undefined;
  if (status === "elected" && hasClosedLists(rules)) return "";
  if (status === "elected" && rules.budget) return say("funded");
  if (status === "level" && hasClosedLists(rules)) return say("tied for a seat");
  if (status === "undecided" && outcome.level.length > 0) return say("depends on the tie");
  if (status !== "not elected") return undefined;
  return whyLost(r.settled?.reasons[option]) ?? (rules.budget ? say("not funded") : undefined);
}

/** An option's cost, list and categories; of a closed list, its seats. */
export function factsOf(r: Result, option: number): string {
  const { rules } = r;
  if (rules === null) return "";
  return joined(
    hasClosedLists(rules) ? seatsText(r.settled?.lists[option]?.seats) : "",
    rules.listNames[rules.lists.findIndex((list) => list.options.includes(option))] ?? "",
    rules.budget ? amount(rules, rules.budget.costs[option] ?? 0) : "",
    ...rules.categoryNames
      .filter((_, k) => rules.categories[k]?.options.includes(option))
      .slice(0, NAMES_MAX),
  );
}

export function listLabel(r: Result, { seats, vacant, reason }: ListResult): string {
  if (r.isAnnulled) return "";
  return joined(
    seatsText(seats),
    vacant > 0 ? say(counted("%u vacant", "%u vacant", vacant), vacant) : "",
    reason === "tied" ? say("tied for a seat") : "",
    reason === "below-threshold" ? say("below the threshold") : "",
  );
}

function listSentences({ method, firstDivisor, threshold, lists }: Apportion): string[] {
  const methods = {
    dhondt: say(
      "Seats are shared among the lists in proportion to their votes, by the D'Hondt method.",
    ),
    "sainte-lague": say(
      "Seats are shared among the lists in proportion to their votes, by the Sainte-Laguë method.",
    ),
    hare: say(
      "Seats are shared among the lists in proportion to their votes, by largest remainder " +
        "(Hare quota).",
    ),
  };
  const divisor = say(
    "The first divisor is %s, which makes a list's first seat harder to win.",
    tenths(firstDivisor),
  );
  const panachage = say(
    "A vote for a candidate counts for their list, and a list's seats go to its candidates with " +
      "the most votes.",
  );
  return [
    methods[method],
    firstDivisor > 10 ? divisor : "",
    threshold > 0 ? say("A list needs at least %s percent of the votes.", tenths(threshold)) : "",
    lists === null ? "" : panachage,
  ];
}

function budgetSentences(rules: Rules): string[] {
  const { budget, seats } = rules;
  if (budget === null) return [];
  const all = amount(rules, budget.amount);
  const most = counted("At most %u project is funded.", "At most %u projects are funded.", seats);
  return [
    budget.overrun === "stop"
      ? say("Projects are funded in order of votes from a budget of %s, until one does not fit.",
        all)
      : say(
          "Projects are funded in order of votes from a budget of %s, and any that does not fit " +
            "is skipped.",
          all,
        ),
    seats < budget.costs.length ? say(most, seats) : "",
  ];
}

function ruleSentences(rules: Rules): string[] {
  const n = rules.minVotes;
  const least = counted(
    "At least %s vote is needed to win.",
    "At least %s votes are needed to win.",
    n,
  );
  return [
    ...(rules.apportion === null ? [] : listSentences(rules.apportion)),
    ...budgetSentences(rules),
    n > 0 ? say(least, number(n)) : "",
    ...rules.categories.flatMap(({ min, max }, k) => {
      const name = rules.categoryNames[k] ?? "";
      const reserved = counted(
        '%u seat is reserved for the category "%s".',
        '%u seats are reserved for the category "%s".',
        min,
      );
      const capped = counted(
        'At most %u from the category "%s" can win.',
        'At most %u from the category "%s" can win.',
        max,
      );
      return [min > 0 ? say(reserved, min, name) : "",
        max < Infinity ? say(capped, max, name) : ""];
    }),
  ];
}

function categoryTexts(r: Result, rules: Rules, reasons: readonly Reason[]): string[] {
  const order = r.counts[0] === undefined ? [] : orderOf(r, r.counts[0]);
  const having = (reason: Reason): number[] =>
    order.filter((i) => reasons[i] === reason && r.status[i] === "not elected");
  const reserved = having("reserved");
  const forReserved = counted(
    "%s is passed over, because the remaining seats are reserved.",
    "%s are passed over, because the remaining seats are reserved.",
    reserved.length,
  );
  return [
    ...rules.categories.flatMap(({ options, min }, k) => {
      const [name, capped] = [rules.categoryNames[k] ?? "", having(k)];
      const forCap = counted(
        '%s is passed over, because the category "%s" has reached its limit.',
        '%s are passed over, because the category "%s" has reached its limit.',
        capped.length,
      );
      return [
        capped.length > 0 ? say(forCap, listed(r, capped), name) : "",
        options.filter((i) => isEligible(reasons[i])).length < min
          ? say('The category "%s" has too few eligible candidates to fill its reserved seats.',
            name)
          : "",
      ];
    }),
    reserved.length > 0 ? say(forReserved, listed(r, reserved)) : "",
  ];
}

function vacantText(seats: number, lists: readonly ListResult[]): string {
  const isSettled = lists.length > 0 && lists.every((list) => list.reason !== "tied");
  const unawarded = isSettled ? seats - sum(lists.map((list) => list.seats)) : 0;
  const n = unawarded + sum(lists.map((list) => list.vacant));
  return n > 0 ? say(counted("%u seat stays vacant.", "%u seats stay vacant.", n), n) : "";
}

/** Each rule, who was passed over and why, and seats that stay vacant. */
export function explainRules(r: Result): string[] {
  const { rules, settled, invalidRankings: n } = r;
  const invalid = counted(
    "%u ballot held no valid ranking, and counts as blank.",
    "%u ballots held no valid ranking, and count as blank.",
    n,
  );
  if (rules === null || settled === null) return [n > 0 ? say(invalid, n) : ""];
  if (settled.kind !== "decided" || r.isAnnulled) return ruleSentences(rules);
  return [
    ...ruleSentences(rules),
    ...categoryTexts(r, rules, settled.reasons),
    vacantText(rules.seats, settled.lists),
  ];
}
