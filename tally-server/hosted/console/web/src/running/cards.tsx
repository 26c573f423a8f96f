/** Panels of a running election: sign-in, mail, trustees and backup. */
import { useState } from "preact/hooks";
import { Address, CopyButton } from "../address.tsx";
import { useServer } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { caveatOf } from "../setup/sentences.ts";
import type { Store } from "../store.ts";
import type { Delivery, Election } from "../types.ts";
import { Button, Card, Chip, Failure, Inset, isBeforeVoting, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, momentOf, number, say } from "../words.ts";
import { deliverySigns } from "./members.tsx";
import { ReplaceTrustee } from "./replace_trustee.tsx";
import { Servers } from "./servers.tsx";

const ALWAYS_SHOWN: readonly Delivery[] = ["sent", "waiting", "refused"];

export function SignIn({ store }: { store: Store }) {
  const { sign_in: signIn, phase } = store.election;
  if (signIn === undefined) return null;
  return (
    <Card title={say("Announce this address")}>
      <Address id="sign-in-link" url={signIn.url} />
      <CopyButton store={store} url={signIn.url} />
      <Note>
        {say("It is the same for all members. They sign in there with %s.", signIn.label)}{" "}
        {!isBeforeVoting(phase) &&
          count("%u member has signed in.", "%u members have signed in.", signIn.signed_in)}
      </Note>
    </Card>
  );
}

export function Emails({ store, show }: { store: Store; show: (delivery: Delivery) => void }) {
  const { run, error } = useAction();
  const { state = {}, zone, downloads = [] } = store.election;
  const signs = deliverySigns();
  const shown = (Object.keys(signs) as Delivery[]).filter(
    (d) => ALWAYS_SHOWN.includes(d) || state.mail?.[d],
  );
  return (
    <Card title={say("Links to members")}>
      <ul class="rows sum plain">
        {shown.map((delivery) => (
          <li key={delivery} class={delivery === "refused" && state.mail?.refused ? "bad" : ""}>
            <Button id={`show-${delivery}`} look="link" act={() => show(delivery)}>
              {signs[delivery][2]}
            </Button>
            <b>{number(state.mail?.[delivery] ?? 0)}</b>
          </li>
        ))}
      </ul>
      {state.is_mail_paused && (
        <Inset icon="warning" isWarning>
          {say(
            "Sending is paused, because the mail provider refuses emails. " +
              "They are kept, and sent later.",
          )}
        </Inset>
      )}
      <Note>
        {say("An email that was sent may still end up in a spam folder.")}{" "}
        {state.sees_bounces === false &&
          say(
            "This server does not notice emails that come back later, so they count as sent. " +
              "Its operator can change that.",
          )}{" "}
        {state.next_reminder &&
          say("The next reminder goes out on %s.", momentOf(state.next_reminder, zone))}
      </Note>
      {downloads.includes("letters.pdf") && (
        <Button
          id="letters-again"
          look="word"
          icon="download"
          act={() => run(() => store.download("letters.pdf"))}>
          {say("Download the letters")}
        </Button>
      )}
      <Failure error={error} />
    </Card>
  );
}

function taskSign(task: string): Sign {
  const waiting = {
    card: say("Must make a key"),
    sign: say("Must sign the ballot"),
    ceremony: say("Must prepare the key"),
    approve: say("Asked to agree"),
    decrypt: say("Must unlock the count"),
  }[task];
  return waiting === undefined ? ["yes", "tick", say("Nothing to do")] : ["wait", "clock", waiting];
}

export const awaitsKeyHolders = ({ state: { trustees = [], servers = [] } = {} }: Election) =>
  trustees.some(({ task }) => taskSign(task)[0] === "wait") ||
  servers.some(({ state }) => state !== "ready");

export function KeyHolders({ store }: { store: Store }) {
  const { run, error } = useAction();
  const [replaced, setReplaced] = useState<number | null>(null);
  const { trustees = [], threshold = 0 } = store.election.state ?? {};
  const { key } = store.election.draft;
  const absent = trustees.find((trustee) => trustee.count_without)?.count_without;
  if (key?.holder === "partners") return <Servers store={store} />;
  if (key?.holder === "server")
    return (
      <Card title={say("This server holds the key.")}>
        <Note>{caveatOf(key)}</Note>
      </Card>
    );
  return (
    <Card title={say("Trustees")}>
      <ul class="tight">
        {trustees.map(({ name, task, count_without }, trustee) => (
          <li key={trustee} class="line wrap">
            <span class="grow">{name}</span>
            <Chip sign={taskSign(task)} />
            {taskSign(task)[0] === "wait" && (
              <Button
                id={`remind-trustee-${trustee}`}
                look="word"
                label={say("Remind %s", name)}
                act={() => run(() => store.order({ order: "remind-trustee", trustee }))}>
                {say("Remind")}
              </Button>
            )}
            {task === "card" && isBeforeVoting(store.election.phase) && (
              <Button
                id={`replace-trustee-${trustee}`}
                look="word"
                label={say("Replace %s", name)}
                act={() => setReplaced(trustee)}>
                {say("Replace")}
              </Button>
            )}
            {count_without && (
              <Button
                id={`ask-to-count-${trustee}`}
                look="word"
                label={say("Ask to count: %s", name)}
                act={() => run(() => store.order({ order: "ask-to-count", trustee }))}>
                {say("Ask to count")}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {replaced !== null && (
        <ReplaceTrustee store={store} trustee={replaced} close={() => setReplaced(null)} />
      )}
      <Failure error={error} />
      <Note>
        {absent
          ? say("You need not wait for %s. Any %u trustees can count the votes.", absent, threshold)
          : say("After the close, %u of them unlock the count.", threshold)}
      </Note>
    </Card>
  );
}

export function Backup({ election: { state, zone } }: { election: Election }) {
  const time = state?.backup;
  const { contact, operator } = useServer();
  return (
    <Card title={say("Backup")} look={time ? "" : "warn"}>
      <Note>
        {time ? (
          say("The last copy was made on %s.", momentOf(time, zone))
        ) : (
          <>
            {state?.servers?.length
              ? say("There is no copy yet. The partners have the ballots, but not the member list.")
              : say("There is no copy yet. If this server is lost, so are the votes.")}{" "}
            {say("If this stays so, tell the operator: %s", contact || operator)}
          </>
        )}
      </Note>
    </Card>
  );
}
