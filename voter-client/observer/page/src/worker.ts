/**
 * The Web Worker script, which keeps the page responsive during verification. One worker reads the
 * archive and the others verify ballot proofs. The page embeds this script compressed (packed.ts).
 */
import type { Source } from "./archive.ts";
import { Audit } from "./audit.ts";
import { Batches } from "./batch.ts";
import { concat, Reader, same } from "./bytes.ts";
import { compareArchives, sideOf } from "./compare.ts";
import type { Comparison, Side } from "./compare.ts";
import type { Engine } from "./engine.ts";
import { readManifest } from "./manifest.ts";
import { Maths } from "./maths.ts";
import { noble } from "./noble.ts";
import { unpack } from "./packed.ts";
import { fingerprintOf, peekManifest } from "./poster_match.ts";
import { BATCH, LocalProver } from "./prover.ts";
import { copyOf, reportOf } from "./report.ts";
import type { Report } from "./report.ts";
import { isSigned } from "./signed.ts";
import type { Signed } from "./signed.ts";
import { linkOf } from "./succession.ts";
import type { Link } from "./succession.ts";
import type { Subtotal } from "./subtotals.ts";
import type { Typed } from "./typed.ts";
import type { Asked, Prover } from "./verdict.ts";
import { bestEngine } from "./wasm.ts";

/** fused.wasm and whole.wasm as gzip in base64. build.js substitutes them at build time. */
declare const PACKED: readonly [string, string];

/** The request that the page sends to the worker that reads the archives. */
export interface Task {
  readonly files: readonly File[];
  /** Archives that may be those of the meeting's other votes. */
  readonly earlier: readonly File[];
  /** The number of the last run-off that the page has applied, or 0. */
  readonly lastVote: number;
  readonly typed: Typed;
  /** The language in which names are reported. */
  readonly language: string;
  readonly provers: readonly MessagePort[];
}

export type WorkerMessage =
  | {
      readonly kind: "progress";
      readonly read: number;
      readonly size: number;
      readonly ballots: number;
    }
  | { readonly kind: "report"; readonly report: Report }
  | { readonly kind: "compared"; readonly comparison: Comparison }
  /** Whether the second engine reached the same verdict on the archive at this index. */
  | { readonly kind: "again"; readonly archive: number; readonly isSame: boolean }
  | { readonly kind: "done" }
  | { readonly kind: "broken"; readonly why: string };

type ToProver =
  | { readonly manifest: Uint8Array; readonly y: Uint8Array }
  | { readonly txs: readonly Uint8Array[] };

const localEngine = (): Promise<Engine> =>
  bestEngine([
    ["fused", () => unpack(PACKED[0])],
    ["whole", () => unpack(PACKED[1])],
  ]);

const sourceOfFile = (file: File): Source => ({
  size: file.size,
  read: async (at, len) => new Uint8Array(await file.slice(at, at + len).arrayBuffer()),
});

/** Batches that may wait for each proof worker, so that it stays busy while a block is read. */
const BACKLOG = 2;

/** Sends batches to the proof workers in turn. */
class RemoteProver implements Prover {
  private found: Subtotal[] = [];
  private waiting: Uint8Array[] = [];
  /** The number of transactions sent to the workers so far. */
  private given = 0;
  /** The lowest index of a transaction with an invalid proof, or Infinity. */
  private bad = Infinity;
  private next = 0;
  /** The number of transactions that were found valid before any was found invalid. */
  checked = 0;
  private readonly busy: Promise<void>[][];

  constructor(
    private readonly ports: readonly MessagePort[],
    private readonly onChecked: () => void,
  ) {
    this.busy = ports.map(() => []);
  }

  begin(manifest: Uint8Array, y: Uint8Array, found: Subtotal[]): void {
    this.found = found;
    for (const port of this.ports) port.postMessage({ manifest, y } satisfies ToProver);
  }

  add(tx: Uint8Array): Promise<void> | null {
    this.waiting.push(tx);
    return this.waiting.length < BATCH ? null : this.send(this.waiting.splice(0));
  }

  private async send(txs: readonly Uint8Array[]): Promise<void> {
    const first = this.given;
    this.given += txs.length;
    const port = this.ports[this.next] as MessagePort;
    const busy = this.busy[this.next] as Promise<void>[];
    this.next = (this.next + 1) % this.ports.length;
    const answer = new Promise<void>((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data: [bad, found] }: MessageEvent<[number, Subtotal[]]>) => {
        this.found.push(...found);
        if (bad >= 0) this.bad = Math.min(this.bad, first + bad);
        if (this.bad === Infinity) this.checked += txs.length;
        this.onChecked();
        port1.close();
        resolve();
      };
      const joined = new Reader(concat(...txs)); // one buffer is much cheaper to pass on
      const message: ToProver = { txs: txs.map((tx) => joined.take(tx.length)) };
      port.postMessage(message, [port2, joined.bytes.buffer]);
    });
    busy.push(answer);
    if (busy.length > BACKLOG) await busy.shift();
  }

  async end(): Promise<number> {
    const each = Math.ceil(this.waiting.length / this.ports.length);
    while (this.waiting.length > 0) void this.send(this.waiting.splice(0, each));
    await Promise.all(this.busy.flat());
    return this.bad === Infinity ? -1 : this.bad;
  }
}

