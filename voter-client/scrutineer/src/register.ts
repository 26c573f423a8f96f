/** Reads the scrutineer's own register of members. tests/scrutineer/test_readers_agree compares it
 * with the organiser's reader. */
import { say } from "vote/words.ts";
import { headerOf, rolesOf } from "./columns.ts";
import type { Role } from "./columns.ts";
import { mergeDoubles } from "./doubles.ts";
import type { Decisions, Double, Line } from "./doubles.ts";
import { emailOf, isTotal } from "./headings.ts";
import { readLoose, withoutBullets } from "./loose_list.ts";
import { addressIn, BadInput, CELL_LENGTH, readTable, visible, wordsOf } from "./table.ts";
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

export type { Role };

export interface Register {
  readonly members: readonly Member[];
  readonly columns: readonly { readonly role: Role; readonly example: string }[];
  readonly doubles: readonly Double[];
  /** The lines that are not members: titles, headings, totals and repeated rows. */
  readonly skipped: readonly number[];
}

/** The text before an address, as in "Ann Lee <ann@example.org>" or "Ann Lee, ann@example.org". */
const BEFORE = /^([^<@]*?)[\s,;]*(?:<|[\s,;][^\s,;<@]*@)/;
/** The text after it, as in "ann@example.org Ann Lee". */
const AFTER = /^\S+@\S+ ([^<@]*)$/;
const COLUMNS = 256;

export const describe = ({ name, number, address }: Person): string =>
  [name, number && `[${number}]`, address].filter((part) => part !== "").join(" ");

/** Like `describe`, in the page's language. A namesake's line tells them from the first. */
export function labelOf(p: Person | Member): string {
  const label = describe({ ...p, number: p.number && say("member number %s", p.number) });
  return "id" in p && / #\d+$/.test(p.id) ? say("%s (line %u)", label, p.line) : label;
}

const hasAddress = (cells: readonly string[]): boolean => cells.some(addressIn);

/** Spreadsheets turn 12 into "12.0", unless it was typed after an apostrophe. */
const asTyped = (number: string): string => number.replace(/^\x27(\d)|^(\d+)\.0$/, "$1$2");

function nameBeside(address: string): string {
  const cell = address.slice(0, CELL_LENGTH);
  const [, name = ""] = BEFORE.exec(cell) ?? AFTER.exec(cell) ?? [];
  return name.replace(/^[\s\x22\x27(:-]+|[\s\x22\x27):-]+$/g, "");
}

/** Without headings, a line of several full names is as many members. */
function splitNames(rows: Row[]): Row[] {
  const cells = rows.flatMap((row) => row.cells.filter(Boolean));
  const names = cells.filter((cell) => /^[^\d@ ]+( [^\d@ ]+){0,4}$/.test(cell));
  const full = names.filter((name) => name.includes(" "));
  const isList =
    !hasAddress(cells) && names.length >= 0.7 * cells.length && 2 * full.length > names.length;
  return isList
    ? rows.flatMap(({ line, cells }) => cells.filter(Boolean).map((c) => ({ line, cells: [c] })))
    : rows;
}

function columnsOf(headings: readonly string[], rows: Row[], chosen: readonly (Role | null)[]) {
  const width = rows.reduce((most, row) => Math.max(most, row.cells.length), 0);
  if (width > COLUMNS)
    throw new BadInput(say("The register has too many columns. Put each member on a new line."));
  const cells = Array.from({ length: width }, (_, i) => rows.map((row) => row.cells[i] ?? ""));
  const guesses = rolesOf(headings, cells);
  // A list of bare names has no heading to go by.
  const isBare = headings.length === 0 && !guesses.includes("address");
  const isName = (i: number): boolean => isBare && !/\d/.test(cells[i]?.join("") ?? "");
  return guesses.map((guess, i) => ({
    role: chosen[i] ?? (isName(i) || (isBare && width === 1) ? "name" : guess),
    example: headings[i] || (cells[i]?.find(Boolean) ?? ""),
  }));
}

/** A row of totals has no address, and nothing but numbers and a district beside its label. */
function isRemark(cells: readonly string[], { number, address, district }: Line): boolean {
  const [first = "", ...rest] = cells.filter(Boolean);
  if (/^#/.test(first) && cells.length === 1 && !/^# ?\S*\d\S*$/.test(first)) return true;
  if (first.startsWith("```") && cells.length === 1) return true;
  if (address !== "") return false;
  const isCounted = /\d/.test(cells.join("")) || !first.includes(" ");
  const isAlone = rest.every((cell) => /\d/.test(cell) || cell === district);
  return isTotal(number) || (isTotal(first) && number === "" && isCounted && isAlone);
}

function lineOf({ line, cells }: Row, roles: readonly Role[], spare: readonly number[]): Line {
  // A line that was typed without the columns is read as a name and an address.
  const isTyped = cells.length <= roles.indexOf("address") && hasAddress(cells);
  const parts = (role: Role): string[] =>
    cells.filter((cell, i) => cell !== "" && (isTyped ? "address" : roles[i]) === role);
  const of = (role: Role): string => parts(role).join(" ");
  const other = /^([-–—]*|n\/a)$/i.test(of("address")) ? spare.map((i) => cells[i]).join(" ") : "";
  const person = {
    name: of("name") || nameBeside(of("address")),
    number: parts("number").map(asTyped).join(" "),
    address: addressIn(of("address")) || addressIn(other),
  };
  const [district, weight] = [of("district"), of("weight")];
  return { ...person, id: describe(person), line, district, weight, cells: cells.join("\t") };
}

/** Where each district counts from 1, it is part of the number. */
function withDistricts(people: Line[]): Line[] {
  const firsts = people.filter((m) => /^0*1$/.test(m.number));
  const both = people.map((m) => ({ ...m, number: m.number && `${m.district} ${m.number}` }));
  const numbers = both.map((m) => m.number).filter(Boolean);
  const restarts = firsts.length > 1 && new Set(numbers).size === numbers.length;
  return restarts ? both.map((m) => ({ ...m, id: describe(m) })) : people;
}

const differ = (a: Member, b: Member): boolean =>
  a.weight !== b.weight || a.district !== b.district;

/** `chosen` has the roles that the scrutineer gave to columns. Throws BadInput. */
export function readRegister(
  text: string,
  chosen: readonly (Role | null)[] = [],
  decisions: Decisions = [],
): Register {
  const all = readLoose(visible(text)) ?? readTable(withoutBullets(visible(text)));
  const header = headerOf(all);
  const headings = header[0]?.cells ?? [];
  const isBelow = ({ line, cells }: Row): boolean =>
    header.every((h) => line > h.line && cells.join() !== h.cells.join());
  const rows = header.length > 0 ? all.filter(isBelow) : splitNames(all);
  const columns = columnsOf(headings, rows, chosen);
  const roles = columns.map(({ role }) => role);
  // A member's second address is used if the first is missing.
  const spare = [...headings.keys()].filter((i) => /plain|own/.test(emailOf(headings[i] ?? "")));
  const people = rows.flatMap((row) => {
    const person = lineOf(row, roles, roles.includes("address") ? spare : []);
    return wordsOf(person.id).length === 0 || isRemark(row.cells, person) ? [] : [person];
  });
  const named = withDistricts(people);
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
  const skipped = all.map((row) => row.line).filter((n) => n > 0 && !used.has(n));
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
