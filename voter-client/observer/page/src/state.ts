/** The state of the election after each block, and its hash (protocol.md 7.12). */
import { u32, u64, u8, ZERO32 } from "./bytes.ts";
import type { HallStatement } from "./hall_rules.ts";
import type { KeyGeneration } from "./keygen.ts";
import type { Manifest } from "./manifest.ts";
import type { Mixing } from "./mixing.ts";
import type { Maths } from "./maths.ts";
import type { FiledReport } from "./reports.ts";
import type { Report } from "./incident_reports.ts";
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
  readonly waiting: readonly Uint8Array[]; // trackers of ballots that the kiosk has yet to deliver
  readonly isApproved: boolean;
}

export interface Kiosk {
  readonly sign: Uint8Array;
  readonly curve: Uint8Array; // its ZeroMQ CURVE key
  readonly label: string;
  tests: number;
  closing: Closing | null;
}

export interface Notice {
  readonly kind: number;
  readonly contest: number;
  readonly option: number;
  readonly texts: readonly string[];
  /** Set by the slate on a lot or run-off whose option was not tied (run-off.md 2.4, 2.5). */
  readonly isAhead?: boolean;
}

/** For one district: how many roll entries were removed and added, and the roll indices of the
 * voters who were given a new card. */
export interface Changes {
  struck: number;
  added: number;
  changed: number[];
}

/** The names of the running hashes, each of which chains one category of transactions. */
type Run = "cardChanges" | "kiosks" | "closings" | "notices" | "reports" | "layers";

export class State {
  phase = 1;
  readonly signers: Signers;
  readonly roll: Roll;
  votes: Votes | null = null;
  tally: Tally | null = null;
  mixing: Mixing | null = null;
  anchor: Uint8Array = ZERO32; // the id of the block with the latest phase change
  shared = 0; // bit mask of the trustees who have sent a decryption share
  shares = new Map<number, readonly Uint8Array[]>();
  counts: readonly number[] = [];
  /** The decrypted element C that seeds STV tie-breaks (ranked.md 2.9). While it is null, the
   * election public key is the seed. */
  lotSeed: Uint8Array | null = null;
  tests = 0;
  closings = 0;
  readonly kiosks = new Map<number, Kiosk>();
  /** Block times in minutes since 1970. `closes`, below, is the scheduled closing time. */
  closeTime = 0;
  openTime = 0;
  end: { readonly id: Uint8Array; readonly height: number } | null = null;
  endTime = 0;
  closes: number;
  membersClose: number;
  /** The roll indices of members who voted on paper, and of members who were removed. */
  readonly papers = new Set<number>();
  readonly removed = new Set<number>();
  late = 0; // ballots recorded after the polls closed
  /** Maps a tracker (hex) to the height at which a close-of-poll report first listed it. */
  readonly listed = new Map<string, number>();
  /** The blocks that could have contained ballots. */
  readonly polls: { height: number; time: number; isInTime: boolean }[] = [];
  /** The number of ballots received in each hour, counted from 1970. */
  readonly hours = new Map<number, number>();
  /** How many phase changes (open, close, end) each trustee signed. */
  readonly steps = new Map<number, number>();
  readonly notices: Notice[] = [];
  readonly decisions: Notice[] = [];
  readonly reports: Report[] = [];
  readonly statements: HallStatement[] = [];
  /** The fingerprints that `next-vote` and `cancel` name (hall.md 5.2). */
  successor: Uint8Array | null = null;
  successorInCancel: Uint8Array | null = null;
  /** How many statements the signers of `next-vote` had seen (hall.md 8.3). */
  statementsSeen = Infinity;
  readonly oldReports: FiledReport[] = []; // those of format 1
  /** Counters that enforce format 1's limits on reports (see reports.ts). */
  readonly quotas = new Map<string, number>();
  /** Changes by reason: lost, proxy given, proxy withdrawn, late voter added, paper, removed. */
  readonly cardChanges = [0, 0, 0, 0, 0, 0];
  readonly byUnit = new Map<number, Changes>();
  rollChanges = 0;
  struck = 0;
  added = 0;
  private readonly runs = new Map<Run, Uint8Array>();

  constructor(
    private readonly maths: Maths,
    readonly m: Manifest,
    /** The key ceremony. */
    readonly making: KeyGeneration = new (m.format >= 3 ? LateLists : Rounds)(maths, m),
  ) {
    this.signers = new Signers(maths, m);
    this.roll = new Roll(maths, m);
    this.closes = m.day.closes;
    this.membersClose = m.day.membersClose;
  }

  /** Transaction rules that format 1 overrides (see format1.ts). */
  readonly old: ReadonlyMap<number, Accepted> = new Map();

  /** Records which trustees signed an `open`, `close` or `end` transaction. */
  stepped(by: Cosigned): void {
    for (const { trustee } of by.list) this.steps.set(trustee, (this.steps.get(trustee) ?? 0) + 1);
  }

  /** The roll entries that count towards turnout and majorities: all except unused placeholders for
   * late voters (protocol.md 7.21), and removed members (protocol.md 7.25). */
  get voters(): readonly Entry[] {
    return this.roll.entries.filter(
      (entry, place) =>
        !this.removed.has(place) && (!this.roll.isVacant(entry) || this.votes?.changed.has(place)),
    );
  }

  /** Whether the key ceremony can still change, so that its step is part of the state hash.
   * Before format 3, it ends before enrolment (protocol.md A2). */
  get isInCeremony(): boolean {
    return this.m.format >= 3 ? this.phase <= Phase.enrolment : this.phase < Phase.enrolment;
  }

  run(what: Run, id: Uint8Array): void {
    this.runs.set(what, this.maths.h("run", this.runs.get(what) ?? ZERO32, id));
  }

  /** The state hash. Call it before `anchor` is updated for the current block. */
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
      this.isInCeremony && making instanceof Rounds
        ? [u8(making.round), u32(making.members), making.roundBegan, making.stepBegan]
        : [u8(0), u32(0), ZERO32, ZERO32];
    const run = (what: Run): Uint8Array => this.runs.get(what) ?? ZERO32;
    const rest = this.maths.h(
      "rest",
      this.anchor,
      ...step,
      this.signers.y,
      u64(this.isInCeremony ? making.stepTime : 0),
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
