/** What follows from the scrutineer's work so far. The screens show it, and change the work. */
import { hex } from "verifier/bytes.ts";
import { typedOf } from "verifier/typed.ts";
import { maths } from "vote/election.ts";
import { compare } from "./comparison.ts";
import type { Election } from "./election.ts";
import { readRegister } from "./register.ts";
import { withEarlierIds } from "./same_member.ts";
import { BadInput } from "./table.ts";
import { readVotedList } from "./voted_list.ts";
import type { Stored, Work } from "./work.ts";

export const digest = (...parts: unknown[]): string =>
  hex(maths.sha256(new TextEncoder().encode(JSON.stringify(parts))));

/** In hexadecimal, or "". Six words are not enough, because a server could find two elections
 * that share them. */
export function fingerprintOf(text: string): string {
  const typed = typedOf(text);
  return typeof typed === "number" || typed.fingerprint === null ? "" : hex(typed.fingerprint);
}

function readInputs(work: Work, election: Election | null) {
  const problems = { register: "", list: "" };
  const attempt = <T>(input: keyof typeof problems, read: () => T): T | null => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof BadInput)) throw error;
      problems[input] = error.message;
      return null;
    }
  };
  const register = attempt("register", () =>
    withEarlierIds(readRegister(work.register, work.roles, work.doubles), work),
  );
  const list = attempt("list", () => readVotedList(work.lists)) ?? [];
  const comparison =
    election && register?.members[0] && list[0]
      ? attempt("register", () => compare(election, list, register))
      : null;
  return { election, register, list, listDigest: digest(list), comparison, problems };
}

/** Comparing a large register takes seconds, so it is repeated only when an input has changed. */
let cache: { from: unknown[]; inputs: ReturnType<typeof readInputs> } | undefined;

export function checkOf({ work, election: verified }: Stored) {
  const fingerprint = fingerprintOf(work.fingerprint);
  const election = verified?.fingerprint === fingerprint ? verified : null;
  const from = [election, work.register, work.roles, work.doubles, work.lists];
  if (cache === undefined || cache.from.some((input, i) => input !== from[i]))
    cache = { from, inputs: readInputs(work, election) };
  const { inputs } = cache;
  // A sample says nothing about a list that the server wrote after it was drawn.
  const draw = work.draws.find((d) => d.list === inputs.listDigest) ?? null;
  return { ...inputs, work, fingerprint, draw, answers: new Map(work.answers) };
}

export type Check = ReturnType<typeof checkOf>;

/** Stores a change, and redraws what depends on it. */
export type Change = (changes: Partial<Work>) => void;
