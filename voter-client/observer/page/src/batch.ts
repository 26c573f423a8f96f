/**
 * Batch verification of ballot proofs (protocol-ballotproof.md 6). Each equation is multiplied by a
 * fresh random factor. If the sum is the identity, all equations hold with overwhelming
 * probability. A single ballot is checked exactly, one equation at a time.
 */
import { isZero } from "./bytes.ts";
import { mod, Terms } from "./engine.ts";
import { Refused } from "./fault.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { Bases, equationsOf } from "./statement.ts";
import type { Equation } from "./statement.ts";
import { Subtotals } from "./subtotals.ts";
import type { Subtotal } from "./subtotals.ts";

/** A source of random 128-bit factors, drawn from a buffer that is refilled when it runs out. */
export class Factors {
  private readonly store = new BigUint64Array(2048);
  private at = this.store.length;

  next(): bigint {
    if (this.at === this.store.length) {
      crypto.getRandomValues(this.store);
      this.at = 0;
    }
    return ((this.store[this.at++] as bigint) << 64n) | (this.store[this.at++] as bigint);
  }
}

/** Accumulates weighted equations into one multi-scalar multiplication. */
class Sum {
  private readonly shared: bigint[] = [];
  private readonly terms = new Terms();
  private readonly subtotals = new Subtotals();

  constructor(
    private readonly maths: Maths,
    private readonly bases: Bases,
  ) {}

  add(equation: Equation, factor: bigint): void {
    const { halves } = equation;
    if (halves) this.subtotals.note(halves.of, halves.side, this.terms.length);
    for (const [at, k] of equation.bases) this.shared[at] = (this.shared[at] ?? 0n) + factor * k;
    for (const [k, p] of equation.elements) this.terms.add(k === 1n ? factor : mod(factor * k), p);
  }

  /** If the sum is the identity, the subtotals are appended to `found`. */
  isZero(found?: Subtotal[]): boolean {
    this.shared.forEach((k, at) => this.terms.add(mod(k), this.bases.get(at)));
    const { engine } = this.maths;
    const sums = found && engine.sums?.(this.terms, this.subtotals.parts());
    const sum = sums?.[0] ?? engine.sum(this.terms);
    if (sum === null || !isZero(sum)) return false;
    if (sums) found.push(...this.subtotals.finish(sums.slice(1)));
    return true;
  }
}

export class Batches {
  private readonly bases: Bases;
  private readonly factors = new Factors();

  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
    private readonly y: Uint8Array,
  ) {
    this.bases = new Bases(maths, y);
  }

  /** The equations that a transaction must satisfy, or null if it is malformed. */
  private equations(tx: Uint8Array): Equation[] | null {
    try {
      return equationsOf(this.maths, this.m, this.y, tx);
    } catch (e) {
      if (e instanceof Refused) return null;
      throw e;
    }
  }

  private holds(tx: Uint8Array): boolean {
    return (this.equations(tx) ?? [null]).every((equation) => {
      if (equation === null) return false;
      const sum = new Sum(this.maths, this.bases);
      sum.add(equation, 1n);
      return sum.isZero();
    });
  }

  private allHold(txs: readonly Uint8Array[], found?: Subtotal[]): boolean {
    if (txs.length === 1) return this.holds(txs[0] as Uint8Array);
    const sum = new Sum(this.maths, this.bases);
    for (const tx of txs) {
      const equations = this.equations(tx);
      if (equations === null) return false;
      for (const equation of equations) sum.add(equation, this.factors.next());
    }
    return sum.isZero(found);
  }

  /** The index of the first invalid cast or audited ballot, found by bisection; -1 if all are
   * valid. Their subtotals may then have been appended to `found`. */
  firstFalse(txs: readonly Uint8Array[], found?: Subtotal[]): number {
    if (txs.length === 0 || this.allHold(txs, found)) return -1;
    let [low, high] = [0, txs.length]; // the first invalid one is in [low, high)
    while (high - low > 1) {
      const middle = (low + high) >> 1;
      if (this.allHold(txs.slice(low, middle))) low = middle;
      else high = middle;
    }
    return low;
  }
}
