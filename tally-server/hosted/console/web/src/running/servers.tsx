/** The servers that share an election's key: which are awaited, and replacing a partner. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Select } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { mistake } from "../refusal.ts";
import { caveatOf, keySentence } from "../setup/sentences.ts";
import type { Store } from "../store.ts";
import { Button, Card, Chip, isBeforeVoting, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { momentOf, say } from "../words.ts";
import type { OrderProps } from "./orders.tsx";

function signOf(state: string): Sign {
  const signs: Partial<Record<string, Sign>> = {
    ready: ["yes", "tick", say("Ready")],
    offered: ["wait", "clock", say("No answer yet")],
    working: ["blue", "clock", say("At work")],
    asks: ["wait", "person", say("Waits for its operator")],
    silent: ["no", "warning", say("Does not answer")],
    withdrawn: ["no", "stop", say("Has withdrawn")],
    "no-key": ["no", "warning", say("Has lost its key")],
  };
  return signs[state] ?? ["no", "stop", say("Has refused")];
}

function ReplaceDialog({ partner, ...p }: OrderProps & { partner: string }) {
  const [chosen, setChosen] = useState("");
  const { partners = [] } = useServer();
  const used = p.store.election.draft.key?.partners ?? [];
  const others = partners
    .filter(({ host }) => !used.includes(host))
    .map(({ host, operator }) => [host, operator ? `${host} (${operator})` : host] as const);
  const order = () => {
    if (chosen === "") throw mistake("/with", say("Choose a server."));
    return { order: "replace-partner", partner, with: chosen };
  };
  return (
    <OrderDialog
      {...p}
      title={say("Replace %s?", partner)}
      action={say("Start the setup again")}
      order={order}>
      <Select
        at="/with"
        label={say("Partner in its place")}
        value={chosen}
        choices={[...others, [partner, say("Try %s again", partner)]]}
        set={setChosen}
      />
      <p>{say("All servers make new keys. The ballot, the members and the dates stay.")}</p>
      {others.length === 0 && (
        <Note>
          {say(
            "This server has no other partner. To choose another key holder, cancel the " +
              "election and copy it.",
          )}
        </Note>
      )}
    </OrderDialog>
  );
}

export function Servers({ store }: { store: Store }) {
  const [partner, setPartner] = useState<string | null>(null);
  const { state: { servers = [] } = {}, draft, phase, zone } = store.election;
  return (
    <Card title={say("Servers with the key")}>
      <ul class="rows" id="servers">
        {servers.map(({ host, state, since }, i) => (
          <li key={host} class="wrap">
            <div class="grow">
              <span class="host">{host}</span>
              {i === 0 && <Note>{say("This server")}</Note>}
              {state === "silent" && since ? (
                <Note>{say("Last answer: %s", momentOf(since, zone))}</Note>
              ) : null}
            </div>
            <Chip sign={signOf(state)} />
            {i > 0 && state !== "ready" && isBeforeVoting(phase) && (
              <Button
                id={`replace-${i}`}
                look="word"
                label={`${say("Replace")}: ${host}`}
                act={() => setPartner(host)}>
                {say("Replace")}
              </Button>
            )}
          </li>
        ))}
      </ul>
      <Note>
        {keySentence(draft.key)} {caveatOf(draft.key)}
      </Note>
      {partner && <ReplaceDialog store={store} partner={partner} close={() => setPartner(null)} />}
    </Card>
  );
}
