/** Sort orders and margins of a result, as in common/audit/result_query.c and view.c. */
import type { Count, Result } from "./results.ts";
import type { Status } from "./decisions.ts";

export const votes = (c: Count, option: number | undefined): number => c.votes[option ?? -1] ?? 0;

/** Whether an option is shown. An unnamed placeholder candidate is shown only if it has votes. */
const isShown = (r: Result, c: Count, option: number): boolean =>
  option < r.named || votes(c, option) > 0;

/** All options that are shown, most votes first, then in ballot order. */
export const columnsOf = (r: Result, c: Count): number[] =>
  [...c.votes.keys()].filter((i) => isShown(r, c, i)).sort((a, b) => votes(c, b) - votes(c, a));

/** The options of columnsOf(), without the withdrawn ones. */
export const orderOf = (r: Result, c: Count): number[] =>
  columnsOf(r, c).filter((i) => !r.isWithdrawn[i]);

/** The rows of a table of votes: orderOf, then the withdrawn options. */
export const rowsOf = (r: Result, c: Count): number[] => [
  ...orderOf(r, c),
  ...[...c.votes.keys()].filter((i) => r.isWithdrawn[i] && isShown(r, c, i)),
];

export function withStatus(r: Result, status: Status): number[] {
  const all = r.counts[0] ? rowsOf(r, r.counts[0]) : r.isUncontested ? [...r.options.keys()] : [];
  return all.filter((i) => r.status[i] === status);
}

/** Whether the count or a lot gives the option a seat, whatever was decided afterwards. */
export const hasSeat = ({ settled, outcome, byLot }: Result, option: number): boolean =>
  [...((settled ?? outcome)?.elected ?? []), ...byLot].includes(option);

export const hasOtherPost = (r: Result, option: number): boolean =>
  r.status[option] === "withdrawn" && r.otherPost[option] !== -1;

/** The counts that this one has replaced, latest first. */
export const earlierCounts = ({ previous, hasThings = false }: Result): Result[] =>
  previous === null ? [] : [previous, ...earlierCounts(previous)].map((r) => ({ ...r, hasThings }));

/** The denominator of percentages, or 0 if no percentages may be shown. */
export function wholeOf(r: Result, c: Count): number {
  if (r.compared !== null) return 0;
  if (r.arePoints || r.max === 1) return c.votes.reduce((all, v) => all + v, 0);
  return c.isTold ? c.power - c.blank : 0;
}

/** `count` as a share of `whole`, rounded to tenths of a percent. */
export const partOf = (count: number, whole: number): number =>
  whole === 0 ? 0 : Math.floor((count * 1000) / whole + 0.5);

/** The fewest ballots that would have to change to alter the outcome, or 0 if that is unknown. */
function narrowestOf(r: Result): number {
  const [c, other] = r.counts;
  if (c === undefined || other !== undefined || (c.isWeighted && c.power !== c.ballots)) return 0;
  if (r.rules !== null) return 0;
  if (r.seats > 0 || (r.outcome !== null && r.outcome.kind !== "decided")) return 0;
  const seats = r.outcome === null ? 1 : (r.rule?.seats ?? 1);
  const order = orderOf(r, c);
  const lead = votes(c, order[seats - 1]) - votes(c, order[seats]);
  const swap = order.length > seats ? [lead === 0 ? 1 : Math.ceil(lead / (2 * r.eachMax))] : [];
  const needed = Number(r.outcome?.least[0] ?? 0n);
  const lacking = (r.outcome === null ? [] : order.slice(0, seats))
    .map((i) => votes(c, i) - needed)
    .map((more) => Math.ceil((more >= 0 ? more + 1 : -more) / r.eachMax));
  const all = [...swap, ...lacking];
  return all.length === 0 ? 0 : Math.min(...all);
}

/** The same, if the posts on which it depends can change too (slate.md 3.6). */
export function marginOf(r: Result, all: readonly Result[]): number {
  const posts = r.dependsOn.flatMap((i) => all[i] ?? []);
  if (r.isUncontested || posts.some((p) => p.previous)) return 0;
  return Math.min(...posts.filter((p) => !p.isUncontested).map(narrowestOf));
}
