/**
 * Puts outcomes into words: headlines, the labels next to names, and the kinds of decisions. The
 * texts must match exactly what common/explain/result_words.c and result_rule_words.c write into a
 * page. Longer explanations exist only in the C code.
 */
import { sum } from "./allocation.ts";
import { approvalOf } from "./motion.ts";
import { changeTexts } from "./change_words.ts";
import { WHOLE } from "./notices.ts";
import type { ListResult, Reason } from "./outcome.ts";
import { hasOtherPost, orderOf, partOf, votes, withStatus } from "./result_query.ts";
import type { Rules } from "./result_rules.ts";
import type { Count, Result, NoticeText } from "./results.ts";
import { counted, number, say } from "./say.ts";

const NAMES_MAX = 5;
const LIST_BYTES = 800;

const fit = (names: readonly string[]): boolean =>
  names.length <= NAMES_MAX || new TextEncoder().encode(names.join("")).length <= LIST_BYTES;

/** The options' names. If they are too long, the first few followed by the number of the rest. */
export function namesOf(r: Result, options: readonly number[]): (string | number)[] {
  const names = options.map((i) => r.options[i] ?? "");
  const first = names.slice(0, NAMES_MAX - 1);
  return fit(names) ? names : [...first, names.length - first.length];
}

function listed(r: Result, options: readonly number[]): string {
  const names = namesOf(r, options);
  const [first, last = ""] = [names.slice(0, -1).join(", "), names.at(-1)];
  if (typeof last === "number") return say("%s and %u more", first, last);
  return names.length < 2 ? last : say("%s and %s", first, last);
}

const joined = (between: string, ...parts: string[]): string =>
  parts.filter((p) => p !== "").join(between);
export const amountText = (rules: Rules, n: number): string => `${number(n)} ${rules.unit}`;
const seatsText = (n = 0): string => (n > 0 ? say(counted("%u seat", "%u seats", n), n) : "");
const hasClosedLists = (rules: Rules): boolean => rules.apportion?.lists === null;

export function shareText(count: number, whole: number): string {
  const tenths = partOf(count, whole);
  if (whole === 0) return "";
  return count > 0 && tenths === 0 ? `< ${number(1, 1)} %` : `${number(tenths, 1)} %`;
}

/** The party lists, most votes first. */
export const listsOf = (r: Result): (ListResult & { name: string })[] =>
  (r.settled?.lists ?? [])
    .map((list, i) => ({ ...list, name: r.rules?.listNames[i] ?? "" }))
    .sort((a, b) => Number(b.votes - a.votes));

function whyLost(reason: Reason | undefined): string | undefined {
  if (typeof reason === "number" || reason === "reserved") return say("passed over");
  if (reason === "too-few-votes") return say("too few votes");
  if (reason === "over-budget") return say("does not fit");
  if (reason === "stopped") return say("count had stopped");
  return reason === "below-threshold" ? say("below the threshold") : undefined;
}

/** An option's label under budget, category or list rules; undefined if the usual label applies. */
function rulesLabel(r: Result, option: number): string | undefined {
  const { rules, outcome } = r;
  const status = r.status[option];
  if (rules === null || outcome?.kind !== "decided") return undefined;
  if (status === "elected" && hasClosedLists(rules)) return "";
  if (status === "elected" && rules.budget) return say("funded");
  if (status === "level" && hasClosedLists(rules)) return say("tied for a seat");
  if (r.prospects[option] === "wins")
    return r.hasThings
      ? say("chosen however the tie is settled")
      : say("elected however the tie is settled");
  if (r.prospects[option] === "loses") return "";
  if (status === "undecided" && outcome.level.length > 0) return say("depends on the tie");
  if (status !== "not elected") return undefined;
  return whyLost(r.settled?.reasons[option]) ?? (rules.budget ? say("not funded") : undefined);
}

export function labelOf(r: Result, option: number): string {
  const byRules = rulesLabel(r, option);
  if (byRules !== undefined) return byRules;
  const [outright, afterTie] = r.hasThings
    ? [say("chosen"), say("chosen after a tie")]
    : [say("elected"), say("elected after a tie")];
  const byCount = r.byLot.includes(option) ? afterTie : outright;
  const elected = r.byRunOff.includes(option) ? say("won a run-off") : byCount;
  return {
    elected: approvalOf(r) >= 0 ? "" : elected,
    level: say("tied"),
    withdrawn: hasOtherPost(r, option) ? say("elected to another post") : say("withdrawn"),
    declined: say("declined"),
    annulled: r.isAnnulled ? "" : say("annulled"),
    undecided: "",
    "not elected": "",
    unused: "",
  }[r.status[option] ?? "unused"];
}

