/** Applies statements from the hall, and the next vote (hall.md §3, §5). */
import { NOTHING, same } from "./bytes.ts";
import type { Reader } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import * as limits from "./limits.ts";
import { demandAnchor } from "./rules.ts";
import { keyOf, readParty, Role } from "./signers.ts";
import type { Party } from "./signers.ts";
import { Phase } from "./state.ts";
import type { State } from "./state.ts";
import { purposeOf, readCosigned } from "./tx.ts";
import type { Tx } from "./tx.ts";

export const Subject = { register: 1, handCount: 2 } as const;
const MAX_STATEMENTS = 16;
export const IDENTICAL = 5;

/** Whether the register bounds some contest's majority of those present (hall.md §8). */
export const countsPresent = ({ hall, format, contests }: State["m"]): boolean =>
  hall !== null && format >= 10 && contests.some((c) => c.outcome?.of === "cards");

export interface HallStatement {
  readonly by: Party;
  readonly subject: number;
  /** `index` is a unit or a contest, and `count` the signatures or the papers. */
  readonly entries: readonly Readonly<
    Record<"index" | "count" | "finding" | "withoutCard" | "decisions", number>
  >[];
}

function demandEntries(s: State, { subject, entries }: HallStatement): void {
  const { m, phase } = s;
  const findings = m.format >= 10 ? IDENTICAL : IDENTICAL - 1;
  const isHandCount = subject === Subject.handCount;
  demand(
    subject === Subject.register ||
      (isHandCount && m.hall?.hasPaperRecord === true && phase === Phase.final),
    "the statement's subject is not allowed",
  );
  demand(entries.length > 0, "the statement is empty");
  entries.forEach(({ index, count, finding, withoutCard, decisions }, i) => {
    const isKnown = isHandCount
      ? index < m.contests.length && finding >= 1 && finding <= findings
      : m.styles.some((style) => style.unit === index);
    demand(
      isKnown && index > (entries[i - 1]?.index ?? -1) && count <= limits.VOTERS,
      "an entry of the statement is invalid",
    );
    demand(
      withoutCard <= (countsPresent(m) ? limits.VOTERS : 0) && decisions <= s.decisions.length,
      "an entry of the statement is invalid",
    );
  });
}

export function statement(s: State, tx: Tx, r: Reader): void {
  const [by, number, subject] = [readParty(r), r.u8(), r.u8()];
  const entries = Array.from({ length: r.u16() }, () => ({
    index: r.u16(),
    count: r.u32(),
    finding: subject === Subject.handCount ? r.u8() : 0,
    withoutCard: s.m.format >= 10 && subject === Subject.register ? r.u32() : 0,
    decisions: s.m.format >= 10 && subject === Subject.handCount ? r.u16() : 0,
  }));
  const body = tx.payload.subarray(0, r.at);
  const key =
    (by.role === Role.node ? null : keyOf(s.m, by)) ?? refuse("the sender may not make statements");
  s.signers.demand(key, purposeOf(tx.kind), body, r.take(64), NOTHING);
  r.end();
  const earlier = s.statements.filter((o) => o.by.role === by.role && o.by.index === by.index);
  demand(
    number === earlier.length + 1 && number <= MAX_STATEMENTS,
    "the statement's number is out of sequence",
  );
  demandEntries(s, { by, subject, entries });
  s.statements.push({ by, subject, entries });
  s.run("reports", tx.id);
}

export function nextVote(s: State, tx: Tx, r: Reader): void {
  demandAnchor(s, r.hash());
  const successor = r.hash().slice();
  const seen = s.m.format >= 10 ? r.u8() : 0;
  demand(seen <= s.statements.length, "the signers cannot have seen so many statements");
  const body = tx.payload.subarray(0, r.at);
  s.signers.official(r, "officer", purposeOf(tx.kind), body, NOTHING);
  const by = readCosigned(r);
  r.end();
  s.signers.cosigned(s.making.excluded, purposeOf(tx.kind), body, by, NOTHING);
  demand(s.successor === null, "the next vote has already been named");
  demand(
    !same(successor, s.m.id) && same(successor, s.successorInCancel ?? successor),
    "this election cannot be the next vote",
  );
  s.successor = successor;
  s.statementsSeen = seen;
  s.run("notices", tx.id);
}
