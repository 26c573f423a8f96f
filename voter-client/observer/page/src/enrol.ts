/**
 * Applies the transactions that publish and correct the roll, admit kiosks, open the polls and
 * replace voting cards (protocol.md 7.4 to 7.6).
 */
import { isZero, same } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import { demand } from "./fault.ts";
import { isGateway } from "./format4.ts";
import { PAPER, REMOVED } from "./format5.ts";
import * as limits from "./limits.ts";
import { isKeyOfManifest } from "./signers.ts";
import { demandAnchor } from "./rules.ts";
import type { Place } from "./rules.ts";
import { Phase } from "./state.ts";
import type { Changes, State } from "./state.ts";
import { readText } from "./text.ts";
import { purposeOf, readCosigned } from "./tx.ts";
import type { Tx } from "./tx.ts";
import { Votes } from "./votes.ts";

/** The zero-based reason code of a card change that gives a vacant roll entry to a late voter. */
const ADDED = 3;

export function roll(s: State, tx: Tx, r: Reader): void {
  const [index, total] = [r.u16(), r.u16()];
  const entries = r.opaque(4, 0, limits.TX_BYTES);
  const root = r.hash();
  const body = tx.payload.subarray(0, r.at);
  const { yOfRoll } = s.signers;
  s.signers.demand(s.m.registrar.signing, purposeOf(tx.kind), body, r.take(64), yOfRoll);
  r.end();
  s.roll.chunk(index, total, root, entries);
}

export function device(s: State, tx: Tx, r: Reader): void {
  const number = r.u16();
  const [sign, curve] = [r.hash().slice(), r.hash().slice()];
  const label = r.opaque(1, 0, 64);
  const body = tx.payload.subarray(0, r.at);
  const { yOfRoll } = s.signers;
  s.signers.demand(s.m.officer.signing, purposeOf(tx.kind), body, r.take(64), yOfRoll);
  r.end();
  const others = [...s.kiosks.values()].flatMap((k) => [k.sign, k.curve]);
  const isTaken = (key: Uint8Array): boolean =>
    others.some((k) => same(k, key)) || isKeyOfManifest(s.m, key);
  demand(number < limits.KIOSKS && !s.kiosks.has(number),
    "the kiosk number is already in use, or too high",
  );
  demand(s.signers.isKey(sign) && !isZero(curve), "one of the kiosk's keys is invalid");
  demand(!same(sign, curve) && !isTaken(sign) && !isTaken(curve),
    "one of the kiosk's keys is already in use",
  );
  const name = label.length === 0 ? "" : readText(label);
  demand(
    s.m.format < 4 || !/^https?:\/\//.test(name) || isGateway(s.m.remote, name),
    "the kiosk's label is a web address that the manifest does not list",
  );
  s.kiosks.set(number, { sign, curve, label: name, tests: 0, closing: null });
  s.run("kiosks", tx.id);
}

export function open(s: State, tx: Tx, r: Reader, at: Place): void {
  demandAnchor(s, r.hash());
  const [root, count, weightSum, y] = [r.hash(), r.u32(), r.u64(), r.opaque(2, 0, 65535)];
  const by = readCosigned(r);
  r.end();
  demand(s.roll.isComplete, "the voter list is incomplete");
  demand(
    same(root, s.roll.root) &&
      count === s.roll.entries.length &&
      weightSum === BigInt(s.roll.weightSum),
    "the approval is for a different voter list",
  );
  demand(same(y, s.signers.y), "the approval is for a different election key");
  demand(
    s.roll.entries.filter((e) => s.roll.isVacant(e)).length === s.m.vacantKeys.size,
    "the voter list is missing a place for a late voter",
  );
  demand(at.time >= s.m.day.opens, "the polls were opened before the opening time");
  s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), tx.payload.subarray(0, by.at), by);
  s.stepped(by);
  s.openTime = at.time;
  s.votes = new Votes(at.maths, s.roll);
  s.making.acted = 0;
  s.phase = Phase.open;
}

