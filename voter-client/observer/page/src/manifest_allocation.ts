/** Parses the rules that allocate a contest's seats (outcomes.md §3 to §5, §7). */
import { sum } from "./allocation.ts";
import type { Budget, Category } from "./allocation.ts";
import { readDetails } from "./details.ts";
import type { Details } from "./details.ts";
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import { demandDifferent } from "./members.ts";
import type { Fields, Names } from "./members.ts";
import type { Apportion } from "./outcome.ts";

const SEATS_MAX = 1000;
const AMOUNT_MAX = 4_000_000_000;

export interface Option extends Details {
  readonly id: string;
  readonly name: Names;
  /** The project's cost; 0 if the contest has no budget. */
  readonly cost: number;
  /** The number of candidates on a closed party list; Infinity if it is not given. */
  readonly size: number;
  readonly picture: Uint8Array | null;
  /** Options with the same value are one person, who can hold only one post. */
  readonly person: string | null;
}

/** A category or a party list. */
export interface Subset {
  readonly id: string;
  readonly name: Names;
  readonly options: readonly number[];
}

export interface ContestRules {
  readonly minVotes: number;
  /** The option that re-opens nominations, or -1. */
  readonly reopen: number;
  readonly isFormat7: boolean;
  readonly isFormat8: boolean;
  readonly isFormat10: boolean;
  readonly noFurtherPlaces: boolean;
  readonly categories: readonly (Subset & Category)[];
  readonly budget: (Budget & { readonly unit: Names }) | null;
  readonly apportion: Apportion | null;
  /** The party lists, if voters choose candidates (panachage). Empty for closed lists, where each
   * option is a list. */
  readonly lists: readonly Subset[];
}

/** The properties of a contest that are needed to parse its rules. */
export interface Context {
  readonly languages: readonly string[];
  readonly options: readonly Option[];
  readonly seats: number;
  /** The contest's "needed" key, or "places" if a ranked contest may have caps; otherwise "". */
  readonly decidedBy: string;
  /** True if the contest is counted both with and without weights, or has placeholder
   * candidates. */
  readonly isOpenEnded: boolean;
}

export const NO_RULES: ContestRules = {
  minVotes: 0,
  reopen: -1,
  isFormat7: false,
  isFormat8: false,
  isFormat10: false,
  noFurtherPlaces: false,
  categories: [],
  budget: null,
  apportion: null,
  lists: [],
};

/** The largest number of seats that a contest may have (formats-files.md 2.11). */
export function mostSeatsOf(f: Fields, format: number, options: number, isRanked: boolean): number {
  if (f.has("apportion")) return SEATS_MAX;
  return format < 6 || f.has("budget") ? options : isRanked ? 40 : limits.OPTIONS;
}

const sizeOf = (f: Fields): number => (f.has("size") ? f.int("size", 1, SEATS_MAX) : Infinity);

export const readOptionKeys = (
  f: Fields,
  languages: readonly string[],
  format: number,
): Omit<Option, "id" | "name" | "picture"> => ({
  ...readDetails(f, languages, format),
  cost: f.has("cost") ? f.int("cost", 1, AMOUNT_MAX) : 0,
  size: sizeOf(f),
  person: f.has("person") ? f.id("person") : null,
});

function readSubsets<T>(
  all: readonly Fields[],
  c: Context,
  more: (f: Fields, members: number) => T,
): (Subset & T)[] {
  demandDifferent(
    all.map((f) => f.id()),
    "categories or lists",
  );
  return all.map((f) => {
    const options = f
      .list("options", 1, c.options.length)
      .map((id) => c.options.findIndex((o) => o.id === id));
    demand(
      options.every((o, i) => o > (options[i - 1] ?? -1)),
      `${f.where}.options are not those of the contest, in order`,
    );
    const name = f.names("name", c.languages);
    const subset = { id: f.id(), name, options, ...more(f, options.length) };
    f.end();
    return subset;
  });
}

