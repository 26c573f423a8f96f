/** Parses the option to re-open nominations (outcomes.md 1.7), and "No further places" (ranked.md
 * 4.3). Where a key is not allowed it stays unread, so Fields.end rejects it. */
import type { Contest } from "./contests.ts";
import { RULES } from "./count/registry.ts";
import { demand } from "./fault.ts";
import type { ContestRules } from "./manifest_allocation.ts";
import type { Fields } from "./members.ts";

export function readReopen(
  f: Fields,
  c: Pick<
    Contest,
    "options" | "sure" | "isRanked" | "isCompared" | "method" | "seats" | "max" | "arePoints"
  >,
  rules: ContestRules,
): ContestRules {
  const { categories, budget, apportion, isFormat10 } = rules;
  const hasOneVote = !isFormat10 || (c.max === 1 && !c.arePoints);
  const isAllowed = c.isRanked
    ? c.seats === 1 ||
      (f.has("no_further_places") && !isFormat10) ||
      !RULES.some((rule) => rule.name === c.method && "reopensOneSeat" in rule)
    : f.has("needed") && !budget && !apportion && c.options.length > 1 && hasOneVote;
  if (!isAllowed || !f.has("reopen")) return rules;
  const ids = c.options.slice(0, c.sure).map((o) => o.id);
  const free = ids.filter((_, i) => !categories.some(({ options }) => options.includes(i)));
  const reopen = ids.indexOf(f.word("reopen", ...free));
  const key = "no_further_places";
  const noFurtherPlaces = !c.isCompared && !f.has("categories") && f.has(key);
  demand(!noFurtherPlaces || f.bool(key), `${f.where}.${key} must be true`);
  return { ...rules, reopen, noFurtherPlaces };
}
