/** The facts that a result page may state about a count in rounds. */
import type { Stage } from "./count/rule.ts";
import { eliminates, standing } from "./count/stages.ts";
import { exactly, inSentence, labelled, required, row } from "./fact.ts";
import type { Fact, Value } from "./fact.ts";
import { detailsOf, labelOf, namesOf } from "./outcome_words.ts";
import { withStatus } from "./result_query.ts";
import type { Result, Rounds } from "./results.ts";
import { number, say } from "./say.ts";

/** The protected options of the last count, and those that it leaves out (ranked.md 9.2). */
const recountOf = (rounds: Rounds): Record<"kept" | "passedOver", readonly number[]> =>
  rounds.earlier.at(-1) ?? { kept: rounds.protected, passedOver: [] };

const inBallotOrder = (r: Result, options: readonly number[]): Value[] =>
  namesOf(r, [...options].sort((a, b) => a - b));

/** A sort key that ranks winners highest, then others by how long they stayed in the count. */
function stayed(stages: readonly Stage[], option: number): number {
  const elected = stages.findIndex((s) => s.elected.includes(option));
  const out = stages.findIndex((s) => eliminates(s, option));
  return elected >= 0 ? 2 * stages.length - elected : out >= 0 ? out : stages.length;
}

const hasFractions = ({ stages, decimals }: Rounds): boolean =>
  stages.some((s) => [s.quota, ...s.votes].some((v) => Number(v) % 10 ** decimals !== 0));

/** Formats the figures of a count, with decimals only if one of them has a fraction. */
function figuresOf(rounds: Rounds): (n?: bigint) => string {
  const decimals = hasFractions(rounds) ? rounds.decimals : 0;
  return (n = 0n) => number(Number(n) / 10 ** (rounds.decimals - decimals), decimals);
}

/** The same with at most two decimals. */
function roundedOf(rounds: Rounds): (n?: bigint) => string {
  const [one, places] = [BigInt(10 ** rounds.decimals), hasFractions(rounds) ? 2 : 0];
  return (n = 0n) => number(Number((BigInt(10 ** places) * n + one / 2n) / one), places);
}

/** The chart of common/explain/result_chart.h. */
function chartFacts(r: Result, rounds: Rounds): Fact[] {
  const [{ stages, order }, rounded] = [rounds, roundedOf(rounds)];
  const cells = (o: number): Value[] => {
    const won = stages.findIndex((s) => s.elected.includes(o));
    const out = stages.findIndex((s) => eliminates(s, o));
    if (recountOf(rounds).passedOver.includes(o)) return [];
    if (won >= 0) return [say("round %u", won + 1), rounded(stages[won]?.votes[o])];
    if (out >= 0) return [say("out in round %u", out + 1), rounded(stages[out - 1]?.votes[o])];
    return [rounded(stages.at(-1)?.votes[o])];
  };
  return order
    .map((o) => exactly("chart", r.options[o], detailsOf(r, o), labelOf(r, o), ...cells(o)))
    .concat(inSentence("chart-quota", rounded(stages.at(-1)?.quota)))
    .map((fact) => labelled(r.title, fact));
}

/** The rounds with their indices. Of uneventful updates of keep factors, only the last is shown. */
const shownOf = (stages: readonly Stage[]): [number, Stage][] =>
  [...stages.entries()].filter(
    ([at, s]) => !(s.keep && s.isSurplus && s.elected.length === 0 && stages[at + 1]?.isSurplus),
  );

function winnerLabel(r: Result, option: number): Value {
  const reason = r.status[option] === "not elected" && r.outcome?.reasons[option];
  if (reason === "reopen") return say("vacant seat");
  if (typeof reason === "number") return say("passed over");
  return r.status[option] === "elected" && `✓ ${labelOf(r, option)}`;
}

