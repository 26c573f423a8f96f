/**
 * Adds up a batch's ciphertexts while they are decoded for its proofs. Decoding them again would
 * take most of the tally's time. The tally uses a subtotal only if all of its ballots count alike.
 */
import type { Body } from "./ballot.ts";
import { concat } from "./bytes.ts";
import type { Pair } from "./maths.ts";

/** The sum of some ballots of one style. */
export interface Subtotal {
  /** The first 32 bytes of each ballot's ciphertexts, which are unique (protocol.md 7.7.6). */
  readonly ballots: Uint8Array;
  /** One sum for each ciphertext of that style. */
  readonly sums: readonly Pair[];
}

/** With fewer ballots, encoding their sums costs more than it saves. */
const BALLOTS_MIN = 4;

export class Subtotals {
  private readonly styles = new Map<number, { ballots: Uint8Array[]; columns: number[][] }>();

  /** Notes that one half of each of this ballot's ciphertexts is in the terms from `at` on. */
  note(body: Body, side: 0 | 1, at: number): void {
    if (!("credential" in body)) return; // an audited ballot
    const style = this.styles.get(body.style) ?? { ballots: [], columns: [] };
    this.styles.set(body.style, style);
    if (side === 0) style.ballots.push(body.ciphertexts.subarray(0, 32));
    for (let i = 0; i < body.layout.ciphers; i++) (style.columns[2 * i + side] ??= []).push(at + i);
  }

  private large() {
    return [...this.styles.values()].filter((style) => style.ballots.length >= BALLOTS_MIN);
  }

  /** The indices of the terms to add up, for Engine.sums. */
  parts(): number[][] {
    return this.large().flatMap((style) => style.columns);
  }

  /** Takes the sum of each of those parts. */
  finish(sums: readonly Uint8Array[]): Subtotal[] {
    let at = 0;
    const pair = (): Pair => [sums[at++] as Uint8Array, sums[at++] as Uint8Array];
    return this.large().map(({ ballots, columns }) => ({
      ballots: concat(...ballots),
      sums: Array.from({ length: columns.length / 2 }, pair),
    }));
  }
}
