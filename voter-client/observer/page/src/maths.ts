/** Hashes, signatures and proofs of knowledge: protocol.md 2 and 5, protocol-ceremony.md 1. */
import { concat, frames, isZero, join, same, text, u16, u32, u8 } from "./bytes.ts";
import { G, little, mod, number, Q, Terms } from "./engine.ts";
import type { Engine } from "./engine.ts";

export const SUITE = text("ristretto255");
const PREFIX = "kalpis/v1/";
const LEAF = u8(0);
const NODE = u8(1);
const ZERO_BLOCK = new Uint8Array(128);
const CHALLENGE = text("FROST-RISTRETTO255-SHA512-v1chal");

/** Holds the input of one hash at a time, because allocating it would take longer than hashing. */
const SCRATCH = new Uint8Array(1 << 16);
const scratch = (len: number): Uint8Array =>
  len <= SCRATCH.length ? SCRATCH.subarray(0, len) : new Uint8Array(len);

const purposes = new Map<string, Uint8Array>();

/** Encodes a domain-separation tag. Results are cached, because every ballot needs several tags. */
function purposeOf(purpose: string): Uint8Array {
  const known = purposes.get(purpose) ?? text(PREFIX + purpose);
  purposes.set(purpose, known);
  return known;
}

/** Decodes a scalar, or returns null if the encoding is not canonical (protocol.md 2.5). */
export function scalar(bytes: Uint8Array): bigint | null {
  const k = number(bytes);
  return bytes.length === 32 && k < Q ? k : null;
}

export class Maths {
  constructor(readonly engine: Engine) {}

  // ------------------------------------------------------------------------------ hashes

  /** Wipes the input, which on the voting page may be a secret. */
  private digest(hash: "sha256" | "sha512", input: Uint8Array): Uint8Array {
    const out = this.engine[hash](input);
    input.fill(0);
    return out;
  }

  sha256(...parts: readonly Uint8Array[]): Uint8Array {
    return this.digest("sha256", join(parts, scratch));
  }

  private sha512(...parts: readonly Uint8Array[]): Uint8Array {
    return this.digest("sha512", join(parts, scratch));
  }

  /** H of protocol.md 2.2: SHA-256 of a domain-separation tag and length-prefixed fields. */
  h(purpose: string, ...fields: readonly Uint8Array[]): Uint8Array {
    return this.hList(purpose, fields);
  }

  /** H of more fields than a call can have arguments. */
  hList(purpose: string, fields: readonly Uint8Array[]): Uint8Array {
    return this.digest("sha256", frames([purposeOf(purpose), ...fields], scratch));
  }

  /** H of a single field, which is given in parts. */
  hJoined(purpose: string, ...parts: readonly Uint8Array[]): Uint8Array {
    const len = parts.reduce((sum, p) => sum + p.length, 0);
    return this.sha256(frames([purposeOf(purpose)]), u32(len), ...parts);
  }

  h64(purpose: string, ...fields: readonly Uint8Array[]): Uint8Array {
    return this.digest("sha512", frames([purposeOf(purpose), ...fields], scratch));
  }

  /** expand_message_xmd of RFC 9380 with SHA-512 (protocol.md 2.3). */
  expand(message: Uint8Array, dst: Uint8Array, len: number): Uint8Array {
    const prime = concat(dst, u8(dst.length));
    const b0 = this.sha512(ZERO_BLOCK, message, u16(len), u8(0), prime);
    let b = this.sha512(b0, u8(1), prime);
    if (len === b.length) return b;
    const out = [b];
    for (let i = 2; 64 * out.length < len; i++) {
      const mixed = b0.map((x, j) => x ^ (b[j] as number));
      b = this.sha512(mixed, u8(i), prime);
      out.push(b);
    }
    return concat(...out).subarray(0, len);
  }

  /** X of protocol-ceremony.md 1.5: expands length-prefixed fields to `len` bytes. */
  x(len: number, purpose: string, ...fields: readonly Uint8Array[]): Uint8Array {
    return this.expand(frames(fields), purposeOf(purpose), len);
  }

  h2s(purpose: string, ...fields: readonly Uint8Array[]): bigint {
    return mod(number(this.x(64, purpose, ...fields)));
  }