/** Parses the categories, each with a minimum or maximum number of seats (outcomes.md 3.1). */
function readCategories(f: Fields, c: Context): ContestRules["categories"] {
  const all = readSubsets(f.each("categories", 1, 64), c, (one, members) => {
    demand(one.has("min") || one.has("max"), `${one.where} has no bound`);
    const max = one.has("max") ? one.int("max", 0, c.seats) : Infinity;
    return { max, min: one.has("min") ? one.int("min", 0, Math.min(max, members)) : 0 };
  });
  const reserved = sum(all.map((one) => one.min));
  demand(reserved <= (f.has("budget") ? 0 : c.seats), `${f.where} reserves too many seats`);
  for (const one of all.filter(({ min }) => min > 0)) {
    const others = all.filter((other) => other !== one).flatMap((other) => other.options);
    demand(!one.options.some((o) => others.includes(o)), `the category ${one.id} overlaps another`);
  }
  return all;
}

/** Parses the budget, and checks that each project's cost fits into it (outcomes.md 4.1). */
function readBudget(f: Fields, c: Context): ContestRules["budget"] {
  const budget = {
    amount: f.int("amount", 1, AMOUNT_MAX),
    overrun: f.word("overrun", "skip", "stop"),
    unit: f.names("unit", c.languages),
    costs: c.options.map((o) => o.cost),
  };
  f.end();
  demand(
    budget.costs.every((cost) => cost > 0 && cost <= budget.amount),
    `${f.where} has a project without a cost that fits`,
  );
  return budget;
}

/** Parses the apportionment method and the party lists (outcomes.md 5.1, 5.3, 5.4). */
function readApportion(f: Fields, c: Context): Pick<ContestRules, "apportion" | "lists"> {
  const method = f.word("method", "dhondt", "sainte-lague", "hare");
  const isClosed = !f.has("lists");
  const all = isClosed ? [] : f.each("lists", 1, c.options.length);
  const lists = readSubsets(all, c, (one) => ({ size: sizeOf(one) }));
  const listed = lists.flatMap((list) => list.options);
  demand(
    isClosed || (listed.length === c.options.length && new Set(listed).size === listed.length),
    `${f.where}.lists do not partition the candidates`,
  );
  const apportion = {
    method,
    firstDivisor: method === "sainte-lague" ? f.int("first_divisor", 10, 29) : 0,
    threshold: f.int("threshold", 0, 500),
    lists: isClosed ? null : lists.map((list) => list.options),
    sizes: (isClosed ? c.options : lists).map((list) => list.size),
  };
  f.end();
  return { apportion, lists };
}

/** The rule keys that this kind of contest may have (outcomes.md 7.1). */
function allowedRules(f: Fields, c: Context): string[] {
  if (c.decidedBy === "") return [];
  if (c.decidedBy === "places") return c.isOpenEnded ? [] : ["categories"];
  if (c.isOpenEnded) return ["min_votes"];
  if (c.decidedBy !== "most") return ["min_votes", "categories"];
  return f.has("apportion") ? ["apportion"] : ["min_votes", "categories", "budget"];
}

/** Parses a contest's rules. Keys that are not allowed stay unread, so Fields.end rejects them. */
export function readRules(f: Fields, c: Context): ContestRules {
  const uses = (key: string): boolean => f.has(key) && allowedRules(f, c).includes(key);
  const rules = {
    ...NO_RULES,
    minVotes: uses("min_votes") ? f.int("min_votes", 1, limits.VOTERS) : 0,
    categories: uses("categories") ? readCategories(f, c) : [],
    budget: uses("budget") ? readBudget(f.inner("budget"), c) : null,
    ...(uses("apportion") ? readApportion(f.inner("apportion"), c) : {}),
  };
  for (const o of c.options) {
    demand(o.cost === 0 || rules.budget !== null, `${o.id} has a cost without a budget`);
    demand(o.size === Infinity || rules.apportion?.lists === null, `${o.id} is no list`);
  }
  return rules;
}
