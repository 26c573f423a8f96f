/** The dialogs for commands ("orders" in the API) that concern one member. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Text, Tick } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { PostalField } from "../setup/understood.tsx";
import type { Store } from "../store.ts";
import type { Election, Member } from "../types.ts";
import { Note } from "../ui.tsx";
import { count, momentOf, say } from "../words.ts";
import { LettersDialog } from "./orders.tsx";
import type { OrderProps } from "./orders.tsx";

export const nameOf = (member: Member): string =>
  member.name || member.address || member.identifier || `#${member.member}`;

/** Returns whether the change to a voting link is urgent, and the field that asks this and says
 * when it takes effect. `showsLeft` adds how many more changes are allowed. */
function useTiming(store: Store, showsLeft = true) {
  const [isNow, setNow] = useState(false);
  const { phase, state, zone } = store.election;
  const left = showsLeft ? (state?.replacements_left ?? null) : null;
  const later = [
    say(
      "Changes are made together every five minutes, and at once in the last hour, so that " +
        "members need not wait long.",
    ),
    state?.next_batch ? say("The next time is %s.", momentOf(state.next_batch, zone)) : "",
  ].join(" ");
  const timing = (
    <>
      {phase === "open" && (
        <div class="tight">
          <p>{isNow ? say("The change is made at once.") : later}</p>
          <Tick at="/now" label={say("It is urgent: do not wait")} isOn={isNow} set={setNow} />
        </div>
      )}
      <Note>
        {say("Everybody can see how many links were changed.")}{" "}
        {phase === "open" &&
          say(
            "Somebody who knows when you asked can usually see whether this member then votes.",
          )}{" "}
        {left !== null && count("%u more can be changed.", "%u more can be changed.", left)}
      </Note>
    </>
  );
  return { isNow, timing };
}

/** Shown only in an election with sign-in. */
const Identifier = (p: { store: Store; value: string; set: (text: string) => void }) =>
  p.store.election.sign_in ? (
    <Text
      at="/identifier"
      label={say("Identifier at %s", p.store.election.sign_in.label)}
      hint={say("(without one, the member gets a link or a letter)")}
      mode="search"
      value={p.value}
      set={p.set}
    />
  ) : null;

function ResendDialog({ member, ...p }: OrderProps & { member: Member }) {
  const [address, setAddress] = useState(member.address);
  const { isNow, timing } = useTiming(p.store);
  const changed = address.trim() === member.address ? {} : { address: address.trim() };
  const [identifier, setIdentifier] = useState(member.identifier ?? "");
  const order = (): object => {
    if (changed.address === "")
      throw mistake("/address", say("Type an email address. So far it is %s.", member.address));
    const signIn = p.store.election.sign_in && { identifier };
    return { order: "resend", member: member.member, now: isNow, ...changed, ...signIn };
  };
  return (
    <OrderDialog
      {...p}
      title={
        member.identifier
          ? say("Change how %s signs in?", nameOf(member))
          : say("Send %s a new link?", nameOf(member))
      }
      action={identifier.trim() ? say("Change the sign-in") : say("Send new link")}
      order={order}>
      <Identifier store={p.store} value={identifier} set={setIdentifier} />
      <Text at="/address" label={say("Email")} mode="email" value={address} set={setAddress} />
      <p>
        {member.identifier
          ? say(
              "Anybody who has signed in as this member must sign in again. " +
                "If they have voted by then, that vote counts.",
            )
          : say(
              "The old link stops working. " +
                "If it has been used by then, that vote counts, and no new link is sent.",
            )}
      </p>
      {timing}
    </OrderDialog>
  );
}

/** A code that came back may have been read, so the letter gets a new one. */
function NewLetterDialog({ member, ...p }: OrderProps & { member: Member }) {
  const [postal, setPostal] = useState(member.postal?.replaceAll("|", "\n") ?? "");
  const { isNow, timing } = useTiming(p.store);
  return (
    <OrderDialog
      {...p}
      title={say("Send %s a letter instead?", nameOf(member))}
      action={say("Prepare the letter")}
      order={() => ({ order: "resend-by-letter", member: member.member, postal, now: isNow })}>
      <PostalField value={postal} set={setPostal} />
      <p>
        {say(
          "The letter gets a new code, and the link that came back stops working. " +
            "You can print the letter once that change is made.",
        )}
      </p>
      {timing}
    </OrderDialog>
  );
}

