/** What the computer of a meeting publishes at /meeting: docs/spec/remote.md 1.4. */
import { Refusal } from "./gateways.ts";
import type { Gateways } from "./gateways.ts";

export interface MeetingState {
  readonly state: "waiting" | "voting" | "ended";
  /** The fingerprints of the cancelled rounds, in hexadecimal. */
  readonly cancelled: readonly unknown[];
}

const STATES = ["waiting", "voting", "ended"] as const;

/** "none" if the gateway says that it serves no meeting; "unknown" without a usable answer. */
export async function askMeetingState(
  gateways: Gateways,
  origin: string,
): Promise<MeetingState | "none" | "unknown"> {
  try {
    const text = new TextDecoder().decode(await gateways.ask(origin, "meeting"));
    const said = JSON.parse(text) as { state?: unknown; cancelled?: unknown };
    const state = STATES.find((known) => known === said.state);
    if (state === undefined || !Array.isArray(said.cancelled)) return "unknown";
    return { state, cancelled: said.cancelled };
  } catch (error) {
    return error instanceof Refusal && error.reason === "not-found" ? "none" : "unknown";
  }
}
