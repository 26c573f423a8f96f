/** Attendance at a meeting: which members are present, their proxies, and lost voting cards. */
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { Icon } from "../icons.tsx";
import { problemOf } from "../refusal.ts";
import type { Problem } from "../types.ts";
import { matchesName } from "../search.ts";
import { Button, Failure, Note } from "../ui.tsx";
import { say } from "../words.ts";
import { CardDialog, NewMemberDialog, ProxyDialog } from "./member_dialogs.tsx";
import { give } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import type { Meeting, Member, Order } from "./types.ts";

const SHOWN_MAX = 200;

export function attendanceOf({ members }: Meeting) {
  const voters = members.filter((m) => !m.is_absent);
  const proxies = voters.filter((m) => m.proxy).length;
  return { present: voters.length - proxies, proxies, voters: voters.length };
}

/** A search box, and a row for each matching member. `number` is the member's card number. */
export function MemberList(p: {
  meeting: Meeting;
  row: (m: Member, number: number) => ComponentChildren;
}) {
  const [query, setQuery] = useState("");
  const found = p.meeting.members
    .map((m, i) => [m, i + 1] as const)
    .filter(([m, n]) => query.trim() === String(n) || matchesName(m.name, query));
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

function PresenceButtons(p: { member: Member; number: number; set: (to: Presence) => void }) {
  const choices = [
    ["here", say("Here")],
    ["proxy", say("Proxy")],
    ["away", say("Away")],
  ] as const;
  return (
    <div class="pick presence" role="group" aria-label={p.member.name}>
      {choices.map(([to, label]) => (
        <button
          type="button"
          key={to}
          id={`${to}-${p.number}`}
          aria-pressed={to === presenceOf(p.member)}
          onClick={() => p.set(to)}>
          <Icon shape="tick" />
          {label}
        </button>
      ))}
    </div>
  );
}

function ListActions(p: { meeting: Meeting; order: (order: Order) => void; add: () => void }) {
  const members = p.meeting.members.map((_, i) => i + 1);
  const markAll = (order: string, label: string) =>
    !p.meeting.vote && (
      <Button look="word" act={() => p.order({ order, members })}>
        {label}
      </Button>
    );
  return (
    <div class="ticks">
      {markAll("present", say("Mark all as here"))}
      {markAll("absent", say("Mark all as away"))}
      <Button look="word" icon="plus" act={p.add}>
        {say("New member")}
      </Button>
      <Note>
        {say(
          "Members who take part from home count as here. Those who arrive can vote at " +
            "once. If somebody leaves, their card is blocked from the next vote on.",
        )}
      </Note>
    </div>
  );
}

/** The attendance dialog. With `isForCards`, it offers only each member's voting card. */
export function AttendanceDialog(p: DialogOf & { isForCards?: boolean }) {
  const { store } = p;
  const { meeting } = store.election;
  const [inner, setInner] = useState<{ make: typeof CardDialog; number: number } | null>(null);
  const [error, setError] = useState<Problem | null>(null);
  const { present, proxies, voters } = attendanceOf(meeting);
  useEffect(() => store.tell(""), []);
  const order = (what: Order): void => {
    setError(null);
    give(store, what).catch((failure: unknown) => setError(problemOf(failure)));
  };
  const set = (m: Member, number: number, to: Presence): void => {
    if (to === "proxy") setInner({ make: ProxyDialog, number });
    else if (to === "here" && m.proxy) order({ order: "proxy", member: number, text: "" });
    else order({ order: to === "here" ? "present" : "absent", members: [number] });
  };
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
        <PresenceButtons member={m} number={number} set={(to) => set(m, number, to)} />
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
          <ListActions
            meeting={meeting}
            order={order}
            add={() => setInner({ make: NewMemberDialog, number: 0 })}
          />
        )}
      </Dialog>
      {inner && <inner.make store={store} number={inner.number} close={() => setInner(null)} />}
    </>
  );
}
