/** Applies the transactions of the voting period: ballots, audits, closing the polls, the kiosks'
 * close-of-poll reports, and the end of voting (protocol.md 7.7 to 7.10, 7.13). */
import { hex, same } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import { has } from "./ceremony.ts";
import { demand, refuse } from "./fault.ts";
import { isGateway } from "./format4.ts";
import * as limits from "./limits.ts";
import { Mixing } from "./mixing.ts";
import { ascend } from "./roll.ts";
import { demandAnchor } from "./rules.ts";
import type { Place } from "./rules.ts";
import { Phase } from "./state.ts";
import type { Kiosk, State } from "./state.ts";
import { Tally } from "./tally.ts";
import { purposeOf, readCosigned } from "./tx.ts";
import type { Cosigned, Tx } from "./tx.ts";
import type { Ballot, Test } from "./ballot.ts";
import type { Votes } from "./votes.ts";

/** Applies a cast ballot. Its proofs and signatures are verified separately, in batch.ts. */
export function ballot(s: State, tx: Tx, _: Reader, at: Place): void {
  const b = tx.ballot as Ballot;
  const isLate = s.phase === Phase.closed;
  demand(s.isInTime(at.time) || s.listed.has(hex(b.tracker)), "the ballot arrived too late");
  const voter = hex(b.credential.key);
  demand(!at.voters.has(voter), "this voter has another ballot in the same block");
  at.voters.add(voter);
  const place = (s.votes as Votes).placeNow(b.credential.key);
  // protocol.md 7.25
  demand(!s.removed.has(place), "the ballot comes from a card that is not on the voter list");
  demand(!s.isClosedToMembers(at.time) || s.papers.has(place), "the ballot arrived too late");
  (s.votes as Votes).add(b);
  if (isLate) s.late++;
  const hour = Math.floor(at.time / 60);
  s.hours.set(hour, (s.hours.get(hour) ?? 0) + 1);
}

export function kioskOf(s: State, number: number, key: Uint8Array): Kiosk {
  const kiosk = s.kiosks.get(number) ?? refuse("the kiosk was never registered");
  demand(same(kiosk.sign, key), "the key does not belong to this kiosk");
  return kiosk;
}

export function test(s: State, tx: Tx): void {
  const t = tx.test as Test;
  const kiosk = kioskOf(s, t.kiosk, t.kioskKey);
  s.signers.demand(kiosk.sign, purposeOf(tx.kind), t.signed, t.signature);
  demand(!isGateway(s.m.remote, kiosk.label), "a ballot audit cannot come from a gateway");
  demand(kiosk.tests < s.m.testsPerKiosk, "the kiosk has reached its limit of tests");
  (s.votes as Votes).test(t);
  kiosk.tests++;
  s.tests++;
}

/** `close` and `end` need the signatures of a threshold of trustees, unless nodes submit them
 * automatically (protocol.md 7.18, 7.19). */
function demandSigners(s: State, tx: Tx, by: Cosigned, isAutomatic: boolean): void {
  if (isAutomatic) demand(by.list.length === 0, "an automatic step must not have signatures");
  else s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), tx.payload.subarray(0, by.at), by);
  s.stepped(by);
}

export function close(s: State, tx: Tx, r: Reader, at: Place): void {
  demandAnchor(s, r.hash());
  const by = readCosigned(r);
  r.end();
  demand(at.time >= s.closes, "the polls were closed before the closing time");
  demandSigners(s, tx, by, s.m.day.closesAutomatically);
  s.closeTime = at.time;
  s.phase = Phase.closed;
}

export function extend(s: State, tx: Tx, r: Reader): void {
  demandAnchor(s, r.hash());
  const closes = r.u32();
  const membersClose = s.membersClose > 0 ? r.u32() : 0; // protocol.md 7.27
  const by = readCosigned(r);
  r.end();
  const gains = [closes - s.closes, membersClose - s.membersClose];
  demand(membersClose <= closes, "the members' deadline is after the closing time");
  demand(s.m.day.closes > 0 && Math.min(...gains) >= 0 && Math.max(...gains) > 0,
    "the new closing time is not later than the old one",
  );
  s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), tx.payload.subarray(0, by.at), by);
  s.closes = closes;
  s.membersClose = membersClose;
  if (membersClose > 0) s.run("cardChanges", tx.id);
}

export function closing(s: State, tx: Tx, r: Reader, at: Place): void {
  const kiosk = kioskOf(s, r.u16(), r.hash());
  const [cast, tested, voided] = [r.u32(), r.u32(), r.u32()];
  r.hash();
  const waiting = Array.from({ length: r.u16() }, () => r.hash().slice());
  const body = tx.payload.subarray(0, r.at);
  s.signers.demand(kiosk.sign, purposeOf(tx.kind), body, r.take(64));
  demand(kiosk.closing === null, "the kiosk has already closed");
  demand(waiting.length <= limits.WAITING && ascend(waiting),
    "the kiosk's list of unsent ballots is too long or out of order",
  );
  const by = readCosigned(r);
  const isApproved = by.list.length > 0;
  if (isApproved) s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), body, by);
  else demand(waiting.length === 0 || s.isInTime(at.time),
    "the kiosk's closing report is late, and the trustees have not approved it",
  );
  r.end();
  kiosk.closing = { cast, tested, voided, waiting, isApproved };
  for (const tracker of waiting.map(hex)) {
    if (!s.listed.has(tracker)) s.listed.set(tracker, at.height);
  }
  s.closings++;
  s.run("closings", tx.id);
}

export function end(s: State, tx: Tx, r: Reader, at: Place): void {
  demandAnchor(s, r.hash());
  const named = Array.from({ length: r.u16() }, () => r.u16());
  const by = readCosigned(r);
  r.end();
  demand(s.mayEnd(at.time), "this step came too early");
  demand(
    named.every((k, i) => k > (named[i - 1] ?? -1) && s.kiosks.has(k)),
    "the list of kiosks that have not closed is invalid",
  );
  demand(
    [...s.kiosks].every(([number, k]) => named.includes(number) || !s.owes(k)),
    "the list of kiosks that have not closed is incomplete",
  );
  demandSigners(s, tx, by, s.m.day.closesAutomatically && named.length === 0);
  const { lists } = addUp(s, at);
  const left = s.m.trustees.map((_, i) => i + 1).filter((j) => !has(s.making.excluded, j));
  s.mixing = new Mixing(s, lists, by.list.length > 0 ? by.list.map((x) => x.trustee) : left, at);
}

export function addUp(s: State, at: Place): Tally {
  // Kind 3 calls a contest off.
  const calledOff = new Set(s.notices.filter((n) => n.kind === 3).map((n) => n.contest));
  s.tally = new Tally(at.maths, s.m, s.votes as Votes, calledOff);
  s.endTime = at.time;
  s.phase = Phase.ended;
  return s.tally;
}
