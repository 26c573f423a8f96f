/** Verifies a whole election from its archive and its fingerprint alone (protocol.md 10). */
import { Records, RecordKind } from "./archive.ts";
import type { Record, Source } from "./archive.ts";
import { Trailer, Contradiction } from "./attachments.ts";
import { hex, Reader, same } from "./bytes.ts";
import { Chain } from "./chain.ts";
import { CHECKS, demand, Refused, Unknown } from "./fault.ts";
import type { Check } from "./fault.ts";
import { HEADER, readHeader, readItems } from "./header.ts";
import { Listing } from "./listing.ts";
import { readManifest } from "./manifest.ts";
import type { Manifest } from "./manifest.ts";
import { demandFingerprint, LaterVote } from "./manifest_hall.ts";
import type { Maths } from "./maths.ts";
import { wording } from "./say.ts";
import { Phase } from "./state.ts";
import { checkOf, Kind } from "./tx.ts";
import type { Tx } from "./tx.ts";
import { isEnd, isCertifiedLater } from "./evidence.ts";
import { Fault } from "./verdict.ts";
import type { Asked, Cause, Failure, Prover, Verdict } from "./verdict.ts";

export class Audit {
  verdict: Verdict = "cannot tell";
  failure: Failure | null = null;
  cause: Cause | null = null;
  readonly missing = new Set<Check>();
  readonly counts = new Map<Check, number>();
  readonly listing = new Listing();
  manifest: Manifest | null = null;
  chain: Chain | null = null;
  trailer: Trailer | null = null;
  private manifestBytes: Uint8Array = new Uint8Array(0);
  /** Set when reading must wait for the proof checker to catch up. */
  private backlog: Promise<void> | null = null;
  /** The position of each ballot and audited ballot that was passed to the proof checker. */
  private readonly queued: { check: Check; height: number; at: number }[] = [];
  private record: Record | null = null;
  private height: number | null = null;

  constructor(
    private readonly maths: Maths,
    private readonly source: Source,
    private readonly asked: Asked,
    private readonly prover: Prover,
    private readonly tell: (read: number) => void = () => undefined,
  ) {}

  /** The check that failed, or else the first one that lacks data; null if there is neither. */
  get check(): Check | null {
    return this.failure?.check ?? CHECKS.find((c) => this.missing.has(c)) ?? null;
  }

  private count(check: Check, more = 1): void {
    this.counts.set(check, (this.counts.get(check) ?? 0) + more);
  }

  private readonly inCheck = <T>(check: Check, act: () => T): T => {
    try {
      return act();
    } catch (e) {
      if (e instanceof Refused || e instanceof Contradiction) throw new Fault(check, e);
      throw e;
    }
  };

  async run(): Promise<this> {
    const records = new Records(this.source);
    if (!(await records.isArchive())) {
      this.missing.add("manifest");
      this.cause = "no-archive";
      return this;
    }
    try {
      await this.read(records);
      await this.awaitProofs();
      this.conclude();
    } catch (e) {
      if (e instanceof Unknown) {
        this.missing.add(e instanceof LaterVote ? "fingerprint" : "manifest");
        this.cause = e instanceof LaterVote ? "later-vote" : "unknown-rules";
      } else if (e instanceof Fault) {
        await this.fail(e);
      } else {
        throw e;
      }
    }
    return this;
  }

  /** Records a failure, unless a queued proof is invalid: that comes earlier in the archive. */
  private async fail(fault: Fault): Promise<void> {
    const at = this.record?.at ?? 0;
    this.failure = { check: fault.check, why: fault.message, height: this.height, at };
    await this.awaitProofs().catch((e: unknown) => {
      if (!(e instanceof Fault)) throw e;
    });
    this.verdict = "no";
    const found = fault.cause_ instanceof Contradiction ? fault.cause_.says : null;
    this.cause = found ?? (await this.causeOf(this.failure));
  }

  private async causeOf({ check, height, at }: Failure): Promise<Cause> {
    if (check === "fingerprint") return "another-election";
    if (this.trailer === null || this.chain === null) {
      if (height === null) return "foreign-record";
      const wanted = this.asked.fingerprint;
      const isWanted = wanted !== null && same(this.maths.sha256(this.manifestBytes), wanted);
      return isWanted && check === "manifest" ? "definition" : "changed";
    }
    if (height === null && this.trailer.disputed.size === 0) {
      // In an unfinished election, this may be a block whose record type was altered.
      return check === "complete" && !this.isOver ? "changed" : "foreign-record";
    }
    const tip = (height ?? 0) > Number(this.chain.tip.height) ? this.chain.tip : null;
    const isSigned = await isCertifiedLater(this.maths, this.source, at, tip, this.trailer);
    return isSigned ? "contradiction" : "changed";
  }

  /** Waits for the pending proof checks, and throws if any proof is invalid. */
  private async awaitProofs(): Promise<void> {
    const bad = this.queued.length === 0 ? -1 : await this.prover.end();
    const place = this.queued[bad];
    if (place === undefined) return;
    const why = wording("a proof in the transaction is invalid");
    this.failure = { ...place, why };
    throw new Fault(place.check, new Refused(why));
  }

  private async read(records: Records): Promise<void> {
    let kind: number = RecordKind.block;
    for (let n = 0; ; n++) {
      const record = await this.inCheckAsync("complete", () => records.next());
      if (record === null) {
        this.missing.add("complete");
        this.cause = "older-copy";
        return;
      }
      this.record = record;
      this.height = null;
      if (record.kind === RecordKind.end) {
        this.inCheck("complete", () => {
          this.end(record, n, records.isAtEnd);
        });
        return;
      }
      this.order(kind, record.kind);
      kind = record.kind;
      // The tally needs valid group elements, so finish checking the ballots first.
      if (isEnd(record)) await this.awaitProofs();
      this.take(record);
      if (this.backlog !== null) await this.backlog;
      this.backlog = null;
      this.tell(records.at);
    }
  }

