/** The dialogs that give, revoke, pass on and limit proxies. */
import { useEffect, useRef, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Choice, Group, Numeric, Text } from "../fields.tsx";
import { useAction } from "../hooks.ts";
import { mistake } from "../refusal.ts";
import { matchesName } from "../search.ts";
import { Button, Failure, Inset, Note } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { say } from "../words.ts";
import { memberOf, ShownCard } from "./member_dialogs.tsx";
import type { MemberProps } from "./member_dialogs.tsx";
import { give, markOrder, tidy } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import type { Meeting } from "./types.ts";

const MATCHES_MAX = 5;

/** A member's number, or a guest's name. */
type Holder = number | string;

export const numbered = ({ members }: Meeting) => members.map((m, i) => ({ ...m, number: i + 1 }));

/** The members whose proxies this person holds. */
export const heldBy = (meeting: Meeting, holder: Holder) =>
  numbered(meeting).filter((m) => (m.holder || m.proxy) === holder);

/** A dialog whose order may replace the card. If it does, the new card is shown next. */
function CardChangeDialog(
  p: MemberProps & Parent & { title: string; action: string; order: () => object },
) {
  const [wasHeld] = useState(memberOf(p).proxy !== "");
  const [receipt, setReceipt] = useState("");
  const isDone = useRef(false);
  const submit = async (): Promise<void> => {
    await give(p.store, { order: "proxy", member: p.number, ...p.order() });
    isDone.current = true;
  };
  const close = () =>
    wasHeld && isDone.current && p.store.notice ? setReceipt(p.store.notice) : p.close();
  if (receipt === "") return <Dialog {...p} key="ask" submit={submit} close={close} />;
  return (
    <Dialog key="card" close={p.close} title={say("Card %u: %s", p.number, memberOf(p).name)}>
      <Inset icon="tick">{receipt}</Inset>
      <ShownCard {...p} />
    </Dialog>
  );
}

export function ProxyDialog(p: MemberProps) {
  const [name, setName] = useState("");
  const [chosen, setChosen] = useState<Holder | null>(null);
  const { name: owner, proxy } = memberOf(p);
  const matches = numbered(p.store.election.meeting).filter(
    (m) => m.number !== p.number && tidy(name) !== "" && matchesName(m.name, name),
  );
  const holder = chosen ?? (matches.length > 1 ? null : (matches[0]?.number ?? tidy(name)));
  const choice = (value: Holder, label: string) => (
    <Choice
      key={value}
      at={`/holder/${typeof value === "number" ? value : "guest"}`}
      group="/holder"
      label={label}
      isOn={holder === value}
      set={() => setChosen(value)}
    />
  );
  const order = (): object => {
    if (holder === "") throw mistake("/text", say("Type the name."));
    if (holder === null) throw mistake("/text", say("Choose whom you mean."));
    return typeof holder === "number" ? { holder } : { text: holder };
  };
  return (
    <CardChangeDialog
      {...p}
      title={say("Who votes for %s?", owner)}
      action={say("Record the proxy")}
      order={order}>
      <Text
        at="/text"
        label={say("Name")}
        value={name}
        set={(typed) => {
          setName(typed);
          setChosen(null);
        }}
      />
      {tidy(name) !== "" && (
        <Group at="/holder" label={say("Whom do you mean?")}>
          <div class="tight">
            {matches
              .slice(0, MATCHES_MAX)
              .map((m) => choice(m.number, say("%s, the member with card %u", m.name, m.number)))}
            {choice(tidy(name), say("%s, a guest", tidy(name)))}
          </div>
        </Group>
      )}
      <Note>
        {proxy
          ? say("The card that %s holds stops working, and you get a new one to hand over.", proxy)
          : say(
              "Give them card %u, on paper or from your screen. They vote once with each card.",
              p.number,
            )}
      </Note>
    </CardChangeDialog>
  );
}

export const RevokeDialog = (p: MemberProps) => (
  <CardChangeDialog
    {...p}
    title={say("Does %s now vote in person?", memberOf(p).name)}
    action={say("Revoke the proxy")}
    order={() => ({ text: "" })}>
    <p>
      {say(
        "The card that %s holds stops working, and you get a new one to hand over.",
        memberOf(p).proxy,
      )}
    </p>
  </CardChangeDialog>
);

/** Has the chair end or pass on each proxy of a holder who leaves. `done` follows the last one. */
export function LeavingDialog(p: DialogOf & { holder: Holder; name: string; done: () => void }) {
  const [passed, setPassed] = useState(0);
  const { run, error } = useAction();
  const held = heldBy(p.store.election.meeting, p.holder);
  const isDone = held.length === 0 && passed === 0;
  useEffect(() => {
    if (isDone) p.done();
  }, [isDone]);
  return (
    <>
      <Dialog close={p.close} title={say("%s is leaving", p.name)}>
        <p>
          {say("First decide what becomes of each proxy. If it ends, that member counts as away.")}
        </p>
        <ul class="rows">
          {held.map(({ number, name }) => (
            <li key={number}>
              <b class="grow" dir="auto">
                {name}
              </b>
              <Button
                look="btn small"
                id={`pass-${number}`}
                label={say("Pass on: %s", name)}
                act={() => setPassed(number)}>
                {say("Pass on")}
              </Button>
              <Button
                look="btn small"
                id={`end-${number}`}
                label={say("End the proxy: %s", name)}
                act={() => run(() => give(p.store, markOrder("absent", [number])))}>
                {say("End the proxy")}
              </Button>
            </li>
          ))}
        </ul>
        <Failure error={error} />
      </Dialog>
      {passed > 0 && <ProxyDialog store={p.store} number={passed} close={() => setPassed(0)} />}
    </>
  );
}

export function ProxyLimitDialog(p: DialogOf) {
  const [limit, setLimit] = useState<number | null>(p.store.election.meeting.proxy_limit || null);
  return (
    <Dialog
      {...p}
      title={say("Limit proxies")}
      action={say("Save")}
      submit={() => give(p.store, { order: "proxy-limit", limit: limit ?? 0 })}>
      <Numeric
        at="/limit"
        label={say("How many proxies may one person hold?")}
        hint={say("Leave it empty for any number")}
        max={2000}
        value={limit}
        set={setLimit}
      />
    </Dialog>
  );
}
