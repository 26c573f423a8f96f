/** The findings of a verification, as plain data that a worker can post to the page. */
import type { Source } from "./archive.ts";
import type { Audit } from "./audit.ts";
import { anomaliesOf } from "./anomalies.ts";
import type { Anomalies } from "./anomalies.ts";
import { hex } from "./bytes.ts";
import { dayOf } from "./day.ts";
import type { Day } from "./day.ts";
import { annulsAll } from "./decisions.ts";
import type { Doubt } from "./declaration.ts";
import { areDoubtsHarmless } from "./doubt.ts";
import { declare, earlierVotes, numberOf } from "./evening.ts";
import type { EarlierVote } from "./evening.ts";
import type { Register } from "./register_report.ts";
import { CHECKS } from "./fault.ts";
import type { Check } from "./fault.ts";
import { figuresOf } from "./figures.ts";
import type { Figure } from "./figures.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { openedText } from "./opened.ts";
import { posterWords } from "./poster.ts";
import type { Awaited } from "./provisional.ts";
import { nameIn, plainIn, textIn } from "./results.ts";
import type { Result, NoticeText } from "./results.ts";
import { riskOf } from "./risk.ts";
import type { Risk } from "./risk.ts";
import { Phase } from "./state.ts";
import type { State } from "./state.ts";
import type { Link } from "./succession.ts";
import { accusationsOf } from "./accusations.ts";
import type { Accusation } from "./accusations.ts";
import type { Cause, Failure, Verdict } from "./verdict.ts";

export type Outcome = "passed" | "FAILED" | "missing" | "not reached";

export interface Report {
  readonly verdict: Verdict;
  readonly cause: Cause | null;
  readonly check: Check | null;
  readonly failure: Failure | null;
  readonly checks: readonly { name: Check; outcome: Outcome; count: number }[];
  readonly fingerprint: string;
  /** The number of a vote in a hall, and the fingerprint of the meeting's first vote. Both are only
   * claims, unless the link is "follows". */
  readonly vote: number;
  readonly first: string;
  readonly link: Link;
  readonly title: string;
  readonly isCancelled: boolean;
  readonly isRehearsal: boolean;
  readonly blocks: number;
  readonly ballots: number;
  readonly nodes: number;
  /** How many nodes cosigned the end of voting, and how many the result. */
  readonly vouch: readonly [number, number];
  readonly results: readonly Result[];
  readonly earlier: readonly EarlierVote[];
  readonly decisions: readonly NoticeText[];
  readonly isAnnulled: boolean;
  /** The web origins at which people could vote online. */
  readonly gateways: readonly string[];
  readonly late: { readonly places: number; readonly given: number; readonly voted: number };
  readonly papers: { readonly received: number; readonly entered: number };
  readonly removed: number;
  readonly areDoubtsHarmless: readonly boolean[];
  readonly doubts: readonly Doubt[];
  readonly awaited: readonly Awaited[];
  /** The number of later votes that were applied, plus that of their decisions and statements. */
  readonly laterDecisions: number;
  readonly register: Register | null;
  readonly description: string;
  /** The names of the organisation and the operator, as far as the manifest has them. */
  readonly claims: readonly string[];
  readonly turnout: { readonly live: number; readonly roll: number };
  readonly publishMin: number;
  /** The fingerprint as six words, as printed on the poster. */
  readonly words: string;
  /** Those of this vote's own fingerprint. Only the worker has the word list. */
  readonly ownWords: string;
  readonly risk: Risk;
  /** The counts in kiosks' close-of-poll reports that disagree with the chain. */
  readonly figures: readonly Figure[];
  /** Roll corrections and late or lost ballots, with districts given by display name. */
  readonly anomalies: Anomalies | null;
  readonly accusations: readonly Accusation[];
  /** Turnout, kiosks, officials and times; null if there is no result. */
  readonly day: Day | null;
  /** The blocks (listing.ts), and the choices of the audited ballots (opened.ts). */
  readonly listing: string;
  readonly opened: string;
  readonly copy: Copy;
  readonly engine: string;
}

/** Identifies one copy of an election's archive by its size and a hash of its end. */
export interface Copy {
  readonly size: number;
  readonly mark: string;
}

const TAIL = 65536;

/** Identifies a copy of an archive. Only the last 64 KiB are hashed, because copies of one election
 * differ at the end. voter-client/observer/cmd_publish.c computes the same hash. */
export async function copyOf(maths: Maths, source: Source): Promise<Copy> {
  const len = Math.min(source.size, TAIL);
  const tail = await source.read(source.size - len, len);
  return { size: source.size, mark: hex(maths.sha256(tail)) };
}

function outcomeOf(audit: Audit, check: Check, isOver: boolean): Outcome {
  if (audit.failure?.check === check) return "FAILED";
  if (audit.missing.has(check)) return "missing";
  const isThere = audit.counts.has(check) || (isOver && audit.failure === null);
  return isThere ? "passed" : "not reached";
}

