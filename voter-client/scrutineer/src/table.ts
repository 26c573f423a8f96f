/** Splits text from a spreadsheet or a CSV file into rows and cells. */
export interface Row {
  /** Counted from 1, as in the spreadsheet. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Input that cannot be used. Its message is for the scrutineer. */
export class BadInput extends Error {}

/** Decodes a file that a spreadsheet program may have saved again. */
export function decode(bytes: Uint8Array): string {
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder("windows-1252").decode(bytes);
  }
}

/** The first of tab and semicolon that at least half of the lines have, or else the comma. */
function separatorOf(text: string): string {
  const lines = text.replace(/\x22[^\x22]*\x22/g, "x").split("\n").filter((line) => line.trim());
  const isUsual = (s: string): boolean =>
    2 * lines.filter((line) => line.includes(s)).length >= lines.length;
  return ["\t", ";"].find(isUsual) ?? ",";
}

/** Returns the rows that are not empty. Cells are trimmed, and lose invisible characters. */
export function readTable(pasted: string): Row[] {
  const text = `${pasted.replace(/\r\n?/g, "\n").replace(/\p{Cf}/gu, "")}\n`;
  const s = separatorOf(text);
  const cell = new RegExp(`(?: *"([^"]*(?:""[^"]*)*)" *|([^${s}\n]*))([${s}\n])`, "gy");
  const rows: { line: number; cells: string[] }[] = [{ line: 1, cells: [] }];
  for (const [, quoted, plain = "", end] of text.matchAll(cell)) {
    rows.at(-1)?.cells.push((quoted?.replaceAll('""', '"') ?? plain).replace(/\s+/g, " ").trim());
    if (end === "\n") rows.push({ line: rows.length + 1, cells: [] });
  }
  return rows.filter((row) => row.cells.some((text) => text !== ""));
}

/** The words of a text, without case, accents or punctuation. */
export const wordsOf = (text: string): string[] =>
  text.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

export function groupBy<T>(items: Iterable<T>, keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}
