/**
 * Finds a register's row of headings, and chooses its columns from the headings and the cells, as
 * columns.c, name_columns.c and emails.c in tally-server/officer/register do for the organiser.
 */
import { emailOf, HINT, isBareNumber, isContinuation, isLogin, isShortName } from "./headings.ts";
import { isBracketed, isStatus, isYesOrNo, namePartOf } from "./headings.ts";
import { OWN, readHeading, WORD } from "./headings.ts";
import type { Heading } from "./headings.ts";
import { addressIn, wordsOf } from "./table.ts";
import type { Row } from "./table.ts";

/** What a column holds; "" if it is not used. */
export type Role = "address" | "name" | "number" | "district" | "weight" | "";

interface Column extends Heading {
  readonly at: number;
  readonly heading: string;
  readonly cells: readonly string[];
  readonly filled: readonly string[];
}

/** The headings must be among the first rows. */
const HEADING_ROWS = 40;

const share = (cells: readonly string[], test: (cell: string) => unknown): number =>
  cells.length === 0 ? 0 : cells.filter(test).length / cells.length;
const hasDigit = (cell: string): boolean => /\d/.test(cell);
const isNumeric = (cell: string): boolean => /^[\d.,\x27 ]+$/.test(cell);
const isVaried = ({ filled }: Column): boolean =>
  filled.length < 2 || 2 * new Set(filled).size > filled.length;

/** How many kinds of column a row names; 0 if it is no row of headings. */
function score(rows: readonly Row[], index: number): number {
  const [cells = [], above, below] = [0, -1, 1].map((step) => rows[index + step]?.cells);
  const possible = cells.map((cell, i) => {
    const { kind, rank } = readHeading(cell);
    if (["DISTRICT", "STYLE", "NUMBER", "NAME"].includes(kind)) return kind;
    if (kind === "WEIGHT" && rank > HINT) return kind;
    const email = emailOf(cell);
    const isAbove = email !== "" && email !== "foreign" && below?.[i]?.includes("@");
    return email === "plain" || isAbove ? "EMAIL" : "";
  });
  // A word that another member's row has in the same column, such as "Member", is a value.
  const isOther = (row: Row): boolean =>
    row.cells.some((cell, i) => cell !== "" && cell !== cells[i] && (i === 0 || !hasDigit(cell)));
  const isValue = (i: number): boolean =>
    rows.some((row) => row.cells[i] === cells[i] && isOther(row));
  // The surname "Last" and the remark "(member)" are headings only with other evidence.
  const isAmbiguous = (cell = ""): boolean =>
    isShortName(cell) || isBracketed(cell) || /^\d.*\d$/.test(cell);
  const [filled, before] = [cells.filter(Boolean), above?.filter(Boolean).length ?? 0];
  const parts = cells.map(namePartOf);
  const isPlain = (kind: string, i: number): boolean =>
    ["NAME", "NUMBER", "EMAIL"].includes(kind) && !isAmbiguous(cells[i]) && !isValue(i);
  const isSupported =
    (before <= 1 || 2 * before <= cells.length) &&
    !cells.some((cell) => /^\d+$/.test(cell)) &&
    (possible.some(isPlain) ||
      (parts.includes("GIVEN_NAME") && parts.includes("FAMILY_NAME")) ||
      filled.filter((cell) => cell.startsWith("[")).length > 1 ||
      (filled.every(isBracketed) && (index === 0 || filled.length > 1)));
  const isIdOfRecord = (i: number): boolean =>
    i > 0 &&
    /^id$/i.test(cells[i] ?? "") &&
    (before >= filled.length || cells.slice(0, i).some((cell) => /^\d/.test(cell)));
  const kinds = possible.map((kind, i) =>
    (isAmbiguous(cells[i]) && !isSupported) || isIdOfRecord(i) ? "" : kind,
  );
  const found = new Set(kinds.filter(Boolean));
  const mayBePerson =
    above !== undefined &&
    found.size === 1 &&
    !["NAME", "NUMBER", "EMAIL"].some((kind) => kinds.includes(kind as "NAME")) &&
    (filled.length === 1 || above.length >= cells.length);
  const isReal = !cells.some(addressIn) && kinds.some((kind, i) => kind !== "" && !isValue(i));
  return isReal && !mayBePerson ? found.size : 0;
}

/** The row of headings, followed by any rows that continue it. */
export function headerOf(rows: readonly Row[]): Row[] {
  const scores = rows.slice(0, HEADING_ROWS).map((_, i) => score(rows, i));
  const first = scores.indexOf(Math.max(...scores, 1));
  const last = rows.findIndex((row, i) => i > first && !isContinuation(row.cells));
  return first < 0 ? [] : rows.slice(first, last < 0 ? undefined : last);
}

