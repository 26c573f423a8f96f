/** Who is here, who holds whose card, and what to do about a lost one. */
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { mistake, problemOf } from "../refusal.ts";
import type { Problem } from "../types.ts";
import { Button, Failure, Inset, Note } from "../ui.tsx";
import { say } from "../words.ts";
import { give, tidy } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import { Qr } from "./qr.tsx";
import type { Meeting, Member, Order } from "./types.ts";

const SHOWN_MAX = 200;

export function attendanceOf({ members }: Meeting) {
  const voters = members.filter((m) => !m.is_absent);
  const proxies = voters.filter((m) => m.proxy).length;
  return { present: voters.length - proxies, proxies, voters: voters.length };
}

const fold = (text: string): string => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** A search box, and a row for each member that fits. `number` is that of the card. */
export function MemberList(p: {
  meeting: Meeting;
  row: (m: Member, number: number) => ComponentChildren;
}) {
  const [query, setQuery] = useState("");
  const words = fold(query).split(" ").filter(Boolean);
  const found = p.meeting.members
    .map((m, i) => [m, i + 1] as const)
    .filter(([m, n]) => query.trim() === String(n) || words.every((w) => fold(m.name).includes(w)));
  return (
    <>
      <Text
        at="/search"
        look="bare"
        mode="search"
        label={say("Name or card number")}
        placeholder={say("Name or card number")}
        value={query}
        set={setQuery}
        onKeyDown={(event) => event.key === "Enter" && event.preventDefault()}
      />
      <ul class="rows bare roll">
        {found.slice(0, SHOWN_MAX).map(([m, n]) => (
          <li key={n}>{p.row(m, n)}</li>
        ))}
      </ul>
      {found.length === 0 && <Note>{say("No member has this name.")}</Note>}
      {found.length > SHOWN_MAX && (
        <Note>
          {say("%u more are not shown. Type a name to find them.", found.length - SHOWN_MAX)}
        </Note>
      )}
    </>
  );
}

interface AboutMember extends DialogOf {
  readonly number: number;
}

const memberOf = (p: AboutMember) => p.store.election.meeting.members[p.number - 1] as Member;

function ProxyDialog(p: AboutMember) {
  const [name, setName] = useState(memberOf(p).proxy);
  const others = p.store.election.meeting.members.filter(
    (m, i) => i + 1 !== p.number && !m.is_absent && !m.proxy && m.name !== name,
  );
  const matches = name.trim() ? others.filter((m) => fold(m.name).includes(fold(name.trim()))) : [];
  const submit = async (): Promise<void> => {
    if (tidy(name) === "") throw mistake("/text", say("Type the name."));
    await give(p.store, { order: "proxy", member: p.number, text: tidy(name) });
  };
  return (
    <Dialog
      {...p}
      title={say("Who votes for %s?", memberOf(p).name)}
      submit={submit}
      action={say("Record the proxy")}>
      <Text at="/text" label={say("Name")} value={name} set={setName} />
      <div class="line wrap">
        {matches.slice(0, 4).map((m, i) => (
          <Button key={i} look="btn small" act={() => setName(m.name)}>
            {m.name}
          </Button>
        ))}
      </div>
      <Note>
        {say(
          "Give them card %u, on paper or from your screen. They vote once with each card.",
          p.number,
        )}
      </Note>
    </Dialog>
  );
}

function ShownCard(p: AboutMember) {
  const { value: card, error } = useLoaded(
    () => p.store.get<{ code: string; link: string; qr: string[] }>(`/cards/${p.number}`),
    [],
  );
  if (card === undefined) return <Failure error={error} />;
  return (
    <div class="tight shown-card">
      <Qr rows={card.qr} label={say("QR code of the voting card")} />
      <b>{card.code}</b>
      <Note>{say("Let only this member, or their proxy, scan it.")}</Note>
    </div>
  );
}

function CardDialog(p: AboutMember) {
  const [step, setStep] = useState<"menu" | "shown" | "lost">("menu");
  const [receipt, setReceipt] = useState("");
  const [error, setError] = useState<Problem | null>(null);
  const m = memberOf(p);
  const order = async (name: string): Promise<void> => {
    await give(p.store, { order: name, member: p.number });
    setReceipt(p.store.notice);
    p.store.tell("");
  };
  const mail = {
    none: "",
    waiting: say("The link is being emailed."),
    sent: say("The link has been emailed."),
    refused: say("The mail server refused this member's address."),
  }[m.mail];
  if (step === "lost")
    return (
      <Dialog
        key={step}
        title={say("Replace the card of %s?", m.name)}
        isDangerous
        action={say("Replace the card")}
        close={() => setStep("menu")}
        submit={() => order("lost")}>
        <p>
          {say("The old card and its link stop working at once. The member gets a reserve card.")}
        </p>
      </Dialog>
    );
  return (
    <Dialog
      key={step === "shown" ? "menu" : step}
      close={p.close}
      title={say("Card %u: %s", p.number, m.name)}>
      <div role="status" class="tight">
        {receipt && <Inset icon="tick">{receipt}</Inset>}
        {mail && <p>{mail}</p>}
      </div>
      {step === "shown" ? (
        <ShownCard {...p} />
      ) : (
        <div class="tight">
          <Button id="show-card" act={() => setStep("shown")}>
            {say("Show the card on this screen")}
          </Button>
          {m.mail !== "none" && (
            <Button
              id="mail-card"
              isDimmed={m.mail === "waiting"}
              act={() => order("mail").catch((failure: unknown) => setError(problemOf(failure)))}>
              {say("Email the link again")}
            </Button>
          )}
          <Button id="lost-card" act={() => setStep("lost")}>
            {say("The card is lost: replace it")}
          </Button>
        </div>
      )}
      <Failure error={error} />
    </Dialog>
  );
}

