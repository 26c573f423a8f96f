/** What a report says about the register: its numbers, who stated them, and which outcomes a
 * surplus leaves in doubt (hall.md §4). */
import { doubtOf, hasBound, isSurplusHarmless, isTwoWayRanking } from "./doubt.ts";
import { districtsOf, handCountsOf, lostBallots, presentInDistrict } from "./hall.ts";
import type { HallEntry } from "./hall.ts";
import { countsPresent } from "./hall_rules.ts";
import type { Manifest } from "./manifest.ts";
import type { Names } from "./members.ts";
import type { Result } from "./results.ts";
import { Role } from "./signers.ts";
import type { State } from "./state.ts";

export interface Author {
  readonly name: string;
  readonly isOrganiser: boolean;
  readonly isWitness: boolean;
  readonly value: number;
  readonly first: number;
  readonly count: number;
  readonly withoutCard: number;
}

/** The findings about one contest's papers. `leading` is 0 if there are none. */
export interface HandCount {
  readonly leading: number;
  readonly isWitnessed: boolean;
  readonly authors: readonly Author[];
  /** The most decisions that a compared result had. */
  readonly decisions: number;
}

export interface Register {
  readonly statements: number;
  readonly surplus: number;
  readonly lost: number;
  readonly handCounts: readonly HandCount[];
  /** For each post. "untested": no bound is known for its count, or for one that it depends on. */
  readonly doubts: readonly ("none" | "close" | "untested")[];
  readonly districts: readonly {
    readonly name: string;
    readonly ballots: number;
    readonly leading: number;
    readonly isWitnessed: boolean;
    readonly authors: readonly Author[];
    /** The fewest and the most members present, if some majority depends on that. */
    readonly present: readonly [number, number] | null;
  }[];
}

function authorOf(m: Manifest, { by, value, first, count, withoutCard }: HallEntry): Author {
  const official = by.role === Role.officer ? m.officer : m.registrar;
  const isTrustee = by.role === Role.trustee;
  const name = (isTrustee ? m.trustees[by.index - 1] : official)?.name ?? "";
  const isWitness = isTrustee && !m.hall?.officials.includes(by.index);
  const isOrganiser = name === m.officer.name;
  return { name, isOrganiser, isWitness, value, first, count, withoutCard };
}

function doubtsOf(state: State, results: readonly Result[]): Register["doubts"] {
  const harmless = isSurplusHarmless(state, results);
  const bounded = results.map((r, i) => {
    const doubt = doubtOf(state, r, i);
    return doubt === null || doubt.counts.length === 0 || hasBound(doubt) || isTwoWayRanking(r);
  });
  return results.map((r, i) => {
    if (harmless[i] || r.isCalledOff) return "none";
    return r.dependsOn.every((k) => bounded[k]) ? "close" : "untested";
  });
}

/** Null unless a vote in a hall has a result. */
export function registerOf(
  state: State,
  results: readonly Result[],
  nameOf: (names: Names) => string,
): Register | null {
  const { m } = state;
  if (m.hall === null || results.length === 0) return null;
  const districts = districtsOf(state);
  return {
    statements: state.statements.length,
    surplus: districts.reduce((sum, district) => sum + district.surplus, 0),
    lost: lostBallots(state),
    handCounts: handCountsOf(state).map(({ leading, isWitnessed, entries }) => ({
      leading,
      isWitnessed,
      authors: entries.map((entry) => authorOf(m, entry)),
      decisions: Math.max(...entries.map((entry) => entry.decisions)),
    })),
    doubts: doubtsOf(state, results),
    districts: districts.map((d) => ({
      name: nameOf(m.units[d.unit]?.name ?? new Map()),
      ballots: d.ballots,
      leading: d.leading,
      isWitnessed: d.isWitnessed,
      authors: d.entries.map((entry) => authorOf(m, entry)),
      present: countsPresent(m) ? presentInDistrict(state, d) : null,
    })),
  };
}
