/**
 * Reads the text of a page, and separates the facts that it states from the prose around them.
 *
 * It reads the visible text rather than a machine-readable copy, because a forger would change what
 * people see.
 */
import { redline } from "./redline.ts";

export interface Passage {
  text: string;
  readonly nodes: { readonly text: Text; readonly parent: Element }[];
}

export interface PageText {
  /** The text of the elements with a data-fact attribute, by key and in document order. */
  readonly facts: Map<string, Passage[]>;
  /** All other text, one passage for each paragraph, heading or cell. */
  readonly prose: Passage[];
  readonly byId: Map<string, Element>;
}

const ELEMENT_NODE = 1;
const TEXT_NODE = 3;
const UNSEEN = /^(script|style|template|noscript)$/i;
const INLINE = /^(a|b|i|u|em|strong|span|small|mark|font)$/i;

/** Collapses white space, except for narrow no-break spaces, which group the digits of numbers. */
export const tidy = (text: string): string => text.replace(/[^\S\u202f]+/g, " ").trim();

/** The text of a <del> or <ins>, if it is exactly one mark of that kind with its words in view.
 * Otherwise the element changes the text's meaning, and its name is added to show that. */
function markedText(e: Element): string {
  const textOf = (node: Node): string =>
    node.nodeType === TEXT_NODE ? (node as Text).data : [...node.childNodes].map(textOf).join("");
  const [text, name] = [textOf(e), e.nodeName.toLowerCase()];
  const [run, ...more] = redline(text);
  const isTrue = run?.kind === name && run.words === (e.childNodes[1] as Text | undefined)?.data;
  return isTrue && more.length === 0 ? text : `<${name}>${text}`;
}

export function readPage(root: Element): PageText {
  const page: PageText = { facts: new Map(), prose: [], byId: new Map() };
  const begin = (list: Passage[]): Passage => {
    list.push({ text: "", nodes: [] });
    return list.at(-1) as Passage;
  };
  const read = (e: Element, outerScope: string, outerFact: Passage | null): void => {
    const [id, of, key] = ["id", "data-of", "data-fact"].map((name) => e.getAttribute(name));
    if (id && !page.byId.has(id)) page.byId.set(id, e);
    if (UNSEEN.test(e.nodeName)) return;
    if (outerFact !== null && /^(del|ins)$/i.test(e.nodeName)) {
      outerFact.text += markedText(e);
      return;
    }
    const scope = of ? `${of}.` : outerScope;
    if (key && !page.facts.has(scope + key)) page.facts.set(scope + key, []);
    const fact = key ? begin(page.facts.get(scope + key) ?? []) : outerFact;
    // An element with a lang attribute only wraps a name, so no space is added around it. The same
    // holds for an address in a long text, which must lead where it says.
    const href = e.getAttribute("href") ?? "";
    const isAddress = /^\s*(\w+:|\/\/)/.test(href);
    if (fact !== null && isAddress && href !== (e.childNodes[0] as Text | undefined)?.data)
      fact.text += href;
    const separate = (): void => {
      if (fact !== null && !isAddress && e.getAttribute("lang") === null) fact.text += " ";
      if (fact === null && !INLINE.test(e.nodeName)) begin(page.prose);
    };
    separate();
    if (fact !== null && e.getAttribute("role") === "img")
      fact.text += e.getAttribute("aria-label") ?? "";
    for (const child of e.childNodes) {
      if (child.nodeType === ELEMENT_NODE) read(child as Element, scope, fact);
      if (child.nodeType !== TEXT_NODE) continue;
      const passage = fact ?? (page.prose.at(-1) as Passage);
      passage.text += (child as Text).data;
      passage.nodes.push({ text: child as Text, parent: e });
    }
    separate();
  };
  begin(page.prose);
  read(root, "", null);
  return page;
}

/** The first index, from `from` on, at which `value` occurs as a whole word or number; else -1. */
export function findWhole(text: string, value: string, from = 0): number {
  for (let at = text.indexOf(value, from); at >= 0; at = text.indexOf(value, at + 1)) {
    const end = at + value.length;
    const [before, after] = [text.slice(Math.max(0, at - 2), at), text.slice(end, end + 2)];
    const isInWord = /[\p{L}\p{N}]$/u.test(before) || /^[\p{L}\p{N}]/u.test(after);
    const isInNumber =
      (/^\d/.test(value) && /\d[.,\u202f]$/.test(before)) ||
      (/\d$/.test(value) && /^[.,\u202f]\d/.test(after));
    if (!isInWord && !isInNumber) return at;
  }
  return -1;
}

/** The text with the values removed, or null unless it contains them all in this order. */
export function wordsAround(text: string, values: readonly string[]): string | null {
  const words: string[] = [];
  let from = 0;
  for (const value of values) {
    const at = findWhole(text, value, from);
    if (at < 0) return null;
    words.push(text.slice(from, at));
    from = at + value.length;
  }
  return [...words, text.slice(from)].join(" ");
}
