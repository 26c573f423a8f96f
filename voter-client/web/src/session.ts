/** One visit to the voting page, as a state machine without a DOM. */
import { same } from "verifier/bytes.ts";
import { Failures, isRefusal, PATIENCE_MS } from "./gateways.ts";
import type { Host } from "./gateways.ts";
import type { Link } from "./link.ts";
import { explain, MINUTE_MS, Polls } from "./polls.ts";
import type { Offers } from "./polls.ts";
import type { AsyncProver } from "./prover.ts";
import type { Receipt } from "./receipt.ts";
import type { Screen } from "./screen.ts";
import { Voter } from "./voter.ts";
import type { Sent, Standing } from "./voter.ts";

export interface SessionHost extends Host {
  startProver(): Promise<AsyncProver>;
  show(screen: Screen): void;
}

const CONFIRM_MS = 10_000;
const EARLY_POLL_MS = 15_000;
/** How long the page waits for a receipt, and how long it then allows a check of the ballot. */
const KEEP_MS = 30 * MINUTE_MS;
/** How long gateways keep a ballot's opening, which a second device needs for its check. */
const OPENING_MS = 10 * MINUTE_MS;

/** Shows a screen, unless a later step has begun. Returns whether it did. */
type Show = (screen: Screen) => boolean;

export class Session {
  screen: Screen = { name: "loading" };
  polls: Polls | null = null;
  voter: Voter | null = null;
  /** In a meeting: which of the tab's cards this is, from 0, and how many have yet to vote. */
  turn: {
    readonly card: number;
    readonly cards: number;
    readonly isShared: boolean;
    /** The card voted elsewhere while its ballot was being filled in here. */
    readonly wasOvertaken: boolean;
    left(): number;
  } | null = null;
  /** Other members of this election use the same device. */
  isAtStation = false;
  /** The voter has confirmed the choices that a check showed. */
  hasChecked = false;
  /** The card's public key in this election, once the code was accepted. */
  credential: Uint8Array | null = null;
  /** Set once the voter has no working code, or voting has closed. */
  offers: Offers | null = null;
  /** Repeats the step that failed. */
  retry: () => Promise<void> = () => this.load();
  private prover: AsyncProver | null = null;
  /** The ballot that was cast, while the prover still holds its randomness. */
  private sent: Sent | null = null;
  private isClosed = false;
  private isFinished = false;
  private steps = 0;

  constructor(
    private readonly host: SessionHost,
    public link: Link,
  ) {}

  /** Shows a screen that needs no request, and ends the step that is under way. */
  go(screen: Screen): void {
    void this.step((show) => Promise.resolve(void show(screen)));
  }

  private async step(work: (show: Show, isOver: () => boolean) => Promise<void>): Promise<void> {
    const own = ++this.steps;
    const isOver = (): boolean => own !== this.steps || this.isFinished;
    const show: Show = (screen) => {
      if (isOver()) return false;
      this.screen = screen;
      this.host.show(screen);
      return true;
    };
    try {
      if (!isOver()) await work(show, isOver);
    } catch (error) {
      const isUnknown = error instanceof Failures && error.errors.some((e) => isRefusal(e, "roll"));
      // After an unknown card the voter may want to type another code.
      if (!isOver()) this.retry = () => (isUnknown ? this.load() : this.step(work));
      if (isUnknown) await this.findOffers();
      show({ name: explain(error) });
    }
  }

  /** Looks up the pages for signing in, for a new link and for the result. Meetings have none, and
   * at a station the next member would still be signed in. */
  private async findOffers(): Promise<void> {
    if (this.turn === null && !this.isAtStation && !this.offers?.lostLinkPage)
      this.offers = (await this.polls?.offers()) ?? null;
  }

