/** Parses what format 7 adds. Where a key is not allowed it stays unread, so Fields.end rejects
 * it. */
import type { ContestRules } from "./contest_rules.ts";
import { demand } from "./fault.ts";
import type { Fields } from "./members.ts";

/** The SHA-256 of an image file, if there is one (formats-files.md 2.15). */
export const readPicture = (f: Fields, key: string, format: number): Uint8Array | null =>
  format >= 7 && f.has(key) ? f.hex(key, 32) : null;

/** ranked.md 4.3 */
export function readRules7(f: Fields, isStv: boolean, rules: ContestRules): ContestRules {
  const key = "no_further_places";
  const noFurtherPlaces = isStv && rules.reopen >= 0 && !f.has("categories") && f.has(key);
  demand(!noFurtherPlaces || f.bool(key), `${f.where}.${key} must be true`);
  return { ...rules, isFormat7: true, noFurtherPlaces };
}
