/** The limits of signed texts. They count bytes, but people are told about characters. */
import { count } from "./words.ts";

export const LINE_BYTES = 512;
export const LONG_TEXT_BYTES = 32_000;

/** Says by how much a text is too long, or else how much room is left. */
export function measure(typed: string, limit: number): { excess?: string; room?: string } {
  const text = typed.normalize().replaceAll("\t", "    ").trimEnd();
  const { read, written } = new TextEncoder().encodeInto(text, new Uint8Array(limit));
  const over = text.length - read;
  const n = Math.floor(((limit - written) * read) / written);
  if (text === "") return {};
  return over > 0
    ? { excess: count("This is %u character too long.", "This is %u characters too long.", over) }
    : { room: count("Room for about %u more character", "Room for about %u more characters", n) };
}