function prove(port: MessagePort, maths: Maths): void {
  let batches: Batches | null = null;
  port.onmessage = ({ data, ports }: MessageEvent<ToProver>) => {
    const found: Subtotal[] = [];
    if ("manifest" in data)
      batches = new Batches(maths, readManifest(maths, data.manifest), data.y);
    else ports[0]?.postMessage([batches?.firstFalse(data.txs, found) ?? 0, found]);
  };
}

/** Archives of at most this many ballots and 1 MiB are checked again with the second engine. */
const RECHECK_BALLOTS = 100;
const PROGRESS_MS = 100;

type Post = (said: WorkerMessage) => void;

/** The poster's fingerprint stands for that of a later vote once the link has been verified. */
async function askedOf(maths: Maths, { typed }: Task, source: Source, link: Link): Promise<Asked> {
  const { words } = typed;
  const given = words === null ? typed.fingerprint : await fingerprintOf(maths, source, words);
  const bytes = link === "follows" ? await peekManifest(maths, source) : null;
  const m = bytes && readManifest(maths, bytes);
  const first = m?.hall?.previous?.first;
  return { fingerprint: m && first && given && same(given, first) ? m.id : given, gamma: 0 };
}

async function readOne(task: Task, file: File, maths: Maths, say: Post): Promise<[Report, Side]> {
  const source = sourceOfFile(file);
  const newProver = (): Prover => new RemoteProver(task.provers, () => undefined);
  const others = task.earlier.map(sourceOfFile);
  const [link, votes] = await linkOf(maths, source, others, newProver, task.lastVote);
  const asked = await askedOf(maths, task, source, link);
  let [last, read] = [0, 0];
  const tell = (at = read): void => {
    read = at;
    if (Date.now() - last < PROGRESS_MS) return;
    last = Date.now();
    const seen = audit.counts.get("ballots") ?? 0;
    const ballots = Math.min(prover.checked, seen);
    say({ kind: "progress", read: (at * ballots) / Math.max(seen, 1), size: file.size, ballots });
  };
  const prover = new RemoteProver(task.provers, tell);
  const audit = new Audit(maths, source, asked, prover, tell);
  await audit.run();
  const copy = await copyOf(maths, source);
  const report = reportOf(audit, maths, task.language, copy, link, votes);
  say({ kind: "report", report });
  return [report, sideOf(source, audit)];
}

/** Rechecks small archives with the slow second engine, after the results have been posted. */
async function readAgain(task: Task, reports: readonly Report[], say: Post): Promise<void> {
  const maths = new Maths(noble);
  for (const [archive, { ballots, blocks, verdict, link }] of reports.entries()) {
    const file = task.files[archive] as File;
    if (blocks === 0 || ballots > RECHECK_BALLOTS || file.size > 1 << 20) continue;
    const source = sourceOfFile(file);
    const asked = await askedOf(maths, task, source, link);
    const audit = new Audit(maths, source, asked, new LocalProver(maths));
    say({ kind: "again", archive, isSame: (await audit.run()).verdict === verdict });
  }
}

async function read(task: Task, engine: Engine, say: Post): Promise<void> {
  const maths = new Maths(engine);
  const reports: Report[] = [];
  const sides: Side[] = [];
  for (const file of task.files) {
    const [report, side] = await readOne(task, file, maths, say);
    reports.push(report);
    sides.push(side);
  }
  const [first, second] = sides;
  if (first !== undefined && second !== undefined)
    say({ kind: "compared", comparison: await compareArchives(first, second) });
  if (engine !== noble) await readAgain(task, reports, say);
  say({ kind: "done" });
}

const say: Post = (said) => postMessage(said);
const engine = localEngine();

/** The message selects this worker's role: check a slip's signature, verify proofs that arrive on a
 * port (the message is null), or read the archives of a Task. */
onmessage = ({ data, ports }: MessageEvent<Task | Signed | null>) => {
  const [port] = ports;
  if (data !== null && "signature" in data) {
    postMessage(isSigned(data));
    return;
  }
  engine
    .then((e) => (data === null && port ? prove(port, new Maths(e)) : read(data as Task, e, say)))
    .catch((e: unknown) => say({ kind: "broken", why: String(e) }));
};
