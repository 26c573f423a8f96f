/** The types for the inputs and the verdict of a verification (protocol.md 10.2). */
import type { Contradiction } from "./attachments.ts";
import type { Check, Refused } from "./fault.ts";
import type { Subtotal } from "./subtotals.ts";

export type Verdict = "yes" | "no" | "cannot tell";
export type Cause =
  | "changed"
  | "foreign-record"
  | "another-election"
  | "later-vote"
  | "older-copy"
  | "definition"
  | "contradiction"
  | "no-archive"
  | "unknown-rules";

export interface Failure {
  readonly check: Check;
  readonly why: string;
  readonly height: number | null;
  readonly at: number; // the record's byte offset in the archive
}

/** Verifies the proofs of cast and audited ballots in batches, possibly in other threads. */
export interface Prover {
  /** It may append the subtotals of valid ballots to `found`. */
  begin(manifest: Uint8Array, y: Uint8Array, found: Subtotal[]): void;
  /** Queues a transaction. If a promise is returned, await it before adding the next. */
  add(tx: Uint8Array): Promise<void> | null;
  /** Waits for all queued checks. Gives the index of the first invalid transaction, or −1. */
  end(): Promise<number>;
}

export interface Asked {
  readonly fingerprint: Uint8Array | null;
  readonly gamma: number; // the cosignatures required for the end of voting and for the result
}

/** A rule violation, together with the check that it fails. */
export class Fault extends Error {
  constructor(
    readonly check: Check,
    readonly cause_: Refused | Contradiction,
  ) {
    super(cause_.message);
  }
}
