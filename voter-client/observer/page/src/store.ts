/** Compact containers and Merkle trees for the data that grows with the number of ballots. */
import { NOTHING, ZERO32 } from "./bytes.ts";
import type { Maths } from "./maths.ts";

/** A growable array of fixed-width byte rows, stored contiguously. */
export class Rows {
  private bytes: Uint8Array;
  length = 0;

  constructor(
    readonly width: number,
    room = 64,
  ) {
    this.bytes = new Uint8Array(width * room);
  }

  at(row: number): Uint8Array {
    return this.bytes.subarray(this.width * row, this.width * (row + 1));
  }

  equals(row: number, key: Uint8Array): boolean {
    const { bytes, width } = this;
    for (let i = 0; i < width; i++) if (bytes[width * row + i] !== key[i]) return false;
    return true;
  }

  push(row: Uint8Array): number {
    if (this.width * (this.length + 1) > this.bytes.length) {
      const larger = new Uint8Array(2 * this.bytes.length);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    this.bytes.set(row, this.width * this.length);
    return this.length++;
  }
}

/** A hash set of fixed-width keys, which numbers them in order of insertion. */
export class Keys {
  private readonly rows: Rows;
  /** An open-addressing table. Each slot holds a key's number + 1, or 0 if it is empty. */
  private table = new Uint32Array(256);
  private readonly salt = crypto.getRandomValues(new Int32Array(1))[0] as number;

  constructor(width: number) {
    this.rows = new Rows(width);
  }

  get length(): number {
    return this.rows.length;
  }

  at(n: number): Uint8Array {
    return this.rows.at(n);
  }

  /** The slot that holds the key, or the empty slot where it belongs. The first eight bytes are
   * hashed with a random salt, which makes it hard to choose keys that collide. */
  private slot(key: Uint8Array): number {
    const mask = this.table.length - 1;
    const word = (at: number): number =>
      (key[at] as number) |
      ((key[at + 1] as number) << 8) |
      ((key[at + 2] as number) << 16) |
      ((key[at + 3] as number) << 24);
    const hash =
      Math.imul(word(0) ^ this.salt, 0x9e3779b1) ^ Math.imul(word(4) + this.salt, 0x85ebca6b);
    for (let slot = (hash ^ (hash >>> 15)) & mask; ; slot = (slot + 1) & mask) {
      const n = this.table[slot] as number;
      if (n === 0 || this.rows.equals(n - 1, key)) return slot;
    }
  }

  /** Returns the key's number, or -1 if it is not in the set. */
  find(key: Uint8Array): number {
    return (this.table[this.slot(key)] as number) - 1;
  }

  /** Adds the key and returns its number, or returns -1 if it is already in the set. */
  add(key: Uint8Array): number {
    const slot = this.slot(key);
    if (this.table[slot] !== 0) return -1;
    const n = this.rows.push(key);
    this.table[slot] = n + 1;
    if (2 * this.rows.length > this.table.length) {
      this.table = new Uint32Array(2 * this.table.length);
      for (let i = 0; i <= n; i++) this.table[this.slot(this.rows.at(i))] = i + 1;
    }
    return n;
  }
}

/** An append-only RFC 6962 Merkle tree, which keeps only the roots of its complete subtrees. */
export class Log {
  size = 0;
  private peaks: { size: number; hash: Uint8Array }[] = [];

  constructor(private readonly maths: Maths) {}

  add(data: Uint8Array): void {
    let peak = { size: 1, hash: this.maths.leaf(data) };
    while (this.peaks.at(-1)?.size === peak.size) {
      const left = this.peaks.pop() as typeof peak;
      peak = { size: 2 * peak.size, hash: this.maths.node(left.hash, peak.hash) };
    }
    this.peaks.push(peak);
    this.size++;
  }

  root(): Uint8Array {
    if (this.size === 0) return this.maths.sha256(NOTHING);
    return this.peaks.map((p) => p.hash).reduceRight((right, left) => this.maths.node(left, right));
  }
}

/** An RFC 6962 Merkle tree of fixed size whose leaves can change. Level 0 holds the leaf hashes. */
export class Tree {
  private readonly levels: Rows[] = [];
  private readonly changed = new Set<number>();

  constructor(
    private readonly maths: Maths,
    leaves: number,
    data = ZERO32,
  ) {
    const rows = new Rows(32, Math.max(leaves, 1));
    const hash = maths.leaf(data);
    for (let i = 0; i < leaves; i++) rows.push(hash);
    this.levels.push(rows);
    for (let below = rows; below.length > 1;) {
      const above = new Rows(32, (below.length + 1) >> 1);
      const usual = this.parent(below, 0); // only a level's last node can differ
      for (let i = 0; i < below.length; i += 2)
        above.push(i + 2 < below.length ? usual : this.parent(below, i));
      this.levels.push(above);
      below = above;
    }
  }

  /** The parent's hash. A node without a right sibling moves up a level unchanged. */
  private parent(rows: Rows, left: number): Uint8Array {
    return left + 1 < rows.length
      ? this.maths.node(rows.at(left), rows.at(left + 1))
      : rows.at(left);
  }

  set(leaf: number, data: Uint8Array): void {
    (this.levels[0] as Rows).at(leaf).set(this.maths.leaf(data));
    this.changed.add(leaf);
  }

  root(): Uint8Array {
    let changed: ReadonlySet<number> = this.changed;
    for (let i = 1; i < this.levels.length; i++) {
      const [below, above] = [this.levels[i - 1] as Rows, this.levels[i] as Rows];
      const next = new Set<number>();
      for (const n of changed) next.add(n >> 1);
      for (const n of next) above.at(n).set(this.parent(below, 2 * n));
      changed = next;
    }
    this.changed.clear();
    return (this.levels.at(-1) as Rows).at(0).slice();
  }
}

export function rootOf(maths: Maths, leaves: Iterable<Uint8Array>): Uint8Array {
  const log = new Log(maths);
  for (const leaf of leaves) log.add(leaf);
  return log.root();
}
