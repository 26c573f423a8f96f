/** The states of the voting page. */
import type { Mistyped } from "./prover.ts";
import type { Receipt } from "./receipt.ts";

/** States that only tell the voter something. */
export type Message =
  | "loading"
  | "unsupported"
  | "framed"
  | "damaged link"
  | "damaged check link"
  | "unreachable"
  | "wrong election"
  | "too old"
  | "unknown card"
  | "on paper"
  | "early"
  | "cancelled"
  | "sending"
  | "failed"
  | "finished";

export type Screen =
  | { readonly name: Message }
  /** The screens of tellers, who type paper ballots. */
  | { readonly name: "pile" | "type" | "compare" | "spoil" | "sheet" | "erase" }
  /** A meeting between rounds, after its end, and after "Forget my card". */
  | { readonly name: "waiting" | "ended" | "forgotten" }
  | { readonly name: "add card"; readonly mistyped: Mistyped | null }
  /** `code` was scanned while the tab held another card. */
  | { readonly name: "second card"; readonly code: string }
  /** A saved copy of the page asks for the link. */
  | { readonly name: "link"; readonly isWrong: boolean }
  /** The page only checks votes, and the link is for another election, or its code is unused. */
  | { readonly name: "other election" | "no ballot" }
  | { readonly name: "welcome"; readonly needsCode: boolean; readonly mistyped: Mistyped | null }
  /** `card` is "unchecked" until the voter asks whether the card has voted. */
  | { readonly name: "closed"; readonly card: "unchecked" | "unused" | "not sent" }
  | { readonly name: "ready" | "review" }
  | { readonly name: "question"; readonly index: number; readonly isFromReview: boolean }
  /** A ballot was sent and has no receipt; "pending" if it was sent before this page loaded. */
  | { readonly name: "unconfirmed" | "pending"; readonly tracker: Uint8Array }
  | { readonly name: "refused"; readonly tracker: Uint8Array; readonly reason: string }
  /** As "unconfirmed", but a gateway says that the card has the questions of `style`. */
  | { readonly name: "other questions"; readonly tracker: Uint8Array; readonly style: number }
  | { readonly name: "voted"; readonly receipt: Receipt; readonly canCheck: boolean }
  | {
      readonly name:
        | "earlier"
        | "used"
        | "not mine"
        | "other number"
        | "checked"
        | "differs"
        | "check failed"
        | "unknown check code";
      readonly receipt: Receipt;
    }
  /** `code` is null if no gateway took the opening. `until` is in milliseconds since 1970. */
  | {
      readonly name: "check code";
      readonly receipt: Receipt;
      readonly code: string | null;
      readonly until: number;
    }
  /** The voter has confirmed the ballot number on the second device. */
  | { readonly name: "same number"; readonly receipt: Receipt; readonly mistyped: Mistyped | null };
