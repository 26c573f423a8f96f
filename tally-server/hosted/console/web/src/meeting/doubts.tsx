/** The server's doubts about a question, which cannot be put to a vote while one is open. */
import { Tick } from "../fields.tsx";
import type { Problem } from "../types.ts";
import { say } from "../words.ts";
import type { Fields } from "./item_form.tsx";
import type { Question } from "./types.ts";

type Answers = Pick<Fields["typed"], "as_written" | "may_win_again">;

const keyOf = (doubt: Problem): keyof Answers =>
  doubt.may_win_again === undefined ? "as_written" : "may_win_again";

export const keepLabel = (doubt: Problem): string =>
  doubt.code === "elected" || doubt.code === "candidate"
    ? say("Keep %s on the ballot", doubt[keyOf(doubt)] ?? "")
    : say("Keep it as written");

/** The list of answers that changes if the doubt's text is kept, or no longer kept. */
export function answerTo(doubt: Problem, given: Answers, isKept: boolean): Answers {
  const key = keyOf(doubt);
  const text = doubt[key] ?? "";
  const others = (given[key] ?? []).filter((other) => other !== text);
  return { [key]: isKept ? [...others, text] : others };
}

/** The doubts about the question as it was saved. Correcting it also answers them. */
export const Doubts = ({ typed, edit, question }: Fields & { question: Question }) => (
  <>
    {question.doubts?.map((doubt, i) => (
      <div key={doubt.what} class="inset warn tight">
        <p>
          {doubt.what} {doubt.next}
        </p>
        <Tick
          at={`/as_written/${i}`}
          label={keepLabel(doubt)}
          isOn={typed[keyOf(doubt)]?.includes(doubt[keyOf(doubt)] ?? "") === true}
          set={(isOn) => edit(answerTo(doubt, typed, isOn))}
        />
      </div>
    ))}
  </>
);
