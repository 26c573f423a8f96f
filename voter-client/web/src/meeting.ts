/**
 * Follows the rounds of a meeting with cards that were entered once: docs/spec/remote.md 1.4.
 *
 * The page asks for the meeting's state every few seconds, and `update` derives the screen from the
 * latest answer alone. It never relies on having seen a change, because a phone may be asleep,
 * offline or reloaded at any time. A card is finished with a round only when it has a receipt.
 */
import { hex, same } from "verifier/bytes.ts";
import { Gateways, isRefusal } from "./gateways.ts";
import { plainCode } from "./link.ts";
import type { MeetingHost } from "./meeting_host.ts";
import { askSnapshot, OFFLINE_POLLS, POLL_MS } from "./meeting_state.ts";
import type { MeetingState, Result, Snapshot } from "./meeting_state.ts";
import { OUTLASTING } from "./meeting_turn.ts";
import type { Turn } from "./meeting_turn.ts";
import type { Screen } from "./screen.ts";
import { Session } from "./session.ts";

/** A value of CardState: docs/spec/remote.md 3.4. */
const CARD_UNUSED = 0;
export class Meeting {
  screen: Screen = { name: "loading" };
  /** The finished turns (one card voting in one round), latest first. A reload loses them. */
  turns: readonly Turn[] = [];
  results: readonly Result[] = [];
  hasPage = false;
  said = { chair: "", excludes: false };
  /** Whose each card is, by its code. The names come with the cards, and are never sent. */
  readonly owners = new Map<string, string>();
  readonly isShared: boolean = false;
  private current: { readonly turn: Turn; readonly session: Session } | null = null;
  private readonly gateways: Gateways;
  /** The election_id that the gateway named last, and whether that round is open. */
  private round: Uint8Array = new Uint8Array(32);
  protected isOpen = false;
  private cancelled: MeetingState["cancelled"] = [];
  private restored = 0;
  /** The sequence numbers of the latest poll that was sent, and of the latest one answered. */
  private asked = 0;
  private answered = 0;
  /** The last turn that was restarted because its card had voted elsewhere. */
  private overtaken: Turn | null = null;
  private waitingContents = "";
  protected isStopped = false;

  constructor(
    protected readonly host: MeetingHost,
    readonly origin: string,
    public codes: readonly string[] = [],
  ) {
    this.gateways = new Gateways(host, origin);
  }

  get session(): Session | null {
    return this.current?.session ?? null;
  }

  /** The warning to show above the current screen, if any. */
  get notice(): "offline" | "vote open" | "restored" | null {
    if (this.isStopped) return null;
    if (this.asked - this.answered > OFFLINE_POLLS) return "offline";
    const isDue = this.isOpen && this.cardsToVote.length > 0;
    if (isDue && this.isAskingForCard()) return "vote open";
    return this.restored > 0 ? "restored" : null;
  }

  name(code: string, owner: string): void {
    if (owner === "") return;
    this.owners.set(plainCode(code), owner);
    if (this.codes.includes(plainCode(code))) this.host.keep(this.codes, this.owners);
  }

  /** The cards that are not on the roll of the open round. */
  get cardsWithoutVote(): string[] {
    return this.codes.filter((code) => this.isOpen && this.turnOf(code)?.outcome === "no vote");
  }

  wasCancelled({ round }: Turn): boolean {
    return this.cancelled.includes(round);
  }

  protected isAskingForCard(): boolean {
    return this.screen.name === "add card" || this.screen.name === "second card";
  }

  private turnOf(code: string): Turn | undefined {
    return this.turns.find((turn) => turn.code === code && turn.round === hex(this.round));
  }

  /** The cards that have not had their turn in the present round. */
  private get cardsToVote(): string[] {
    return this.codes.filter((c) => c !== this.current?.turn.code && this.turnOf(c) === undefined);
  }

  show(screen: Screen): void {
    if (this.isStopped) return;
    this.screen = screen;
    this.host.show(screen);
  }

