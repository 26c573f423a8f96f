/** Verifies ballot proofs in batches on the calling thread. Despite its name, a Prover only
 * verifies. */
import { Batches } from "./batch.ts";
import { readManifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import type { Subtotal } from "./subtotals.ts";
import type { Prover } from "./verdict.ts";

export const BATCH = 1000;

export class LocalProver implements Prover {
  private batches: Batches | null = null;
  private found: Subtotal[] = [];
  private waiting: Uint8Array[] = [];
  private done = 0;
  /** The index of the first transaction with an invalid proof, or -1. */
  private bad = -1;

  constructor(private readonly maths: Maths) {}

  begin(manifest: Uint8Array, y: Uint8Array, found: Subtotal[]): void {
    this.found = found;
    this.batches = new Batches(this.maths, readManifest(this.maths, manifest), y);
  }

  add(tx: Uint8Array): null {
    this.waiting.push(tx.slice());
    if (this.waiting.length >= BATCH) this.prove();
    return null;
  }

  private prove(): void {
    const bad =
      this.bad >= 0 || this.waiting.length === 0
        ? -1
        : (this.batches?.firstFalse(this.waiting, this.found) ?? -1);
    if (bad >= 0) this.bad = this.done + bad;
    this.done += this.waiting.length;
    this.waiting = [];
  }

  end(): Promise<number> {
    this.prove();
    return Promise.resolve(this.bad);
  }
}
