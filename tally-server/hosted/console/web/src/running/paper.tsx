/** The paper ballots of a running election: printing, checking in, typing and confirming. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Downloaded } from "../downloaded.tsx";
import { Moment, Numeric } from "../fields.tsx";
import { useAction } from "../hooks.ts";
import { TellersDialog } from "../organisers.tsx";
import { mistake } from "../refusal.ts";
import type { Store } from "../store.ts";
import type { Election, ItemOf, Paper } from "../types.ts";
import { Button, Card, Failure, Note } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { DAY, listOf, localTime, momentOf, number, say, zoneName } from "../words.ts";
import { Approval, LateResult, Replaces } from "./orders.tsx";
import { MistakeDialog, Mistaken } from "./mistakes.tsx";
import { NoteButton } from "./note.tsx";
import type { OrderProps } from "./orders.tsx";

/** Whether voting is over but not yet counted. With paper ballots, the phase stays "open" after the
 * members' deadline, while the tellers type. */
export const isClosed = ({ phase, stage }: Election): boolean =>
  phase === "closed" || phase === "counting" || stage === "typing";

function MoreTimeDialog(p: OrderProps) {
  const { election } = p.store;
  const { zone, state } = election;
  const [closes, set] = useState<string | null>(localTime((state?.paper?.until ?? 0) + DAY, zone));
  const order = () => {
    if (closes === null) throw mistake("/closes", say("Enter a day and a time."));
    return { order: "extend-typing", closes };
  };
  return (
    <OrderDialog {...p} title={say("Give more time")} action={say("Extend")} order={order}>
      <p>
        {say("The votes are counted later. The members' deadline stays.")}{" "}
        {say("You cannot take an extension back.")}
      </p>
      <Moment at="/closes" label={zoneName(zone)} value={closes} set={set} />
      <LateResult election={election} closes={closes} />
      <Replaces election={election} />
      <Approval election={election} />
    </OrderDialog>
  );
}

function ConfirmDialog(p: OrderProps) {
  const [entered, setEntered] = useState<number | null>(null);
  const [spoiled, setSpoiled] = useState<number | null>(null);
  const [invalid, setInvalid] = useState<number | null>(null);
  const order = () => ({
    order: "confirm-papers",
    entered: entered ?? 0,
    spoiled: spoiled ?? 0,
    invalid: invalid ?? 0,
  });
  const title = say("Confirm the numbers");
  return (
    <OrderDialog {...p} title={title} action={title} order={order}>
      <p>{say("Count the papers by hand. Two organisers should each do this.")}</p>
      <Numeric at="/entered" label={say("Valid")} max={10000} value={entered} set={setEntered} />
      <Numeric at="/spoiled" label={say("Spoiled")} max={10000} value={spoiled} set={setSpoiled} />
      {p.store.election.draft.paper?.invalid_answers === "blank" && (
        <Numeric
          at="/invalid"
          label={say("Invalid answers on valid papers")}
          hint={say("(from the tellers' page)")}
          max={1000000}
          value={invalid}
          set={setInvalid}
        />
      )}
    </OrderDialog>
  );
}

export const refusalOf = (reason: ItemOf<Paper["refused"]>["reason"]): string =>
  ({
    voted: say("This member has voted online, and that vote counts."),
    removed: say("This member was removed from the list."),
    "no-place": say("This member was only just added. Try again in a few minutes."),
    limit: say("No more papers are allowed in this election."),
    late: say("The time for typing is over."),
  })[reason];

const CheckInDialog = (p: OrderProps) => (
  <Downloaded from="check_in" draw={(screens) => <screens.CheckInDialog {...p} />} />
);

const DIALOGS = {
  checkIn: CheckInDialog,
  mistake: MistakeDialog,
  time: MoreTimeDialog,
  confirm: ConfirmDialog,
  tellers: TellersDialog,
};

const Figure = ({ label, value }: { label: string; value: number }) => (
  <li>
    {label} <b>{number(value)}</b>
  </li>
);

