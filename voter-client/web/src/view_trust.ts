/** Tells the voter who holds the election's key and the voting codes, at which other addresses the
 * election runs, and its fingerprint. */
import { hex } from "verifier/bytes.ts";
import { keyHolders, signInHost } from "verifier/key_holders.ts";
import type { KeyHolders } from "verifier/key_holders.ts";
import type { Manifest } from "verifier/manifest.ts";
import { posterWords } from "verifier/poster.ts";
import { card, digitGrid, el, note, p } from "./dom.ts";
import type { Child } from "./dom.ts";
import { MINUTE_MS } from "./polls.ts";
import type { Polls } from "./polls.ts";
import { count, dateOf, say, timeOf } from "./words.ts";

const holdersOf = ({ trustees, threshold }: Manifest): KeyHolders =>
  keyHolders(
    trustees.map(({ name }) => name),
    threshold,
  );

function holdersText(m: Manifest): string {
  const { kind, names } = holdersOf(m);
  const list = names.map(isolated).join(", ");
  if (kind === "server" && m.claims.operator)
    return say(
      "You must trust %s, who runs this website, holds the key, and so could read or change " +
        "your vote. Anybody can check the count.",
      isolated(m.claims.operator),
    );
  if (kind === "server")
    return say(
      "This server holds the key. Its operator could read or change your vote. Anybody can " +
        "check the count.",
    );
  if (kind === "servers")
    return say("Decrypting needs %u of these servers: %s.", m.threshold, list);
  return kind === "people"
    ? say("Decrypting needs %u of these %u people: %s.", m.threshold, names.length, list) +
        ` ${say("The organiser named these people.")}`
    : say("Decrypting needs %u of these %u trustees: %s.", m.threshold, names.length, list);
}

/** Warns that partners cannot check the codes and links from the organiser's (first) server. */
function homeText(m: Manifest): Child {
  const { kind, names } = holdersOf(m);
  if (kind !== "servers") return null;
  return p(
    say(
      "This page cannot check who runs them. The organiser’s server, %s, made the voting codes. " +
        "It could use yours before you do, or read your vote by sending you a false link.",
      names[0] ?? "",
    ),
  );
}

export function signInRisk(m: Manifest): Child {
  const host = signInHost(m.registrar.name);
  if (host === "") return null;
  return card(
    "",
    say("Who could vote in your place?"),
    p(
      say(
        "Members can sign in at %s. Whoever runs that service could vote for members who have " +
          "not voted, but cannot read votes. The election server keeps these members’ voting " +
          "codes until their data is deleted.",
        host,
      ),
    ),
  );
}

/** The election's addresses other than this page's, as a list. They carry no voting code. */
export function otherAddresses({ m, origin }: Polls): Child {
  const { gateways } = m.remote;
  const item = (other: string): Child => el("li", {}, other.replace("https://", ""));
  if (gateways.length < 2) return null;
  const others = gateways.filter((one) => one !== origin);
  return el("ul", { id: "addresses", translate: "no" }, ...others.map(item));
}

export function outageAdvice(polls: Polls): Child {
  const list = otherAddresses(polls);
  const advice = say("You can vote with the same voting code at these addresses:");
  const title = el("summary", {}, say("If this website does not work"));
  return list && el("details", {}, title, p(advice), list);
}

const isolated = (name: string): string => `\u2068${name}\u2069`;

export const greeting = ({ claims: { organisation } }: Manifest): Child =>
  organisation ? p(say("%s invites you to vote.", isolated(organisation))) : null;

/** The panel that says who could read the vote. `more` is appended to it. */
export function secrecy(m: Manifest, ...more: Child[]): Child {
  const isKeyShared = holdersOf(m).kind !== "server";
  return card(
    "",
    say("Who could read your vote?"),
    isKeyShared ? p(say("Your choices are encrypted on this device before they are sent.")) : null,
    el("p", { id: "holders" }, holdersText(m)),
    homeText(m),
    isKeyShared ? p(say("Whoever supplies this page could read or change your vote.")) : null,
    ...more,
  );
}

/** A vote is secret only among real voters, so a member should notice a list that is too short. */
function voterList(polls: Polls): Child {
  const { organisation } = polls.m.claims;
  const maker = organisation
    ? say("%s made the list of voters.", isolated(organisation))
    : say("The organiser made the list of voters.");
  const line = el("p", { id: "voters" }, maker);
  void polls.voterCount().then((n) => {
    if (n === null) return;
    line.append(
      " ",
      count("It had %u name when voting opened.", "It had %u names when voting opened.", n),
    );
  });
  return line;
}

export function disclosure({ m: { claims }, closes }: Polls): Child[] {
  const ms = claims.announceBy * MINUTE_MS;
  const who = claims.hasVotedList
    ? say(
        "After voting closes, the organisers get a list of who voted. It does not show your " +
          "choices, unless everybody votes the same way.",
      )
    : say("Whoever issued your voting code can look up whether you have voted.");
  const when = say(
    "The organisers see the result first. It will be published by %s at %s.",
    dateOf(ms),
    timeOf(ms),
  );
  return [p(who), claims.announceBy > closes ? p(when) : null];
}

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
 * manifests whose fingerprints partly agree, so all 256 bits are shown. If only servers hold
 * the key, no trustee announces it, so the voter compares the six words instead.
 */
export function identity(polls: Polls): Child {
  const { m } = polls;
  const words = el("p", { id: "words", lang: "en", translate: "no" }, posterWords(m.id));
  if (["server", "servers"].includes(holdersOf(m).kind))
    return el(
      "div",
      { class: "options" },
      voterList(polls),
      note(say("Check that the public announcement shows the same six words:")),
      words,
      foldedIdentity(m, say("The result page must show the same fingerprint.")),
    );
  return card(
    "",
    say("Is this your election?"),
    voterList(polls),
    words,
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
