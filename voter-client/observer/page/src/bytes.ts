/** Byte-array helpers, and a bounds-checked reader for the binary encoding of formats.md 1. */
import { refuse } from "./fault.ts";
import { wording } from "./say.ts";

const utf8 = new TextEncoder();

export const text = (s: string): Uint8Array => utf8.encode(s);

type Allocate = (len: number) => Uint8Array;
const fresh: Allocate = (len) => new Uint8Array(len);

export const concat = (...parts: readonly Uint8Array[]): Uint8Array => join(parts, fresh);

export function join(parts: readonly Uint8Array[], allocate: Allocate): Uint8Array {
  let len = 0;
  for (const p of parts) len += p.length;
  const out = allocate(len);
  let at = 0;
  for (const p of parts) {
    out.set(p, at);
    at += p.length;
  }
  return out;
}

/** Encodes an unsigned integer as `len` bytes, big-endian. */
export function uint(value: number | bigint, len: number): Uint8Array {
  const out = new Uint8Array(len);
  if (typeof value === "bigint") {
    for (let i = len - 1, v = value; i >= 0; i--, v >>= 8n) out[i] = Number(v & 255n);
  } else {
    for (let i = len - 1, v = value; i >= 0; i--, v = Math.floor(v / 256)) out[i] = v % 256;
  }
  return out;
}

export const u8 = (v: number): Uint8Array => uint(v, 1);
export const u16 = (v: number): Uint8Array => uint(v, 2);
export const u32 = (v: number): Uint8Array => uint(v, 4);
export const u64 = (v: number | bigint): Uint8Array => uint(v, 8);

/** Prefixes `x` with its length as a u32 (protocol.md 2.1). */
export const frame = (x: Uint8Array): Uint8Array => concat(u32(x.length), x);
export function frames(fields: readonly Uint8Array[], allocate = fresh): Uint8Array {
  let len = 0;
  for (const f of fields) len += 4 + f.length;
  const out = allocate(len);
  let at = 0;
  for (const f of fields) {
    out[at] = f.length >>> 24;
    out[at + 1] = f.length >>> 16;
    out[at + 2] = f.length >>> 8;
    out[at + 3] = f.length;
    out.set(f, at + 4);
    at += 4 + f.length;
  }
  return out;
}

const DIGITS = Array.from({ length: 256 }, (_, i) => i.toString(16).padStart(2, "0"));

export function hex(bytes: Uint8Array): string {
  let out = "";
  for (const b of bytes) out += DIGITS[b] as string;
  return out;
}

export function unhex(digits: string): Uint8Array {
  const out = new Uint8Array(digits.length / 2);
  for (let i = 0; i < out.length; i++) out[i] = parseInt(digits.slice(2 * i, 2 * i + 2), 16);
  return out;
}

/** Compares lexicographically: negative if a < b, 0 if they are equal, positive if a > b. */
export function compare(a: Uint8Array, b: Uint8Array): number {
  const len = Math.min(a.length, b.length);
  for (let i = 0; i < len; i++) {
    const d = (a[i] as number) - (b[i] as number);
    if (d !== 0) return d;
  }
  return a.length - b.length;
}

export const same = (a: Uint8Array, b: Uint8Array): boolean =>
  a.length === b.length && compare(a, b) === 0;

export const isZero = (a: Uint8Array): boolean => a.every((b) => b === 0);

export const ZERO32 = new Uint8Array(32);
export const NOTHING = new Uint8Array(0);

/** Reads big-endian fields in sequence, and throws Refused if the input is too short. */
export class Reader {
  at = 0;
  constructor(readonly bytes: Uint8Array) {}

  get left(): number {
    return this.bytes.length - this.at;
  }

  take(len: number): Uint8Array {
    if (len > this.left) refuse(wording("the data is shorter than its stated length"));
    this.at += len;
    return this.bytes.subarray(this.at - len, this.at);
  }

  uint(len: number): number {
    return this.take(len).reduce((v, b) => v * 256 + b, 0);
  }

  u8(): number {
    return this.uint(1);
  }

  u16(): number {
    return this.uint(2);
  }

  u32(): number {
    return this.uint(4);
  }

  u64(): bigint {
    return this.take(8).reduce((v, b) => (v << 8n) | BigInt(b), 0n);
  }

  hash(): Uint8Array {
    return this.take(32);
  }

  /** Reads a byte string of `min` to `max` bytes, whose length prefix takes `lenBytes` bytes. */
  opaque(lenBytes: number, min: number, max: number): Uint8Array {
    const len = this.uint(lenBytes);
    if (len < min || len > max) refuse("a length is outside the allowed range");
    return this.take(len);
  }

  flag(): boolean {
    const v = this.u8();
    if (v > 1) refuse("a flag is neither 0 nor 1");
    return v === 1;
  }

  end(): void {
    if (this.left !== 0) refuse("there is extra data at the end of a record");
  }
}
