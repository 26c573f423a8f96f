/** The form in which a voter types, photographs or scans the number on a slip. */
import { box, make } from "./dom.ts";
import { Kiosks } from "./paper.ts";
import { say } from "./say.ts";
import { ballotsOf, fateOf, grouped, isKnown, LENGTH, slipOf, tidy } from "./slip.ts";
import type { Ballots, Slip } from "./slip.ts";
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
const fetchPage = (): Promise<Document | null> =>
  fetch(location.pathname, { cache: "no-store" })
    .then((response) => (response.ok ? response.text() : Promise.reject(new Error())))
    .then((text) => new DOMParser().parseFromString(text, "text/html"))
    .catch(() => null);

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

  private async fateOf(slip: Slip): Promise<Answer> {
    const { ballots, kiosks } = this.known;
    const answer = await fateOf(slip, ballots, this.election, kiosks, this.hasSlips, this.isLive);
    if (answer.shape !== "yes" || !this.place.hasAttribute("data-annulled")) return answer;
    const title = say("This ballot was counted, but its election was annulled.");
    return { shape: "unsure", title, lines: [] };
  }

  /** Waits for a ballot that was cast after this page was loaded. */
  private async waitFor(slip: Slip): Promise<void> {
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
        this.answer(this.fateOf(slip), slip);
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
    this.answer(this.fateOf(slip), slip);
    this.place.scrollIntoView({ block: "nearest" });
  }

  private look(typed: string): void {
    const slip = slipOf(typed);
    const count = tidy(typed).length;
    this.answer(
      slip === null
        ? {
            shape: "unsure",
            title: say("That is not a ballot number."),
            lines: [
              count === LENGTH
                ? say("Ballot numbers never contain the letter U.")
                : say("It should have 16 letters and digits. You typed %s.", count),
            ],
          }
        : this.fateOf(slip),
      slip,
    );
  }

  private answer(a: Answer | Promise<Answer>, slip: Slip | null = null): void {
    const details = this.details(slip?.number ?? "");
    this.current = slip;
    if (slip !== null && this.isLive && !isKnown(slip, this.known.ballots)) void this.waitFor(slip);
    void Promise.resolve(a)
      .catch((e: unknown) => unfinished(String(e)))
      .then((answer) => this.status.replaceChildren(box(answer, ...details)));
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
    const slip = found.map((code) => slipOf(code.rawValue)).find((s) => s !== null);
    if (slip == null) {
      this.answer({
        shape: "unsure",
        title: say("No QR code from a slip was found in this picture."),
        lines: [say("Hold the camera closer, or type the number.")],
      });
      return;
    }
    this.input.value = grouped(slip.number);
    this.answer(this.fateOf(slip), slip);
  }
}
