/**
 * What kiosks said of themselves at the close and does not fit the chain: protocol.md 7.10, 10.3.
 * It proves nothing, and is told beside the verdict: the sum of ballots first.
 */
import { Phase } from "./state.ts";
import type { State } from "./state.ts";

/** As `voter-observer verify --json` has it. */
export interface Figure {
  readonly of: "ballots" | "closings" | "tests";
  readonly said: number;
  readonly found: number;
  readonly kiosk?: number;
}

export function figuresOf(s: State): Figure[] {
  if (s.phase !== Phase.final) return []; // a kiosk may still say it
  const kiosks = [...s.kiosks].sort(([a], [b]) => a - b);
  const said = kiosks.reduce((sum, [, k]) => sum + (k.closing?.cast ?? 0), 0);
  const found = s.votes?.ballots ?? 0;
  const isWhole = s.closings === s.kiosks.size;
  const isUnfit = isWhole ? said !== found : said > found;
  return [
    ...(isUnfit ? [{ of: "ballots", said, found } as const] : []),
    ...(isWhole ? [] : [{ of: "closings", said: s.closings, found: s.kiosks.size } as const]),
    ...kiosks.flatMap(([kiosk, k]) =>
      k.closing === null || k.closing.tested === k.tests
        ? []
        : [{ of: "tests", said: k.closing.tested, found: k.tests, kiosk } as const],
    ),
  ];
}
