/** Attendance at a meeting: which members are present, their proxies, and lost voting cards. */
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { ChangeDialog, Dialog } from "../dialog.tsx";
import { Text } from "../fields.tsx";
import { Icon } from "../icons.tsx";
import { problemOf } from "../refusal.ts";
import type { Problem } from "../types.ts";
import { matchesName } from "../search.ts";
import { Button, Failure, Inset, Note } from "../ui.tsx";
import { count, say } from "../words.ts";
import { CardDialog, NewMemberDialog } from "./member_dialogs.tsx";
import { give, markOrder, sharesOf, TIMEOUT } from "./orders.ts";
import type { DialogOf, ShowDialog } from "./orders.ts";
import { heldBy, LeavingDialog, ProxyDialog, ProxyLimitDialog, RevokeDialog } from "./proxies.tsx";
import type { Meeting, Member, Order, Question } from "./types.ts";

const SHOWN_MAX = 200;

export function attendanceOf({ members }: Meeting) {
  const voters = members.filter((m) => !m.is_absent);
  const proxies = voters.filter((m) => m.proxy).length;
  return { present: voters.length - proxies, proxies, voters: voters.length };
}

export const presentShares = (meeting: Meeting): string =>
  sharesOf(
    meeting,
    meeting.members.filter((m) => !m.is_absent),
  );

export function attendanceText(meeting: Meeting): string {
  const { present, proxies, voters } = attendanceOf(meeting);
  const heads = say("%u present + %u by proxy = %u can vote", present, proxies, voters);
  const shares = say("%s of %s shares", presentShares(meeting), sharesOf(meeting, meeting.members));
  return meeting.has_shares ? `${heads} · ${shares}` : heads;
}

export const QuorumWarning = ({ question: q }: { question: Question }) =>
  q.quorum_warning === undefined ? null : (
    <Inset icon="warning" isWarning>
      {q.quorum_warning}
    </Inset>
  );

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

function remarkOn(m: Member, number: number, meeting: Meeting): string {
  const held = meeting.members
    .filter((other) => other.holder === number)
    .map((other) => other.name);
  return [
    say("Card %u", number),
    meeting.has_shares && say("shares: %s", sharesOf(meeting, [m])),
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

/** Confirms marks that end proxies or overwrite the attendance. */
function MarkDialog(p: DialogOf & { title: string; order: Order; proxies: number }) {
  return (
    <ChangeDialog
      {...p}
      isDangerous
      action={say("Record this")}
      send={(revision) => p.store.order({ ...p.order, ...TIMEOUT }, revision)}>
      <p>{say("The list now says: %s", attendanceText(p.store.election.meeting))}</p>
      {p.proxies > 0 && (
        <Inset icon="warning" isWarning>
          {count(
            "%u proxy ends, and its card stops working. This cannot be undone.",
            "%u proxies end, and their cards stop working. This cannot be undone.",
            p.proxies,
          )}
        </Inset>
      )}
    </ChangeDialog>
  );
}

function ListActions(p: { meeting: Meeting; order: (order: Order) => void; show: ShowDialog }) {
  const members = p.meeting.members.map((_, i) => i + 1);
  const guests = new Set(p.meeting.members.filter((m) => m.proxy && !m.holder).map((m) => m.proxy));
  const { present, proxies } = attendanceOf(p.meeting);
  const markAll = (to: "present" | "absent", title: string) => {
    const order = markOrder(to, members);
    const ended = to === "absent" ? proxies : 0;
    const ask = () => p.show((d) => <MarkDialog {...d} {...{ title, order }} proxies={ended} />);
    const isBlank = !p.meeting.has_attendance && present === members.length;
    return (
      !p.meeting.vote && (
        <Button look="word" id={`all-${to}`} act={isBlank ? () => p.order(order) : ask}>
          {title}
        </Button>
      )
    );
  };
  return (
    <div class="ticks">
      {markAll("present", say("Mark all as here"))}
      {markAll("absent", say("Mark all as away"))}
      <Button look="word" icon="plus" act={() => p.show((d) => <NewMemberDialog {...d} />)}>
        {say("New member")}
      </Button>
      <Button look="word" id="proxy-limit" act={() => p.show((d) => <ProxyLimitDialog {...d} />)}>
        {p.meeting.proxy_limit
          ? say("Proxy limit: %u", p.meeting.proxy_limit)
          : say("Limit proxies")}
      </Button>
      {[...guests].map((name) => (
        <Button
          key={name}
          look="word"
          act={() =>
            p.show((d) => <LeavingDialog {...d} holder={name} name={name} done={d.close} />)
          }>
          {say("Guest %s leaves", name)}
        </Button>
      ))}
      <Note>
        {say(
          "Members who take part from home count as here. Those who arrive can vote at " +
            "once. Those who leave during a vote count in it only if they have voted.",
        )}
      </Note>
    </div>
  );
}

/** The label of the button that states the attendance, until the chair has done so. */
function statementOf(meeting: Meeting): string | undefined {
  const { voters } = attendanceOf(meeting);
  if (meeting.has_attendance) return undefined;
  return voters === meeting.members.length
    ? say("All %u are here", voters)
    : say("Confirm the attendance: %u of %u", voters, meeting.members.length);
}

/** The attendance dialog. With `isForCards`, it offers only each member's voting card. */
export function AttendanceDialog(p: DialogOf & { isForCards?: boolean }) {
  const { store } = p;
  const { meeting } = store.election;
  const [inner, setInner] = useState<{ make: Parameters<ShowDialog>[0] } | null>(null);
  const show: ShowDialog = (make) => setInner({ make });
  const [error, setError] = useState<Problem | null>(null);
  useEffect(() => store.tell(""), []);
  const order = (what: Order): void => {
    setError(null);
    give(store, what).catch((failure: unknown) => setError(problemOf(failure)));
  };
  const set = (m: Member, number: number, to: Presence): void => {
    const mark = markOrder(to === "here" ? "present" : "absent", [number]);
    const title = say("Mark %s as away?", m.name);
    const change = (): void => {
      setInner(null);
      if (to === "proxy") show((d) => <ProxyDialog {...d} number={number} />);
      else if (to === "here" && m.proxy) show((d) => <RevokeDialog {...d} number={number} />);
      else if (m.proxy) show((d) => <MarkDialog {...d} title={title} order={mark} proxies={1} />);
      else order(mark);
    };
    if (to === "here" || heldBy(meeting, number).length === 0) change();
    else show((d) => <LeavingDialog {...d} holder={number} name={m.name} done={change} />);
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
        act={() => show((d) => <CardDialog {...d} number={number} />)}>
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
        action={p.isForCards ? undefined : statementOf(meeting)}
        submit={() => give(store, { order: "absent", members: [] })}
        title={p.isForCards ? say("Whose card is it?") : say("Attendance and proxies")}>
        <p role="status">{attendanceText(meeting)}</p>
        <Failure error={error} />
        <MemberList meeting={meeting} row={row} />
        <p role="status" class="strong">
          {store.notice}
        </p>
        {!p.isForCards && <ListActions meeting={meeting} order={order} show={show} />}
      </Dialog>
      {inner?.make({ store, close: () => setInner(null) })}
    </>
  );
}
