/** The dates that a waiting trustee is shown. They are unverified, and never justify signing. */
import { say } from "vote/words.ts";

/** From online/schedule.c. Times are in seconds since 1970; 0: there is none. */
export interface Schedule {
  readonly stage: string;
  readonly closes: number;
  readonly typing_ends: number;
  readonly announce_by: number;
  readonly awaited: readonly string[];
}

/** The dates that lie ahead, in order. `momentOf` formats minutes since 1970. */
export function deadlines(s: Schedule, momentOf: (minutes: number) => string): string[] {
  const isEarly = s.stage === "preparing" || s.stage === "voting";
  return [
    isEarly && s.closes > 0 && say("Voting closes on %s.", momentOf(s.closes / 60)),
    s.stage === "typing" && say("Voting has closed."),
    (isEarly || s.stage === "typing") &&
      s.typing_ends > 0 &&
      say("Typing ends on %s.", momentOf(s.typing_ends / 60)),
    s.announce_by > 0 &&
      say(
        "The result is due by %s, or at the count if that is later.",
        momentOf(s.announce_by / 60),
      ),
  ].filter((line) => line !== false);
}
