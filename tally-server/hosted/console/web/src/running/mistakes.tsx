/** Correcting the check-in of a member who sent no paper. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Text, Tick } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { mistake } from "../refusal.ts";
import type { Store } from "../store.ts";
import type { Members } from "../types.ts";
import { Button, Note } from "../ui.tsx";
import { now, say } from "../words.ts";
import type { OrderProps } from "./orders.tsx";

const SEARCH_AFTER_MS = 250;

export function MistakeDialog(p: OrderProps) {
  const [text, setText] = useState("");
  const [member, setMember] = useState(0);
  const query = encodeURIComponent(text.trim());
  const load = async () => (query ? p.store.get<Members>(`/members?q=${query}`) : null);
  const { value } = useLoaded(load, [query], SEARCH_AFTER_MS);
  const { accepted = [] } = p.store.election.state?.paper ?? {};
  const found = value?.members.filter((one) => accepted.includes(one.member)) ?? [];
  const order = () => {
    if (!found.some((one) => one.member === member))
      throw mistake("/who", say("Choose a member who was checked in."));
    return { order: "mistaken-check-in", member };
  };
  return (
    <OrderDialog {...p} title={say("Checked in by mistake")} action={say("Save")} order={order}>
      <p>{say("First check in the member who really sent the envelope. Then find the other.")}</p>
      <Text
        at="/who"
        mode="search"
        label={say("Search by name, address or number")}
        value={text}
        set={setText}
      />
      {found.map((one) => (
        <Tick
          key={one.member}
          at={`/who/${one.member}`}
          group="/who"
          label={[one.name, one.label, one.address].filter(Boolean).join(" · ")}
          isOn={one.member === member}
          set={() => setMember(one.member)}
        />
      ))}
      <Note>{say("They count as not having voted, and can still vote on paper.")}</Note>
    </OrderDialog>
  );
}

export function Mistaken({ store }: { store: Store }) {
  const { state, closes } = store.election;
  const [chosen, choose] = useState<{ member: number; name: string } | null>(null);
  return (
    <>
      {state?.paper?.mistaken?.map((one) => (
        <div key={one.member} class="inset">
          <Note>
            {say("Checked in by mistake")}: <b>{one.name}</b>
          </Note>
          {now() < (closes ?? 0) && (
            <Button id={`new-code-${one.member}`} look="word" act={() => choose(one)}>
              {say("Send new link")}
            </Button>
          )}
        </div>
      ))}
      {chosen && (
        <OrderDialog
          store={store}
          close={() => choose(null)}
          title={say("Send %s a new link?", chosen.name)}
          action={say("Send new link")}
          order={() => ({ order: "mistaken-check-in", member: chosen.member, new_code: true })}>
          <p>{say("The result will show one member as removed, and one as added.")}</p>
        </OrderDialog>
      )}
    </>
  );
}
