/**
 * Compares the names, figures and outcomes on this page with those that the browser computed.
 *
 * The wording around them is not compared. Prose that contains a candidate's name or a digit
 * outside any computed fact is "unconfirmed", and is removed when the page is shown as verified.
 */
import type { Day } from "./day.ts";
import { withStated } from "./declaration.ts";
import { exactly, labelled } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { decisionFacts, factsOf, KEYS_OF_COPY } from "./facts.ts";
import { approvalOf, isAnswer } from "./motion.ts";
import { headlineOf } from "./outcome_words.ts";
import { findWhole, readPage, tidy, wordsAround } from "./page_text.ts";
import type { PageText, Passage } from "./page_text.ts";
import type { Report } from "./report.ts";
import { say } from "./say.ts";
import { effectFacts, statedSentences } from "./summary_facts.ts";

/** A fact as computed and as shown on the page. The two strings are equal if the page agrees. */
export interface Row {
  readonly name: string;
  readonly counted: string;
  readonly shown: string;
}

export interface Comparison {
  /**
   * "differs": the page shows a result other than the computed one. "other decisions": the page was
   * made from an archive with more or fewer decisions or statements, which change what it says.
   */
  readonly page: "agrees" | "differs" | "another election" | "other decisions";
  /** False if the page shows no result that could be compared. */
  readonly hasResult: boolean;
  /** False if the page was made from another copy of the archive. Facts that can differ between
   * copies were then skipped. */
  readonly isCopy: boolean;
  readonly rows: readonly Row[];
  readonly unconfirmed: readonly Passage[];
  /** The report in the page's wording, and with the doubts that its publisher states. */
  readonly worded?: Report;
}

/** Removes invisible formatting characters, which could be used to split a name. */
const visible = (text: string): string => text.replace(/\p{Cf}/gu, "");

/** Returns a predicate for text that contains a digit, an option's name or a motion's outcome. */
function factDetector({ results }: Report): (text: string) => boolean {
  const names = results
    .filter((r) => approvalOf(r) < 0)
    .flatMap((r) => [...r.options, ...(r.rules?.listNames ?? [])])
    .map((name) => tidy(visible(name)))
    .filter((name) => name.length > 1 && !isAnswer(name)); // "A" and "No" are also ordinary words
  const words = [...new Set(names), say("Carried"), say("Not carried")];
  return (text) => {
    const seen = tidy(visible(text)).replace(/https?:\/\/\S+/g, "");
    return seen !== "" && (/\p{Nd}/u.test(seen) || words.some((w) => findWhole(seen, w) >= 0));
  };
}

const together = (passages: readonly Passage[]): Passage => ({
  text: passages.map((p) => p.text).join(" "),
  nodes: passages.flatMap((p) => p.nodes),
});

/** The page's wording around the fact's values, or null if the page states something else. */
function wordingOf(fact: Fact, shown: string): string | null {
  if (fact.isInSentence) return wordsAround(shown, fact.values.map(tidy));
  const aside = (fact.hasAside && /\(([^().]*)\)/.exec(shown)?.[1]) || "";
  const texts = [fact.values.join(" "), ...(fact.or ?? [])].map(tidy);
  return texts.includes(shown.replace(`(${aside})`, "()")) ? aside : null;
}

/** Compares the facts that share one data-fact key with the page's passages for that key, in order.
 * A single sentence may be spread over several elements. */
