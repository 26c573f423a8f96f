/** Replaces the verdict banner at the top of the page after a check. */
import { countedResult, doubtLine } from "./counted.ts";
import { awaitedText } from "./declaration.ts";
import { band, make } from "./dom.ts";
import type { Child } from "./dom.ts";
import { unfold } from "./folds.ts";
import { decisionsOf, headlineOf, noticesOf } from "./outcome_words.ts";
import type { Report } from "./report.ts";
import { say } from "./say.ts";
import type { Comparison } from "./shown.ts";
import { askedOfForged } from "./words.ts";
import type { Answer, Asked } from "./words.ts";

export function showBand(answer: Answer, asked: Asked = [], more: Child[] = []): void {
  document.getElementById("band")?.replaceWith(band(answer, asked, more));
}

/** Shows in the banner which share of the archive is checked, or with null removes the bar. The
 * banner is no live region, so screen readers do not announce each step. */
export function showProgress(share: number | null): void {
  document.getElementById("progress")?.remove();
  if (share === null) return;
  const bar = make("progress", { value: String(share) });
  const label = make("label", { id: "progress" }, say("Your browser is checking it too."), bar);
  document.getElementById("verdict")?.parentElement?.append(label);
}

function showCounted(r: Report): void {
  const title = make("h2", {}, say("What your computer counted"));
  const section = make("section", { id: "counted", class: "wrap" }, title, ...countedResult(r));
  if (r.results.length > 0) document.getElementById("band")?.after(section);
}

/** The outcomes in the archive. None of this text is copied from the page. */
const outcomes = ({ results, doubts, awaited, decisions }: Report): Child[] => [
  make(
    "dl",
    { class: "found" },
    ...results.flatMap((one, i) => [
      make("dt", {}, make("a", { href: `#c${i}` }, one.title)),
      make("dd", {}, headlineOf(one, results, true)),
      ...doubtLine("dd", doubts[i]),
      // A meeting has decided on the spot.
      ...(awaited[i] && !doubts[i] && !one.isTiePast
        ? [make("dd", {}, awaitedText(awaited[i]))]
        : []),
      ...noticesOf(one).map((text) => make("dd", {}, text)),
    ]),
  ),
  ...decisionsOf(results, decisions).map((text) => make("p", {}, text)),
];

/** A page can name any fingerprint as its own, so only one from the reader counts as checked. */
function fingerprintLine(r: Report): HTMLElement {
  if (r.checks.every((c) => c.outcome === "passed"))
    return make("p", {}, say("The archive has the fingerprint that you gave."));
  if (r.link === "unknown") {
    const why = say("The fingerprint is not checked. That needs the archives of the earlier " +
      "votes, which could not be loaded or verified.");
    return make("p", { id: "uncompared" }, why);
  }
  const words = make("b", {}, r.words);
  const text = say(
    "The fingerprint is not checked yet. Compare these words with the announced ones:",
  );
  return make("p", { id: "uncompared" }, text, " ", words);
}

/** Removes unconfirmed text, or its parent element if browser translation replaced the node. */
function removeUnconfirmed({ unconfirmed }: Comparison): void {
  for (const { text, parent } of unconfirmed.flatMap((passage) => passage.nodes))
    if (text.isConnected) text.data = "";
    else parent.remove();
}

/**
 * Replaces the page's verdict banner. It always does if the answer is about the page's own archive
 * or fingerprint (`isOwn`); otherwise only if the file confirms or refutes the page, or has other
 * decisions.
 */
export function showVerdict(
  r: Report,
  answer: Answer,
  compared: Comparison,
  isOwn: boolean,
): void {
  const isForged = compared.page === "differs";
  const isConfirmed = compared.hasResult && answer.shape === "yes";
  const tested = document.getElementById("tested");
  if (!isForged && !isConfirmed && !isOwn && compared.page !== "other decisions") return;
  document.body.classList.toggle("forged", isForged);
  document.body.classList.toggle("unsupported", answer.isUnsupported === true);
  const found = isConfirmed ? [...outcomes(compared.worded ?? r), fingerprintLine(r)] : [];
  showBand(answer, isForged ? askedOfForged(compared) : [], found);
  // The publisher wrote the note on audits, so it moves out of the banner.
  if (isConfirmed && tested?.isConnected === false)
    document.getElementById("band")?.after(make("div", { class: "wrap small audited" }, tested));
  document.getElementById("counted")?.remove();
  if (isForged) showCounted(r);
  // The banner's list of outcomes takes the place of the publisher's.
  if (isConfirmed) document.querySelector("nav>.also")?.parentElement?.remove();
  if (isConfirmed) removeUnconfirmed(compared);
  else unfold("check");
}