  /** The leaf hash of an RFC 6962 Merkle tree; node() is the hash of an interior node. */
  leaf(data: Uint8Array): Uint8Array {
    return this.sha256(LEAF, data);
  }

  node(left: Uint8Array, right: Uint8Array): Uint8Array {
    return this.sha256(NODE, left, right);
  }

  // ------------------------------------------------------------------------------ elements

  sum(...terms: readonly (readonly [bigint, Uint8Array])[]): Uint8Array | null {
    return this.engine.sum(Terms.of(...terms));
  }

  /** Whether each point is the canonical encoding of a group element. */
  isElement(...points: readonly Uint8Array[]): boolean {
    const terms = points.map((p) => [0n, p] as const);
    return points.every((p) => p.length === 32) && this.sum(...terms) !== null;
  }

  /** Whether each point is a canonical group element other than the identity. */
  isPublic(...points: readonly Uint8Array[]): boolean {
    return !points.some(isZero) && this.isElement(...points);
  }

  /** Verifies an Ed25519 signature (protocol.md 5.2). */
  signed(key: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean {
    const r = signature.subarray(0, 32);
    const s = scalar(signature.subarray(32));
    if (signature.length !== 64 || s === null) return false;
    const k = mod(number(this.sha512(r, key, message)));
    const point = this.engine.edwards(s, k, key);
    return point !== null && same(point, r);
  }

  /** The challenge of a Schnorr signature over ristretto255 (protocol.md 5.3). */
  challenge(r: Uint8Array, key: Uint8Array, message: Uint8Array): bigint {
    return mod(number(this.sha512(CHALLENGE, r, key, message)));
  }

  /** Verifies a Schnorr proof c ‖ z of knowledge of the discrete logarithm of `a`
   * (protocol-ceremony.md 1.6; protocol.md 2.4). */
  knows(purpose: string, context: Uint8Array, a: Uint8Array, proof: Uint8Array): boolean {
    const c = scalar(proof.subarray(0, 32));
    const z = scalar(proof.subarray(32));
    if (c === null || z === null || isZero(a)) return false;
    const t = this.sum([z, G], [-c, a]);
    return t !== null && c === this.h2s("pok", text(purpose), SUITE, context, G, a, t);
  }

  /** Verifies a batched Chaum–Pedersen proof c ‖ s that one secret x gives b = x·G and D = x·C for
   * every pair (C, D) (protocol-ceremony.md 1.7). */
  equal(
    purpose: string,
    context: Uint8Array,
    b: Uint8Array,
    pairs: readonly Pair[],
    proof: Uint8Array,
  ): boolean {
    const c = scalar(proof.subarray(0, 32));
    const s = scalar(proof.subarray(32));
    if (c === null || s === null || isZero(b)) return false;
    const all = this.h(
      "dleq",
      SUITE,
      text(purpose),
      context,
      b,
      u32(pairs.length),
      ...pairs.flat(),
    );
    const ctx = concat(purposeOf(purpose), all);
    const str = (x: Uint8Array): Uint8Array => concat(u16(x.length), x);
    const toScalar = (x: Uint8Array): bigint =>
      mod(number(this.expand(x, concat(text("HashToScalar-"), ctx), 64)));
    const seed = this.sha512(str(b), str(concat(text("Seed-"), ctx)));
    const d = pairs.map(([x, y], i) =>
      toScalar(concat(str(seed), u16(i), str(x), str(y), text("Composite"))),
    );
    const combined = (side: 0 | 1): Uint8Array | null =>
      this.sum(...pairs.map((pair, i) => [d[i] as bigint, pair[side]] as const));
    const m = combined(0);
    const z = combined(1);
    if (m === null || z === null) return false;
    const t2 = this.sum([s, G], [c, b]);
    const t3 = this.sum([s, m], [c, z]);
    if (t2 === null || t3 === null) return false;
    return c === toScalar(concat(...[b, m, z, t2, t3].map(str), text("Challenge")));
  }
}

export type Pair = readonly [Uint8Array, Uint8Array];

/** Builds the message M that a signature covers (protocol.md 5.1). */
export const signedText = (
  purpose: string,
  suite: Uint8Array,
  election: Uint8Array,
  y: Uint8Array,
  body: Uint8Array,
  ...more: readonly Uint8Array[]
): Uint8Array => frames([purposeOf(purpose), suite, election, y, body, ...more]);

export { little };
