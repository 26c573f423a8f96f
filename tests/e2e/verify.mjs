/**
 * verify.mjs: the page's verifier on many archives, outside a browser.
 *
 *   node verify.mjs BUILT FOLDER EVERY    BUILT: build/page; FOLDER: what make/corpus.py writes
 *
 * For each archive and engine a line of JSON: {file, name, engine, verdict, check, cause, reports,
 * figures, beside, counts}. The fastest engine (arithmetic backend) verifies all archives, and the
 * others one in EVERY. `figures` are discrepancies between counts, `beside` has the anomalies, and
 * `gamma` is the number of cosignatures required.
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { engines, remembering } from "./arithmetic.mjs";
import { EFFORT } from "../testlib/cases.mjs";

const [, , built, folder, every] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const all = await engines(page, built);
if (EFFORT === 0) all.forEach(remembering);
const cases = JSON.parse(readFileSync(resolve(folder, "cases.json")));

for (const [i, { name, file, fingerprint }] of cases.entries()) {
  const bytes = new Uint8Array(readFileSync(resolve(folder, file)));
  for (const engine of i % Number(every) === 0 ? all : all.slice(0, 1)) {
    const maths = new page.Maths(engine);
    const asked = { fingerprint: fingerprint === "" ? null : page.unhex(fingerprint), gamma: 0 };
    const audit = new page.Audit(maths, page.sourceOf(bytes), asked, new page.LocalProver(maths));
    await audit.run();
    const check = audit.verdict === "yes" ? null : audit.check;
    const { verdict, cause } = audit;
    const reports = verdict === "yes" ? page.accusationsOf(maths, audit) : null;
    const figures = verdict === "yes" ? page.figuresOf(audit.chain.state) : null;
    const beside = verdict === "yes" ? page.anomaliesOf(audit.manifest, audit.chain.state) : null;
    console.log(JSON.stringify({
      file, name, engine: engine.name, verdict, check, cause, reports, figures, beside,
      counts: Object.fromEntries(audit.counts),
    }));
  }
}
