/** A request that failed, with the sentences to show for it. */
import type { Problem } from "./types.ts";
import { say } from "./words.ts";

export class Refusal extends Error {
  /** @param status the HTTP status of the response; 0 if there was no response */
  constructor(
    readonly status: number,
    readonly problem: Problem,
  ) {
    super(problem.what);
  }
}

export const hasStatus = (error: unknown, status: number): boolean =>
  error instanceof Refusal && error.status === status;

/** Makes the error for invalid input that the console detects before it sends a request. */
export const mistake = (field: string, what: string): Refusal =>
  new Refusal(422, { code: "invalid", field, what });

export function problemOf(error: unknown): Problem {
  if (error instanceof Refusal) return error.problem;
  console.error(error);
  return { code: "bug", what: say("Something went wrong. Reload the page and try again.") };
}
