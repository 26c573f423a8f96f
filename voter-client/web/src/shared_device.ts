/** A meeting on a device that members use one after another: docs/spec/remote.md 1.4. */
import { Meeting } from "./meeting.ts";
import type { Turn } from "./meeting_turn.ts";
import type { Receipt } from "./receipt.ts";
import type { Screen } from "./screen.ts";

/** The card is forgotten after this time without input; sooner once it has voted. */
const IDLE_MS = 60_000;
const IDLE_RECEIPT_MS = 15_000;
const CHECK_MS = 1000;

/** A meeting on a shared tablet, which keeps a voting card only while its holder is voting. */
export class SharedDevice extends Meeting {
  override readonly isShared = true;
  /** Why the last card has no receipt. */
  lastProblem: Exclude<Turn["outcome"], Receipt> = null;
  /** The time of the last input or new screen; null if nothing is left to clear. */
  private activeAt: number | null = null;

  override async run(): Promise<void> {
    void super.run("");
    while (!this.isStopped) {
      await this.host.sleep(CHECK_MS);
      if (this.isIdle) this.clear();
    }
  }

  /** Restarts the idle timer, because somebody has used the device. */
  touch(): void {
    this.activeAt = this.host.now();
  }

  override show(screen: Screen): void {
    if (screen.name !== this.screen.name) this.touch();
    super.show(screen);
  }

  override add(typed: string): Promise<void> {
    this.lastProblem = null;
    return super.add(typed, true);
  }

  /** Whether the card should be forgotten for lack of input. Never while a ballot is being sent. */
  private get isIdle(): boolean {
    const { name } = this.screen;
    const limit = ["voted", "earlier", "used"].includes(name) ? IDLE_RECEIPT_MS : IDLE_MS;
    const isSending = name === "sending" || name === "unconfirmed";
    return !isSending && this.activeAt !== null && this.host.now() - this.activeAt >= limit;
  }

  /** Removes all that the last member left, including a code that was only partly typed. */
  private clear(): void {
    const hadTurn = this.session !== null;
    this.lastProblem = null;
    this.endTurn();
    this.codes = [];
    this.show({ name: "loading" });
    this.resume();
    // After an unfinished vote, keep the timer running so that its message is cleared too.
    if (!hadTurn) this.activeAt = null;
  }

  /** Always false, so that the screen that asks for a code is replaced when the round closes. */
  protected override isAskingForCard(): boolean {
    return false;
  }

  protected override endTurn(): void {
    super.endTurn();
    const [turn] = this.turns;
    if (turn === undefined) return;
    this.lastProblem = typeof turn.outcome === "string" ? turn.outcome : null;
    this.turns = this.codes = [];
  }

  protected override showWaiting(): void {
    this.codes = [];
    if (!this.isOpen) super.showWaiting();
    else if (this.screen.name !== "add card") this.show({ name: "add card", mistyped: null });
  }
}