function NewMemberDialog(p: DialogOf) {
  const [name, setName] = useState("");
  const [shares, setShares] = useState("");
  return (
    <Dialog
      {...p}
      title={say("New member")}
      action={say("Add this member")}
      submit={() => give(p.store, { order: "member", text: tidy(name), shares: tidy(shares) })}>
      <Note>
        {say("Only for somebody who is not on the list. Mark a late arrival as here instead.")}
      </Note>
      <Text at="/text" label={say("Name")} value={name} set={setName} />
      {p.store.election.meeting.has_shares && (
        <Text at="/shares" label={say("Shares")} value={shares} set={setShares} />
      )}
    </Dialog>
  );
}

function remarkOn(m: Member, number: number, { members }: Meeting): string {
  const held = members.filter((other) => other.proxy === m.name).map((other) => other.name);
  return [
    say("Card %u", number),
    m.proxy && say("proxy held by %s", m.proxy),
    held.length > 0 && say("also votes for %s", held.join(", ")),
    m.mail === "refused" && say("email refused"),
  ]
    .filter(Boolean)
    .join(" · ");
}

type Presence = "here" | "proxy" | "away";

const presenceOf = (m: Member): Presence => (m.is_absent ? "away" : m.proxy ? "proxy" : "here");

/** With `isForCards`, it leaves out attendance, and offers only each member's card. */
export function AttendanceDialog(p: DialogOf & { isForCards?: boolean }) {
  const { store } = p;
  const { meeting } = store.election;
  const [inner, setInner] = useState<{ make: typeof CardDialog; number: number } | null>(null);
  const [error, setError] = useState<Problem | null>(null);
  const { present, proxies, voters } = attendanceOf(meeting);
  useEffect(() => store.tell(""), []);
  const everybody = meeting.members.map((_, i) => i + 1);
  const order = (what: Order): void => {
    setError(null);
    give(store, what).catch((failure: unknown) => setError(problemOf(failure)));
  };
  const set = (m: Member, number: number, to: Presence): void => {
    if (to === "proxy") setInner({ make: ProxyDialog, number });
    else if (to === "here" && m.proxy) order({ order: "proxy", member: number, text: "" });
    else order({ order: to === "here" ? "present" : "absent", members: [number] });
  };
  const choices = [
    ["here", say("Here")],
    ["proxy", say("Proxy")],
    ["away", say("Away")],
  ] as const;
  const row = (m: Member, number: number) => (
    <>
      <p class="grow">
        <b class="block">{m.name}</b> <span class="note">{remarkOn(m, number, meeting)}</span>
      </p>
      <Button
        look={p.isForCards ? "btn small" : "word"}
        id={`card-${number}`}
        label={say("Card %u: %s", number, m.name)}
        act={() => setInner({ make: CardDialog, number })}>
        {say("Card")}
      </Button>
      {!p.isForCards && (
        <div class="pick presence" role="group" aria-label={m.name}>
          {choices.map(([to, label]) => (
            <button
              type="button"
              key={to}
              id={`${to}-${number}`}
              aria-pressed={to === presenceOf(m)}
              onClick={() => set(m, number, to)}>
              <Icon shape="tick" />
              {label}
            </button>
          ))}
        </div>
      )}
    </>
  );
  return (
    <>
      <Dialog
        close={p.close}
        look="drawer"
        title={p.isForCards ? say("Whose card is it?") : say("Attendance and proxies")}>
        <p role="status">
          {say("%u present + %u by proxy = %u can vote", present, proxies, voters)}
        </p>
        <Failure error={error} />
        <MemberList meeting={meeting} row={row} />
        <p role="status" class="strong">
          {store.notice}
        </p>
        {!p.isForCards && (
          <div class="ticks">
            {!meeting.vote && (
              <>
                <Button look="word" act={() => order({ order: "present", members: everybody })}>
                  {say("Mark all as here")}
                </Button>
                <Button look="word" act={() => order({ order: "absent", members: everybody })}>
                  {say("Mark all as away")}
                </Button>
              </>
            )}
            <Button
              look="word"
              icon="plus"
              act={() => setInner({ make: NewMemberDialog, number: 0 })}>
              {say("New member")}
            </Button>
            <Note>
              {say(
                "Members who take part from home count as here. Those who arrive can vote at " +
                  "once. If somebody leaves, their card is blocked from the next vote on.",
              )}
            </Note>
          </div>
        )}
      </Dialog>
      {inner && <inner.make store={store} number={inner.number} close={() => setInner(null)} />}
    </>
  );
}
