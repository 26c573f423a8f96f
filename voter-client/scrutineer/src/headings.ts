/**
 * What a column's heading says, by the organiser's own table (common/table/headings.h). The rules
 * are those of tally-server/officer/register/heading.c.
 */
import { wordsOf } from "./table.ts";

/** Each list of that table, by its name without the prefix. */
declare const HEADINGS: Readonly<Record<string, string>>;

const KNOWN = ["DISTRICT", "STYLE", "WEIGHT", "LEFT", "ENTITLED", "STREET", "OTHER"] as const;
const NAMES = ["GIVEN_NAME", "MIDDLE_NAME", "FAMILY_NAME", "NAME"] as const;
export type NamePart = (typeof NAMES)[number];
/** How strongly a heading indicates its kind: "Note", "No." and "Member no." for a number. */
export const [HINT, WORD, OWN] = [1, 2, 3];

export interface Heading {
  readonly kind: (typeof KNOWN)[number] | "NAME" | "PART" | "NUMBER" | "";
  readonly rank: number;
}

const isIn = (list: string, folded: string): boolean =>
  folded !== "" && (HEADINGS[list] ?? "").includes(`|${folded}|`);
const entries = (list: string): string[] => (HEADINGS[list] ?? "").split("|").filter(Boolean);
const hasStem = (list: string, folded: string): boolean =>
  entries(`STEM_${list}`).some((stem) => folded.includes(stem));

const foldAll = (text: string): string =>
  wordsOf(text.replaceAll("ß", "ss").replaceAll("°", "o")).join(" ");

const foldOutside = (text: string): string => foldAll(text.replace(/[([][^)\]]*[)\]]?/g, " "));

/** Brackets hold a remark, unless they hold the whole heading, or make it that of a number. */
function fold(text: string): string {
  const [outside, all] = [foldOutside(text), foldAll(text)];
  const isNumber = isIn("NAME", outside) && isIn("NUMBER_WORD", all.slice(outside.length + 1));
  return outside === "" || isNumber ? all : outside;
}

const spelled = (text: string): string =>
  fold(text.replace(/#$|^n\.$/i, "no")).replace(/^n o\b/, "no");
const hasWord = (list: string, text: string): boolean =>
  foldAll(text).split(" ").some((word) => isIn(list, word));

const withoutMember = (text: string): string =>
  foldAll(text).split(" ").filter((w) => !isIn("MEMBER", w) && !isIn("LINK", w)).join(" ");

export function namePartOf(text: string): NamePart | undefined {
  const find = (folded: string) => NAMES.find((part) => isIn(part, folded));
  if (hasWord("PAYER", text) || text.includes("#")) return undefined;
  return find(fold(text)) ?? (hasWord("MEMBER", text) ? find(withoutMember(text)) : undefined);
}

function rankOfNumber(folded: string): number {
  const isNumberWord = (word: string) => isIn("NUMBER_WORD", word) || /.(nummer|nr)$/.test(word);
  const isOwn = hasStem("OWN_NUMBER", folded);
  if (isIn("NUMBER_HINT", folded)) return HINT;
  if (hasStem("OTHER_NUMBER", folded)) return 0;
  if (isOwn && folded.includes("cod")) return OWN;
  if (folded.split(" ").some(isNumberWord)) return isOwn ? OWN : WORD;
  return isIn("NUMBER", folded) ? WORD : 0;
}

export function readHeading(text: string): Heading {
  const folded = spelled(text);
  const kind = KNOWN.find((list) => isIn(list, folded)) ?? (namePartOf(text) && "NAME");
  if (kind) return { kind, rank: WORD };
  if (/prefix|suffix/.test(folded)) return { kind: "PART", rank: WORD };
  const rank = rankOfNumber(folded);
  if (rank === WORD && hasStem("GROUP", folded)) return { kind: "NUMBER", rank: HINT };
  if (rank > 0) return { kind: "NUMBER", rank };
  return { kind: hasStem("WEIGHT", folded) ? "WEIGHT" : "", rank: HINT };
}

/** Whose addresses a column has: "Email" is plain, "Work email" own, and "Coach's email" some. */
export function emailOf(text: string): "plain" | "own" | "some" | "foreign" | "" {
  const folded = fold(text);
  const words = folded === "e post" ? ["epost"] : folded.split(" ");
  const rest = words.filter((word) => !isIn("EMAIL", word) && !isIn("EMAIL_FILLER", word));
  if (hasStem("FOREIGN_EMAIL", foldAll(text)) || hasWord("PAYER", text)) return "foreign";
  if (!words.some((word) => isIn("EMAIL", word)) || text.includes("@")) return "";
  if (rest.length === 0 && folded === foldAll(text)) return "plain";
  return rest.every((word) => isIn("EMAIL_KIND", word)) ? "own" : "some";
}

export const isShortName = (text: string): boolean =>
  isIn("SHORT_NAME", fold(text)) ||
  (hasWord("MEMBER", text) && isIn("SHORT_NAME", withoutMember(text)));
export const isBracketed = (text: string): boolean => /[([]/.test(text) && foldOutside(text) === "";
export const isBareNumber = (text: string): boolean => isIn("BARE_NUMBER", spelled(text));
export const isLogin = (text: string): boolean => hasStem("LOGIN", spelled(text));
export const isStatus = (text: string): boolean => hasStem("STATUS", fold(text));
export const isYesOrNo = (cell: string): boolean =>
  /^[-0./:, ]*$/.test(cell) || isIn("YES", foldAll(cell)) || isIn("NO", foldAll(cell));

/** Whether the cell begins with a word such as "Total", and not with "suma.garcia". */
export const isTotal = (cell: string): boolean =>
  !/^\p{L}+[.@_+/-]?\w*[\d@]|^\p{L}+[._+/]\p{L}/u.test(cell) &&
  entries("TOTAL").some((word) => `${fold(cell)} `.startsWith(`${word} `));

/** Whether a row below the headings continues them, with cells such as "(surname)". */
export function isContinuation(cells: readonly string[]): boolean {
  const isWrapped = (cell: string): boolean => /^[([].+[)\]]$/.test(cell);
  const isKnown = (cell: string): boolean =>
    cell.split(/[,;/]/).every((part) => {
      const { kind, rank } = readHeading(part);
      return kind !== "" && (kind !== "WEIGHT" || rank > HINT);
    });
  const isSure = (cell: string): boolean =>
    isWrapped(cell) ? isKnown(cell) : cell.split(/[,;/]/).every((part) => isIn("SURE", fold(part)));
  return cells.every((c) => c === "" || isWrapped(c) || isKnown(c)) && cells.some(isSure);
}
