/** Records that a winner declines, after showing what follows and whom to ask first. */
import { useState } from "preact/hooks";
import { Dialog } from "../dialog.tsx";
import { Pick, Select } from "../fields.tsx";
import { useLoaded } from "../hooks.ts";
import { mistake } from "../refusal.ts";
import { Approval } from "../running/orders.tsx";
import type { Store } from "../store.ts";
import type { ItemOf, Receipt } from "../types.ts";
import { Failure, Inset, Note } from "../ui.tsx";
import { listOf, say } from "../words.ts";

export interface Winner {
  readonly question: number;
  readonly option: number;
  readonly name: string;
  readonly post: string;
}
type Mover = ItemOf<Receipt["movers"]>;
/** A successor's answer can change who is asked next, so the answers are kept in order. */
type Answer = Mover & { keeps: boolean };

const isSame = (a: Mover, b: Mover): boolean => a.question === b.question && a.option === b.option;

const Successor = (p: { mover: Mover & { keeps?: boolean }; set: (keeps: boolean) => void }) => (
  <Pick
    at={`/keeps/${p.mover.question}/${p.mover.option}`}
    label={say("%s is next, but holds another post. Ask which one they want.", p.mover.name)}
    value={p.mover.keeps === undefined ? null : p.mover.keeps ? "keep" : "move"}
    choices={[
      ["move", say("Take “%s”", p.mover.to)],
      ["keep", say("Keep “%s”", p.mover.from)],
    ]}
    set={(answer) => p.set(answer === "keep")}
  />
);

const Changes = ({ changes = [] }: Receipt) => (
  <div class="inset tight" id="changes">
    <h3>{say("The result will then be")}</h3>
    {changes.map(({ text, outcome, notes = [] }, i) => (
      <p key={i}>
        <b class="block">{text}</b> {outcome} <span class="block">{notes.join(" ")}</span>
      </p>
    ))}
  </div>
);

export function DeclineDialog(p: { store: Store; winners: Winner[]; close: () => void }) {
  const [chosen, setChosen] = useState<number | null>(null);
  const [winners] = useState(p.winners);
  const [answers, setAnswers] = useState<readonly Answer[]>([]);
  const winner = winners[chosen ?? -1];
  const [keeps, moves] = [true, false].map((isKept) =>
    answers.filter((a) => a.keeps === isKept).map(({ question, option }) => ({ question, option })),
  );
  const order = { order: "decline", question: winner?.question, option: winner?.option, keeps };
  const key = JSON.stringify(order);
  const { value, error } = useLoaded(async () => {
    const body = { ...order, preview: true };
    return winner && { key, ...(await p.store.change<Receipt>("POST", "/orders", body)) };
  }, [key]);
  const preview = value?.key === key ? value : undefined;
  const asked = preview?.movers?.find((mover) => !answers.some((a) => isSame(a, mover)));
  const submit = async (): Promise<void> => {
    if (!winner) throw mistake("/option", say("Please choose"));
    if (asked) throw mistake(`/keeps/${asked.question}/${asked.option}`, say("Please choose"));
    if (!preview) throw mistake("", error?.what ?? say("Loading…"));
    await p.store.order({ ...order, moves });
  };
  return (
    <Dialog {...p} title={say("A winner declines")} action={say("Record this")} submit={submit}>
      <Select
        at="/option"
        label={say("Who declines?")}
        value={chosen}
        choices={winners.map(({ name, post }, i) => [i, `${name} (${post})`])}
        set={(i) => {
          setChosen(i);
          setAnswers([]);
        }}
      />
      <Failure error={error} />
      {winner && preview?.later?.length ? (
        <Inset icon="warning" isWarning>
          {say("Tell %s first that they cannot have %s instead.", winner.name,
            listOf(preview.later.map((post) => `“${post}”`)))}
        </Inset>
      ) : null}
      {[...answers, ...(asked ? [asked] : [])].map((mover, i) => (
        <Successor
          key={`${mover.question} ${mover.option}`}
          mover={mover}
          set={(isKept) => setAnswers([...answers.slice(0, i), { ...mover, keeps: isKept }])}
        />
      ))}
      {preview && !asked && <Changes {...preview} />}
      <Note>
        {say("It becomes part of this election's public result.")} {say("This cannot be undone.")}
      </Note>
      <Approval election={p.store.election} />
    </Dialog>
  );
}
