/** The states of a trustee's phone at a meeting. Those with `answer` wait for the trustee. */
import type { NewKey, Proposal } from "./module.ts";
import type { Asks, Attempt, Election, SavedKey } from "./screen.ts";

/** The three trustees of a meeting, and the digest of their keys. */
export interface Group {
  readonly names: readonly string[];
  readonly digits: string;
}

export type MeetingScreen =
  | ({ readonly name: "join" } & Asks<null>)
  | ({ readonly name: "words"; readonly key: NewKey } & Asks<null>)
  | ({ readonly name: "type words"; readonly isNew: boolean } & Attempt & Asks<string | null>)
  /** The browser no longer has the key. */
  | ({ readonly name: "key file" } & Attempt & Asks<SavedKey>)
  | ({ readonly name: "same trustees"; readonly group: Group } & Asks<boolean>)
  | ({ readonly name: "same totals"; readonly election: Election } & Asks<boolean>)
  | ({
      readonly name: "decide";
      readonly election: Election;
      readonly proposal: Proposal;
    } & Asks<boolean>)
  | {
      readonly name: "round";
      readonly election: Election | null;
      readonly group: Group | null;
      /** The other trustees may still be comparing the digits of `group`. */
      readonly isComparing: boolean;
      /** The chair has been told that this trustee does not agree. */
      readonly hasObjected: boolean;
    }
  | { readonly name: "meeting over" };
