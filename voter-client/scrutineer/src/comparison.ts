/**
 * Compares the archive, the server's list of who voted and the scrutineer's register.
 *
 * The list is only the server's claim, so any matching of its rows to members is safe if it uses
 * each member once. Addresses, districts and weights are always taken from the register.
 */
import { nameKey, numberKey } from "./doubles.ts";
import type { Ballot, Election } from "./election.ts";
import { weightsOf } from "./register.ts";
import type { Member, Person, Register } from "./register.ts";
import { groupBy, wordsOf } from "./table.ts";
import { hasVoted } from "./voted_list.ts";
import type { Listed } from "./voted_list.ts";

/** Ballots and voters are compared within groups that agree in these. The district or the weight
 * is null if the election or the register has none; -1 is a district that the election lacks. */
export interface Group {
  readonly district: number | null;
  readonly weight: number | null;
  readonly isPaper: boolean;
}

/** A member of the register whom the list names as having voted. */
export interface Voter extends Group {
  readonly member: Member;
  /** An index into the list. */
  readonly row: number;
}

type Counted = Group & Pick<Ballot, "number">;

export type Difference = { readonly isSerious: boolean } & (
  | {
      readonly kind: "twice" | "unknown voter" | "unknown" | "left off" | "removed" | "district";
      readonly person: Person;
    }
  | { readonly kind: "changed"; readonly person: Person; readonly listed: Person }
  | { readonly kind: "extra" | "short"; readonly group: Group; readonly size: number }
  | { readonly kind: "roll"; readonly listed: number }
);

export interface Comparison {
  readonly election: Election;
  readonly ballots: readonly Counted[];
  readonly voters: readonly Voter[];
  readonly nonVoters: readonly Member[];
  readonly differences: readonly Difference[];
  readonly hasDistricts: boolean;
  /** The register's total weight; null if weights are not compared. */
  readonly totalWeight: number | null;
}

export const groupKey = (g: Group): string =>
  `${Number(g.isPaper)} ${g.district ?? ""} ${g.weight ?? ""}`;

const KEYS = { address: (p: Person) => p.address, number: numberKey, name: nameKey };
/** The strongest evidence comes first, so that members who share an address are told apart. */
const PASSES = [
  [KEYS.address, KEYS.number],
  [KEYS.address, KEYS.name],
  [KEYS.number, KEYS.name],
  [KEYS.address],
  [KEYS.name],
  [KEYS.number],
];

/** Rows of removed members are matched last, because a member may have been added again. */
export function match<Row extends Person & { readonly voted?: string }>(
  list: readonly Row[],
  members: readonly Member[],
): Map<Row, Member> {
  const matches = new Map<Row, Member>();
  const free = new Set(members);
  for (const areRemoved of [false, true])
    for (const keys of PASSES) {
      const keyOf = (p: Person): string => {
        const parts = keys.map((key) => key(p));
        return parts.includes("") ? "" : parts.join("\n");
      };
      const candidates = groupBy([...free].reverse(), keyOf);
      candidates.delete("");
      for (const row of list) {
        if (matches.has(row) || (row.voted === "removed") !== areRemoved) continue;
        const member = candidates.get(keyOf(row))?.pop();
        if (member !== undefined && free.delete(member)) matches.set(row, member);
      }
    }
  return matches;
}

/** The items of `a` that are left when each item of `b` has cancelled one of its own group. */
export function surplus<T extends Group>(a: readonly T[], b: readonly Group[]): T[] {
  const others = groupBy(b, groupKey);
  return [...groupBy(a, groupKey)].flatMap(([key, all]) => all.slice(others.get(key)?.length));
}

