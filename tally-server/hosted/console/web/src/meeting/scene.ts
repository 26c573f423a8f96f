/** A scene is what the main panel ("stage") of the chair's screen shows at one moment. The main
 * button stays in the same place in every scene. */
import type { ComponentChildren } from "preact";
import type { Sign } from "../ui.tsx";
import type { MeetingStore, ShowDialog } from "./orders.ts";
import type { Meeting, Order } from "./types.ts";

export type Action = readonly [label: string, act: () => unknown];

export interface Scene {
  /** Identifies the scene. After it changes, the main button ignores taps for a moment. */
  readonly key: string;
  readonly sign: Sign;
  readonly line?: string;
  readonly title: string;
  readonly body?: ComponentChildren;
  /** What the chair could say to the room. */
  readonly cue?: string | false;
  readonly others?: readonly (Action | false)[];
  readonly main?: Action | undefined;
}

/** What a scene needs: the meeting, and the functions that act on it. */
export interface Chair {
  readonly store: MeetingStore;
  readonly meeting: Meeting;
  readonly show: ShowDialog;
  /** Sends a command, and shows any error in the main panel. `confirm` is called if the server asks
   * for confirmation. */
  readonly order: (order: Order, confirm?: (why: string) => void) => void;
  readonly select: (question: number) => void;
}
