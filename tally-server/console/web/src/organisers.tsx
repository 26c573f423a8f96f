/** The dialog that adds and removes the organisers who can manage an election. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "./dialog.tsx";
import { Group, Text, Tick, toggled } from "./fields.tsx";
import { useServer } from "./frame.tsx";
import { Refusal } from "./refusal.ts";
import type { Store } from "./store.ts";
import type { Summary } from "./types.ts";
import { Note } from "./ui.tsx";
import { say } from "./words.ts";

export function OrganisersDialog({ store, close }: { store: Store<Summary>; close: () => void }) {
  const { address } = useServer();
  const [added, setAdded] = useState("");
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const others = store.election.organisers.filter((other) => other !== address);
  const send = async (revision: number): Promise<void> => {
    const kept = store.election.organisers.filter((other) => !removed.includes(other));
    const organisers = [...kept, added.trim()].filter(Boolean);
    await store.change("PUT", "/organisers", { organisers }, revision).catch((error: unknown) => {
      const isAboutAddress = error instanceof Refusal && error.status === 422;
      throw isAboutAddress ? new Refusal(422, { ...error.problem, field: "/address" }) : error;
    });
    store.tell(say("The organisers are now: %s", organisers.join(", ")));
  };
  return (
    <ChangeDialog
      store={store}
      title={say("Add or remove organisers")}
      action={say("Save")}
      send={send}
      close={close}>
      <Text
        at="/address"
        label={say("Email address of a new organiser")}
        mode="email"
        value={added}
        set={setAdded}
      />
      <Note>
        {say(
          "They log in at %s, and can do everything that you can, including cancelling the " +
            "election.",
          location.host,
        )}
      </Note>
      {others.length > 0 && (
        <Group at="/organisers" label={say("Untick somebody to remove them")}>
          {others.map((other, i) => (
            <Tick
              key={other}
              at={`/organisers/${i}`}
              label={other}
              isOn={!removed.includes(other)}
              set={(isOn) => setRemoved(toggled(removed, other, !isOn))}
            />
          ))}
        </Group>
      )}
    </ChangeDialog>
  );
}
