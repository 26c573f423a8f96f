/**
 * Turns the proofs and signatures of a cast or audited ballot into group equations for batch
 * verification (protocol-ballotproof.md 3 to 5 and 8; protocol.md 5.3). Conditions that are not
 * group equations are checked immediately.
 */
import { isZero, u32, u8 } from "./bytes.ts";
import { readBallot, readTest } from "./ballot.ts";
import type { Ballot, Body, Schnorr, Test } from "./ballot.ts";
import { G, mod, Q } from "./engine.ts";
import { demand, refuse } from "./fault.ts";
import type { Layout } from "./layout.ts";
import type { Manifest } from "./manifest.ts";
import { scalar, signedText, SUITE } from "./maths.ts";
import type { Maths } from "./maths.ts";

/** Indices into the bases that all ballots share: g, y, h, G_1, G_2, … */
const AT_G = 0;
const AT_Y = 1;
const AT_H = 2;

type Elements = readonly (readonly [bigint, Uint8Array])[];

/** States that Σ k·base + Σ k·element is the identity. Bases are given by index. */
export interface Equation {
  readonly bases: readonly (readonly [number, bigint])[];
  readonly elements: Elements;
  /** Set if `elements` begins with this half of each of a ballot's ciphertexts. */
  readonly halves?: { readonly of: Body; readonly side: 0 | 1 };
}

/** An election's shared bases. The proof's generators are derived on first use
 * (protocol-ballotproof.md 3.1, 3.2). */
export class Bases {
  private readonly list: Uint8Array[];

  constructor(
    private readonly maths: Maths,
    readonly y: Uint8Array,
  ) {
    this.list = [G, y];
  }

  get(at: number): Uint8Array {
    while (this.list.length <= at) this.list.push(this.derive(this.list.length - AT_H));
    return this.list[at] as Uint8Array;
  }

  private derive(i: number): Uint8Array {
    const before = this.list.slice(AT_H).map(String);
    for (let c = 0; ; c++) {
      const more = c === 0 ? [] : [u32(c)];
      const e = this.maths.engine.derive(this.maths.x(64, "generator", SUITE, u32(i), ...more));
      if (!isZero(e) && !before.includes(String(e))) return e;
    }
  }
}

const number = (bytes: Uint8Array): bigint => scalar(bytes) ?? refuse(
  "a number in a proof is not in canonical form",
);

function slices(bytes: Uint8Array): Uint8Array[] {
  const out: Uint8Array[] = [];
  for (let at = 0; at < bytes.length; at += 32) out.push(bytes.subarray(at, at + 32));
  return out;
}

type Six = [Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array];

/** The context hash `ctx`, which binds a proof to its election and ballot (protocol.md 7.7). */
function contextOf(maths: Maths, m: Manifest, y: Uint8Array, b: Body): Uint8Array {
  const tied = [b.commitment, b.device, b.replacement, b.slipKey];
  return maths.h64("ballot-context", u8(1), SUITE, m.id, y, b.layout.digest, ...tied);
}

/** Checks the contest's linear constraints: equation (1) of protocol-ballotproof.md 5.2. */
function demandRules({ constraints }: Layout, f: readonly bigint[], x: bigint): void {
  for (const { factors, sum } of constraints) {
    const found = factors.reduce((all, [k, u]) => all + BigInt(u) * (f[k] as bigint), 0n);
    demand(mod(found - x * BigInt(sum)) === 0n,
      "the ballot does not prove that it follows the contest's rules",
    );
  }
}

/** Returns equations (2) to (5) of protocol-ballotproof.md 5.2, after checking equation (1) and
 * that the challenges are not zero (5.1). */