function roundTable(r: Result, rounds: Rounds): Fact[] {
  const [{ stages }, shown, figure] = [rounds, shownOf(rounds.stages), figuresOf(rounds)];
  const cell = (option: number, at: number, stage: Stage): Value[] => [
    !shown.some(([k, s]) => k <= at && eliminates(s, option)) && figure(stage.votes[option]),
    stage.elected.includes(option) && winnerLabel(r, option),
    eliminates(stage, option) && `✗ ${say("eliminated")}`,
  ];
  const totals = (name: string, of: (s: Stage) => bigint | undefined): Value[][] =>
    stages.some(of) ? [[name, ...shown.map(([, s]) => figure(of(s)))]] : [];
  if (stages.length < 2 && rounds.earlier.length === 0) return [];
  const isLeftOut = (option: number): boolean => recountOf(rounds).passedOver.includes(option);
  const rows = [
    ...standing(r.isWithdrawn)
      .filter((o) => !isLeftOut(o))
      .sort((a, b) => stayed(stages, b) - stayed(stages, a))
      .map((o) => [r.options[o], ...shown.flatMap(([at, s]) => cell(o, at, s))]),
    ...r.options.flatMap((name, o) => (isLeftOut(o) ? [[name, say("passed over")]] : [])),
    ...totals(say("Exhausted"), (s) => s.lost),
    ...totals(say("Used for vacant seats"), (s) => s.setAside),
    ...totals(say("Quota"), (s) => s.keep && s.quota),
  ];
  return [
    required(inSentence("columns", ...shown.map(([at]) => at + 1))),
    ...rows.map((cells) => row(r, "rounds", cells)),
  ];
}

function transferValues(r: Result, rounds: Rounds, at: number, stage: Stage): Value[] {
  const [{ elected, quota, votes }, { kept, passedOver }] = [stage, recountOf(rounds)];
  const reopen = r.rules?.reopen ?? -1;
  const sources = at === 0 ? passedOver : stage.sources;
  const fresh = elected.filter((o) => o !== reopen && !kept.includes(o));
  const groups = [
    sources,
    elected.filter((o) => kept.includes(o)),
    fresh.filter((o) => (votes[o] ?? 0n) >= quota),
    fresh.filter((o) => (votes[o] ?? 0n) < quota),
    elected.filter((o) => o === reopen),
  ];
  if (sources.length + elected.length === 0) return [];
  return [at + 1, ...groups.flatMap((options) => inBallotOrder(r, options))];
}

/** Each earlier count's new winners with their votes and rounds, and those over a cap. */
const recountValues = (r: Result, { earlier, decimals }: Rounds): Value[] =>
  earlier.flatMap(({ stages, order, overTheCap }, k) => {
    const winners = order.flatMap((o) => {
      const at = stages.findIndex((s) => s.elected.includes(o));
      if (at < 0 || o === r.rules?.reopen || (earlier[k - 1] ?? r).kept?.includes(o)) return [];
      const [n, one] = [Number(stages[at]?.votes[o]), 10 ** decimals];
      return [r.options[o], n % one === 0 ? number(n / one) : number(n, decimals), at + 1];
    });
    return [k + 1, ...winners, ...inBallotOrder(r, overTheCap)];
  });

/** The candidates who lost a tie with re-open nominations (ranked.md 7.3; protocol.md E3). */
function reopenTieValues(r: Result, { stages, rejected }: Rounds): Value[] {
  const reopen = r.rules?.reopen ?? -1;
  const outIn = (o: number): number => stages.findIndex((s) => eliminates(s, o));
  const losers = standing(r.isWithdrawn).filter((o) => {
    const out = outIn(o);
    const last = stages.at(out < 0 ? -1 : out - 1);
    if (!last || last.votes[o] !== last.votes[reopen]) return false;
    if (rejected.includes(o) || stages.some((s) => s.elected.includes(o))) return false;
    return out < 0 ? last.elected.includes(reopen) : outIn(reopen) < 0 || outIn(reopen) > out;
  });
  return losers.length > 0 ? [...namesOf(r, losers), r.options[reopen]] : [];
}

/** Who would lose a seat under the newest rules, and who would gain one. */
function newRuleValues(r: Result, { newestWinners }: Rounds): Value[] {
  const now = r.outcome?.elected ?? [];
  const then = newestWinners ?? now;
  const changes = [now.filter((o) => !then.includes(o)), then.filter((o) => !now.includes(o))];
  return changes.flatMap((options) => inBallotOrder(r, options));
}

