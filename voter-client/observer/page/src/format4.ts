/** What format 4 adds to the election as a whole: protocol.md §7, C1; ranked.md 6.2. */
import { compare, hex, u32 } from "./bytes.ts";
import { demand, refuse } from "./fault.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { demandDifferent } from "./members.ts";
import type { Fields, Names } from "./members.ts";
import type { Entry } from "./roll.ts";
import type { Votes } from "./votes.ts";

/** The settings for voting from voters' own devices. */
export interface Remote {
  /** The gateways' web origins, such as "https://vote.example.org". */
  readonly gateways: readonly string[];
  /** Whom voters can contact. */
  readonly help: Names;
}

const GATEWAYS = 4;
const ORIGIN_BYTES = 64;
const ORIGIN = /^https?:\/\/[a-z0-9.-]+(:[1-9][0-9]{0,4})?$/;

/** Parses the manifest's "remote" object (protocol.md 7.22). */
export function readRemote(f: Fields, languages: readonly string[]): Remote {
  const remote = f.inner("remote");
  const gateways = remote
    .list("gateways", 1, GATEWAYS)
    .map((origin) =>
      typeof origin === "string" && origin.length <= ORIGIN_BYTES && ORIGIN.test(origin)
        ? origin
        : refuse("a gateway's web address is invalid"),
    );
  const help = remote.names("help", languages);
  remote.end();
  demandDifferent(gateways, "gateways");
  demand(
    f.bool("rehearsal") || gateways.every((origin) => origin.startsWith("https://")),
    "only a rehearsal may use http",
  );
  demand(f.get("revote") !== "last", "with remote voting, voters cannot vote again");
  return { gateways, help };
}

/** Whether the device with this label is a gateway (protocol.md 7.23). */
export const isGateway = (remote: Remote | null, label: string): boolean =>
  remote?.gateways.includes(label) ?? false;

/** The credentials, in hex, of the roll entries reserved for late voters (protocol.md 7.20). */
export function vacantKeys(maths: Maths, election: Uint8Array, count: number): ReadonlySet<string> {
  const keyOf = (i: number): Uint8Array =>
    maths.engine.derive(maths.x(64, "vacant", election, u32(i)));
  return new Set(Array.from({ length: count }, (_, i) => hex(keyOf(i))));
}

/** The counted ballots, ordered for splitting into lists that are shuffled (ranked.md 6.2). */
export function inMixOrder(
  maths: Maths,
  m: Manifest,
  contest: number,
  votes: Votes,
): { entry: Entry; first: number }[] {
  const live = [...votes.counted()];
  if (m.format < 4) return live;
  const { root } = votes;
  return live
    .map((b) => ({ ...b, key: maths.h("mix-order", m.id, root, u32(contest), u32(b.place)) }))
    .sort((a, b) => compare(a.key, b.key));
}
