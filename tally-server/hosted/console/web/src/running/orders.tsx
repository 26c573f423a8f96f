/** The dialogs for commands ("orders" in the API) that concern the whole election. */
import { useState } from "preact/hooks";
import { ChangeDialog, OrderDialog } from "../dialog.tsx";
import { Moment, Select, Text, Tick } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { signedQuestions } from "../setup/texts.tsx";
import type { Store } from "../store.ts";
import type { Election } from "../types.ts";
import { Inset, Note } from "../ui.tsx";
import { count, DAY, localMomentOf, localTime, momentOf, now, say, zoneName } from "../words.ts";

export interface OrderProps {
  readonly store: Store;
  readonly close: () => void;
}

/** Says who must approve a command. Shows nothing if this server alone holds the key. */
export function Approval({ election: { state, problems } }: { election: Election }) {
  if (problems.some(({ code }) => code === "keys-lost")) return null;
  if (state?.servers?.length)
    return (
      <Inset icon="server">
        {say(
          "The partners must agree. They accept extensions of up to seven days in all. " +
            "If there are three partners, they also accept a cancellation in the first quarter " +
            "of the voting time. About anything else they ask their operators, which can take " +
            "days.",
        )}
      </Inset>
    );
  if (!state?.trustees?.length) return null;
  return (
    <Inset icon="people">
      {say(
        "This takes effect only when %u trustees have agreed. They are asked by email.",
        state.threshold ?? 0,
      )}
    </Inset>
  );
}

/** An extension or a cancellation replaces one that is still waiting. */
export function Replaces({ election }: { election: Election }) {
  const warning = {
    cancel: say("This replaces the waiting request to cancel the election, and its approvals."),
    extend: say("This replaces the waiting request for more time, and its approvals."),
  }[election.state?.proposal?.kind ?? ""];
  return warning ? <Inset icon="warning" isWarning children={warning} /> : null;
}

export function RemindDialog(p: OrderProps) {
  const [message, setMessage] = useState("");
  const [isLimited, setLimited] = useState(false);
  const { state, zone } = p.store.election;
  const last = state?.reminded?.at(-1);
  return (
    <OrderDialog
      {...p}
      title={say("Remind the members?")}
      action={say("Send reminder")}
      order={() => ({ order: "remind", message, only_non_voters: isLimited })}>
      <Tick
        at="/only_non_voters"
        label={say("Only members who have not voted")}
        isOn={isLimited}
        set={setLimited}
      />
      <p>
        {isLimited
          ? say("They get a short email. Whoever sees the outgoing mail can tell who has voted.")
          : say("All members get a short email, whether or not they have voted.")}{" "}
        {last && say("The last reminder went out on %s.", momentOf(last, zone))}
      </p>
      <Text
        at="/message"
        label={say("Your message")}
        hint={say("(optional)")}
        rows={3}
        value={message}
        set={setMessage}
      />
    </OrderDialog>
  );
}

/** Warns if the count, `typing` seconds after `closes`, would miss the date of the announcement. */
export function LateResult(p: { election: Election; closes: string | null; typing?: number }) {
  const promised = p.election.state?.schedule?.announce_by;
  if (!promised || !p.closes || p.closes < localTime(promised - (p.typing ?? 0), p.election.zone))
    return null;
  return (
    <p role="alert" class="bad">
      {say(
        "This is after the date promised for the result, so you will not see the result " +
          "first. It will be published as soon as it is counted.",
      )}
    </p>
  );
}

export function ExtendDialog(p: OrderProps) {
  const { election } = p.store;
  const { zone } = election;
  const old = election.closes ?? now();
  const typing = (election.state?.schedule?.typing_ends || old) - old;
  const [closes, setCloses] = useState<string | null>(localTime(old + DAY, zone));
  const order = () => {
    if (closes === null) throw mistake("/closes", say("Enter a day and a time."));
    return { order: "extend", closes };
  };
  return (
    <OrderDialog {...p} title={say("Extend voting?")} action={say("Extend voting")} order={order}>
      <p>
        {say("Voting closes on %s.", momentOf(old, zone))}{" "}
        {say("You cannot take an extension back.")}
      </p>
      <Moment
        at="/closes"
        label={say("New closing time (%s)", zoneName(zone))}
        value={closes}
        set={setCloses}
      />
      <LateResult election={election} closes={closes} typing={typing} />
      {closes && closes > localTime(old + 31 * DAY, zone) && (
        <p role="alert" class="bad">
          {say("Check the date: %s is more than a month later.", localMomentOf(closes))}
        </p>
      )}
      <Replaces election={election} />
      <Approval election={election} />
    </OrderDialog>
  );
}

