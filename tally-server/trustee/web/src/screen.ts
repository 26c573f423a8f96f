/** The states of the trustee's page. Those with `answer` wait for the trustee. */
import type { Manifest } from "verifier/manifest.ts";
import type { Description } from "./consent.ts";
import type { Comparison } from "./lines.ts";
import type { MeetingScreen } from "./meeting_screen.ts";
import type { Facts, NewKey, Proposal } from "./module.ts";
import type { Schedule } from "./schedule.ts";
import type { Objection, Server } from "./server.ts";

/** A manifest that the WebAssembly module accepted, or a chain that it verified. */
export interface Election {
  readonly m: Manifest;
  readonly facts: Facts;
  /** The largest weight on the roll divided by the smallest. Absent until the TypeScript verifier
   * has read a chain. */
  readonly weightRatio?: number;
  /** Loaded only for the screens that show it. */
  readonly description?: Description;
}

/** Why the page will not go on. */
export type Reason =
  | "unsupported"
  | "no storage"
  | "framed"
  | "unknown link"
  | "cancelled"
  | "card taken"
  | "another trustee"
  | "not your key"
  | "other key here"
  | "other trustees"
  | "unsafe rules"
  | "other election"
  | "different election"
  | "different totals"
  | "second decryption"
  | "counted before"
  | "early end"
  | "invalid"
  | "failed";

export class Stop extends Error {
  /** `detail` is in English, for the organiser. */
  constructor(
    readonly reason: Reason,
    readonly detail = "",
  ) {
    super(reason);
  }
}

export type Work = "loading" | "making" | "unlocking" | "checking" | "decrypting" | "offline";
export type KeyChoice = "new" | "existing" | "files";
export type UnlockProblem = "no key file" | "wrong words" | "used key" | { readonly word: number };
export interface SavedKey {
  readonly file: Uint8Array;
  readonly words: string;
}

export type Asks<T> = { readonly answer: (value: T) => void };
/** How the last attempt to unlock the key went. */
export interface Attempt {
  readonly problem: UnlockProblem | null;
  /** The words of the failed attempt, to be corrected. */
  readonly typed: string;
}

interface Compares {
  readonly election: Election;
  readonly line: string;
  /** The problem with the text that was pasted last, if any. */
  readonly problem: Comparison | null;
}

export type Screen =
  | MeetingScreen
  | { readonly name: "busy"; readonly work: Work; readonly done: number | null }
  | { readonly name: "stop"; readonly stop: Stop }
  /** A saved copy of the page asks for the link. */
  | ({ readonly name: "link"; readonly isWrong: boolean } & Asks<string>)
  /** The answer is whether the trustee counted before the server was restored. */
  | ({ readonly name: "restored" } & Asks<boolean>)
  | ({ readonly name: "welcome" } & Asks<KeyChoice>)
  | ({ readonly name: "key"; readonly key: NewKey } & Asks<null>)
  | ({ readonly name: "unlock"; readonly mayMakeKey: boolean } & Attempt &
      Asks<SavedKey | "new" | "files" | "lost">)
  /** For a trustee who uses tally-trustee. `statuses` are those of the last upload. */
  | ({
      readonly name: "files";
      readonly statuses: readonly number[];
      /** Downloads the chain, if that needs the trustee's token. */
      readonly chain: (() => Promise<Uint8Array | null>) | null;
    } & Asks<Uint8Array[]>)
  | ({
      readonly name: "ballot";
      readonly election: Election;
      readonly line: string;
      /** This key has already signed an earlier version of the ballot. */
      readonly isChanged: boolean;
    } & Asks<boolean>)
  | ({ readonly name: "small group"; readonly election: Election } & Asks<boolean>)
  /** The answer is the pasted conversation. On the screen "count", null means an objection. */
  | ({ readonly name: "compare" | "count" } & Compares & Asks<string | null>)
  /** The answer is the reason for the objection, or null to go back. */
  | ({
      readonly name: "object";
      readonly kind: Objection;
      readonly hasOpened: boolean;
      readonly threshold: number;
    } & Asks<string | null>)
  | ({ readonly name: "objected"; readonly isDelivered: boolean } & Asks<null>)
  | ({
      readonly name: "approve";
      readonly election: Election;
      readonly proposal: Proposal;
    } & Asks<boolean>)
  | {
      readonly name: "waiting";
      readonly schedule: Schedule | undefined;
      readonly awaited: readonly string[];
      readonly election: Election | null;
      readonly line: string | null;
      /** The trustee without whom this one may ask to count. */
      readonly absent: string | undefined;
      readonly server: Pick<Server, "countNow">;
    }
  | { readonly name: "done"; readonly election: Election | null; readonly isHeld: boolean };
