/**
 * Collects irregularities that are reported with the verdict from format 2 on: manual corrections
 * of the roll, late ballots and lost ballots (protocol.md 10.3, 7.13).
 */
import type { Manifest } from "./manifest.ts";
import type { State } from "./state.ts";

/** The irregularities, in the form that `voter-observer verify --json` prints. */
export interface Anomalies {
  readonly late: number;
  readonly corrections: readonly Correction[];
  readonly kiosks: readonly ListedBy[];
}

interface Correction {
  readonly unit: string;
  readonly struck: number;
  readonly added: number;
  readonly changed: number;
  readonly changed_voted: number;
}

/** For one kiosk: how many ballots its close-of-poll report lists that are missing from the chain,
 * and whether trustees approved that report. */
interface ListedBy {
  readonly kiosk: number;
  readonly lost: number;
  readonly approved: boolean;
}

export function anomaliesOf(m: Manifest, s: State): Anomalies | null {
  const { votes } = s;
  if (m.format === 1) return null;
  const corrections = [...s.byUnit]
    .sort(([a], [b]) => a - b)
    .map(([unit, { struck, added, changed }]): Correction => {
      const places = [...new Set(changed)];
      return {
        unit: m.units[unit]?.id ?? "",
        struck,
        added,
        changed: places.length,
        changed_voted: places.filter((p) => votes?.hasVoted(p)).length,
      };
    });
  const kiosks = [...s.kiosks]
    .sort(([a], [b]) => a - b)
    .flatMap(([kiosk, { closing }]): ListedBy[] => {
      const lost = closing?.waiting.filter((t) => !votes?.hasBallot(t)).length ?? 0;
      const approved = closing?.isApproved ?? false;
      return lost > 0 || approved ? [{ kiosk, lost, approved }] : [];
    });
  return { late: s.late, corrections, kiosks };
}
