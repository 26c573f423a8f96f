/** Reads the scrutineer's own register of members. */
import { say } from "vote/words.ts";
import { mergeDoubles } from "./doubles.ts";
import type { Decisions, Double, Line } from "./doubles.ts";
import { BadInput, readTable, wordsOf } from "./table.ts";
import type { Row } from "./table.ts";

export interface Person {
  readonly name: string;
  readonly number: string;
  /** In lower case; "" if there is none. */
  readonly address: string;
}

/** A row of the register. The district and the weight are as written. */
export interface Member extends Person {
  /** Identifies the member in the stored answers. */
  readonly id: string;
  readonly line: number;
  readonly district: string;
  readonly weight: string;
}

/** What a column holds; "" if it is not used. */
export type Role = "address" | "name" | "number" | "district" | "weight" | "";

export interface Register {
  readonly members: readonly Member[];
  readonly columns: readonly { readonly role: Role; readonly example: string }[];
  readonly doubles: readonly Double[];
  /** The lines that are not members: titles, headings, totals and repeated rows. */
  readonly skipped: readonly number[];
}

/** Headings in the page's four languages, as wordsOf spells them. The first match decides. */
const HEADINGS: readonly (readonly [Role, RegExp])[] = [
  ["address", /mail|courriel|correo/],
  ["", /phone|tele|mobil|street|post|house|haus/],
  ["weight", /weight|shares|votes|gewicht|anteil|stimmen|peso|votos|cuota|poids|voix|tantieme/],
  ["district", /district|distrito|constituency|wahlkreis|bezirk|circonscription|secteur/],
  ["number", /number|nummer|numero|\b(id|no|nr)\b/],
  ["name", /name|\b(nombre|apellidos?|nom|prenom|member|mitglied|socio|membre)\b/],
];
const ADDRESS = /[^\s<>()[\],;:\x22@]+@[^\s<>()[\],;:\x22@]+\.[\p{L}\p{N}-]+/u;
/** A row of totals, or one without any word. */
const NOBODY = /^((grand |sub ?)?total|totals|sum|summe|gesamt|insgesamt|suma|totaux)?$/;
/** The text before an address, as in "Ann Lee <ann@example.org>" or "Ann Lee, ann@example.org". */
const NAME = /^([^<@]*?)[\s,;]*(?:<|[\s,;][^\s,;<@]*@)/;
const CELL_LENGTH = 500;

export const addressIn = (cell: string): string =>
  ADDRESS.exec(cell.slice(0, CELL_LENGTH))?.[0].replace(/^\x27/, "").toLowerCase() ?? "";

export const describe = ({ name, number, address }: Person): string =>
  [name, number && `[${number}]`, address].filter((part) => part !== "").join(" ");

/** Like `describe`, in the page's language. A namesake's line tells them from the first. */
export function labelOf(p: Person | Member): string {
  const label = describe({ ...p, number: p.number && say("member number %s", p.number) });
  return "id" in p && p.id !== describe(p) ? say("%s (line %u)", label, p.line) : label;
}

const roleOf = (heading: string): Role =>
  HEADINGS.find(([, pattern]) => pattern.test(wordsOf(heading).join(" ")))?.[0] ?? "";

const hasAddress = (row: Row): boolean => row.cells.some((cell) => addressIn(cell) !== "");

/** Among the rows above the first address, the last one with the most known headings. */
function headerOf(rows: readonly Row[]): Row | undefined {
  const score = (row: Row): number => row.cells.filter((cell) => roleOf(cell) !== "").length;
  const above = rows.slice(0, Math.max(rows.findIndex(hasAddress), 1)).reverse();
  const known = above.filter((row) => score(row) > 0 && !hasAddress(row));
  return known.sort((a, b) => score(b) - score(a))[0];
}

/** Addresses that were copied from a mail program share a line, but each is one member. */
function rowsOf(text: string): Row[] {
  const rows = readTable(text);
  const split = (cell: string): string[] => cell.match(/[^@]*@[^\s,;]*[\s,;]*|.+/g) ?? [];
  const single = rows.flatMap(({ line, cells }) =>
    cells.flatMap(split).map((cell) => ({ line, cells: [cell.trim()] })),
  );
  return single.every(hasAddress) ? single : rows;
}

const COLUMNS = 100;

