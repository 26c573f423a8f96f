/** Splits text from a spreadsheet or a CSV file into rows and cells. */
export interface Row {
  /** Counted from 1, as in the spreadsheet. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Input that cannot be used. Its message is for the scrutineer. */
export class BadInput extends Error {}

const ADDRESS = /[^\s<>()[\],;:\x22@]+@[^\s<>()[\],;:\x22@]+\.[\p{L}\p{N}-]+/u;
export const CELL_LENGTH = 500;
const SAMPLE_LINES = 64;

/** The first email address in a cell, in lower case; "" if there is none. */
export const addressIn = (cell: string): string =>
  ADDRESS.exec(cell.slice(0, CELL_LENGTH))?.[0].replace(/^\x27/, "").toLowerCase() ?? "";

/** The text with plain line ends, and without invisible characters. */
export const visible = (text: string): string =>
  text.replace(/\r\n?/g, "\n").replace(/\p{Cf}/gu, "");

/** The separator that gives the most rows of equal length, as in common/table/csv.c. */
function separatorOf(text: string): string {
  const lines = text.replace(/\x22[^\x22]*\x22/g, "x").split("\n").slice(0, SAMPLE_LINES);
  const fit = (s: string): number => {
    const widths = lines.map((line) => line.split(s).length).filter((n) => n > 1);
    return Math.max(0, ...widths.map((n) => widths.filter((m) => m === n).length + n / 1000));
  };
  const [best = ","] = [";", "\t", ",", "|"].sort((a, b) => fit(b) - fit(a));
  return /^\x22?sep=([;\t,|])\x22?\n/i.exec(text)?.[1] ?? best;
}

/** Returns the rows that are not empty. Cells are trimmed. Exports write ="0012" to keep a text. */
export function readTable(pasted: string): Row[] {
  const text = `${visible(pasted)}\n`;
  const s = separatorOf(text);
  const cell = new RegExp(`(?: *=?"([^"]*(?:""[^"]*)*)" *|([^${s}\n]*))([${s}\n])`, "gy");
  const rows: { line: number; cells: string[] }[] = [{ line: 1, cells: [] }];
  for (const [, quoted, plain = "", end] of text.matchAll(cell)) {
    rows.at(-1)?.cells.push((quoted?.replaceAll('""', '"') ?? plain).replace(/\s+/g, " ").trim());
    if (end === "\n") rows.push({ line: rows.length + 1, cells: [] });
  }
  return rows.filter(({ cells }) => cells.some(Boolean) && !/^sep=/i.test(cells[0] ?? ""));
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
