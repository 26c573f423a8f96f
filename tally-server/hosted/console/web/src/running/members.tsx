/** Searching for a member of a running election, and managing that member's voting link. */
import { useState } from "preact/hooks";
import { Select, Text } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { Pager } from "../setup/rows.tsx";
import type { Store } from "../store.ts";
import type { Delivery, Member, Members } from "../types.ts";
import { Button, Card, Chip, Failure, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, say } from "../words.ts";
import { MemberDialog, nameOf } from "./member_orders.tsx";
import type { MemberAction } from "./member_orders.tsx";
import { isClosed } from "./paper.tsx";

const SEARCH_AFTER_MS = 250;
const PAGE_SIZE = 50;

export const deliverySigns = (): Record<Delivery, Sign> => ({
  sent: ["", "mail", say("Email sent")],
  "sign-in": ["", "person", say("Can sign in")],
  waiting: ["blue", "clock", say("Waiting")],
  refused: ["no", "warning", say("Not reached")],
  printed: ["", "printer", say("Letter printed")],
  replaced: ["", "mail", say("New link sent")],
  removed: ["no", "stop", say("Removed")],
});

function MemberRow({
  member: m,
  ask,
  hasStyles,
}: {
  member: Member;
  ask: ((task: MemberAction) => void) | null;
  hasStyles: boolean;
}) {
  const action = (kind: MemberAction["kind"], text: string) => (
    <Button
      id={`${kind}-${m.member}`}
      look="word"
      label={`${text}: ${nameOf(m)}`}
      act={() => ask?.({ kind, member: m })}>
      {text}
    </Button>
  );
  const isDetail = (text?: string) => text && text !== nameOf(m);
  const resend = m.identifier ? say("Change the sign-in") : say("Resend");
  const canChange = ask !== null && m.delivery !== "removed";
  const canResend = canChange && !m.is_leaving;
  const leaving: Sign = ["no", "clock", say("Removal is waiting")];
  return (
    <li class="member">
      <div>
        <b>{nameOf(m)}</b>
        <Note>{[...new Set([m.address, m.identifier, m.label])].filter(isDetail).join(" · ")}</Note>
        {m.postal && <Note>{m.postal.replaceAll("|", ", ")}</Note>}
        {m.reason && <Note>{m.reason}</Note>}
      </div>
      <div class="tight">
        <Chip sign={m.is_leaving ? leaving : deliverySigns()[m.delivery]} />
      </div>
      <div class="ticks">
        {canResend &&
          action("resend", m.delivery === "refused" ? say("Correct the address") : resend)}
        {canResend &&
          m.delivery === "refused" &&
          !m.identifier &&
          action("letter", say("Print a letter"))}
        {ask && action("rename", say("Correct the name"))}
        {canResend &&
          (m.postal || !m.address || m.delivery === "refused") &&
          action("readdress", say("Correct the postal address"))}
        {canChange && action("remove", say("Remove"))}
        {ask && hasStyles && action("add", say("Add a member with this ballot"))}
      </div>
    </li>
  );
}

export type Filter = Delivery | "all" | "";

/** Searches again when the votes or the mail change. A new search begins at its first page. */
function useSearch(store: Store, text: string, filter: Filter) {
  const [page, setPage] = useState({ of: "", offset: 0 });
  const { state, ballots } = store.election;
  const terms = [
    text.trim() && `q=${encodeURIComponent(text.trim())}`,
    filter && filter !== "all" && `delivery=${filter}`,
  ];
  const search = terms.filter(Boolean).join("&");
  const offset = page.of === search ? page.offset : 0;
  const load = async () =>
    search || filter
      ? store.get<Members>(
          `/members?offset=${offset}${search && `&${search}`}`,
        )
      : null;
  const { value, error } = useLoaded(
    load,
    [search, filter, offset, store.revision, ballots, JSON.stringify(state?.mail)],
    SEARCH_AFTER_MS,
  );
  return { value, error, offset, setOffset: (to: number) => setPage({ of: search, offset: to }) };
}

function Found({ value }: { value: ReturnType<typeof useSearch>["value"] }) {
  return (
    <p class="note" role="status">
      {value && count("%u member found.", "%u members found.", value.total)}
    </p>
  );
}

/** The member search. It lists nobody until the organiser types a search or chooses a filter. */
export function Members({
  store,
  filter,
  setFilter,
}: {
  store: Store;
  filter: Filter;
  setFilter: (filter: Filter) => void;
}) {
  const [text, setText] = useState("");
  const [task, setTask] = useState<MemberAction | null>(null);
  const { form } = store.election;
  const { value, error, offset, setOffset } = useSearch(store, text, filter);
  const ask = isClosed(store.election) ? null : setTask;
  const states = Object.entries(deliverySigns())
    .filter(([name]) => name !== "sign-in" || store.election.sign_in)
    .map(([name, sign]) => [name as Filter, sign[2]] as const);
  const add = ask && (
    <Button id="add-member" look="btn small" icon="plus" act={() => ask({ kind: "add" })}>
      {say("Add a member")}
    </Button>
  );
  return (
    <Card title={say("Members")} beside={add}>
      <div class="line wrap top-aligned">
        <Text
          at="/search"
          look="grow"
          mode="search"
          label={say("Search by name, address or number")}
          value={text}
          set={setText}
        />
        <Select
          at="/filter"
          label={say("Show")}
          value={filter}
          choices={[["", say("Search results")], ["all", say("All members")], ...states]}
          set={setFilter}
        />
      </div>
      <Found value={value} />
      <Failure error={error} />
      {value && value.total > 0 && (
        <ul class="rows">
          {value.members.map((member) => (
            <MemberRow
              key={member.member}
              member={member}
              ask={ask}
              hasStyles={form !== undefined}
            />
          ))}
        </ul>
      )}
      {value && (
        <Pager
          offset={offset}
          shown={value.members.length}
          total={value.total}
          size={PAGE_SIZE}
          set={setOffset}
        />
      )}
      {task && <MemberDialog store={store} task={task} close={() => setTask(null)} />}
    </Card>
  );
}
