/** The limits of signed texts. They count bytes, but people are told about characters. */
import { count } from "./words.ts";

export const LINE_BYTES = 512;
export const LONG_TEXT_BYTES = 32_000;

/** As the server counts (common/text/clean.h): without bullets, dashes and a list's numbers. */
export const countWords = (text: string): number =>
  text
    .replace(/^[ \t]*(\(?(\d\d?|[a-z])[.)][ \t]|o\t)/gm, "")
    .split(/\s/)
    .filter((word) => /[\p{L}\p{N}]/u.test(word)).length;

/** Says by how much a text is too long, or else how many words it has, which is what an
 * organisation's own rules limit. */
export function measure(typed: string, limit: number): { excess?: string; room?: string } {
  const text = typed.normalize().replaceAll("\t", "    ").trimEnd();
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(limit));
  const over = text.length - read;
  const n = countWords(typed);
  if (text === "") return {};
  return over > 0
    ? { excess: count("This is %u character too long.", "This is %u characters too long.", over) }
    : { room: count("%u word", "%u words", n) };
}
