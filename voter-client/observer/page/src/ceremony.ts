/** The cryptographic checks of the key ceremony, a distributed key generation. A "parcel" is an
 * encrypted secret share. Section numbers refer to protocol-ceremony.md (2 to 8) unless another
 * file is named. */
import { hex, isZero, NOTHING, Reader, u8 } from "./bytes.ts";
import { G, Q } from "./engine.ts";
import { demand, refuse } from "./fault.ts";
import type { Manifest } from "./manifest.ts";
import { scalar, SUITE } from "./maths.ts";
import type { Maths } from "./maths.ts";

export interface Parcel {
  readonly to: number;
  readonly e: Uint8Array; // the dealer's one-time public key
  readonly box: Uint8Array; // the encrypted share
  readonly proof: Uint8Array;
}

export interface Deal {
  readonly c: readonly Uint8Array[]; // the Feldman commitments
  readonly proof: Uint8Array;
  readonly parcels: readonly Parcel[];
}

export interface Complaint {
  readonly dealer: number;
  readonly r: Uint8Array; // the revealed key that decrypts the disputed share
  readonly proof: Uint8Array;
}

export interface Keys {
  readonly y: Uint8Array;
  /** The public key of each trustee's secret share. Excluded trustees have no entry. */
  readonly parts: ReadonlyMap<number, Uint8Array>;
}

/** Tests membership in a set of trustees, a bit mask in which bit i − 1 is trustee i. */
export const has = (set: number, trustee: number): boolean => ((set >> (trustee - 1)) & 1) === 1;
export const bit = (trustee: number): number => 1 << (trustee - 1);
export const members = (set: number): number[] =>
  Array.from({ length: 13 }, (_, i) => i + 1).filter((t) => has(set, t));
export const count = (set: number): number => members(set).length;

/** The Lagrange coefficient λ_j for interpolating at 0 over `set` (section 2.2). */
export function lambda(set: readonly number[], j: number): bigint {
  let [numerator, denominator] = [1n, 1n];
  for (const k of set) {
    if (k !== j) {
      numerator = (numerator * BigInt(k)) % Q;
      denominator = (((denominator * BigInt(k - j)) % Q) + Q) % Q;
    }
  }
  return (numerator * inverse(denominator)) % Q;
}

function inverse(x: bigint): bigint {
  let out = 1n;
  for (let e = Q - 2n, square = x; e > 0n; e >>= 1n, square = (square * square) % Q) {
    if (e & 1n) out = (out * square) % Q;
  }
  return out;
}

