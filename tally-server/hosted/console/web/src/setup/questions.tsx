/** The ballot's list of questions: adding, moving, removing and folding them. */
import { useContext, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Downloaded } from "../downloaded.tsx";
import type { Editor } from "../editor.ts";
import { focusField, idOf, Problems, useField } from "../fields.tsx";
import type { Question } from "../types.ts";
import { Button, Note } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { count, say } from "../words.ts";
import { QuestionCard, UNDECIDED } from "./question.tsx";
import { majorityName, majorityOf, methodName, methodOf, needsShare } from "./sentences.ts";
import { seatsOf, sharedMajority } from "./sentences.ts";
import { movedUp } from "./steps.ts";

export const newQuestion = (): Question => ({ kind: "people", text: "", options: [] });

const newMotion = (): Question => ({ kind: "motion", text: "", ...UNDECIDED });

const MAX_QUESTIONS = 64;
const FOLD_FROM = 3;

/** A finished post in one line. The children are the buttons that move and remove it. */
function FoldedPost(p: Parent & { q: Question; index: number; open: () => void }) {
  const { q, index } = p;
  const names = q.options?.filter((o) => !o.is_reopen).length ?? 0;
  const facts = [
    count("%u seat", "%u seats", seatsOf(q)),
    q.post && names === 0 ? say("Nominations") : count("%u candidate", "%u candidates", names),
    needsShare(q) ? q.majority_text || majorityName(majorityOf(q)) : methodName(methodOf(q)),
  ];
  return (
    <section class="card folded" id={idOf(`/questions/${index}`)}>
      <div class="grow">
        <h2>
          <Button id={`open-question-${index}`} look="link" act={p.open}>
            <bdi>{q.text}</bdi>
          </Button>
        </h2>
        <Note>{facts.join(" · ")}</Note>
      </div>
      {p.children}
    </section>
  );
}

/** From three posts on, those that are finished and not being edited are folded. */
function useList(editor: Editor) {
  const problems = useContext(Problems);
  const [opened, setOpened] = useState<readonly number[]>([]);
  const questions = editor.draft.questions ?? [];
  const posts = questions.filter((q) => q.kind === "people");
  const canFold = (q: Question, i: number): boolean =>
    posts.length >= FOLD_FROM &&
    posts.includes(q) &&
    Boolean(q.text && (q.post || q.is_vacant || q.options?.length)) &&
    !problems.some((p) => p.blocks && p.field?.startsWith(`/questions/${i}/`));
  const show = (open: readonly number[], focus: number): void => {
    setOpened(open);
    setTimeout(() => focusField(`/questions/${focus}/text`));
  };
  const set = (all: Question[], focus: number): void => {
    editor.edit({ questions: all });
    show([], focus);
  };
  return { editor, questions, opened, setOpened, canFold, show, set };
}

type List = ReturnType<typeof useList>;

function Entry(p: { list: List; q: Question; i: number; remove: () => void }) {
  const { q, i } = p;
  const { editor, questions, opened, setOpened, canFold, show, set } = p.list;
  const tools = (
    <>
      <Button
        look="icon"
        icon="up"
        label={say("Move question %u up", i + 1)}
        isDimmed={i === 0}
        act={() => set(movedUp(questions, i), i - 1)}
      />
      <Button
        id={`remove-question-${i}`}
        look="icon"
        icon="bin"
        label={say("Remove question %u", i + 1)}
        act={p.remove}
      />
    </>
  );
  if (canFold(q, i) && !opened.includes(i))
    return (
      <FoldedPost q={q} index={i} open={() => show([i], i)}>
        {tools}
      </FoldedPost>
    );
  return (
    <div onFocusIn={() => setOpened((old) => (old.includes(i) ? old : [...old, i]))}>
      <QuestionCard
        q={q}
        index={i}
        set={(changed) =>
          editor.edit({ questions: questions.map((old) => (old === q ? changed : old)) })
        }>
        {canFold(q, i) && (
          <Button id={`fold-question-${i}`} look="word" act={() => show([], i)}>
            {say("Done")}
          </Button>
        )}
        {tools}
      </QuestionCard>
    </div>
  );
}

export function Questions(p: { editor: Editor; onFocus: (index: number) => void }) {
  const [toRemove, setToRemove] = useState<Question | null>(null);
  const [isListing, setListing] = useState(false);
  const { attributes, message } = useField("/questions");
  const list = useList(p.editor);
  const { questions, set } = list;
  const remove = (q: Question): void =>
    set(
      questions.filter((other) => other !== q),
      0,
    );
  const ask = (q: Question) => (q.text || q.options?.length ? setToRemove(q) : remove(q));
  const add = (q: Question): void => set([...questions, q], questions.length);
  const newPost = { ...newQuestion(), ...sharedMajority(questions) };
  const listing = { questions, max: MAX_QUESTIONS, set, close: () => setListing(false) };
  return (
    <>
      <div class="line">
        <Button id="add-posts" look="btn small" icon="plus" act={() => setListing(true)}>
          {say("Add a list of posts")}
        </Button>
      </div>
      {questions.map((q, i) => (
        <div key={i} onFocusIn={() => p.onFocus(i)}>
          <Entry list={list} q={q} i={i} remove={() => ask(q)} />
        </div>
      ))}
      {questions.length < MAX_QUESTIONS && (
        <div class="line wrap" {...attributes}>
          <Button id="add-question" icon="plus" act={() => add(newPost)}>
            {say("Add an election of people")}
          </Button>
          <Button id="add-motion" icon="plus" act={() => add(newMotion())}>
            {say("Add a yes or no question")}
          </Button>
        </div>
      )}
      {isListing && (
        <Downloaded from="slate" draw={(slate) => <slate.PostsDialog {...listing} />} />
      )}
      {message}
      {toRemove && (
        <Dialog
          title={say("Remove this question?")}
          action={say("Remove the question")}
          isDangerous
          close={() => setToRemove(null)}
          submit={() => Promise.resolve(toRemove).then(remove)}>
          <p>{toRemove.text}</p>
        </Dialog>
      )}
    </>
  );
}
