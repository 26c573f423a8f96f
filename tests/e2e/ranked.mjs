/*
 * ranked.mjs: how the public page counts the same elections as ranked.c.
 *
 *   node ranked.mjs CORE <CASES
 */
import "./browser.mjs";
import { createHash } from "node:crypto";
import { createInterface } from "node:readline";
import { resolve } from "node:path";

const core = await import(resolve(process.argv[2]));
const { decodeRanking, encodeRanking, rankingOf } = core;
const { borda, schulze, stv } = core.COUNTERS;

const frame = (bytes) => {
  const len = Buffer.alloc(4);
  len.writeUInt32BE(bytes.length);
  return Buffer.concat([len, bytes]);
};
const u32 = (value) => frame(Buffer.from(Uint32Array.of(value).buffer).reverse());
const ZEROS = frame(Buffer.alloc(32));

/** The whole trace and outcome under one rule, as count_cases.py defines them. */
function byRule(given, rankings) {
  const { rule, before, seats, reopen = -1, categories, withdrawn, format } = given;
  const noFurtherPlaces = given.no_further_places;
  const since = { isFormat7: format >= 7, isFormat8: format >= 8, isFormat10: format >= 10 };
  const limits = { seats, reopen, categories, noFurtherPlaces, ...since };
  const counter = core.COUNTERS[rule];
  const last = counter.rounds && core.countWithCaps(counter.rounds, { ...rankings, ...limits });
  const all = [...withdrawn.keys()];
  const traceOf = ({ stages, order }) => ({
    places: all.map((i) => 1 + order.indexOf(i)),
    stages: stages.map((s) => ({
      ...stageOf(s),
      ...{ quota: s.quota, set_aside: s.setAside ?? 0, keep: s.keep },
      eliminated: s.isSurplus ? [] : s.sources,
    })),
  });
  const trace = last
    ? traceOf(last)
    : { places: counter.places(before, all.filter((i) => !withdrawn[i])), stages: [] };
  const outcome = last
    ? core.fromStages(limits, last, withdrawn)
    : core.fromPairs(limits, before, trace.places);
  const earlier = last?.earlier.map((one) => ({
    ...traceOf(one),
    kept: all.filter((i) => one.kept.includes(i)),
    passed_over: all.filter((i) => one.passedOver.includes(i)),
  }));
  return {
    ...trace,
    reasons: outcome.reasons.map((r) => (typeof r === "number" ? `cap ${r}` : r)),
    vacant: core.vacanciesOf(limits, outcome, last),
    earlier: earlier?.length ? earlier : undefined,
  };
}

const stageOf = ({ votes, lost, sources, isSurplus, tied, tieStage, elected }) => ({
  ...{ votes, lost, elected, surplus: isSurplus, lot: tied.length > 0 && tieStage === 0 },
  from: sources.length === 1 ? sources[0] : null,
});

function count(given) {
  const { rule, before, papers, ranks, seats, contest, withdrawn, numbers, options } = given;
  if (numbers !== undefined) {
    const ranking = decodeRanking(numbers, options, ranks);
    return { ranking, numbers: ranking ? encodeRanking(ranking, options, ranks) : undefined };
  }
  if (before !== undefined && rule === undefined) {
    const all = [...withdrawn.keys()].filter((i) => !withdrawn[i]);
    return { schulze: schulze.places(before, all), borda: borda.places(before, all) };
  }
  const lot = (stage, option) =>
    createHash("sha256")
      .update(frame(Buffer.from("kalpis/v1/lot")))
      .update(Buffer.concat([ZEROS, ZEROS, u32(contest), u32(stage), u32(option)]))
      .digest();
  const piles = papers.map(([many, ...ranking]) => ({
    papers: BigInt(many),
    ranking: ranks > 0 ? rankingOf(ranking[0], withdrawn.length, ranks) : ranking,
  }));
  const input = { piles, withdrawn, seats, lot, reopen: -1 };
  if (rule !== undefined) return byRule(given, input);
  const { papers: counted, stages } = stv.rounds(input);
  return { papers: counted, quota: stages[0]?.quota ?? 0, stages: stages.map(stageOf) };
}

for await (const line of createInterface({ input: process.stdin })) {
  const plain = (_, value) => (typeof value === "bigint" ? Number(value) : value);
  console.log(JSON.stringify(count(JSON.parse(line)), plain));
}
