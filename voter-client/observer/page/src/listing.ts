/**
 * Collects the chain's blocks during verification, as the text that site/chain.c embeds.
 *
 * The first line is "servers" and who runs each node, separated by tabs. Each block then has a
 * line with its hash, the bit set of the nodes in its finality certificate, and the type of each
 * transaction. A ballot's type is followed by a colon and its number.
 */
import { lettersOf } from "./base32.ts";
import { hex, Reader } from "./bytes.ts";
import { Finalize, readVoted } from "./header.ts";
import { hostOf, keyHolders } from "./key_holders.ts";
import type { Manifest } from "./manifest.ts";
import type { Opening } from "./opened.ts";
import { Kind } from "./tx.ts";
import type { Tx } from "./tx.ts";

const NUMBER_BYTES = 10;

/** Mirrors key_holders_node_operator in common/office/key_holders.c. */
function nodeOperators(m: Manifest): string[] {
  const names = m.trustees.map((t) => t.name);
  const website = m.remote?.gateways[0]?.split("//")[1];
  const hasOneHost = new Set(m.trustees.map((t) => t.host)).size === 1;
  if (website !== undefined && hasOneHost && keyHolders(names, m.threshold).kind !== "servers")
    return names.map(() => m.claims.operator ?? website);
  return names.map((name) => hostOf(name) || name);
}

export class Listing {
  readonly openings: Opening[] = [];
  private readonly blocks = new Map<string, { signers: number; items: string }>();
  private readonly items = [` ${Kind.genesis}`];

  addTx({ kind, ballot, test }: Tx): void {
    const tracker = (ballot ?? test)?.tracker;
    const number = tracker === undefined ? "" : lettersOf(tracker.slice(0, NUMBER_BYTES));
    this.items.push(number === "" ? ` ${kind}` : ` ${kind}:${number}`);
    if (test !== null) this.openings.push({ number, style: test.style, values: test.selection });
  }

  endBlock(id: Uint8Array): void {
    this.blocks.set(hex(id), { signers: 0, items: this.items.splice(0).join("") });
  }

  /** Takes the signers from a certificate that has been verified. */
  addCertificate(bytes: Uint8Array): void {
    const r = new Reader(bytes);
    const vote = readVoted(r);
    const block = this.blocks.get(hex(vote.block));
    if (vote.type === Finalize && block !== undefined) block.signers = r.u16();
  }

  text(m: Manifest): string {
    const blocks = [...this.blocks].map(([id, { signers, items }]) => `${id} ${signers}${items}`);
    return [["servers", ...nodeOperators(m)].join("\t"), ...blocks].join("\n");
  }
}
