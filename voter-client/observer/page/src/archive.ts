/** Reads an archive file as a sequence of records (formats.md 6). */
import { same, text } from "./bytes.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import { wording } from "./say.ts";

/** Random access to an archive, which may be a file or a byte array. */
export interface Source {
  readonly size: number;
  read(at: number, len: number): Promise<Uint8Array>;
}

export const sourceOf = (bytes: Uint8Array): Source => ({
  size: bytes.length,
  read: (at, len) => Promise.resolve(bytes.subarray(at, at + len)),
});

export const RecordKind = {
  block: 1,
  constitution: 2,
  certificate: 3,
  cosignature: 4,
  end: 5,
  text: 6,
  attachment: 7,
} as const;

export interface Record {
  readonly kind: number;
  readonly at: number;
  readonly bytes: Uint8Array;
}

const MAGIC = text("KALPIS1\n");
const HEAD_BYTES = 5;
const MAX_RECORD = limits.BLOCK_BYTES + 211;
const CHUNK = 4 << 20;

export class Records {
  private piece: Uint8Array = new Uint8Array(0);
  private pieceAt = 0;
  at = MAGIC.length;

  constructor(private readonly source: Source) {}

  private async take(at: number, len: number): Promise<Uint8Array> {
    if (at < this.pieceAt || at + len > this.pieceAt + this.piece.length) {
      this.piece = await this.source.read(
        at,
        Math.min(Math.max(len, CHUNK), this.source.size - at),
      );
      this.pieceAt = at;
    }
    return this.piece.subarray(at - this.pieceAt, at - this.pieceAt + len);
  }

  /** Whether the file starts with the archive magic, or is cut off part-way through it. */
  async isArchive(): Promise<boolean> {
    const len = Math.min(this.source.size, MAGIC.length);
    return len > 0 && same(await this.take(0, len), MAGIC.subarray(0, len));
  }

  get isAtEnd(): boolean {
    return this.at === this.source.size;
  }

  /** The next record, or null if the file ends before that record is complete. */
  async next(): Promise<Record | null> {
    const at = this.at;
    if (at + HEAD_BYTES > this.source.size) return null;
    const head = await this.take(at, HEAD_BYTES);
    const len = new DataView(head.buffer, head.byteOffset).getUint32(1);
    demand(len <= MAX_RECORD, wording("a part of the file is too long"));
    if (at + HEAD_BYTES + len > this.source.size) return null;
    const bytes = await this.take(at + HEAD_BYTES, len);
    this.at = at + HEAD_BYTES + len;
    return { kind: head[0] as number, at, bytes };
  }
}
