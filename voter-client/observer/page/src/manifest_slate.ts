/** Parses the keys of a slate: uncontested posts, persons and declines (slate.md §1). */
import type { Contest, Format } from "./contests.ts";
import { readDetails } from "./details.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import { NO_RULES, readOptionKeys } from "./manifest_allocation.ts";
import { demandKeys } from "./manifest_keys.ts";
import { demandDifferent } from "./members.ts";
import type { Fields } from "./members.ts";

export interface Slate {
  /** The contests, and then the uncontested posts. Decisions use these indices. */
  readonly posts: readonly Contest[];
  /** The indices of `posts` in the order in which they are shown and counted. */
  readonly countingOrder: readonly number[];
  /** Whether a post is counted again if a winner declines. */
  readonly countsAgain: boolean;
}

/** An uncontested post is a contest that has no part in any ballot. */
const NO_BALLOT = {
  ...NO_RULES,
  ...{ isUncontested: true, isFormat7: true, isFormat8: true, outcome: null },
  ...{ isRanked: false, mayBeEqual: false, isRotated: false, isShuffled: false, isCompared: false },
  ...{ choices: 0, rankings: 0, width: 0, orders: [], method: "", ranks: 0 },
  ...{ arePoints: false, min: 0, max: 0, eachMax: 0, blank: false, quorum: 0, quorumWeight: 0 },
  ...({ count: "heads", tooSmall: "publish", weightDecimals: 0, weightName: null } as const),
};

function readUncontested(f: Fields, format: Format, languages: readonly string[]): Contest {
  const seats = f.int("seats", 1, limits.OPTIONS);
  const options = f.each("options", 0, seats).map((o) => {
    demandKeys(o, format, "unopposed");
    const option = { id: o.id(), name: o.names("name", languages), picture: null };
    const more = readOptionKeys(o, languages, format);
    o.end();
    return { ...option, ...more };
  });
  demandDifferent(options.map((o) => o.id), "options");
  const post = { id: f.id(), title: f.names("title", languages), seats, options };
  const details = readDetails(f, languages, format);
  f.end();
  return { ...NO_BALLOT, ...post, ...details, sure: options.length, isFormat10: format >= 10 };
}

export const personsOf = (c: Contest): string[] => c.options.flatMap((o) => o.person ?? []);

/** Whether the contest elects to seats, and not within a budget. */
const fillsSeats = (c: Contest): boolean =>
  c.isUncontested || c.isRanked || (c.outcome !== null && c.budget === null);

const isMotion = ({ options }: Contest): boolean =>
  ["yes", "no"].every((id) => options.some((o) => o.id === id));

/** Whether 3.1 applies even if it is no post. */
export const decidesInOrder = (c: Contest): boolean =>
  c.isFormat10 && fillsSeats(c) && c.apportion === null;

/** run-off.md 2.1. */
export const allowsRunOff = (c: Contest): boolean =>
  decidesInOrder(c) && !c.isUncontested && !isMotion(c);

/** Whether slate.md §2 and §3 apply (1.5). */
export const isPost = ({ countsAgain }: Slate, c: Contest): boolean =>
  c.isUncontested || personsOf(c).length > 0 || (countsAgain && fillsSeats(c) && !isMotion(c));

export function readSlate(
  f: Fields,
  format: Format,
  languages: readonly string[],
  contests: readonly Contest[],
): Slate {
  const ids = contests.map((c) => c.id);
  const list = f.has("uncontested") ? f.each("uncontested", 1, limits.CONTESTS - ids.length) : [];
  const next = list.map((p) =>
    p.has("before") ? ids.indexOf(p.word("before", ...ids)) : ids.length,
  );
  const positions = [...ids.keys(), ...next.map((contest) => contest - 0.5)];
  const posts = [...contests, ...list.map((p) => readUncontested(p, format, languages))];
  demandDifferent(posts.map((c) => c.id), "contests");
  const countsAgain = f.has("if_declined") && Boolean(f.word("if_declined", "count-again"));
  for (const c of posts) {
    const canCountAgain = c.apportion === null && (format >= 10 || c.outcome?.of !== "cards");
    demand(!countsAgain || canCountAgain, `${c.id} cannot be counted again`);
    demandDifferent(personsOf(c), `persons of ${c.id}`);
    c.options.forEach(({ id, person }, i) => {
      const isCandidate = fillsSeats(c) && canCountAgain && i < c.sure && i !== c.reopen;
      demand(person === null || isCandidate, `${id} cannot be a person`);
    });
  }
  const countingOrder = [...posts.keys()].sort((a, b) => (positions[a] ?? 0) - (positions[b] ?? 0));
  return { posts, countingOrder, countsAgain };
}