function compareKey(
  facts: readonly Fact[],
  passages: readonly Passage[],
  hasFacts: (text: string) => boolean,
): Pick<Comparison, "rows" | "unconfirmed"> {
  const [rows, unconfirmed]: [Row[], Passage[]] = [[], []];
  if (passages.length === 0 && !facts.some((f) => f.isRequired)) return { rows, unconfirmed };
  const isSpread = facts.length === 1 && facts[0]?.isInSentence && passages.length > 1;
  const stated = isSpread ? [together(passages)] : passages;
  for (let i = 0; i < Math.max(facts.length, stated.length); i++) {
    const [fact, passage] = [facts[i], stated[i]];
    const counted = fact === undefined ? say("nothing") : tidy(fact.values.join(" "));
    const shown = passage === undefined ? say("missing") : tidy(passage.text);
    const wording = fact && passage ? wordingOf(fact, shown) : null;
    rows.push({ name: fact?.label ?? "", counted, shown: wording === null ? shown : counted });
    if (passage && wording !== null && hasFacts(wording)) unconfirmed.push(passage);
  }
  return { rows, unconfirmed };
}

/** The key of the publisher's own numbers, which no archive can confirm (common/audit/stated.h). */
const STATED = "stated";

/** Such a passage must be labelled as unchecked, and may have one number in each sentence. */
function isMerelyStated(passage: Passage, hasFacts: (text: string) => boolean): boolean {
  const text = statedSentences(tidy(passage.text));
  return (
    text !== null &&
    !text.split(".").some((sentence) => hasFacts(sentence.replace(/\d+/, ""))) &&
    !hasFacts(text.replace(/\d/g, ""))
  );
}

/** The earlier votes that a run-off's page lists (run-off.md 3.6). */
const eveningFacts = ({ earlier }: Report): Fact[] =>
  earlier.flatMap(({ title, results, order, doubts }, i) => [
    exactly(`v${i + 1}.title`, say("Vote %u: %s", i + 1, title)),
    ...order.flatMap((k) => {
      const r = results[k];
      if (!r) return [];
      const outcome = [headlineOf(r, results, true), doubts[k] && say("In doubt")];
      return labelled(r.title, exactly(`v${i + 1}.post`, r.title, ...outcome));
    }),
  ]);

/** A snapshot of the page's text. Create the snapshot before the browser's translation feature or
 * this script can change the page. */
export class Shown {
  private readonly text: PageText;
  private readonly copy: string;
  private readonly decisions: number;
  private readonly laterDecisions: number;
  /** The number of the last run-off that the page has applied, or 0. */
  readonly lastVote: number;
  private readonly isSure: boolean;
  readonly hasResult: boolean;
  /** The size in bytes of the archive that the page was made from. */
  readonly bytes: number;
  readonly fingerprint: string;

  /** `falseBars` lists the chart bars whose lengths contradict the numbers next to them. */
  constructor(
    root: Element,
    private readonly falseBars: readonly Row[],
  ) {
    this.text = readPage(root);
    const attribute = (id: string, name: string): string =>
      this.text.byId.get(id)?.getAttribute(name) ?? "";
    this.copy = attribute("page", "data-copy");
    this.decisions = Number(attribute("page", "data-decisions"));
    this.laterDecisions = Number(attribute("page", "data-later-decisions"));
    this.lastVote = Number(attribute("page", "data-last-vote"));
    this.bytes = Number(attribute("page", "data-bytes"));
    this.isSure = attribute("band", "class").split(" ").includes("yes");
    this.hasResult = this.text.byId.has("results");
    this.fingerprint = (this.text.facts.get("fingerprint")?.[0]?.text ?? "").replace(/\s/g, "");
  }

