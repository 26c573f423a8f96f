/*
 * doubt.mjs: prints the cases of tests/vectors/doubt.json that the TypeScript verifier gets wrong.
 *
 *   node doubt.mjs BUILT    BUILT: build/page
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const { isHarmless } = await import(resolve(process.argv[2], "core.mjs"));
for (const v of JSON.parse(readFileSync(new URL("../vectors/doubt.json", import.meta.url)))) {
  const options = v.votes ?? v.before ?? [];
  const count = { isWeighted: "weight" in v, votes: v.votes, blank: 0, decimals: 0 };
  const of = v.half_of ?? "roll";
  const verdict = isHarmless({
    ...{ method: "votes", minimum: 0, weight: v.heads, quorumWeight: 0, ...v },
    rule: { seats: v.seats ?? 1, needed: v.half_of ? "half" : "most", of, quorum: 0n },
    quorum: v.quorum ? { numerator: v.quorum[0], denominator: v.quorum[1] } : 0,
    withdrawn: options.map(() => false),
    eachMax: v.each_max ?? 1,
    counts: options.length > 0 ? [count] : [],
  });
  if (verdict !== v.harmless) console.log(v.name);
}
