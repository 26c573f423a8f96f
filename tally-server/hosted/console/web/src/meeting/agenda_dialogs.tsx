/** The dialogs that paste an agenda, amend a motion, and remove a question. */
import { useState } from "preact/hooks";
import { ChangeDialog, Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { Inset, Note } from "../ui.tsx";
import { say } from "../words.ts";
import { BodyField } from "./body.tsx";
import { give, numberOf, tidy, tidyLines } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import type { Question } from "./types.ts";

export function PasteDialog(p: DialogOf) {
  const [text, setText] = useState("");
  const example = [
    say("Who shall be treasurer?"),
    "- Nora Bell",
    "- Ivan Costa",
    "",
    say("Shall the fee rise to 50 euros?"),
    `> ${say("Lines like this one are the whole text of the motion.")}`,
    "needed: two thirds",
  ];
  return (
    <Dialog
      {...p}
      look="roomy"
      title={say("Paste an agenda")}
      action={say("Add to the agenda")}
      submit={() => give(p.store, { order: "agenda", text: text.normalize("NFC") })}>
      <Text
        at="/text"
        label={say("Questions")}
        rows={12}
        placeholder={example.join("\n")}
        value={text}
        set={setText}
      />
      <Note>
        {say(
          "Put each question on a line of its own, and its candidates below it, each after a " +
            "hyphen. A question without names gets yes or no. You can set the rules afterwards.",
        )}
      </Note>
    </Dialog>
  );
}

/** With `outdated`, the new amendment replaces that one. */
export function AmendDialog(
  p: DialogOf & { motion: Question; outdated?: Question; added: (n: number) => void },
) {
  const [text, setText] = useState(p.motion.text);
  const [body, setBody] = useState(p.motion.description);
  const send = async (revision: number): Promise<void> => {
    const question = numberOf(p.store, p.motion);
    const description = body === p.motion.description ? body : tidyLines(body);
    await give(p.store, { order: "amend", question, text: tidy(text), description }, revision);
    if (p.outdated) await give(p.store, { order: "drop", question: numberOf(p.store, p.outdated) });
    p.added(p.store.election.meeting.agenda.length);
  };
  return (
    <ChangeDialog
      {...p}
      look="roomy"
      title={say("Propose an amendment")}
      send={send}
      action={say("Add the amendment")}>
      <Inset icon="info">{say("The motion now reads: %s", p.motion.text)}</Inset>
      {p.outdated && <p>{say("This replaces: %s", p.outdated.title)}</p>}
      <Text
        at="/text"
        label={
          p.motion.description
            ? say("How would the question read?")
            : say("How would the whole motion read?")
        }
        rows={2}
        value={text}
        set={setText}
      />
      {p.motion.description && (
        <BodyField label={say("How would its text read?")} rows={9} value={body} set={setBody} />
      )}
      <Note>
        {say(
          "Members vote on the amendment first. If it is carried, the motion gets this wording. " +
            "The minutes keep both.",
        )}
      </Note>
    </ChangeDialog>
  );
}

export const DropDialog = (p: DialogOf & { question: Question }) => (
  <ChangeDialog
    {...p}
    isDangerous
    title={say("Take this off the agenda?")}
    action={say("Remove")}
    send={(revision) =>
      give(p.store, { order: "drop", question: numberOf(p.store, p.question) }, revision)
    }>
    <p>{p.question.title}</p>
  </ChangeDialog>
);
