/** Translates the outcome of a check, using the same words as site/check.c. */
import type { Outcome } from "./report.ts";
import { say } from "./say.ts";

export const checkOutcome = (outcome: Outcome): string =>
  ({
    passed: say("passed"),
    FAILED: say("FAILED"),
    missing: say("missing"),
    "not reached": say("not reached"),
  })[outcome];
