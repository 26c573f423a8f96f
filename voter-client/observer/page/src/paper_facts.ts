/** The sentences about a hand count, as common/explain/result_papers.c words them. */
import { isolate } from "./bidi.ts";
import { DIFFER } from "./declaration.ts";
import { exactly, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { IDENTICAL } from "./hall_rules.ts";
import type { HandCount } from "./register_report.ts";
import type { Result } from "./results.ts";
import { counted, say } from "./say.ts";

function finding(value: number): string {
  if (value === 0) return say("none is recorded");
  if (value === DIFFER) return say("the papers differ, and give another outcome");
  if (value === 2) return say("too close to compare, because papers may be missing or extra");
  if (value === 3) return say("the papers give the same outcome, but not for certain");
  if (value === IDENTICAL) return say("the papers have exactly the same totals");
  return say("the papers give the same outcome");
}

function authorsOf({ authors, leading }: HandCount): string[] {
  const ordered = [true, false].flatMap((leads) =>
    authors.filter(({ value }) => (value === leading) === leads),
  );
  return ordered.flatMap(({ name, value, first, count }) => [
    value === leading
      ? say(counted(
        "%s stated this for %u paper.",
        "%s stated this for %u papers.", count), isolate(name), count)
      : say("%s stated instead: %s.", isolate(name), finding(value)),
    ...(first === value ? [] : [say("%s had first stated: %s.", isolate(name), finding(first))]),
  ]);
}

const isOutdated = ({ leading, decisions }: HandCount, r: Result | undefined): boolean =>
  ![0, DIFFER, IDENTICAL].includes(leading) && decisions < (r?.afterDecision ?? 0);

function sentencesOf(counts: readonly HandCount[], results: readonly Result[]): string[] {
  const isDue = (i: number): boolean => (results[i]?.counts.length ?? 0) > 0;
  const recorded = counts.filter(({ authors }) => authors.length > 0);
  if (recorded.length === 0)
    return counts.some((_, i) => isDue(i))
      ? [say("This copy of the record has no hand count of the papers.")]
      : [];
  return [
    ...(recorded.some(({ leading }) => leading === DIFFER)
      ? [say("The papers differ from this result.")]
      : []),
    ...counts.flatMap((c, i) =>
      c.authors.length > 0 || isDue(i)
        ? [say("Hand count of “%s”: %s.", results[i]?.title ?? "", finding(c.leading)),
          ...(isOutdated(c, results[i])
            ? [say("That may not hold for the new count after a later decision.")]
            : []),
          ...authorsOf(c)]
        : [],
    ),
    ...(recorded.every(({ isWitnessed }) => isWitnessed)
      ? []
      : [say("No independent trustee has confirmed the whole hand count.")]),
  ];
}

export const paperFacts = (counts: readonly HandCount[], results: readonly Result[]): Fact[] =>
  sentencesOf(counts, results).map((text) => required(exactly("papers-counted", text)));
