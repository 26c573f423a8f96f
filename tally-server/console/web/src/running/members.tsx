/** Finding a member of a running election, and acting on their link. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Select, Text, Tick } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { Pager } from "../setup/rows.tsx";
import type { Store } from "../store.ts";
import type { Delivery, Member } from "../types.ts";
import { Button, Card, Chip, Failure, Note } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, momentOf, say } from "../words.ts";
import { LettersDialog } from "./orders.tsx";
import type { Ordering } from "./orders.tsx";

const SEARCH_AFTER_MS = 250;
const PAGE_SIZE = 50;

export const deliverySigns = (): Record<Delivery, Sign> => ({
  sent: ["", "mail", say("Email sent")],
  waiting: ["blue", "clock", say("Waiting")],
  refused: ["no", "warning", say("Email refused")],
  printed: ["", "printer", say("Letter printed")],
  replaced: ["", "mail", say("New link sent")],
  removed: ["no", "stop", say("Removed")],
});

const nameOf = (member: Member): string => member.name || member.address || `#${member.member}`;

/** When a change to a link takes effect, and the choice not to wait. */
function Timing({
  store,
  isNow,
  setNow,
}: {
  store: Store;
  isNow: boolean;
  setNow: (isNow: boolean) => void;
}) {
  const { state, zone } = store.election;
  const left = state?.replacements_left;
  return (
    <>
      {state?.next_batch && (
        <div class="tight">
          <p>
            {isNow
              ? say("The change is made at once. Others may then guess whose link it was.")
              : say(
                  "The change is made on %s, together with all others, so that nobody can " +
                    "tell whose link it was.",
                  momentOf(state.next_batch, zone),
                )}
          </p>
          <Tick at="/now" label={say("It is urgent: do not wait")} isOn={isNow} set={setNow} />
        </div>
      )}
      <Note>
        {say("Everybody can see how many links were changed.")}{" "}
        {left !== undefined && count("%u more can be changed.", "%u more can be changed.", left)}
      </Note>
    </>
  );
}

function ResendDialog({ member, ...p }: Ordering & { member: Member }) {
  const [address, setAddress] = useState(member.address);
  const [isNow, setNow] = useState(false);
  const changed = address.trim() === member.address ? {} : { address: address.trim() };
  const order = () => ({ order: "resend", member: member.member, now: isNow, ...changed });
  return (
    <OrderDialog
      {...p}
      title={say("Send %s a new link?", nameOf(member))}
      action={say("Send new link")}
      order={order}>
      <Text
        at="/address"
        label={say("Email")}
        mode="email"
        value={address}
        set={setAddress}
      />
      <p>
        {say(
          "The old link stops working. " +
            "If it has been used by then, that vote counts, and no new link is sent.",
        )}
      </p>
      <Timing store={p.store} isNow={isNow} setNow={setNow} />
    </OrderDialog>
  );
}

function RemoveDialog({ member, ...p }: Ordering & { member: Member }) {
  const [isNow, setNow] = useState(false);
  const order = () => ({ order: "remove", member: member.member, now: isNow });
  return (
    <OrderDialog
      {...p}
      title={say("Remove %s?", nameOf(member))}
      action={say("Remove the member")}
      isDangerous
      order={order}>
      <p>
        {say("Their link stops working. A vote cast before then still counts.")}{" "}
        {say("Turnout and quorum are still counted out of %u.", p.store.election.members ?? 0)}
      </p>
      <Timing store={p.store} isNow={isNow} setNow={setNow} />
    </OrderDialog>
  );
}

