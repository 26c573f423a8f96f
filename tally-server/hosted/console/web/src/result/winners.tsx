/** Every outcome in the ballot's order, for the chair to read out. */
import { useState } from "preact/hooks";
import type { Store } from "../store.ts";
import { Button, Card, Paragraphs } from "../ui.tsx";
import { say } from "../words.ts";
import { DeclineDialog } from "./decline.tsx";
import { mayAmend, mayDraft, RunOffButton } from "./run_off.tsx";

export function Winners({ store }: { store: Store }) {
  const [isAsking, setAsking] = useState(false);
  const { result, state, is_deleted: isDeleted } = store.election;
  const posts = result?.posts ?? [];
  const winners = posts.flatMap(({ question, text: post, winners: own }) =>
    own.map((winner) => ({ ...winner, question, post })),
  );
  const questions = result?.held_until ? [] : (result?.questions ?? []);
  const open = questions.filter((outcome, index) => mayDraft({ store, outcome, index })).length;
  const mayDecline =
    mayAmend(store.election) && !isDeleted && !result?.held_until && !state?.proposal;
  return (
    <Card>
      <div class="stack" id="winners">
        {posts.map(({ text, outcome, question, notes, doubt }) => (
          <div class="tight" key={question}>
            <h2 class="outcome">
              <small>{text}</small> {outcome}
            </h2>
            {doubt && <p class="inset doubt">{doubt}</p>}
            {posts.length > 1 && <Paragraphs texts={notes} />}
          </div>
        ))}
      </div>
      {open > 1 && (
        <RunOffButton
          store={store}
          label={say("Set up one run-off for the %u open questions", open)}
          note={say("You get a new draft with the same members and trustees.")}
        />
      )}
      <Paragraphs texts={result?.effect} />
      {mayDecline && winners.length > 0 && (
        <Button id="decline" look="word" act={() => setAsking(true)}>
          {say("A winner declines")}
        </Button>
      )}
      {isAsking && <DeclineDialog store={store} winners={winners} close={() => setAsking(false)} />}
    </Card>
  );
}
