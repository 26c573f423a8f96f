/* wordlist.js: reads the words that spell out fingerprints from the C source, for src/poster.ts. */
import { readFileSync } from "node:fs";

export function wordlist() {
  const path = new URL("../../../common/text/wordlist_english.c", import.meta.url);
  const words = [...readFileSync(path, "utf8").matchAll(/"([a-z]+)"/g)].map(([, word]) => word);
  const shorten = (word, i) => {
    const shared = [...word].findIndex((letter, k) => letter !== words[i - 1]?.[k]);
    return shared === 3 ? word[3].toUpperCase() + word.slice(4) : shared + word.slice(shared);
  };
  return words.map(shorten).join("");
}
