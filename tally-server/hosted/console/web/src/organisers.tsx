/** The dialog that adds and removes an election's organisers or tellers. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "./dialog.tsx";
import { Group, Text, Tick, toggled } from "./fields.tsx";
import { useServer } from "./frame.tsx";
import { Refusal } from "./refusal.ts";
import type { Store } from "./store.ts";
import type { Summary } from "./types.ts";
import { Note } from "./ui.tsx";
import { say } from "./words.ts";

interface Props {
  readonly store: Store<Summary>;
  readonly close: () => void;
}

const TEXTS = {
  organisers: () => ({
    title: say("Add or remove organisers"),
    label: say("Email address of a new organiser"),
    rights: say(
      "They log in at %s, and can do everything that you can, including cancelling the election.",
      location.host,
    ),
    saved: (list: string) => say("The organisers are now: %s", list),
  }),
  tellers: () => ({
    title: say("Add or remove tellers"),
    label: say("Email address of a new teller"),
    rights: say(
      "Ask them to log in at %s. They can only check envelopes in and type papers. " +
        "A teller whom you remove can still type if they kept the typing page's link.",
      location.host,
    ),
    saved: (list: string) => say("The tellers are now: %s", list || "–"),
  }),
};

function RoleDialog({ store, close, role }: Props & { role: keyof typeof TEXTS }) {
  const texts = TEXTS[role]();
  const present = store.election[role] ?? [];
  const { address } = useServer();
  const [added, setAdded] = useState("");
  const [removed, setRemoved] = useState<readonly string[]>([]);
  const others = present.filter((other) => other !== address);
  const send = async (revision: number): Promise<void> => {
    const kept = present.filter((other) => !removed.includes(other));
    const list = [...kept, added.trim()].filter(Boolean);
    await store.change("PUT", `/${role}`, { [role]: list }, revision).catch((error: unknown) => {
      const isAboutAddress = error instanceof Refusal && error.status === 422;
      throw isAboutAddress ? new Refusal(422, { ...error.problem, field: "/address" }) : error;
    });
    store.tell(texts.saved(list.join(", ")));
  };
  return (
    <ChangeDialog
      store={store}
      title={texts.title}
      action={say("Save")}
      send={send}
      close={close}>
      <Text
        at="/address"
        label={texts.label}
        mode="email"
        value={added}
        set={setAdded}
      />
      <Note>{texts.rights}</Note>
      {others.length > 0 && (
        <Group at={`/${role}`} label={say("Untick somebody to remove them")}>
          {others.map((other, i) => (
            <Tick
              key={other}
              at={`/${role}/${i}`}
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

export const OrganisersDialog = (p: Props) => <RoleDialog {...p} role="organisers" />;
export const TellersDialog = (p: Props) => <RoleDialog {...p} role="tellers" />;
