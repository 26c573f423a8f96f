/** arithmetic.mjs: loads the result page's arithmetic backends ("engines") in Node.js. */
import "./browser.mjs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setFlagsFromString } from "node:v8";

/** Node.js 20 has relaxed SIMD behind a flag, older ones have a draft of it. */
const isNew = Number(process.versions.node.split(".")[0]) >= 20;
const hasFma = process.arch !== "x64" || /\bfma\b/.test(readFileSync("/proc/cpuinfo", "latin1"));

export const canFuse = isNew && hasFma;

export const moduleOf = (folder, name) =>
  new Uint8Array(readFileSync(join(folder, `${name}.wasm`)));

export function allowFused(folder) {
  if (canFuse && !WebAssembly.validate(moduleOf(folder, "fused")))
    setFlagsFromString("--experimental-wasm-relaxed-simd");
}

/** Fastest first: "fused" (multiply-add, where it runs), "whole" (integers), noble (JavaScript). */
export async function engines(page, folder) {
  allowFused(folder);
  const names = canFuse ? ["fused", "whole"] : ["whole"];
  const made = names.map((name) => page.wasmEngine(name, moduleOf(folder, name)));
  return [...(await Promise.all(made)), page.noble];
}

const textOf = (input) => {
  if (typeof input === "bigint") return input.toString(16);
  if (input instanceof Uint8Array) return Buffer.from(input).toString("base64");
  return [input.points, input.scalars].map((all) => textOf(all.subarray(0, 32 * input.length)));
};

/** Makes the engine remember its results, for tests that check one election many times. */
export function remembering(engine) {
  for (const name of ["isKey", "edwards", "sum", "derive"]) {
    const [compute, known] = [engine[name].bind(engine), new Map()];
    engine[name] = (...inputs) => {
      const key = String(inputs.map(textOf));
      if (!known.has(key)) known.set(key, compute(...inputs));
      return known.get(key);
    };
  }
  return engine;
}