  /** Runs until the meeting ends or the page is left. `scanned` is the code in the link, or "". */
  async run(scanned: string): Promise<void> {
    if (this.codes.length === 0 && scanned === "") this.show({ name: "add card", mistyped: null });
    else if (this.codes.length === 0) await this.add(scanned);
    else if (scanned === "" || this.codes.includes(plainCode(scanned))) this.resume();
    else this.show({ name: "second card", code: scanned });
    while (!this.isStopped) {
      // Not awaited, so that a request which is lost does not delay the next one.
      void this.poll();
      await this.host.sleep(POLL_MS);
    }
  }

  /** Called when the phone wakes from sleep, during which pending requests may have been lost. */
  wake(): void {
    if (this.isStopped) return;
    if (this.screen.name === "loading" && this.current?.turn.outcome === null) this.endTurn();
    void this.poll();
  }

  /** Adds a card; with `isOnly` it replaces all others. It can vote in an already open round. */
  async add(typed: string, isOnly = false): Promise<void> {
    const prover = await this.host.startProver().catch(() => null);
    const key = await prover?.card(new Uint8Array(32), typed);
    await prover?.wipe();
    if (this.isStopped) return;
    if (key === undefined) {
      this.show({ name: "unsupported" });
      this.isStopped = true;
    } else if ("wrongAt" in key) this.show({ name: "add card", mistyped: key });
    else {
      this.codes = [...new Set([...(isOnly ? [] : this.codes), plainCode(typed)])];
      this.turns = this.turns.filter(({ code }) => this.codes.includes(code));
      this.host.keep(this.codes, this.owners);
      this.resume();
    }
  }

  private async poll(): Promise<void> {
    const number = ++this.asked;
    this.host.showNotice();
    const snapshot = await askSnapshot(this.gateways, this.origin);
    if (snapshot === null || this.isStopped || number < this.answered) return;
    this.answered = number;
    this.cancelled = snapshot.meeting?.cancelled ?? this.cancelled;
    this.results = snapshot.meeting?.results ?? this.results;
    this.said = snapshot.meeting ?? this.said;
    this.hasPage = snapshot.meeting?.hasPage ?? false;
    this.noteRestore(snapshot);
    if (snapshot.meeting?.state === "ended") this.end("ended");
    else this.update(snapshot);
    if (this.isOpen) for (const code of this.codes) void this.lookUp(code);
    this.host.showNotice();
  }

  /** After a restore, a receipt no longer shows that the open round has the card's ballot. */
  private noteRestore({ meeting, round }: Snapshot): void {
    if (meeting === null || meeting.restored === this.restored) return;
    this.restored = meeting.restored;
    if (this.restored === 0 || round === null) return;
    this.endTurn();
    this.turns = this.turns.filter((turn) => turn.round !== hex(round.id));
  }

  private update({ round }: Snapshot): void {
    const isSameRound = round === null || same(round.id, this.round);
    this.round = round?.id ?? this.round;
    // A gateway that has lost contact with the nodes does not know whether the round has closed.
    if (!isSameRound || round?.polls !== "unavailable") this.isOpen = round?.polls === "open";
    const { current, screen } = this;
    if (current !== null) {
      const mayStay = this.isOpen || OUTLASTING.includes(screen.name);
      if (!isSameRound || !mayStay || this.wasCancelled(current.turn)) this.endTurn();
      else if (["unreachable", "wrong election"].includes(screen.name) && round?.polls === "open")
        void current.session.retry();
    }
    if (!this.isAskingForCard()) this.resume();
  }

  /**
   * Follows changes to a card that has no receipt. The chair may have admitted or replaced it, or
   * it may have voted on another device.
   */
  private async lookUp(code: string): Promise<void> {
    const turn = this.current?.turn.code === code ? this.current.turn : this.turnOf(code);
    if (turn === undefined || turn.credential === null || typeof turn.outcome !== "string") return;
    const entry = await this.gateways
      .ask(this.origin, "voter", turn.credential)
      .catch((error: unknown) => error);
    const isOnRoll = entry instanceof Uint8Array;
    if (this.isStopped) return;
    if (turn === this.current?.turn) {
      const isOutdated = isOnRoll ? entry[2] !== CARD_UNUSED : isRefusal(entry, "roll");
      if (turn.outcome !== "not sent" || !isOutdated) return;
      // Restart this card's turn, which fetches the meeting's current state.
      turn.outcome = null;
      this.overtaken = isOnRoll ? turn : null;
      this.endTurn();
    } else if (isOnRoll && turn === this.turnOf(code))
      this.turns = this.turns.filter((other) => other !== turn);
    else return;
    if (this.current === null && !this.isAskingForCard()) this.resume();
    // These screens say how many cards are left.
    else if (["voted", "used", "earlier"].includes(this.screen.name)) this.show(this.screen);
  }

