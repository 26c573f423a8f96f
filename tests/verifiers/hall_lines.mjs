/**
 * hall_lines.mjs: prints the lines of hall.md 6.1, using the result page's verifier.
 *
 *   node hall_lines.mjs BUILT ARCHIVE FINGERPRINT    BUILT: build/page
 */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { engines } from "../e2e/arithmetic.mjs";

const [, , built, file, fingerprint] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const maths = new page.Maths((await engines(page, built))[0]);
const source = page.sourceOf(new Uint8Array(readFileSync(file)));
const words = fingerprint.split(" ");
const wanted =
  words.length === 6 ? await page.fingerprintOf(maths, source, words) : page.unhex(fingerprint);
const asked = { fingerprint: wanted, gamma: 0 };
const audit = await new page.Audit(maths, source, asked, new page.LocalProver(maths)).run();
if (audit.verdict !== "yes") process.exit(audit.verdict === "no" ? 1 : 3);
for (const line of page.hallLines(audit.chain.state)) console.log(line);
