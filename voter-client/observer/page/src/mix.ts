/** Verifies one mix step ("layer"): a trustee's shuffle and partial decryption of ranked ballots.
 * All equations are checked in one random linear combination. Symbols and the numbers of sections
 * and equations refer to protocol-mix.md. */
import { Factors } from "./batch.ts";
import { isZero, Reader, u32, u8 } from "./bytes.ts";
import { has, lambda } from "./ceremony.ts";
import { G, mod, Terms } from "./engine.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import { scalar, SUITE } from "./maths.ts";
import type { Maths, Pair } from "./maths.ts";

/** The public inputs of a mix step. */
export interface Statement {
  readonly election: Uint8Array;
  /** The id of the block that ended the election. */
  readonly end: Uint8Array;
  readonly y: Uint8Array;
  /** Maps trustee j to Y_j, the public key of its secret share. */
  readonly parts: ReadonlyMap<number, Uint8Array>;
  readonly contest: number;
  readonly list: number;
  readonly turn: number; // how often the mixing has been restarted
  /** The trustees who mix, as a bit mask in which bit j − 1 is trustee j. */
  readonly members: number;
  readonly layer: number;
  /** Every decrypted number must be less than this. */
  readonly bound: number;
  /** The number w of ciphertexts in each ballot. */
  readonly width: number;
  /** The input ciphertexts: those of the first ballot, then those of the second, and so on. */
  readonly inputs: readonly Pair[];
}

/** The most ballots that may be shuffled together in one list. */
export const listMax = (width: number): number => (width === 1 ? limits.MIX_LIST : 1024);

export interface Layer {
  readonly outputs: readonly Pair[];
  /** The decrypted numbers after the last mix step; empty for earlier steps. */
  readonly numbers: readonly number[];
}

interface Keys {
  readonly trustee: number;
  readonly part: Uint8Array;
  readonly weight: bigint;
  readonly before: Uint8Array;
  readonly after: Uint8Array;
  readonly isLast: boolean;
}

/** Finds the trustee of this step, and the encryption keys before and after it (section 1). */
function keysOf(maths: Maths, s: Statement): Keys {
  const members = [...s.parts.keys()].filter((j) => has(s.members, j)).sort((a, b) => a - b);
  const keys = [s.y];
  for (const j of members) {
    const part = s.parts.get(j) as Uint8Array;
    const last = keys.at(-1) as Uint8Array;
    keys.push(maths.sum([1n, last], [-lambda(members, j), part]) as Uint8Array);
  }
  const trustee = members[s.layer] ?? refuse("the trustee has no share of the election key");
  demand(
    keys.slice(1).every((k, i) => isZero(k) === (i + 1 === members.length)),
    "the trustee has no share of the election key",
  );
  return {
    trustee,
    part: s.parts.get(trustee) as Uint8Array,
    weight: lambda(members, trustee),
    before: keys[s.layer] as Uint8Array,
    after: keys[s.layer + 1] as Uint8Array,
    isLast: s.layer + 1 === members.length,
  };
}

const number = (r: Reader): bigint => scalar(r.take(32)) ?? refuse(
  "a trustee's decryption share has an invalid proof",
);

/** The proof data for one ballot: the output ciphertexts (α′, β′), the group elements c, ĉ and t̂,
 * and the responses ŝ and s′. */
class Row {
  readonly outputs: readonly Pair[];
  readonly c: Uint8Array;
  readonly chain: Uint8Array;
  readonly t: Uint8Array;
  readonly sChain: bigint;
  readonly sU: bigint;

  constructor(r: Reader, width: number) {
    this.outputs = Array.from({ length: width }, (): Pair => [r.hash().slice(), r.hash().slice()]);
    this.c = r.hash().slice();
    this.chain = r.hash().slice();
    this.t = r.hash().slice();
    this.sChain = number(r);
    this.sU = number(r);
  }
}

/** Verifies mix steps, and caches the generators F_i between them. */
export class Mixer {
  private readonly factors = new Factors();
  private readonly bases: Uint8Array[] = [];

  constructor(private readonly maths: Maths) {}

  private base(i: number): Uint8Array {
    for (let k = this.bases.length; k <= i; k++) {
      const wide = this.maths.x(64, "mix-generator", SUITE, u32(k));
      this.bases.push(this.maths.engine.derive(wide));
    }
    return this.bases[i] as Uint8Array;
  }

