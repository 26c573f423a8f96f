/** Validates human-readable texts (formats-files.md 1.5). The set of allowed characters comes from
 * a fixed table, so it does not depend on the browser's Unicode version. */
import { text as encode } from "./bytes.ts";
import { CHARACTERS } from "./characters.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";

/** Ranges of allowed code points: even indices hold starts, odd indices exclusive ends. */
const EDGES = CHARACTERS.trim()
  .split(/\s+/)
  .reduce<number[]>((edges, run) => {
    edges.push((edges.at(-1) ?? 0) + parseInt(run, 36));
    return edges;
  }, []);

/** Invisible characters and bidirectional controls, which are not allowed. */
const HIDDEN: readonly (readonly [number, number])[] = [
  [0xad, 0xad],
  [0x34f, 0x34f],
  [0x115f, 0x1160],
  [0x17b4, 0x17b5],
  [0x200b, 0x200b],
  [0x2028, 0x202e],
  [0x2060, 0x206f],
  [0x3164, 0x3164],
  [0xfeff, 0xfeff],
  [0xffa0, 0xffa0],
  [0xfff0, 0xfffb],
  [0x1bca0, 0x1bca3],
  [0x1d173, 0x1d17a],
  [0xe0000, 0xe0fff],
];

function isCharacter(code: number): boolean {
  let low = 0;
  let high = EDGES.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((EDGES[middle] as number) <= code) low = middle + 1;
    else high = middle;
  }
  return low % 2 === 1 && !HIDDEN.some(([first, last]) => first <= code && code <= last);
}

/** Throws Refused unless `s` is a valid text of at least `least` bytes (formats-files.md 1.5). */
export function demandText(s: string, least = 1): void {
  const len = encode(s).length;
  demand(len >= least && len <= limits.TEXT_BYTES, "a text is empty, or longer than 512 bytes");
  demandCharacters(s);
}

/** The same for a long text, which may have line feeds (formats-files.md 1.7). */
export function demandLongText(s: string): void {
  demand(s !== "" && encode(s).length <= limits.LONG_TEXT_BYTES, "a text is empty, or too long");
  s.split("\n").forEach(demandCharacters);
}

function demandCharacters(s: string): void {
  for (const c of s) {
    demand(isCharacter(c.codePointAt(0) as number),
      "a text contains a character that is not allowed",
    );
  }
  demand(s.normalize("NFC") === s, "a text is not in Unicode normal form C");
}

export function readText(bytes: Uint8Array, least = 1): string {
  let s = "";
  try {
    s = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    demand(false, "a text is not valid UTF-8");
  }
  demandText(s, least);
  return s;
}
