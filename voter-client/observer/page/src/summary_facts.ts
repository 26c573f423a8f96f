/** The facts of the summary (common/audit/result_summary.c), and the ballot's long texts. */
import { isolate } from "./bidi.ts";
import { exactly, inSentence, labelled, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { isCarried } from "./outcome_words.ts";
import type { Report } from "./report.ts";
import { narrowestOf } from "./result_query.ts";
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
  if (effects.length === 0)
    effects.push(say("Counting them as members who did not vote would change no outcome."));
  return [inSentence("removed", removed), ...effects.map((e) => exactly("removed-effect", e))];
}

/** The paper ballots, and whether they could change an outcome (result_may_depend_on_papers). */
function paperFacts({ papers: { received, entered }, results }: Report): Fact[] {
  const mayDepend = (r: Result): boolean =>
    r.counts[0] !== undefined &&
    (received >= narrowestOf(r) ||
      r.quorumWeight.needed > 0 ||
      r.counts[0].ballots < r.quorum.needed + entered);
  const effect = results.some(mayDepend)
    ? say("That many ballots may be enough to change an outcome.")
    : say("That is too few ballots to change any outcome.");
  return [inSentence("papers", received, entered), exactly("papers-effect", effect)];
}

export const summaryFacts = (r: Report): Fact[] =>
  [
    ...(r.description === "" ? [] : [exactly("introduction", r.description)]),
    ...r.claims.map((name) => inSentence("claims", isolate(name))),
    ...(r.removed === 0 ? [] : removalFacts(r)),
    ...(r.papers.received === 0 ? [] : paperFacts(r)),
  ].map(required);
