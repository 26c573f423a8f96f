/**
 * The state-transition function: in which phases each kind of transaction is accepted, and which
 * function applies it (protocol.md 6, 7).
 */
import { NOTHING, Reader, same, ZERO32 } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import { Kind, purposeOf, readCosigned } from "./tx.ts";
import type { Tx } from "./tx.ts";
import { Phase } from "./state.ts";
import type { State } from "./state.ts";
import { cardChange } from "./card_changes.ts";
import { close, closing, end, extend } from "./deadlines.ts";
import { device, open, roll } from "./enrol.ts";
import { nextVote, statement } from "./hall_rules.ts";
import { report } from "./incident_reports.ts";
import { rollChange } from "./roll_changes.ts";
import { ballot, test } from "./voting.ts";
import { result, share } from "./decryption.ts";
import { mix, mixers } from "./mixing.ts";
import { cancel, decision, notice } from "./notices.ts";
import type { Maths } from "./maths.ts";

/** The context, besides the state, in which a transaction is validated. */
export interface Place {
  readonly maths: Maths;
  /** The time of the transaction's block, in minutes since 1970. */
  readonly time: number;
  readonly height: number;
  /** The credentials, in hex, that already have a ballot in this block. */
  readonly voters: Set<string>;
  /** Verifies the proofs of a ballot that is not on the chain, such as one inside evidence. */
  readonly proves: (tx: Uint8Array) => boolean;
}

type Rule = (s: State, tx: Tx, r: Reader, at: Place) => void;

/** The phases in which a kind of transaction is accepted, and its rule. */
export type Accepted = readonly [readonly number[], Rule];

/** Indexed by Kind (tx.ts). Phases 1 to 4 are the key ceremony; see Phase for the others. The
 * annotations let esbuild leave the rules out of the page, where only the worker needs them. */
const RULES: readonly (Accepted | undefined)[] = [
  undefined,
  undefined,
  [[1], trustee],
  [[2], trustee],
  [[3, 5], trustee],
  undefined,
  [[1, 2, 3], advance],
  [[5], roll],
  [[5, 6], device],
  [[5], open],
  [[6, 7], ballot],
  [[7], test],
  [[6], close],
  [[7], end],
  [[7, 8], closing],
  [[8], share],
  [[8], result],
  undefined,
  undefined,
  undefined,
  [[5], rollChange],
  [[6], cardChange],
  [[6], extend],
  [/* @__PURE__ */ range(1, 7), notice],
  [/* @__PURE__ */ range(1, 7), cancel],
  [/* @__PURE__ */ range(1, 11), report],
  [[9, 11], decision],
  [[8], mixers],
  [[8], mix],
  [[7, 8, 9], statement],
  [[9, 11], nextVote],
];

export function range(first: number, last: number): number[] {
  return Array.from({ length: last - first + 1 }, (_, i) => first + i);
}

/** Checks that a transaction refers to the block of the latest phase change (protocol.md 7.2). */
export function demandAnchor(s: State, anchor: Uint8Array): void {
  demand(same(anchor, s.anchor), "the transaction refers to the wrong block");
}

/** Validates a transaction and applies it to the state (protocol.md 7.1). */
export function apply(s: State, tx: Tx, at: Place): void {
  const [phases, rule] =
    s.old.get(tx.kind) ?? RULES[tx.kind] ?? refuse("this type of transaction does not exist");
  // Format 2 accepts no late complaints (protocol.md A2).
  const isTooLate = s.m.format === 2 && tx.kind === Kind.complain && !s.isInCeremony;
  demand(phases.includes(s.phase) && !isTooLate, `it does not belong to phase ${s.phase}`);
  const r = new Reader(tx.payload);
  rule(s, tx, r, at);
}

export function trustee(s: State, tx: Tx, r: Reader): void {
  const by = r.u8();
  const message = r.opaque(4, 0, limits.TX_BYTES);
  const body = tx.payload.subarray(0, r.at);
  const signature = r.take(64);
  r.end();
  s.making.demandAwaited(by);
  const key = s.m.trustees[by - 1]?.signing ?? refuse("there is no such trustee");
  s.signers.demand(
    key,
    purposeOf(tx.kind),
    body,
    signature,
    new Uint8Array(0),
    s.making.extraFields(tx.kind),
  );
  s.making.message(tx.kind, by, message);
  s.making.onTx(tx.id);
}

/** Applies `advance`, with which trustees end a ceremony step without waiting for the others
 * (protocol.md 6.2, 6.3). */
export function advance(s: State, tx: Tx, r: Reader, at: Place): void {
  const step = r.u8();
  demandAnchor(s, r.hash());
  const by = readCosigned(r);
  r.end();
  demand(step === s.phase, "the approval is for a different step of the key ceremony");
  demand(at.time >= s.making.stepTime + s.m.dkgMinMinutes, "this step came too early");
  s.making.demandAdvance();
  s.signers.cosigned(
    s.making.excluded,
    purposeOf(tx.kind),
    tx.payload.subarray(0, by.at),
    by,
    new Uint8Array(0),
    s.making.extraFields(tx.kind),
  );
  if (s.phase < 4) s.making.onTx(tx.id);
  s.making.advance();
}

/** Called after each block, to finish a ceremony step or a mix step that the block completed. */
export function endBlock(s: State, id: Uint8Array, time: number): void {
  s.mixing?.endBlock();
  if (!s.isInCeremony) return;
  s.making.end(id, time);
  s.phase = s.making.phase;
  s.signers.y = s.phase === Phase.enrolment ? (s.making.keys?.y ?? ZERO32) : NOTHING;
}
