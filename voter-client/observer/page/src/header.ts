/** Parses block headers, block bodies and consensus votes (formats.md 4, 5; consensus.md 1.3,
 * 5). */
import { isZero, NOTHING, Reader } from "./bytes.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import type { Signers } from "./signers.ts";

export const HEADER = 207;

export interface Header {
  readonly bytes: Uint8Array;
  readonly version: number;
  readonly election: Uint8Array;
  readonly height: bigint;
  readonly view: bigint;
  readonly parentView: bigint;
  readonly parent: Uint8Array;
  readonly proposer: number;
  readonly time: number;
  readonly items: number;
  readonly bodyLen: number;
  readonly bodyHash: Uint8Array;
  readonly logSize: bigint;
  readonly logRoot: Uint8Array;
  readonly stateHash: Uint8Array;
}

export function readHeader(r: Reader): Header {
  const bytes = r.bytes.subarray(r.at, r.at + HEADER);
  return {
    bytes,
    version: r.u16(),
    election: r.hash(),
    height: r.u64(),
    view: r.u64(),
    parentView: r.u64(),
    parent: r.hash(),
    proposer: r.u8(),
    time: r.u32(),
    items: r.u32(),
    bodyLen: r.u32(),
    bodyHash: r.hash(),
    logSize: r.u64(),
    logRoot: r.hash(),
    stateHash: r.hash(),
  };
}

export function leaderOf(maths: Maths, m: Manifest, view: bigint): number {
  const n = m.trustees.length;
  const first = new Reader(maths.h("leader", m.id)).u32() % n;
  return Number((view - 1n + BigInt(first)) % BigInt(n));
}

/** Splits a block body into exactly `count` transactions. A body with a single transaction may
 * exceed the size limit by its 4-byte length prefix. */
export function readItems(body: Uint8Array, count: number): Uint8Array[] {
  demand(
    count <= limits.BLOCK_ITEMS && body.length <= limits.BLOCK_BYTES + (count === 1 ? 4 : 0),
    "the block is too large",
  );
  const r = new Reader(body);
  const items = Array.from({ length: count }, () => r.opaque(4, 1, limits.BLOCK_BYTES));
  r.end();
  return items;
}

export const Notarize = 1;
export const Nullify = 2;
export const Finalize = 3;

export interface Vote {
  readonly type: number;
  readonly view: bigint;
  readonly block: Uint8Array;
}

/** Parses the 41 bytes that a node signs when it votes: type, view and block id. Both a consensus
 * vote and a quorum certificate begin with them. */
export function readVoted(r: Reader): Vote & { readonly body: Uint8Array } {
  const body = r.bytes.subarray(r.at, r.at + 41);
  const vote = { type: r.u8(), view: r.u64(), block: r.hash(), body };
  demand(vote.type >= Notarize && vote.type <= Finalize && vote.view > 0n,
    "a node's vote is malformed",
  );
  demand(vote.type !== Nullify || isZero(vote.block),
    "a vote to skip a round must not name a block",
  );
  return vote;
}

export const isVoted = (
  signers: Signers,
  key: Uint8Array,
  body: Uint8Array,
  signature: Uint8Array,
): boolean => signers.isSigned(key, "vote", body, signature, NOTHING);
