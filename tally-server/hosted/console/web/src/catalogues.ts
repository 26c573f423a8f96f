/** Loads a translation when it is needed, into the form that the voting page's words.ts reads. */
import { KEY_LENGTH, textKey } from "vote/text_key.ts";

interface Packed {
  readonly plurals: string;
  /** The hashes (textKey) of the English texts, without separators. */
  readonly keys: string;
  /** One line for each hash, with tabs between the plural forms. */
  readonly texts: string;
}

/** The tags of the languages besides English, separated by spaces. build.js defines it. */
declare const TRANSLATED: string;

export const CATALOGUES: Record<string, object | undefined> = Object.fromEntries(
  TRANSLATED.split(" ").map((tag) => [tag, undefined]),
);

/** The parts that the screens in use need, as endings of a language's tag. */
export const neededParts = new Set([""]);
const loadedParts = new Set<string>();
const translations = new Map<string, string[]>();

async function loadPart(tag: string, part: string): Promise<void> {
  const response = await fetch(`/words/${tag}${part}`);
  const { plurals, keys, texts } = (await response.json()) as Packed;
  const keyAt = (i: number) => keys.slice(i * KEY_LENGTH, (i + 1) * KEY_LENGTH);
  texts.split("\n").forEach((line, i) => translations.set(tag + keyAt(i), line.split("\t")));
  const get = (_: object, english: string) => translations.get(tag + textKey(english));
  CATALOGUES[tag] = { plurals, texts: new Proxy({}, { get }) };
  loadedParts.add(tag + part);
}

export async function loadCatalogue(tag: string): Promise<void> {
  if (!Object.hasOwn(CATALOGUES, tag)) return;
  for (const part of neededParts) if (!loadedParts.has(tag + part)) await loadPart(tag, part);
}
