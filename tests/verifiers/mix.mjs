/**
 * mix.mjs: verifies the same mix steps as `mix check` with the result page's code, using both its
 * integer WebAssembly ("whole") and its JavaScript arithmetic (noble).
 *
 *   node mix.mjs CORE WASM <CASES
 */
import "../e2e/browser.mjs";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const { Maths, Mixer, noble, unhex, wasmEngine } = await import(resolve(process.argv[2]));

const fast = new Maths(await wasmEngine("whole", readFileSync(process.argv[3])));
const mixers = [fast, new Maths(noble)].map((maths) => new Mixer(maths));

function answer(mixer, of) {
  const flat = unhex(of.inputs);
  const inputs = Array.from({ length: flat.length / 64 }, (_, i) => [
    flat.slice(64 * i, 64 * i + 32),
    flat.slice(64 * i + 32, 64 * i + 64),
  ]);
  const parts = new Map(of.keys.map((key, i) => [i + 1, unhex(key)]));
  const [election, end, y] = [of.election_id, of.end, of.y].map(unhex);
  try {
    mixer.check({ width: 1, ...of, election, end, y, parts, inputs }, unhex(of.made));
    return "ok";
  } catch (e) {
    return e.constructor.name === "Refused" ? "no" : String(e.stack);
  }
}

// Stored and new steps repeat each kind, so at low effort the slow engine sees only the first.
const seen = new Set();
for (const line of readFileSync(0, "utf8").trim().split("\n")) {
  const step = JSON.parse(line);
  const isRepeated = seen.has(step.what) && !(Number(process.env.EFFORT) > 0);
  const [a, b = a] = mixers.slice(0, isRepeated ? 1 : 2).map((mixer) => answer(mixer, step));
  seen.add(step.what);
  console.log(a === b ? a : `${a}, and with the second engine ${b}`);
}
