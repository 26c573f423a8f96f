/** Tells the voter who holds the election's key, and shows the election's fingerprint. */
import { hex } from "verifier/bytes.ts";
import { keyHolders } from "verifier/key_holders.ts";
import type { KeyHolders } from "verifier/key_holders.ts";
import type { Manifest } from "verifier/manifest.ts";
import { card, digitGrid, el, note, p } from "./dom.ts";
import type { Child } from "./dom.ts";
import { say } from "./words.ts";

const holdersOf = ({ trustees, threshold }: Manifest): KeyHolders =>
  keyHolders(
    trustees.map(({ name }) => name),
    threshold,
  );

function holdersText(m: Manifest): string {
  const { kind, names } = holdersOf(m);
  const list = names.map((name) => `\u2068${name}\u2069`).join(", ");
  if (kind === "server")
    return say(
      "This server holds the key. Its operator could read your vote. Anybody can check the count.",
    );
  if (kind === "servers")
    return say("Decrypting needs %u of these servers: %s.", m.threshold, list);
  return kind === "people"
    ? say("Decrypting needs %u of these %u people: %s.", m.threshold, names.length, list)
    : say("Decrypting needs %u of these %u trustees: %s.", m.threshold, names.length, list);
}

export const secrecy = (m: Manifest): Child =>
  card(
    "",
    say("Who could read your vote?"),
    p(say("Your choices are encrypted on this device before they are sent.")),
    el("p", { id: "holders" }, holdersText(m)),
    p(say("Whoever supplies this page could read or change your vote.")),
  );

export const foldedIdentity = (m: Manifest, advice: string): Child =>
  el(
    "details",
    {},
    el("summary", {}, say("Which election is this?")),
    note(advice),
    digitGrid(hex(m.id)),
  );

/**
 * Whoever sends the link also chooses the fingerprint in it, so only a comparison with the
 * trustees' own announcement identifies the election. The sender could also search for two
 * manifests whose fingerprints partly agree, so all 256 bits are shown. Servers announce nothing.
 */
export function identity(m: Manifest): Child {
  if (["server", "servers"].includes(holdersOf(m).kind))
    return foldedIdentity(m, say("The result page must show the same fingerprint."));
  return card(
    "",
    say("Is this your election?"),
    p(say("Compare every group of this fingerprint with the one that the trustees announced.")),
    digitGrid(hex(m.id)),
    p(say("If it differs, do not vote, and tell a trustee.")),
    note(
      say(
        "Use a fingerprint that came from a trustee, not from the sender of your link. " +
          "A dishonest server could also change this page. Only a copy of the page from " +
          "somebody you trust protects against that.",
      ),
    ),
  );
}
