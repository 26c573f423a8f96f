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
  const keep = (text: string): void => {
    edit({ as_written: [...new Set([...(q.as_written ?? []), text])] });
    focusField(`${at}/text`);
  };
  return (
    <>
      {doubts.map(({ code, what, next, field = "", as_written: text = "" }) => (
        <div key={field} class="tight">
          {part === "options" && !EXPLAINED.includes(code) && (
            <p class="inset warn" role="status">
              {what} {next}
            </p>
          )}
          <Button id={idOf(`${field}/keep`)} look="btn small" act={() => keep(text)}>
            {part === "text" ? say("Keep it as written") : say('Keep "%s" as written', text)}
          </Button>
        </div>
      ))}
    </>
  );
}
