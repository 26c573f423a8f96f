/** What format 5 adds to the manifest (formats-files.md 2.13). In earlier formats these keys are
 * not read, so Fields.end() rejects them (formats-files.md 2.13). */
import { compare, u32 } from "./bytes.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Maths } from "./maths.ts";
import type { Fields } from "./members.ts";

/** The zero-based reason codes of the new card changes (protocol.md 7.24). */
export const PAPER = 4;
export const REMOVED = 5;

const U32_MAX = 2 ** 32 - 1;
const ANNOUNCE_MINUTES = 43_200;
const DENOMINATOR_MAX = 10_000;

/** What voters are told, and no verifier can check. */
export interface Claims {
  readonly organisation: string | null;
  readonly operator: string | null;
  readonly hasVotedList: boolean;
  /** In minutes since 1970; 0 if the result is published at once. */
  readonly announceBy: number;
}

/** formats-files.md 2.16. */
export function readClaims(f: Fields, format: number, closes: number): Claims {
  const has = (key: string): boolean => format >= 5 && f.has(key);
  const latest = Math.min(closes + ANNOUNCE_MINUTES, U32_MAX);
  if (has("voted_list")) f.word("voted_list", "organisers");
  demand(!has("announce_by") || closes > 0, `${f.where}.announce_by needs closes`);
  return {
    organisation: has("organisation") ? f.text("organisation") : null,
    operator: has("operator") ? f.text("operator") : null,
    hasVotedList: has("voted_list"),
    announceBy: has("announce_by") ? f.int("announce_by", closes + 1, latest) : 0,
  };
}

/** The members' deadline of an election with paper ballots (protocol.md 7.26). */
export function readMembersClose(f: Fields, opens: number, closes: number): number {
  f.word("revote", "never");
  f.word("weights_reveal", "refused");
  return f.int("members_close", opens + 1, closes);
}

export type Fraction = Readonly<{ numerator: number; denominator: number; isMoreThan: boolean }>;
/** A number, which is 0 if there is no quorum, or a fraction of the voters. */
export type Quorum = number | Fraction;

function readQuorum(f: Fields, key: string, max: number): Quorum {
  if (!f.has(key)) return 0;
  return f.get(key) instanceof Map ? readFraction(f.inner(key)) : f.int(key, 1, max);
}

function readFraction(share: Fields): Fraction {
  const isMoreThan = share.has("more_than");
  const [numerator = 0, denominator = 0] = share
    .list(isMoreThan ? "more_than" : "at_least", 2, 2)
    .map((n) => (typeof n === "number" && Number.isInteger(n) ? n : 0));
  share.end();
  const isInRange = numerator + Number(isMoreThan) <= denominator && denominator <= DENOMINATOR_MAX;
  demand(numerator >= 1 && isInRange, `${share.where} is not a valid fraction`);
  return { numerator, denominator, isMoreThan };
}

/** Parses a required majority (outcomes.md 1.4). */
export const readNeeded = (f: Fields, format: number) =>
  format >= 5 && f.get("needed") instanceof Map
    ? readFraction(f.inner("needed"))
    : f.word("needed", "most", "half", "two-thirds", "three-quarters");

export const nameOfNeeded = (n: string | Fraction) => (typeof n === "string" ? n : "fraction");

export interface Quorums {
  readonly quorum: Quorum;
  readonly quorumWeight: Quorum;
}

/** Parses a contest's quorums, by number and by weight (outcomes.md 1.4). */
export const readQuorums = (f: Fields, hasWeights: boolean): Quorums => ({
  quorum: readQuorum(f, "quorum", limits.VOTERS),
  quorumWeight: hasWeights ? readQuorum(f, "quorum_weight", U32_MAX) : 0,
});

/** What a quorum requires of the voters' number or weight, which `base` computes. */
export function requiredBy(quorum: Quorum, base: () => bigint): number {
  if (typeof quorum === "number") return quorum;
  const [product, d] = [base() * BigInt(quorum.numerator), BigInt(quorum.denominator)];
  return Math.max(1, Number(quorum.isMoreThan ? product / d + 1n : (product + d - 1n) / d));
}

/** The order in which one voter sees a contest's named options (formats-files.md 2.12). */
export function shuffled(
  maths: Pick<Maths, "h">,
  openBlock: Uint8Array,
  credential: Uint8Array,
  contest: number,
  named: number,
): number[] {
  const keyOf = (option: number): Uint8Array =>
    maths.h("shuffle", openBlock, credential, u32(contest), u32(option));
  return Array.from({ length: named }, (_, option) => ({ option, key: keyOf(option) }))
    .sort((a, b) => compare(a.key, b.key))
    .map(({ option }) => option);
}
