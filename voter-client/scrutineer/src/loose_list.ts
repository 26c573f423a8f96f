/**
 * Reads lists that are not tables: a mail's recipients, bullet points and records of "key: value".
 * For the organiser, recipients.c and outline.c in tally-server/officer/register do that.
 */
import type { Row } from "./table.ts";

const BULLET = /^\s*(?:[-*+]\s|[•–]|\d+[.)]\s)\s*/;
const LABEL = /^(?:to|cc|bcc|an|kopie|[aà]|cci|para|cco|aan|ccn|do|dw|till) ?:/i;
/** One recipient, which ends with its address. Outlook writes "Lee, Ann <ann@example.org>". */
const RECIPIENT = /(?:"[^"]*"\s*|[^\s@<>]+@[^\s<>,;]+\s*)?[^@<>;]*<[^<>]*>|[^@]*@[^\s,;]*|.+/g;
const KEY = /^\s*([^\s:#@,;]+):(?:\s+(.*))?$/;

const tidy = (cell: string): string => cell.replace(/^[\s,;]+|[\s,;]+$/g, "");

/** Entries such as "- name: Ann Lee", each with further keys on the following lines. */
function records(lines: readonly string[]): Row[] {
  const all: [number, Map<string, string>][] = [];
  for (const [i, line] of lines.entries()) {
    const [, key, value] = KEY.exec(line.replace(BULLET, "").replace(/ # .*/, "")) ?? [];
    if (BULLET.test(line)) all.push([i + 1, new Map<string, string>()]);
    if (key && value) all.at(-1)?.[1].set(key, value.replace(/^["\x27]|["\x27]\s*$/g, ""));
  }
  const keys = [...new Set(all.flatMap(([, values]) => [...values.keys()]))];
  const rows = all.map(([line, values]) => ({ line, cells: keys.map((k) => values.get(k) ?? "") }));
  return [{ line: 0, cells: keys }, ...rows];
}

/** Returns null for a table. `withoutBullets` then has its text. */
export function readLoose(text: string): Row[] | null {
  const lines = text.split("\n");
  const bulleted = lines.filter((line) => BULLET.test(line));
  if (2 * bulleted.filter((line) => KEY.test(line.replace(BULLET, ""))).length > bulleted.length)
    return records(lines);
  const entries = withoutBullets(text)
    .split("\n")
    .map((line) => (line.replace(LABEL, "").match(RECIPIENT) ?? []).map(tidy).filter(Boolean));
  const all = entries.flat();
  const others = all.filter((cell) => !/^[^\t;|]*@/.test(cell));
  const isTitle = (cell: string): boolean => !/[,;\t|@]/.test(cell);
  const areRecipients =
    entries.some((line) => line.filter((cell) => cell.includes("@")).length > 1) &&
    others.every(isTitle) &&
    2 * others.length < all.length;
  if (!areRecipients) return null;
  return entries.flatMap((line, i) => line.map((cell) => ({ line: i + 1, cells: [cell] })));
}

/** In a table, which begins with its headings, "1. Floor" is a cell and has no bullet. */
export function withoutBullets(text: string): string {
  const lines = text.split("\n");
  const filled = lines.filter((line) => line.trim() !== "" && !/^\s*#|^\S+:\s*$/.test(line));
  const first = filled.findIndex((line) => BULLET.test(line));
  const isList =
    2 * filled.filter((line) => BULLET.test(line)).length > filled.length &&
    !filled.slice(0, first).some((line) => /[,;\t]/.test(line));
  return isList ? lines.map((line) => line.replace(BULLET, "")).join("\n") : text;
}
