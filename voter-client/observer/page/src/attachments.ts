/** Verifies the records that follow the blocks in an archive: the trustees' signatures on the
 * manifest, quorum certificates, cosignatures, and the texts and attachments of reports
 * (formats.md 5, 6; protocol.md 9.3 to 9.5, 7.15). */
import { compare, concat, hex, NOTHING, Reader, same, text } from "./bytes.ts";
import type { Chain } from "./chain.ts";
import { demand, refuse } from "./fault.ts";
import { Finalize, isVoted, Nullify, readVoted } from "./header.ts";
import type { Vote } from "./header.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { wording } from "./say.ts";
import { Signers } from "./signers.ts";
import { readText } from "./text.ts";

/** Thrown when a statement signed by nodes conflicts with this chain or with another such
 * statement. `says` is null if the cause depends on later certificates (protocol.md 10.2). */
export class Contradiction extends Error {
  constructor(
    message: string,
    readonly says: "contradiction" | "changed" | "older-copy" | null = "contradiction",
  ) {
    super(message);
  }
}

const base64 = (bytes: Uint8Array): string => btoa(String.fromCharCode(...bytes));
const quorum = (m: Manifest): number => m.trustees.length - Math.floor((m.trustees.length - 1) / 3);

export class Trailer {
  isFinal = false;
  /** The highest view for which a finalisation certificate has been read. */
  finalView = 0n;
  /** The nodes that cosigned the end of voting (index 0) and the result (index 1). */
  readonly cosigners: readonly [Set<number>, Set<number>] = [new Set(), new Set()];
  readonly texts = new Map<string, string>();
  readonly attachments = new Map<string, Uint8Array>();
  /** The ids and views of this chain's blocks that a certificate contradicts. */
  readonly disputed = new Map<string, bigint>();
  private readonly signers: Signers;
  private last = { view: 0n, type: 0 };
  /** The sort key of the previous cosignature: what it signs, then its node. */
  private lastCosigned = 0;
  private lastText: Uint8Array = NOTHING;
  private lastAttachment: Uint8Array = NOTHING;
  private nullified = 0n;

  constructor(
    private readonly maths: Maths,
    private readonly m: Manifest,
    private readonly chain: Chain,
  ) {
    this.signers = new Signers(maths, m);
  }

  /** Checks that every trustee signed the manifest. */
  constitution(bytes: Uint8Array): void {
    const trustees = this.m.trustees;
    demand(bytes.length === 64 * trustees.length,
      "the record needs exactly one signature from each trustee",
    );
    trustees.forEach((t, i) => {
      this.signers.demand(
        t.signing,
        "genesis",
        this.m.id,
        bytes.subarray(64 * i, 64 * (i + 1)),
        NOTHING,
      );
    });
  }

  /** Parses a quorum certificate and verifies its signatures, without comparing it with the chain
   * (protocol.md 9.3). `nodes` is the number of signers. */
  signed(bytes: Uint8Array): Vote & { readonly nodes: number } {
    const r = new Reader(bytes);
    const c = readVoted(r);
    const set = r.u16();
    const nodes = this.m.trustees.map((_, i) => i).filter((i) => ((set >> i) & 1) === 1);
    demand(
      set >> this.m.trustees.length === 0,
      wording("a signature comes from a node that does not exist"),
    );
    demand(nodes.length >= quorum(this.m), "too few nodes signed the block");
    const signatures = nodes.map(() => r.take(64));
    r.end();
    nodes.forEach((n, i) => {
      const key = this.m.trustees[n]?.node ?? refuse("there is no such node");
      const holds = isVoted(this.signers, key, c.body, signatures[i] as Uint8Array);
      demand(holds, wording("a node's signature is invalid"));
    });
    return { ...c, nodes: nodes.length };
  }

