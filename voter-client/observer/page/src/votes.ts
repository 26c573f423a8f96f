/** Tracks credentials and their ballots (protocol.md 7.6 to 7.9). A "place" is an index into the
 * roll, and a "live" ballot is one that has not been replaced. */
import { isZero, same } from "./bytes.ts";
import type { Ballot, Body } from "./ballot.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Maths, Pair } from "./maths.ts";
import type { Entry, Roll } from "./roll.ts";
import { Keys, Rows, Tree } from "./store.ts";
import type { Subtotal } from "./subtotals.ts";

/** The ballot number on a slip is the first 10 bytes (80 bits) of the tracker. */
const SHORT = 10;

export type Fate = "counted" | "replaced" | "tested";

export class Votes {
  /** Every credential ever valid: those of the roll in order, then those of replacement cards. */
  private readonly credentials = new Keys(32);
  /** Maps the index of a replacement credential to its place. */
  private readonly placeOf = new Map<number, number>();
  /** Three arrays by place: the index of the current credential, the index of the live ballot (or
   * −1), and the number of ballots cast. */
  private readonly present: Int32Array;
  private readonly live: Int32Array;
  private readonly cast: Uint8Array;
  private readonly short = new Keys(SHORT);
  private readonly alphas = new Keys(32);
  private readonly betas = new Rows(32);
  private readonly trackers = new Rows(32);
  private readonly slipKeys = new Rows(32);
  /** Two arrays by ballot: the index of its first ciphertext, and its voter's place. */
  private readonly first: number[] = [];
  private readonly voter: number[] = [];
  /** For each entry of `short`, the index of its ballot, or −1 for an audited ballot. */
  private readonly ballotOf: number[] = [];
  private readonly fingerprints = new Map<string, number>();
  private readonly tree: Tree;
  liveCount = 0;
  readonly subtotals: Subtotal[] = [];
  readonly changed = new Set<number>();

  constructor(
    maths: Maths,
    private readonly roll: Roll,
  ) {
    const size = roll.entries.length;
    for (const e of roll.entries) this.credentials.add(e.key);
    this.present = Int32Array.from({ length: size }, (_, i) => i);
    this.live = new Int32Array(size).fill(-1);
    this.cast = new Uint8Array(size);
    this.tree = new Tree(maths, size);
  }

  get ballots(): number {
    return this.first.length;
  }

  get root(): Uint8Array {
    return this.tree.root();
  }

  entry(place: number): Entry {
    return this.roll.entries[place] ?? refuse("the voter list has no such entry");
  }

  /** The place of a credential. Throws if the credential is unknown or has been replaced. */
  placeNow(credential: Uint8Array): number {
    const n = this.credentials.find(credential);
    const place = n < this.roll.entries.length ? n : (this.placeOf.get(n) as number);
    demand(n >= 0 && this.present[place] === n,
      "the ballot comes from a card that is not on the voter list",
    );
    return place;
  }

  /** Stores a ballot's number and ciphertexts, which must all be new (protocol.md 7.7.6, 7.9).
   * Returns the index of its first ciphertext. */
  private keep(body: Body, ballot: number): number {
    demand(this.short.add(body.tracker.slice(0, SHORT)) >= 0,
      "the ballot's number is already in use",
    );
    this.ballotOf.push(ballot);
    const first = this.alphas.length;
    for (let at = 0; at < body.ciphertexts.length; at += 64) {
      demand(
        this.alphas.add(body.ciphertexts.subarray(at, at + 32)) >= 0,
        "the ballot reuses an encrypted value from another ballot",
      );
      this.betas.push(body.ciphertexts.subarray(at + 32, at + 64));
    }
    return first;
  }

  test(body: Body): void {
    this.keep(body, -1);
  }

  /** Records a cast ballot, which may replace the voter's earlier one (protocol.md 7.8). */
  add(ballot: Ballot): void {
    const place = this.placeNow(ballot.credential.key);
    const before = this.live[place] as number;
    demand(this.entry(place).style === ballot.style,
      "the ballot is not of the style assigned to this voter",
    );
    if (before < 0) {
      demand(ballot.replaced === null, "the ballot replaces one that does not exist");
    } else {
      demand(ballot.replaced !== null && ballot.old !== null, "this voter has already voted");
      demand(same(ballot.replaced, this.trackers.at(before)),
        "the ballot replaces the wrong earlier ballot",
      );
      demand(same(ballot.old.key, this.slipKeys.at(before)),
        "the new ballot is not signed with the code from the earlier slip",
      );
    }
    demand((this.cast[place] as number) < limits.VOTER_BALLOTS,
      "this voter has cast too many ballots",
    );
    const first = this.keep(ballot, this.ballots);
    if (ballot.slipKey.length > 0) this.slipKeys.push(ballot.slipKey);
    this.live[place] = this.trackers.push(ballot.tracker);
    this.cast[place] = (this.cast[place] as number) + 1;
    this.first.push(first);
    this.voter.push(place);
    this.liveCount += Number(before < 0);
    this.tree.set(place, ballot.tracker);
  }