/** The candidates who can still withdraw. Each is a pair: the question's and the option's index,
 * separated by a space, and the text to show. */
export function candidatesOf(election: Election): (readonly [string, string])[] {
  const { ballot = [], state } = election;
  const typed = signedQuestions(election);
  const gone = new Set(state?.withdrawn?.map((pair) => pair.join(" ")));
  for (const [q, question] of typed.entries())
    gone.add(`${q} ${question?.options?.findIndex((option) => option.is_reopen) ?? -1}`);
  const contests = ballot
    .map((contest, q) => ({ ...contest, q }))
    .filter(({ q }) => typed[q]?.kind !== "motion");
  return contests
    .flatMap(({ text, options, q }) =>
      options.map(
        (name, o) => [`${q} ${o}`, contests.length > 1 ? `${name} (${text})` : name] as const,
      ),
    )
    .filter(([key]) => !gone.has(key));
}

export function WithdrawDialog(p: OrderProps) {
  const { election } = p.store;
  const [reason, setReason] = useState("");
  const [chosen, setChosen] = useState("");
  const order = () => {
    if (chosen === "") throw mistake("/option", say("Choose the candidate who withdraws."));
    const [question, option] = chosen.split(" ").map(Number);
    return { order: "withdraw", question, option, reason: reason.trim() };
  };
  return (
    <OrderDialog
      {...p}
      title={say("Withdraw a candidate?")}
      action={say("Withdraw the candidate")}
      isDangerous
      order={order}>
      <Select
        at="/option"
        label={say("Candidate")}
        value={chosen}
        choices={candidatesOf(election)}
        set={setChosen}
      />
      <Text
        at="/reason"
        label={say("Reason, for all members to read (optional)")}
        value={reason}
        set={setReason}
      />
      <p>
        {say("The name stays on the ballot, marked as withdrawn, and cannot win.")}{" "}
        <b>{say("Members who have voted cannot vote again.")}</b> {say("This cannot be undone.")}
      </p>
      <Approval election={election} />
    </OrderDialog>
  );
}

export function CancelDialog(p: OrderProps) {
  const { election } = p.store;
  const { ballots = 0 } = election;
  const [reason, setReason] = useState("");
  const order = () => {
    if (reason.trim() === "")
      throw mistake("/reason", say("Tell the members why the election is cancelled."));
    return { order: "cancel", reason: reason.trim() };
  };
  return (
    <OrderDialog
      {...p}
      title={say("Cancel the election?")}
      action={say("Cancel the election")}
      isDangerous
      order={order}>
      <p>
        <b>
          {ballots > 0 &&
            count("%u vote will never be counted.", "%u votes will never be counted.", ballots)}
        </b>{" "}
        {say("This cannot be undone.")}
      </p>
      <Text
        at="/reason"
        label={say("Reason, for all members to read")}
        value={reason}
        set={setReason}
      />
      <Replaces election={election} />
      <Approval election={election} />
    </OrderDialog>
  );
}

/** Downloads printable letters for all members without an email address, or for one member whose
 * mail was refused. */
export function LettersDialog({ member, ...p }: OrderProps & { member?: number }) {
  const send = async (revision: number): Promise<void> => {
    await p.store.order({ order: "letters", member, packs: true }, revision);
    await p.store.download("letters.pdf");
  };
  return (
    <ChangeDialog
      {...p}
      title={say("Print the letters")}
      action={say("Download the letters")}
      send={send}>
      <p>{say("You get a PDF to print. The latest one can be downloaded again for one hour.")}</p>
      <Inset icon="warning" isWarning>
        {say(
          "Whoever has the file or a letter can vote in these members' place. " +
            "Delete the file after printing.",
        )}
      </Inset>
      {p.store.election.draft.paper && (
        <p>{say("Each letter is followed by its paper ballot. Print on one side only.")}</p>
      )}
      <Note>{say("Post them early enough to arrive before voting closes.")}</Note>
    </ChangeDialog>
  );
}
