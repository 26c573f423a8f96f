/*
 * html.mjs: parses the pages that `voter-observer publish` writes into as much of a DOM as the
 * page's check reads.  It relies on their regular markup: every element is closed, and every
 * attribute value is in double quotes.
 */
const VOID = new Set(["meta", "br"]);
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
const TOKEN = /<(script|style)>[^]*?<\/\1>|<!\w[^>]*>|<\/(\w+)>|<(\w+)([^>]*)>|([^<]+)/g;

const decode = (text) => text.replace(/&(amp|lt|gt|quot|#39);/g, (_, name) => ENTITIES[name]);

export const textNode = (data) => ({ nodeType: 3, data });

export class Element {
  nodeType = 1;
  childNodes = [];

  constructor(nodeName, attributes = new Map()) {
    this.nodeName = nodeName;
    this.attributes = attributes;
  }

  getAttribute(name) {
    return this.attributes.get(name) ?? null;
  }

  /** The content of a <template>. */
  get content() {
    return { textContent: this.childNodes.map((node) => node.data).join("") };
  }

  /** Everything below it that people can see, as [node, its ancestors from here down]. */
  *walk(above = []) {
    if (this.nodeName === "template" || this.nodeName === "noscript") return;
    for (const node of this.childNodes) {
      yield [node, [...above, this]];
      if (node.nodeType === 1) yield* node.walk([...above, this]);
    }
  }

  find(id) {
    return [...this.walk()].find(([node]) => node.getAttribute?.("id") === id)?.[0];
  }
}

export function parse(source) {
  const open = [new Element("document")];
  for (const [, , closed, name, rest, text] of source.matchAll(TOKEN)) {
    if (text !== undefined) open.at(-1).childNodes.push(textNode(decode(text)));
    if (closed !== undefined && open.pop().nodeName !== closed) throw new Error(`stray </${closed}>`);
    if (name === undefined) continue;
    const pairs = [...rest.matchAll(/([\w-]+)(?:="([^"]*)")?/g)];
    const element = new Element(name, new Map(pairs.map(([, k, v = ""]) => [k, decode(v)])));
    open.at(-1).childNodes.push(element);
    if (!VOID.has(name) && !rest.endsWith("/")) open.push(element);
  }
  return open[0];
}