function addressColumn(all: readonly Column[]): Column | undefined {
  const count = (c: Column): number => c.filled.filter(addressIn).length;
  const usable = all.filter((c) => count(c) > 0 && emailOf(c.heading) !== "foreign");
  const named = usable.filter((c) => emailOf(c.heading) !== "" || 2 * count(c) >= c.filled.length);
  const plain = named.find((c) => emailOf(c.heading) === "plain");
  return plain ?? named.sort((a, b) => count(b) - count(a))[0];
}

/** Whether most names of `whole` contain the cell of `part`. */
const includes = (whole: Column, part: Column): boolean =>
  whole.cells.filter(
    (name, i) => name && wordsOf(part.cells[i] ?? "").every((w) => wordsOf(name).includes(w)),
  ).length >
  whole.filled.length / 2;

function nameColumns(all: readonly Column[]): Column[] {
  const partOf = (c: Column) => namePartOf(c.heading);
  let named = all.filter(
    (c) => partOf(c) && !(isShortName(c.heading) && share(c.filled, hasDigit) > 0.5),
  );
  for (const whole of named.length > 1 ? [...named].reverse() : []) {
    if (partOf(whole) !== "NAME" || !named.includes(whole)) continue;
    const part = named.find((c) => c !== whole && includes(whole, c));
    const more = part ? part.filled.length - whole.filled.length : -1;
    if (whole.cells.every(isYesOrNo) || more > 0 || (part && more === 0 && includes(part, whole)))
      named = named.filter((c) => c !== whole);
    else if (part) named = [whole];
  }
  const given = named.filter((c) => partOf(c) === "GIVEN_NAME");
  const [, ...repeats] = given.sort((a, b) => b.filled.length - a.filled.length);
  return named.filter((c) => !repeats.includes(c));
}

/** Without a known heading, the first column that looks like names. */
const unnamedColumn = (all: readonly Column[]): Column | undefined =>
  all.find(
    (c) =>
      c.kind === "" &&
      !isStatus(c.heading) &&
      !c.filled.some((cell) => addressIn(cell) || hasDigit(cell)) &&
      4 * c.filled.length >= 3 * c.cells.length &&
      isVaried(c),
  );

function numberColumn(all: readonly Column[]): Column | undefined {
  const isHouse = (c: Column): boolean =>
    all[c.at - 1]?.kind === "STREET" &&
    isBareNumber(c.heading) &&
    c.filled.every((cell) => /^[1-9]/.test(cell)) &&
    c.cells.some((cell, i) => parseInt(cell, 10) !== i + 1);
  const weight = (c: Column): number =>
    2 * (OWN - c.rank) + Number(isLogin(c.heading) && share(c.filled, isNumeric) < 0.5);
  const fits = (c: Column): boolean =>
    2 * c.filled.length >= c.cells.length &&
    isVaried(c) &&
    (c.rank > HINT || share(c.filled, hasDigit) >= 0.5);
  const named = all.filter((c) => c.kind === "NUMBER" && c.filled.length > 0 && !isHouse(c));
  return named.sort((a, b) => weight(a) - weight(b)).find(fits) ?? named[0];
}

function weightColumn(all: readonly Column[]): Column | undefined {
  const named = all.filter((c) => c.kind === "WEIGHT").sort((a, b) => b.rank - a.rank);
  return named.find((c) => share(c.filled, isNumeric) >= 0.5) ?? named.find((c) => c.rank === WORD);
}

/** The role of each column. Several can share the name, or a number with a prefix or suffix. */
export function rolesOf(headings: readonly string[], columns: readonly string[][]): Role[] {
  const all = columns.map((cells, at): Column => {
    const heading = headings[at] ?? "";
    return { ...readHeading(heading), at, heading, cells, filled: cells.filter(Boolean) };
  });
  // A list for Belenios has an address, a login and a weight in each line.
  const isBelenios =
    headings.length === 0 &&
    columns.every((cells, i) =>
      cells.every((c) => ([/^\S+@\S+$/, all[2] ? /^/ : /^\S*$/, /\d|^$/][i] ?? /^$/).test(c)),
    );
  if (isBelenios) return all.map(({ at }) => (["address", "number", "weight"] as const)[at] ?? "");
  const [names, number] = [nameColumns(all), numberColumn(all)];
  const hasRepeats = number && new Set(number.filled).size < number.filled.length;
  const chosen: [Role, (Column | undefined)[]][] = [
    ["address", [addressColumn(all)]],
    ["name", names.length > 0 ? names : [unnamedColumn(all)]],
    ["number", [number, ...all.filter((c) => hasRepeats && c.kind === "PART")]],
    ["weight", [weightColumn(all)]],
    ["district", [all.find((c) => c.kind === "DISTRICT")]],
  ];
  return all.map((c) => chosen.find(([, those]) => those.includes(c))?.[0] ?? "");
}
