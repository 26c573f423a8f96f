/** Verifies decryption shares and the result (protocol.md 8.4, 8.6; protocol-ceremony.md 9 to
 * 12). */
import { isZero, Reader, u8 } from "./bytes.ts";
import { has, lambda } from "./ceremony.ts";
import { G } from "./engine.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import { SUITE } from "./maths.ts";
import type { Maths } from "./maths.ts";
import { demandAnchor } from "./rules.ts";
import type { Place } from "./rules.ts";
import { Phase } from "./state.ts";
import type { State } from "./state.ts";
import type { Tally } from "./tally.ts";
import { purposeOf } from "./tx.ts";
import type { Tx } from "./tx.ts";

/** Verifies a trustee's decryption share and returns its elements D_k, one for each ciphertext that
 * is decrypted. Throws Refused if it is invalid (protocol-ceremony.md 10). */
export function readShare(
  maths: Maths,
  s: State,
  trustee: number,
  message: Uint8Array,
): Uint8Array[] {
  const opened = (s.tally as Tally).opened;
  const end = s.end?.id ?? refuse("the election has not ended");
  const r = new Reader(message);
  const parts = opened.map(() => r.hash().slice());
  const proof = r.take(64);
  r.end();
  demand(opened.length > 0, "there are no totals to decrypt");
  const part = s.making.keys?.parts.get(trustee) ?? refuse(
    "the trustee has no share of the election key",
  );
  const context = maths.h(
    "share",
    SUITE,
    s.m.id,
    s.signers.y,
    u8(trustee),
    end,
    (s.tally as Tally).openedDigest,
  );
  const pairs = opened.map(([alpha], k) => [alpha, parts[k] as Uint8Array] as const);
  demand(maths.equal("share", context, part, pairs, proof),
    "a trustee's decryption share has an invalid proof",
  );
  return parts;
}

export function share(s: State, tx: Tx, r: Reader, at: Place): void {
  const trustee = r.u8();
  const message = r.opaque(4, 0, limits.TX_BYTES);
  const body = tx.payload.subarray(0, r.at);
  const signature = r.take(64);
  r.end();
  const key = s.m.trustees[trustee - 1]?.signing ?? refuse("there is no such trustee");
  const end = s.end?.id ?? refuse("the election has not ended");
  demand(
    !has(s.making.excluded, trustee) && !has(s.shared, trustee),
    "no decryption share is expected from this trustee",
  );
  s.signers.demand(key, purposeOf(tx.kind), body, signature, s.signers.y, [end]);
  s.shares.set(trustee, readShare(at.maths, s, trustee, message));
  s.shared |= 1 << (trustee - 1);
}

/** Returns a function that gives the terms of Σ λ_j·D_j, the Lagrange combination of the decryption
 * shares, for the ciphertext at a given index. */
function combining(s: State): (opened: number) => (readonly [bigint, Uint8Array])[] {
  const set = [...s.shares.keys()].sort((a, b) => a - b).slice(0, s.m.threshold);
  const factors = set.map((j) => lambda(set, j));
  return (opened) =>
    set.map((j, k) => [factors[k] as bigint, s.shares.get(j)?.[opened] as Uint8Array] as const);
}

/** Checks that each decrypted count m satisfies g^m = β / Π D_j^λ_j (protocol.md 8.6). */
function demandCounts(maths: Maths, s: State, counts: readonly number[]): void {
  const tally = s.tally as Tally;
  const termsOf = combining(s);
  let opened = 0;
  tally.aggregates.forEach((a, i) => {
    const count = counts[i] as number;
    if (!a.isOpened) {
      demand(count === 0, "a total that was not decrypted has a count other than 0");
      return;
    }
    demand(count <= a.bound, "a count is higher than the number of ballots allows");
    const zero = maths.sum([BigInt(count), G], [-1n, a.sum[1]], ...termsOf(opened));
    demand(zero !== null && isZero(zero), "a count does not match its encrypted total");
    opened++;
  });
}

export function readCounts(s: State, r: Reader): bigint[] {
  demandAnchor(s, r.hash());
  const height = r.u64();
  const counts = Array.from({ length: r.u32() }, () => r.u64());
  demand(height === BigInt(s.end?.height ?? -1),
    "the transaction refers to the wrong end of voting",
  );
  demand(
    counts.length === (s.tally as Tally).aggregates.length,
    "the result does not have exactly one count for each total",
  );
  return counts;
}

export function finishResult(s: State, counts: readonly bigint[], at: Place): void {
  const { opened, lot } = s.tally as Tally;
  demand(opened.length === 0 || s.shares.size >= s.m.threshold,
    "there are too few decryption shares",
  );
  demand(
    counts.every((c) => c <= BigInt(Number.MAX_SAFE_INTEGER)),
    "a count is too large",
  );
  s.counts = counts.map(Number);
  demandCounts(at.maths, s, s.counts);
  if (lot !== null) s.lotSeed = at.maths.sum(...combining(s)(opened.length - 1));
  s.phase = Phase.final;
}

/** Applies the result transaction. It is unsigned, because the decryption shares determine it. */
export function result(s: State, _: Tx, r: Reader, at: Place): void {
  const counts = readCounts(s, r);
  r.end();
  demand(s.mixing?.isDone !== false, "some ballots have not been shuffled yet");
  finishResult(s, counts, at);
}
