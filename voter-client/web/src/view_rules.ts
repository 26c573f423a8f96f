/** What a contest's screen says besides its options: rules, progress, notices and details. */
import type { Contest } from "verifier/contests.ts";
import type { Details } from "verifier/details.ts";
import type { Manifest } from "verifier/manifest.ts";
import type { Names } from "verifier/members.ts";
import { el, named, note, p, quoted } from "./dom.ts";
import type { Child } from "./dom.ts";
import { NoticeKind } from "./election.ts";
import type { Question } from "./question.ts";
import { linkTo, longText } from "./view_text.ts";
import { count, language, say, textOf } from "./words.ts";

/** Tells the voter that a full ranking omits one option, whose last place is implied. Returns "" if
 * the contest allows only shorter rankings. */
export const lastPlace = (q: Question): string =>
  q.max === q.names.length - 1 ? say("The one that is left over comes last.") : "";

/** States the number of seats if there are several. A budget has no seats. */
export function seatsToFill({ contest }: Question): string[] {
  const seats = contest.outcome?.seats ?? contest.seats;
  if (seats < 2 || contest.budget !== null) return [];
  return [count("There is %u seat to fill.", "There are %u seats to fill.", seats)];
}

/** The contest's caps and reserved seats, in the words of rule_sentences.c. */
function categoryRules({ contest }: Question): string[] {
  return contest.categories.flatMap(({ name, min, max }) => {
    const isolated = `\u2068${textOf(name)}\u2069`;
    const reserved = count(
      '%u seat is reserved for the category "%s".',
      '%u seats are reserved for the category "%s".',
      min,
      isolated,
    );
    const cap = (): string =>
      count(
        'At most %u from the category "%s" can win.',
        'At most %u from the category "%s" can win.',
        max,
        isolated,
      );
    return [...(min > 0 ? [reserved] : []), ...(max < Infinity ? [cap()] : [])];
  });
}

function reopenRule({ contest: c, names, kind, max }: Question): string[] {
  const marked = names[c.reopen];
  if (marked === undefined) return [];
  const name = `\u2068${textOf(marked)}\u2069`;
  const ticks = say(
    "Choosing “%s” counts against every candidate, and cancels your vote for any that you also " +
      "choose.",
    name,
  );
  if (!c.isRanked || c.isCompared)
    return [
      say("Only candidates who finish ahead of “%s” can win.", name),
      ...(kind === "choose" && max > 1 ? [ticks] : []),
    ];
  const vacancy = c.noFurtherPlaces
    ? say("If “%s” wins a seat, that seat and all later ones stay vacant.", name)
    : say("A seat that “%s” wins stays vacant.", name);
  const approval = say(
    "A candidate without a quota wins only if more voters rank them above that option than " +
      "below it.",
  );
  return [c.isFormat8 ? `${vacancy} ${approval}` : vacancy];
}

/** The other posts for which this option's person stands. */
export function otherPosts(m: Manifest, contest: Contest, option: number): HTMLElement[] {
  const posts = m.countingOrder.flatMap((i) => m.posts[i] ?? []);
  const person = contest.options[option]?.person;
  return posts.flatMap((other, at) => {
    if (!person || other === contest || !other.options.some((o) => o.person === person)) return [];
    const title = `\u2068${textOf(other.title)}\u2069`;
    const text =
      at < posts.indexOf(contest)
        ? say("also stands for “%s”, which is counted first", title)
        : say("also stands for “%s”", title);
    return [el("span", { class: "note" }, " ", text)];
  });
}

function uncontested(m: Manifest, post: Contest): Child[] {
  const vacant = post.seats - post.options.length;
  const rest = vacant > 0 ? count("%u seat stays vacant.", "%u seats stay vacant.", vacant) : "";
  return [
    el("h3", {}, named(post.title)),
    ...details(post),
    ...post.options.flatMap((o, i) => [p(named(o.name), ...otherPosts(m, post, i)), ...details(o)]),
    post.options.length === 0
      ? note(say("Nobody is standing, so no vote is held and the post stays vacant."))
      : note(say("Unopposed, so no vote is held."), " ", rest),
  ];
}

/** They are folded, so that their statements push neither the ballot nor a button out of sight. */
export function uncontestedPosts(m: Manifest): Child {
  const all = m.posts.filter((c) => c.isUncontested).flatMap((post) => uncontested(m, post));
  const title = el("summary", { id: "uncontested" }, say("Posts without a vote"));
  return all.length === 0 ? null : el("details", { class: "fold" }, title, ...all);
}

/** States the majority that is needed, in the words of rule_words.c, unless the contest's title
 * already does, as at a meeting. */
