/* wordlist.js: reads the words that spell out fingerprints from the C source, for src/poster.ts. */
import { readFileSync } from "node:fs";

export function wordlist() {
  const path = new URL("../../../common/text/wordlist_english.c", import.meta.url);
  return [...readFileSync(path, "utf8").matchAll(/"([a-z]+)"/g)].map(([, word]) => word).join(" ");
}
