/** Which outcomes are in doubt, and why (declaration.md §2). */
import { doubtOf, hasBound, isHarmless, isTwoWayRanking, keepsRunOff } from "./doubt.ts";
import { exactly, ofCopy, required } from "./fact.ts";
import type { Fact } from "./fact.ts";
import type { Awaited } from "./provisional.ts";
import type { Register } from "./register_report.ts";
import { hasOtherPost } from "./result_query.ts";
import type { Result } from "./results.ts";
import { say } from "./say.ts";
import type { Notice, State } from "./state.ts";

/** The doubts, gravest last. "" is none. */
const DOUBTS = [
  "",
  "earlier-post",
  "run-off",
  "doubtful-members",
  "lost-ballots",
  "extra-ballots",
  "papers-differ",
] as const;
export type Doubt = (typeof DOUBTS)[number];

export const DIFFER = 1;

export const hasNoRival = (r: Result): boolean =>
  r.rules === null &&
  (r.rule?.needed ?? "most") === "most" &&
  r.quorum.needed + r.quorumWeight.needed === 0 &&
  r.isWithdrawn.filter((out, i) => !out || r.status[i] === "declined" || hasOtherPost(r, i))
    .length === r.outcome?.elected.length;

function isClose(state: State, r: Result, index: number): boolean {
  if (state.removed.size + state.papers.size + (state.cardChanges[3] ?? 0) === 0) return false;
  const d = r.counts.length > 0 && !hasNoRival(r) ? doubtOf(state, r, index) : null;
  if (d === null || !(hasBound(d) || isTwoWayRanking(r))) return false;
  return !isHarmless(d) || !keepsRunOff(d, r);
}

/** Each post's gravest doubt, as far as the archives show it. `doubted` has the decisions that came
 * from a run-off in doubt. */
export function doubtsOf(
  state: State, results: readonly Result[], hall: Register | null, doubted: readonly Notice[],
): Doubt[] {
  const own = results.map((r, i): Doubt => {
    if (!r.isCalledOff && hall?.handCounts[i]?.leading === DIFFER) return "papers-differ";
    if (isClose(state, r, i)) return "doubtful-members";
    return doubted.some((d) => d.contest === i && r.byRunOff.includes(d.option)) ? "run-off" : "";
  });
  return results.map((r, i) => {
    const doubt = own[i] ?? "";
    if (r.isAnnulled || r.isCalledOff) return "";
    if (doubt !== "papers-differ" && (hall?.doubts[i] ?? "none") !== "none") return "extra-ballots";
    return doubt || (r.dependsOn.some((k) => own[k]) ? "earlier-post" : "");
  });
}

/** The publisher's statement can add a doubt about a run-off, members or lost ballots. */
export function withStated(own: Doubt, stated: unknown): Doubt {
  const added = DOUBTS.slice(0, 5).findIndex((doubt) => doubt === stated);
  return DOUBTS[Math.max(DOUBTS.indexOf(own), added)] ?? own;
}

/** Only a page knows the kinds of doubtful members, so their brackets are left empty. */
export function doubtText(doubt: Doubt | undefined): string {
  return {
    "": "",
    "earlier-post": say("In doubt: this depends on an earlier post that is in doubt."),
    "run-off": say("In doubt: the result of the run-off is itself in doubt."),
    "doubtful-members": say(
      "In doubt: votes that cannot be checked (%s) could have decided this outcome.", ""),
    "lost-ballots": say("In doubt: ballots may be missing."),
    "extra-ballots": say("In doubt: extra ballots could have decided this outcome."),
    "papers-differ": say("In doubt: the papers differ from the electronic count."),
  }[doubt ?? ""];
}

/** The headline says which decision is awaited. */
export const awaitedText = (awaited: Awaited | undefined): string =>
  ({
    "": "",
    "hand-count": say("Provisional until the papers have been counted by hand."),
    decision: say("Provisional"),
  })[awaited ?? ""];

/** A later copy of the archive may have the next vote, after which no hand count is awaited. */
export const awaitedFacts = (awaited: readonly Awaited[], doubts: readonly Doubt[]): Fact[] =>
  awaited.map((what, i) => ({
    ...ofCopy(exactly(`c${i}.provisional`, awaitedText("hand-count"))),
    isRequired: what === "hand-count" && !doubts[i],
  }));

export const doubtFacts = (doubts: readonly Doubt[]): Fact[] =>
  [
    ...(doubts.some(Boolean) ? [exactly("alarm", say("This result is in doubt."))] : []),
    ...doubts.flatMap((doubt, i) =>
      doubt ? [{ ...exactly(`c${i}.doubt`, doubtText(doubt)), hasAside: true }] : [],
    ),
  ].map(required);
