/** Formats and compares the lines that trustees exchange by chat or email: trustee-page.md §3. */

/** The value that is compared: the election's fingerprint, or the digest of the encrypted tally. */
export type Subject = "election" | "totals";

/** `missing` lists the trustees, numbered from 1, whose lines were not found. */
export type Comparison =
  | { readonly outcome: "same" | "different" | "damaged" }
  | { readonly outcome: "missing"; readonly missing: readonly number[] };

export const lineOf = (subject: Subject, trustee: number, name: string, digits: string): string =>
  `${name}: kalpis-${subject}-${trustee} ${digits.replace(/.{4}(?!$)/g, "$& ")}`;

/** Mail programs wrap lines, and quote them with ">". */
const DIGITS = /^(?:[\s>]*[0-9a-f]{4}){16}/;
/** Chat programs insert invisible characters, and may change hyphens. */
const normalise = (pasted: string): string =>
  pasted
    .replace(/\p{Cf}/gu, "")
    .replace(/\p{Pd}\s*/gu, "-")
    .toLowerCase();

/**
 * Compares the trustees' lines in a pasted conversation with our own `digits`. Every line about
 * `subject` must have these digits, and each trustee in `required` must have sent a line. A line
 * that is cut off could hide a difference, unless that trustee also has a whole one. Lines with
 * digits in `replaced` are about an earlier version of the ballot, and are skipped.
 */
export function compare(
  pasted: string,
  subject: Subject,
  digits: string,
  required: readonly number[],
  replaced: readonly string[] = [],
): Comparison {
  const thread = normalise(pasted);
  const whole = new Set<number>();
  const cut = new Set<number>();
  for (const tag of thread.matchAll(new RegExp(`kalpis-${subject}-(\\d+)`, "g"))) {
    const at = tag.index + tag[0].length;
    const found = DIGITS.exec(thread.slice(at, at + 1000))?.[0].replace(/[\s>]/g, "");
    if (found === undefined) cut.add(Number(tag[1]));
    else if (found === digits) whole.add(Number(tag[1]));
    else if (!replaced.includes(found)) return { outcome: "different" };
  }
  if ([...cut].some((trustee) => !whole.has(trustee))) return { outcome: "damaged" };
  const missing = required.filter((trustee) => !whole.has(trustee));
  return missing.length > 0 ? { outcome: "missing", missing } : { outcome: "same" };
}