export class Ceremony {
  /** `round` holds the hash R, which ties hashes to one ceremony round; empty in format 1. */
  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
    private readonly round: readonly Uint8Array[] = [],
  ) {}

  /** WHO(i) of section 3.2: the hash inputs that identify the election and the dealer. */
  private who(dealer: number): Uint8Array[] {
    return [
      SUITE,
      this.m.id,
      u8(this.m.trustees.length),
      u8(this.m.threshold),
      u8(dealer),
      ...this.round,
    ];
  }

  private encryptionKey(trustee: number): Uint8Array {
    return this.m.trustees[trustee - 1]?.encryption ?? refuse("there is no such trustee");
  }

  readDeal(message: Uint8Array, receivers: readonly number[]): Deal {
    const r = new Reader(message);
    const c = Array.from({ length: this.m.threshold }, () => r.hash());
    const proof = r.take(64);
    const parcels = receivers.map((to) => ({ to, e: r.hash(), box: r.hash(), proof: r.take(64) }));
    r.end();
    return { c, proof, parcels };
  }

  commitOf(dealer: number, deal: Deal): Uint8Array {
    return this.maths.h("dkg-commit", ...this.who(dealer), ...deal.c, deal.proof);
  }

  /** Checks a deal's group elements and proofs of knowledge, and that its one-time keys differ from
   * each other (sections 5.2, 5.4, 5.5; protocol.md 6.4). */
  demandSound(dealer: number, deal: Deal): void {
    const es = deal.parcels.map((p) => p.e);
    demand(
      [...deal.c, ...es].every((p) => this.maths.isPublic(p)),
      "a trustee's key contribution contains an invalid value",
    );
    demand(new Set(es.map(hex)).size === es.length,
      "two encrypted key shares use the same one-time key",
    );
    const who = this.who(dealer);
    const context = this.maths.h64("dkg-deal", ...who, ...deal.c);
    demand(
      this.maths.knows("dkg-deal", context, deal.c[0] as Uint8Array, deal.proof),
      "a trustee's key contribution has an invalid proof",
    );
    for (const p of deal.parcels) {
      const own = this.maths.h64(
        "dkg-parcel",
        ...who,
        u8(p.to),
        this.encryptionKey(p.to),
        p.e,
        p.box,
      );
      demand(this.maths.knows("dkg-parcel", own, p.e, p.proof),
        "an encrypted key share has an invalid proof",
      );
    }
  }

  /** Parses a trustee's complaints, which must be sorted by dealer (section 7.1). */
  readComplaints(message: Uint8Array): Complaint[] {
    const r = new Reader(message);
    const list = Array.from({ length: r.u8() }, () => ({
      dealer: r.u8(),
      r: r.hash(),
      proof: r.take(64),
    }));
    r.end();
    demand(list.length < this.m.trustees.length, "there are too many complaints");
    demand(
      list.every((c, i) => c.dealer > (list[i - 1]?.dealer ?? 0)),
      "the complaints are out of order",
    );
    return list;
  }

  /** Verifies the proof that a complaint reveals the right decryption key for its parcel (section
   * 7.2; protocol.md 6.5). */
  demandProved(by: number, complaint: Complaint, deal: Deal): void {
    const parcel = this.parcelOf(deal, by);
    const key = this.encryptionKey(by);
    const context = this.maths.h(
      "dkg-complaint",
      ...this.who(complaint.dealer),
      u8(by),
      key,
      ...deal.c,
      parcel.e,
      parcel.box,
    );
    demand(this.maths.isPublic(complaint.r), "a complaint reveals an invalid key");
    demand(
      this.maths.equal("dkg-complaint", context, key, [[parcel.e, complaint.r]], complaint.proof),
      "a complaint has an invalid proof",
    );
  }

  private parcelOf(deal: Deal, to: number): Parcel {
    return deal.parcels.find((p) => p.to === to) ?? refuse(
      "no key share was sent to the trustee who complained",
    );
  }

  /** Decrypts the disputed share and tests it against the dealer's commitments (section 6.2). */
  isGood(by: number, complaint: Complaint, deal: Deal): boolean {
    const parcel = this.parcelOf(deal, by);
    const pad = this.maths.x(
      32,
      "dkg-pad",
      ...this.who(complaint.dealer),
      u8(by),
      this.encryptionKey(by),
      parcel.e,
      complaint.r,
    );
    const s = scalar(parcel.box.map((b, i) => b ^ (pad[i] as number)));
    if (s === null) return false;
    const zero = this.maths.sum([-s, G], ...powers(by, deal.c));
    return zero !== null && isZero(zero);
  }

  /** Computes the election public key and the public key of each trustee's share. Returns null if
   * any of them is the identity (section 8.2; protocol.md 6.8). */
  keys(deals: ReadonlyMap<number, Deal>): Keys | null {
    const all = [...deals.values()];
    const y = this.maths.sum(...all.map((d) => [1n, d.c[0] as Uint8Array] as const)) as Uint8Array;
    const parts = new Map(
      [...deals.keys()].map((j) => [
        j,
        this.maths.sum(...all.flatMap((d) => powers(j, d.c))) as Uint8Array,
      ]),
    );
    return [y, ...parts.values()].some(isZero) ? null : { y, parts };
  }

  /** The hash with which trustees confirm the transcript and the keys (section 8.4). */
  confirmation(transcript: Uint8Array, keys: Keys): Uint8Array {
    return this.maths.h(
      "dkg-confirm",
      SUITE,
      this.m.id,
      u8(this.m.trustees.length),
      u8(this.m.threshold),
      transcript,
      keys.y,
      ...this.m.trustees.map((_, i) => keys.parts.get(i + 1) ?? NOTHING),
    );
  }
}

const powers = (j: number, c: readonly Uint8Array[]): (readonly [bigint, Uint8Array])[] =>
  c.map((point, k) => [BigInt(j) ** BigInt(k), point]);