  /** Loads the election. The card's code is not used yet, since a link scanner may be running. */
  load(): Promise<void> {
    return this.step(async (show) => {
      show({ name: "loading" });
      const loading = Promise.resolve(this.polls ?? Polls.load(this.host, this.link));
      const starting = this.prover ?? this.host.startProver().catch(() => null);
      const [loaded] = await Promise.allSettled([loading]);
      this.prover = await starting;
      if (loaded.status === "fulfilled") this.polls = loaded.value;
      if (this.isFinished) this.wipe();
      // This comes first: in an old browser, the request can fail through no fault of the server.
      if (this.prover === null) return void show({ name: "unsupported" });
      this.polls = await loading;
      let status = await this.polls.status();
      if (status === "unavailable") throw new Failures([]);
      while (status === "early" || status === "unavailable") {
        if (this.screen.name !== "early") show({ name: "early" });
        await this.host.sleep(EARLY_POLL_MS);
        if (this.screen.name !== "early") return;
        status = await this.polls.status();
      }
      this.isClosed = status === "closed";
      if (this.isClosed || (status === "open" && this.link.code === "")) await this.findOffers();
      if (status === "cancelled") show({ name: "cancelled" });
      else if (this.isClosed) show({ name: "closed", card: "unchecked" });
      else show({ name: "welcome", needsCode: this.link.code === "", mistyped: null });
    });
  }

  /** Verifies the election public key, and looks up the card. `typed` replaces the link's code. */
  start(typed = this.link.code): Promise<void> {
    return this.step(async (show, isOver) => {
      const { polls, prover } = this;
      if (polls === null || prover === null) return;
      const credential = await prover.card(polls.m.id, typed);
      if ("wrongAt" in credential) {
        const isAsked = this.screen.name !== "closed" || typed !== "";
        if (!this.isClosed) await this.findOffers();
        show({ name: "welcome", needsCode: true, mistyped: isAsked ? credential : null });
        return;
      }
      this.credential = credential;
      show({ name: "loading" });
      if (polls.msLeft <= 0) this.isClosed ||= (await polls.status()) === "closed";
      const voter = new Voter(polls, await polls.opened(), prover, credential);
      const standing = await voter.standing();
      if (isOver()) return;
      this.voter = voter;
      this.link = { ...this.link, code: "" };
      await this.follow(voter, standing, show, isOver);
    });
  }

  /** Shows whether the card has voted, and keeps asking while its ballot has no receipt. */
  private async follow(voter: Voter, first: Standing, show: Show, isOver: () => boolean) {
    let standing = first;
    for (let tries = 0; standing.tracker !== null && standing.receipt === null; tries++) {
      // At first the gateway may only be fetching the receipt from the nodes.
      if (tries === 1) {
        await voter.prepare(standing.style);
        show({ name: "pending", tracker: standing.tracker });
      }
      await this.host.sleep(tries === 0 ? 1000 : PATIENCE_MS);
      const before: Standing = standing;
      if (!isOver()) standing = await voter.standing().catch(() => before);
      // A late answer must not replace the questions that the voter is answering.
      if (isOver()) return;
    }
    if (standing.tracker !== null && standing.receipt !== null) {
      show({ name: "used", receipt: standing.receipt });
    } else if (this.isClosed) {
      show({ name: "closed", card: "unused" });
    } else {
      const preparing = voter.prepare(standing.style);
      show({ name: "ready" });
      await preparing;
    }
  }

  /** Whether the voter can still begin a ballot, as far as the page knows. */
  get isOpen(): boolean {
    return !this.isClosed;
  }

