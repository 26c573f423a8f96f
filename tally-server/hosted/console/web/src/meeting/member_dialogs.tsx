/** The chair's dialogs that manage a voting card and add a member. */
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Text, Tick } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { problemOf, Refusal } from "../refusal.ts";
import type { MeetingCard, Problem } from "../types.ts";
import { Button, Failure, Inset, Note } from "../ui.tsx";
import { say } from "../words.ts";
import { give, tidy } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import { Qr } from "./qr.tsx";
import type { Member } from "./types.ts";

export interface MemberProps extends DialogOf {
  readonly number: number;
}

export const memberOf = (p: MemberProps) =>
  p.store.election.meeting.members[p.number - 1] as Member;

export function ShownCard(p: MemberProps) {
  const { value: card, error } = useLoaded(
    () => p.store.get<MeetingCard>(`/cards/${p.number}`),
    [],
  );
  if (card === undefined) return <Failure error={error} />;
  return (
    <div class="tight shown-card">
      <Qr rows={card.named_qr} label={say("QR code of the voting card")} />
      <b>{card.code}</b>
      <Note>{say("Let only this member, or their proxy, scan it.")}</Note>
    </div>
  );
}

export function CardDialog(p: MemberProps) {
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
    <Dialog key="menu" close={p.close} title={say("Card %u: %s", p.number, m.name)}>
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

export function NewMemberDialog(p: DialogOf) {
  const [name, setName] = useState("");
  const [shares, setShares] = useState("");
  const [hasNamesake, setHasNamesake] = useState(false);
  const [isOther, setIsOther] = useState(false);
  const submit = async (): Promise<void> => {
    const order = { order: "member", text: tidy(name), shares: tidy(shares), confirmed: isOther };
    await give(p.store, order).catch((failure: unknown) => {
      if (failure instanceof Refusal && failure.problem.code === "confirm") setHasNamesake(true);
      throw failure;
    });
  };
  const rename = (typed: string): void => {
    setName(typed);
    setHasNamesake(false);
    setIsOther(false);
  };
  return (
    <Dialog {...p} title={say("New member")} action={say("Add this member")} submit={submit}>
      <Note>
        {say("Only for somebody who is not on the list. Mark a late arrival as here instead.")}
      </Note>
      <Text at="/text" label={say("Name")} value={name} set={rename} />
      {p.store.election.meeting.has_shares && (
        <Text at="/shares" label={say("Shares")} value={shares} set={setShares} />
      )}
      {hasNamesake && (
        <Tick
          at="/other"
          label={say("This is a different person")}
          isOn={isOther}
          set={setIsOther}
        />
      )}
    </Dialog>
  );
}
