/**
 * Checks that the bars in the charts of votes, counting rounds and audit chances match the numbers
 * printed next to them. A reader in a hurry looks only at the bars, so they are also measured as
 * the browser draws them, with all CSS applied.
 */
import { number } from "./say.ts";
import type { Row } from "./shown.ts";

/** Rounding to pixels may move the end of a bar this far. */
const SLACK_PX = 1.5;

const digits = (text: string | null | undefined): number => Number((text ?? "").replace(/\D/g, ""));

const partsOf = (bar: Element): Element[] => [...bar.querySelectorAll("rect")];

/** A bar's length according to its width attributes, in tenths of a percent. */
const endOf = (bar: Element): number =>
  partsOf(bar)
    .map((r) => Math.round(10 * parseFloat(r.getAttribute("width") ?? "")))
    .reduce((sum, width) => sum + width, 0);

const share = (tenths: number): string => `${number(Math.max(0, Math.round(tenths)), 1)} %`;

function nameOf(bar: Element): string {
  const row = bar.closest(".line")?.previousElementSibling ?? bar.closest("tr");
  return row?.querySelector("th")?.textContent.trim() ?? "";
}

function differing(bar: Element, tenths: number): Row[] {
  const end = endOf(bar);
  return end === tenths ? [] : [{ name: nameOf(bar), counted: share(tenths), shown: share(end) }];
}

const figureOf = (bar: Element): string =>
  bar.closest(".line")?.previousElementSibling?.querySelector(".pc")?.textContent.trim() ?? "";

function besidePercentage(bar: Element): Row[] {
  const text = figureOf(bar);
  return differing(bar, text.startsWith("<") ? 0 : digits(text));
}

const besideChance = (bar: Element): Row[] =>
  differing(bar, 10 * digits(bar.parentElement?.querySelector("b")?.textContent));

/** Checks that the bars in a chart of counting rounds are proportional to their votes, allowing for
 * rounding. */
function inRounds(table: Element): Row[] {
  const cells = [...table.querySelectorAll(".bar")].map((bar) => ({
    name: nameOf(bar),
    votes: digits(figureOf(bar)),
    end: endOf(bar),
  }));
  const most = cells.reduce((a, b) => (b.votes > a.votes ? b : a), { votes: 0, end: 0 });
  return cells.flatMap(({ name, votes, end }) =>
    Math.abs(end * most.votes - votes * most.end) <= 2 * most.votes
      ? []
      : [{ name, counted: share(Math.floor((votes * most.end) / most.votes)), shown: share(end) }],
  );
}

function isVisible(part: Element): boolean {
  const { visibility, opacity, fillOpacity, fill, clipPath } = getComputedStyle(part);
  const isFilled = fill !== "none" && !/^rgba\(.*, 0\)$/.test(fill) && fillOpacity === "1";
  return visibility === "visible" && opacity === "1" && isFilled && clipPath === "none";
}

/** Reports a bar unless each of its rectangles is visible and drawn where its attributes say, and
 * its track is as wide as the others in its column. */
function asDrawn(bar: Element): Row[] {
  const cell = bar.closest("td");
  const track = bar.getBoundingClientRect();
  const column = cell
    ?.closest("table")
    ?.querySelectorAll(`td:nth-child(${cell.cellIndex + 1}) .bar`);
  const widest = Math.max(...[...(column ?? [bar])].map((b) => b.getBoundingClientRect().width));
  const pixels = (part: Element, name: string): number =>
    (parseFloat(part.getAttribute(name) ?? "0") * widest) / 100;
  const isTrue = (part: Element): boolean => {
    const { left, width, height } = part.getBoundingClientRect();
    if (Math.abs(width - pixels(part, "width")) > SLACK_PX) return false;
    const isPlaced = Math.abs(left - track.left - pixels(part, "x")) <= SLACK_PX;
    return width <= SLACK_PX || (isPlaced && height > 0 && isVisible(part));
  };
  if (partsOf(bar).every(isTrue) && widest - track.width <= SLACK_PX) return [];
  const drawn = partsOf(bar).filter(isVisible).map((part) => part.getBoundingClientRect().width);
  const length = drawn.reduce((sum, width) => sum + width, 0);
  const shown = `≈ ${share((1000 * length) / widest)}`;
  return [{ name: nameOf(bar), counted: share(endOf(bar)), shown }];
}

const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];

/** The bars whose length contradicts the number next to them or their own markup. */
export const falseBars = (): Row[] => [
  ...all(".bars:not(.chart) .bar").flatMap(besidePercentage),
  ...all(".risk .bar").flatMap(besideChance),
  ...all(".chart").flatMap(inRounds),
  ...all(":is(.bars, .risk) .bar").flatMap(asDrawn),
];
