/*
 * headlines.mjs: the verdict of the result page's script on an archive, and its headlines, as JSON.
 *
 *   node headlines.mjs CORE ARCHIVE FINGERPRINT LANGUAGE
 */
import "../e2e/browser.mjs";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const [, , core, archive, fingerprint, language] = process.argv;
const page = await import(resolve(core));
const maths = new page.Maths(page.noble);
const asked = { fingerprint: page.unhex(fingerprint), gamma: 0 }; // gamma: cosignatures needed
const source = page.sourceOf(new Uint8Array(readFileSync(archive)));
const audit = new page.Audit(maths, source, asked, new page.LocalProver(maths));
await audit.run();
const report = page.reportOf(audit, maths, language);
const outcomes = page.factsOf(report, report.day, true).filter((f) => f.key.endsWith(".outcome"));
console.log(JSON.stringify({ verdict: report.verdict, texts: outcomes.flatMap((f) => f.values) }));
