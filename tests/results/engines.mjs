/**
 * engines.mjs: checks the result page's arithmetic backends against published test vectors and each
 * other: "fused" and "whole" (WebAssembly with floats and with integers), and "noble" (JavaScript).
 *
 *   node engines.mjs BUILT VECTORS    BUILT: build/page; VECTORS: tests/vectors
 */
import { createHash, randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { canFuse, engines as enginesOf, moduleOf } from "../e2e/arithmetic.mjs";
import { EFFORT, effort, report } from "../testlib/cases.mjs";

const [, , built, vectors] = process.argv;
const page = await import(resolve(built, "core.mjs"));
const engines = await enginesOf(page, built);
const hex = (bytes) => (bytes === null ? "refused" : Buffer.from(bytes).toString("hex"));
const bytes = (digits) => new Uint8Array(Buffer.from(digits, "hex"));
const random = (len) => new Uint8Array(randomBytes(len));
const scalar = () => BigInt(`0x${hex(random(40))}`) % page.Q;

/** The strings of an array in a C header, with adjacent literals joined. */
function texts(file, array) {
  const source = readFileSync(join(vectors, file), "utf8").replace(/"\s*\n\s*"/g, "");
  const at = source.indexOf(`${array}[]`);
  return [...source.slice(at, source.indexOf("\n};", at)).matchAll(/"([^"]*)"/g)].map((m) => m[1]);
}

const signatures = JSON.parse(readFileSync(join(vectors, "verify/signature.json")));

/** The engines' answers if they differ, and otherwise []. */
const differ = (ask) => {
  const got = engines.map((e) => String(ask(e)));
  return got.every((s) => s === got[0]) ? [] : [got.join(" and ")];
};
const times = (count, make) => Array.from({ length: count }, make).flat();

for (const engine of engines) {
  const maths = new page.Maths(engine);
  const multiples = texts("rfc9496.h", "rfc9496_multiples");
  const bad = texts("rfc9496.h", "rfc9496_bad").filter((t) => /^[0-9a-f]{64}$/.test(t));
  const cases = texts("speccheck.h", "speccheck");
  const taken = times(cases.length / 3, (_, i) => {
    const [message, key, signature] = cases.slice(3 * i, 3 * i + 3).map(bytes);
    return engine.isKey(key) && maths.signed(key, message, signature) ? [`case ${i}`] : [];
  });
  report(`${engine.name}_has_the_multiples_of_the_generator_of_rfc9496`, multiples.flatMap((m, i) =>
    (hex(maths.sum([BigInt(i), page.G])) === m && maths.isElement(bytes(m)) ? [] : [m])));
  report(`${engine.name}_refuses_every_bad_encoding`,
       bad.length < 20 ? ["few"] : bad.filter((b) => maths.isElement(bytes(b))));
  report(`${engine.name}_refuses_every_edge_case_of_ed25519`, cases.length === 36 ? taken : ["few"]);
  report(`${engine.name}_judges_signatures_by_the_rule`, signatures.length < 40 ? ["few"] :
    signatures.flatMap(({ what, verdict, ...s }) => {
      const [key, message, signature] = [s.key, s.message, s.signature].map(bytes);
      const got = !engine.isKey(key) ? "key" :
        maths.signed(key, message, signature) ? "holds" : "signature";
      return got === verdict ? [] : [`${what}: ${got}`];
    }));
}

const points = times(40, () => engines[0].derive(random(64)));
report("all_engines_derive_the_same_elements", times(effort(4, 20), () => {
  const uniform = random(64);
  return differ((e) => hex(e.derive(uniform)));
}));
report("all_engines_have_the_same_sums", times(effort(6, 40), (_, i) => {
  const terms = page.Terms.of(...points.slice(0, i).map((p) => [scalar(), p]));
  return differ((e) => hex(e.sum(terms)));
}));
/** Enough terms for the multi-scalar multiplication to take its path for large inputs. */
report("a_long_sum_equals_its_collapsed_form", times(effort(1, 2), () => {
  const [many, factors] = [new page.Terms(), points.map(() => 0n)];
  for (let i = 0; i < 3000; i++) {
    const k = scalar() >> (i % 3 === 0 ? 124n : 0n);
    factors[i % 40] += k;
    many.add(k, points[i % 40]);
  }
  const few = page.Terms.of(...points.map((p, i) => [factors[i], p]));
  const sums = engines.slice(0, -1).flatMap((e) => [hex(e.sum(many)), hex(e.sum(few))]);
  return sums.every((sum) => sum === sums[0]) ? [] : sums;
}));
report("all_engines_take_the_same_encodings", times(effort(40, 200), () => {
  const some = random(32);
  some[0] &= 0xfe;
  some[31] &= 0x7f;
  return differ((e) => hex(e.sum(page.Terms.of([1n, some]))));
}));
report("all_engines_compute_the_same_for_signatures_and_any_key", times(effort(8, 40), () => {
  const [key, s, k] = [random(32), scalar(), scalar()];
  return differ((e) => `${e.isKey(key)} ${hex(e.edwards(s, k, key))}`);
}));
/** Encodings near 0, p and 2^255, and those with long runs of equal bits. */
report("all_engines_take_the_same_encodings_at_the_edges", times(64, (_, i) => {
  if (EFFORT === 0 && i > 2 && i % 9 !== 0 && i !== 19) return [];
  const p = (1n << 255n) - 19n;
  const edges = [BigInt(i), p - BigInt(i), p + BigInt(i), (1n << BigInt(4 * i)) - 1n,
                 p - (1n << BigInt(4 * i)), (1n << 255n) + BigInt(i)];
  return edges.flatMap((x) => {
    const some = bytes((x & ((1n << 256n) - 1n)).toString(16).padStart(64, "0")).reverse();
    return differ((e) => `${hex(e.sum(page.Terms.of([1n, some])))} ${e.isKey(some)}`);
  });
}));

/** The name of the engine that the page selects, given these modules. */
const best = async (...modules) =>
  (await page.bestEngine(modules.map((code, i) => [["fused", "whole"][i], async () => code]))).name;
const [fused, whole] = [moduleOf(built, "fused"), moduleOf(built, "whole")];
/** Simulates a CPU without fused multiply-add, by replacing the opcode of relaxed_madd. */
const rounding = new Uint8Array(Buffer.from(
  Buffer.from(fused).toString("latin1").replaceAll("\xfd\x87\x02", "\xfd\xd2\x00"), "latin1"));
if (canFuse)
  report("the_fastest_arithmetic_is_taken", (await best(fused, whole)) === "fused" ? [] : ["not"]);
else
  console.log("[  SKIPPED ] the_fastest_arithmetic_is_taken: no relaxed SIMD here");
report("arithmetic_that_is_not_exact_is_not_taken", WebAssembly.validate(rounding) &&
  (await best(rounding, whole)) === "whole" ? [] : ["it is"]);
report("the_integer_module_is_the_first_fallback",
     (await best(fused.slice(0, -1), whole)) === "whole" ? [] : ["no"]);
report("javascript_is_used_without_webassembly",
     (await best(whole.slice(0, -1), whole.slice(0, -1))) === "noble" ? [] : ["no"]);
report("hashes_are_those_of_fips_180_4", times(300, (_, len) => {
  const data = random(len);
  return engines.flatMap((e) => ["sha256", "sha512"].filter((name) =>
    hex(e[name](data)) !== createHash(name).update(data).digest("hex")));
}));
