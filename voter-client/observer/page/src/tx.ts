/** The kinds of transactions, and their parsing (formats.md 3). */
import { concat, u32, u8 } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import type { Check } from "./fault.ts";
import { readBallot, readTest } from "./ballot.ts";
import type { Ballot, Test } from "./ballot.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";

export const Kind = {
  genesis: 1,
  commit: 2,
  deal: 3,
  complain: 4,
  confirm: 5,
  advance: 6,
  roll: 7,
  device: 8,
  open: 9,
  ballot: 10,
  test: 11,
  close: 12,
  end: 13,
  closing: 14,
  share: 15,
  result: 16,
  evidence: 17,
  complaint: 18,
  incident: 19,
  rollChange: 20,
  cardChange: 21,
  extend: 22,
  notice: 23,
  cancel: 24,
  report: 25,
  decision: 26,
  mixers: 27,
  mix: 28,
  statement: 29,
  nextVote: 30,
} as const;

/** By kind: the check that an invalid transaction fails, and its domain-separation tag. */
const KINDS: readonly (readonly [Check, string] | undefined)[] = [
  undefined,
  ["blocks", "genesis"],
  ["ceremony", "dkg-commit"],
  ["ceremony", "dkg-deal"],
  ["ceremony", "dkg-complain"],
  ["ceremony", "dkg-confirm"],
  ["phases", "advance"],
  ["roll", "roll"],
  ["roll", "device"],
  ["phases", "open"],
  ["ballots", "ballot"],
  ["tests", "test"],
  ["phases", "close"],
  ["phases", "end"],
  ["closings", "kiosk-closing"],
  ["shares", "share"],
  ["result", "result"],
  ["reports", "evidence"],
  ["reports", "complaint"],
  ["reports", "incident"],
  ["roll", "roll-change"],
  ["roll", "card-change"],
  ["phases", "extend"],
  ["phases", "notice"],
  ["phases", "cancel"],
  ["reports", "report"],
  ["phases", "decision"],
  ["shares", "mixers"],
  ["shares", "mix"],
  ["reports", "statement"],
  ["phases", "next-vote"],
];

const FIRST_OF_FORMAT_2 = Kind.rollChange;
const FORMAT_1_ONLY: readonly number[] = [Kind.evidence, Kind.complaint, Kind.incident];

/** Whether this kind of transaction may follow block 0 in this election (protocol.md 1.4, B2). */
export const isKnown = (m: Manifest, kind: number): boolean =>
  kind >= Kind.statement
    ? kind < KINDS.length && m.hall !== null
    : kind > Kind.genesis &&
      (kind < Kind.mixers || m.contests.some((c) => c.rankings > 0)) &&
      (m.format === 1 ? kind < FIRST_OF_FORMAT_2 : !FORMAT_1_ONLY.includes(kind));
export const checkOf = (kind: number): Check => KINDS[kind]?.[0] ?? "blocks";
export const purposeOf = (kind: number): string => KINDS[kind]?.[1] ?? "";

/** The phase changes. Each needs a block of its own, and the next phase change cites that block's
 * id as its anchor. */
const ALONE: readonly number[] = [
  Kind.advance,
  Kind.open,
  Kind.close,
  Kind.end,
  Kind.result,
  Kind.cancel,
];
export const isPhaseChange = (kind: number): boolean => ALONE.includes(kind);
export const isAlone = (kind: number): boolean =>
  isPhaseChange(kind) || kind === Kind.cardChange || kind === Kind.mixers;

export interface Tx {
  readonly kind: number;
  /** The whole transaction, including its type byte. */
  readonly bytes: Uint8Array;
  readonly payload: Uint8Array;
  readonly id: Uint8Array;
  readonly ballot: Ballot | null;
  readonly test: Test | null;
}

export function readTx(maths: Maths, m: Manifest, bytes: Uint8Array): Tx {
  const kind = bytes[0] as number;
  const payload = bytes.subarray(1);
  const ballot = kind === Kind.ballot ? readBallot(maths, m, payload) : null;
  const test = kind === Kind.test ? readTest(maths, m, payload) : null;
  const id =
    ballot === null
      ? maths.h("tx", u8(kind), payload)
      : maths.h("tx", u8(kind), ballot.tracker, maths.sha256(ballot.witness));
  return { kind, bytes, payload, id, ballot, test };
}

export const leafOf = (tx: Tx): Uint8Array => concat(u8(tx.kind), tx.id, u32(tx.bytes.length));

export interface Signature {
  readonly trustee: number;
  readonly signature: Uint8Array;
}

export interface Cosigned {
  readonly list: readonly Signature[];
  /** The offset of the signature list in the payload. */
  readonly at: number;
}

export function readCosigned(r: Reader): Cosigned {
  const at = r.at;
  return {
    at,
    list: Array.from({ length: r.u8() }, () => ({ trustee: r.u8(), signature: r.take(64) })),
  };
}
