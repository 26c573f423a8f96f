/** The entry point of the Node.js bundle. It re-exports the parts of the verifier that tests
 * use. */
export { sourceOf } from "./archive.ts";
export { Audit } from "./audit.ts";
export { falseBars } from "./bars.ts";
export { besideOf } from "./beside.ts";
export { figuresOf } from "./figures.ts";
export { Batches } from "./batch.ts";
export { unhex } from "./bytes.ts";
export { Maths } from "./maths.ts";
export { factsOf } from "./facts.ts";
export { noble } from "./noble.ts";
export { fromPlaces, reckon } from "./outcome.ts";
export { Kiosks } from "./paper.ts";
export { learn } from "./say.ts";
export { Shown } from "./shown.ts";
export { isSigned } from "./signed.ts";
export { ballotsOf, fateOf, slipOf } from "./slip.ts";
export { sayingsOf } from "./accusations.ts";
export { LocalProver } from "./prover.ts";
export { copyOf, reportOf } from "./report.ts";
export { Mixer } from "./mix.ts";
export { borda, decodeRanking, encodeRanking, schulze, stv } from "./ranked.ts";
export { rankingOf, rankings } from "./ranked.ts";
export { bestEngine, wasmEngine } from "./wasm.ts";
export { G, Q, Terms } from "./engine.ts";
export { readContest } from "./contests.ts";
export { parse } from "./json.ts";
export { Fields } from "./members.ts";
