/** Verifies an archive with the result page's verifier, and keeps what the scrutineer needs. */
import {
  Audit,
  bestEngine,
  doubtOf,
  hasBound,
  isTwoWayRanking,
  LocalProver,
  Maths,
  reportOf,
  sourceOf,
  unhex,
} from "verifier/core.ts";
import type { isHarmless } from "verifier/core.ts";
import { rowsOf, votes, withStatus } from "verifier/result_query.ts";
import { ballotNumber } from "vote/receipt.ts";

type Doubt = Parameters<typeof isHarmless>[0];
type State = NonNullable<Audit["chain"]>["state"];
type Result = ReturnType<typeof reportOf>["results"][number];

export interface Ballot {
  readonly number: string;
  /** An index into Election.districts. */
  readonly district: number;
  readonly weight: number;
  readonly isPaper: boolean;
}

export interface Contest {
  readonly title: string;
  /** The options with their votes, winners first, for comparing with the announced result. */
  readonly votes: string;
  /** Whether those are the first choices of a count that goes on to transfer votes. */
  readonly areFirstChoices?: boolean;
  /** The input of outcomes.md §10, as yet without doubtful members. */
  readonly doubt: Doubt;
  /** Whether that rule can decide contests of this kind. */
  readonly hasRule: boolean;
  readonly isWeighted: boolean;
  /** Who votes in it: everybody, whole districts, or only some members of a district. */
  readonly voters: "all" | "districts" | "some";
  /** The earlier posts whose winners can change this one's (slate.md 3.5). */
  readonly earlier: readonly Contest[];
}

export interface Election {
  readonly fingerprint: string;
  readonly title: string;
  readonly isRehearsal: boolean;
  readonly roll: number;
  /** The paper ballots that were received, including spoiled ones. */
  readonly papers: number;
  /** Each district's names in the election's languages, and then its id. */
  readonly districts: readonly (readonly string[])[];
  /** The decimal places of weights; null if no contest uses weights. */
  readonly decimals: number | null;
  /** The counted ballots. */
  readonly ballots: readonly Ballot[];
  readonly contests: readonly Contest[];
}

/** Why an archive cannot be used. */
export type Refusal = "no archive" | "another election" | "invalid" | "no result";

/** numbers() gives the ballots in the chain's order, which is also that of their ciphertexts. */
function ballotsOf({ votes, m, papers }: State): Ballot[] {
  const numbers = [...(votes?.numbers() ?? [])].filter(({ fate }) => fate === "counted");
  const counted = [...(votes?.counted() ?? [])].sort((a, b) => a.first - b.first);
  return counted.map(({ place, entry }, i) => ({
    number: ballotNumber(numbers[i]?.number ?? new Uint8Array()),
    district: m.styles[entry.style]?.unit ?? 0,
    weight: entry.weight,
    isPaper: papers.has(place),
  }));
}

function votesOf(r: Result): string {
  const count = r.counts.find((c) => c.isWeighted === r.isByWeight) ?? r.counts[0];
  const winners = withStatus(r, "elected");
  const lines = [...new Set([...winners, ...(count ? rowsOf(r, count) : [])])].map((i) => {
    const n = count ? ` ${votes(count, i) / 10 ** count.decimals}` : "";
    return `${winners.includes(i) ? "✓ " : ""}${r.options[i] ?? ""}${n}`;
  });
  return lines.join(", ");
}

function contestOf(state: State, result: Result, index: number): Contest[] {
  const { styles, contests, weights } = state.m;
  const c = contests[index];
  const asks = (style: number): boolean => styles[style]?.contests.includes(index) ?? false;
  const doubt = doubtOf(state, result, index, (_state, _index, byWeight) => {
    const total = (entries: State["voters"]): number =>
      entries.reduce((sum, e) => sum + (asks(e.style) ? (byWeight ? e.weight : 1) : 0), 0);
    const ballots = total([...(state.votes?.counted() ?? [])].map(({ entry }) => entry));
    return { roll: total(state.voters), ballots, doubtful: 0, counted: 0, missing: 0, removed: 0 };
  });
  if (c === undefined || doubt === null) return [];
  const hasRule = (hasBound(doubt) || isTwoWayRanking(result)) && result.counts.length > 0;
  const without = styles.filter((_, i) => !asks(i)).map(({ unit }) => unit);
  const isSplit = styles.some(({ unit }, i) => asks(i) && without.includes(unit));
  const voters = isSplit ? "some" : without.length > 0 ? "districts" : "all";
  const isWeighted = weights && (c.count !== "heads" || c.quorumWeight !== 0);
  const { title } = result;
  const figures = { votes: votesOf(result), areFirstChoices: result.rounds !== null };
  return [{ title, ...figures, doubt, hasRule, isWeighted, voters, earlier: [] }];
}

/** `engine` is the verifier's whole.wasm, and `fingerprint` is in hexadecimal. */
export async function verify(
  engine: Uint8Array<ArrayBuffer>,
  archive: Uint8Array,
  fingerprint: string,
): Promise<Election | Refusal> {
  const maths = new Maths(await bestEngine([["whole", () => Promise.resolve(engine)]]));
  const asked = { fingerprint: unhex(fingerprint), gamma: 0 };
  const audit = await new Audit(maths, sourceOf(archive), asked, new LocalProver(maths)).run();
  if (audit.cause === "no-archive") return "no archive";
  if (audit.cause === "another-election") return "another election";
  if (audit.verdict === "no") return "invalid";
  const state = audit.chain?.state;
  if (audit.verdict !== "yes" || state === undefined) return "no result";
  const { m } = state;
  const report = reportOf(audit, maths, m.languages[0] ?? "");
  const { title, isRehearsal, turnout, results } = report;
  if (results.length === 0) return "no result";
  const contests = results.map((result, index) => contestOf(state, result, index));
  const earlier = (index: number): Contest[] =>
    (results[index]?.dependsOn ?? []).flatMap((i) => (i === index ? [] : (contests[i] ?? [])));
  const weighted =
    m.contests.find((c) => m.weights && c.count !== "heads") ??
    m.contests.find((c) => c.quorumWeight !== 0);
  return {
    fingerprint,
    title,
    isRehearsal,
    roll: turnout.roll,
    papers: report.papers.received,
    districts: m.units.map(({ name, id }) => [...name.values(), id]),
    decimals: weighted?.weightDecimals ?? null,
    ballots: ballotsOf(state),
    contests: contests.flatMap((own, index) => own.map((c) => ({ ...c, earlier: earlier(index) }))),
  };
}