  /** Encrypts the answers and sends the ballot. A ballot that was sent cannot be taken back. */
  cast(): Promise<void> {
    const { polls, voter, host } = this;
    if (polls === null || voter === null || this.screen.name !== "review") return Promise.resolve();
    return this.step(async (show, isOver) => {
      show({ name: "sending" });
      const asking = Promise.race([polls.status(), host.sleep(PATIENCE_MS)]);
      if (this.turn === null && (await voter.hasNews())) return void show({ name: "review" });
      if (isOver()) return;
      const [sent, status] = await Promise.all([voter.encrypt(), asking]);
      if (isOver()) return;
      if ((status === "closed" && !polls.isFinishing) || status === "cancelled") {
        this.wipe();
        show(status === "closed" ? { name: status, card: "not sent" } : { name: status });
        return;
      }
      const receipt = await this.deliver(voter, sent, show, isOver);
      if (isOver()) return;
      if (receipt !== null && same(receipt.tracker, sent.tracker)) {
        this.sent = sent;
        show({ name: "voted", receipt, canCheck: true });
        void host.sleep(KEEP_MS).then(() => this.endChecks(receipt));
        return;
      }
      this.wipe();
      show(
        receipt === null
          ? { name: "refused", tracker: sent.tracker, reason: voter.card.refusal }
          : { name: "earlier", receipt },
      );
    });
  }

  private deliver(voter: Voter, sent: Sent, show: Show, isOver: () => boolean) {
    const { host } = this;
    const { ballot, tracker } = sent;
    const end = host.now() + KEEP_MS;
    const replace = (from: Screen["name"][], name: "unconfirmed" | "refused"): void => {
      if (from.includes(this.screen.name)) show({ name, tracker, reason: voter.card.refusal });
    };
    const offerOtherStyle = (): void => {
      const style = voter.card.otherStyle;
      if (style !== null && ["unconfirmed", "refused"].includes(this.screen.name))
        show({ name: "other questions", tracker, style });
    };
    void host.sleep(CONFIRM_MS).then(() => {
      replace(["sending"], "unconfirmed");
      offerOtherStyle();
    });
    return voter.card.cast(
      ballot,
      tracker,
      () => isOver() || host.now() >= end,
      (byAll) => {
        if (byAll) replace(["sending", "unconfirmed"], "refused");
        else replace(["refused"], "unconfirmed");
        offerOtherStyle();
      },
    );
  }

  /** Starts a new ballot after gateways disagreed on the card's style. Only one ballot counts. */
  answerAgain(style: number): Promise<void> {
    const { voter } = this;
    if (voter === null) return Promise.resolve();
    voter.mayHaveVoted = true;
    return this.step((show, isOver) => this.follow(voter, { style, tracker: null }, show, isOver));
  }

  private endChecks(receipt: Receipt): void {
    this.wipe();
    this.go({ name: "voted", receipt, canCheck: false });
  }

  /** Returns from the check code to the confirmation. */
  showVoted(receipt: Receipt): void {
    this.go({ name: "voted", receipt, canCheck: this.sent !== null });
  }

  /** On the first device: sends the encrypted opening to the gateways. The voting code and the
   * check code together decrypt it, which reveals the vote. */
  offerCheck(receipt: Receipt): Promise<void> {
    const { voter, sent } = this;
    if (voter === null || sent === null) return Promise.resolve();
    return this.step(async (show) => {
      show({ name: "loading" });
      const until = this.host.now() + OPENING_MS;
      show({ name: "check code", receipt, code: await voter.offerCheck(sent), until });
    });
  }

  /** On the second device: fetches the opening, and shows the choices in the ballot. */
  check(receipt: Receipt, typed: string): Promise<void> {
    const { voter } = this;
    if (voter === null) return Promise.resolve();
    return this.step(async (show) => {
      const outcome = await voter.check(receipt, typed);
      if (typeof outcome === "string") show({ name: outcome, receipt });
      else show({ name: "same number", receipt, mistyped: outcome });
    });
  }

  private wipe(): void {
    this.voter?.clear();
    void Promise.resolve(this.prover?.wipe()).catch(() => undefined);
    this.link = { ...this.link, code: "" };
    this.retry = () => Promise.resolve();
    this.prover = this.voter = this.sent = null;
  }

  /** Forgets code, choices and randomness. The session does nothing afterwards. */
  finish(): void {
    this.wipe();
    this.go({ name: "finished" });
    this.isFinished = true;
  }
}
