/*
 * outputs.mjs: the result page's own check, without a browser, for one election after another.
 *
 *   node outputs.mjs BUILT
 *
 * Each line of input is a JSON object with "archive", "fingerprint" and "page" (index.html), and
 * optionally "others", the archives of an evening's other votes, and "forgeries" and "seed" for
 * forgeries.mjs.  Each line of output is one JSON object.
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { engines } from "./arithmetic.mjs";
import { tryForgeries } from "./forgeries.mjs";
import { parse } from "./html.mjs";

const [, , built] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const [engine] = await engines(page, built);
const maths = new page.Maths(engine);

async function verified(bytes, fingerprint) {
  // gamma is the number of cosignatures required.
  const asked = { fingerprint: page.unhex(fingerprint), gamma: 0 };
  const source = page.sourceOf(new Uint8Array(bytes));
  const audit = new page.Audit(maths, source, asked, new page.LocalProver(maths));
  await audit.run();
  const copy = await page.copyOf(maths, source); // identifies this copy of the archive
  return { bytes, fingerprint, audit, copy };
}

let last; // several pages in a row may belong to one archive
for await (const line of createInterface({ input: process.stdin })) {
  const task = JSON.parse(line);
  const root = parse(readFileSync(task.page, "utf8"));
  const html = root.childNodes.find((node) => node.nodeName === "html");
  page.learn(root.find("words")?.content.textContent ?? ""); // loads the translations
  const bytes = readFileSync(task.archive);
  if (last?.fingerprint !== task.fingerprint || !last.bytes.equals(bytes))
    last = await verified(bytes, task.fingerprint);
  const { audit, copy } = last;
  const sourceOf = (path) => page.sourceOf(new Uint8Array(readFileSync(path)));
  const [link, votes] = task.others
    ? await page.linkOf(maths, sourceOf(task.archive), task.others.map(sourceOf),
      () => new page.LocalProver(maths), new page.Shown(root, []).lastVote)
    : [];
  const report = page.reportOf(audit, maths, html.getAttribute("lang"), copy, link, votes);
  const check = () => new page.Shown(root, []).compare(report);
  const { page: answer, rows, unconfirmed } = check();
  console.log(
    JSON.stringify({
      verdict: report.verdict,
      status: report.results.map((r) => r.status),
      doubts: report.doubts,
      awaited: report.awaited,
      vacant: report.results.map((r) => r.vacant),
      page: answer,
      differences: rows.filter((row) => row.counted !== row.shown),
      unconfirmed: unconfirmed.map((passage) => passage.text),
      ...(task.forgeries ? tryForgeries(root, report, check, task.forgeries, task.seed) : {}),
    }),
  );
}