  private async inCheckAsync<T>(check: Check, act: () => Promise<T>): Promise<T> {
    try {
      return await act();
    } catch (e) {
      if (e instanceof Refused) throw new Fault(check, e);
      throw e;
    }
  }

  /** Checks the order of record kinds. Format 1 has no text or attachment records. */
  private order(before: number, now: number): void {
    const isFormat1 = (this.manifest?.format ?? 1) === 1;
    const lastKind = isFormat1 ? RecordKind.cosignature : RecordKind.attachment;
    this.inCheck("complete", () => {
      demand(
        now >= RecordKind.block && now <= lastKind,
        wording("part of the file is of an unknown type"),
      );
      demand(now >= before, wording("part of the file is out of order"));
    });
  }

  private end(record: Record, records: number, isAtEnd: boolean): void {
    const r = new Reader(record.bytes);
    demand(r.u64() === BigInt(records),
      "the file does not contain the number of records that it states",
    );
    r.end();
    demand(isAtEnd, "there is extra data after the end of the archive");
    this.count("complete");
  }

  private take({ kind, bytes }: Record): void {
    if (kind === RecordKind.block) {
      if (this.chain === null) this.first(bytes);
      else this.block(this.chain, bytes);
      this.listing.endBlock((this.chain as Chain).tip.id);
      this.count("blocks");
      this.count("log");
      return;
    }
    const [check, act] =
      (
        [
          ["constitution", "constitution"],
          ["certificates", "certificate"],
          ["cosignatures", "cosignature"],
          undefined,
          ["complete", "text"],
          ["complete", "attachment"],
        ] as const
      )[kind - RecordKind.constitution] ?? (["complete", "text"] as const);
    const signatures = this.inCheck(check, () => {
      demand(this.trailer !== null, "signatures appear before the first block");
      demand(check !== "constitution" || !this.counts.has(check),
        "the trustees' signatures appear twice",
      );
      return this.trailer[act](bytes);
    });
    if (kind === RecordKind.certificate) this.listing.addCertificate(bytes);
    const isAll = kind === RecordKind.constitution;
    const several = isAll ? this.manifest?.trustees.length : signatures;
    if (check !== "complete") this.count(check, several ?? 1);
  }

  /** Verifies block 0 and its manifest, in the order that protocol.md 10.1 prescribes. */
  private first(block: Uint8Array): void {
    this.height = 0;
    const header = this.inCheck("complete", () => {
      const h = readHeader(new Reader(block));
      demand(h.version === 1, "the block header has an unsupported version");
      return h;
    });
    const body = block.subarray(HEADER);
    const items = this.inCheck("blocks", () => {
      demand(
        body.length === header.bodyLen && same(this.maths.h("body", body), header.bodyHash),
        wording("the block's contents do not match its header"),
      );
      return readItems(body, header.items);
    });
    const manifest = this.inCheck("manifest", () => {
      demand(items[0]?.[0] === Kind.genesis, "block 0 has no manifest");
      this.manifestBytes = items[0].slice(1);
      return readManifest(this.maths, this.manifestBytes);
    });
    this.manifest = manifest;
    this.count("manifest");
    this.inCheck("fingerprint", () => {
      const wanted = this.asked.fingerprint;
      if (wanted !== null) demandFingerprint(manifest, wanted);
      if (wanted !== null) this.count("fingerprint");
    });
    this.chain = this.inCheck(
      "blocks",
      () => new Chain(this.maths, manifest, this.manifestBytes, block),
    );
    this.trailer = new Trailer(this.maths, manifest, this.chain);
  }

  private block(chain: Chain, bytes: Uint8Array): void {
    this.height = Number(chain.tip.height) + 1;
    const wasOpen = chain.state.votes !== null;
    chain.add(bytes, this.inCheck, (tx, height) => this.onTx(tx, height));
    if (!wasOpen && chain.state.votes !== null)
      this.prover.begin(this.manifestBytes, chain.state.signers.y, chain.state.votes.subtotals);
  }

  private onTx(tx: Tx, height: number): void {
    const check = checkOf(tx.kind);
    this.count(check);
    this.listing.addTx(tx);
    if (tx.ballot === null && tx.test === null) return;
    this.queued.push({ check, height, at: this.record?.at ?? 0 });
    this.backlog = this.prover.add(tx.bytes) ?? this.backlog;
  }

  private get isOver(): boolean {
    const phase = this.chain?.state.phase;
    return phase === Phase.final || phase === Phase.cancelled;
  }

  private conclude(): void {
    const needs = (check: Check, isThere: boolean): void => {
      if (!isThere) this.missing.add(check);
    };
    needs("manifest", this.manifest !== null);
    needs("fingerprint", this.counts.has("fingerprint"));
    needs("constitution", this.counts.has("constitution"));
    needs("certificates", this.trailer?.isFinal === true);
    const isCosigned = this.trailer?.cosigners.every((by) => by.size >= this.asked.gamma) ?? false;
    needs("cosignatures", this.asked.gamma === 0 || isCosigned);
    needs("complete", this.isOver);
    if (this.missing.size === 0) this.verdict = "yes";
    else if (this.missing.has("complete")) this.cause = "older-copy";
  }

  get fingerprint(): string {
    return this.manifest === null ? "" : hex(this.manifest.id);
  }
}
