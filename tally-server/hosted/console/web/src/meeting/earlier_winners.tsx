/** Offers to take a candidate off a later vote once they have won another post. */
import { Button, Inset } from "../ui.tsx";
import { say } from "../words.ts";
import { ItemDialog } from "./item_form.tsx";
import type { Chair } from "./scene.ts";
import type { Question } from "./types.ts";

const candidatesOf = (q: Question): string[] =>
  q.has_things ? [] : q.names.filter((name) => name !== q.reopen);

const holdsSeat = (q: Question, name: string): boolean =>
  candidatesOf(q).some(
    (own) =>
      own.localeCompare(name, "en", { sensitivity: "base" }) === 0 &&
      ["won", "elected", "accepted"].includes(q.result?.seats[q.names.indexOf(own)] ?? ""),
  );

function without(q: Question, name: string): Question {
  const others = (names: string[]) => names.filter((other) => other !== name);
  const caps = (q.caps ?? []).map((cap) => ({ ...cap, names: others(cap.names) }));
  return { ...q, names: others(q.names), caps: caps.filter((cap) => cap.names.length > 0) };
}

export function EarlierWinners({ chair: { meeting, show }, q }: { chair: Chair; q: Question }) {
  return candidatesOf(q).map((name, i, all) => {
    const post = meeting.agenda.find((other) => holdsSeat(other, name));
    const leaveOut = () => show((p) => <ItemDialog {...p} question={without(q, name)} />);
    if (!post) return null;
    return (
      <Inset key={name} icon="people" isWarning>
        <p>{say("%s has already been elected in “%s”.", name, post.title)}</p>
        {all.length > 1 && (
          <Button id={`leave-out-${i}`} look="word" act={leaveOut}>
            {say("Leave %s out of this vote", name)}
          </Button>
        )}
      </Inset>
    );
  });
}
