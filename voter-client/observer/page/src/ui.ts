/** The form for verifying an archive in the browser, and the display of its results. */
import { showBand, showProgress, showVerdict } from "./banner.ts";
import { hex } from "./bytes.ts";
import type { ChainView } from "./chain_view.ts";
import { box, make } from "./dom.ts";
import type { Child } from "./dom.ts";
import { ARCHIVE } from "./embedded.ts";
import { fetchOthers, ownVote, splitEarlier } from "./meeting.ts";
import type { Report } from "./report.ts";
import { number, say } from "./say.ts";
import type { Shown } from "./shown.ts";
import { typedOf } from "./typed.ts";
import type { Typed } from "./typed.ts";
import { comparisonOf } from "./comparison_words.ts";
import { details } from "./verdict_details.ts";
import { answerWithPage, ownAnswer, unfinished, unreachable } from "./words.ts";
import type { WorkerMessage, Task } from "./worker.ts";
import { workerUrl } from "./workers.ts";

/** Larger archives are checked only on request, because mobile data can be expensive. */
const UNASKED_BYTES = 20e6;

export class Checker {
  /** The running check was started by the page, not by the reader. */
  private isUnasked = false;
  private files: readonly File[] = [];
  private chosenEarlier: readonly File[] = []; // the reader's archives of earlier votes
  private workers: readonly Worker[] = [];
  private ready: Promise<readonly Worker[]> | undefined;
  /** Errors of workers that failed before their check began. */
  private readonly earlyErrors = new WeakMap<Worker, ErrorEvent>();
  private typed = "";
  private readonly status = make("div", { role: "status" });
  private readonly chosen = make("span", {}, say("or choose the file election.kalpis"));
  private readonly input = make("input", { type: "file", multiple: "" }) as HTMLInputElement;
  private readonly print = make("textarea", {
    id: "typed",
    rows: "3",
    "aria-describedby": "typed-hint",
    autocomplete: "off",
    autocapitalize: "off",
    spellcheck: "false",
  }) as HTMLTextAreaElement;

  constructor(
    private readonly place: HTMLElement,
    private readonly page: Shown,
    private readonly chain: ChainView | null,
    /** The archive inside the page, which is checked unless the reader chooses another. */
    private readonly embedded: File | null,
    /** The earlier votes' archives inside the page, or those fetched from beside it. */
    private earlier: readonly File[],
  ) {}

