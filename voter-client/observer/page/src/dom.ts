/** Builds parts of the page from DOM nodes, so that text is never interpreted as HTML. */
import { say } from "./say.ts";
import type { Answer, Asked } from "./words.ts";

export type Child = Node | string;

export function make(
  tag: string,
  attributes: Record<string, string>,
  ...children: Child[]
): HTMLElement {
  const out = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) out.setAttribute(name, value);
  out.append(...children);
  return out;
}

const SVG = "http://www.w3.org/2000/svg";

function mark(shape: string): Node {
  const svg = document.createElementNS(SVG, "svg");
  const use = document.createElementNS(SVG, "use");
  svg.setAttribute("class", "mark");
  svg.setAttribute("viewBox", "0 0 100 100");
  svg.setAttribute("aria-hidden", "true");
  use.setAttribute("href", `#${shape}`);
  svg.append(use);
  return svg;
}

/** A paragraph that says why a check failed. It gets lang="en" if the reason has no translation. */
function because(reason: string): HTMLElement {
  const own = say(reason);
  const sentence = `${own.charAt(0).toUpperCase()}${own.slice(1)}.`;
  return make("p", own === reason ? { lang: "en" } : {}, sentence);
}

export function box(answer: Answer, ...more: Child[]): HTMLElement {
  const lines = answer.lines.map((line) => make("p", {}, line));
  if (answer.reason !== undefined) lines.push(because(answer.reason));
  return make(
    "div",
    { class: `answer is-${answer.shape}` },
    mark(answer.shape),
    make("div", {}, make("h3", {}, answer.title), ...lines, ...more),
  );
}

/** Builds the verdict banner at the top of the page, with the same markup as site/verdict.c. `more`
 * follows its first line. */
export function band({ shape, title, lines }: Answer, asked: Asked, more: Child[]): HTMLElement {
  const wide = asked.length === 0 ? "" : " wide";
  const questions = asked.map(([question, answer]) =>
    make("div", {}, make("dt", {}, question), make("dd", {}, answer)),
  );
  const words = make(
    "div",
    {},
    make("h2", { id: "verdict" }, title),
    make("p", { class: "why" }, lines[0] ?? ""),
    ...more,
  );
  return make(
    "section",
    { id: "band", class: `band ${shape}${wide}`, "aria-labelledby": "verdict" },
    make(
      "div",
      { class: "wrap" },
      mark(shape),
      words,
      ...(wide === "" ? [] : [make("dl", { class: "asked" }, ...questions)]),
    ),
  );
}
