/** The names of the seventeen checks (protocol.md 10.1), and the errors that verification
 * throws. */

export const CHECKS = [
  "manifest",
  "fingerprint",
  "constitution",
  "blocks",
  "ceremony",
  "roll",
  "phases",
  "ballots",
  "tests",
  "closings",
  "reports",
  "shares",
  "result",
  "log",
  "certificates",
  "cosignatures",
  "complete",
] as const;
export type Check = (typeof CHECKS)[number];

/** A rule was violated. The caller that catches this attributes it to one of the checks. */
export class Refused extends Error {}

/** The archive uses rules that this verifier does not know, so it cannot give a verdict. */
export class Unknown extends Error {}

export function refuse(why: string): never {
  throw new Refused(why);
}

export function demand(holds: boolean, why: string): asserts holds {
  if (!holds) refuse(why);
}
