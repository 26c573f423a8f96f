/** The page's language. Translations come from common/words, as for the programs. */
import type { Names } from "verifier/members.ts";

interface Catalogue {
  /** The index of the plural form for each number from 0 to 199, one digit each. Larger numbers
   * repeat 100 to 199. */
  readonly plurals: string;
  readonly texts: Readonly<Record<string, readonly string[] | undefined>>;
}

/** The translations by language, which build.js inserts. */
declare const CATALOGUES: Readonly<Record<string, Catalogue | undefined>>;

const UI_TAGS = ["en", ...Object.keys(CATALOGUES)];

/** The best of `offered` for someone who prefers the languages in `wanted`. */
function match(offered: readonly string[], wanted: readonly string[]): string | undefined {
  const base = (tag: string): string => tag.toLowerCase().replace(/-.*/, "");
  return wanted
    .map((w) => offered.find((o) => o === w) ?? offered.find((o) => base(o) === base(w)))
    .find((tag) => tag !== undefined);
}

class Language {
  /** The languages of the manifest. */
  ballot: readonly string[] = [];
  chosen: string | null = null;

  /** Every language in which either the ballot or the page can be read. */
  get offered(): string[] {
    return [...this.ballot, ...UI_TAGS.filter((tag) => match(this.ballot, [tag]) === undefined)];
  }

  get current(): string {
    return this.chosen ?? match(this.offered, navigator.languages) ?? this.ballot[0] ?? "en";
  }

  /** The language of the page's own texts. */
  get page(): string {
    return match(UI_TAGS, [this.current, ...navigator.languages]) ?? "en";
  }

  /** The language of the manifest's titles and names. */
  get names(): string {
    return match(this.ballot, [this.current, ...navigator.languages]) ?? this.ballot[0] ?? "en";
  }
}

export const language = new Language();

export const textOf = (names: Names): string =>
  names.get(language.names) ?? [...names.values()][0] ?? "";

type Argument = string | number;

function format(text: string, args: readonly Argument[]): string {
  let next = 0;
  return text.replace(/%(?:(\d)\$)?[su]/g, (_, position?: string) => {
    const value = args[position === undefined ? next++ : Number(position) - 1] ?? "";
    return typeof value === "number" ? value.toLocaleString(language.page) : value;
  });
}

/** The translation of an English text, with its placeholders. A plural takes the form for `n`. */
function template(one: string, many?: string, n = 1): string {
  const catalogue = CATALOGUES[language.page];
  const form = many === undefined ? 0 : Number(catalogue?.plurals[n < 100 ? n : 100 + (n % 100)]);
  return catalogue?.texts[one]?.[form] ?? (n === 1 ? one : (many ?? one));
}

/** Translates an English text, and fills in %s and %u. */
export function say(text: string, ...args: Argument[]): string {
  return format(template(text), args);
}

/** Like `say`, with the plural form for `n`, which also fills the first placeholder. */
export function count(one: string, many: string, n: number, ...args: Argument[]): string {
  return format(template(one, many, n), [n, ...args]);
}

/** The device's regional locale if it matches the page's language, or else that language. */
const locale = (): string => match(navigator.languages, [language.page]) ?? language.page;

/** A time of day, in the device's time zone. */
export const timeOf = (ms: number): string =>
  new Date(ms)
    .toLocaleTimeString(locale(), { hour: "numeric", minute: "2-digit" })
    .replace(" ", "\u00a0");

export const dateOf = (ms: number): string =>
  new Date(ms).toLocaleDateString(locale(), { day: "numeric", month: "long", year: "numeric" });

/** Marks the <noscript> text of build.js for translation. */
export const withoutScripts = (): string => say("This page needs JavaScript to encrypt your vote.");
