/**
 * Finds counts in the kiosks' close-of-poll reports that disagree with the chain
 * (protocol.md 7.10, 10.3). A mismatch proves nothing, so it is reported without affecting the
 * verdict. A mismatch in the total of ballots is listed first.
 */
import { Phase } from "./state.ts";
import type { State } from "./state.ts";

/** One mismatch, in the form that `voter-observer verify --json` prints. */
export interface Figure {
  readonly of: "ballots" | "closings" | "tests";
  readonly said: number;
  readonly found: number;
  readonly kiosk?: number;
}

export function figuresOf(s: State): Figure[] {
  if (s.phase !== Phase.final) return []; // more reports may still arrive
  const kiosks = [...s.kiosks].sort(([a], [b]) => a - b);
  const said = kiosks.reduce((sum, [, k]) => sum + (k.closing?.cast ?? 0), 0);
  const found = s.votes?.ballots ?? 0;
  const haveAllClosed = s.closings === s.kiosks.size;
  const isMismatch = haveAllClosed ? said !== found : said > found;
  return [
    ...(isMismatch ? [{ of: "ballots", said, found } as const] : []),
    ...(haveAllClosed ? [] : [{ of: "closings", said: s.closings, found: s.kiosks.size } as const]),
    ...kiosks.flatMap(([kiosk, k]) =>
      k.closing === null || k.closing.tested === k.tests
        ? []
        : [{ of: "tests", said: k.closing.tested, found: k.tests, kiosk } as const],
    ),
  ];
}