/** Those who lost although they had a quota, or were among the last left. */
function loserFacts(r: Result, { stages, order, rejected, againstReopen }: Rounds): Fact[] {
  const reopen = r.rules?.reopen ?? -1;
  const preferred = againstReopen.flatMap(([above, below], o) =>
    above > below && stages.some((s) => eliminates(s, o))
      ? [r.options[o], r.options[reopen], above, below]
      : [],
  );
  const { votes = [], quota = 0n, elected = [] } = stages.at(-1) ?? {};
  const hasSeat = (o: number) => elected.includes(o) || r.outcome?.elected.includes(o);
  const unseated = order.filter((o) => (votes[o] ?? 0n) >= quota && !hasSeat(o));
  return [
    inSentence("rejected", ...inBallotOrder(r, rejected), r.options[reopen]),
    inSentence("preferred", ...preferred),
    inSentence("no-votes", ...namesOf(r, standing(r.isWithdrawn).filter((o) => o !== reopen))),
    inSentence("no-free-seat", ...inBallotOrder(r, unseated)),
  ];
}

function orderFacts(r: Result, rounds: Rounds): Fact[] {
  const [{ stages, order }, { kept, passedOver }] = [rounds, recountOf(rounds)];
  const winners = order.filter((o) => r.outcome?.elected.includes(o));
  const wonIn = (o: number): number => 1 + stages.findIndex((s) => s.elected.includes(o));
  const hasQuota = (o: number): boolean => stages.some((s) => (s.votes[o] ?? 0n) >= s.quota);
  const ahead = order.filter((o) =>
    o === r.rules?.reopen ? !r.rules.isFormat7 : winners.includes(o) && !kept.includes(o),
  );
  const byLot = ahead.flatMap((a) => {
    const b = order[order.indexOf(a) + 1] ?? -1;
    const isEqual = stages.slice(0, wonIn(a) || undefined).every((s) => s.votes[a] === s.votes[b]);
    const isRival = stayed(stages, a) === stayed(stages, b) || (kept.length > 0 && hasQuota(b));
    return isEqual && isRival && !passedOver.includes(b) ? [r.options[a], r.options[b]] : [];
  });
  const byRound = winners.flatMap((a) => {
    const b = order[order.indexOf(a) + 1] ?? -1;
    if (!winners.includes(b) || wonIn(a) !== wonIn(b) || kept.includes(a)) return [];
    const leads = stages.slice(0, wonIn(a)).map((s) => Number(s.votes[a]) - Number(s.votes[b]));
    const at = leads.map(Boolean).lastIndexOf(true);
    return at + 1 < wonIn(a) && (leads[at] ?? 0) > 0 ? [r.options[a], r.options[b], at + 1] : [];
  });
  const replacements = withStatus(r, "elected").filter((o) => wonIn(o) === 0);
  return [
    inSentence("order", ...winners.flatMap((o, i) => [i + 1, r.options[o]])),
    inSentence("order-lot", ...byLot),
    inSentence("order-round", ...byRound),
    inSentence("replacements", ...namesOf(r, replacements)),
  ];
}

export function roundFacts(r: Result, rounds: Rounds): Fact[] {
  const { stages, decimals } = rounds;
  const { quota = 0n, keep } = stages[0] ?? {};
  return [
    ...chartFacts(r, rounds),
    ...roundTable(r, rounds),
    inSentence("quota", keep ? figuresOf(rounds)(quota) : number(Number(quota) / 10 ** decimals)),
    inSentence("redirected", number(rounds.redirected)),
    inSentence("only-withdrawn", number(rounds.onlyWithdrawn)),
    inSentence("transfers", ...shownOf(stages).flatMap((s) => transferValues(r, rounds, ...s))),
    inSentence("recounts", ...recountValues(r, rounds)),
    inSentence("round-ties", ...brokenTies(r, rounds)),
    inSentence("reopen-ties", ...reopenTieValues(r, rounds)),
    inSentence("new-rules", ...newRuleValues(r, rounds)),
    ...loserFacts(r, rounds),
    ...orderFacts(r, rounds),
  ];
}

/** The values of the sentences that say how the count broke its ties. */
const brokenTies = (r: Result, rounds: Rounds): Value[] =>
  rounds.stages.flatMap(({ sources: [from = -1], tied, tieStage }, at) => {
    if (tied.length === 0) return [];
    const each = roundedOf(rounds)(rounds.stages[at - 1]?.votes[from]);
    return [at, ...namesOf(r, tied), each, r.options[from], tieStage > 0 && tieStage];
  });
