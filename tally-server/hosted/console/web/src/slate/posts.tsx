/** Adds a pasted list of posts to the ballot, with one method and one choice of nominations. */
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Numeric, Text, Tick } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { Methods } from "../setup/methods.tsx";
import { newPostNumber } from "../setup/sentences.ts";
import { listedLines } from "../setup/steps.ts";
import { sharedMajority } from "../setup/sentences.ts";
import type { Question } from "../types.ts";
import { say } from "../words.ts";

const MAX_SEATS = 128;

/** The question with which a new draft begins gives way to the list. */
const isUntouched = (q: Question): boolean =>
  !q.text && !q.options?.length && !q.description && !q.link && !q.groups?.length;

const rulesAfter = (questions: readonly Question[]): Question => ({
  kind: "people",
  ...sharedMajority(questions),
});

export function PostsDialog(p: {
  questions: readonly Question[];
  max: number;
  set: (all: Question[], focus: number) => void;
  close: () => void;
}) {
  const [typed, setTyped] = useState("");
  const [rules, setRules] = useState(rulesAfter(p.questions));
  const [seats, setSeats] = useState<ReadonlyMap<string, number | null>>(new Map());
  const [areNominated, setNominated] = useState(false);
  const titles = listedLines(typed);
  const add = (): void => {
    const kept = p.questions.filter((q) => !isUntouched(q));
    const posts = titles.map((text) => ({
      ...rules,
      text,
      options: [],
      seats: seats.get(text) || 1,
      post: areNominated ? newPostNumber() : 0,
    }));
    if (posts.length === 0) throw mistake("/posts", say("Type one post on each line."));
    if (kept.length + posts.length > p.max)
      throw mistake("/posts", say("A ballot can have at most %u questions.", p.max));
    p.set([...kept, ...posts], kept.length);
  };
  return (
    <Dialog
      title={say("Add a list of posts")}
      look="wide"
      action={say("Add the posts")}
      submit={() => Promise.resolve().then(add)}
      close={p.close}>
      <div class="two apart">
        <Text
          at="/posts"
          label={say("Posts")}
          hint={say("One on each line, the most senior first")}
          rows={10}
          value={typed}
          set={setTyped}
        />
        {titles.length > 0 && (
          <fieldset class="field post-seats">
            <legend>{say("Seats")}</legend>
            {titles.slice(0, p.max).map((title, i) => (
              <Numeric
                key={i}
                at={`/posts/${i}/seats`}
                label={title}
                look="inline"
                max={MAX_SEATS}
                placeholder="1"
                value={seats.get(title)}
                set={(n) => setSeats(new Map(seats).set(title, n))}
              />
            ))}
          </fieldset>
        )}
      </div>
      <Tick
        at="/posts/nominated"
        label={say("Members nominate the candidates")}
        isOn={areNominated}
        set={setNominated}
      />
      <Methods q={rules} at="/posts" edit={(changes) => setRules({ ...rules, ...changes })} />
    </Dialog>
  );
}
