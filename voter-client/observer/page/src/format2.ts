/** The rules in which format 2 differs from later formats (protocol.md, Appendix A). */
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { Rounds } from "./rounds.ts";
import { trustee } from "./rules.ts";
import type { Accepted } from "./rules.ts";
import { Phase, State } from "./state.ts";
import { Kind } from "./tx.ts";

export class Format2State extends State {
  /** Ceremony complaints are accepted only in phase 3, the complaint step (protocol.md A2). */
  override readonly old = new Map<number, Accepted>([[Kind.complain, [[3], trustee]]]);

  constructor(maths: Maths, m: Manifest) {
    super(maths, m, new Rounds(maths, m));
  }

  /** Whether the key ceremony is still running. It ends before enrolment (protocol.md A2). */
  override get isInCeremony(): boolean {
    return this.phase < Phase.enrolment;
  }

  /** Ballots are accepted while the polls are open and for a grace period (protocol.md A3). */
  override isInTime(time: number): boolean {
    return this.phase === Phase.open || time < this.closeTime + this.m.day.finishMinutes;
  }

  /** Voting may end only after the grace period for ballots has passed (protocol.md A3). */
  override mayEnd(time: number): boolean {
    return !this.isInTime(time);
  }
}