  protected endTurn(): void {
    if (this.current === null) return;
    const { turn, session } = this.current;
    if (turn.outcome !== null) this.turns = [turn, ...this.turns];
    this.current = null;
    session.finish();
  }

  /** Gives the next card its turn, or waits. Does nothing during a turn. */
  resume(): void {
    const [code] = this.cardsToVote;
    if (this.current !== null) return;
    if (code !== undefined && this.isOpen) this.startTurn(code);
    else this.showWaiting();
  }

  /** Redraws only on a change, since drawing moves the focus and interrupts a screen reader. */
  protected showWaiting(): void {
    const { codes, turns, cancelled, cardsWithoutVote, results } = this;
    const lengths = [codes.length, turns.length, cancelled.length];
    const contents = JSON.stringify([lengths, cardsWithoutVote.length, results]);
    if (this.screen.name !== "waiting" || contents !== this.waitingContents)
      this.show({ name: "waiting" });
    this.waitingContents = contents;
  }

  private startTurn(code: string): void {
    const round = hex(this.round);
    const turn: Turn = { round, code, questions: [], credential: null, outcome: null };
    const show = (screen: Screen): void => {
      if (session === this.session) this.onScreen(turn, session, screen);
    };
    const link = { origin: this.origin, code, fingerprint: this.round, isMeeting: true };
    const session: Session = new Session({ ...this.host, show }, link);
    session.turn = {
      card: this.codes.indexOf(code),
      cards: this.codes.length,
      isShared: this.isShared,
      wasOvertaken: this.overtaken?.code === code && this.overtaken.round === round,
      left: () => this.cardsToVote.length,
    };
    this.overtaken = null;
    this.current = { turn, session };
    void session.load();
  }

  /** Skips the screens before the first question, and records what becomes of the ballot. */
  private onScreen(turn: Turn, session: Session, screen: Screen): void {
    const { name } = screen;
    const isOver = name === "closed" || name === "cancelled" || name === "early";
    turn.questions = session.polls?.m.contests.map((contest) => contest.title) ?? [];
    turn.credential = session.credential;
    if ("receipt" in screen) turn.outcome = screen.receipt;
    else if (name === "sending" || name === "pending") turn.outcome = "unconfirmed";
    else if (name === "unknown card") turn.outcome = "no vote";
    else if (name === "ready") turn.outcome ??= "not sent";
    // A session that finds the round closed does not send the ballot.
    else if (isOver && this.screen.name === "sending") turn.outcome = "not sent";
    if (isOver) this.isOpen = false;

    if (name === "welcome" && !screen.needsCode) void session.start();
    else if (name === "ready" && this.screen.name === "loading")
      session.go({ name: "question", index: 0, isFromReview: false });
    else if (isOver || name === "finished" || name === "unknown card") {
      this.endTurn();
      this.resume();
    } else this.show(screen);
  }

  /** Wipes this round's secrets. The cards stay in the tab, for a reload. */
  stop(): void {
    this.endTurn();
    this.show({ name: "loading" });
    this.isStopped = true;
  }

  /** Removes the cards, and the record of their votes. */
  forget(): void {
    this.endTurn();
    this.turns = this.codes = [];
    this.owners.clear();
    this.end("forgotten");
  }

  private end(name: "ended" | "forgotten"): void {
    this.endTurn();
    this.isOpen = false;
    this.host.keep([]);
    this.show({ name });
    this.isStopped = true;
    this.host.showNotice();
  }
}
