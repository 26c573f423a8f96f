/* trustee_host.mjs: the trustee page's logic and module in Node.js, without workers or screens. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import "../e2e/browser.mjs";

export const BUILD = process.env.BUILD ?? "build";
export const page = await import(resolve(BUILD, "trustee-web/core.mjs"));

const WASM = new URL("../../tally-server/trustee/web/built/trustee.wasm", import.meta.url);
const code = await WebAssembly.compile(readFileSync(WASM));
const engine = readFileSync(resolve(BUILD, "page/whole.wasm"));

/** `changes` replaces parts of the Host. */
export function hostOf(changes) {
  const stored = new Map();
  const host = {
    fetch: (url, init) => fetch(url, init),
    sleep: () => setTimeout(250),
    now: () => Date.now(),
    language: () => "en",
    catalogues: {},
    store: {
      get: async (name) => stored.get(name) ?? null,
      setOnce: async (name, value) => stored.get(name) ?? stored.set(name, value).get(name),
    },
    async startModule(progress) {
      const module = await page.Module.start(code, { now: host.now, progress });
      const method = (_, name) => async (...args) => module[name]?.(...args);
      return new Proxy({}, { get: (_, name) => (name === "then" ? undefined : method(_, name)) });
    },
    secondOpinion: (archive) => page.secondOpinion(engine, archive), // the TypeScript verifier
    ...changes,
  };
  return host;
}
