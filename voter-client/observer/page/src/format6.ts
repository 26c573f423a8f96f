/** Parses what format 6 adds to a contest (formats-files.md 2.13; outcomes.md 1.7). */
import { SEATS_MAX } from "./contest_rules.ts";
import type { ContestRules } from "./contest_rules.ts";
import type { Contest } from "./contests.ts";
import { RULES } from "./count/registry.ts";
import { demand } from "./fault.ts";
import { OPTIONS } from "./limits.ts";
import type { Fields } from "./members.ts";

export function mostSeatsOf(f: Fields, format: number, options: number, isRanked: boolean): number {
  if (f.has("apportion")) return SEATS_MAX;
  return format < 6 || f.has("budget") ? options : isRanked ? 40 : OPTIONS;
}

/** Adds `reopen`. Where it is not allowed it stays unread, so Fields.end rejects it. */
export function readRules6(
  f: Fields,
  c: Pick<Contest, "options" | "sure" | "isRanked" | "isCompared" | "method" | "seats">,
  rules: ContestRules,
): ContestRules {
  const { categories, budget, apportion } = rules;
  const hasMinimum = categories.some(({ min }) => min > 0);
  demand(!c.isRanked || c.isCompared || !hasMinimum, `${f.where} reserves too many seats`);
  const isAllowed = c.isRanked
    ? c.seats === 1 ||
      f.has("no_further_places") ||
      !RULES.some((rule) => rule.name === c.method && "reopensOneSeat" in rule)
    : f.has("needed") && !budget && !apportion && c.options.length > 1;
  if (!isAllowed || !f.has("reopen")) return rules;
  const ids = c.options.slice(0, c.sure).map((o) => o.id);
  const free = ids.filter((_, i) => !categories.some(({ options }) => options.includes(i)));
  return { ...rules, reopen: ids.indexOf(f.word("reopen", ...free)) };
}
