/*
 * trustee_trace.mjs: the trustee page's WebAssembly runs in constant time, except for the order of
 * a shuffle (docs/spec/trustee-page.md §4).
 *
 * Two elections with the same definition have different keys, votes and randomness.  Each step of
 * a trustee must give the same trace in both (trace.mjs).  Everything is recorded, except inside
 * the functions of PUBLIC.
 */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { run } from "../web/cases.mjs";
import { BUILD, page } from "../web/trustee_host.mjs";
import { traced } from "./trace.mjs";

const WORDS = "a passphrase of this test only";
/**
 * These get only what is on the chain or is about to be published, which differs between elections.
 * ct_ceremony.c and ct_mix.c check that no secret reaches the variable-time arithmetic.
 */
const PUBLIC = [
  ...["sign_verify_bytes", "pok_verify", "dleq_verify", "mixing_check"], // self-checks
  ...["group_mul_var", "group_msm_var", "mix_find_numbers_var"],
  "dkg_deal_decode", // reads the deals where the chain's order has put them
  "manifest_find_trustee", // compares public keys, whose first bytes may happen to be equal
  ...["hex_encode", "snprintf"], // the fingerprint and the end block, for the key's markers
];

const tracer = await traced(join(BUILD, "trustee-web/named.wasm"), {
  unrecorded: PUBLIC,
  untouched: ["fill_segment_ref", "fill_block_with_xor"], // Argon2id, which would take minutes
  replaced: { mix_order: 4 },
});

let order = [2, 0, 1];

const { imports } = page.Module.prototype;
page.Module.prototype.imports = function (environment) {
  const mix_order = (_group, out, _from, length) =>
    this.view(out, 2 * length).set(new Uint8Array(Uint16Array.from(order).buffer));
  const own = imports.call(this, environment);
  // The seed of Jansson's hash tables is no secret, and would move everything on the heap.
  const page_random = (at, length) =>
    length === 4 ? this.view(at, length).fill(1) : own.page_random(at, length);
  return { ...own, record: tracer.record, mix_order, page_random };
};

function makeElection() {
  const cwd = mkdtempSync(join(tmpdir(), "kalpis-trace-"));
  try {
    execFileSync(resolve(BUILD, "tests/e2e/trustee_visits"), [WORDS], { cwd });
    return Object.fromEntries(readdirSync(cwd).map((name) => [name, readFileSync(join(cwd, name))]));
  } finally {
    rmSync(cwd, { recursive: true });
  }
}

async function unlocked(key) {
  const module = await page.Module.start(tracer.module, { now: Date.now, progress() {} });
  assert.equal(typeof module.unlock(key, WORDS), "string");
  return module;
}

/** The trace of module[step](), which must produce `papers` signed messages. */
function traceOf(module, archive, step, papers) {
  if (archive !== null) module.readChain(archive, null);
  return tracer.trace(() => assert.equal(module[step]()?.length, papers));
}

async function firstMix(files) {
  return traceOf(await unlocked(files["first.key"]), files.ended, "decrypt", 2);
}

async function visits(files) {
  const module = await unlocked(files["second.key"]);
  module.readManifest(files.manifest);
  return {
    signing_and_committing: traceOf(module, null, "sign", 2),
    dealing: traceOf(module, files.committed, "ceremony", 1),
    opening_and_confirming_the_shares: traceOf(module, files.dealt, "ceremony", 1),
    trying_the_key: traceOf(module, files.ended, "tryKey", undefined),
    decrypting_and_mixing_first: await firstMix(files),
    decrypting_and_mixing_last: traceOf(module, files.mixed, "decrypt", 2),
  };
}

const elections = [makeElection(), makeElection()];
const one = await visits(elections[0]);
const other = await visits(elections[1]);

await run({
  ...Object.fromEntries(
    Object.keys(one).map((step) => [
      `${step}_leaves_no_trace`,
      () => assert.deepEqual(tracer.differing(one[step], other[step]), []),
    ]),
  ),
  // The known leak, which also shows that this test can see one.
  async the_order_of_a_shuffle_does_leave_a_trace() {
    order = [1, 2, 0];
    const reordered = await firstMix(elections[0]);
    assert.notDeepEqual(tracer.differing(one.decrypting_and_mixing_first, reordered), []);
  },
});
