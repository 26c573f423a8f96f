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
const asked = { fingerprint: page.unhex(fingerprint), gamma: 0 };
const audit = await new page.Audit(maths, source, asked, new page.LocalProver(maths)).run();
if (audit.verdict !== "yes") throw new Error(`the verdict is ${audit.verdict}`);
for (const line of page.hallLines(audit.chain.state)) console.log(line);