function columnsOf(header: Row | undefined, rows: Row[], chosen: readonly (Role | null)[]) {
  const width = rows.reduce((most, row) => Math.max(most, row.cells.length), 0);
  if (width > COLUMNS)
    throw new BadInput(say("The register has too many columns. Put each member on a new line."));
  const cells = Array.from({ length: width }, (_, i) => rows.map((row) => row.cells[i] ?? ""));
  const addresses = cells.map((column) => column.filter(addressIn).length);
  const addressAt = addresses.indexOf(Math.max(...addresses, 1));
  const nameAt = cells.findIndex((column, i) => i !== addressAt && /\p{L}/u.test(column.join("")));
  const taken = new Set<Role>(["address"]);
  return cells.map((column, i) => {
    const heading = header?.cells[i] ?? "";
    const named = header === undefined && i === nameAt ? "name" : roleOf(heading);
    const guess = i === addressAt ? "address" : taken.has(named) ? "" : named;
    if (guess !== "name") taken.add(guess); // first and last names have a column each
    return { role: chosen[i] ?? guess, example: heading || (column.find(Boolean) ?? "") };
  });
}

const differ = (a: Member, b: Member): boolean =>
  a.weight !== b.weight || a.district !== b.district;

/** `chosen` has the roles that the scrutineer gave to columns. Throws BadInput. */
export function readRegister(
  text: string,
  chosen: readonly (Role | null)[] = [],
  decisions: Decisions = [],
): Register {
  const all = rowsOf(text);
  const header = headerOf(all);
  const rows = all.filter(
    (row) => row.line > (header?.line ?? 0) && row.cells.join() !== header?.cells.join(),
  );
  const columns = columnsOf(header, rows, chosen);
  const addressAt = columns.findIndex(({ role }) => role === "address");
  const people = rows.map(({ line, cells }): Line => {
    // A line that was typed without the columns is read as a name and an address.
    const isTyped = cells.length <= addressAt && hasAddress({ line, cells });
    const roleAt = (i: number): Role | undefined => (isTyped ? "address" : columns[i]?.role);
    const of = (role: Role): string =>
      cells.filter((cell, i) => cell !== "" && roleAt(i) === role).join(" ");
    const name = of("name") || (NAME.exec(of("address").slice(0, CELL_LENGTH))?.[1] ?? "");
    const person = { name, number: of("number"), address: addressIn(of("address")) };
    const [district, weight] = [of("district"), of("weight")];
    return { ...person, id: describe(person), line, district, weight, cells: cells.join("\t") };
  });
  const named = people.filter((m) => !NOBODY.test(wordsOf(m.id).join(" ")));
  const { members, doubles } = mergeDoubles(named, decisions);
  for (const { first, second, isOne, isAnswered } of doubles)
    if (isOne && !isAnswered && first.id === describe(second) && differ(first, second))
      throw new BadInput(
        say(
          "Line %u repeats %s with another district or weight. Keep one line.",
          second.line,
          first.id,
        ),
      );
  const used = new Set(members.map((m) => m.line));
  const skipped = all.map((row) => row.line).filter((n) => !used.has(n));
  return { members, columns, doubles, skipped };
}

/** A weight in units of 10^-decimals, if `point` is its decimal sign; otherwise NaN. */
function scaled(written: string, point: "." | ",", decimals: number): number {
  const thousands = point === "." ? "," : ".";
  const pattern = `^(\\d+|\\d{1,3}(?:[ \x27’${thousands}]\\d{3})+)(?:[${point}](\\d*))?$`;
  const [, whole, fraction = ""] = new RegExp(pattern).exec(written) ?? [];
  if (whole === undefined || /[1-9]/.test(fraction.slice(decimals))) return NaN;
  return Number(whole.replace(/\D/g, "") + fraction.padEnd(decimals, "0").slice(0, decimals));
}

/** The members' weights. "1,000" has two readings, so the column is read with the decimal sign
 * that gives more of the `known` weights. The page shows the total. Throws BadInput. */
export function weightsOf(members: readonly Member[], decimals: number, known: Set<number>) {
  const score = (weights: number[]): number =>
    weights.reduce((sum, w) => sum + (Number.isNaN(w) ? -members.length : Number(known.has(w))), 0);
  const point = members.map((m) => scaled(m.weight, ".", decimals));
  const comma = members.map((m) => scaled(m.weight, ",", decimals));
  const weights = score(comma) > score(point) ? comma : point;
  const bad = members[weights.findIndex(Number.isNaN)];
  if (bad === undefined) return weights;
  const advice = say(
    "Line %u of the register has the weight “%s”, which this election cannot have. Correct it.",
    bad.line,
    bad.weight,
  );
  throw new BadInput(advice);
}
