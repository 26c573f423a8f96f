/** Draws the chain as linked blocks, a few at a time, from the text that listing.ts describes. */
import { make } from "./dom.ts";
import type { Child } from "./dom.ts";
import { unfold } from "./folds.ts";
import { number, say } from "./say.ts";
import { grouped } from "./slip.ts";

const SHOWN = 8;
const SHORT_HASH = 12;

const term = (name: string, ...values: Child[]): HTMLElement[] => [
  make("dt", {}, name),
  ...values.map((value) => make("dd", {}, value)),
];

/** Lists each text once, with its count if it occurs more often. */
function counted(texts: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const text of texts) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts].map(([text, n]) => (n > 1 ? `${text} × ${number(n)}` : text));
}

export class ChainView {
  private servers: string[] = [];
  private lines: string[] = [];
  private first = 0;
  /** The number of the ballot that was looked up, or "". */
  private ballot = "";
  private readonly list = make("ol", { class: "blocks" });
  private readonly range = make("p", { role: "status" });
  private readonly earlier = make("button", { class: "go" }, say("Earlier blocks"));
  private readonly later = make("button", { class: "go" }, say("Later blocks"));
  private readonly input = make("input", { id: "height", type: "number", min: "0", required: "" });

  /** `labels` names the transaction types, from type 1 on. */
  constructor(
    place: HTMLElement,
    private readonly labels: readonly string[],
  ) {
    const form = make(
      "form",
      { class: "acts" },
      make("label", { for: "height" }, say("Block")),
      this.input,
      make("button", { class: "go" }, say("Show this block")),
    );
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.open((this.input as HTMLInputElement).valueAsNumber);
    });
    this.earlier.addEventListener("click", () => this.draw(this.first - SHOWN));
    this.later.addEventListener("click", () => this.draw(this.first + SHOWN));
    const buttons = make("div", { class: "acts" }, this.earlier, this.later);
    place.replaceChildren(this.range, buttons, this.list, form);
  }

  load(listing: string): void {
    const [servers = "", ...lines] = listing.split("\n");
    this.servers = servers.split("\t").slice(1);
    this.lines = lines;
    this.input.setAttribute("max", String(lines.length - 1));
    this.draw(this.first);
  }

  /** Highlights the block of this ballot, and returns a link to it if there is one. */
  highlight(ballot: string): HTMLElement[] {
    this.ballot = ballot;
    const height = this.lines.findIndex((line) => this.hasBallot(line));
    this.draw(height < 0 ? this.first : height - 1);
    if (height < 0) return [];
    unfold("chain");
    const text = say("It is in block %s of the public record.", number(height));
    return [make("p", {}, this.link(height, text))];
  }

  private hasBallot(text: string): boolean {
    return this.ballot !== "" && text.includes(`:${this.ballot}`);
  }

  private blockAt(height: number): { hash: string; signers: number; items: string[] } {
    const [hash = "", signers, ...items] = (this.lines[height] ?? "").split(" ");
    return { hash, signers: Number(signers), items };
  }

  private link(height: number, content: Child): HTMLElement {
    const link = make("a", { href: "#chain" }, content);
    link.addEventListener("click", (event) => {
      event.preventDefault();
      this.open(height);
    });
    return link;
  }

  private open(height: number): void {
    unfold("chain");
    this.draw(height - 1);
    const block = this.list.children[height - this.first];
    block?.querySelector("details")?.setAttribute("open", "");
    block?.querySelector("summary")?.focus();
    block?.scrollIntoView({ block: "nearest" });
  }

  private draw(first: number): void {
    const last = this.lines.length - 1;
    this.first = Math.max(0, Math.min(first, last + 1 - SHOWN));
    const heights = this.lines.slice(this.first, this.first + SHOWN).map((_, i) => this.first + i);
    const ends = [this.first, heights.at(-1) ?? 0, last].map((height) => number(height));
    this.range.textContent = say("Blocks %s to %s. The last block is %s.", ...ends);
    this.earlier.setAttribute("aria-disabled", String(this.first === 0));
    this.later.setAttribute("aria-disabled", String(heights.includes(last)));
    this.list.replaceChildren(...heights.map((height) => this.block(height)));
  }

  private labelOf(item: string): string {
    return this.labels[parseInt(item) - 1] ?? "";
  }

  private summary(items: readonly string[]): string {
    return counted(items.map((item) => this.labelOf(item))).join(", ") || say("Empty block");
  }

  private item(item: string): Child {
    const ballot = item.split(":")[1];
    if (ballot === undefined) return this.labelOf(item);
    const code = make("code", { class: "nb" }, grouped(ballot));
    return make(this.hasBallot(item) ? "mark" : "span", {}, `${this.labelOf(item)} `, code);
  }

  private signatures(height: number): HTMLElement[] {
    let signed = height;
    while (this.blockAt(signed).signers === 0) signed++;
    if (signed === this.lines.length) return term(say("Signers"), say("missing"));
    const { signers } = this.blockAt(signed);
    return term(
      signed === height
        ? say("Signed by the servers of")
        : say("Covered by block %s, which was signed by the servers of", number(signed)),
      ...counted(this.servers.filter((_, i) => ((signers >> i) & 1) === 1)),
    );
  }

  private block(height: number): HTMLElement {
    const { hash, items } = this.blockAt(height);
    const isFound = items.some((item) => this.hasBallot(item));
    const previous = this.link(height - 1, make("code", {}, this.blockAt(height - 1).hash));
    const summary = make(
      "summary",
      {},
      `${say("Block")} ${number(height)} `,
      make("code", {}, hash.slice(0, SHORT_HASH)),
      make("span", {}, this.summary(items)),
    );
    const facts = make(
      "dl",
      {},
      ...(items.length === 0 ? [] : term(say("Contents"), ...items.map((i) => this.item(i)))),
      ...term(say("Hash"), make("code", {}, hash)),
      ...(height === 0 ? [] : term(say("Hash of the previous block"), previous)),
      ...this.signatures(height),
    );
    const details = make("details", isFound ? { open: "" } : {}, summary, facts);
    return make("li", isFound ? { "aria-current": "true" } : {}, details);
  }
}
