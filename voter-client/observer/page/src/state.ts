/** The state after each block, and its hash: protocol.md 7.12. */
import { hex, u32, u64, u8, ZERO32 } from "./bytes.ts";
import type { Making } from "./keygen.ts";
import type { Manifest } from "./manifest.ts";
import type { Mixing } from "./mixing.ts";
import type { Maths } from "./maths.ts";
import type { Told } from "./reports.ts";
import type { Report } from "./notices.ts";
import { Roll } from "./roll.ts";
import type { Entry } from "./roll.ts";
import { LateLists, Rounds } from "./rounds.ts";
import type { Accepted } from "./rules.ts";
import { Signers } from "./signers.ts";
import type { Tally } from "./tally.ts";
import type { Cosigned } from "./tx.ts";
import type { Votes } from "./votes.ts";

export const Phase = {
  enrolment: 5,
  open: 6,
  closed: 7,
  ended: 8,
  final: 9,
  failed: 10,
  cancelled: 11,
} as const;

export interface Closing {
  readonly cast: number;
  readonly tested: number;
  readonly voided: number;
  readonly waiting: readonly Uint8Array[];
  readonly isApproved: boolean;
}

export interface Kiosk {
  readonly sign: Uint8Array;
  readonly curve: Uint8Array;
  readonly label: string;
  tests: number;
  closing: Closing | null;
}

export interface Notice {
  readonly kind: number;
  readonly contest: number;
  readonly option: number;
  readonly texts: readonly string[];
}

/** What officials changed in a unit while the roll stood. */
export interface Changes {
  struck: number;
  added: number;
  changed: number[];
}

/** A running hash of transactions. */
type Run = "cardChanges" | "kiosks" | "closings" | "notices" | "reports" | "layers";

export class State {
  phase = 1;
  readonly signers: Signers;
  readonly roll: Roll;
  votes: Votes | null = null;
  tally: Tally | null = null;
  mixing: Mixing | null = null;
  anchor: Uint8Array = ZERO32;
  shared = 0;
  shares = new Map<number, readonly Uint8Array[]>();
  counts: readonly number[] = [];
  /** C of ranked.md 2.9, once there is a result; null where y seeds the lot. */
  lotSeed: Uint8Array | null = null;
  tests = 0;
  closings = 0;
  readonly kiosks = new Map<number, Kiosk>();
  /** The blocks with `close` and `end`, and when the polls close. */
  closeTime = 0;
  openTime = 0;
  end: { readonly id: Uint8Array; readonly height: number } | null = null;
  endTime = 0;
  closes: number;
  late = 0;
  /** By tracker, in hexadecimal: the height at which a closing listed it. */
  readonly listed = new Map<string, number>();
  /** Blocks that could hold ballots. */
  private readonly polls: { height: number; time: number; isInTime: boolean }[] = [];
  /** Ballots by hour since 1970. */
  readonly hours = new Map<number, number>();
  /** How many of opening, closing and end each trustee signed. */
  readonly steps = new Map<number, number>();
  readonly notices: Notice[] = [];
  readonly decisions: Notice[] = [];
  readonly reports: Report[] = [];
  readonly told: Told[] = [];
  /** What format 1 counts of reports: reports.ts. */
  readonly quotas = new Map<string, number>();
  readonly cardChanges = [0, 0, 0, 0];
  readonly byUnit = new Map<number, Changes>();
  rollChanges = 0;
  struck = 0;
  added = 0;
  private readonly runs = new Map<Run, Uint8Array>();

  constructor(
    private readonly maths: Maths,
    readonly m: Manifest,
    readonly making: Making = new LateLists(maths, m),
  ) {
    this.signers = new Signers(maths, m);
    this.roll = new Roll(maths, m);
    this.closes = m.day.closes;
  }

  /** What an old format has in place of a rule: format1.ts, format2.ts. */
  readonly old: ReadonlyMap<number, Accepted> = new Map();

