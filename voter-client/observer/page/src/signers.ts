/** Verifies the signatures of trustees, officials and other parties (protocol.md 5, 7.15). */
import { NOTHING, same } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import { has } from "./ceremony.ts";
import { demand, refuse } from "./fault.ts";
import type { Manifest } from "./manifest.ts";
import { signedText, SUITE } from "./maths.ts";
import type { Maths } from "./maths.ts";
import { wording } from "./say.ts";
import type { Cosigned } from "./tx.ts";

export const Role = { trustee: 1, node: 2, officer: 3, registrar: 4, kiosk: 5 } as const;

export interface Party {
  readonly role: number;
  readonly index: number;
}

export function readParty(r: Reader): Party {
  const party = { role: r.u8(), index: r.u16() };
  demand(party.role >= Role.trustee && party.role <= Role.kiosk,
    "a participant has an unknown role",
  );
  return party;
}

/** The key with which a party signs reports, or null if it has none in the manifest. */
export function keyOf(m: Manifest, { role, index }: Party): Uint8Array | null {
  if (role === Role.trustee) return m.trustees[index - 1]?.signing ?? null;
  if (role === Role.node) return m.trustees[index]?.node ?? null;
  if (index !== 0) return null;
  if (role === Role.officer) return m.officer.signing;
  return role === Role.registrar ? m.registrar.signing : null;
}

export class Signers {
  /** The election public key; empty until the key ceremony has succeeded. */
  y: Uint8Array = NOTHING;

  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
  ) {}

  /** The election public key as it appears in the messages signed during enrolment. From format 3
   * on, those messages omit the key, so this is empty (protocol.md 5.1). */
  get yOfRoll(): Uint8Array {
    return this.m.format >= 3 ? NOTHING : this.y;
  }

  isKey(key: Uint8Array): boolean {
    return this.maths.engine.isKey(key);
  }

  isSigned(
    key: Uint8Array,
    purpose: string,
    body: Uint8Array,
    signature: Uint8Array,
    y: Uint8Array,
    more: readonly Uint8Array[] = [],
  ): boolean {
    const digest = this.maths.engine.sha512(
      signedText(purpose, SUITE, this.m.id, y, body, ...more),
    );
    return this.maths.signed(key, digest, signature);
  }

  demand(
    key: Uint8Array,
    purpose: string,
    body: Uint8Array,
    signature: Uint8Array,
    y = this.y,
    more: readonly Uint8Array[] = [],
  ): void {
    demand(
      this.isSigned(key, purpose, body, signature, y, more),
      wording("a signature is invalid"),
    );
  }

  /** Requires valid signatures by a threshold of trustees, none excluded (protocol.md 5.4). */
  cosigned(
    excluded: number,
    purpose: string,
    body: Uint8Array,
    by: Cosigned,
    y = this.y,
    more: readonly Uint8Array[] = [],
  ): void {
    demand(by.list.length >= this.m.threshold, "too few trustees signed this step");
    by.list.forEach(({ trustee, signature }, i) => {
      const key = this.m.trustees[trustee - 1]?.signing ?? refuse("there is no such trustee");
      demand(trustee > (by.list[i - 1]?.trustee ?? 0), "the trustees' signatures are out of order");
      demand(!has(excluded, trustee), "an excluded trustee signed this step");
      this.demand(key, purpose, body, signature, y, more);
    });
  }

  /** Reads and verifies an OfficialSignature, made by the official or by the deputy. */
  official(
    r: Reader,
    role: "officer" | "registrar",
    purpose: string,
    body: Uint8Array,
    y = this.y,
  ): void {
    const deputy = role === "officer" ? this.m.day.officerDeputy : this.m.day.registrarDeputy;
    const who = r.flag() ? (deputy ?? refuse("there is no deputy")) : this.m[role];
    this.demand(who.signing, purpose, body, r.take(64), y);
  }
}

/** Whether this is one of the manifest's signing or transport keys, which no kiosk may reuse
 * (protocol.md 7.5). */
export const isKeyOfManifest = (m: Manifest, key: Uint8Array): boolean =>
  [
    ...m.trustees.flatMap((t) => [t.signing, t.node, t.checkpoint, t.curve]),
    m.registrar.signing,
    m.officer.signing,
    ...[m.day.officerDeputy, m.day.registrarDeputy].flatMap((d) => (d === null ? [] : [d.signing])),
  ].some((k) => same(k, key));