  compare(r: Report): Comparison {
    const { day } = r;
    const isOther = this.fingerprint !== "" && ![this.fingerprint, ""].includes(r.fingerprint);
    const isCopy = this.copy === r.copy.mark;
    const nothing = { hasResult: false, isCopy: true, rows: [], unconfirmed: [] };
    if (isOther) return { ...nothing, page: "another election" };
    if (!this.hasResult) return { ...nothing, page: "agrees" };
    // A cancelled election has no result, so a page that shows one is wrong.
    if (day === null && r.verdict === "yes")
      return { ...nothing, ...this.compareFacts(r, [], true), hasResult: true, page: "differs" };
    if (day === null) return { ...nothing, hasResult: true, page: "agrees" };
    const decisions = r.decisions.length + (r.register?.statements ?? 0);
    if ((!isCopy && this.decisions !== decisions) || this.laterDecisions !== r.laterDecisions)
      return { ...nothing, page: "other decisions" };
    const worded = this.worded(r);
    const facts = factsOf(worded, day, this.isSure, this.text.facts.has("note"));
    const isOneList = ![...this.text.facts.keys()].some((key) => key.endsWith(".decision"));
    facts.push(...decisionFacts(r, isOneList), ...eveningFacts(r));
    const effects = r.results.map((_, i) =>
      Number(this.text.byId.get(`c${i}`)?.getAttribute("data-effect")),
    );
    const found = this.compareFacts(r, [...facts, ...effectFacts(worded, effects)], isCopy);
    const rows = [...found.rows, ...this.falseBars, ...this.lookUp(r, day, isCopy)];
    const page = rows.every((row) => row.counted === row.shown) ? "agrees" : "differs";
    return { ...found, page, hasResult: true, isCopy, rows, worded };
  }

  /** Adopts the page's choice between wordings that mean the same outcome, and its doubts. */
  private worded(r: Report): Report {
    const results = r.results.map((one, i) => {
      const contest = this.text.byId.get(`c${i}`);
      const hasThings = contest?.getAttribute("data-options") === "things";
      return { ...one, hasThings, isTiePast: contest?.getAttribute("data-tie") === "past" };
    });
    const doubts = r.doubts.map((own, i) =>
      withStated(own, this.text.byId.get(`c${i}`)?.getAttribute("data-reason")),
    );
    return { ...r, results, doubts };
  }

  private compareFacts(r: Report, facts: readonly Fact[], isCopy: boolean) {
    const byKey = new Map([...this.text.facts.keys()].map((key) => [key, [] as Fact[]]));
    for (const fact of facts)
      if (byKey.get(fact.key)?.push(fact) === undefined) byKey.set(fact.key, [fact]);
    byKey.delete(STATED);
    // Other copies of the earlier archives may have other decisions and statements.
    const isUnknown = (key: string): boolean => /^v\d/.test(key) && !(isCopy && r.earlier[0]);
    const unknown = [...byKey.keys()].filter(isUnknown);
    for (const key of unknown) byKey.delete(key);
    const hasFacts = factDetector(r);
    const found = [...byKey]
      .filter(([key, own]) => isCopy || !(own[0]?.isOfCopy ?? KEYS_OF_COPY.includes(key)))
      .map(([key, own]) => compareKey(own, this.text.facts.get(key) ?? [], hasFacts));
    return {
      rows: found.flatMap((f) => f.rows),
      unconfirmed: [
        ...found.flatMap((f) => f.unconfirmed),
        ...unknown.flatMap((key) => this.text.facts.get(key) ?? []),
        ...(this.text.facts.get(STATED) ?? []).filter((p) => !isMerelyStated(p, hasFacts)),
        ...this.text.prose.filter((p) => hasFacts(p.text)),
      ],
    };
  }

  /** Compares the page's embedded data, if any, with the archive. */
  private lookUp(r: Report, day: Day, isCopy: boolean): Row[] {
    const data = (id: string): string =>
      (this.text.byId.get(id) as HTMLTemplateElement | undefined)?.content.textContent.trim() ?? "";
    const row = (name: string, isSame: boolean): Row => {
      const counted = say("as in the archive");
      return { name, counted, shown: isSame ? counted : say("different") };
    };
    const hasBlocks = isCopy && data("listing") !== ""; // other copies have other certificates
    const blocks = hasBlocks ? [row(say("Blocks"), data("listing") === r.listing)] : [];
    if (data("slips") === "" && data("opened") === "") return blocks;
    return [
      ...blocks,
      row(say("Test ballots"), data("opened") === r.opened),
      row(say("Ballot numbers"), data("slips") === day.slips),
      row(say("Device keys"), data("kiosks") === day.keys),
    ];
  }
}
