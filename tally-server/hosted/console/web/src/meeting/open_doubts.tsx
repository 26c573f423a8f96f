/** Shows a waiting question's doubts on the chair's screen, each with its answers. */
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import { keepLabel } from "./doubts.tsx";
import { ItemDialog, keeping } from "./item_form.tsx";
import { numberOf } from "./orders.ts";
import type { Chair } from "./scene.ts";
import type { Question } from "./types.ts";

function without(q: Question, name: string): Question {
  const others = (names: string[]) => names.filter((other) => other !== name);
  const caps = (q.caps ?? []).map((cap) => ({ ...cap, names: others(cap.names) }));
  return { ...q, names: others(q.names), caps: caps.filter((c) => c.names.length > 0), doubts: [] };
}

export function OpenDoubts({ chair: { store, order, show }, q }: { chair: Chair; q: Question }) {
  const hasOthers = q.names.filter((name) => name !== q.reopen).length > 1;
  return (q.doubts ?? []).map((doubt, i) => {
    const winner = doubt.may_win_again;
    const keep = () =>
      order({ order: "change", question: numberOf(store, q), item: keeping(q, doubt) });
    return (
      <div key={doubt.what} class="inset warn tight">
        <p>
          {doubt.what} {doubt.next}
        </p>
        <div class="ticks">
          {winner !== undefined && hasOthers && (
            <Button
              id={`leave-out-${i}`}
              look="btn small"
              act={() => show((p) => <ItemDialog {...p} question={without(q, winner)} />)}>
              {say("Leave %s out of this vote", winner)}
            </Button>
          )}
          <Button id={`keep-${i}`} look="btn small" act={keep}>
            {keepLabel(doubt)}
          </Button>
        </div>
      </div>
    );
  });
}
