/*
 * outcome.mjs: the public page's outcome for the same cases as outcome.c.
 *
 *   node outcome.mjs CORE <CASES
 */
import "../e2e/browser.mjs";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const { fromPlaces, computeOutcome } = await import(resolve(process.argv[2]));

const ruleOf = ({ of, needed, seats, quorum, categories, budget, apportion, ...more }) => ({
  needed,
  of,
  seats,
  quorum: BigInt(quorum),
  minVotes: more.min_votes,
  categories: categories?.map((c) => ({ min: 0, max: Infinity, ...c })),
  budget,
  apportion: apportion && {
    ...apportion,
    firstDivisor: apportion.first_divisor,
    lists: apportion.lists ?? null,
    sizes: apportion.sizes.map((size) => size ?? Infinity),
  },
});

const wayOf = (way) => ({ // one way of counting: unweighted or weighted
  votes: way.votes.map(BigInt),
  valid: BigInt(way.valid),
  ballots: BigInt(way.ballots),
  roll: BigInt(way.roll),
  decimals: way.decimals,
});

for (const line of readFileSync(0, "utf8").trim().split("\n")) {
  const c = JSON.parse(line);
  const answer = c.ways
    ? computeOutcome(ruleOf(c), c.ways.map(wayOf), BigInt(c.ballots), c.withdrawn)
    : fromPlaces(ruleOf(c), c.places);
  const reasons = answer.reasons.map((r) => (typeof r === "number" ? `cap ${r}` : r));
  console.log(
    JSON.stringify({ ...answer, reasons }, (_, v) => (typeof v === "bigint" ? Number(v) : v)),
  );
}