  show(): void {
    const drop = make(
      "label",
      { class: "drop file" },
      make("strong", {}, say("Drop the archive here")),
      this.chosen,
      this.input,
    );
    const hint = say(
      "64 letters and digits, or six words. Copy them from the election's announcement, not " +
        "from its result page.",
    );
    const form = make(
      "form",
      {},
      make("div", { class: "field" }, drop),
      make(
        "div",
        { class: "field" },
        make("label", { for: "typed" }, say("Fingerprint of the election")),
        make("p", { class: "hint", id: "typed-hint" }, hint),
        this.print,
      ),
      make("div", { class: "acts" }, make("button", { class: "go" }, say("Check the election"))),
    );
    this.input.addEventListener("change", () => this.choose(this.input.files));
    drop.addEventListener("dragover", (event) => event.preventDefault());
    drop.addEventListener("drop", (event) => {
      event.preventDefault();
      this.choose(event.dataTransfer?.files ?? null);
    });
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.check();
    });
    if (this.embedded !== null)
      this.chosen.textContent = say("or leave this empty, to check the archive inside this page");
    this.place.replaceChildren(form, this.status);
  }

  /** Fetches the archive beside the page, if served over HTTP and at most this large. */
  private async fetchArchive(maxBytes: number): Promise<File | null> {
    if (!location.protocol.startsWith("http")) return null;
    const method = this.page.bytes > maxBytes ? "HEAD" : "GET";
    // Revalidating is not enough: a server that compares dates may miss a replaced archive.
    const blob = await fetch(ARCHIVE, { method, cache: "no-store" })
      .then((response) => (response.ok ? response.blob() : null))
      .catch(() => null);
    if (this.files.length > 0) return null; // the reader has chosen a file meanwhile
    if (blob === null) showBand(unreachable());
    return blob === null || method === "HEAD" ? null : new File([blob], ARCHIVE);
  }

  private readonly votes = (): number => Math.max(ownVote(), this.page.lastVote);

  private async loadEarlier(): Promise<void> {
    if (this.earlier.length < this.votes() - 1) this.earlier = await fetchOthers(this.votes());
  }

  /** Checks the page's own archive, if it can be had without asking the reader. */
  async checkUnasked(): Promise<void> {
    const typed = typedOf(this.page.fingerprint);
    if (!this.page.hasResult || typeof typed === "number") return;
    const began = Date.now();
    const file = this.embedded ?? (await this.fetchArchive(UNASKED_BYTES));
    if (file === null) return;
    if (this.page.bytes * this.votes() <= UNASKED_BYTES) await this.loadEarlier();
    this.start(await this.prepare(), [file], typed, began);
    this.isUnasked = true;
    if (this.workers.length > 0) showProgress(0);
  }

  private choose(files: FileList | null): void {
    const [earlier, [first, second, ...others]] = splitEarlier([...(files ?? [])], !!this.embedded);
    this.chosenEarlier = earlier;
    this.prepare().catch(() => undefined); // check() reports any error later
    this.files = [first, second].filter((file) => file !== undefined);
    const names = [...this.chosenEarlier, ...this.files].map((f) => f.name).join(", ");
    const more = others.map((f) => f.name).join(", ");
    this.chosen.textContent =
      more === ""
        ? names || say("No file was chosen.")
        : say("%s. Only two files can be compared, so these were left out: %s", names, more);
  }

  private ask(title: string, line: string): void {
    this.status.replaceChildren(box({ shape: "unsure", title, lines: [line] }));
  }

  private fail(why: string): void {
    this.status.replaceChildren(box(unfinished(why)));
    this.end();
  }

  /** Without a chosen file, it checks the page's own archive. */
  private async check(): Promise<void> {
    const typed = typedOf(this.print.value);
    if (typeof typed === "number") {
      const why = say("It should have 64 characters, from 0 to 9 and a to f. You typed %s.", typed);
      this.ask(say("That is not a fingerprint."), why);
      return;
    }
    this.status.replaceChildren(say("Checking"));
    const own = this.files.length > 0 ? null : this.embedded ?? (await this.fetchArchive(Infinity));
    const files = own === null ? this.files : [own];
    if (files.length === 0) {
      this.ask(say("Which archive?"), say("Choose the file election.kalpis, or drop it above."));
    } else {
      const began = Date.now();
      Promise.all([this.prepare(), this.loadEarlier()]).then(
        ([workers]) => this.start(workers, files, typed, began),
        (e: unknown) => this.fail(String(e)),
      );
    }
  }

  /** Starts the workers early, so that they load while the reader is still typing. */
  private prepare(): Promise<readonly Worker[]> {
    const provers = Math.min(Math.max(navigator.hardwareConcurrency, 1), 8);
    this.ready ??= workerUrl().then((url) =>
      Array.from({ length: provers + 1 }, () => this.spawn(url)),
    );
    return this.ready;
  }

  private spawn(url: string): Worker {
    const worker = new Worker(url);
    worker.onerror = (event) => this.earlyErrors.set(worker, event);
    return worker;
  }

  /** Starts a check. The first worker reads the archive, and the others verify proofs. */
  private start(
    workers: readonly Worker[],
    files: readonly File[],
    typed: Typed,
    began: number,
  ): void {
    const [reader, ...provers] = workers;
    if (reader === undefined || this.ready === undefined) return; // double submission
    this.ready = undefined;
    this.isUnasked = false;
    this.end();
    const ports = provers.map((worker) => {
      const { port1, port2 } = new MessageChannel();
      worker.postMessage(null, [port2]);
      return port1;
    });
    this.workers = workers;
    this.status.replaceChildren();
    for (const worker of workers) {
      worker.onmessage = ({ data }: MessageEvent<WorkerMessage>) => this.onMessage(data, began);
      worker.onerror = (event) => this.fail(event.message);
      const error = this.earlyErrors.get(worker);
      if (error !== undefined) worker.onerror(error);
    }
    const earlier = [...this.chosenEarlier, ...this.earlier];
    const task = { files, earlier, lastVote: this.page.lastVote, typed, provers: ports };
    this.typed = typed.fingerprint === null ? "" : hex(typed.fingerprint);
    // An untranslated page is in English, but names still use the selected language.
    const own = document.querySelector<HTMLElement>(".languages [aria-current]")?.lang;
    const language = own ?? document.documentElement.lang;
    reader.postMessage({ ...task, language } satisfies Task, ports);
  }

  private onMessage(said: WorkerMessage, began: number): void {
    if (said.kind === "progress" && this.isUnasked) {
      showProgress(said.read / said.size);
      return;
    }
    this.status.querySelector(".working")?.remove();
    if (said.kind === "progress") {
      const bar = make("progress", {
        "aria-label": say("Progress"),
        max: String(said.size),
        value: String(said.read),
      });
      const line = say("Ballots checked so far: %s. No errors found.", number(said.ballots));
      this.status.append(
        make(
          "div",
          { class: "answer working" },
          make("div", {}, make("h3", {}, say("Checking")), bar, make("p", {}, line)),
        ),
      );
    } else if (said.kind === "report") {
      const compared = this.page.compare(said.report);
      const report = this.isUnasked ? uncompared(said.report) : said.report;
      const found = answerWithPage(report, compared, this.typed);
      const answer = this.isUnasked ? ownAnswer(report, found) : found;
      showVerdict(report, answer, compared, this.isUnasked || this.isDisowned(report));
      // The blocks of another copy were not compared, so show the verified ones instead.
      if (answer.shape === "yes" && !compared.isCopy) this.chain?.load(said.report.listing);
      const seconds = number(Math.round((Date.now() - began) / 100), 1);
      const { engine } = report;
      const slow =
        engine === "noble" ? say("The check was slow because this browser does not support " +
          "WebAssembly.") : "";
      const took = `${say("It took %s seconds.", seconds)} ${slow}`;
      const timing = make("p", { class: "small", "data-engine": engine }, took);
      this.status.append(box(answer, timing, ...details(report, compared)));
    } else if (said.kind === "again") {
      this.status.querySelectorAll("[data-engine]")[said.archive]?.append(recheckNote(said.isSame));
    } else if (said.kind === "compared") {
      this.status.append(box(comparisonOf(said.comparison)));
    } else if (said.kind === "done") {
      this.end();
    } else {
      this.fail(said.why);
    }
  }

  /** Whether the reader's fingerprint turned out not to be that of this page's election. */
  private isDisowned({ cause, fingerprint, first, verdict }: Report): boolean {
    if (document.body.classList.contains("forged")) return false; // keep the graver banner
    const isPoster = this.typed === first && first !== fingerprint;
    if (isPoster && fingerprint === this.page.fingerprint) return verdict !== "yes";
    if (this.typed !== "") return this.typed !== this.page.fingerprint;
    return fingerprint === this.page.fingerprint ? cause === "another-election" : verdict === "yes";
  }

  private end(): void {
    showProgress(null);
    for (const worker of this.workers) worker.terminate();
    this.workers = [];
  }
}

/** The page's own check uses the page's own fingerprint, and so has not passed that check. */
const uncompared = (r: Report): Report => ({
  ...r,
  checks: r.checks.map((c) =>
    c.name === "fingerprint" && c.outcome === "passed" ? { ...c, count: 0, outcome: "missing" } : c,
  ),
});

/** Warns if the second implementation, which rechecks small elections, disagreed. */
const recheckNote = (isSame: boolean): Child =>
  isSame
    ? make("span", { "data-rechecked": "" })
    : make(
        "strong",
        {},
        say("A second implementation disagrees. Keep the file, and report this as a bug in " +
          "Kalpis."),
      );
