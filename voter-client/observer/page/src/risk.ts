/** How much fraud the ballot audits at kiosks could detect. It mirrors common/explain/risk.c and
 * site/risks.c. */
import { exactly, inSentence } from "./fact.ts";
import type { Fact } from "./fact.ts";
import { isGateway } from "./gateways.ts";
import type { Manifest } from "./manifest.ts";
import { caught, TARGET_PERCENT, wanted } from "./odds.ts";
import type { Machine } from "./odds.ts";
import { marginOf } from "./result_query.ts";
import type { Result } from "./results.ts";
import { number } from "./say.ts";
import type { State } from "./state.ts";

export interface Risk {
  /** One entry per kiosk with a close-of-poll report, then one for any unaccounted ballots. */
  readonly machines: readonly Machine[];
  /** Ballots that no kiosk's close-of-poll report accounts for; they count as unaudited. */
  readonly unaccounted: number;
  readonly tests: number;
  /** The number of kiosks, not counting gateways. */
  readonly kiosks: number;
  /** The fewest audits at one kiosk. */
  readonly least: number;
}

const ballotsOf = (machines: readonly Machine[]): number =>
  machines.reduce((sum, m) => sum + m.ballots, 0);

export function riskOf(m: Manifest, state: State): Risk {
  const kiosks = [...state.kiosks]
    .sort(([a], [b]) => a - b)
    .flatMap(([, k]) => (isGateway(m.remote, k.label) ? [] : [k]));
  const closed = kiosks.flatMap(({ closing, tests }) =>
    closing === null ? [] : [{ ballots: closing.cast, tests }],
  );
  const unaccounted = Math.max(0, (state.votes?.ballots ?? 0) - ballotsOf(closed));
  const tests = kiosks.map((k) => k.tests);
  return {
    machines: unaccounted === 0 ? closed : [...closed, { ballots: unaccounted, tests: 0 }],
    unaccounted,
    tests: tests.reduce((sum, n) => sum + n, 0),
    kiosks: kiosks.length,
    least: tests.length === 0 ? 0 : Math.min(...tests),
  };
}

export const auditFacts = ({ tests, kiosks, least, unaccounted }: Risk): Fact[] => [
  inSentence("audit-summary", tests > 0 && number(tests)),
  inSentence(
    "audits",
    tests > 0 && number(tests),
    ...(tests > 0 && kiosks > 1 ? [kiosks, least] : []),
    unaccounted > 0 && number(unaccounted),
  ),
];

/** The facts about one contest's audit coverage. The caller prefixes their data-fact keys with the
 * contest's index. */
export function riskFacts({ machines }: Risk, r: Result, all: readonly Result[]): Fact[] {
  const title = exactly("risk-title", r.title);
  const changed = marginOf(r, all);
  if (changed === 0) return [title];
  return [
    title,
    inSentence("narrowest", number(changed)),
    exactly("chance", `${caught(machines, changed)} %`),
    inSentence("audits-wanted", number(wanted(ballotsOf(machines), changed)), TARGET_PERCENT),
  ];
}
