/**
 * subtotals.mjs: elections verify however their ballots are cut into batches. A wrong sum
 * would contradict the totals that the trustees decrypted.
 *
 *   node subtotals.mjs BUILT ARCHIVE ...    BUILT: build/page
 */
import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { engines, remembering } from "../e2e/arithmetic.mjs";
import { report } from "../testlib/cases.mjs";

const [, , built, ...files] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const all = (await engines(page, built)).filter((engine) => engine.sums).map(remembering);
const seen = { used: 0, weighted: 0, replaced: 0, mixed: 0 };

function proverOf(maths, size) {
  const prover = new page.LocalProver(maths);
  const add = prover.add.bind(prover);
  let count = 0;
  prover.add = (tx) => add(tx) ?? (++count % size === 0 ? prover.end() : null);
  return prover;
}

function classify(votes) {
  const weights = new Map([...votes.counted()].map(({ first, entry }) => [first, entry.weight]));
  const used = new Set([...votes.summands()].map(({ cipher }) => cipher(0)));
  for (const { ballots, sums } of votes.subtotals) {
    const own = Array.from({ length: ballots.length / 32 }, (_, i) =>
      weights.get(votes.alphas.find(ballots.subarray(32 * i))),
    );
    if (used.has(sums[0])) seen[own[0] > 1 ? "weighted" : "used"]++;
    else seen[own.includes(undefined) ? "replaced" : "mixed"]++;
  }
}

for (const file of files) {
  const source = page.sourceOf(new Uint8Array(readFileSync(file)));
  const digits = readFileSync(file.replace(/kalpis$/, "fingerprint"), "ascii").replace(/\s/g, "");
  const asked = { fingerprint: page.unhex(digits), gamma: 0 };
  for (const [i, size] of [4, 7, 1000].entries()) {
    const maths = new page.Maths(all[i % all.length]);
    const audit = await new page.Audit(maths, source, asked, proverOf(maths, size)).run();
    const errors = audit.verdict === "yes" ? [] : [audit.failure];
    report(`${basename(file, ".kalpis")}_in_batches_of_${size}`, errors);
    classify(audit.chain.state.votes);
  }
}
report("every_kind_of_subtotal_occurs", Object.values(seen).includes(0) ? [seen] : []);
