/** The console's language, and dates and lists in it. Times are seconds since 1970. */
import { count, language, say } from "vote/words.ts";
import { loadCatalogue } from "./catalogues.ts";
import { keep, load } from "./storage.ts";
import type { Language } from "./types.ts";

/** `say` translates and formats a text. `count` does so with plural forms. */
export { count, language, say };

export const LANGUAGES = language.offered as readonly Language[];

let wanted = "";

/** Changes the language once its texts have arrived, unless another was chosen meanwhile. */
async function switchTo(tag: string): Promise<void> {
  await loadCatalogue((wanted = tag));
  if (wanted !== tag) return;
  language.chosen = tag;
  document.documentElement.lang = language.page;
}

/** Begins in the language that was chosen last, or the browser's, or if that fails in English. */
export const startLanguage = (): Promise<void> =>
  switchTo((load("language") as string | null) ?? language.page).catch(() => switchTo("en"));

export async function chooseLanguage(tag: string): Promise<void> {
  await switchTo(tag);
  keep("language", language.page);
}

export function languageName(tag: string): string {
  const name = new Intl.DisplayNames([tag], { type: "language" }).of(tag) ?? tag;
  return name.charAt(0).toUpperCase() + name.slice(1);
}

/** The device's regional locale if it matches the console's language, or else that language. */
const locale = (): string =>
  navigator.languages.find((tag) => tag.startsWith(language.page)) ?? language.page;

export const number = (n: number): string => n.toLocaleString(language.page);
/** Formats a weight, which the API gives with implied decimal places. */
export const weightOf = (n: number, decimals = 0): string =>
  (n / 10 ** decimals).toLocaleString(language.page, { maximumFractionDigits: decimals });
export const listOf = (names: readonly string[]): string =>
  new Intl.ListFormat(locale()).format(names);
export const percent = (part: number, whole: number): string =>
  (part / (whole || 1)).toLocaleString(locale(), { style: "percent", maximumFractionDigits: 1 });

export const now = (): number => Math.floor(Date.now() / 1000);
export const DAY = 86400;
export const OWN_ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;
/** "Anywhere on Earth": the zone in which a day ends last. */
export const LAST_ZONE = "Etc/GMT+12";
export const zoneName = (zone = OWN_ZONE): string =>
  zone === LAST_ZONE ? say("Anywhere on Earth, UTC−12") : zone.replaceAll("_", " ");

function format(time: number, zone: string, options: Intl.DateTimeFormatOptions, tag = locale()) {
  const date = new Date(time * 1000);
  try {
    return date.toLocaleString(tag, { ...options, timeZone: zone });
  } catch {
    // The browser does not know the requested time zone, so use its own zone and name it.
    return date.toLocaleString(tag, { ...options, timeZoneName: "short" });
  }
}

const CLOCK = { hour: "numeric", minute: "2-digit" } as const;
export const clockOf = (time: number, zone = OWN_ZONE): string => format(time, zone, CLOCK);
export const dayOf = (time: number, zone = OWN_ZONE): string =>
  format(time, zone, { day: "numeric", month: "short" });
export const dateOf = (time: number, zone = OWN_ZONE): string =>
  format(time, zone, { day: "numeric", month: "long", year: "numeric" });
export const momentOf = (time: number, zone = OWN_ZONE): string =>
  format(time, zone, { weekday: "long", day: "numeric", month: "long", year: "numeric", ...CLOCK });

/** Formats a time in this zone like "2027-03-15T12:00". The Swedish locale gives the ISO order. */
export function localTime(time: number, zone = OWN_ZONE): string {
  const day = { year: "numeric", month: "2-digit", day: "2-digit" } as const;
  const text = format(time, zone, { ...day, hour: "2-digit", minute: "2-digit" }, "sv");
  return text.slice(0, 16).replace(" ", "T");
}
export const localMomentOf = (local: string): string =>
  momentOf(Date.parse(`${local}Z`) / 1000, "UTC");

/** Marks the <noscript> text of build.js for translation. */
export const withoutScripts = (): string => say("The console needs JavaScript.");
