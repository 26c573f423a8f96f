/** The form in which a voter types, photographs or scans the number on a slip. */
import { box, make } from "./dom.ts";
import type { Kiosks } from "./paper.ts";
import { say } from "./say.ts";
import { fateOf, grouped, LENGTH, slipOf, tidy } from "./slip.ts";
import type { Ballots, Slip } from "./slip.ts";
import { percentDecode } from "./url.ts";
import { unfinished } from "./words.ts";
import type { Answer } from "./words.ts";

/** The browser's BarcodeDetector. Where it is missing, the camera button is not shown. */
interface Detector {
  detect(image: ImageBitmap): Promise<{ rawValue: string }[]>;
}
const { BarcodeDetector } = globalThis as {
  BarcodeDetector?: new (options: { formats: string[] }) => Detector;
};

export class Lookup {
  private readonly status = make("div", { role: "status" });
  private readonly input = make("input", {
    id: "number",
    autocomplete: "off",
    autocapitalize: "characters",
    spellcheck: "false",
    "aria-describedby": "number-hint",
  }) as HTMLInputElement;

  constructor(
    private readonly place: HTMLElement,
    private readonly ballots: Ballots,
    private readonly election: string,
    private readonly kiosks: Kiosks,
    /** What else to show about the ballot with this number, which is "" after invalid input. */
    private readonly details: (number: string) => HTMLElement[],
  ) {}

  /** Whether the election had polling stations, where kiosks print slips. */
  private get hasSlips(): boolean {
    return this.place.hasAttribute("data-slips");
  }

  private fateOf(slip: Slip): Promise<Answer> {
    const isLive = this.place.hasAttribute("data-live");
    return fateOf(slip, this.ballots, this.election, this.kiosks, this.hasSlips, isLive);
  }

  show(): void {
    const label = this.hasSlips ? say("Number on your slip") : say("Your ballot number");
    const acts = make("div", { class: "acts" }, make("button", { class: "go" }, say("Look it up")));
    const form = make(
      "form",
      {},
      make("label", { for: "number" }, label),
      make(
        "p",
        { class: "hint", id: "number-hint" },
        say("16 letters and digits, such as 7K3Q-M9WX-2RTA-5HJD"),
      ),
      this.input,
      acts,
    );
    if (BarcodeDetector !== undefined && this.hasSlips) acts.append(this.camera());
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
    this.place.scrollIntoView();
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
