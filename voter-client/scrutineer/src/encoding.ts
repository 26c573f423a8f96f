/** Decodes a file that a spreadsheet program may have saved again, as common/table/encoding.h
 * describes. */
const SINGLE_BYTE = ["windows-1252", "windows-1250", "windows-1251", "macintosh"] as const;
const UTF_16 = ["utf-16le", "utf-16be"] as const;
const MARKS: Record<string, string> = { "255,254": "utf-16le", "254,255": "utf-16be" };
const WORDS_SHOWN = 3;
const SAMPLE_BYTES = 64;

const read = (bytes: Uint8Array, encoding: string): string =>
  new TextDecoder(encoding).decode(bytes);

/** Below 0xa0, Windows has mostly punctuation, but the Macintosh and DOS have accented letters. */
function isAmbiguous(byte: number): boolean {
  const [western, central] = SINGLE_BYTE.map((encoding) => read(Uint8Array.of(byte), encoding));
  return byte >= 0x80 && (byte < 0xa0 || western !== central);
}

const ambiguousBytes = (bytes: Uint8Array): number[] => [...new Set(bytes)].filter(isAmbiguous);

/** Returns null if the scrutineer has to choose the encoding, and has not done so. */
export function decode(bytes: Uint8Array, chosen?: string): string | null {
  const marked = MARKS[bytes.subarray(0, 2).join()];
  if (marked !== undefined) return read(bytes, marked);
  if (bytes.includes(0)) return chosen ? read(bytes, chosen) : null;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    if (chosen) return read(bytes, chosen);
    return ambiguousBytes(bytes).length === 0 ? read(bytes, SINGLE_BYTE[0]) : null;
  }
}

/** The usual encodings, each with a few words of the file as it reads them. */
export function spellings(bytes: Uint8Array): Record<string, string> {
  const places = ambiguousBytes(bytes).map((byte) => bytes.indexOf(byte));
  const wordAt = (at: number, encoding: string): string => {
    const before = read(bytes.subarray(Math.max(0, at - SAMPLE_BYTES), at), encoding);
    const after = read(bytes.subarray(at, at + SAMPLE_BYTES), encoding);
    return [before.split(/[\0- ;,|\x22]/).at(-1), after.split(/[\0- ;,|\x22]/)[0]].join("");
  };
  const words = (encoding: string): string =>
    [...new Set(places.map((at) => wordAt(at, encoding)))].slice(0, WORDS_SHOWN).join(", ");
  return Object.fromEntries(
    bytes.includes(0)
      ? UTF_16.map((encoding) => [encoding, read(bytes.subarray(0, SAMPLE_BYTES), encoding)])
      : SINGLE_BYTE.map((encoding) => [encoding, words(encoding)]),
  );
}
