/** Tells an invalid block that the nodes signed, which proves misconduct, from one that was merely
 * altered in this copy of the archive (protocol.md 10.2). */
import { Records, RecordKind } from "./archive.ts";
import type { Record, Source } from "./archive.ts";
import type { Trailer } from "./attachments.ts";
import { hex, Reader, same } from "./bytes.ts";
import type { Tip } from "./chain.ts";
import { Refused } from "./fault.ts";
import { HEADER, readHeader, readItems } from "./header.ts";
import type { Maths } from "./maths.ts";
import { Kind } from "./tx.ts";

/** Whether this record is the block with the `end` transaction, which never shares a block. */
export const isEnd = ({ kind, bytes }: Record): boolean =>
  kind === RecordKind.block && bytes[HEADER + 4] === Kind.end;

/** Whether this block directly follows `tip` and its body matches its header, so that a signature
 * on the header covers all of it. */
function isNext(maths: Maths, bytes: Uint8Array, tip: Tip): boolean {
  if (bytes.length < HEADER) return false;
  const h = readHeader(new Reader(bytes));
  const body = bytes.subarray(HEADER);
  const isWhole =
    h.version === 1 && h.bodyLen === body.length && same(h.bodyHash, maths.h("body", body));
  return isWhole && same(h.parent, tip.id) && readItems(body, h.items).length === h.items;
}

/**
 * Whether a quorum signed the rejected block at byte offset `at`, a descendant or a disputed block.
 * `tip` is the last valid block, or null if the rejected block is known to extend the chain.
 */
export async function isCertifiedLater(
  maths: Maths,
  source: Source,
  at: number,
  tip: Tip | null,
  trailer: Trailer,
): Promise<boolean> {
  const records = new Records(source);
  /** Maps the ids of those blocks to their views. */
  const refused = new Map(trailer.disputed);
  records.at = at;
  try {
    for (let r = await records.next(); r !== null; r = await records.next()) {
      if (r.kind === RecordKind.block) {
        if (r.at === at && tip !== null && !isNext(maths, r.bytes, tip)) return false;
        const { bytes, parent, parentView, view } = readHeader(new Reader(r.bytes));
        const isDescendant = r.at === at || refused.get(hex(parent)) === parentView;
        if (isDescendant) refused.set(hex(maths.h("block", bytes)), view);
      } else if (r.kind === RecordKind.certificate) {
        const { block, view } = trailer.signed(r.bytes);
        if (refused.get(hex(block)) === view) return true;
      }
    }
  } catch (e) {
    if (!(e instanceof Refused)) throw e; // an invalid record proves nothing
  }
  return false;
}
