/** Fetches the state of a meeting from the gateway's /meeting path (docs/spec/remote.md 1.4). */
import { POLLS } from "./election.ts";
import type { Phase } from "./election.ts";
import { Refusal } from "./gateways.ts";
import type { Gateways } from "./gateways.ts";

/** The chair's announcement, in the meeting's language. The page does not verify it. */
export interface Result {
  readonly question: string;
  readonly outcome: string;
}

export interface MeetingState {
  readonly state: "waiting" | "voting" | "ended";
  /** The fingerprints of the cancelled rounds, in hexadecimal. */
  readonly cancelled: readonly unknown[];
  /** The announced results, the latest first. */
  readonly results: readonly Result[];
  /** Whether /result/ has the meeting's permanent page. */
  readonly hasPage: boolean;
  readonly chair: string;
  /** Whether some members may not take part in the open vote. */
  readonly excludes: boolean;
  /** The time of a recent restore that may have lost ballots, or 0. */
  readonly restored: number;
}

export interface Snapshot {
  /** The meeting's state; null if the gateway does not publish one. */
  readonly meeting: MeetingState | null;
  /** The gateway's present election; null if the meeting says that no round is open. */
  readonly round: { readonly id: Uint8Array; readonly polls: Phase["polls"] } | null;
}

export const POLL_MS = 3000;
/** The voter is told after this many requests in a row without an answer. */
export const OFFLINE_POLLS = 3;
const PHASE_BYTES = 41;
const STATES = ["waiting", "voting", "ended"] as const;

const isResult = (said: Partial<Record<keyof Result, unknown>> | null): said is Result =>
  typeof said?.question === "string" && typeof said.outcome === "string";

/** Fetches the meeting's state. Returns "none" if the gateway says that it serves no meeting, and
 * "unknown" without a usable answer. */
export async function askMeetingState(
  gateways: Gateways,
  origin: string,
): Promise<MeetingState | "none" | "unknown"> {
  try {
    const text = new TextDecoder().decode(await gateways.ask(origin, "meeting"));
    const said = JSON.parse(text) as Record<string, unknown>;
    const state = STATES.find((known) => known === said["state"]);
    const { cancelled, results, page } = said;
    if (state === undefined || !Array.isArray(cancelled)) return "unknown";
    const announced = Array.isArray(results) ? results.filter(isResult) : [];
    const chair = typeof said["chair"] === "string" ? said["chair"] : "";
    const restored = typeof said["restored"] === "number" ? said["restored"] : 0;
    const [hasPage, excludes] = [page === true, said["excludes"] === true];
    return { state, cancelled, chair, excludes, restored, results: announced, hasPage };
  } catch (error) {
    return error instanceof Refusal && error.reason === "not-found" ? "none" : "unknown";
  }
}

/** Fetches the meeting's state and its current round. Null if the gateway does not answer. */
export async function askSnapshot(gateways: Gateways, origin: string): Promise<Snapshot | null> {
  const said = await askMeetingState(gateways, origin);
  const meeting = typeof said === "string" ? null : said;
  if (meeting !== null && meeting.state !== "voting") return { meeting, round: null };
  const phase = await gateways.ask(origin, "phase").catch(() => null);
  if (phase?.length !== PHASE_BYTES) return null;
  const polls = POLLS.find((_, value) => value === phase[32]) ?? "unavailable";
  return { meeting, round: { id: phase.slice(0, 32), polls } };
}
