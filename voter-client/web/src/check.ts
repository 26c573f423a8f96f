/** Lets a voter check a cast ballot on a second device (docs/spec/remote.md §4). The first device
 * sends an Opening, the encrypted data that reveals the ballot's choices, through the gateways. */
import { readBallot } from "verifier/ballot.ts";
import { Reader, same } from "verifier/bytes.ts";
import { demand, refuse } from "verifier/fault.ts";
import type { Manifest } from "verifier/manifest.ts";
import { Kind } from "verifier/tx.ts";
import { maths } from "./election.ts";
import { PATIENCE_MS } from "./gateways.ts";
import type { Gateways } from "./gateways.ts";
import { OPENING_BYTES } from "./prover.ts";

const TRIES = 6;
const RETRY_MS = 1000;

/** Sends an Opening to every gateway. Returns whether at least one gateway accepted it. */
export async function sendOpening(gateways: Gateways, opening: Uint8Array): Promise<boolean> {
  const { host, origins } = gateways;
  // A gateway that is a few seconds behind does not know the ballot yet.
  const send = async (origin: string, tries: number): Promise<void> => {
    try {
      await gateways.ask(origin, "opening", opening);
    } catch (error) {
      if (tries === 1) throw error;
      await host.sleep(RETRY_MS);
      await send(origin, tries - 1);
    }
  };
  const all = origins.map((origin) => send(origin, TRIES));
  const isTaken = await Promise.any(all).then(
    () => true,
    () => false,
  );
  await Promise.race([Promise.allSettled(all), host.sleep(PATIENCE_MS)]);
  return isTaken;
}

/**
 * The parts of an Opening, which must be about this credential's ballot with this tracker. The
 * receipt does not settle whose ballot it is: dishonest nodes can sign one for any pair of the two.
 */
export function readOpening(
  m: Manifest,
  credential: Uint8Array,
  tracker: Uint8Array,
  bytes: Uint8Array,
): { style: number; ciphertexts: Uint8Array; sealed: Uint8Array } {
  const r = new Reader(bytes);
  r.hash();
  const tx = r.opaque(4, 1, 1 << 20);
  const ballot = tx[0] === Kind.ballot ? readBallot(maths, m, tx.subarray(1)) : refuse("no ballot");
  demand(same(ballot.tracker, tracker), "the opening is for another ballot");
  demand(same(ballot.credential.key, credential), "the opening is for another card");
  const sealed = r.take(OPENING_BYTES * ballot.layout.ciphers);
  return { style: ballot.style, ciphertexts: ballot.ciphertexts, sealed };
}
