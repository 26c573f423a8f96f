/** Every outcome in the ballot's order, for the chair to read out. */
import { useState } from "preact/hooks";
import type { Store } from "../store.ts";
import { Button, Card, Paragraphs } from "../ui.tsx";
import { say } from "../words.ts";
import { DeclineDialog } from "./decline.tsx";

export function Winners({ store }: { store: Store }) {
  const [isAsking, setAsking] = useState(false);
  const { result, state, is_deleted: isDeleted } = store.election;
  const posts = result?.posts ?? [];
  const winners = posts.flatMap(({ question, text: post, winners: own }) =>
    own.map((winner) => ({ ...winner, question, post })),
  );
  const isRunning = !state?.servers?.length || result?.counts_again;
  const isOpen = isRunning && !isDeleted && !result?.held_until && !state?.proposal;
  return (
    <Card>
      <div class="stack" id="winners">
        {posts.map(({ text, outcome, question }) => (
          <h2 class="outcome" key={question}>
            <small>{text}</small> {outcome}
          </h2>
        ))}
      </div>
      <Paragraphs texts={result?.effect} />
      {isOpen && winners.length > 0 && (
        <Button id="decline" look="word" act={() => setAsking(true)}>
          {say("A winner declines")}
        </Button>
      )}
      {isAsking && <DeclineDialog store={store} winners={winners} close={() => setAsking(false)} />}
    </Card>
  );
}
