/** The six words that stand for an election's fingerprint on a poster (common/text/wordlist.c). */
import { Records } from "./archive.ts";
import type { Source } from "./archive.ts";
import { Reader } from "./bytes.ts";
import { Refused } from "./fault.ts";
import { HEADER, readHeader, readItems } from "./header.ts";
import type { Maths } from "./maths.ts";

/** The word list, separated by spaces. build.js substitutes it at build time. */
declare const WORDLIST: string;

const WORDS = 6;
const BITS = 11n;

/** Encodes the first 66 bits of a fingerprint as six words. */
export function posterWords(fingerprint: Uint8Array): string {
  const list = WORDLIST.toUpperCase().split(" ");
  const bits = fingerprint.subarray(0, 9).reduce((all, byte) => (all << 8n) | BigInt(byte), 0n);
  return Array.from({ length: WORDS }, (_, i) => {
    const from = 72n - BITS * BigInt(i + 1);
    return list[Number((bits >> from) & 2047n)] ?? "";
  }).join(" ");
}

/** The archive's fingerprint, if each of `words` is a prefix of the corresponding one of the
 * fingerprint's six words. Otherwise 32 zero bytes, which match no election. */
export async function fingerprintOf(
  maths: Maths,
  source: Source,
  words: readonly string[],
): Promise<Uint8Array> {
  const none = new Uint8Array(32);
  try {
    const block = (await new Records(source).next())?.bytes ?? none;
    const [first = none] = readItems(block.subarray(HEADER), readHeader(new Reader(block)).items);
    const id = maths.sha256(first.subarray(1));
    const own = posterWords(id).toLowerCase().split(" ");
    return own.every((word, i) => word.startsWith(words[i] ?? "?")) ? id : none;
  } catch (e) {
    if (e instanceof Refused) return none;
    throw e;
  }
}
