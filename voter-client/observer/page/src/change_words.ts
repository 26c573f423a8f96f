/** How a run-off differs from the usual one, as common/explain/result_notices.c words it. */
import { isolate } from "./bidi.ts";
import type { Result } from "./results.ts";
import { say } from "./say.ts";

export const changeTexts = ({ changes }: Result): string[] =>
  changes.map(({ kind, by, name, reason, members = [] }) => {
    const what = {
      dropped: say("%s does not stand.", name),
      added: say("%s also stands.", name),
      majority: say("Another majority is needed."),
      members: say("Members added: %u. Members removed: %u.", ...members),
    }[kind];
    const label = say("Changed for this run-off");
    return say("%s (%s): %s", label, isolate(by), reason ? `${what} ${reason}` : what);
  });
