/** Parses the transactions of cast ballots and of audited ballots, which the code calls tests
 * (formats.md 3; protocol.md 7.7, 7.9). */
import { isZero, NOTHING, Reader, u16 } from "./bytes.ts";
import { refuse } from "./fault.ts";
import type { Layout } from "./layout.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";

/** The fields that cast and audited ballots have in common. */
export interface Body {
  readonly style: number;
  readonly layout: Layout;
  readonly commitment: Uint8Array;
  /** A commitment to the kiosk and its sequence number (formats-kiosk.md); random in browsers. */
  readonly device: Uint8Array;
  /** This field and `slipKey` are empty unless the election allows voting again. */
  readonly replacement: Uint8Array;
  readonly slipKey: Uint8Array;
  readonly ciphertexts: Uint8Array;
  readonly proof: Uint8Array;
  readonly tracker: Uint8Array;
}

export interface Schnorr {
  readonly key: Uint8Array;
  readonly r: Uint8Array;
  readonly z: Uint8Array;
}

export interface Ballot extends Body {
  readonly credential: Schnorr;
  readonly witness: Uint8Array;
  /** The tracker of the ballot that this one replaces, or null. `old` is the signature that
   * authorises the replacement. */
  readonly replaced: Uint8Array | null;
  readonly old: Schnorr | null;
}

export interface Test extends Body {
  readonly kiosk: number;
  readonly kioskKey: Uint8Array;
  readonly randomness: Uint8Array;
  readonly selection: readonly number[];
  readonly signed: Uint8Array;
  readonly signature: Uint8Array;
}

const styleOf = (m: Manifest, style: number): Layout =>
  m.styles[style]?.layout ?? refuse("the ballot style does not exist");

const schnorr = (r: Reader): Schnorr => ({ key: r.hash(), r: r.hash(), z: r.hash() });

function encrypted(r: Reader, layout: Layout) {
  return {
    ciphertexts: r.take(64 * layout.ciphers),
    proof: r.take(32 * (layout.bits.length + 9)), // the size is from protocol-ballotproof.md
  };
}

const trackerOf = (maths: Maths, m: Manifest, b: Omit<Body, "tracker" | "layout">): Uint8Array =>
  maths.hJoined(
    "tracker",
    m.id,
    u16(b.style),
    b.commitment,
    b.device,
    b.replacement,
    b.slipKey,
    b.ciphertexts,
    b.proof,
  );

/** Parses a cast ballot. `payload` is the transaction without its type byte. */
export function readBallot(maths: Maths, m: Manifest, payload: Uint8Array): Ballot {
  const r = new Reader(payload);
  const style = r.u16();
  const layout = styleOf(m, style);
  const device = r.hash();
  const replaced = m.revote ? r.hash() : NOTHING;
  const slipKey = m.revote ? r.hash() : NOTHING;
  const { ciphertexts, proof } = encrypted(r, layout);
  const begins = r.at;
  const key = r.hash();
  const blinding = r.hash();
  const credential = { key, r: r.hash(), z: r.hash() };
  const old = isZero(replaced) ? null : schnorr(r);
  r.end();
  const commitment = maths.h("cred", m.id, key, blinding);
  const replacement = m.revote ? maths.h("replaces", m.id, replaced, blinding) : NOTHING;
  const body = { style, commitment, device, replacement, slipKey, ciphertexts, proof };
  // The fields are listed one by one, because spreading `body` for every ballot is slow.
  return {
    style,
    layout,
    commitment,
    device,
    replacement,
    slipKey,
    ciphertexts,
    proof,
    tracker: trackerOf(maths, m, body),
    credential,
    witness: payload.subarray(begins),
    replaced: old === null ? null : replaced,
    old,
  };
}

export function readTest(maths: Maths, m: Manifest, payload: Uint8Array): Test {
  const r = new Reader(payload);
  const kiosk = r.u16();
  const kioskKey = r.hash();
  const style = r.u16();
  const layout = styleOf(m, style);
  const commitment = r.hash();
  const device = r.hash();
  const replacement = m.revote ? r.hash() : NOTHING;
  const slipKey = m.revote ? r.hash() : NOTHING;
  const body = { style, commitment, device, replacement, slipKey, ...encrypted(r, layout) };
  const randomness = r.take(32 * layout.ciphers);
  const selection = Array.from({ length: layout.ciphers }, () => r.u32());
  const signed = payload.subarray(0, r.at);
  const signature = r.take(64);
  r.end();
  return {
    ...body,
    layout,
    kiosk,
    kioskKey,
    randomness,
    selection,
    signed,
    signature,
    tracker: trackerOf(maths, m, body),
  };
}
