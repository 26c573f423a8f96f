/** Counts the posts of a slate in order, and again as the decisions require (slate.md §2, §3). */
import type { Contest } from "./contests.ts";
import { ANNULLED, annulsAll, DECLINED, givesSeat, LOT } from "./decisions.ts";
import type { Status } from "./decisions.ts";
import { decidesInOrder, isPost, personsOf } from "./manifest_slate.ts";
import type { Slate } from "./manifest_slate.ts";
import { RUN_OFF, WHOLE } from "./notices.ts";
import { hasSeat } from "./result_query.ts";
import type { Result } from "./results.ts";
import { contendersOf, equalLeadersOf, tiedOf } from "./run_off.ts";
import type { Notice } from "./state.ts";

/** What the slate determines about one count. Posts are indices into Slate.posts, or -1. */
export interface Terms {
  /** For each option, the earlier post because of which it is left out. */
  readonly otherPost: readonly number[];
  /** The options that are left out because they declined or were annulled. */
  readonly removed: readonly number[];
  /** Only if the post is counted again: the protected options. */
  readonly kept?: readonly number[];
  /** The earlier post whose tie must be settled first. */
  readonly waitsFor: number;
  /** The count that this one replaces, as it stood last. */
  readonly previous: Result | null;
  /** The number of the decision that caused this count, from 1; otherwise 0. */
  readonly afterDecision: number;
  /** The options that hold their seats by a run-off, even from an earlier count. */
  readonly byRunOff: readonly number[];
  /** The decisions that take effect on this count. */
  readonly decisions: readonly Notice[];
}

interface Post {
  readonly index: number;
  readonly c: Contest;
  /** The options that have won it, even if they no longer hold their seats (2.1). */
  readonly won: Set<number>;
  result: Result;
}

type Count = (post: number, terms: Terms) => Result;

const isOpen = (status?: Status): boolean => status === "level" || status === "undecided";
const isRunning = (status?: Status): boolean => status === "elected" || isOpen(status);
/** 2.1: an annulled option can hold a seat too. */
const holdsSeat = (r: Result, i: number): boolean => r.status[i] !== "declined" && hasSeat(r, i);
const hasWon = (p: Post, option: number): boolean => p.won.has(option);

/** The first of these posts in which the person's option passes the test. */
const find = (posts: readonly Post[], person: string | null, test: typeof hasWon): number =>
  posts.find((p) => p.c.options.some((o, i) => person && o.person === person && test(p, i)))
    ?.index ?? -1;

/** For each option, the first of `others` that its person has won. */
const otherPostsOf = ({ c }: Post, others: readonly Post[]): number[] =>
  c.options.map((o) => find(others, o.person, hasWon));

function update(p: Post, count: Count, changes: Partial<Terms>): void {
  p.result = count(p.index, { ...p.result, ...changes });
  for (const [i, status] of p.result.status.entries()) if (status === "elected") p.won.add(i);
}

/** Whom a new count leaves out (2.2) and protects (3.3), and which decisions outlast it. */
function termsOf(slate: Slate, p: Post, earlier: readonly Post[], isAgain: boolean) {
  const { status, otherPost: before } = p.result;
  const won = otherPostsOf(p, earlier);
  const all = [...status.keys()];
  const kept = all.filter((i) => holdsSeat(p.result, i) && won[i] === -1);
  const isRemoved = (i: number): boolean => status[i] === "declined" || status[i] === "annulled";
  const isWithdrawn = (i: number): boolean => status[i] === "withdrawn" && before[i] === -1;
  const isGone = (i: number): boolean =>
    status[i] === "declined" || (isAgain && p.c.isFormat10 && !holdsSeat(p.result, i));
  return {
    kept,
    byRunOff: p.result.byRunOff.filter((i) => kept.includes(i)),
    removed: all.filter((i) => isRemoved(i) && (won[i] !== -1 || (slate.countsAgain && isGone(i)))),
    otherPost: won.map((post, i) => (isWithdrawn(i) || isRemoved(i) ? -1 : post)),
    decisions: p.result.decisions.filter((d) => !givesSeat(d)),
  };
}

/** A post's first count, which may have to wait (2.3). */
function countFirst(slate: Slate, p: Post, earlier: readonly Post[], count: Count): void {
  const { removed, otherPost, decisions } = termsOf(slate, p, earlier, false);
  const isLeftOut = (i: number): boolean =>
    p.result.status[i] === "withdrawn" || removed.includes(i) || otherPost[i] !== -1;
  const isAwaited = (e: Post): boolean =>
    p.c.options.some(
      (o, i) => !isLeftOut(i) && find([e], o.person, (_, k) => isOpen(e.result.status[k])) >= 0,
    );
  const awaited = p.result.outcome?.kind === "no-quorum" ? undefined : earlier.find(isAwaited);
  update(p, count, { removed, otherPost, decisions, waitsFor: awaited?.index ?? -1 });
}

const UNSETTLED_MAX = 5;

