/** The key ceremony from format 2 on, which restarts in a new round when a dealer or complainant is
 * excluded (protocol.md 6), and its extension for late lists of complaints (6.9). */
import { hex, same, u32, u8, ZERO32 } from "./bytes.ts";
import { Ceremony, count, members } from "./ceremony.ts";
import type { Deal, Keys } from "./ceremony.ts";
import { demand } from "./fault.ts";
import { ENROLMENT, FAILED, KeyGeneration } from "./keygen.ts";
import type { FiledComplaint } from "./keygen.ts";
import { Kind } from "./tx.ts";

/** A ceremony whose rounds have three steps: commit, deal and complain (protocol.md 6.1). */
export class Rounds extends KeyGeneration {
  round = 1;
  /** The transcript hash at the start of the round (R) and of the current step (S). */
  roundBegan: Uint8Array = ZERO32;
  stepBegan: Uint8Array = ZERO32;
  members = 0;
  protected ceremony = new Ceremony(this.maths, this.m, [ZERO32]);
  private readonly used = new Set<string>();
  /** The value of S for this round's deal and complain steps; null until the step begins. */
  private dealing: Uint8Array | null = null;
  private complaining: Uint8Array | null = null;

  extraFields(): Uint8Array[] {
    return [this.stepBegan];
  }

  protected stepOf(kind: number): Uint8Array[] | null {
    const step = kind === Kind.deal ? this.dealing : this.complaining;
    return step === null ? null : [step];
  }

  protected awaited(): number {
    return this.phase === 1 ? this.left : this.members;
  }

  protected receivers(): number[] {
    return members(this.members);
  }

  /** Rejects a deal that reuses an earlier commitment or one-time key (protocol.md 6.4). */
  protected demandNew(deal: Deal): void {
    const all = [...deal.c, ...deal.parcels.map((p) => p.e)].map(hex);
    demand(!all.some((e) => this.used.has(e)),
      "a key contribution reuses a value from an earlier one",
    );
    for (const e of all) this.used.add(e);
  }

  /** An empty list of complaints must carry a hash that confirms the election's public keys
   * (protocol.md 6.5). */
  protected override readList(trustee: number, message: Uint8Array): FiledComplaint[] {
    if (message[0] !== 0) return super.readList(trustee, message);
    const keys = this.ceremony.confirmation(this.complaining as Uint8Array, this.offered as Keys);
    demand(same(message.subarray(1), keys), "a trustee confirmed different keys");
    return [];
  }

  /** The complain step may end only after a complaint, or once a threshold of trustees has sent a
   * list (protocol.md 6.3). */
  demandAdvance(): void {
    demand(
      this.phase !== 3 || this.complaints.length > 0 || count(this.acted) >= this.m.threshold,
      "too few trustees have sent their lists of complaints",
    );
  }

  protected finish(): void {
    const before = this.excluded;
    if (this.phase < 3) this.excluded |= this.silent();
    else this.excluded |= this.judge();
    if (this.isTooFew) {
      this.phase = FAILED;
    } else if (this.phase > 1 && this.excluded !== before) {
      this.again();
    } else if (this.phase === 1) {
      this.members = this.left;
      this.phase = 2;
    } else if (this.phase === 2) {
      this.offered = this.ceremony.keys(this.deals);
      this.phase = this.offered === null ? FAILED : 3;
    } else {
      this.keys = this.offered;
      this.phase = ENROLMENT;
    }
    if (this.phase !== ENROLMENT) this.stepBegan = this.transcript;
    if (this.phase === 2) this.dealing = this.stepBegan;
    if (this.phase === 3) this.complaining = this.stepBegan;
  }

  /** Starts a new round without the excluded trustees (protocol.md 6.7). */
  private again(): void {
    this.transcript = this.maths.h(
      "ceremony-round",
      this.transcript,
      u8(this.round),
      u32(this.excluded),
    );
    this.round++;
    this.keys = null;
    this.offered = null;
    this.dealing = null;
    this.complaining = null;
    this.members = 0;
    this.deals = new Map();
    this.complaints = [];
    this.roundBegan = this.transcript;
    this.ceremony = new Ceremony(this.maths, this.m, [this.transcript]);
    this.phase = 1;
  }
}

/** Accepts a trustee's late list of complaints until the polls open (protocol.md 6.9). */
export class LateLists extends Rounds {
  /** A late list is accepted only if all its complaints are justified (protocol.md 6.9). */
  protected override complain(trustee: number, message: Uint8Array): void {
    if (this.phase === ENROLMENT) this.readHonest(trustee, message);
    super.complain(trustee, message);
  }

  /** Rejects a complaint about a valid share (protocol.md 6.9; formats-evidence.md 2.4). */
  protected override readHonest(trustee: number, message: Uint8Array): FiledComplaint[] {
    const list = this.readList(trustee, message);
    const isFalse = ({ by, complaint }: FiledComplaint): boolean =>
      this.ceremony.isGood(by, complaint, this.deals.get(complaint.dealer) as Deal);
    demand(!list.some(isFalse), "a trustee complained about a valid key share");
    return list;
  }

  override end(id: Uint8Array, time: number): void {
    const sent = this.acted;
    if (this.phase !== ENROLMENT) {
      super.end(id, time);
      if (this.phase === ENROLMENT) this.acted = sent;
    } else if (this.complaints.length > 0) {
      this.finish();
      this.acted = 0;
      this.stepTime = time;
    }
  }
}
