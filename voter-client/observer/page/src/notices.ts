/** Applies notices, decisions on the result, and cancellations (protocol.md 7.16, 7.17). */
import { NOTHING, same } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import { allowsRunOff } from "./manifest_slate.ts";
import { demandAnchor } from "./rules.ts";
import type { Place } from "./rules.ts";
import { Phase } from "./state.ts";
import type { Notice, State } from "./state.ts";
import { readText } from "./text.ts";
import { purposeOf, readCosigned } from "./tx.ts";
import type { Tx } from "./tx.ts";

/** The option or contest index of a notice that concerns a whole contest or the whole election. */
export const WHOLE = 65535;
export const WITHDRAWAL = 2;
export const CalledOff = 3;
const NAMED = 4;
export const RUN_OFF = 5;

/** Naming a placeholder candidate is allowed only while there are fewer notices than this. */
export const NOTICES = 64;

/** The notices that named a contest's placeholder candidates, in order (protocol.md 7.16). */
export const namesOf = (s: State, contest: number): Notice[] =>
  s.notices.filter((n) => n.kind === NAMED && n.contest === contest);

const readTexts = (s: State, r: Reader): string[] =>
  s.m.languages.map(() => readText(r.opaque(2, 1, limits.REPORT_TEXT)));

function readNotice(s: State, tx: Tx, r: Reader, kinds: number, before: readonly Notice[]): Notice {
  const number = r.u16();
  const subject = { kind: r.u8(), contest: r.u16(), option: r.u16() };
  const hasElection = subject.kind === RUN_OFF ? r.u8() : 0;
  demand(
    hasElection === 0 || (hasElection === 1 && !same(r.hash(), s.m.id)),
    "the run-off's fingerprint is invalid",
  );
  const notice = { ...subject, texts: readTexts(s, r) };
  const body = tx.payload.subarray(0, r.at);
  s.signers.official(r, "officer", purposeOf(tx.kind), body, NOTHING);
  const by = readCosigned(r);
  r.end();
  s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), body, by, NOTHING);
  demand(number === before.length + 1, "the notice's number is out of sequence");
  demand(notice.kind >= 1 && notice.kind <= kinds, "the notice is of an unknown type");
  return notice;
}

function demandOption(contests: State["m"]["contests"], { contest, option }: Notice): void {
  const there = contests[contest] ?? refuse("there is no such contest");
  demand(option === WHOLE || option < there.options.length, "there is no such option");
}

/** Applies a notice: a correction, a withdrawal, a cancelled contest, or the name of a placeholder
 * candidate (protocol.md 7.16). */
export function notice(s: State, tx: Tx, r: Reader): void {
  const said = readNotice(s, tx, r, s.m.format > 2 ? NAMED : CalledOff, s.notices);
  demandOption(s.m.contests, said);
  demand(said.kind !== WITHDRAWAL || said.option !== WHOLE,
    "a withdrawal does not say which option is withdrawn",
  );
  demand(said.kind !== WITHDRAWAL || said.option !== s.m.contests[said.contest]?.reopen,
    "the option that re-opens nominations cannot be withdrawn",
  );
  demand(said.kind !== CalledOff || said.option === WHOLE,
    "only a whole contest can be called off",
  );
  if (said.kind === NAMED) {
    const next = (s.m.contests[said.contest]?.sure ?? 0) + namesOf(s, said.contest).length;
    demand(s.phase < Phase.open, "a candidate was added after the polls opened");
    demand(s.notices.length < NOTICES,
      "a candidate was added after the limit on notices was reached",
    );
    demand(said.option === next, "a candidate was not added in the next free place");
  }
  s.notices.push(said);
  s.run("notices", tx.id);
}

export function decision(s: State, tx: Tx, r: Reader): void {
  const said = readNotice(s, tx, r, s.m.format >= 10 ? RUN_OFF : 4, s.decisions);
  if (said.contest === WHOLE) demand(said.option === WHOLE,
    "a decision names an option but no contest",
  );
  else demandOption(s.m.posts, said);
  const post = s.m.posts[said.contest];
  demand(
    said.kind !== RUN_OFF ||
      (post !== undefined && allowsRunOff(post) && ![WHOLE, post.reopen].includes(said.option)),
    "no run-off can elect this option",
  );
  s.decisions.push(said);
  s.run("notices", tx.id);
}

export function cancel(s: State, tx: Tx, r: Reader, at: Place): void {
  demandAnchor(s, r.hash());
  if (r.flag()) s.successorInCancel = r.hash().slice();
  readTexts(s, r);
  const by = readCosigned(r);
  r.end();
  s.signers.cosigned(
    s.making.excluded,
    purposeOf(tx.kind),
    tx.payload.subarray(0, by.at),
    by,
    NOTHING,
  );
  s.signers.y = s.making.offered?.y ?? NOTHING;
  s.endTime = at.time;
  s.phase = Phase.cancelled;
}
