/** Unpacks the translations into the form that the voting page's words.ts reads. */
import { textKey } from "./text_key.ts";

interface Packed {
  /** The hashes (textKey) of the English texts, separated by spaces. */
  readonly keys: string;
  /** For each language: its tag, its plural table, and its translations (one line for each hash in
   * `keys`, with tabs between the plural forms). */
  readonly languages: readonly (readonly [string, string, string])[];
}

/** The translations as JSON of type Packed. build.js defines this constant. */
declare const PACKED: string;
const packed = JSON.parse(PACKED) as Packed;

const positions = new Map(packed.keys.split(" ").map((key, i) => [key, i]));

export const CATALOGUES = Object.fromEntries(
  packed.languages.map(([tag, plurals, text]) => {
    const lines = text.split("\n");
    const get = (_: object, english: string): string[] | undefined => {
      const line = lines[positions.get(textKey(english)) ?? -1];
      return line ? line.split("\t") : undefined;
    };
    return [tag, { plurals, texts: new Proxy({}, { get }) }];
  }),
);