  /** The digest D of the statement, the outputs and the commitments c (section 3). */
  private digest(s: Statement, keys: Keys, rows: readonly Row[]): Uint8Array {
    return this.maths.h64(
      "mix-1",
      SUITE,
      s.election,
      s.end,
      s.y,
      u32(s.contest),
      u32(s.list),
      u8(s.turn),
      u32(s.members),
      u8(s.layer),
      u8(keys.trustee),
      keys.before,
      keys.after,
      u32(rows.length),
      ...s.inputs.flat(),
      ...rows.flatMap((row) => row.outputs.flat()),
      ...rows.map((row) => row.c),
    );
  }

  /** Verifies a mix step and returns its outputs. Throws Refused if it is invalid (section 4). */
  check(s: Statement, data: Uint8Array): Layer {
    const keys = keysOf(this.maths, s);
    const len = s.inputs.length / s.width;
    demand(len > 0 && len <= listMax(s.width), "a length is outside the allowed range");
    const r = new Reader(data);
    const rows = Array.from({ length: len }, () => new Row(r, s.width));
    const t = Array.from({ length: 6 }, () => r.hash().slice());
    const responses = Array.from({ length: 5 }, () => number(r));
    const numbers = keys.isLast ? s.inputs.map(() => r.u32()) : [];
    r.end();
    demand(
      numbers.every((m) => m < s.bound),
      "a decrypted value is not a valid ranking",
    );
    const d = this.digest(s, keys, rows);
    const chain = rows.map((row) => row.chain);
    const x = this.maths.h2s("mix-2", d, ...chain, ...t, ...rows.map((row) => row.t));
    const sum = this.maths.engine.sum(this.terms(s, keys, rows, t, responses, numbers, d, x));
    demand(sum !== null && isZero(sum), "a trustee's decryption share has an invalid proof");
    return { outputs: rows.flatMap((row) => row.outputs), numbers };
  }

  /** The terms of equations (1) to (8), each rearranged to equal the identity and multiplied by a
   * random factor. */
  private terms(
    s: Statement,
    keys: Keys,
    rows: readonly Row[],
    t: readonly Uint8Array[],
    responses: readonly bigint[],
    numbers: readonly number[],
    d: Uint8Array,
    x: bigint,
  ): Terms {
    const w = t.map(() => this.factors.next()) as [bigint, bigint, bigint, bigint, bigint, bigint];
    const [s1, s2, s3, s4, s5] = responses as [bigint, bigint, bigint, bigint, bigint];
    const [w1, w2, w3, w4, w5, w6] = w;
    const ofAlpha = mod(w4 * x - w5 * mod(s5 * keys.weight));
    const z = this.maths.h2s("mix-z", d);
    const terms = new Terms();
    const add = (k: bigint, p: Uint8Array): void => terms.add(mod(k), p);
    let ofG = w4 * s4 - w1 * s1 - w2 * s2 - w3 * s3 - w6 * s5;
    let ofChain = 0n; // this row's coefficient of its ĉ; the next row adds to it
    let [link, product] = [this.base(0), 1n];
    rows.forEach((row, i) => {
      const u = this.maths.h2s("mix-u", d, u32(i + 1));
      const w7 = this.factors.next();
      product = mod(product * u);
      // Ciphertext k of a ballot enters (4) and (5) with the factor z^k (section 7.3).
      let [uz, sz] = [u, row.sU];
      row.outputs.forEach((output, k) => {
        const [alpha, beta] = s.inputs[i * s.width + k] as Pair;
        const w8 = keys.isLast ? this.factors.next() : 0n;
        add(ofAlpha * uz, alpha);
        add(w5 * mod(x * uz), beta);
        add(-w4 * sz, output[0]);
        add(w8 - w5 * sz, output[1]);
        ofG -= w8 * BigInt(numbers[i * s.width + k] ?? 0);
        [uz, sz] = [mod(uz * z), mod(sz * z)];
      });
      add(x * (w1 + mod(w3 * u)), row.c);
      add(-w1 * x - w3 * row.sU, this.base(i + 1));
      add(w7, row.t);
      ofG -= w7 * row.sChain;
      // The previous ĉ now has its full coefficient. For the first row it is the generator h, which
      // gets another term after the loop.
      add(ofChain - w7 * row.sU, link);
      [link, ofChain] = [row.chain, w7 * x];
    });
    add(ofChain + w2 * x, link);
    add(-w2 * mod(x * product), this.base(0));
    add(ofG, G);
    add(w5 * s4, keys.after);
    add(w6 * x, keys.part);
    t.forEach((p, i) => add(w[i] as bigint, p));
    return terms;
  }
}
