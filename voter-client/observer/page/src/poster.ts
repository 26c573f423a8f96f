/** The six words that stand for an election's fingerprint on a poster (common/text/wordlist.c). */

/**
 * The word list, which build.js substitutes. A digit stands for that many letters of the previous
 * word, and a capital implies 3: "0able2outVe" is "able", "about" and "above".
 */
declare const WORDLIST: string;

const WORDS = 6;
const BITS = 11n;

/** Encodes the first 66 bits of a fingerprint as six words. */
export function posterWords(fingerprint: Uint8Array): string {
  const list: string[] = [];
  for (const [, shared, rest = ""] of WORDLIST.matchAll(/(\d)?(\D[a-z]*)/g))
    list.push((list.at(-1) ?? "").slice(0, Number(shared ?? 3)) + rest.toUpperCase());
  const bits = fingerprint.subarray(0, 9).reduce((all, byte) => (all << 8n) | BigInt(byte), 0n);
  return Array.from({ length: WORDS }, (_, i) => {
    const from = 72n - BITS * BigInt(i + 1);
    return list[Number((bits >> from) & 2047n)] ?? "";
  }).join(" ");
}
