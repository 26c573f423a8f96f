/** The dialog that changes an election's host name. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import type { Store } from "../store.ts";
import { Note } from "../ui.tsx";
import { say } from "../words.ts";

export const AddressIsPublic = () => (
  <Note>
    {say(
      "Outsiders can find this web address, even during a test, and read the ballot and " +
        "the result there. Change it if its words are confidential.",
    )}
  </Note>
);

export function HostDialog({ store, close }: { store: Store; close: () => void }) {
  const [name, setName] = useState(store.election.name);
  const send = (revision: number) => store.change("PUT", "/name", { name: name.trim() }, revision);
  return (
    <ChangeDialog
      store={store}
      title={say("Change the web address")}
      action={say("Save")}
      send={send}
      close={close}>
      <Text
        at="/name"
        label={say("The part before .%s", useServer().domain)}
        mode="search"
        value={name}
        set={setName}
      />
      <Note>
        {say("Use small letters, digits and hyphens. Members see this address in their link.")}
      </Note>
      <AddressIsPublic />
    </ChangeDialog>
  );
}
