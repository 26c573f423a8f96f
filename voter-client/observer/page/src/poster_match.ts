/** Finds the fingerprint that a poster's six words stand for (common/office/poster_words.c). */
import { Records } from "./archive.ts";
import type { Source } from "./archive.ts";
import { Reader } from "./bytes.ts";
import { Refused, Unknown } from "./fault.ts";
import { HEADER, readHeader, readItems } from "./header.ts";
import { readManifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { posterWords } from "./poster.ts";

/** Each of `words` may be a prefix of the fingerprint's word. */
function spells(words: readonly string[], id: Uint8Array): boolean {
  const own = posterWords(id).toLowerCase().split(" ");
  return own.every((word, i) => word.startsWith(words[i] ?? "?"));
}

async function firstItem(source: Source): Promise<Uint8Array> {
  const none = new Uint8Array(32);
  const block = (await new Records(source).next())?.bytes ?? none;
  const [item = none] = readItems(block.subarray(HEADER), readHeader(new Reader(block)).items);
  return item.subarray(1);
}

/** The bytes of an archive's manifest, or null unless it is valid. Nothing else is verified. */
export async function peekManifest(maths: Maths, source: Source): Promise<Uint8Array | null> {
  try {
    const bytes = await firstItem(source);
    readManifest(maths, bytes);
    return bytes;
  } catch (e) {
    if (e instanceof Refused || e instanceof Unknown) return null;
    throw e;
  }
}

/** The archive's fingerprint or that of its meeting's first vote (hall.md 5.5), whichever the words
 * spell. Otherwise 32 zero bytes, which match no election. */
export async function fingerprintOf(
  maths: Maths,
  source: Source,
  words: readonly string[],
): Promise<Uint8Array> {
  const none = new Uint8Array(32);
  try {
    const bytes = await firstItem(source);
    const id = maths.sha256(bytes);
    if (spells(words, id)) return id;
    const first = readManifest(maths, bytes).hall?.previous?.first;
    return first && spells(words, first) ? first : none;
  } catch (e) {
    if (e instanceof Refused || e instanceof Unknown) return none;
    throw e;
  }
}
