/** Parses and verifies the public-key files ("cards") of officials and trustees
 * (formats-files.md 4), including the nodes' addresses (formats-wire.md 1). */
import { hex, isZero, NOTHING } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import { canonical } from "./json.ts";
import type { Json } from "./json.ts";
import { signedText, SUITE } from "./maths.ts";
import type { Maths } from "./maths.ts";
import { Fields } from "./members.ts";

export interface Official {
  readonly name: string;
  readonly signing: Uint8Array;
}

export interface Trustee extends Official {
  readonly encryption: Uint8Array;
  readonly node: Uint8Array;
  readonly checkpoint: Uint8Array;
  readonly curve: Uint8Array; // the node's ZeroMQ CURVE key
  readonly more: readonly Uint8Array[]; // the two CometBFT keys, if any
  readonly host: string;
  readonly port: number;
}

const isIpv4 = (s: string): boolean =>
  /^\d+(\.\d+){3}$/.test(s) &&
  s.split(".").every((n) => /^(0|[1-9]\d{0,2})$/.test(n) && Number(n) < 256);

function isIpv6(s: string): boolean {
  const last = s.slice(s.lastIndexOf(":") + 1);
  if (last.includes(".")) {
    return isIpv4(last) && isIpv6(`${s.slice(0, s.length - last.length)}0:0`);
  }
  const halves = s.split("::");
  const groups = halves.flatMap((half) => (half === "" ? [] : half.split(":")));
  return (
    halves.length <= 2 &&
    groups.every((g) => /^[0-9a-fA-F]{1,4}$/.test(g)) &&
    (halves.length === 2 ? groups.length <= 7 : groups.length === 8)
  );
}

function isHost(s: string): boolean {
  if (s.length > 249) return false;
  if (s.startsWith("[")) return s.endsWith("]") && isIpv6(s.slice(1, -1));
  if (/^[\d.]*$/.test(s)) return isIpv4(s);
  return s.split(".").every((l) => /^[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?$/.test(l));
}

function address(value: string): { host: string; port: number } {
  const at = value.lastIndexOf(":");
  const [host, digits] = [value.slice(0, at), value.slice(at + 1)];
  const port = /^[1-9]\d{3,4}$/.test(digits) ? Number(digits) : 0;
  demand(at >= 0 && isHost(host) && port >= 1024 && port <= 65508, "a node's address is invalid");
  return { host, port };
}

/** Checks the fields that every card has, and its self-signature over all other fields. */
function signedCard(
  maths: Maths,
  value: Json,
  where: string,
  role: string,
  suite: Uint8Array,
): Fields {
  const f = Fields.of(value, where);
  demand(canonical(value).length <= 8192, `${where} is too long`);
  f.word("format", "kalpis/v1/card");
  f.word("role", role);
  f.text("name");
  const key = f.hex("signing_key", 32);
  const rest = canonical(new Map([...f.members].filter(([k]) => k !== "signature")));
  const signed = maths.engine.sha512(signedText("card", suite, NOTHING, NOTHING, rest));
  demand(maths.engine.isKey(key), `${where}.signing_key is no key`);
  demand(maths.signed(key, signed, f.hex("signature", 64)), `${where} is not signed by its key`);
  return f;
}

export function readOfficial(maths: Maths, value: Json, where: string, role: string): Official {
  const f = signedCard(maths, value, where, role, NOTHING);
  f.end();
  return { name: f.text("name"), signing: f.hex("signing_key", 32) };
}

export function readTrustee(maths: Maths, value: Json, where: string): Trustee {
  const f = signedCard(maths, value, where, "trustee", SUITE);
  const signing = f.hex("signing_key", 32);
  const [node, checkpoint] = [f.hex("node_key", 32), f.hex("checkpoint_key", 32)];
  const curve = f.hex("curve_key", 32);
  const encryption = f.hex("encryption_key", 32);
  const both = f.has("cometbft_keys") ? f.hex("cometbft_keys", 64) : NOTHING;
  const more = both.length > 0 ? [both.slice(0, 32), both.slice(32)] : [];
  const rawAddress = f.get("address");
  f.word("suite", "ristretto255");
  demand(
    [node, checkpoint, ...more].every((key) => maths.engine.isKey(key)),
    `${where} has a key that is none`,
  );
  demand(!isZero(curve), `${where}.curve_key is zero`);
  demand(maths.isPublic(encryption), `${where}.encryption_key is no key`);
  const context = maths.h64("card-key", SUITE, signing);
  demand(
    maths.knows("card", context, encryption, f.hex("encryption_proof", 64)),
    `${where} does not prove its encryption key`,
  );
  const place =
    typeof rawAddress === "string" ? address(rawAddress) : refuse(`${where}.address is no text`);
  f.end();
  return { name: f.text("name"), signing, encryption, node, checkpoint, curve, more, ...place };
}

/** Checks that no key or trustee name occurs twice, and that nodes on the same host use disjoint
 * port ranges (formats-files.md 3.4). */
export function demandApart(trustees: readonly Trustee[], officials: readonly Official[]): void {
  const keys = [
    ...trustees.flatMap((t) => [t.signing, t.encryption, t.node, t.checkpoint, t.curve, ...t.more]),
    ...officials.map((o) => o.signing),
  ].map(hex);
  demand(new Set(keys).size === keys.length, "the same key appears twice on the officials' cards");
  demand(
    new Set(trustees.map((t) => t.name)).size === trustees.length,
    "two trustees have the same name",
  );
  trustees.forEach((a, i) => {
    for (const b of trustees.slice(0, i)) {
      demand(a.host !== b.host || Math.abs(a.port - b.port) >= 28, "two nodes use the same ports");
    }
  });
}