/** The results and statistics in a report. An archive that fails gets NO_FIGURES instead. */
function figuresFor(maths: Maths, state: State, others: readonly State[], language: string) {
  const { m } = state;
  const later = others.slice(numberOf({ state }) - 1);
  const all = [...others.slice(0, numberOf({ state }) - 1), state, ...later];
  const counted = m.vacantKeys.size === 0 ? [] : [...(state.votes?.counted() ?? [])];
  const { results, register, doubts, awaited } = declare(maths, state, later, language);
  return {
    results,
    earlier: earlierVotes(maths, state, all, language),
    areDoubtsHarmless: areDoubtsHarmless(state, results),
    doubts,
    awaited,
    laterDecisions: later.reduce((n, s) => n + 1 + s.decisions.length + s.statements.length, 0),
    register,
    decisions: state.decisions.map((d): NoticeText => ({ ...d, text: textIn(m, language, d) })),
    isAnnulled: state.decisions.some(annulsAll),
    gateways: m.remote?.gateways ?? [],
    late: {
      places: m.vacantKeys.size,
      given: state.cardChanges[3] ?? 0,
      voted: counted.filter((b) => state.roll.isVacant(b.entry)).length,
    },
    // protocol.md 10.3
    papers: {
      received: state.papers.size,
      entered: [...state.papers].filter((place) => state.votes?.hasVoted(place)).length,
    },
    removed: state.removed.size,
    description: plainIn(language, m.description),
    claims: [m.claims.organisation, m.claims.operator].flatMap((name) => name || []),
    turnout: { live: state.votes?.liveCount ?? 0, roll: state.voters.length },
    publishMin: m.publishMin,
    words: posterWords(m.hall?.previous?.first ?? m.id),
    ownWords: posterWords(m.id),
    risk: riskOf(m, state),
    figures: figuresOf(state),
    anomalies: named(m, anomaliesOf(m, state), language),
  };
}

const NO_FIGURES: ReturnType<typeof figuresFor> = {
  results: [],
  earlier: [],
  areDoubtsHarmless: [],
  doubts: [],
  awaited: [],
  laterDecisions: 0,
  register: null,
  decisions: [],
  isAnnulled: false,
  gateways: [],
  late: { places: 0, given: 0, voted: 0 },
  papers: { received: 0, entered: 0 },
  removed: 0,
  description: "",
  claims: [],
  turnout: { live: 0, roll: 0 },
  publishMin: 0,
  words: "",
  ownWords: "",
  risk: { machines: [], unaccounted: 0, tests: 0, kiosks: 0, least: 0 },
  figures: [],
  anomalies: null,
};

function named(m: Manifest, anomalies: Anomalies | null, language: string): Anomalies | null {
  const name = (id: string): string =>
    nameIn(language, m.units.find((u) => u.id === id)?.name ?? new Map());
  if (anomalies === null) return null;
  const corrections = anomalies.corrections.map((c) => ({ ...c, unit: name(c.unit) }));
  return { ...anomalies, corrections };
}

/** Builds the report of a finished verification, with names in `language`. */
export function reportOf(
  audit: Audit,
  maths: Maths,
  language: string,
  copy: Copy = { size: 0, mark: "" },
  link: Link = audit.manifest?.hall?.previous ? "unknown" : "first",
  others: readonly State[] = [],
): Report {
  const { manifest, chain, trailer } = audit;
  const state = chain?.state;
  const previous = manifest?.hall?.previous;
  const isOver = state?.phase === Phase.final || state?.phase === Phase.cancelled;
  const has = (check: Check): number => audit.counts.get(check) ?? 0;
  const isSound = manifest !== null && state !== undefined && audit.verdict !== "no";
  const evening = link === "first" || link === "follows" ? others : [];
  const figures = isSound ? figuresFor(maths, state, evening, language) : NO_FIGURES;
  return {
    verdict: audit.verdict,
    cause: audit.cause,
    check: audit.check,
    failure: audit.failure,
    checks: CHECKS.map((name) => ({
      name,
      outcome: outcomeOf(audit, name, isOver),
      count: has(name),
    })),
    fingerprint: audit.fingerprint,
    vote: previous?.number ?? 1,
    first: previous ? hex(previous.first) : audit.fingerprint,
    link,
    title: manifest === null ? "" : nameIn(language, manifest.title),
    isCancelled: state?.phase === Phase.cancelled,
    isRehearsal: manifest?.isRehearsal ?? false,
    blocks: has("blocks"),
    ballots: has("ballots"),
    nodes: manifest?.trustees.length ?? 0,
    vouch: [trailer?.cosigners[0].size ?? 0, trailer?.cosigners[1].size ?? 0],
    ...figures,
    accusations: audit.verdict === "no" ? [] : accusationsOf(maths, audit),
    day: isSound && state.phase === Phase.final ? dayOf(manifest, state, audit) : null,
    listing: isSound ? audit.listing.text(manifest) : "",
    opened: isSound ? openedText(manifest, figures.results, audit.listing.openings) : "",
    copy,
    engine: maths.engine.name,
  };
}