function RenameDialog({ member, ...p }: OrderProps & { member: Member }) {
  const [name, setName] = useState(member.name);
  const order = () => ({ order: "rename", member: member.member, name: name.trim() });
  return (
    <OrderDialog {...p} title={say("Correct the name")} action={say("Save")} order={order}>
      <Text at="/name" label={say("Name")} value={name} set={setName} />
      <p>{say("Later emails and letters use this name. The voting link stays the same.")}</p>
    </OrderDialog>
  );
}

/** Whether removed members stay in the base of the quorum. Plans stored by 0.5.0 do not say. */
export const countsRemoved = ({ plan, draft }: Election): boolean =>
  plan?.counts_removed ?? !(plan?.format === 5 && (draft.format === 5 || draft.paper));

function PostalDialog({ member, ...p }: OrderProps & { member: Member }) {
  const [postal, setPostal] = useState(member.postal?.replaceAll("|", "\n") ?? "");
  const order = () => ({ order: "readdress", member: member.member, postal });
  return (
    <OrderDialog {...p} title={nameOf(member)} action={say("Save")} order={order}>
      <PostalField value={postal} set={setPostal} />
      {member.delivery === "printed" && (
        <p>{say("If the letter went astray, also choose Resend to replace its code.")}</p>
      )}
    </OrderDialog>
  );
}

function RemoveDialog({ member, ...p }: OrderProps & { member: Member }) {
  const { isNow, timing } = useTiming(p.store);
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
        {countsRemoved(p.store.election)
          ? say("Turnout and quorum are still counted out of %u.", p.store.election.members ?? 0)
          : say("Otherwise they no longer count towards the turnout or the quorum.")}
      </p>
      {timing}
    </OrderDialog>
  );
}

/** The dialog that adds a member. With `like`, they get that member's ballot style and weight. */
function AddDialog({ like, ...p }: OrderProps & { like?: Member | undefined }) {
  const [name, setName] = useState("");
  const [address, setAddress] = useState("");
  const { isNow, timing } = useTiming(p.store, false);
  const [identifier, setIdentifier] = useState("");
  const [postal, setPostal] = useState("");
  const [label, setLabel] = useState("");
  const [isShared, setShared] = useState(false);
  const vacant = p.store.election.state?.vacant ?? 0;
  const order = () => ({
    order: "add",
    now: isNow,
    name: name.trim(),
    ...(address.trim() ? { address: address.trim() } : { postal }),
    ...(identifier && { identifier }),
    ...(label.trim() && { label: label.trim() }),
    ...(isShared && { shares_address: true }),
    ...(like && { like: like.member }),
  });
  return (
    <OrderDialog {...p} title={say("Add a member")} action={say("Add the member")} order={order}>
      <Text at="/name" label={say("Name")} value={name} set={setName} />
      <Text at="/label" label={say("Member number (optional)")} value={label} set={setLabel} />
      <Identifier store={p.store} value={identifier} set={setIdentifier} />
      <Text
        at="/address"
        hint={identifier ? say("(optional)") : say("(without one, you print a letter)")}
        label={say("Email")}
        mode="email"
        value={address}
        set={setAddress}
      />
      {address.trim() && name.trim() && (
        <Tick
          at="/shares_address"
          label={say("Another member has this address too, and may read this member's link")}
          isOn={isShared}
          set={setShared}
        />
      )}
      {!address.trim() && !identifier && <PostalField value={postal} set={setPostal} />}
      {like && <p>{say("They get the same ballot as %s.", nameOf(like))}</p>}
      {timing}
      <Note>
        {count("You can add %u more member.", "You can add %u more members.", vacant)}
      </Note>
    </OrderDialog>
  );
}

export type MemberAction =
  | { kind: "add"; member?: Member }
  | { kind: "resend" | "rename" | "readdress" | "remove" | "letter"; member: Member };

export function MemberDialog({ task, ...p }: OrderProps & { task: MemberAction }) {
  if (task.kind === "add") return <AddDialog {...p} like={task.member} />;
  if (task.kind === "rename") return <RenameDialog {...p} member={task.member} />;
  if (task.kind === "readdress") return <PostalDialog {...p} member={task.member} />;
  if (task.kind === "letter" && task.member.has_bounced)
    return <NewLetterDialog {...p} member={task.member} />;
  if (task.kind === "letter") return <LettersDialog {...p} member={task.member.member} />;
  const Confirm = task.kind === "resend" ? ResendDialog : RemoveDialog;
  return <Confirm {...p} member={task.member} />;
}
