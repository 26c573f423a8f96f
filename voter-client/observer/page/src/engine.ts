/**
 * The hash and group operations that the verifier needs. There are two independent implementations:
 * curve.c and hash.c compiled to WebAssembly, and @noble/curves.
 */

export interface Engine {
  readonly name: string;
  sha256(data: Uint8Array): Uint8Array;
  sha512(data: Uint8Array): Uint8Array;
  /** Multi-scalar multiplication in ristretto255. Returns the encoded sum, or null if a point is
   * not a canonical encoding. */
  sum(terms: Terms): Uint8Array | null;
  /** Like `sum`, followed by the plain sum of the points at each list of distinct indices. This
   * saves decoding those points again. */
  sums?(terms: Terms, parts: readonly (readonly number[])[]): Uint8Array[] | null;
  /** The element that RFC 9496 §4.3.4 derives from 64 bytes. */
  derive(uniform: Uint8Array): Uint8Array;
  /** Whether an Ed25519 key is canonical, in the prime-order subgroup, and not the identity. */
  isKey(key: Uint8Array): boolean;
  /** The encoding of s·B − k·key on edwards25519; null when it is of small order. */
  edwards(s: bigint, k: bigint, key: Uint8Array): Uint8Array | null;
}

/** The order of ristretto255, and of the prime-order subgroup of edwards25519. */
export const Q = 2n ** 252n + 27742317777372353535851937790883648493n;

/** The generator of ristretto255, encoded. */
export const G = Uint8Array.from(
  "e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76".match(/../g) ?? [],
  (d) => parseInt(d, 16),
);

export const mod = (x: bigint): bigint => {
  const r = x % Q;
  return r < 0n ? r + Q : r;
};

/** A scratch buffer for number(), which avoids about a dozen allocations per ballot. */
const read = new DataView(new ArrayBuffer(64));
const readBytes = new Uint8Array(read.buffer);

/** Decodes a little-endian integer of 8, 32 or 64 bytes. */
export function number(bytes: Uint8Array): bigint {
  readBytes.set(bytes);
  let x = 0n;
  for (let at = bytes.length - 8; at >= 0; at -= 8) x = (x << 64n) | read.getBigUint64(at, true);
  return x;
}

export function little(x: bigint): Uint8Array {
  const out = new Uint8Array(32);
  const view = new DataView(out.buffer);
  for (let i = 0; i < 4; i++)
    view.setBigUint64(8 * i, (x >> BigInt(64 * i)) & 0xffffffffffffffffn, true);
  return out;
}

const SCALAR = 32;

/** The terms of a sum Σ scalar·point, packed into byte arrays. Scalars must be below Q. */
export class Terms {
  length = 0;
  points = new Uint8Array(8 * SCALAR);
  scalars = new Uint8Array(8 * SCALAR);
  private view = new DataView(this.scalars.buffer);

  static of(...terms: readonly (readonly [bigint, Uint8Array])[]): Terms {
    const out = new Terms();
    for (const [k, p] of terms) out.add(mod(k), p);
    return out;
  }

  add(k: bigint, p: Uint8Array): void {
    const at = SCALAR * this.length++;
    if (at === this.points.length) this.grow();
    this.points.set(p, at);
    // setBigUint64 stores only the lowest 64 bits of x.
    for (let i = 0, x = k; i < SCALAR; i += 8, x >>= 64n) this.view.setBigUint64(at + i, x, true);
  }

  private grow(): void {
    const [points, scalars] = [this.points, this.scalars];
    this.points = new Uint8Array(2 * points.length);
    this.scalars = new Uint8Array(2 * points.length);
    this.points.set(points);
    this.scalars.set(scalars);
    this.view = new DataView(this.scalars.buffer);
  }

  at(i: number): readonly [bigint, Uint8Array] {
    const row = (bytes: Uint8Array): Uint8Array => bytes.subarray(SCALAR * i, SCALAR * (i + 1));
    return [number(row(this.scalars)), row(this.points)];
  }
}
