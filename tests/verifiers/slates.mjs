/*
 * slates.mjs: the result page's outcome of each slate that slates.py draws, or of an archive.
 *
 *   node slates.mjs CORE <CASES
 */
import "../e2e/browser.mjs";
import { resolve } from "node:path";
import { createInterface } from "node:readline";

const core = await import(resolve(process.argv[2]));
const [PUBLISHED, WITHHELD, WITHDRAWAL] = [0, 1, 2];
const DECISIONS = ["", "lot", "declined", "annulled", "other", "run-off"];
const maths = new core.Maths(core.noble);
const u32 = (value) => Buffer.from(Uint32Array.of(value).buffer).reverse();
const lot = (...place) => maths.h("lot", Buffer.alloc(32), Buffer.alloc(32), ...place.map(u32));

/** The decrypted totals of a contest. STV has none, because its rankings are given as mixed. */
function sumsOf(c, { votes, blank, before }) {
  if (before) return [0, ...c.orders.slice(1).map(([i, j]) => before[i][j])];
  return (votes ?? []).flatMap((way, w) => [blank[w], ...way]);
}

/** The parts of a final state that the result is computed from. */
function stateOf({ definition, counts, decisions, weights, removed = 0 }) {
  const { format = 8 } = definition;
  const f = core.Fields.of(core.parse(Buffer.from(JSON.stringify(definition))), "manifest");
  const contests = f
    .each("contests", 1, 64)
    .map((c) => core.readContest(c, format, true, ["en"]))
    .map((c) => (c.isRanked && !c.isCompared ? { ...c, rankings: 1 } : c));
  const sums = counts.map((count, i) => (count ? sumsOf(contests[i], count) : []));
  const groups = counts.map((count, contest) => {
    const [ballots, weight] = count?.ballots ?? [0, 0];
    return { contest, units: [], fate: count ? PUBLISHED : WITHHELD, ballots, weight };
  });
  const rankingsOf = (i) => counts[i].papers.flatMap(([n, ...order]) => Array(n).fill(order));
  const entries = [...weights, ...Array(removed).fill(1)].map((weight) => ({ style: 0, weight }));
  return {
    m: {
      ...core.readSlate(f, format, ["en"], contests),
      ...{ hall: null, contests, languages: ["en"], styles: [{ contests: [...contests.keys()] }] },
    },
    tally: { groups, aggregates: sums.flatMap((own, group) => own.map(() => ({ group }))) },
    counts: sums.flat(),
    mixing: { rankingsOf: (i) => (counts[i] ? rankingsOf(i) : []) },
    voters: entries.slice(0, weights.length),
    roll: { entries, isVacant: () => false },
    removed: new Set([...entries.keys()].slice(weights.length)),
    notices: counts.flatMap((count, contest) =>
      (count?.withdrawn ?? []).map((option) => ({ kind: WITHDRAWAL, contest, option, texts: [] })),
    ),
    decisions: decisions.map(([kind, contest, option]) => {
      return { kind: DECISIONS.indexOf(kind), contest, option };
    }),
  };
}

/** A drawn slate has results after the count and after each decision; an archive only the last. */
async function stepsOf(given) {
  if (given.archive === undefined) {
    const state = stateOf(given);
    return Array.from({ length: state.decisions.length + 1 }, (_, n) =>
      core.resultsOf(state.m, { ...state, decisions: state.decisions.slice(0, n) }, "en", lot),
    );
  }
  const asked = { fingerprint: core.unhex(given.fingerprint), gamma: 0 };
  const source = core.sourceOf(core.unhex(given.archive));
  const audit = new core.Audit(maths, source, asked, new core.LocalProver(maths));
  await audit.run();
  return [core.reportOf(audit, maths, "en").results];
}

const countsOf = (r) => (r === null ? 0 : 1 + countsOf(r.previous));
const describe = (r, _, all) => ({
  kind: r.outcome?.kind ?? null,
  status: r.status.map((status, i) => (r.otherPost[i] < 0 ? status : `won ${r.otherPost[i]}`)),
  vacant: r.vacant,
  waits_for: r.waitsFor < 0 ? null : r.waitsFor,
  counts: countsOf(r),
  changed: r.isChangedByRemovals,
  margin: core.marginOf(r, all),
});

for await (const line of createInterface({ input: process.stdin })) {
  const steps = await stepsOf(JSON.parse(line));
  console.log(JSON.stringify(steps.map((results) => results.map(describe))));
}
