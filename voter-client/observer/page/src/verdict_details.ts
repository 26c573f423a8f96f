/** The folded details below a verdict: the counts, the checks and the reported problems. */
import { checkOutcome } from "./checked.ts";
import { countedResult, differences, table } from "./counted.ts";
import { make } from "./dom.ts";
import type { Child } from "./dom.ts";
import { partyText } from "./facts.ts";
import type { Report } from "./report.ts";
import { number, say } from "./say.ts";
import type { Comparison } from "./shown.ts";

const fold = (summary: string, ...children: Child[]): HTMLElement =>
  make("details", {}, make("summary", {}, summary), ...children);

export function details(r: Report, compared: Comparison): Child[] {
  const checks = r.checks.map((c, i) => [
    `${i + 1}. ${c.name}`,
    number(c.count),
    checkOutcome(c.outcome),
  ]);
  const counts = fold(say("What your computer counted"), ...countedResult(r));
  if (compared.page !== "differs") counts.setAttribute("open", "");
  const reports = r.accusations.map(({ by, about, text = "" }) => {
    const subject = about === undefined ? "" : say("About: %s.", partyText(about));
    return make("p", {}, `${partyText(by)}. ${subject} ${text}`);
  });
  return [
    ...(compared.page === "differs" ? [differences(compared)] : []),
    ...(r.results.length === 0 ? [] : [counts]),
    fold(say("All checks"), table(r.title, checks)),
    ...(reports.length === 0 ? [] : [fold(say("Reported problems"), ...reports)]),
  ];
}