/** 2.4, as in common/audit/result_waiting.c. */
function winnersEitherWay(p: Post, earlier: readonly Post[], count: Count): number[] {
  const { result, c } = p;
  if (result.waitsFor < 0 || earlier.some((e) => e.result.previous)) return [];
  const has = (posts: readonly Post[], i: number, test: typeof isOpen): boolean =>
    find(posts, c.options[i]?.person ?? null, (e, k) => test(e.result.status[k])) >= 0;
  const all = [...c.options.keys()];
  const open = all.filter((i) => !result.isWithdrawn[i] && has(earlier, i, isOpen));
  if (open.length > UNSETTLED_MAX) return [];
  const allows = (e: Post, gone: readonly number[]): boolean => {
    const { outcome, rules, hasBoth, rule, seats } = e.result;
    if (!outcome?.level.length || hasBoth || rules) return true;
    const losers = open.filter((i) => !gone.includes(i) && has([e], i, (s) => s === "level"));
    return losers.length + (rule?.seats ?? seats) <= outcome.elected.length + outcome.level.length;
  };
  const without = (gone: readonly number[]): Result =>
    count(p.index, { ...result, waitsFor: -1, removed: [...result.removed, ...gone] });
  const counts = open
    .reduce<number[][]>((sets, i) => sets.flatMap((set) => [set, [...set, i]]), [[]])
    .filter((gone) => earlier.every((e) => allows(e, gone)))
    .map(without);
  return all.filter((i) => counts.every(({ status }) => status[i] === "elected"));
}

/** 3.1. */
function takesEffect(d: Notice, p: Post, earlier: readonly Post[]): boolean {
  const { index, c, result } = p;
  if (result.isAnnulled || (d.contest !== index && !annulsAll(d))) return false;
  if (d.option === WHOLE) return d.kind === ANNULLED;
  const status = result.status[d.option];
  if (givesSeat(d)) {
    const others = d.kind === LOT ? equalLeadersOf : contendersOf;
    const tied = d.kind === LOT ? (result.settled ?? result.outcome)?.level : tiedOf(c, result);
    return [...(tied ?? []), ...others(c, result, otherPostsOf(p, earlier))].includes(d.option);
  }
  const isCounted = d.option !== c.reopen && (isRunning(status) || status === "not elected");
  return isCounted && (d.kind === DECLINED || d.kind === ANNULLED);
}

/** Applies the nth decision to the posts, in order (3.2). */
function decide(slate: Slate, posts: readonly Post[], count: Count, d: Notice, n: number): void {
  if (!posts.some((p, at) => takesEffect(d, p, posts.slice(0, at)))) return;
  posts.forEach((p, at) => {
    const earlier = posts.slice(0, at);
    const applies = takesEffect(d, p, earlier);
    const isVacated = applies && d.kind === DECLINED && isRunning(p.result.status[d.option]);
    // Lots are sorted first, because they can draw an option that has declined or is annulled.
    const isAhead = !(p.result.settled ?? p.result.outcome)?.level.includes(d.option);
    const orderOf = (x: Notice): number => (givesSeat(x) ? LOT : x.kind);
    const decisions = [...p.result.decisions, { ...d, isAhead }].sort(
      (a, b) => orderOf(a) - orderOf(b),
    );
    const byRunOff = [...p.result.byRunOff, ...(d.kind === RUN_OFF ? [d.option] : [])];
    if (applies) update(p, count, { decisions, byRunOff });
    const { status, isAnnulled, waitsFor } = p.result;
    const hasMover = otherPostsOf(p, earlier).some(
      (post, i) => post >= 0 && (holdsSeat(p.result, i) || isOpen(status[i])),
    );
    if (isAnnulled || !isPost(slate, p.c)) return;
    if (waitsFor >= 0) countFirst(slate, p, earlier, count);
    else if (hasMover || (isVacated && slate.countsAgain)) {
      const terms = termsOf(slate, p, earlier, true);
      update(p, count, { ...terms, previous: p.result, afterDecision: n });
    }
  });
}

/** 3.5: a post and those on which it depends. */
function dependenciesOf({ posts, countingOrder }: Slate, post: number): number[] {
  const persons = posts.map(personsOf);
  const found = [post];
  for (const i of countingOrder.slice(0, countingOrder.indexOf(post)).reverse())
    if (found.some((k) => persons[k]?.some((p) => persons[i]?.includes(p)))) found.push(i);
  return found;
}

/** The last count of each of slate.posts. */
export function countSlate(slate: Slate, decisions: readonly Notice[], count: Count): Result[] {
  const all = slate.posts.map((c, index): Post => {
    const alone = { removed: [], waitsFor: -1, previous: null, afterDecision: 0, decisions };
    const terms = { ...alone, byRunOff: [], otherPost: c.options.map(() => -1) };
    return { index, c, won: new Set(), result: count(index, terms) };
  });
  const posts = slate.countingOrder
    .flatMap((i) => all[i] ?? [])
    .filter(({ c }) => isPost(slate, c) || (decisions.length > 0 && decidesInOrder(c)))
    .filter(({ result }) => result.outcome !== null);
  posts.forEach((p, at) => {
    p.result = count(p.index, { ...p.result, decisions: [] });
    countFirst(slate, p, posts.slice(0, at), count);
  });
  decisions.forEach((d, i) => decide(slate, posts, count, d, i + 1));
  return all.map((p) => {
    const later = posts.slice(posts.indexOf(p) + 1);
    const movedFrom = otherPostsOf(p, later).map((post, i) => (p.won.has(i) ? post : -1));
    const winsEitherWay = winnersEitherWay(p, posts.slice(0, posts.indexOf(p)), count);
    return { ...p.result, movedFrom, winsEitherWay, dependsOn: dependenciesOf(slate, p.index) };
  });
}
