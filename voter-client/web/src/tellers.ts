/** The voting page as tellers use it to type paper ballots, without a DOM: docs/spec/paper.md. */
import { same } from "verifier/bytes.ts";
import { isRefusal } from "./gateways.ts";
import type { Link } from "./link.ts";
import { Mark, paperCode, Pile, readAnswer } from "./pile.ts";
import type { Flaw, PileState } from "./pile.ts";
import { Polls } from "./polls.ts";
import type { AsyncProver } from "./prover.ts";
import type { Question } from "./question.ts";
import type { SessionHost } from "./session.ts";
import { Voter } from "./voter.ts";

export type TellersStep = "pile" | "type" | "compare" | "spoil";

/** What happened to the last paper. */
export type News =
  "entered" | "spoiled" | "already" | "no such paper" | "unconfirmed" | "failed" | "wrong link";

const CONFIRM_MS = 30_000;

export class Tellers {
  polls: Polls | null = null;
  state: PileState | null = null;
  news: News | null = null;
  /** The ballot style and number of the paper ballot being typed, or of the last one. */
  style = 0;
  number = 0;
  /** For each question: what was typed, and what is wrong with it. */
  typed: string[] = [];
  flaws: (Flaw | null)[] = [];
  private pile: Pile | null = null;
  private prover: AsyncProver | null = null;
  private voter: Voter | null = null;
  /** What this page has seen happen, by "STYLE NUMBER", because the server's list is behind. */
  private readonly seen = new Map<string, string>();
  private isBusy = false;
  private isStopped = false;

  /** `link.code` is the tellers' secret. */
  constructor(
    private readonly host: SessionHost,
    private readonly link: Link,
  ) {}

  get questions(): readonly Question[] {
    return this.voter?.questions ?? [];
  }

  /** The Mark of each paper of the current style. */
  get marks(): string[] {
    return (this.state?.piles[this.style] ?? "")
      .split("")
      .map((mark, i) =>
        mark === Mark.entered ? mark : (this.seen.get(`${this.style} ${i + 1}`) ?? mark),
      );
  }

  /** The number of the next untyped paper, or 0. */
  get next(): number {
    const { marks, number } = this;
    const from = Math.max(number - 1, 0);
    return marks.indexOf(Mark.untyped, from) + 1 || marks.indexOf(Mark.untyped) + 1;
  }

  go(step: TellersStep): void {
    if (!this.isStopped) this.host.show({ name: step });
  }

  /** Runs one request at a time. Unless `work` returns "type", the pile is shown afterwards. */
  private async run(work: () => Promise<News | "type" | null>): Promise<void> {
    if (this.isBusy) return;
    this.isBusy = true;
    this.host.show({ name: "loading" });
    const outcome = await work().catch((): News => "failed");
    if (outcome !== "type") {
      this.wipe();
      this.news = outcome;
      await this.refresh().catch((error: unknown) => {
        this.news ??= isRefusal(error, "not-found") ? "wrong link" : "failed";
      });
    }
    this.isBusy = false;
    this.go(outcome === "type" ? outcome : "pile");
  }

  private async refresh(): Promise<void> {
    this.polls ??= await Polls.load(this.host, this.link);
    this.pile ??= new Pile(this.polls.gateways, this.link.origin, this.link.code);
    this.state = await this.pile.state();
  }

  /** Shows the pile, and drops what was typed. */
  load(): Promise<void> {
    return this.run(() => Promise.resolve(null));
  }

  private note(news: "entered" | "spoiled" | "already"): News {
    this.seen.set(`${this.style} ${this.number}`, news === "spoiled" ? Mark.spoiled : Mark.entered);
    return news;
  }

  /** Begins a paper, unless it has been typed. */
  take(typed: string): Promise<void> {
    return this.run(async () => {
      await this.refresh();
      const polls = this.polls as Polls;
      this.number = /^\d{1,5}$/.test(typed) ? Number(typed) : 0;
      if (this.marks[this.number - 1] === undefined) return "no such paper";
      const prover = (this.prover = await this.host.startProver());
      const key = await prover.card(polls.m.id, paperCode(this.link.code, this.style, this.number));
      if ("wrongAt" in key) return "failed";
      this.voter = new Voter(polls, await polls.opened(), prover, key);
      if ((await this.voter.standing()).tracker !== null) return this.note("already");
      await this.voter.prepare(this.style);
      return "type";
    });
  }

  check(): void {
    this.flaws = this.questions.map((q, i) => readAnswer(q, this.typed[i] ?? ""));
    this.go(this.flaws.some((flaw) => flaw !== null) ? "type" : "compare");
  }

  /** Typing an unconfirmed paper again is safe, because each number counts once. */
  cast(): Promise<void> {
    return this.run(async () => {
      const voter = this.voter as Voter;
      const { ballot, tracker } = await voter.encrypt();
      let end = this.host.now() + CONFIRM_MS;
      const isOver = (): boolean => this.isStopped || this.host.now() >= end;
      const receipt = await voter.card.cast(ballot, tracker, isOver, (isRefused) => {
        if (isRefused) end = 0;
      });
      if (receipt === null) return "unconfirmed";
      return this.note(same(receipt.tracker, tracker) ? "entered" : "already");
    });
  }

  spoil(): Promise<void> {
    return this.run(async () => {
      if ((await this.voter?.standing())?.tracker) return this.note("already");
      await this.refresh();
      if (!this.state?.is_open) return "unconfirmed";
      await this.pile?.spoil(this.style, this.number);
      return this.note("spoiled");
    });
  }

  private wipe(): void {
    this.voter?.clear();
    void Promise.resolve(this.prover?.wipe()).catch(() => undefined);
    this.prover = this.voter = null;
    [this.typed, this.flaws] = [[], []];
  }

  stop(): void {
    this.wipe();
    this.isStopped = true;
  }
}