/** The children are the tellers' main buttons. */
const Progress = ({
  paper: p,
  zone,
  children,
}: Parent & { paper: Paper; zone: string | undefined }) => (
  <>
    <ul id="papers">
      <Figure label={say("Received")} value={p.received} />
      <Figure label={say("Entered")} value={p.entered} />
      <Figure label={say("Spoiled")} value={p.spoiled} />
    </ul>
    {children}
    {!p.link && p.untyped > 0 && (
      <p class="bad">{say("Not typed, and not counted: %u", p.untyped)}</p>
    )}
    <Note>
      {p.link && say("Typing ends on %s.", momentOf(p.until, zone))}{" "}
      {p.link && say("Whoever has the typing page's link can fill in the untyped papers.")}{" "}
      {!p.link && say("Entered papers rest on the tellers. Keep all papers for a recount.")}{" "}
      {p.confirmed_by.length > 0 && say("Confirmed by %s.", listOf(p.confirmed_by))}
    </Note>
    {p.refused.length > 0 && (
      <details>
        <summary>{say("Envelopes that stay closed: %u", p.refused.length)}</summary>
        {p.refused.map(({ member, name, reason }) => (
          <Note key={member}>
            <b>{name}</b> {refusalOf(reason)}
          </Note>
        ))}
      </details>
    )}
  </>
);

type Open = (dialog: keyof typeof DIALOGS) => void;

const OrganiserButtons = ({ store, paper, open }: { store: Store; paper: Paper; open: Open }) => (
  <>
    <Button id="extend-typing" look="word" icon="clock" act={() => open("time")}>
      {say("Give more time")}
    </Button>
    {paper.accepted.length > 0 && (
      <Button id="mistake" look="word" icon="cross" act={() => open("mistake")}>
        {say("Checked in by mistake")}
      </Button>
    )}
    <NoteButton store={store} />
  </>
);

const MainButtons = ({ store, paper, open }: { store: Store; paper: Paper; open: Open }) => (
  <div class="line wrap">
    <Button id="check-in" look="btn go small" act={() => open("checkIn")}>
      {say("Check envelopes in")}
    </Button>
    <a class="btn small" id="type-papers" href={paper.link ?? ""} target="_blank" rel="noreferrer">
      {say("Type the paper ballots")}
    </a>
    {!store.election.role && paper.received > 0 && paper.untyped === 0 && (
      <Button id="confirm-papers" look="btn small" act={() => open("confirm")}>
        {say("Confirm the numbers")}
      </Button>
    )}
  </div>
);

export function PaperCard({ store }: { store: Store }) {
  const { state, zone, role, tellers = [], downloads = [] } = store.election;
  const [dialog, setDialog] = useState<keyof typeof DIALOGS | null>(null);
  const { run, error } = useAction();
  const Dialog = dialog && DIALOGS[dialog];
  const paper = state?.paper;
  const canPrint = downloads.includes("paper-ballot.pdf");
  if (!paper && !canPrint) return null;
  const print = () => run(() => store.download("paper-ballot.pdf"));
  const canType = /^https?:/.test(paper?.link ?? "");
  return (
    <Card title={say("Paper ballots")}>
      {paper && (
        <Progress paper={paper} zone={zone}>
          {canType && <MainButtons store={store} paper={paper} open={setDialog} />}
        </Progress>
      )}
      {!role && <Mistaken store={store} />}
      <Failure error={error} />
      <div class="rows links">
        {canPrint && (
          <Button id="paper-ballot" look="word" icon="printer" act={print}>
            {say("Print the blank ballot")}
          </Button>
        )}
        {!role && paper && canType && (
          <OrganiserButtons store={store} paper={paper} open={setDialog} />
        )}
        {!role && (canPrint || tellers.length > 0) && (
          <Button id="tellers" look="word" icon="people" act={() => setDialog("tellers")}>
            {say("Add or remove tellers")}
          </Button>
        )}
      </div>
      {!role && tellers.length > 0 && <Note>{say("Tellers: %s", listOf(tellers))}</Note>}
      {Dialog && <Dialog store={store} close={() => setDialog(null)} />}
    </Card>
  );
}