/** Describes an option: its seats if it is a closed list, and its list, cost and categories. */
export function detailsOf(r: Result, option: number): string {
  const { rules } = r;
  if (rules === null) return "";
  return joined(
    ", ",
    hasClosedLists(rules) ? seatsText(r.settled?.lists[option]?.seats) : "",
    rules.listNames[rules.lists.findIndex((list) => list.options.includes(option))] ?? "",
    rules.budget ? amountText(rules, rules.budget.costs[option] ?? 0) : "",
    ...rules.categoryNames
      .filter((_, k) => rules.categories[k]?.options.includes(option))
      .slice(0, NAMES_MAX),
  );
}

export function listLabel(r: Result, { seats, vacant, reason }: ListResult): string {
  if (r.isAnnulled) return "";
  return joined(
    ", ",
    seatsText(seats),
    vacant > 0 ? say(counted("%u vacant", "%u vacant", vacant), vacant) : "",
    reason === "tied" ? say("tied for a seat") : "",
    reason === "below-threshold" ? say("below the threshold") : "",
  );
}

/** The options with the most votes, regardless of the rule for being elected. */
function mostOf(r: Result, c: Count): number[] {
  const order = orderOf(r, c);
  const most = votes(c, order[0]);
  return order.filter((i) => most > 0 && votes(c, i) === most);
}

function leadText(r: Result, c: Count): string {
  const order = orderOf(r, c);
  const [first = "", second = ""] = order.map((i) => r.options[i]);
  const lead = votes(c, order[0]) - votes(c, order[1]);
  const text = number(lead, c.decimals);
  if (order.length === 1) return say("%s: %s", first, text);
  const form = r.arePoints
    ? counted("%s comes first by %s point", "%s comes first by %s points", lead)
    : order.length === 2
      ? counted("%s has %s vote more than %s", "%s has %s votes more than %s", lead)
      : counted("%s comes first by %s vote", "%s comes first by %s votes", lead);
  return say(form, first, text, second);
}

function tiedText(r: Result, those: readonly number[]): string {
  if (those.length === 1) return say("%s awaits a decision on a tie", listed(r, those));
  const form = counted("%s is tied", "%s are tied", those.length);
  return those.length === 0 ? "" : say(form, listed(r, those));
}

/** Names the tied options; in the past tense if a declined seat may since have gone to them. */
function seatTieText(r: Result): string {
  const tied = withStatus(r, "level").filter((i) => r.prospects[i] !== "wins");
  const mayHaveSeat = r.previous === null && withStatus(r, "declined").length > 0;
  return tied.length > 1 && (r.isTiePast || mayHaveSeat)
    ? say("%s were tied in the count", listed(r, tied))
    : tiedText(r, tied);
}

function certainText(r: Result, c: Count): string {
  const those = orderOf(r, c).filter((i) => r.prospects[i] === "wins");
  const form = r.hasThings
    ? counted(
        "%s is chosen however the tie is settled",
        "%s are chosen however the tie is settled",
        those.length,
      )
    : counted(
        "%s is elected however the tie is settled",
        "%s are elected however the tie is settled",
        those.length,
      );
  return those.length === 0 ? "" : say(form, listed(r, those));
}

function firstText(r: Result, heads: Count): string {
  const [, weight] = r.counts;
  const most = mostOf(r, heads);
  if (weight !== undefined) {
    const [a, b] = [most, mostOf(r, weight)].map((m) => (m.length === 1 ? m[0] : undefined));
    if (a === undefined || b === undefined) return say("Nobody comes first in both counts");
    const [one = "", other = ""] = [r.options[a], r.options[b]];
    return a === b
      ? say("%s comes first in both the unweighted and the weighted count", one)
      : say("%s comes first in the unweighted count, %s in the weighted count", one, other);
  }
  if (most.length === 0) return say("Nobody received a vote");
  if (most.length > 1 && (r.byLot.length > 0 || r.isTiePast))
    return say("%s were tied in the count", listed(r, most));
  return most.length > 1 ? tiedText(r, most) : leadText(r, heads);
}

function motionText(r: Result, c: Count, approval: number): string {
  if (r.outcome?.kind === "no-quorum") return say("too few people voted");
  const isSupermajority = r.rule && r.rule.needed !== "most" && r.rule.needed !== "half";
  if (isSupermajority && r.status[approval] === "elected")
    return say("the required majority was reached");
  const [has, needed] = [votes(c, approval), Number(r.outcome?.least[0] ?? 0n)];
  const figures = [r.options[approval] ?? "", number(has, c.decimals), number(needed, c.decimals)];
  const isKnown = !r.hasBoth && c.isTold && needed === Number(r.outcome?.most[0]);
  const needsMore = r.rule?.needed === "half" && r.rule.of !== "votes";
  if (r.status[approval] === "elected" && needsMore && isKnown)
    return say(counted("%s has %s vote, and needed %s", "%s has %s votes, and needed %s", has),
      ...figures);
  const isLeading = mostOf(r, c).join() === String(approval);
  if (!isLeading || r.outcome?.reasons[approval] !== "too-few-votes") return firstText(r, c);
  if (r.hasBoth || !c.isTold) return say("the required majority was not reached");
  const form = counted("%s has %s vote, but needed %s", "%s has %s votes, but needed %s", has);
  return say(form, ...figures);
}

