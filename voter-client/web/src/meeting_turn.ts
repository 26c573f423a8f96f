/** A card's turn in a round of a meeting. */
import type { Names } from "verifier/members.ts";
import type { Receipt } from "./receipt.ts";
import type { Screen } from "./screen.ts";

/** What became of one card in one round. */
export interface Turn {
  /** The round's fingerprint, in hexadecimal. */
  readonly round: string;
  readonly code: string;
  questions: readonly Names[];
  /** The card's public key in this round, once it is known. */
  credential: Uint8Array | null;
  /** null until the gateway has said whether the card can vote. */
  outcome: Receipt | "no vote" | "not sent" | "unconfirmed" | null;
}

/** Screens kept after their round closes: a receipt may still come, or a check is running. */
export const OUTLASTING: readonly Screen["name"][] = [
  "sending",
  "unconfirmed",
  "pending",
  "check code",
  "same number",
  "other number",
  "checked",
  "differs",
  "check failed",
  "unknown check code",
  "not mine",
];
