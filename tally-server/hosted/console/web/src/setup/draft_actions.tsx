/** The buttons that share a draft with other organisers, and delete it. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "../dialog.tsx";
import { go } from "../frame.tsx";
import { OrganisersDialog } from "../organisers.tsx";
import type { Store } from "../store.ts";
import type { Summary } from "../types.ts";
import { Button } from "../ui.tsx";
import { say } from "../words.ts";

export function DraftActions({ editor }: {
  editor: { store: Store<Summary>; save(): Promise<boolean>; discard(): void };
}) {
  const { store } = editor;
  const [dialog, setDialog] = useState("");
  const close = (): void => setDialog("");
  // A dialog refuses a draft that changes while it is open, even by the organiser's own edits.
  const open = (name: string) => () => editor.save().then(() => setDialog(name));
  const discard = async (revision: number): Promise<void> => {
    await store.change("DELETE", "", undefined, revision);
    editor.discard();
    go("#/");
  };
  return (
    <>
      <div class="ticks">
        <Button id="organisers" look="word" icon="people" act={open("organisers")}>
          {say("Add or remove organisers")}
        </Button>
        <Button id="discard" look="word bad" icon="bin" act={open("discard")}>
          {say("Delete this draft")}
        </Button>
      </div>
      {dialog === "organisers" && <OrganisersDialog store={store} close={close} />}
      {dialog === "discard" && (
        <ChangeDialog
          store={store}
          title={say("Delete this draft?")}
          action={say("Delete this draft")}
          isDangerous
          send={discard}
          close={close}>
          <p>
            {say(
              "The ballot and the member list are deleted, for all organisers. " +
                "This cannot be undone.",
            )}
          </p>
        </ChangeDialog>
      )}
    </>
  );
}
