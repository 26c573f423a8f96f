/** Writes out the formatting of pasted text where plain text would change its meaning. */
import { say } from "./words.ts";

type Change = "deleted" | "added" | "underlined" | "";

interface Run {
  text: string;
  readonly change: Change;
}

export interface Pasted {
  readonly text: string;
  /** Words are marked as deleted or added. */
  readonly hasChanges: boolean;
  /** The plain text may lack the numbers of clauses, or join a raised number to the one before. */
  readonly hasNumbers: boolean;
  /** Underlining was dropped, because nothing shows that it marks an addition. */
  readonly losesUnderlining: boolean;
}

interface Policies {
  createPolicy<Rules>(name: string, rules: Rules): Rules;
}

const BLOCK = /^(P|DIV|H[1-6]|LI|TR|BLOCKQUOTE|PRE|DT|DD|SECTION|ARTICLE)$/;
const UNSEEN = /^(HEAD|SCRIPT|TITLE|TEMPLATE|XML)$/;
const STYLE_SHEET = /<style\b[^]*?<\/style>/gi;
const LIST_TYPES = { alpha: "a", latin: "a", roman: "i" } as Record<string, string>;

/** The parsed document runs and loads nothing, and only its text is used. Its styles are renamed,
 * because the page's security policy would drop them. */
function parse(html: string): HTMLElement {
  const rules = { createHTML: (text: string) => text };
  const { trustedTypes } = window as { trustedTypes?: Policies };
  const inert = html
    .replace(STYLE_SHEET, "")
    .replace(/<[^<>]+>/g, (tag) => tag.replace(/\sstyle=/i, " data-style="));
  const trusted = (trustedTypes?.createPolicy("paste", rules) ?? rules).createHTML(inert);
  return new DOMParser().parseFromString(trusted, "text/html").body;
}

function roman(n: number): string {
  const ones = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];
  return n < 40 ? "x".repeat(n / 10) + (ones[n % 10] ?? "") : String(n);
}

class Reader {
  readonly runs: Run[] = [];
  hasNumbers = false;
  /** The style sheets' declarations for each class, which Excel uses for strikethrough. */
  private readonly classes = new Map<string, string>();
  private readonly lastNumber = new Map<Element, number>();
  private isAtStart = true;

  constructor(html: string) {
    const sheets = html.match(STYLE_SHEET)?.join("") ?? "";
    for (const [, name = "", style = ""] of sheets.matchAll(/\.([\w-]+)\s*\{([^{}]*)\}/g))
      this.classes.set(name, style);
    this.read(parse(html), "", 0);
  }

  private styleOf(element: Element): string {
    const shared = [...element.classList].map((name) => this.classes.get(name));
    return [element.getAttribute("data-style"), ...shared].join(";");
  }

  private changeOf(element: Element): Change {
    const [tag, style] = [element.tagName, this.styleOf(element)];
    if (/^(S|STRIKE|DEL)$/.test(tag) || /:[^;:]*line-through/.test(style)) return "deleted";
    if (tag === "INS") return "added";
    const isUnderlined = tag === "U" || /:[^;:]*underline/.test(style);
    return isUnderlined && !element.closest("a") ? "underlined" : "";
  }

  private markerOf(item: Element): string {
    const list = item.parentElement;
    if (!(list instanceof HTMLOListElement)) return "•";
    const step = list.reversed ? -1 : 1;
    const first = list.reversed && !list.hasAttribute("start") ? list.children.length : list.start;
    const next = (this.lastNumber.get(list) ?? first - step) + step;
    const n = Number(item.getAttribute("value") ?? next);
    const style = this.styleOf(item) + this.styleOf(list);
    const [, size, name = ""] = /(lower|upper)-(alpha|latin|roman)/.exec(style) ?? [];
    const type = n > 0 ? (LIST_TYPES[name] ?? list.type.toLowerCase()) : "";
    const label = type === "i" ? roman(n) : type === "a" && n <= 26 ? (n + 9).toString(36) : `${n}`;
    this.lastNumber.set(list, n);
    this.hasNumbers = true;
    return `${size === "upper" || /[AI]/.test(list.type) ? label.toUpperCase() : label}.`;
  }

  private add(text: string, change: Change = ""): void {
    const last = this.runs.at(-1);
    if (last?.change === change) last.text += text;
    else this.runs.push({ text, change });
  }

  private endLine(): void {
    if (!this.isAtStart) this.add("\n");
    this.isAtStart = true;
  }

  private read(node: Node, outer: Change, depth: number): void {
    if (node instanceof Text) {
      const text = node.data.replace(node.parentElement?.closest("pre") ? / /g : /\s+/g, " ");
      this.add(this.isAtStart ? text.trimStart() : text, outer);
      this.isAtStart &&= text.trim() === "";
    }
    if (!(node instanceof Element) || UNSEEN.test(node.tagName)) return;
    const [tag, own, style] = [node.tagName, this.changeOf(node), this.styleOf(node)];
    const isBlock = BLOCK.test(tag) && !node.matches("td > :only-child");
    if (/display:\s*none/.test(style)) return;
    if (tag === "BR") this.isAtStart = false;
    if (isBlock || tag === "BR") this.endLine();
    if (tag === "LI") this.add(`${"    ".repeat(Math.max(depth - 1, 0))}${this.markerOf(node)} `);
    if (/^T[DH]$/.test(tag) && node.previousElementSibling) this.add("\t");
    if ((tag === "SUP" || /align:\s*super/.test(style)) && /^-?\d/.test(node.textContent)) {
      this.add("^", outer);
      this.hasNumbers = true;
    }
    for (const child of node.childNodes)
      this.read(child, own === "deleted" ? own : outer || own, depth + Number(/^[OU]L$/.test(tag)));
    if (isBlock) this.endLine();
  }
}

export function readPasted(html: string): Pasted {
  const { runs, hasNumbers } = new Reader(html);
  const has = (change: Change): boolean =>
    runs.some((run) => run.change === change && run.text.trim() !== "");
  const hasChanges = has("deleted") || has("added");
  const marks = {
    deleted: (words: string) => say("[deleted: %s]", words),
    added: (words: string) => say("[added: %s]", words),
    underlined: (words: string) => (hasChanges ? say("[underlined: %s]", words) : words),
    "": (words: string) => words,
  };
  const text = runs.map((run) => run.text.replace(/\S(?:.*\S)?/g, marks[run.change])).join("");
  const losesUnderlining = !hasChanges && has("underlined");
  return { text: text.trimEnd(), hasChanges, hasNumbers, losesUnderlining };
}

/** Replaces the browser's paste where that would lose meaning. Returns a warning, or "". */
export function pasteWithMeaning(event: ClipboardEvent, isProse: boolean): string {
  const html = event.clipboardData?.getData("text/html");
  if (!html) return "";
  const { text, hasChanges, hasNumbers, losesUnderlining } = readPasted(html);
  const field = event.target as HTMLInputElement;
  if (hasChanges || (hasNumbers && isProse)) {
    const fitting = field.tagName === "INPUT" ? text.replace(/\s+/g, " ") : text;
    event.preventDefault();
    field.setRangeText(fitting, field.selectionStart ?? 0, field.selectionEnd ?? 0, "end");
    field.dispatchEvent(new Event("input", { bubbles: true }));
  }
  if (hasChanges) return say("Crossed-out and added words are now in brackets. Please check them.");
  if (!isProse) return "";
  if (losesUnderlining)
    return say("Underlining cannot be shown. If it marks a change, say so in words.");
  return hasNumbers ? say("Please compare the numbering with your original.") : "";
}
