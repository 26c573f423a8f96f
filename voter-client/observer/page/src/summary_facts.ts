/** The facts of the events (common/explain/result_events.c), and the ballot's long texts. */
import { isolate } from "./bidi.ts";
import { exactly, inSentence, labelled, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { isCarried } from "./outcome_words.ts";
import { tidy } from "./page_text.ts";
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
    "Each question says whether these special cases could have mattered to it, had all the " +
      "members concerned voted differently.",
  );
  const older = say(
    "The count does not rule out that the members concerned could have changed an outcome.",
  );
  const harmless = say("Together, the members concerned could not have changed any outcome.");
  return {
    ...exactly("effect", r.areDoubtsHarmless.every(Boolean) ? harmless : open),
    or: [open, older],
    isRequired: r.removed + r.papers.received > 0,
  };
}

export function contestEffect(isHarmless = false): Fact {
  const harmless = say("The special cases (%s) could not have changed this outcome.", "");
  const open = [
    say("The special cases (%s) may have mattered to this outcome.", ""),
    say("The effect of the special cases (%s) is not calculated for this kind of count.", ""),
  ];
  return { ...exactly("effect", isHarmless ? harmless : open[0]), or: open, hasAside: true };
}

/** The publisher's own statements without their headings; null unless they are labelled as such. */
export function statedSentences(text: string): string | null {
  const label = [
    say("From the publisher’s own records, which the checks do not cover"),
    say("What the publisher says (not checked):"), // on older pages
  ]
    .map(tidy)
    .find((one) => text.startsWith(one));
  if (label === undefined) return null;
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
      effectFact(r),
      inSentence("added", r.late.given, r.late.voted),
      exactly("organisation", isolate(r.claims[0] ?? "")),
    );