  /** protocol.md 7.13. */
  isInTime(time: number): boolean {
    if (this.closes === 0 && this.phase === Phase.open) return true;
    return time < (this.closes || this.closeTime) + this.m.day.finishMinutes;
  }

  /** Trustees signed opening, closing or end. */
  stepped(by: Cosigned): void {
    for (const { trustee } of by.list) this.steps.set(trustee, (this.steps.get(trustee) ?? 0) + 1);
  }

  /** protocol.md 7.13: is it time, or does no kiosk owe anything? */
  mayEnd(time: number): boolean {
    if (this.m.day.closesAutomatically) return !this.isInTime(time); // protocol.md 7.19
    return !this.isInTime(time) || ![...this.kiosks.values()].some((k) => this.owes(k));
  }

  /** protocol.md 7.21: the places that count in turnout and bases; vacant ones do not. */
  get voters(): readonly Entry[] {
    return this.roll.entries.filter(
      (entry, place) => !this.roll.isVacant(entry) || this.votes?.changed.has(place),
    );
  }

  /** protocol.md 7.13: no closing, or a listed ballot that never came. */
  owes(kiosk: Kiosk): boolean {
    return (
      kiosk.closing === null ||
      kiosk.closing.waiting.some((t) => !(this.votes as Votes).hasBallot(t))
    );
  }

  /** A block that ends now, without anything that must be alone. */
  hold(height: number, time: number): void {
    if (this.phase === Phase.open || this.phase === Phase.closed) {
      this.polls.push({ height, time, isInTime: this.isInTime(time) });
    }
  }

  /** formats-evidence.md 2.5: whether a block could have held a ballot that was promised so long
   * before. */
  couldHold(tracker: Uint8Array, from: bigint): boolean {
    const listed = this.listed.get(hex(tracker)) ?? Infinity;
    return this.polls.some((b) => BigInt(b.time) >= from && (b.isInTime || b.height >= listed));
  }

  /** Whether the state tells the present step of the ceremony. */
  get isMaking(): boolean {
    return this.phase <= Phase.enrolment;
  }

  run(what: Run, id: Uint8Array): void {
    this.runs.set(what, this.maths.h("run", this.runs.get(what) ?? ZERO32, id));
  }

  /** Before a block is behind it; anchor: that of the block before. */
  hash(): Uint8Array {
    const { roll, votes, making } = this;
    const numbers = [
      roll.isComplete ? u32(roll.entries.length) : u32(0),
      u64(roll.isComplete ? roll.weightSum : 0),
      ...[
        votes?.ballots ?? 0,
        votes?.liveCount ?? 0,
        this.tests,
        this.kiosks.size,
        this.closings,
      ].map(u32),
    ];
    return this.maths.h(
      "state",
      u8(this.phase),
      u32(making.excluded),
      u32(making.acted),
      u32(this.shared),
      ...numbers,
      votes?.root ?? ZERO32,
      this.tally?.digest ?? ZERO32,
      ...this.rest(),
    );
  }

  protected rest(): Uint8Array[] {
    const { making } = this;
    const step =
      this.isMaking && making instanceof Rounds
        ? [u8(making.round), u32(making.members), making.roundBegan, making.stepBegan]
        : [u8(0), u32(0), ZERO32, ZERO32];
    const run = (what: Run): Uint8Array => this.runs.get(what) ?? ZERO32;
    const rest = this.maths.h(
      "rest",
      this.anchor,
      ...step,
      this.signers.y,
      u64(this.isMaking ? making.stepTime : 0),
      u64(this.closeTime),
      u32(this.closes),
      this.roll.root,
      u32(this.rollChanges),
      u32(this.struck),
      u32(this.added),
      run("cardChanges"),
      run("kiosks"),
      run("closings"),
      u32(this.late),
      run("notices"),
      run("reports"),
      ...(this.m.contests.some((c) => c.rankings > 0)
        ? [...(this.mixing?.figures ?? [u8(0), u32(0), u8(0)]), run("layers")]
        : []),
    );
    return [rest];
  }
}
