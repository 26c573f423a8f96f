/** Fetches an election's pictures once, before any choice: docs/spec/remote.md 5.3. */
import { sha256 } from "@noble/hashes/sha2.js";
import { hex, Reader } from "verifier/bytes.ts";
import type { Manifest } from "verifier/manifest.ts";
import { accentStyle } from "./accent.ts";
import { PATIENCE_MS } from "./gateways.ts";
import type { Gateways } from "./gateways.ts";
import { holdPicture, lacksLogo, lacksPhotograph } from "./pictures.ts";

const PHOTOGRAPHS_MS = 30_000;
const PHOTOGRAPHS_MAX = 250;

interface Source {
  readonly m: Manifest;
  readonly gateways: Gateways;
}

/** Only a file that the manifest signs reaches the browser's decoder. */
async function holdSigned(bytes: Uint8Array, signed: (Uint8Array | null)[]): Promise<void> {
  const hash = hex(sha256(bytes));
  if (signed.some((other) => other !== null && hex(other) === hash)) await holdPicture(hash, bytes);
}

/** These two return whether nothing is missing any more. */
async function takeBrand(m: Manifest, r: Reader): Promise<boolean> {
  const [hasColour, rgb] = [r.u8() === 1, r.take(3)];
  document.documentElement.style.cssText = accentStyle(hasColour ? rgb : null);
  await holdSigned(r.bytes.subarray(r.at), [m.logo]);
  return !lacksLogo(m);
}

async function takePhotographs(m: Manifest, r: Reader): Promise<boolean> {
  const signed = m.contests.flatMap((c) => c.options.map((o) => o.picture));
  for (let i = 0; i < PHOTOGRAPHS_MAX && r.at < r.bytes.length; i++)
    await holdSigned(r.opaque(4, 0, 32 << 10), signed);
  return !m.contests.some(lacksPhotograph);
}

/** Asks one gateway after another. A late answer is ignored, so no question changes in use. */
async function load({ m, gateways }: Source, path: "brand" | "photographs"): Promise<void> {
  const take = path === "brand" ? takeBrand : takePhotographs;
  const deadline = gateways.host.sleep(PHOTOGRAPHS_MS).then(() => null);
  for (const origin of gateways.origins) {
    try {
      const bytes = await Promise.race([deadline, gateways.ask(origin, path)]);
      if (bytes === null || (await take(m, new Reader(bytes)))) return;
    } catch {
      // The next gateway may have it, and voting works without pictures.
    }
  }
}

/**
 * Wraps a page's `show`, so that screens wait for the pictures of the election that `source` gives.
 * All wait briefly for the brand. Those named in `ballot` wait for everything, behind `loading`.
 */
export function afterPictures<S extends { readonly name: string }>(
  show: (screen: S) => void,
  source: () => Source | null | undefined,
  ballot: readonly S["name"][],
  loading: S,
): (screen: S) => void {
  let [election, latest, isLoaded] = ["", loading, true];
  let brand: Promise<unknown> | null = null;
  const update = (): void => {
    if (brand === null) show(ballot.includes(latest.name) && !isLoaded ? loading : latest);
  };
  const begin = async (from: Source): Promise<void> => {
    const loads = [load(from, "brand")];
    brand = Promise.race([...loads, from.gateways.host.sleep(PATIENCE_MS)]);
    if (from.m.contests.some(lacksPhotograph)) loads.push(load(from, "photographs"));
    isLoaded = false;
    await brand;
    brand = null;
    update();
    await Promise.all(loads);
    if (election !== hex(from.m.id)) return; // another link was opened meanwhile
    isLoaded = true;
    if (ballot.includes(latest.name)) update();
  };
  return (screen) => {
    const from = source();
    latest = screen;
    if (from && from.m.format >= 7 && hex(from.m.id) !== election) {
      election = hex(from.m.id);
      void begin(from);
    }
    update();
  };
}
