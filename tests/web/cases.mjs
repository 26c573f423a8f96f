/* cases.mjs: runs test cases in Node.js, and loads the voting page's logic and prover. */
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { remembering } from "../e2e/arithmetic.mjs";
import { report } from "../testlib/cases.mjs";

export const BUILD = process.env.BUILD ?? "build";
export const PROVER = new URL("../../voter-client/web/built/prover.wasm", import.meta.url);

/** The logic inside a built voting page (voter-client/web/src/simulation.ts). */
function logicOf(html) {
  const script = new Function("takeLogic", /<script>(.*)<\/script>/s.exec(html)[1]);
  return new Promise((take) =>
    script((logic) => {
      take(logic);
      throw new Error("The rest of the script needs a browser.");
    }),
  );
}

export const page = await (process.env.VOTING_PAGE
  ? logicOf(readFileSync(process.env.VOTING_PAGE, "utf8"))
  : import(resolve(BUILD, "web/core.mjs")));
export const module = await WebAssembly.compile(readFileSync(PROVER));

// The result page's arithmetic is several times faster. The voting page keeps its own in the
// browsers, and at full effort.
const [verifier, curve] = ["core.mjs", "whole.wasm"].map((name) => resolve(BUILD, "page", name));
if (!Number(process.env.EFFORT) && [verifier, curve].every(existsSync))
  page.maths.engine = await (await import(verifier)).wasmEngine("whole", readFileSync(curve));

/** The example of formats-files.md 5.1, and the generator of ristretto255 as a public key. */
export const CODE = "0123-4567-89AB-CDEF-GHJK-MN0J";
export const KEY = Buffer.from(
  "e2f2ae0a6abc4e71a884a961c500515f58e30b6aa582dd8db6a65945e08d2d76",
  "hex",
);

let state = (Number(process.env.SEED ?? Date.now() % 1e9) % 2147483646) + 1;
console.log(`seed ${state - 1}`);

/** A number below n, from the printed seed. */
export function below(n) {
  state = (state * 48271) % 2147483647; // the MINSTD generator
  return state % n;
}

/** Simulated members check the same keys and signatures, so they may share the results. */
export const shareChecks = () => remembering(page.maths.engine);

export async function run(cases) {
  for (const [name, test] of Object.entries(cases)) {
    try {
      await test();
      report(name);
    } catch (error) {
      report(name, [error.stack]);
    }
  }
}
