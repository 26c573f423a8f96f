/** The facts of the events (common/explain/result_events.c), and the ballot's long texts. */
import { isolate } from "./bidi.ts";
import { hasNoRival } from "./declaration.ts";
import { exactly, inSentence, labelled, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { isCarried } from "./motion.ts";
import { tidy } from "./page_text.ts";
import { paperFacts } from "./paper_facts.ts";
import { registerFacts } from "./register_facts.ts";
import type { Report } from "./report.ts";
import type { Result } from "./results.ts";
import { counted, number, say } from "./say.ts";

export function textFacts(r: Result): Fact[] {
  const [text, ...statements] = r.texts;
  const texts = [
    ...(text ? [exactly(isCarried(r) ? "adopted" : "text", text)] : []),
    ...statements.flatMap((statement, i) =>
      statement ? [exactly("statement", r.options[i]), exactly("statement", statement)] : [],
    ),
  ];
  return texts.map((fact) => labelled(r.title, required(fact)));
}

export function quorumFacts({ quorum, quorumWeight, counts }: Result): Fact[] {
  const decimals = counts.at(-1)?.decimals;
  return [
    inSentence("quorum", number(quorum.needed)),
    inSentence("quorum-weight", number(quorumWeight.needed, decimals)),
    inSentence("weight-cast", number(quorumWeight.reached, decimals)),
  ];
}

function removalFacts({ removed, results }: Report): Fact[] {
  const effects = results
    .filter((r) => r.isChangedByRemovals)
    .map((r) => say("That changed the outcome of “%s”.", r.title));
  return [inSentence("removed", removed), ...effects.map((e) => exactly("removed-effect", e))];
}

/** The values of enum result_effect. */
const [NONE, CLOSE, UNTESTED, NO_RIVAL, UNBOUNDED, INDIRECT] = [0, 1, 2, 3, 4, 5];

/** The statement on all outcomes. `stated` has the page's effect for each contest. The publisher
 * may know of further doubts, so a page may always withhold a reassurance. */
export function effectFacts(r: Report, stated: readonly number[]): Fact[] {
  const effects = r.results.map((one, i) => {
    const effect = stated[i] ?? CLOSE;
    const isProved = effect === NO_RIVAL ? hasNoRival(one) : r.areDoubtsHarmless[i];
    return isProved || [UNTESTED, UNBOUNDED, INDIRECT].includes(effect) ? effect : CLOSE;
  });
  const having = (effect: number): Result[] => r.results.filter((_, i) => effects[i] === effect);
  const named = (effect: number, introduction: string): string[] =>
    having(effect).flatMap(({ title }, i, all) => [
      ...(i === 0 ? [introduction] : []),
      i + 1 < all.length ? say("“%s”,", title) : say("“%s”.", title),
    ]);
  const close = counted(
    "This outcome is close enough for them to matter:",
    "These outcomes are close enough for them to matter:",
    having(CLOSE).length,
  );
  const harmless = effects.every((effect) => effect === NONE)
    ? say("They could not have changed any outcome.")
    : say("They could not have changed any other outcome.");
  const rest = effects.includes(UNBOUNDED)
    ? say("They may have mattered to every outcome.")
    : effects.includes(NONE) && !r.doubts.some(Boolean) && harmless;
  const isRequired = r.removed + r.papers.received > 0;
  return [
    say("This election had special cases (%s).", ""),
    ...named(CLOSE, say(close)),
    ...named(UNTESTED, say("Their effect is not calculated for the kind of count in:")),
    ...named(INDIRECT, say("Another winner of an earlier post could change:")),
    ...named(NO_RIVAL, say("Nobody else could have won:")),
    ...(rest ? [rest] : []),
  ].map((text, i) => ({ ...exactly("effect", text), hasAside: i === 0, isRequired }));
}

export const lossWarning = (): Fact => ({
  ...exactly("effect", say("The special cases (%s) may have mattered to this outcome.", "")),
  hasAside: true,
});

/** The publisher's own statements without their headings; null unless they are labelled as such. */
export function statedSentences(text: string): string | null {
  const label = tidy(say("From the publisher’s own records, which the checks do not cover"));
  if (!text.startsWith(label)) return null;
  return [say("Server outages"), say("List of voters"), say("Voting codes"), say("Paper ballots")]
    .map(tidy)
    .reduce((rest, topic) => rest.replace(topic, ""), text.slice(label.length));
}

export const summaryFacts = (r: Report): Fact[] =>
  [
    ...(r.description === "" ? [] : [exactly("introduction", r.description)]),
    ...r.claims.map((name) => inSentence("claims", isolate(name))),
    ...(r.removed === 0 ? [] : removalFacts(r)),
    ...(r.papers.received === 0 ? [] : [inSentence("papers", r.papers.received, r.papers.entered)]),
  ]
    .map(required)
    .concat(
      inSentence("added", r.late.given, r.late.voted),
      exactly("organisation", isolate(r.claims[0] ?? "")),
      paperFacts(r.register?.handCounts ?? [], r.results),
      registerFacts(r.register, r.results, r.doubts.some(Boolean)),
    );
