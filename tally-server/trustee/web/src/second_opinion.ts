/** The TypeScript verifier's view of the chain. It shares no code with the module. */
import { sourceOf } from "verifier/archive.ts";
import { Audit } from "verifier/audit.ts";
import { hex, ZERO32 } from "verifier/bytes.ts";
import type { Manifest } from "verifier/manifest.ts";
import { Maths } from "verifier/maths.ts";
import { LocalProver } from "verifier/prover.ts";
import { wasmEngine } from "verifier/wasm.ts";
import { Refusal } from "./module.ts";

export interface Opinion {
  readonly manifest: Manifest;
  /** The id of the block that ended voting, and the digest of the encrypted tally, as in Facts. */
  readonly end: string;
  readonly digest: string;
  /** The largest weight on the roll divided by the smallest, or 1 if there is no roll. */
  readonly weightRatio: number;
}

/** Verifies a chain, which may be unfinished. `engine` is the verifier's whole.wasm. */
export async function secondOpinion(
  engine: Uint8Array<ArrayBuffer>,
  archive: Uint8Array,
): Promise<Opinion> {
  const maths = new Maths(await wasmEngine("whole", engine));
  const asked = { fingerprint: null, gamma: 0 };
  const audit = await new Audit(maths, sourceOf(archive), asked, new LocalProver(maths)).run();
  // The caller compares the fingerprint. Block 0 has no certificate.
  const mayLack = ["fingerprint", "complete"];
  if (audit.counts.get("blocks") === 1) mayLack.push("certificates");
  const lacking = [...audit.missing].find((check) => !mayLack.includes(check));
  const { manifest, chain } = audit;
  if (audit.verdict === "no" || lacking !== undefined || manifest === null || chain === null)
    throw new Refusal("typescript", audit.failure?.why ?? `missing: ${lacking ?? "manifest"}`);
  const { end, tally, roll } = chain.state;
  const most = roll.entries.reduce((found, { weight }) => Math.max(found, weight), 1);
  const least = roll.entries.reduce((found, { weight }) => Math.min(found, weight), most);
  return {
    manifest,
    end: hex(end?.id ?? ZERO32),
    digest: hex(tally?.openedDigest ?? ZERO32),
    weightRatio: most / least,
  };
}