  /** Whether a ballot on the chain, live or not, has this tracker. */
  hasBallot(tracker: Uint8Array): boolean {
    const ballot = this.ballotOf[this.short.find(tracker.subarray(0, SHORT))] ?? -1;
    return ballot >= 0 && same(this.trackers.at(ballot), tracker);
  }

  /** Whether this is a valid first ballot or revote for the place (protocol.md 7.8). */
  private mayFollow(place: number, { replaced, old }: Ballot): boolean {
    const live = this.live[place] as number;
    if (replaced === null || old === null) return live < 0;
    return (
      live >= 0 &&
      same(replaced, this.trackers.at(live)) &&
      same(old.key, this.slipKeys.at(live)) &&
      (this.cast[place] as number) < limits.VOTER_BALLOTS
    );
  }

  /** Whether nothing on the chain justified leaving this ballot out (formats-evidence.md 2.5). */
  couldTake(b: Ballot, removed: ReadonlySet<number>): boolean {
    const n = this.credentials.find(b.credential.key);
    const place = n < this.roll.entries.length ? n : (this.placeOf.get(n) as number);
    const alphas = new Set<string>();
    for (let at = 0; at < b.ciphertexts.length; at += 64) {
      const alpha = b.ciphertexts.subarray(at, at + 32);
      if (this.alphas.find(alpha) >= 0) return false;
      alphas.add(String(alpha));
    }
    return (
      n >= 0 &&
      this.present[place] === n &&
      !removed.has(place) &&
      this.mayFollow(place, b) &&
      this.entry(place).style === b.style &&
      alphas.size === b.layout.ciphers &&
      this.short.find(b.tracker.subarray(0, SHORT)) < 0
    );
  }

  /** Replaces the credential of a voter who has not voted (protocol.md 7.6). */
  change(roll: Roll, place: number, oldKey: Uint8Array, newKey: Uint8Array): void {
    demand(
      place < this.present.length && this.cast[place] === 0,
      "the card to be replaced has been used, or does not exist",
    );
    demand(same(this.keyOf(place), oldKey),
      "the card to be replaced does not match its entry in the voter list",
    );
    demand(!isZero(newKey) && !roll.wasStruck(newKey),
      "the new card has been on the voter list before",
    );
    this.demandFingerprint(roll, newKey, place);
    const n = this.credentials.add(newKey);
    demand(n >= 0, "the new card has been on the voter list before");
    this.placeOf.set(n, place);
    this.present[place] = n;
    this.changed.add(place);
  }

  private keyOf(place: number): Uint8Array {
    return this.credentials.at(this.present[place] as number);
  }

  /** Requires a replacement credential's fingerprint to differ from those of all credentials that
   * were on the roll when the polls opened, or are on the roll now. */
  private demandFingerprint(roll: Roll, key: Uint8Array, place: number): void {
    if (this.fingerprints.size === 0) {
      for (const e of roll.entries) this.fingerprints.set(String(roll.fingerprint(e.key)), -1);
    }
    const print = String(roll.fingerprint(key));
    const owner = this.fingerprints.get(print);
    const isHeld =
      owner !== undefined && (owner < 0 || print === String(roll.fingerprint(this.keyOf(owner))));
    demand(!isHeld, "the new card has the same fingerprint as another card");
    this.fingerprints.set(print, place);
  }

  hasVoted(place: number): boolean {
    return (this.live[place] as number) >= 0;
  }

  /** Yields each live ballot's place, roll entry and index of its first ciphertext. */
  *counted(): Generator<{ place: number; entry: Entry; first: number }> {
    for (let place = 0; place < this.live.length; place++) {
      const n = this.live[place] as number;
      if (n >= 0) yield { place, entry: this.entry(place), first: this.first[n] as number };
    }
  }

  /** Yields each live ballot once: in a subtotal whose ballots are all live and of equal weight,
   * or else alone. `entry` gives the style and the weight. */
  *summands(): Generator<{ entry: Entry; cipher: (n: number) => Pair }> {
    const left = new Map(Array.from(this.counted(), ({ first, entry }) => [first, entry]));
    for (const { ballots, sums } of this.subtotals) {
      const firsts = Array.from({ length: ballots.length / 32 }, (_, i) =>
        this.alphas.find(ballots.subarray(32 * i, 32 * (i + 1))),
      );
      const entry = left.get(firsts[0] ?? -1);
      if (entry === undefined || firsts.some((n) => left.get(n)?.weight !== entry.weight)) continue;
      for (const first of firsts) left.delete(first);
      yield { entry, cipher: (n) => sums[n] as Pair };
    }
    for (const [first, entry] of left) yield { entry, cipher: (n) => this.cipher(first + n) };
  }

  /** Yields every ballot number, with the ballot's style and status. */
  *numbers(): Generator<{ number: Uint8Array; style: number; fate: Fate }> {
    for (let i = 0; i < this.short.length; i++) {
      const n = this.ballotOf[i] as number;
      const place = this.voter[n] ?? -1;
      const fate = n < 0 ? "tested" : this.live[place] === n ? "counted" : "replaced";
      yield { number: this.short.at(i), style: n < 0 ? -1 : this.entry(place).style, fate };
    }
  }

  cipher(n: number): readonly [Uint8Array, Uint8Array] {
    return [this.alphas.at(n), this.betas.at(n)];
  }
}
