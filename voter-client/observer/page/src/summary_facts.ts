/** The facts of the summary (common/explain/result_summary.c), and the ballot's long texts. */
import { isolate } from "./bidi.ts";
import { exactly, inSentence, labelled, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { isCarried } from "./outcome_words.ts";
import type { Report } from "./report.ts";
import type { Result } from "./results.ts";
import { number, say } from "./say.ts";

export function textFacts(r: Result): Fact[] {
  const [text, ...statements] = r.texts;
  const texts = [
    ...(text ? [exactly(isCarried(r) ? "adopted" : "text", text)] : []),
    ...statements.flatMap((statement, i) =>
      statement ? [exactly("statement", r.options[i]), exactly("statement", statement)] : [],
    ),
  ];
  return [
    ...texts.map((fact) => labelled(r.title, required(fact))),
    ...["adopted", "quorum", "ties", "notices"].map((part) => exactly(`${part}-title`, r.title)),
  ];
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

/** The publisher may know of further doubts, so a page may always withhold the reassurance. */
function effectFact(r: Report): Fact {
  const open = say(
    "The count does not rule out that the members concerned could have changed an outcome.",
  );
  const harmless = say("Together, the members concerned could not have changed any outcome.");
  return {
    ...exactly("effect", r.areDoubtsHarmless ? harmless : open),
    or: [open],
    isRequired: r.removed + r.papers.received > 0,
  };
}

export const summaryFacts = (r: Report): Fact[] =>
  [
    ...(r.description === "" ? [] : [exactly("introduction", r.description)]),
    ...r.claims.map((name) => inSentence("claims", isolate(name))),
    ...(r.removed === 0 ? [] : removalFacts(r)),
    ...(r.papers.received === 0 ? [] : [inSentence("papers", r.papers.received, r.papers.entered)]),
  ]
    .map(required)
    .concat(effectFact(r));
