/**
 * Every name, figure and outcome that a result page may state, as this browser computed it.
 *
 * Which sentences a page has, and how they are worded, is decided in voter-client/observer/site
 * alone.  So a fact is listed here whether or not the page mentions it.
 */
import { sum } from "./allocation.ts";
import { isolate } from "./bidi.ts";
import { checkOutcome } from "./checked.ts";
import { contestFacts, figureFacts } from "./contest_facts.ts";
import type { Day } from "./day.ts";
import { awaitedFacts, doubtFacts } from "./declaration.ts";
import { exactly, inSentence, labelled, ofCopy, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { hostOf, keyHolders, signInHost } from "./key_holders.ts";
import { daysAround } from "./moment.ts";
import { decisionsOf, decisionText, headlineOf } from "./outcome_words.ts";
import type { Report } from "./report.ts";
import { earlierCounts } from "./result_query.ts";
import { riskFacts } from "./risk.ts";
import { number, say } from "./say.ts";
import { lossWarning, quorumFacts, summaryFacts, textFacts } from "./summary_facts.ts";
import { turnoutFacts } from "./turnout.ts";
import { grouped } from "./words.ts";

const MISMATCHES_LISTED = 16;

function headFacts(r: Report, d: Day, isSure: boolean): Fact[] {
  const [first] = r.results;
  const days = daysAround(d.endTime);
  return [
    ...[
      exactly("tab", `${r.title}${say(": ")}${first ? headlineOf(first, r.results, isSure) : ""}`),
      exactly("title", r.title),
      labelled(say("Date"), { ...exactly("date", days[0]), or: days }),
      ...(r.isRehearsal ? [inSentence("rehearsal")] : []),
      exactly("words", r.words), // below the contests
      exactly("words", r.words), // beside the fingerprint
      ...(r.vote > 1 ? [inSentence("vote", r.vote), exactly("first", grouped(r.first))] : []),
      exactly("fingerprint", grouped(r.fingerprint)),
    ].map(required),
    ...r.results.flatMap((one) => (one.isUncontested ? [] : exactly("picture", one.title))),
    inSentence("gateways", ...r.gateways),
    inSentence("websites", r.gateways.length),
    inSentence("hosts", d.hosts),
  ];
}

/** The facts about the checks. The fingerprint check counts as passed here, even if the reader
 * typed no fingerprint, because the page's fingerprint is compared with the archive separately. */
function checkFacts({ checks, copy }: Report): Fact[] {
  const all = checks.map((c) =>
    c.name === "fingerprint" ? ({ ...c, count: 1, outcome: "passed" } as const) : c,
  );
  return [
    inSentence("checks", all.length),
    inSentence("checks-passed", all.length),
    ...[
      inSentence("checks-missing", all.filter((c) => c.outcome !== "passed").length, all.length),
      inSentence("size", number(Math.ceil(copy.size / 1000))),
      ...all.map((c, i) =>
        inSentence("check", i + 1, c.name, number(c.count), checkOutcome(c.outcome)),
      ),
    ].map(ofCopy),
  ];
}

/** The table cell that says whether a trustee performed a step. `all` is how many trustees did. */
const did = (isDone: boolean, all: number): string =>
  isDone ? say("done") : all > 0 ? say("others did") : say("nobody did");

/** The facts about who holds the decryption key, and who could use the voting codes. They are
 * required only in an online election, and the holders only if they are servers: pages made by
 * older versions do not name people who hold the key. */
function trustFacts(r: Report, { threshold, trustees, registrar }: Day): Fact[] {
  const { kind, names } = keyHolders(
    trustees.map((t) => t.name),
    threshold,
  );
  const shown = names.map(isolate);
  const all = kind !== "server" && kind !== "servers" && trustees.length;
  const holders = inSentence("holders", kind !== "server" && threshold, all, ...shown);
  if (r.gateways.length === 0) return [holders];
  const provider = signInHost(registrar);
  const cosigners = shown.filter((_, i) => trustees[i]?.hasCosigned);
  return [
    all === false ? required(holders) : holders,
    ...(provider === "" ? [] : [required(inSentence("sign-in", isolate(provider)))]),
    ...(kind === "servers"
      ? [required(inSentence("home", shown[0])), ofCopy(inSentence("cosigners", ...cosigners))]
      : []),
  ];
}

function officialFacts(r: Report, d: Day): Fact[] {
  const { trustees } = d;
  const names = trustees.map((t) => t.name);
  const hasSigned = r.checks.some((c) => c.name === "constitution" && c.outcome === "passed");
  const shared = sum(trustees.map((t) => Number(t.hasShared)));
  const phases = (steps: number): string =>
    steps === 0 || steps === d.phases ? did(steps > 0, 1) : say("%d of 3", steps);
  return [
    inSentence("threshold", d.threshold, trustees.length),
    ...trustFacts(r, d),
    ...trustees
      .flatMap(({ name, steps, hasShared }) => [
        exactly("trustee", name),
        ofCopy(exactly("signed-rules", did(hasSigned, 0))),
        exactly("signed-phases", phases(steps)),
        exactly("decrypted", did(hasShared, shared)),
      ])
      .map(required),
    ofCopy(exactly("all-signed", hasSigned ? trustees.length : 0)),
    exactly("all-decrypted", shared),
    required(inSentence("officials", number(d.roll), isolate(d.registrar), isolate(d.officer))),
    ofCopy(inSentence("cosigned", r.vouch[1], trustees.length)),
    exactly("signers", d.officer, d.registrar, ...names.filter((name) => hostOf(name) === "")),
    exactly("sheet-fingerprint", grouped(r.fingerprint), r.ownWords),
    ofCopy(exactly("last-block", grouped(d.head))),
  ];
}

/** Translates a party's name from its JSON form, such as "the officer" or "trustee 3". */
export function partyText(name: string): string {
  const [, who, index = ""] = /^(trustee|node|kiosk) (\d+)$/.exec(name) ?? [];
  if (who === "trustee") return say("Trustee %u", index);
  if (who === "node") return say("Node %u", index);
  if (who === "kiosk") return say("Kiosk %u", index);
  return name === "the registrar" ? say("Registrar") : say("Election officer");
}

const NOTE = "other: ";
const isNote = ({ weight, by, about, text = "" }: Report["accusations"][number]): boolean =>
  weight === "claim" && by === "the officer" && about === undefined && text.startsWith(NOTE);

/** The facts about reports. A proven report names the accused first, an unproven one its author. */
function reportFacts({ accusations }: Report, hasNotes: boolean): Fact[] {
  const notes = hasNotes ? accusations.filter(isNote) : [];
  const proofs = accusations.filter((s) => s.weight === "proof");
  const claims = accusations.filter((s) => s.weight === "claim" && !notes.includes(s));
  const parties = (...names: (string | undefined)[]): Fact =>
    inSentence("report", ...names.map((name) => name && partyText(name)));
  return [
    inSentence("reports", ...[proofs.length, claims.length].filter((n) => n > 0)),
    ...notes.map(({ text }) => exactly("note", text?.slice(NOTE.length))),
    exactly("proofs", proofs.length),
    exactly("claims", claims.length),
    ...proofs.map((s) => parties(s.about, s.by)),
    ...claims.map((s) => parties(s.by, s.about)),
    ...claims.flatMap(({ complaints, about = "" }) =>
      complaints === undefined ? [] : [inSentence("complaints", complaints, about.split(" ")[1])],
    ),
    ...[...proofs, ...claims].flatMap(({ text }) => (text ? [exactly("report-text", text)] : [])),
  ].map((fact) => ofCopy(required(fact)));
}

/** The facts about irregularities, which do not affect the verdict (protocol.md 10.3). */
function irregularityFacts({ figures, anomalies }: Report): Fact[] {
  const more = figures.length - MISMATCHES_LISTED;
  const { corrections = [], kiosks = [] } = anomalies ?? {};
  return [
    ...figures
      .slice(0, MISMATCHES_LISTED)
      .map((f) => inSentence("mismatch", f.kiosk, f.said, f.found)),
    ...(more > 0 ? [inSentence("more-mismatches", more)] : []),
    ...corrections.map(({ unit, struck, added, changed, changed_voted: used }) =>
      inSentence("correction", unit, ...(struck + added > 0 ? [struck, added] : []), changed, used),
    ),
    ...(anomalies === null ? [] : [inSentence("late-ballots", anomalies.late)]),
    ...kiosks.filter((k) => k.lost > 0).map((k) => inSentence("lost-ballots", k.kiosk, k.lost)),
    ...kiosks.filter((k) => k.approved).map((k) => inSentence("approved", k.kiosk)),
  ].map(required);
}

/** A contest's decisions stand below its headline. Up to release 0.9.0, all were in one list. */
export const decisionFacts = ({ results, decisions }: Report, isOneList: boolean): Fact[] =>
  decisions.map((d) => {
    const r = results[d.contest];
    return required(
      r && !isOneList
        ? exactly(`c${d.contest}.decision`, decisionText(r, d))
        : exactly("decision", ...decisionsOf(results, [d])),
    );
  });

/** The data-fact keys of facts that only some copies of an archive yield: a copy may omit the text
 * of a report. */
export const KEYS_OF_COPY = ["report-text", "note"];

/** All other facts of the election. `isSure` is true if the page says that every check passed, and
 * `hasNotes` if it shows the organiser's notes apart from the other reports. */
export const factsOf = (r: Report, d: Day, isSure: boolean, hasNotes: boolean): Fact[] => [
  ...r.results.flatMap((one, i) =>
    [contestFacts(one, r, isSure), textFacts(one), quorumFacts(one)]
      .flat()
      .concat(riskFacts(r.risk, one, r.results), lossWarning())
      .map((fact) => ({ ...fact, key: `c${i}.${fact.key}` })),
  ),
  ...r.results.flatMap((one, i) =>
    (one.isUncontested ? [] : earlierCounts(one)).flatMap((count, k) =>
      figureFacts(count).map((fact) => ({ ...fact, key: `c${i}p${k + 1}.${fact.key}` })),
    ),
  ),
  ...headFacts(r, d, isSure),
  ...doubtFacts(r.doubts),
  ...awaitedFacts(r.awaited, r.doubts),
  ...summaryFacts(r),
  ...turnoutFacts(r, d),
  ...officialFacts(r, d),
  ...reportFacts(r, hasNotes),
  ...irregularityFacts(r),
  ...checkFacts(r),
];
