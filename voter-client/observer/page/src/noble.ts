/** The fallback Engine, built on the third-party @noble/curves. It is slow but runs everywhere. */
import { ed25519, ristretto255, ristretto255_hasher } from "@noble/curves/ed25519.js";
import { pippenger } from "@noble/curves/abstract/curve.js";
import { sha256, sha512 } from "@noble/hashes/sha2.js";
import type { Engine, Terms } from "./engine.ts";

const Element = ristretto255.Point;
const Edwards = ed25519.Point;
type Element = InstanceType<typeof Element>;

const read = <P>(decode: (bytes: Uint8Array) => P, bytes: Uint8Array): P | null => {
  try {
    return decode(bytes);
  } catch {
    return null;
  }
};

function sum(terms: Terms): Uint8Array | null {
  const points: Element[] = [];
  const scalars: bigint[] = [];
  for (let i = 0; i < terms.length; i++) {
    const [k, p] = terms.at(i);
    const point = read((b) => Element.fromBytes(b), p);
    if (point === null) return null;
    if (k !== 0n && !point.is0()) {
      points.push(point);
      scalars.push(k);
    }
  }
  if (points.length > 20) return pippenger(Element, points, scalars).toBytes();
  return points
    .reduce((all, p, i) => all.add(p.multiplyUnsafe(scalars[i] as bigint)), Element.ZERO)
    .toBytes();
}

export const noble: Engine = {
  name: "noble",
  sha256,
  sha512,
  sum,
  derive: (uniform) =>
    (ristretto255_hasher.deriveToCurve as (b: Uint8Array) => Element)(uniform).toBytes(),
  isKey(key) {
    const point = read((b) => Edwards.fromBytes(b), key);
    return point !== null && !point.is0() && point.isTorsionFree();
  },
  edwards(s, k, key) {
    const point = read((b) => Edwards.fromBytes(b), key);
    if (point === null) return null;
    const r = Edwards.BASE.multiplyUnsafe(s).subtract(point.multiplyUnsafe(k));
    return r.isSmallOrder() ? null : r.toBytes();
  },
};
