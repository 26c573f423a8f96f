/** A meeting's agenda: as an editable list, and beside the main panel of the chair's screen. */
import { useEffect, useRef } from "preact/hooks";
import { useAction } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { Button, Failure } from "../ui.tsx";
import { say } from "../words.ts";
import { DropDialog, PasteDialog } from "./agenda_dialogs.tsx";
import { ItemDialog } from "./item_form.tsx";
import { awaitsAcceptance, give, listed, parentOf, termsOf } from "./orders.ts";
import type { ScreenProps } from "./orders.ts";
import type { Meeting, Question } from "./types.ts";

/** The questions that have not had their first vote, with buttons to move and change them. */
export function AgendaEditor({ store, show }: ScreenProps) {
  const { run, error } = useAction();
  const movable = listed(store.election.meeting).filter(
    (q) => q.state === "waiting" && !parentOf(q),
  );
  // Rows are identified by the question's number, which a move changes, so the focus must follow.
  const move = (q: Question, other: Question | undefined, way: "up" | "down") => (
    <Button
      look="icon"
      icon={way}
      id={`${way}-${q.number}`}
      isDimmed={!other}
      label={way === "up" ? say("Move up: %s", q.title) : say("Move down: %s", q.title)}
      act={() =>
        run(async () => {
          await give(store, { order: "swap", question: q.number, with: other?.number });
          document.getElementById(`${way}-${other?.number}`)?.focus();
        })
      }
    />
  );
  return (
    <>
      {movable.length > 0 && (
        <ol class="rows bare items">
          {movable.map((q, i) => (
            <li key={q.number}>
              <span class="disc">{q.number}</span>
              <p class="grow">
                <b class="block">{q.title}</b>{" "}
                <span class="note">{termsOf(q, store.election.meeting)}</span>{" "}
                <span class="block note">{q.consequence}</span>
              </p>
              {move(q, movable[i - 1], "up")}
              {move(q, movable[i + 1], "down")}
              <Button
                look="icon"
                icon="pen"
                id={`edit-${q.number}`}
                label={say("Edit: %s", q.title)}
                act={() => show((p) => <ItemDialog {...p} question={q} />)}
              />
              <Button
                look="icon"
                icon="bin"
                label={say("Remove: %s", q.title)}
                act={() => show((p) => <DropDialog {...p} question={q} />)}
              />
            </li>
          ))}
        </ol>
      )}
      <Failure error={error} />
      <div class="line wrap">
        <Button id="add-item" icon="plus" act={() => show((p) => <ItemDialog {...p} />)}>
          {say("Add a motion or an election")}
        </Button>
        <Button id="paste-agenda" act={() => show((p) => <PasteDialog {...p} />)}>
          {say("Paste an agenda")}
        </Button>
      </div>
    </>
  );
}

function stateOf(q: Question, { prompt, busy }: Meeting): string {
  if (q.state === "open" && !prompt && busy === "close") return say("Counting…");
  if (q.state === "open") return prompt ? say("Your decision") : say("Voting now");
  if (q.state === "waiting") return q.rule;
  return awaitsAcceptance(q) ? say("Ask the winners whether they accept") : (q.outcome ?? "");
}

export function AgendaList(p: { meeting: Meeting; shown: number; select: (n: number) => void }) {
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const list = current.current?.closest("ol");
    if (list && current.current) list.scrollTop = current.current.offsetTop - list.clientHeight / 3;
  }, [p.shown]);
  return (
    <ol>
      {listed(p.meeting).map((q) => {
        const isDone = q.state === "done" && !awaitsAcceptance(q);
        return (
          <li key={q.number} class={parentOf(q) ? "child" : ""}>
            <button
              type="button"
              id={`item-${q.number}`}
              onClick={() => p.select(q.number)}
              ref={q.number === p.shown ? current : null}
              aria-current={q.number === p.shown}>
              <span class={isDone ? "disc done" : "disc"}>
                {isDone ? <Icon shape="tick" /> : q.label}
              </span>
              <span class="grow">
                <span>{q.title}</span> <span class="note">{stateOf(q, p.meeting)}</span>
              </span>
            </button>
          </li>
        );
      })}
    </ol>
  );
}