/** With `like`, the new member gets that member's ballot and weight. */
function AddDialog({ like, ...p }: Ordering & { like?: Member | undefined }) {
  const [name, setName] = useState("");
  const [address, setAddress] = useState("");
  const vacant = p.store.election.state?.vacant ?? 0;
  const order = () => ({
    order: "add",
    name: name.trim(),
    ...(address.trim() && { address: address.trim() }),
    ...(like && { like: like.member }),
  });
  return (
    <OrderDialog {...p} title={say("Add a member")} action={say("Add the member")} order={order}>
      <Text at="/name" label={say("Name")} value={name} set={setName} />
      <Text
        at="/address"
        hint={say("(without one, you print a letter)")}
        label={say("Email")}
        mode="email"
        value={address}
        set={setAddress}
      />
      {like && <p>{say("They get the same ballot as %s.", nameOf(like))}</p>}
      <Note>{count("You can add %u more member.", "You can add %u more members.", vacant)}</Note>
    </OrderDialog>
  );
}

type Wish =
  { kind: "add"; member?: Member } | { kind: "resend" | "remove" | "letter"; member: Member };

function MemberRow({
  member: m,
  ask,
  hasStyles,
}: {
  member: Member;
  ask: ((wish: Wish) => void) | null;
  hasStyles: boolean;
}) {
  const action = (kind: Wish["kind"], text: string) => (
    <Button
      id={`${kind}-${m.member}`}
      look="word"
      label={`${text}: ${nameOf(m)}`}
      act={() => ask?.({ kind, member: m })}>
      {text}
    </Button>
  );
  const canChange = ask !== null && !m.has_voted && m.delivery !== "removed";
  return (
    <li class="member">
      <div>
        <b>{nameOf(m)}</b>
        <Note>{[m.name && m.address, m.label].filter(Boolean).join(" · ")}</Note>
        {m.reason && <Note>{m.reason}</Note>}
      </div>
      <div class="tight">
        <Chip sign={deliverySigns()[m.delivery]} />
        {m.has_voted !== undefined && (
          <Chip
            sign={
              m.has_voted ? ["yes", "tick", say("Has voted")] : ["", "circle", say("Not voted yet")]
            }
          />
        )}
      </div>
      <div class="ticks">
        {canChange &&
          action("resend", m.delivery === "refused" ? say("Correct the address") : say("Resend"))}
        {canChange && m.delivery === "refused" && action("letter", say("Print a letter"))}
        {canChange && action("remove", say("Remove"))}
        {ask && hasStyles && action("add", say("Add a member with this ballot"))}
        {ask && m.has_voted && <Note>{say("A used link cannot be replaced.")}</Note>}
      </div>
    </li>
  );
}

export type Filter = Delivery | "all" | "";

/** Lists nobody until the organiser searches or chooses a state of delivery. */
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
  const [page, setPage] = useState({ of: "", offset: 0 });
  const [wish, setWish] = useState<Wish | null>(null);
  const { phase, state, ballots, form } = store.election;
  const terms = [
    text.trim() && `q=${encodeURIComponent(text.trim())}`,
    filter && filter !== "all" && `delivery=${filter}`,
  ];
  const search = terms.filter(Boolean).join("&");
  const offset = page.of === search ? page.offset : 0;
  const load = async () =>
    search || filter
      ? store.get<{ total: number; members: Member[] }>(
          `/members?offset=${offset}${search && `&${search}`}`,
        )
      : null;
  const { value, error } = useLoaded(
    load,
    [search, filter, offset, store.revision, ballots, JSON.stringify(state?.mail)],
    SEARCH_AFTER_MS,
  );
  const ask = phase === "closed" || phase === "counting" ? null : setWish;
  const p = { store, close: () => setWish(null) };
  const states = Object.entries(deliverySigns()).map(
    ([name, sign]) => [name as Filter, sign[2]] as const,
  );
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
      <p class="note" role="status">
        {value
          ? count("%u member found.", "%u members found.", value.total)
          : say("To see whether somebody has voted, type at least three letters of their name.")}
      </p>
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
          set={(to) => setPage({ of: search, offset: to })}
        />
      )}
      {wish?.kind === "add" && <AddDialog {...p} like={wish.member} />}
      {wish?.kind === "resend" && <ResendDialog {...p} member={wish.member} />}
      {wish?.kind === "letter" && <LettersDialog {...p} member={wish.member.member} />}
      {wish?.kind === "remove" && <RemoveDialog {...p} member={wish.member} />}
    </Card>
  );
}
