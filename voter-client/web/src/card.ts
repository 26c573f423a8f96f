/** Asks the gateways about one voting card, and casts its ballot (docs/spec/remote.md §3). */
import { Reader } from "verifier/bytes.ts";
import type { Manifest } from "verifier/manifest.ts";
import { isOnPaper, isRefusal, Refusal } from "./gateways.ts";
import type { Gateways } from "./gateways.ts";
import { verifyReceipt } from "./receipt.ts";
import type { Receipt } from "./receipt.ts";

/** A gateway's unauthenticated answer. `tracker` is null if the card has no ballot. */
export interface Entry {
  readonly style: number;
  readonly tracker: Uint8Array | null;
}

/** How long one gateway has to supply a receipt before the next gateway gets the ballot too. */
const FALLBACK_MS = 5000;
/** The ballot is sent again after this time, because a gateway that took it may have lost it. */
const RESEND_MS = 10_000;
const POLL_MAX_MS = 3000;

export class Card {
  /** The card's ballot style according to a gateway that refused the ballot for its style. */
  otherStyle: number | null = null;
  /** A gateway refused the ballot, and says that a paper ballot came first. */
  isOnPaper = false;
  /** The reason for which every gateway refuses the ballot, if they agree on one. */
  refusal = "";

  constructor(
    private readonly m: Manifest,
    private readonly gateways: Gateways,
    readonly credential: Uint8Array,
  ) {}

  async voter(origin: string): Promise<Entry> {
    const r = new Reader(await this.gateways.ask(origin, "voter", this.credential));
    const voter = { style: r.u16(), tracker: r.u8() === 0 ? null : r.hash() };
    r.end();
    if (voter.style >= this.m.styles.length) throw new Error("the ballot style does not exist");
    return voter;
  }

  /** The card's weight as a gateway reports it, or 0. It is only for display. */
  weight(): Promise<number> {
    const { gateways, credential } = this;
    const asked = gateways.first(async (origin) =>
      new Reader(await gateways.ask(origin, "weight", credential)).u32(),
    );
    return Promise.race([asked.catch(() => 0), gateways.host.sleep(FALLBACK_MS).then(() => 0)]);
  }

  /** Fetches and verifies the ballot's receipt. Throws unless the gateway has a valid one. */
  async receipt(origin: string, tracker: Uint8Array): Promise<Receipt> {
    const bytes = await this.gateways.ask(origin, "receipt", tracker);
    return verifyReceipt(this.m, this.credential, tracker, bytes);
  }

  /**
   * Sends the same ballot to one gateway after another until there is a receipt, for this ballot
   * or for an earlier one of the card. Returns null only when `isOver` says so.
   *
   * @param refused is told whether every gateway refuses the ballot. That proves nothing: a
   * gateway can refuse a ballot and still submit it, so the page goes on asking.
   */
  cast(
    ballot: Uint8Array,
    tracker: Uint8Array,
    isOver: () => boolean,
    refused: (byAll: boolean) => void,
  ): Promise<Receipt | null> {
    const { host, origins } = this.gateways;
    const refusing = new Map<string, string>();
    let started = 0;
    let isDone = false;
    [this.otherStyle, this.refusal] = [null, ""];
    return new Promise((resolve) => {
      const deliver = async (origin: string, fallBack: () => void): Promise<void> => {
        let [sentAt, wanted] = [-Infinity, tracker];
        for (let wait = 100; !isDone && !isOver(); wait = Math.min(1.5 * wait, POLL_MAX_MS)) {
          try {
            if (host.now() - sentAt >= RESEND_MS) {
              const answer = await this.send(origin, ballot);
              [sentAt, wanted] = [host.now(), answer.other ?? tracker];
              if (answer.refusal === null) refusing.delete(origin);
              else refusing.set(origin, answer.refusal);
              const [reason = "", ...others] = origins.map((one) => refusing.get(one) ?? "");
              this.refusal = others.every((other) => other === reason) ? reason : "";
              refused(refusing.size === origins.length);
              if (answer.refusal !== null || answer.other !== null) fallBack();
            }
            await host.sleep(wait);
            resolve(await this.receipt(origin, wanted));
            isDone = true;
          } catch {
            if (host.now() - sentAt < RESEND_MS) continue;
            fallBack();
            await host.sleep(wait);
          }
        }
        resolve(null);
      };
      const start = (index: number): void => {
        const origin = origins[index];
        if (origin === undefined || index !== started || isDone) return;
        started++;
        void host.sleep(FALLBACK_MS).then(() => start(index + 1));
        void deliver(origin, () => start(index + 1));
      };
      start(0);
    });
  }

  /** Sends the ballot to one gateway, and throws if that is unavailable. `other` is the tracker of
   * the card's earlier ballot, if there is one. */
  private async send(
    origin: string,
    ballot: Uint8Array,
  ): Promise<{ refusal: string | null; other: Uint8Array | null }> {
    try {
      await this.gateways.ask(origin, "ballot", ballot);
      return { refusal: null, other: null };
    } catch (error) {
      if (!(error instanceof Refusal) || error.status >= 500) throw error;
      if (isRefusal(error, "roll") && this.m.day.membersClose > 0)
        this.isOnPaper = await this.voter(origin).then(() => false, isOnPaper);
      // Once the polls have closed, the refusal is "phase" even if the card has voted before.
      if (!isRefusal(error, "voted", "duplicate", "phase", "style"))
        return { refusal: error.reason, other: null };
      const { style, tracker: other } = await this.voter(origin);
      if (isRefusal(error, "style") && other === null) this.otherStyle = style;
      return { refusal: other === null ? error.reason : null, other };
    }
  }
}
