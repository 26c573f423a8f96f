/** Shows the result that this browser counted, and where the published page differs from it. */
import { listRows, voteRows } from "./contest_facts.ts";
import { doubtText } from "./declaration.ts";
import type { Doubt } from "./declaration.ts";
import { make } from "./dom.ts";
import type { Child } from "./dom.ts";
import { decisionsOf, headlineOf, noticesOf } from "./outcome_words.ts";
import type { Report } from "./report.ts";
import type { Result } from "./results.ts";
import { number, say } from "./say.ts";
import type { Comparison } from "./shown.ts";

/** Builds a table in which the first cell of each row is the row's heading. */
export const table = (caption: string, rows: readonly (readonly string[])[]): HTMLElement =>
  make(
    "table",
    {},
    make("caption", {}, caption),
    make(
      "tbody",
      {},
      ...rows.map(([name = "", ...cells]) =>
        make(
          "tr",
          {},
          make("th", { scope: "row" }, name),
          ...cells.map((cell) => make("td", { class: "num" }, cell)),
        ),
      ),
    ),
  );

const paragraphs = (texts: readonly string[]): Child[] => texts.map((text) => make("p", {}, text));

export const doubtLine = (tag: string, doubt: Doubt | undefined): HTMLElement[] =>
  doubt ? [make(tag, { class: "doubt" }, doubtText(doubt).replace(" ()", ""))] : [];

function votesTable(caption: string, rows: readonly string[][]): HTMLElement[] {
  const cells = rows.map(([name = "", details, label, ...figures]) => {
    const note = [details, label].filter(Boolean).join("; ");
    return [note === "" ? name : `${name} (${note})`, ...figures];
  });
  return rows.length === 0 ? [] : [table(caption, cells)];
}

function contest(r: Result, index: number, { results, doubts, verdict }: Report): HTMLElement {
  const figure = r.compared !== null ? say("Candidates placed lower") :
    r.rounds !== null ? say("First choices.") : r.arePoints ? say("Points") : say("Votes");
  return make(
    "div",
    { class: "block" },
    make("p", { class: "kicker" }, r.title),
    make("p", {}, make("strong", {}, headlineOf(r, results, verdict === "yes"))),
    ...doubtLine("p", doubts[index]),
    ...votesTable(say("List"), listRows(r)),
    ...r.counts.flatMap((c) =>
      votesTable(r.hasBoth && c.isWeighted ? say("Weighted") : figure, voteRows(r, c)),
    ),
    ...paragraphs(noticesOf(r)),
  );
}

/** Renders the result as computed from the archive alone. Empty if the archive has no result. */
export function countedResult(r: Report): Child[] {
  const turnout = say("%s of %s", number(r.turnout.live), number(r.turnout.roll));
  if (r.results.length === 0) return [];
  return [
    ...paragraphs(decisionsOf(r.results, r.decisions)),
    ...r.results.map((one, i) => contest(one, i, r)),
    make("p", { class: "block" }, say("%s: %s", say("Turnout"), turnout)),
  ];
}

export function differences({ rows }: Comparison): HTMLElement {
  const names = [say("Your computer"), say("This page")];
  const differing = rows
    .filter((row) => row.counted !== row.shown)
    .map(({ name, counted, shown }) => [
      make("td", {}, name === "" ? counted : say("%s: %s", name, counted)),
      make("td", { class: "differs" }, shown || say("missing")),
    ]);
  return make(
    "table",
    {},
    make("thead", {}, make("tr", {}, ...names.map((n) => make("th", { scope: "col" }, n)))),
    make("tbody", {}, ...differing.map((cells) => make("tr", {}, ...cells))),
  );
}
