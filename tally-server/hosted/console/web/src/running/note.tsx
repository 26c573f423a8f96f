/** Adding a signed note to the report. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { tidy } from "../meeting/orders.ts";
import type { Store } from "../store.ts";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import type { OrderProps } from "./orders.tsx";

function NoteDialog(p: OrderProps) {
  const [name, setName] = useState("");
  const [text, setText] = useState("");
  const order = () => ({ order: "note", name: tidy(name), text: tidy(text) });
  return (
    <OrderDialog {...p} title={say("Add a note to the report")} action={say("Save")} order={order}>
      <p>
        {say(
          "The note is public and cannot be withdrawn, so name no voter. " +
            "It does not change the count.",
        )}
      </p>
      <Text at="/text" label={say("What happened?")} rows={4} value={text} set={setText} />
      <Text at="/name" label={say("Your name")} value={name} set={setName} />
    </OrderDialog>
  );
}

export function NoteButton({ store }: { store: Store }) {
  const [isOpen, setOpen] = useState(false);
  const { is_deleted, draft, phase } = store.election;
  if (is_deleted || (draft.key?.holder === "partners" && phase !== "open")) return null;
  return (
    <>
      <Button id="add-note" look="word" icon="pen" act={() => setOpen(true)}>
        {say("Add a note to the report")}
      </Button>
      {isOpen && <NoteDialog store={store} close={() => setOpen(false)} />}
    </>
  );
}
