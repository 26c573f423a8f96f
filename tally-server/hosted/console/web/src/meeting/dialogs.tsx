/** The chair's dialogs for beginning a meeting, holding its votes, and finishing it. */
import { useState } from "preact/hooks";
import { ChangeDialog, Dialog } from "../dialog.tsx";
import { Numeric, Text, Tick, toggled } from "../fields.tsx";
import { useAction, useLoaded } from "../hooks.ts";
import { mistake } from "../refusal.ts";
import { Button, Failure, Inset, Note, Paragraphs } from "../ui.tsx";
import { count, say } from "../words.ts";
import { attendanceText, MemberList, QuorumWarning } from "./attendance.tsx";
import { awaitsAcceptance, give, numberOf, optionsOf, tidy, votersOf } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import type { Order, Question } from "./types.ts";

export const ConfirmDialog = (
  p: DialogOf & {
    title: string;
    text: string;
    action: string;
    /** A function is called when the chair confirms, and may throw a Refusal. */
    order: Order | (() => Order);
    isDangerous?: boolean;
  },
) => (
  <ChangeDialog
    {...p}
    send={(revision) => {
      const order = typeof p.order === "function" ? p.order() : p.order;
      return give(p.store, { ...order, confirmed: true }, revision);
    }}>
    <p>{p.text}</p>
  </ChangeDialog>
);

export const UndoDialog = (p: DialogOf) => (
  <ChangeDialog
    {...p}
    title={say("Undo the last step")}
    action={say("Undo this")}
    send={(revision) => give(p.store, { order: "undo" }, revision)}>
    <Paragraphs texts={p.store.election.meeting.undo} />
  </ChangeDialog>
);

/** Confirms closing a vote. The number of ballots keeps updating while the chair decides. If
 * the attendance has changed, only the server knows which number counts, and `why` says it. */
export function CloseDialog(p: DialogOf & { round: number; quorum: number; why: string }) {
  const { vote } = p.store.election.meeting;
  const { ballots = 0, voters = 0 } = vote ?? {};
  const missing = voters - ballots;
  const [hasChanged] = useState(vote?.has_attendance_changed);
  return (
    <Dialog
      {...p}
      title={say("Close the vote now?")}
      action={say("Close and count")}
      submit={() => give(p.store, { order: "close", round: p.round, confirmed: true })}>
      <p>
        {hasChanged
          ? p.why
          : count("%u member has not voted yet.", "%u members have not voted yet.", missing)}
      </p>
      {!hasChanged && ballots < p.quorum && (
        <Inset icon="warning" isWarning>
          {say("The quorum of %u is not reached, so this vote would decide nothing.", p.quorum)}
        </Inset>
      )}
    </Dialog>
  );
}

export function MissingDialog(p: DialogOf) {
  const { members, vote } = p.store.election.meeting;
  const { value, error } = useLoaded(
    () => p.store.get<{ members: number[] }>("/missing"),
    [vote?.ballots],
    300,
  );
  return (
    <Dialog close={p.close} title={say("Who has not voted yet?")}>
      <Failure error={error} />
      {value === undefined && !error && <p>{say("Loading…")}</p>}
      {value?.members.length === 0 && <p>{say("Everybody has voted.")}</p>}
      <ul class="lines">
        {value?.members.map((n) => (
          <li key={n}>
            {members[n - 1]?.name}{" "}
            {members[n - 1]?.is_absent && <span class="note">{say("Away")}</span>}
            {members[n - 1]?.proxy && (
              <span class="note">{say("proxy held by %s", members[n - 1]?.proxy ?? "")}</span>
            )}
          </li>
        ))}
      </ul>
    </Dialog>
  );
}

export function HandsDialog(p: DialogOf & { question: Question }) {
  const q = p.question;
  const labels = [
    ...optionsOf(q),
    say("Abstentions"),
    ...(q.seats > 1 ? [say("How many took part?")] : []),
  ];
  const [figures, setFigures] = useState<readonly (number | null)[]>(labels.map(() => null));
  const { meeting } = p.store.election;
  const entitled = votersOf(meeting, q).length;
  const send = async (revision: number): Promise<void> => {
    const options = optionsOf(q).length;
    const order = {
      order: "hands",
      question: numberOf(p.store, q),
      confirmed: q.state === "done",
    };
    const [blank, voters] = figures.slice(options);
    if (figures.includes(null))
      throw mistake(`/hands/${figures.indexOf(null)}`, say("Enter a number, even if it is 0."));
    await give(p.store, { ...order, votes: figures.slice(0, options), blank, voters }, revision);
    p.store.tell("");
  };
  return (
    <ChangeDialog {...p} title={say("Show of hands")} action={say("Record the result")} send={send}>
      <p class="strong">{q.title}</p>
      <QuorumWarning question={q} />
      <div class="tight hands">
        {labels.map((label, i) => (
          <Numeric
            key={i}
            at={`/hands/${i}`}
            look="inline"
            label={label}
            max={2000}
            value={figures[i]}
            set={(n) => setFigures(figures.map((old, k) => (k === i ? n : old)))}
          />
        ))}
      </div>
      <Note>
        {q.state === "done"
          ? say("A correction uses the attendance at the time of the vote, which was %u.", entitled)
          : say("%u can vote. Include proxies and those who take part from home.", entitled)}
      </Note>
    </ChangeDialog>
  );
}