  /** Verifies the next certificate record and returns its number of signatures. */
  certificate(bytes: Uint8Array): number {
    const { type, view, block, nodes } = this.signed(bytes);
    const { last } = this;
    demand(view > last.view || (view === last.view && type > last.type),
      "the archive's entries are out of order",
    );
    this.last = { view, type };
    this.compare(type, view, block, view === last.view);
    return nodes;
  }

  /** Throws if a certificate conflicts with the chain, and records finality (protocol.md 9.5). */
  private compare(type: number, view: bigint, id: Uint8Array, isSameView: boolean): void {
    if (type === Nullify) {
      this.nullified = view;
      return;
    }
    if (type === Finalize && this.nullified === view) {
      throw new Contradiction("a quorum of nodes both abandoned a round and made its block final");
    }
    const there = this.chain.byView.get(view);
    if (there === undefined && type === Finalize && view > this.chain.tip.view) {
      throw new Contradiction("a quorum of nodes signed a later block as final", "older-copy");
    }
    if (there === undefined ? type === Finalize : !same(there, id)) {
      for (const [v, block] of this.chain.byView) if (v >= view) this.disputed.set(hex(block), v);
      throw new Contradiction(
        "a quorum of nodes signed a block that differs from the one in this archive",
        isSameView && there !== undefined ? "contradiction" : null,
      );
    }
    if (type !== Finalize) return;
    this.finalView = view;
    if (same(id, this.chain.tip.id)) this.isFinal = true;
  }

  /** Verifies a node's cosignature on the end of voting or on the result (protocol.md 9.4). */
  cosignature(bytes: Uint8Array): void {
    const r = new Reader(bytes);
    const [head, node, time, size, root, signature] = [
      r.u8(),
      r.u8(),
      r.u64(),
      r.u64(),
      r.hash(),
      r.take(64),
    ];
    r.end();
    demand(head === 1 || head === 2,
      "a cosignature is for neither the end of voting nor the result",
    );
    const key = this.m.trustees[node]?.checkpoint ?? refuse("there is no such node");
    demand(256 * head + node > this.lastCosigned, "the archive's entries are out of order");
    this.lastCosigned = 256 * head + node;
    const log = `kalpis/${hex(this.m.id)}\n${size}\n${base64(root)}\n`;
    const said = text(`cosignature/v1\ntime ${time}\n${log}`);
    demand(this.maths.signed(key, said, signature), wording("a signature is invalid"));
    const here = this.chain.heads[head - 1];
    if (here === undefined) {
      throw new Contradiction("a node vouches for what has not come yet", "older-copy");
    }
    if (here.size !== size || !same(here.root, root)) {
      const says = this.isFinal ? "contradiction" : "changed";
      throw new Contradiction("a node cosigned a different record", says);
    }
    this.cosigners[head - 1]?.add(node);
  }

  /** Checks a report's text against the hash in its transaction, and stores the text. */
  text(bytes: Uint8Array): void {
    const r = new Reader(bytes);
    const [report, random, words] = [r.hash(), r.take(32), r.opaque(2, 0, 512)];
    r.end();
    const there =
      this.chain.state.reports.find((o) => same(o.id, report)) ?? refuse(
        "a report's text has no matching report",
      );
    demand(compare(this.lastText, report) < 0, "the archive's entries are out of order");
    demand(
      same(there.text, this.maths.sha256(concat(random, words))),
      "a report's text differs from the text that was signed",
    );
    this.lastText = report.slice();
    this.texts.set(hex(report), readText(words, 0));
  }

  attachment(bytes: Uint8Array): void {
    const hash = this.maths.sha256(bytes);
    demand(compare(this.lastAttachment, hash) < 0, "the archive's entries are out of order");
    demand(
      this.chain.state.reports.some(
        (o) => same(o.attachment, hash) && o.attachmentLen === bytes.length,
      ),
      "an attachment does not belong to any report",
    );
    this.lastAttachment = hash;
    this.attachments.set(hex(hash), bytes.slice());
  }
}
