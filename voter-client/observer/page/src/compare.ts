/** Compares two archives of one election, to find whether one extends the other or they fork. */
import { RecordKind, Records } from "./archive.ts";
import type { Source } from "./archive.ts";
import type { Audit } from "./audit.ts";
import { Reader, same } from "./bytes.ts";
import { HEADER, readHeader } from "./header.ts";

export type Comparison =
  | { readonly kind: "parted"; readonly height: number } // a fork, finalised on both sides
  /** The archives fork, but in `archive` (1 or 2) no quorum finalised the differing block. */
  | { readonly kind: "unsigned"; readonly height: number; readonly archive: number }
  /** `archive` (1 or 2) failed verification or could not be read. */
  | { readonly kind: "unsound"; readonly archive: number }
  | { readonly kind: "strangers" } // different elections
  /** No fork. `by` is the longer archive (0 or 1), or -1 if both have the same length. */
  | {
      readonly kind: "continued";
      readonly by: -1 | 0 | 1;
      readonly last: number;
      readonly to: number;
    };

async function headerOf(records: Records): Promise<Uint8Array | null> {
  const record = await records.next();
  return record?.kind === RecordKind.block ? record.bytes.slice(0, HEADER) : null;
}

/** An archive together with the outcome of its verification. */
export interface Side {
  readonly source: Source;
  readonly isSound: boolean;
  readonly fingerprint: string;
  readonly finalView: bigint;
}

export const sideOf = (source: Source, audit: Audit): Side => ({
  source,
  isSound: audit.verdict !== "no" && audit.manifest !== null,
  fingerprint: audit.fingerprint,
  finalView: audit.trailer?.finalView ?? 0n,
});

/** Classifies a fork. It proves misconduct only if both blocks were finalised by a quorum, since
 * anybody can write an unsigned block. */
function fork(height: number, headers: readonly Uint8Array[], sides: readonly Side[]): Comparison {
  const at = headers.findIndex(
    (h, i) => readHeader(new Reader(h)).view > (sides[i]?.finalView ?? 0n),
  );
  return at < 0 ? { kind: "parted", height } : { kind: "unsigned", height, archive: at + 1 };
}

/** Compares headers only: in a valid archive, a header commits to its block and all earlier
 * ones. */
export async function compareArchives(first: Side, second: Side): Promise<Comparison> {
  const sides = [first, second];
  if (sides.every((s) => s.fingerprint !== "") && first.fingerprint !== second.fingerprint)
    return { kind: "strangers" };
  const unsound = sides.findIndex((s) => !s.isSound);
  if (unsound >= 0) return { kind: "unsound", archive: unsound + 1 };
  const records = [new Records(first.source), new Records(second.source)] as const;
  for (let height = 0; ; height++) {
    const [a, b] = [await headerOf(records[0]), await headerOf(records[1])];
    if (a !== null && b !== null) {
      if (!same(a, b)) return fork(height, [a, b], sides);
      continue;
    }
    const by = a !== null ? 0 : b !== null ? 1 : -1;
    let to = height - 1;
    if (by >= 0) for (to = height; (await headerOf(records[by as 0 | 1])) !== null;) to++;
    return { kind: "continued", by, last: height - 1, to };
  }
}