function majority({ contest: { outcome, title } }: Question): string[] {
  if (outcome === null || outcome.needed === "most") return [];
  const { needed: n } = outcome;
  const names = {
    half: say("more than half"),
    "two-thirds": say("two thirds"),
    "three-quarters": say("three quarters"),
  };
  const share =
    typeof n === "string"
      ? names[n]
      : n.numerator === n.denominator
        ? "100\u00a0%"
        : n.isMoreThan
          ? say("more than %u/%u", n.numerator, n.denominator)
          : say("at least %u/%u", n.numerator, n.denominator);
  const base = {
    votes: say("of the votes cast"),
    ballots: say("of all ballots, including blank ones"),
    cards: say("of the voting cards handed out"),
    roll: say("of all eligible voters"),
  }[outcome.of];
  const byShares = {
    votes: say("of the shares that voted"),
    ballots: say("of the shares that voted or abstained"),
    cards: say("of the shares present"),
    roll: say("of all shares"),
  }[outcome.of];
  const endings = [base, `${byShares})`, `${byShares};`, `${byShares},`];
  const isInTitle = endings.some((of) => textOf(title).includes(`${share} ${of}`));
  return isInTitle ? [] : [say("The rule: %s%s%s.", share, " ", base)];
}

/** What abstaining does, in the words of rule_words.c; "" if the voter must choose. */
export function abstention({ contest: { outcome, blank, min } }: Question): string {
  const hasMajority = outcome !== null && outcome.needed !== "most";
  if (hasMajority && (blank ? outcome.of !== "votes" : min === 0))
    return say("Leaving it blank has the same effect as a vote against.");
  return blank ? say("Leaving it blank is an abstention, and counts neither for nor against.") : "";
}

const bothCounts = ({ contest }: Question): string[] =>
  contest.count === "both" && contest.outcome !== null
    ? [say("To win, a choice must pass both by members and by shares.")]
    : [];

/** Everything that decides what effect a vote has. */
export const ruleNotes = (q: Question): string[] => [
  ...[majority, bothCounts, categoryRules, reopenRule].flatMap((rules) => rules(q)),
  ...(q.contest.options.some((o) => o.person) ? [onePost()] : []),
];

const onePost = (): string =>
  say("A person can hold one post only. Whoever wins a post is not counted for the later ones.");

export const weightRisk = (): string =>
  say("Votes have different weights, so the totals can reveal how somebody voted.");

export function ownWeight({ contest: c }: Question, weight: number): Child {
  const digits = (weight / 10 ** c.weightDecimals).toLocaleString(language.page, {
    minimumFractionDigits: c.weightDecimals,
  });
  const unit = c.weightName === null ? ["", ""] : [" ", textOf(c.weightName)];
  const text = say("Your voting weight is %s%s%s.", digits, ...unit);
  return weight === 0 ? null : el("b", { id: "weight" }, text);
}

/** Splits off the rules that a meeting appends to a title in brackets, for trustees to sign. */
export function splitTitle(title: string): [string, string?] {
  const [, question, terms] = /^(.+) (\((?:[^()]|\([^()]*\))*\))$/.exec(title) ?? [];
  return question && terms ? [question, terms] : [title];
}

export function rule(q: Question): string {
  const { contest: c, max, eachMax } = q;
  if (c.mayBeEqual)
    return say(
      "Give each option 0 to %u points. More is better, and equal points mean a tie.",
      eachMax,
    );
  if (q.kind === "points" && c.min > 0)
    return say("Give %u to %u points in total, and at most %u to each.", c.min, max, eachMax);
  if (q.kind === "points")
    return say("Give up to %u points in total, and at most %u to each.", max, eachMax);
  if (q.kind === "order")
    return lastPlace(q)
      ? say("Choose in order, your favourite first.")
      : say("Choose up to %u in order, your favourite first.", max);
  if (c.min === max || max === 1) return say("Choose %u.", max);
  return c.min > 0 ? say("Choose %u to %u.", c.min, max) : say("Choose up to %u.", max);
}

export function progress(q: Question): string {
  if (q.isBlank) return say("Left blank");
  if (q.contest.mayBeEqual)
    return q.state === "full" ? say("Points given") : say("You have not given any points yet.");
  if (q.kind === "order") return q.total === 0 ? "" : count("%u ranked", "%u ranked", q.total);
  if (q.kind === "choose" && q.max === 1) return "";
  if (q.kind !== "points") return say("%u of %u chosen", q.total, q.max);
  return count("%u point is left", "%u points are left", q.max - q.total);
}

/** What officials have said about an option, or about the whole contest. */
export function noticesOf(q: Question, option: number): HTMLElement[] {
  return q.notices
    .filter((n) => n.option === option)
    .map(({ kind, texts }) => {
      const title =
        kind === NoticeKind.calledOff
          ? say("This contest is cancelled and will NOT count")
          : kind === NoticeKind.withdrawal
            ? say("Withdrawn")
            : say("Correction");
      const text = texts[language.ballot.indexOf(language.names)] ?? "";
      return el("span", { class: "notice" }, el("b", {}, title, say(": ")), quoted(text));
    });
}

export const descriptionOf = ({ description }: Details): string =>
  description === null ? "" : textOf(description);

export const details = ({ description, link }: Details): Child[] => [
  description === null ? null : longText(textOf(description)),
  link === null ? null : linkTo(link, say("Read more at %s", link.split("/")[2] ?? "")),
];

export const amount = (n: number, unit: Names): string =>
  `${n.toLocaleString(language.page)} ${textOf(unit)}`;

export const tooFew = (q: Question): string =>
  q.kind === "points"
    ? count("Give at least %u point.", "Give at least %u points.", q.contest.min)
    : say("Choose at least %u.", q.contest.min);