export function ExcludeDialog(p: DialogOf & { question: Question }) {
  const [cards, setCards] = useState([...p.question.without]);
  return (
    <Dialog
      {...p}
      look="drawer"
      title={say("Who may not vote on this question?")}
      action={say("Save")}
      submit={() =>
        give(p.store, { order: "exclude", question: numberOf(p.store, p.question), members: cards })
      }>
      <Note>{say("For example the board, when the meeting approves its accounts.")}</Note>
      <MemberList
        meeting={p.store.election.meeting}
        row={(m, n) => (
          <Tick
            at={`/without/${n}`}
            label={m.name}
            isOn={cards.includes(n)}
            set={(isOn) => setCards(toggled(cards, n, isOn))}
          />
        )}
      />
    </Dialog>
  );
}

export function TrusteesDialog(p: DialogOf) {
  const { holder, trustees } = p.store.election.meeting;
  const [names, setNames] = useState([0, 1, 2].map((i) => trustees[i] ?? ""));
  const [usesServer, setUsesServer] = useState(false);
  return (
    <ChangeDialog
      {...p}
      title={say("Who holds the key to the secret ballots?")}
      action={usesServer ? say("Let the server hold the key") : say("Set up their phones")}
      send={(revision) =>
        give(p.store, { order: "trustees", names: usesServer ? [] : names.map(tidy) }, revision)
      }>
      <p>
        {say("Name three members who are not candidates. Each then scans a code on this screen.")}
      </p>
      {!usesServer &&
        names.map((name, i) => (
          <Text
            key={i}
            at={`/names/${i}`}
            label={say("Trustee %u", i + 1)}
            value={name}
            set={(typed) => setNames(names.map((old, k) => (k === i ? typed : old)))}
          />
        ))}
      {holder === "phones" && (
        <Tick
          at="/server"
          isOn={usesServer}
          set={setUsesServer}
          label={say(
            "Let the server hold the key instead. Its operator could then read " +
              "votes, so tell the members.",
          )}
        />
      )}
    </ChangeDialog>
  );
}

export function BeginDialog(p: DialogOf) {
  const { meeting, draft } = p.store.election;
  return (
    <Dialog
      {...p}
      look="roomy"
      title={say("Read this aloud")}
      action={say("Begin the meeting")}
      submit={() => give(p.store, { order: "begin" })}>
      <blockquote class="inset tight" lang={draft.language}>
        <Paragraphs texts={meeting.trust} />
      </blockquote>
      <p class="strong">
        {meeting.has_attendance ? attendanceText(meeting) : say("Attendance has not been taken.")}
      </p>
    </Dialog>
  );
}

export function FinishDialog(p: DialogOf) {
  const { agenda } = p.store.election.meeting;
  const { run, error } = useAction();
  const list = (heading: string, questions: readonly Question[]) =>
    questions.length > 0 && (
      <Inset icon="warning" isWarning>
        <b>{heading}</b>
        {questions.map((q) => (
          <p key={q.number}>{q.title}</p>
        ))}
      </Inset>
    );
  return (
    <ChangeDialog
      {...p}
      title={say("Finish the meeting?")}
      action={say("Finish and write the minutes")}
      send={(revision) => give(p.store, { order: "finish" }, revision)}>
      {list(
        say("Not voted on:"),
        agenda.filter((q) => q.state === "waiting"),
      )}
      {list(say("A winner has not accepted yet:"), agenda.filter(awaitsAcceptance))}
      <p>
        {say(
          "The cards stop working, the results are published, and nothing can be " +
            "changed afterwards.",
        )}
      </p>
      <Button look="word" icon="download" act={() => run(() => p.store.download("minutes.pdf"))}>
        {say("Read the draft minutes")}
      </Button>
      <Failure error={error} />
    </ChangeDialog>
  );
}
