/** Checks that a vote in a hall follows the meeting's earlier votes (hall.md 5.4). */
import type { Source } from "./archive.ts";
import { Audit } from "./audit.ts";
import { same } from "./bytes.ts";
import { canonical, parse } from "./json.ts";
import type { Json, Members } from "./json.ts";
import { readManifest } from "./manifest.ts";
import type { Manifest } from "./manifest.ts";
import type { Maths } from "./maths.ts";
import { peekManifest } from "./poster_match.ts";
import type { State } from "./state.ts";
import type { Prover } from "./verdict.ts";

/** "unknown": an earlier archive is missing, damaged or too short. */
export type Link = "first" | "follows" | "unknown" | "broken";

interface Vote {
  readonly source: Source;
  readonly m: Manifest;
  readonly value: Members;
}

const MAY_DIFFER = `title opens closes announce_by previous contests uncontested if_declined styles
  run_off run_off_changes`.split(/\s+/);

const numberOf = (m: Manifest): number => m.hall?.previous?.number ?? 1;
const firstOf = (m: Manifest): Uint8Array => m.hall?.previous?.first ?? m.id;

const settingsOf = ({ value }: Vote): Uint8Array =>
  canonical(new Map([...value].filter(([key]) => !MAY_DIFFER.includes(key))));

const stylesOf = ({ value }: Vote): string[] =>
  (value.get("styles") as Map<string, Json>[]).map((style) =>
    JSON.stringify([style.get("id"), style.get("unit")]),
  );

/** Conditions 2 to 5. The number and the first fingerprint have been compared already. */
function continues(vote: Vote, earlier: readonly Vote[]): boolean {
  const [first, last, previous] = [earlier[0], earlier.at(-1), vote.m.hall?.previous];
  if (!first || !last || !previous) return false;
  const repeated = previous.runOff && earlier[previous.runOff.vote - 1]?.m.posts;
  return (
    same(previous.before, last.m.id) &&
    same(settingsOf(vote), settingsOf(first)) &&
    stylesOf(vote).every((style) => stylesOf(first).includes(style)) &&
    (previous.runOff?.posts ?? []).every((id) => repeated?.some((post) => post.id === id))
  );
}

async function voteOf(maths: Maths, source: Source): Promise<Vote | null> {
  const bytes = await peekManifest(maths, source);
  return bytes && { source, m: readManifest(maths, bytes), value: parse(bytes) as Members };
}

/** Verifies the votes before this one, and those after it up to the number `last`. They may be
 * among `others` in any order. Returns the link, and the other votes that have verified. */
export async function linkOf(
  maths: Maths,
  source: Source,
  others: readonly Source[],
  newProver: () => Prover,
  last = 0,
): Promise<[Link, State[]]> {
  const own = await voteOf(maths, source);
  const end = Math.max(own ? numberOf(own.m) : 1, last);
  if (own === null || end === 1) return ["first", []];
  const known = [own, ...(await Promise.all(others.map((other) => voteOf(maths, other))))];
  const [earlier, verified]: [Vote[], State[]] = [[], []];
  let link: Link = "unknown";
  for (let expected: Uint8Array | null = firstOf(own.m); expected && earlier.length < end; ) {
    const vote: Vote | null | undefined = known.find(
      (v) => v && numberOf(v.m) === earlier.length + 1 && same(firstOf(v.m), firstOf(own.m)),
    );
    if (!vote) break;
    if (!same(vote.m.id, expected) || (earlier.length > 0 && !continues(vote, earlier)))
      return [link === "unknown" ? "broken" : link, verified];
    if (vote === own) link = earlier.length > 0 ? "follows" : "first";
    if (vote === own && numberOf(own.m) === end) break;
    const audit: Audit = new Audit(maths, vote.source, { fingerprint: expected, gamma: 0 },
      newProver());
    const state = (await audit.run()).verdict === "yes" ? audit.chain?.state : undefined;
    if (!state) break;
    if (vote !== own) verified.push(state);
    earlier.push(vote);
    expected = state.successor;
  }
  return [link, verified];
}
