/** The answer that every doubt about a question has: that its text is meant as written. */
import { useContext } from "preact/hooks";
import { focusField, idOf, Problems } from "../fields.tsx";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import type { QuestionProps } from "./question.tsx";

/** These doubts are explained elsewhere on the question's card, as are those of its text. */
const EXPLAINED = ["abstention", "reopen"];

/** Shows the doubts about the question's `text`, or about its `options`. */
export function AsWritten({ q, at, edit, part }: QuestionProps & { part: "text" | "options" }) {
  const doubts = useContext(Problems).filter(
    (p) => p.as_written !== undefined && p.field?.startsWith(`${at}/${part}`),
  );
  const answer: QuestionProps["edit"] = (changes) => {
    edit(changes);
    focusField(`${at}/text`);
  };
  const keep = (text: string): void =>
    answer({ as_written: [...new Set([...(q.as_written ?? []), text])] });
  return (
    <>
      {doubts.map(({ code, what, next, field = "", as_written: text = "", correction }) => (
        <div key={field} class="tight">
          {part === "options" && !EXPLAINED.includes(code) && (
            <p class="inset warn" role="status">
              {what} {next}
            </p>
          )}
          {correction && (
            <Button id={idOf(`${field}/follow`)} look="btn small" act={() => answer(correction)}>
              {say("Count as the title says")}
            </Button>
          )}
          <Button id={idOf(`${field}/keep`)} look="btn small" act={() => keep(text)}>
            {part === "options"
              ? say('Keep "%s" as written', text)
              : code === "contradiction"
                ? say("Ignore the title, and count as set")
                : say("Keep it as written")}
          </Button>
        </div>
      ))}
    </>
  );
}
