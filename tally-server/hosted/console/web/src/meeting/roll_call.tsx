/** A show of hands that is counted by shares. Only the sums are sent, not who voted how. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "../dialog.tsx";
import { Select } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { Button, Note } from "../ui.tsx";
import { count, say } from "../words.ts";
import { MemberList, QuorumWarning } from "./attendance.tsx";
import { give, numberOf, optionsOf, sharesOf, sumOf, votersOf } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import { numbered } from "./proxies.tsx";
import type { Member, Question } from "./types.ts";

export function RollCallDialog(p: DialogOf & { question: Question }) {
  const { store, question: q } = p;
  const { meeting } = store.election;
  const [marks, setMarks] = useState<Record<number, number>>({});
  const labels = [...optionsOf(q), say("Abstentions")];
  const choices = [...labels, say("Did not vote")].map((label, i) => [i, label] as const);
  const cards = new Set(votersOf(meeting, q));
  const voters = numbered(meeting).filter((m) => cards.has(m.number));
  const marked = (choice?: number) => voters.filter((m) => marks[m.number] === choice);
  const groups = labels.map((_, i) => marked(i));
  const markRest = (choice: number) =>
    setMarks({ ...Object.fromEntries(voters.map((m) => [m.number, choice])), ...marks });
  const send = async (revision: number): Promise<void> => {
    const left = marked().length;
    if (left > 0)
      throw mistake(
        "",
        count("%u member is not marked yet.", "%u members are not marked yet.", left),
      );
    const votes = groups.map((group) => group.length);
    const figures = { blank: votes.pop(), votes, weights: groups.map((g) => sumOf(meeting, g)) };
    const order = { order: "hands", question: numberOf(store, q), confirmed: q.state === "done" };
    await give(store, { ...order, ...figures }, revision);
    store.tell("");
  };
  const row = (m: Member, n: number) =>
    cards.has(n) ? (
      <Select
        at={`/mark/${n}`}
        look="inline grow call"
        label={`${m.name} (${sharesOf(meeting, [m])})`}
        hint={m.proxy && say("proxy held by %s", m.proxy)}
        value={marks[n] ?? -1}
        choices={choices}
        set={(choice) => setMarks({ ...marks, [n]: choice })}
      />
    ) : (
      <span class="note">{say("%s cannot vote on this question.", m.name)}</span>
    );
  return (
    <ChangeDialog
      {...p}
      look="drawer"
      title={say("Show of hands")}
      action={say("Record the result")}
      send={send}>
      <p class="strong">{q.title}</p>
      <QuorumWarning question={q} />
      <Note>{say("Mark the smaller groups by name, and then everybody else at once.")}</Note>
      <MemberList meeting={meeting} row={row} />
      <div class="ticks">
        {choices.map(([i, label]) => (
          <Button key={i} look="word" id={`rest-${i}`} act={() => markRest(i)}>
            {say("All others: %s", label)}
          </Button>
        ))}
      </div>
      <p role="status" class="strong">
        {labels
          .map((label, i) =>
            say("%s: %u (shares: %s)", label, marked(i).length, sharesOf(meeting, marked(i))),
          )
          .join(" · ")}
      </p>
    </ChangeDialog>
  );
}
