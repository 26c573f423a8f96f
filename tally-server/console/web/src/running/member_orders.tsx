/** The dialogs for commands ("orders" in the API) that concern one member. */
import { useState } from "preact/hooks";
import { Dialog, OrderDialog } from "../dialog.tsx";
import { Text, Tick } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import type { Store } from "../store.ts";
import type { Member } from "../types.ts";
import { Note } from "../ui.tsx";
import { count, momentOf, say } from "../words.ts";
import { LettersDialog } from "./orders.tsx";
import type { Ordering } from "./orders.tsx";

export const nameOf = (member: Member): string =>
  member.name || member.address || `#${member.member}`;

/** Says when a change to a voting link takes effect, and offers to apply it without waiting. */
function Timing({
  store,
  isNow,
  setNow,
}: {
  store: Store;
  isNow: boolean;
  setNow: (isNow: boolean) => void;
}) {
  const { phase, state, zone } = store.election;
  const later = [
    say(
      "Changes are made together, once a day and hourly on the last day, " +
        "so that nobody can tell whose link it was.",
    ),
    state?.next_batch ? say("The next time is %s.", momentOf(state.next_batch, zone)) : "",
  ].join(" ");
  const left = state?.replacements_left;
  return (
    <>
      {phase === "open" && (
        <div class="tight">
          <p>
            {isNow
              ? say("The change is made at once. Others may then guess whose link it was.")
              : later}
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
      <Text at="/address" label={say("Email")} mode="email" value={address} set={setAddress} />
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

/** The dialog that adds a member. With `like`, they get that member's ballot style and weight. */
function AddDialog({ like, ...p }: Ordering & { like?: Member | undefined }) {
  const [name, setName] = useState("");
  const [address, setAddress] = useState("");
  const [isNow, setNow] = useState(false);
  const vacant = p.store.election.state?.vacant ?? 0;
  const order = () => ({
    order: "add",
    now: isNow,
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
      <Timing store={p.store} isNow={isNow} setNow={setNow} />
      <Note>{count("You can add %u more member.", "You can add %u more members.", vacant)}</Note>
    </OrderDialog>
  );
}

export type Wish =
  { kind: "add"; member?: Member } | { kind: "resend" | "remove" | "letter"; member: Member };

/** The dialog that changes a member's voting link. It asks the server whether this member has
 * voted, because a long member list omits that. */
function LinkDialog({
  wish: { kind, member },
  ...p
}: Ordering & { wish: Wish & { member: Member } }) {
  const query = encodeURIComponent(member.address || member.name);
  const { value } = useLoaded(() => p.store.get<{ members: Member[] }>(`/members?q=${query}`), []);
  if (value?.members.some((found) => found.member === member.member && found.has_voted))
    return (
      <Dialog title={say("%s has voted", nameOf(member))} close={p.close}>
        <p>{say("A used link cannot be replaced or blocked, and the vote counts.")}</p>
      </Dialog>
    );
  return kind === "resend" ? (
    <ResendDialog {...p} member={member} />
  ) : (
    <RemoveDialog {...p} member={member} />
  );
}

export function MemberDialog({ wish, ...p }: Ordering & { wish: Wish }) {
  if (wish.kind === "add") return <AddDialog {...p} like={wish.member} />;
  if (wish.kind === "letter") return <LettersDialog {...p} member={wish.member.member} />;
  return <LinkDialog {...p} wish={wish} />;
}