function nameDifferences(
  list: readonly Listed[],
  members: readonly Member[],
  matches: ReadonlyMap<Listed, Member>,
): Difference[] {
  const known = Object.values(KEYS).map((key) => ({ key, all: new Set(members.map(key)) }));
  const isRepeat = (p: Person): boolean => known.some(({ key, all }) => key(p) && all.has(key(p)));
  const listed = new Set(matches.values());
  const ofRow = (row: Listed): Difference[] => {
    const member = matches.get(row);
    if (member === undefined) {
      if (row.voted === "removed") return [];
      if (isRepeat(row)) return [{ kind: "twice", person: row, isSerious: true }];
      // The archive's late members excuse nobody, because a server can invent those too.
      const isSerious = hasVoted(row);
      return [{ kind: isSerious ? "unknown voter" : "unknown", person: row, isSerious }];
    }
    if (row.voted === "removed") return [{ kind: "removed", person: member, isSerious: false }];
    if (row.address === member.address) return [];
    return [{ kind: "changed", person: member, listed: row, isSerious: false }];
  };
  const leftOff = members.filter((member) => !listed.has(member));
  return [
    ...list.flatMap(ofRow),
    ...leftOff.map((person) => ({ kind: "left off", person, isSerious: false }) as const),
  ];
}

/** Only a missing paper ballot is often harmless, because it may have been spoiled. But the archive
 * must then record that it was received. */
function countDifferences(
  ballots: readonly Counted[],
  voters: readonly Voter[],
  papers: number,
): Difference[] {
  const haveArrived = voters.filter((v) => v.isPaper).length <= papers;
  const of = (kind: "extra" | "short", items: readonly Group[]): Difference[] =>
    [...groupBy(items, groupKey).values()].map((all) => {
      const group = all[0] as Group;
      const isSerious = kind === "extra" || !group.isPaper || !haveArrived;
      return { kind, group, size: all.length, isSerious };
    });
  return [...of("extra", surplus(ballots, voters)), ...of("short", surplus(voters, ballots))];
}

/** Throws BadInput if the register has a weight that cannot be read. */
export function compare(election: Election, list: readonly Listed[], r: Register): Comparison {
  const { members } = r;
  const { decimals, districts } = election;
  const has = (role: string): boolean => r.columns.some((column) => column.role === role);
  const hasDistricts = has("district") && districts.length > 1;
  const known = new Set(election.ballots.map((b) => b.weight));
  const weights = has("weight") && decimals !== null ? weightsOf(members, decimals, known) : null;
  const weightOf = new Map(members.map((member, i) => [member, weights?.[i] ?? null]));
  const plain = (name: string): string => wordsOf(name).join("");
  const names = districts.map((all) => all.map(plain));
  const districtOf = ({ district }: Member): number | null =>
    hasDistricts ? names.findIndex((all) => all.includes(plain(district))) : null;
  const matches = match(list, members);
  const voters = list.flatMap((listed, row): Voter[] => {
    const member = matches.get(listed);
    if (member === undefined || !hasVoted(listed)) return [];
    const [district, weight] = [districtOf(member), weightOf.get(member) ?? null];
    return [{ member, row, district, weight, isPaper: listed.voted === "paper" }];
  });
  const ballots = election.ballots.map((b) => ({
    ...b,
    district: hasDistricts ? b.district : null,
    weight: weights === null ? null : b.weight,
  }));
  const listed = list.filter((row) => row.voted !== "removed").length;
  const differences: Difference[] = [
    ...members
      .filter((member) => districtOf(member) === -1)
      .map((person) => ({ kind: "district", person, isSerious: true }) as const),
    ...nameDifferences(list, members, matches),
    ...countDifferences(ballots, voters, election.papers),
    ...(listed === election.roll ? [] : [{ kind: "roll", listed, isSerious: false } as const]),
  ];
  const named = new Set(voters.map((voter) => voter.member));
  const nonVoters = members.filter((member) => !named.has(member));
  const totalWeight = weights?.reduce((sum, weight) => sum + weight, 0) ?? null;
  return { election, ballots, voters, nonVoters, differences, hasDistricts, totalWeight };
}
