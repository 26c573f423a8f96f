/** The form in which a voter types, photographs or scans the number on a slip. */
import { box, make } from "./dom.ts";
import { listVotes, ownVote, pageOf, showVotes } from "./meeting.ts";
import { Kiosks } from "./paper.ts";
import { say } from "./say.ts";
import { ballotsOf, fateOf, grouped, isKnown, LENGTH, slipOf, tidy } from "./slip.ts";
import type { Ballots, Fate, Slip } from "./slip.ts";
import { percentDecode } from "./url.ts";
import { unfinished } from "./words.ts";
import type { Answer } from "./words.ts";
import { askSigned } from "./workers.ts";

/** The browser's BarcodeDetector. Where it is missing, the camera button is not shown. */
interface Detector {
  detect(image: ImageBitmap): Promise<{ rawValue: string }[]>;
}
const { BarcodeDetector } = globalThis as {
  BarcodeDetector?: new (options: { formats: string[] }) => Detector;
};

/** What a page says about ballots and kiosks. */
export interface Known {
  readonly ballots: Ballots;
  readonly kiosks: Kiosks;
}

/** During voting, a number that is missing is looked for again, this often and this many times. */
const RETRY_MS = 2000;
const RETRIES = 30;

export function knownOf(page: Document): Known | null {
  const data = (id: string): string | undefined =>
    (page.getElementById(id) as HTMLTemplateElement | null)?.content.textContent;
  const numbers = data("slips");
  if (numbers === undefined) return null;
  return { ballots: ballotsOf(numbers), kiosks: new Kiosks(data("kiosks") ?? "", askSigned) };
}

/** The page as it is served now, or null if the server does not answer. */
const fetchPage = (path = location.pathname): Promise<Document | null> =>
  fetch(path, { cache: "no-store" })
    .then((response) => (response.ok ? response.text() : Promise.reject(new Error())))
    .then((text) => new DOMParser().parseFromString(text, "text/html"))
    .catch(() => null);

const isLivePage = (page: Document | null): boolean =>
  page?.getElementById("lookup")?.hasAttribute("data-live") ?? false;

/** Where a slip belongs among a meeting's votes: to the vote with that number, or to none, whose
 * ballots are then returned. Null if some could not be searched. */
async function searchVotes(slip: Slip): Promise<number | Ballots[] | null> {
  const votes = await listVotes();
  showVotes(votes);
  if (votes === null) return null;
  const others = votes.filter(({ number }) => number !== ownVote());
  if (slip.election !== null)
    return others.find(({ fingerprint }) => fingerprint === slip.election)?.number ?? [];
  const pages = await Promise.all(others.map(({ number }) => fetchPage(pageOf(number))));
  const lists = pages.map((page) => page && knownOf(page)?.ballots);
  const found = others[lists.findIndex((list) => list && isKnown(slip, list))];
  // A ballot that has only just been cast is awaited on the page of the open vote.
  const vote = found ?? others[pages.findIndex(isLivePage)];
  const isUnsearched = (page: Document | null, i: number): boolean =>
    page === null || (page.getElementById("lookup") !== null && !lists[i]);
  if (vote !== undefined) return vote.number;
  return pages.some(isUnsearched) ? null : lists.flatMap((list) => list ?? []);
}

function merged(lists: readonly Ballots[]): Ballots {
  const all = new Map<Fate, string>();
  for (const [fate, numbers] of lists.flatMap((list) => [...list]))
    all.set(fate, (all.get(fate) ?? "") + numbers);
  return all;
}

export class Lookup {
  /** The slip whose answer is awaited or shown. */
  private current: Slip | null = null;
  private readonly status = make("div", { role: "status" });
  private readonly input = make("input", {
    id: "number",
    autocomplete: "off",
    autocapitalize: "characters",
    spellcheck: "false",
    placeholder: "7K3Q-M9WX-2RTA-5HJD",
  }) as HTMLInputElement;

  constructor(
    private readonly place: HTMLElement,
    private known: Known,
    private readonly election: string,
    /** What else to show about the ballot with this number, which is "" after invalid input. */
    private readonly details: (number: string) => HTMLElement[],
  ) {}

  /** Whether the election had polling stations, where kiosks print slips. */
  private get hasSlips(): boolean {
    return this.place.hasAttribute("data-slips");
  }

  private get isLive(): boolean {
    return this.place.hasAttribute("data-live");
  }

