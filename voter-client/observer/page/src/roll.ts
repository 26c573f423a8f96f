/** The roll: the public list of voters' credentials (protocol.md 7.4, 7.6; formats-files.md 3.7,
 * 6). */
import { compare, concat, hex, Reader, same, u16, u32, ZERO32 } from "./bytes.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { Keys, rootOf } from "./store.ts";

export interface Entry {
  readonly key: Uint8Array;
  readonly weight: number;
  readonly style: number;
}

const ENTRY = 38; // bytes: key, weight and style

interface Chunks {
  readonly total: number;
  readonly root: Uint8Array;
  readonly came: Map<number, Uint8Array>;
}

export class Roll {
  entries: Entry[] = [];
  root = ZERO32;
  weightSum = 0;
  isComplete = false;
  private chunks: Chunks | null = null;
  /** The credentials that were removed from the roll, in hexadecimal. */
  private readonly struck = new Set<string>();

  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
  ) {}

  /** Parses up to 4,096 entries. The list may be empty, as in a correction that only removes. */
  readEntries(bytes: Uint8Array): Entry[] {
    demand(
      bytes.length % ENTRY === 0 && bytes.length <= ENTRY * limits.ROLL_CHUNK,
      "part of the voter list has an invalid length",
    );
    const list = this.readWhole(bytes);
    const areValid = this.maths.isPublic(...list.map((e) => e.key));
    for (const e of list) {
      demand(e.weight >= 1 && e.weight <= limits.WEIGHT,
        "a voter's weight is outside the allowed range",
      );
      demand(e.style < this.m.styles.length, "a voter has an unknown ballot style");
      demand(areValid || this.maths.isPublic(e.key), "a voter's key is invalid");
    }
    demand(ascend(list.map((e) => e.key)), "the entries in the voter list are out of order");
    return list;
  }

  chunk(index: number, total: number, root: Uint8Array, bytes: Uint8Array): void {
    const chunks = this.chunks ?? {
      total,
      root: root.slice(),
      came: new Map<number, Uint8Array>(),
    };
    demand(index < total && !chunks.came.has(index),
      "this part of the voter list was not expected",
    );
    demand(total === chunks.total && same(root, chunks.root),
      "this part belongs to a different voter list",
    );
    demand(bytes.length > 0, "part of the voter list is empty");
    this.readEntries(bytes);
    const len = [...chunks.came.values()].reduce((sum, c) => sum + c.length, bytes.length);
    demand(len <= ENTRY * limits.VOTERS, "the voter list has too many entries");
    if (chunks.came.size + 1 === total) {
      const all = new Map(chunks.came).set(index, bytes);
      const whole = Array.from({ length: total }, (_, i) => all.get(i) as Uint8Array);
      this.set(
        whole.flatMap((c) => this.readWhole(c)),
        chunks.root,
      );
    }
    chunks.came.set(index, bytes.slice());
    this.chunks = chunks;
  }

  private readWhole(bytes: Uint8Array): Entry[] {
    const r = new Reader(bytes);
    return Array.from({ length: bytes.length / ENTRY }, () => ({
      key: r.hash().slice(),
      weight: r.u32(),
      style: r.u16(),
    }));
  }

  /** Validates a complete roll against its Merkle root, and makes it the current roll. */
  private set(entries: Entry[], root: Uint8Array): void {
    demand(
      entries.length >= 1 && entries.length <= limits.VOTERS,
      "the voter list is empty or too long",
    );
    demand(ascend(entries.map((e) => e.key)), "the voter list is not sorted correctly");
    const weightSum = entries.reduce((sum, e) => sum + e.weight, 0);
    const most = Math.max(...this.m.contests.map((c) => c.eachMax));
    demand(most * weightSum <= 2 ** 36, "the weights are too large");
    const first = entries[0]?.weight;
    demand(this.m.weights || entries.every((e) => e.weight === first),
      "voters have different weights, which this election does not allow",
    );
    const prints = new Keys(8);
    demand(
      entries.every((e) => prints.add(this.fingerprint(e.key)) >= 0),
      "two voting cards have the same fingerprint",
    );
    const found = rootOf(
      this.maths,
      (function* () {
        for (const e of entries) yield concat(e.key, u32(e.weight), u16(e.style));
      })(),
    );
    demand(same(found, root), "the voter list does not match its hash");
    Object.assign(this, { entries, weightSum, root: found, isComplete: true });
  }

  /** A credential's fingerprint: the first 60 bits of its hash (formats-files.md 5.5). */
  fingerprint(key: Uint8Array): Uint8Array {
    const out = this.maths.h("fingerprint", this.m.id, key).slice(0, 8);
    out[7] = (out[7] as number) & 0xf0;
    return out;
  }

  /** Applies a correction that removes and adds voters (protocol.md 7.4). Returns the ballot styles
   * of the removed entries, and the added entries. */
  change(
    root: Uint8Array,
    struck: Uint8Array,
    added: Uint8Array,
    newRoot: Uint8Array,
  ): [number[], Entry[]] {
    demand(same(root, this.root), "the correction is for a different voter list");
    demand(
      struck.length % 32 === 0 && struck.length <= 32 * limits.ROLL_CHUNK,
      "the list of removed voters has an invalid length",
    );
    const gone = Array.from({ length: struck.length / 32 }, (_, i) =>
      struck.subarray(32 * i, 32 * i + 32),
    );
    const come = this.readEntries(added);
    demand(gone.length + come.length > 0, "the correction changes nothing");
    demand(ascend(gone), "the removed voters are out of order");
    const here = new Map(this.entries.map((e) => [hex(e.key), e]));
    for (const e of come) {
      const key = hex(e.key);
      demand(!here.has(key) && !this.struck.has(key),
        "a newly added key has been on the voter list before",
      );
    }
    const styles: number[] = [];
    for (const key of gone.map(hex)) {
      const entry = here.get(key);
      demand(entry !== undefined, "a key to be removed is not on the voter list");
      demand(!this.isVacant(entry),
        "a place reserved for a late voter cannot be removed",
      ); // protocol.md 7.20
      styles.push(entry.style);
      here.delete(key);
    }
    const entries = [...here.values(), ...come].sort((a, b) => compare(a.key, b.key));
    this.set(entries, newRoot);
    for (const key of gone) this.struck.add(hex(key));
    return [styles, come];
  }

  /** Whether the entry was enrolled as a placeholder for a late voter (protocol.md 7.20). */
  isVacant({ key }: Pick<Entry, "key">): boolean {
    return this.m.vacantKeys.size > 0 && this.m.vacantKeys.has(hex(key));
  }

  wasStruck(key: Uint8Array): boolean {
    return this.struck.has(hex(key));
  }
}

export const ascend = (keys: readonly Uint8Array[]): boolean =>
  keys.every((k, i) => i === 0 || compare(keys[i - 1] as Uint8Array, k) < 0);