const changesOf = (s: State, style: number): Changes => {
  const unit = s.m.styles[style]?.unit ?? 0;
  const changes = s.byUnit.get(unit) ?? { struck: 0, added: 0, changed: [] };
  s.byUnit.set(unit, changes);
  return changes;
};

/** Checks the signatures of both the registrar and the officer (protocol.md 5.5). */
function both(s: State, tx: Tx, r: Reader, y: Uint8Array): void {
  const body = tx.payload.subarray(0, r.at);
  s.signers.official(r, "registrar", purposeOf(tx.kind), body, y);
  s.signers.official(r, "officer", purposeOf(tx.kind), body, y);
  r.end();
}

export function rollChange(s: State, tx: Tx, r: Reader): void {
  const root = r.hash();
  const [struck, added] = [r.opaque(4, 0, limits.TX_BYTES), r.opaque(4, 0, limits.TX_BYTES)];
  const [newRoot, count, weightSum] = [r.hash(), r.u32(), r.u64()];
  both(s, tx, r, s.signers.yOfRoll);
  demand(s.roll.isComplete, "the voter list is incomplete");
  const [gone, come] = s.roll.change(root, struck, added, newRoot);
  demand(
    count === s.roll.entries.length && weightSum === BigInt(s.roll.weightSum),
    "the correction states the wrong number of voters or the wrong total weight",
  );
  for (const style of gone) changesOf(s, style).struck++;
  for (const { style } of come) changesOf(s, style).added++;
  s.rollChanges++;
  s.struck += gone.length;
  s.added += come.length;
}

interface Change {
  readonly place: number;
  readonly oldKey: Uint8Array;
  readonly newKey: Uint8Array;
  readonly reason: number;
}

const TWO_SIGNATURES_BYTES = 130;

/** Parses up to `most` card changes, which share one reason (protocol.md 7.24). */
function readChanges(r: Reader, most: number): Change[] {
  const changes: Change[] = [];
  do {
    const place = r.u32();
    const [oldKey, newKey] = [r.opaque(2, 32, 32), r.opaque(2, 32, 32)];
    const [reason, last] = [r.u8() - 1, changes.at(-1)];
    demand(
      last === undefined || (place > last.place && reason === last.reason),
      "the replaced cards are out of order, or have different reasons",
    );
    changes.push({ place, oldKey, newKey, reason });
  } while (r.left > TWO_SIGNATURES_BYTES && changes.length < most);
  return changes;
}

function applyChange(s: State, { place, oldKey, newKey, reason }: Change, at: Place): void {
  const limit = s.m.day.cardChanges[reason];
  const done = s.cardChanges[reason];
  demand(limit !== undefined && done !== undefined, "a card was replaced for an unknown reason");
  demand((reason === ADDED) === s.roll.isVacant({ key: oldKey }),
    "the reason given for replacing a card does not apply to that card",
  );
  demand(done < limit, "too many cards were replaced for this reason");
  demand(at.maths.isPublic(newKey), "the new card's key is invalid");
  const votes = s.votes as Votes;
  votes.change(s.roll, place, oldKey, newKey);
  // protocol.md 7.25
  demand(
    !s.removed.has(place) && (!s.papers.has(place) || reason === REMOVED),
    "a card was replaced after the member was removed, or had voted on paper",
  );
  s.papers.delete(place);
  if (reason === PAPER) s.papers.add(place);
  if (reason === REMOVED) s.removed.add(place);
  s.cardChanges[reason] = done + 1;
  changesOf(s, votes.entry(place).style).changed.push(place);
}

/** Applies card changes signed by the registrar and the officer (protocol.md 7.24). */
export function cardChange(s: State, tx: Tx, r: Reader, at: Place): void {
  const changes = readChanges(r, s.m.format >= 5 ? limits.CHANGES : 1);
  both(s, tx, r, s.signers.y);
  for (const change of changes) applyChange(s, change, at);
  s.run("cardChanges", tx.id);
}