function winnersText(r: Result): string {
  const { rules } = r;
  const { order = [], stages = [], earlier = [] } = r.rounds ?? {};
  const elected = withStatus(r, "elected");
  if (stages[1] || earlier[0]) elected.sort((a, b) => order.indexOf(a) - order.indexOf(b));
  const n = elected.length;
  const lists = listsOf(r).filter(({ seats }) => seats > 0);
  if (lists.length > 0) {
    const named = lists.filter((_, i) => fit(lists.slice(0, i + 1).map(({ name }) => name)));
    const first = named.map(({ name, seats }) => `${name} ${seats}`).join(", ");
    const more = lists.length - named.length;
    return say("Seats: %s", more > 0 ? say("%s and %u more", first, more) : first);
  }
  if (n === 0) return "";
  const unopposed = counted("%s is elected unopposed", "%s are elected unopposed", n);
  if (r.isUncontested) return say(unopposed, listed(r, elected));
  const won = r.hasThings
    ? counted("%s is chosen", "%s are chosen", n)
    : counted("%s is elected", "%s are elected", n);
  const way = elected.every((i) => r.byRunOff.includes(i)) ? say("(run-off)") : "";
  if (!rules?.budget) return joined(" ", say(won, listed(r, elected)), way);
  const { costs, amount } = rules.budget;
  const form = counted("%u project is funded: %s of %s", "%u projects are funded: %s of %s", n);
  const spent = sum(elected.map((i) => costs[i] ?? 0));
  return say(form, n, amountText(rules, spent), amountText(rules, amount));
}

function noWinnerText(r: Result): string {
  const declined = withStatus(r, "declined");
  if (r.rules?.budget) return say("No project is funded");
  if (declined.length === 0 && r.isUncontested) return say("The post is vacant");
  if (declined.length === 0)
    return r.hasThings ? say("Nothing is chosen") : say("Nobody is elected");
  const form = counted("%s has declined the seat", "%s have declined their seats", declined.length);
  return say(form, listed(r, declined));
}

function outcomeText(r: Result, awaited: Result | undefined): string {
  const [c] = r.counts;
  if (r.isCalledOff) return say("This contest was called off");
  if (r.isAnnulled) return say("The result was annulled");
  if (r.isWithheld) return say("Too few ballots to publish a result");
  if (awaited) return say("The outcome waits for a decision on “%s”", awaited.title);
  if (r.isUncontested) return winnersText(r) || noWinnerText(r);
  if (c === undefined) return say("No overall result: some ballots are not published");
  if (r.outcome === null) return firstText(r, c);
  if (r.outcome.kind === "depends") return say("The count alone does not decide the outcome");
  const approval = approvalOf(r);
  if (approval < 0)
    return joined(". ", winnersText(r), seatTieText(r), certainText(r, c)) || noWinnerText(r);
  const verdict = r.status[approval] === "elected" ? say("Carried") : say("Not carried");
  return say("%s: %s", verdict, motionText(r, c, approval));
}

/** A contest's headline, which is marked provisional unless `isSure` (every check passed). */
export function headlineOf(r: Result, posts: readonly Result[], isSure: boolean): string {
  const text = outcomeText(r, posts[r.waitsFor]);
  if (r.isUncontested) return say("%s (no vote was held)", text);
  return isSure || r.counts.length === 0 ? text : say("Provisional: %s", text);
}

const announcement = (kind: string, r: Result | undefined, { option, text }: NoticeText): string =>
  option === WHOLE
    ? say("%s: %s", kind, text)
    : say("%s (%s): %s", kind, r?.options[option] ?? "", text);

export function noticesOf(r: Result): string[] {
  const kinds = ["", say("Correction"), say("Withdrawn"), say("Called off")];
  return [...changeTexts(r), ...r.notices.map((n) => announcement(kinds[n.kind] ?? "", r, n))];
}

/** A decision as it stands below its contest's headline. */
export function decisionText(r: Result | undefined, d: NoticeText): string {
  const kinds = ["", say("Tie settled"), say("Declined"), say("Annulled"), say("Decision"),
    say("Run-off won")];
  return announcement(kinds[d.kind] ?? "", r, d);
}

export function decisionsOf(results: readonly Result[], decisions: readonly NoticeText[]) {
  return decisions.map((d) => {
    const r = results[d.contest];
    const title = r ? r.title + (/\?\p{Cf}*$/u.test(r.title) ? "" : ".") : "";
    return joined(" ", title, decisionText(r, d));
  });
}
