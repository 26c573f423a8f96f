/**
 * vectors.mjs: prints the same answers as vectors.c, using the result page's verifier.
 *
 *   node vectors.mjs BUILT FILE ...    BUILT: build/page
 */
import { readFileSync } from "node:fs";
import { basename, resolve } from "node:path";
import { engines, remembering } from "../e2e/arithmetic.mjs";

const [, , built, ...files] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const maths = new page.Maths(remembering((await engines(page, built))[0]));
const { unhex } = page;
const hex = (bytes) => Buffer.from(bytes).toString("hex");
const littleEndian = (x) => hex(unhex(x.toString(16).padStart(64, "0")).reverse());

async function verdict(bytes, digits) {
  // gamma is the number of cosignatures required.
  const asked = { fingerprint: digits === null ? null : unhex(digits), gamma: 0 };
  const source = page.sourceOf(bytes);
  const audit = new page.Audit(maths, source, asked, new page.LocalProver(maths));
  await audit.run();
  if (audit.verdict !== "yes") return `${audit.verdict} ${audit.check}`;
  return ["yes", ...audit.chain.state.counts].join(" ");
}

function changed(archive, changes) {
  let out = Buffer.from(archive);
  for (const [at, gone, more] of [...changes].reverse())
    out = Buffer.concat([out.subarray(0, at), unhex(more), out.subarray(at + gone)]);
  return new Uint8Array(out);
}

function hashed(archive, [kind, purpose, given, value]) {
  const fields = given.map((f) =>
    typeof f === "string" ? unhex(f) : archive.subarray(f[0], f[0] + f[1]),
  );
  const len = value.length / 2;
  const by = {
    H: () => hex(maths.h(purpose, ...fields)),
    H64: () => hex(maths.h64(purpose, ...fields)),
    H2S: () => littleEndian(maths.h2s(purpose, ...fields)),
    X: () => hex(maths.x(len, purpose, ...fields)),
    expand: () => hex(maths.expand(fields[1], fields[0], len)),
    leaf: () => hex(maths.leaf(fields[0])),
  };
  return by[kind]();
}

async function election(name, { archive: digits, fingerprint, blocks, behind, copies }) {
  const archive = unhex(digits);
  const say = (what, answer) => console.log(`${name} ${what}: ${answer}`);
  say("archive", await verdict(archive, fingerprint));
  for (const { height, hashes } of blocks)
    hashes.forEach((of, i) => say(`block ${height} ${i}`, hashed(archive, of)));
  behind.forEach((of, i) => say(`behind 0 ${i}`, hashed(archive, of))); // records after the blocks
  for (const c of copies) say(c.name, await verdict(changed(archive, c.changes), c.fingerprint));
}

function signature({ key, message, signature }) {
  const [k, m, s] = [key, message, signature].map(unhex);
  if (!maths.engine.isKey(k)) return "key";
  return maths.signed(k, m, s) ? "holds" : "signature";
}

for (const path of files) {
  const of = JSON.parse(readFileSync(path));
  const name = basename(path);
  if (Array.isArray(of)) of.forEach((s, i) => console.log(`${name} ${i}: ${signature(s)}`));
  else await election(name, of);
}
