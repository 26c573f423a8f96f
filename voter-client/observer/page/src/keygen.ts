/** The state machine of the key ceremony (distributed key generation): the part that all manifest
 * formats share (protocol.md 6). format1.ts and rounds.ts complete it. */
import { NOTHING, same, ZERO32 } from "./bytes.ts";
import { bit, Ceremony, count, has } from "./ceremony.ts";
import type { Complaint, Deal, Keys } from "./ceremony.ts";
import { demand, refuse } from "./fault.ts";
import type { Trial } from "./judge.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { Kind } from "./tx.ts";

export const FAILED = 10;
export const ENROLMENT = 5;

export interface FiledComplaint {
  readonly by: number;
  readonly complaint: Complaint;
}

export abstract class KeyGeneration {
  phase = 1; // 1 commit, 2 deal, 3 complain, 4 confirm (format 1), ENROLMENT or FAILED
  excluded = 0;
  /** Bit mask of the trustees whose message for the current step is on the chain. */
  acted = 0;
  keys: Keys | null = null;
  /** The election's public keys as computed before complaints are settled. Unused in format 1. */
  offered: Keys | null = null;
  transcript: Uint8Array = ZERO32;
  stepTime = 0;
  protected deals = new Map<number, Deal>();
  protected complaints: FiledComplaint[] = [];
  protected advanced = false;
  private readonly commits = new Map<number, Uint8Array>();

  constructor(
    protected readonly maths: Maths,
    protected readonly m: Manifest,
  ) {}

  /** The extra fields that follow the body in the signed text of a message of this kind. */
  abstract extraFields(kind: number): Uint8Array[];
  protected abstract readonly ceremony: Ceremony;
  /** Bit mask of the trustees who must send a message in the current step. */
  protected abstract awaited(): number;
  protected abstract receivers(): number[];
  protected abstract demandNew(deal: Deal): void;
  protected abstract finish(id: Uint8Array): void;
  abstract demandAdvance(): void;
  /** The extra signed fields for judging evidence of this kind, or null if not yet known. */
  protected abstract stepOf(kind: number): Uint8Array[] | null;

  protected get all(): number {
    return (1 << this.m.trustees.length) - 1;
  }

  protected get left(): number {
    return this.all & ~this.excluded;
  }

  protected get isTooFew(): boolean {
    return count(this.left) < this.m.threshold;
  }

  demandAwaited(trustee: number): void {
    demand(trustee >= 1 && has(this.awaited(), trustee),
      "no message is expected from this trustee",
    );
    demand(!has(this.acted, trustee), "this trustee has already done this step");
  }

  message(kind: number, trustee: number, message: Uint8Array): void {
    if (kind === Kind.commit) {
      demand(message.length === 32, "a trustee's commitment is not 32 bytes long");
      this.commits.set(trustee, message.slice());
    } else if (kind === Kind.deal) {
      this.deal(trustee, message);
    } else {
      this.complain(trustee, message);
    }
    this.acted |= bit(trustee);
  }

  private deal(trustee: number, message: Uint8Array): void {
    const deal = this.ceremony.readDeal(message.slice(), this.receivers());
    const commit = this.commits.get(trustee) ?? refuse("the trustee did not publish a commitment");
    this.ceremony.demandSound(trustee, deal);
    demand(
      same(this.ceremony.commitOf(trustee, deal), commit),
      "the key contribution does not match the trustee's commitment",
    );
    this.demandNew(deal);
    this.deals.set(trustee, deal);
  }

  protected complain(trustee: number, message: Uint8Array): void {
    this.complaints.push(...this.readList(trustee, message));
  }

  protected readList(trustee: number, message: Uint8Array): FiledComplaint[] {
    const list = this.ceremony.readComplaints(message.slice());
    for (const complaint of list) {
      const deal = this.deals.get(complaint.dealer);
      demand(
        complaint.dealer !== trustee && deal !== undefined,
        "the complaint is not about another trustee's key contribution",
      );
      this.ceremony.demandProved(trustee, complaint, deal);
    }
    return list.map((complaint) => ({ by: trustee, complaint }));
  }

  /** Parses a list of complaints, and rejects a list that an honest trustee could not have
   * signed. */
  protected readHonest(trustee: number, message: Uint8Array): FiledComplaint[] {
    return this.readList(trustee, message);
  }

  /** Bit mask of the trustees at fault: the dealer if the disputed share is invalid, otherwise the
   * trustee who complained (protocol-ceremony.md 7.3). */
  protected judge(): number {
    return this.complaints.reduce(
      (faulty, { by, complaint }) =>
        faulty |
        bit(
          this.ceremony.isGood(by, complaint, this.deals.get(complaint.dealer) as Deal)
            ? by
            : complaint.dealer,
        ),
      0,
    );
  }

  /** Describes how to judge a ceremony message presented as evidence (formats-evidence.md 2.4). */
  trial(kind: number, trustee: number, message: Uint8Array): Trial {
    const receivers = this.receivers();
    const extraFields = this.stepOf(kind) ?? refuse("the evidence cannot be judged yet");
    demand(receivers.includes(trustee), "no message was expected from this trustee");
    if (kind === Kind.deal) {
      return {
        y: NOTHING,
        extraFields,
        longest: 32 * this.m.threshold + 64 + 128 * receivers.length,
        judge: () => this.ceremony.demandSound(trustee, this.ceremony.readDeal(message, receivers)),
      };
    }
    demand(kind === Kind.complain, "this type of message cannot be used as evidence");
    return {
      y: NOTHING,
      extraFields,
      longest: 1 + 97 * (this.m.trustees.length - 1),
      judge: () => void this.readHonest(trustee, message),
    };
  }

  /** Hashes a transaction of the first three steps into `transcript` (protocol.md 6.6). */
  onTx(id: Uint8Array): void {
    this.transcript = this.maths.h("ceremony", this.transcript, id);
  }

  advance(): void {
    this.advanced = true;
  }

  /** Called after each block, with its id. Ends the current step if all expected trustees have
   * acted or an `advance` transaction was applied. */
  end(id: Uint8Array, time: number): void {
    if (this.stepTime === 0) this.stepTime = time;
    if (!this.advanced && (this.awaited() & ~this.acted) !== 0) return;
    this.finish(id);
    this.acted = 0;
    this.advanced = false;
    this.stepTime = time;
  }

  protected silent(): number {
    return this.awaited() & ~this.acted;
  }
}