function proofEquations(maths: Maths, m: Manifest, y: Uint8Array, body: Body): Equation[] {
  const { layout } = body;
  const points = slices(body.ciphertexts);
  const [b, a, c, d, t1, t2] = slices(body.proof.subarray(0, 192)) as Six;
  const numbers = slices(body.proof.subarray(192)).map(number);
  const f = numbers.slice(0, layout.bits.length);
  const [zA, zC, z] = numbers.slice(layout.bits.length) as [bigint, bigint, bigint];
  const sizes = [u32(layout.ciphers), u32(f.length)];
  const ctx = contextOf(maths, m, y, body);
  const first = maths.h64("ballot-1", ctx, ...sizes, ...points, b, a, c, d);
  const rho = maths.h2s("rho", first);
  const x = maths.h2s("ballot-2", first, t1, t2);
  demand(rho !== 0n && x !== 0n, "a proof has a challenge of zero");
  demandRules(layout, f, x);
  const power = Array<bigint>(layout.ciphers);
  for (let i = 0, p = rho; i < layout.ciphers; i++, p = (p * rho) % Q) power[i] = p;
  let value = 0n;
  layout.bits.forEach(({ cipher, weight }, k) => {
    if (cipher >= 0) value += ((power[cipher] as bigint) * BigInt(weight) * (f[k] as bigint)) % Q;
  });
  const factors = power.map((p) => (x * p) % Q);
  const side = (which: 0 | 1): Elements =>
    factors.map((k, i) => [k, points[2 * i + which] as Uint8Array]);
  const each = (k: (f: bigint) => bigint): Equation["bases"] =>
    f.map((fk, i) => [AT_H + 1 + i, k(fk)]);
  const with1 = (p: Uint8Array): Elements => [[1n, p]];
  return [
    { bases: [...each((fk) => -fk), [AT_H, -zA]], elements: [[x, b], ...with1(a)] },
    { bases: [...each((fk) => (fk * (fk - x)) % Q), [AT_H, -zC]], elements: [[x, c], ...with1(d)] },
    { bases: [[AT_G, -z]], elements: [...side(0), ...with1(t1)], halves: { of: body, side: 0 } },
    {
      bases: [
        [AT_Y, -z],
        [AT_G, -value],
      ],
      elements: [...side(1), ...with1(t2)],
      halves: { of: body, side: 1 },
    },
  ];
}

/** The verification equation of a Schnorr signature on the tracker: g^z = R · PK^c. */
function signed(
  maths: Maths,
  m: Manifest,
  y: Uint8Array,
  purpose: string,
  s: Schnorr,
  tracker: Uint8Array,
): Equation {
  demand(!isZero(s.key) && !isZero(s.r),
    "a signature uses the identity element, which is not allowed",
  );
  const c = maths.challenge(s.r, s.key, signedText(purpose, SUITE, m.id, y, tracker));
  return {
    bases: [[AT_G, -number(s.z)]],
    elements: [
      [1n, s.r],
      [c, s.key],
    ],
  };
}

/** A term with coefficient 0, so that batch verification checks that the slip key decodes. */
function slipKey(body: Body): Equation[] {
  if (body.slipKey.length === 0) return [];
  demand(!isZero(body.slipKey), "the slip's key is the identity element, which is not allowed");
  return [{ bases: [], elements: [[0n, body.slipKey]] }];
}

export function ballotEquations(maths: Maths, m: Manifest, y: Uint8Array, b: Ballot): Equation[] {
  return [
    ...slipKey(b),
    signed(maths, m, y, "ballot", b.credential, b.tracker),
    ...(b.old === null ? [] : [signed(maths, m, y, "revote", b.old, b.tracker)]),
    ...proofEquations(maths, m, y, b),
  ];
}

/** The equations of an audited ballot: its proof, and that each ciphertext is (g^r, y^r·g^m) for
 * the revealed r and m (protocol.md 3.1). */
export function auditEquations(maths: Maths, m: Manifest, y: Uint8Array, t: Test): Equation[] {
  const points = slices(t.ciphertexts);
  const opened = slices(t.randomness).flatMap((bytes, i): Equation[] => {
    const r = number(bytes);
    const value = BigInt(t.selection[i] as number);
    return [
      { bases: [[AT_G, -r]], elements: [[1n, points[2 * i] as Uint8Array]] },
      {
        bases: [
          [AT_Y, -r],
          [AT_G, -value],
        ],
        elements: [[1n, points[2 * i + 1] as Uint8Array]],
      },
    ];
  });
  return [...slipKey(t), ...proofEquations(maths, m, y, t), ...opened];
}

export const BALLOT = 10;
export const TEST = 11;

/** The equations of a cast or audited ballot. `tx` includes its type byte. Throws Refused if the
 * transaction is malformed. */
export function equationsOf(maths: Maths, m: Manifest, y: Uint8Array, tx: Uint8Array): Equation[] {
  const payload = tx.subarray(1);
  if (tx[0] === BALLOT) return ballotEquations(maths, m, y, readBallot(maths, m, payload));
  return auditEquations(maths, m, y, readTest(maths, m, payload));
}