  /** `text` is what the slip was read from. A slip of another vote leads to that vote's page. */
  private async fateOf(slip: Slip, text: string): Promise<Answer> {
    const isOwn = slip.election === this.election || isKnown(slip, this.known.ballots);
    const others = isOwn ? [] : await searchVotes(slip);
    if (typeof others === "number") {
      const code = slip.election === null ? grouped(slip.number) : text.replace(/.*#/, "").trim();
      location.assign(`${pageOf(others)}#${code}`);
      return { shape: "unsure", title: say("Looking in vote %u…", others), lines: [] };
    }
    if (others === null && !this.isLive) {
      const title = say("This number is not in this vote, and the others could not be searched.");
      return { shape: "unsure", title, lines: [say("Try again in a minute.")] };
    }
    const { kiosks } = this.known;
    const ballots = merged([this.known.ballots, ...(others ?? [])]);
    const answer = await fateOf(slip, ballots, this.election, kiosks, this.hasSlips, this.isLive);
    if (answer.shape !== "yes" || !this.place.hasAttribute("data-annulled")) return answer;
    const title = say("This ballot was counted, but its election was annulled.");
    return { shape: "unsure", title, lines: [] };
  }

  /** Waits for a ballot that was cast after this page was loaded. */
  private async waitFor(slip: Slip, text: string): Promise<void> {
    for (let i = 0; i < RETRIES && this.current === slip; i++) {
      const page = await fetchPage();
      if (this.current !== slip) return;
      if (page?.getElementById("lookup")?.hasAttribute("data-live") === false) {
        location.hash = grouped(slip.number); // the result is out
        location.reload();
        return;
      }
      this.known = (page && knownOf(page)) ?? this.known;
      for (const part of page?.querySelectorAll("#band, #turnout, #nodes") ?? [])
        document.getElementById(part.id)?.replaceWith(part);
      if (isKnown(slip, this.known.ballots)) {
        this.answerFor(slip, text);
        return;
      }
      await new Promise((wake) => setTimeout(wake, RETRY_MS));
    }
  }

  show(): void {
    const label = this.hasSlips ? say("Number on your slip") : say("Your ballot number");
    const form = make(
      "form",
      {},
      make("label", { for: "number" }, label),
      this.input,
      make("button", { class: "go" }, say("Look it up")),
    );
    if (BarcodeDetector !== undefined && this.hasSlips) form.append(this.camera());
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.look(this.input.value);
    });
    this.place.replaceChildren(form, this.status);
    window.addEventListener("hashchange", () => this.follow());
    this.follow();
  }

  /** Looks up the ballot in the URL fragment, which comes from a QR code on a slip or kiosk. */
  private follow(): void {
    const code = percentDecode(location.hash.slice(1));
    const slip = /\..+\.|^\w{4}(-\w{4}){3}$/.test(code) ? slipOf(code) : null;
    if (slip === null) return;
    this.input.value = grouped(slip.number);
    this.answerFor(slip, code);
    this.place.scrollIntoView({ block: "nearest" });
  }

  private look(typed: string): void {
    const slip = slipOf(typed);
    const count = tidy(typed).length;
    const why =
      count === LENGTH
        ? say("Ballot numbers never contain the letter U.")
        : say("It should have 16 letters and digits. You typed %s.", count);
    if (slip !== null) this.answerFor(slip, typed);
    else this.answer({ shape: "unsure", title: say("That is not a ballot number."), lines: [why] });
  }

  private answerFor(slip: Slip, text: string): void {
    this.answer(this.fateOf(slip, text), slip);
    if (this.isLive && !isKnown(slip, this.known.ballots)) void this.waitFor(slip, text);
  }

  private answer(a: Answer | Promise<Answer>, slip: Slip | null = null): void {
    const details = this.details(slip?.number ?? "");
    this.current = slip;
    void Promise.resolve(a)
      .catch((e: unknown) => unfinished(String(e)))
      .then((answer) => {
        if (this.current === slip) this.status.replaceChildren(box(answer, ...details));
      });
  }

  private camera(): HTMLElement {
    const file = make("input", {
      type: "file",
      accept: "image/*",
      capture: "environment",
    }) as HTMLInputElement;
    file.addEventListener("change", () => {
      const [photo] = [...(file.files ?? [])];
      if (photo !== undefined) void this.read(photo);
    });
    return make("label", { class: "go file" }, say("Photograph the slip’s QR code"), file);
  }

  private async read(photo: File): Promise<void> {
    const found =
      BarcodeDetector === undefined
        ? []
        : await new BarcodeDetector({ formats: ["qr_code"] })
            .detect(await createImageBitmap(photo))
            .catch(() => []);
    const text = found.map((code) => code.rawValue).find((code) => slipOf(code) !== null) ?? "";
    const slip = slipOf(text);
    if (slip === null) {
      this.answer({
        shape: "unsure",
        title: say("No QR code from a slip was found in this picture."),
        lines: [say("Hold the camera closer, or type the number.")],
      });
      return;
    }
    this.input.value = grouped(slip.number);
    this.answerFor(slip, text);
  }
}
