/** The ways to fill a seat after a tie or a missed majority: a run-off, or a lot. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Group, Text, Tick, toggled } from "../fields.tsx";
import { linkTo, useServer } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { create } from "../list.tsx";
import { mistake } from "../refusal.ts";
import { Approval } from "../running/orders.tsx";
import type { Store } from "../store.ts";
import type { Election, Outcome } from "../types.ts";
import { Button, Card, Failure, Note, Paragraphs } from "../ui.tsx";
import { count, listOf, say } from "../words.ts";

export interface OutcomeProps {
  readonly store: Store;
  readonly outcome: Outcome;
  readonly index: number;
}
type Way = "lot" | "run-off";

/** The options with their numbers on the ballot. */
export const optionsOf = ({ options = [] }: Outcome) =>
  options.map((option, at) => ({ ...option, at }));
/** Those who stand in a run-off. An option that wins however a tie is settled does not. */
const standing = (outcome: Outcome) =>
  optionsOf(outcome).filter(
    (o) => outcome.run_off?.options.includes(o.at) ?? (o.outcome === "tied" && !o.wins_anyway),
  );
export const isOpen = (outcome: Outcome): boolean => standing(outcome).length > 0;
/** Partners' servers stop after the result, unless it has a tie or can be counted again. */
export const mayAmend = ({ state, result }: Election): boolean =>
  !state?.servers?.length || Boolean(result?.counts_again);

const limitsOf = ({ tie, options = [] }: Outcome) =>
  tie?.groups.map(({ name, options: members, min, max }) => {
    const names = listOf(members.map((at) => options[at]?.name ?? ""));
    return min === max
      ? say("Exactly %u of these must win: %s (%s).", min, names, name)
      : say("Between %u and %u of these must win: %s (%s).", min, max, names, name);
  });

function SettleDialog(p: OutcomeProps & { way: Way; close: () => void }) {
  const { store, outcome, index, way, close } = p;
  const [winners, setWinners] = useState<readonly number[]>([]);
  const [reason, setReason] = useState("");
  const isLot = way === "lot";
  const missed = outcome.run_off;
  // A result that release 0.4.0 saved has no `tie`. One winner at a time is always possible.
  const seats = (missed ?? outcome.tie)?.seats ?? 1;
  const task = isLot
    ? count("Tick the %u name that was drawn.", "Tick the %u names that were drawn.", seats)
    : count("Tick the %u winner of the run-off.", "Tick the %u winners of the run-off.", seats);
  const order = () => {
    const fewest = missed ? 1 : seats; // a run-off can miss a majority too
    if (winners.length < fewest || winners.length > seats) throw mistake("/winners", task);
    const seat = missed && { open_seat: true };
    return { order: way, question: index, winners, reason: reason.trim(), ...seat };
  };
  // The organiser may have added other candidates to the run-off's draft.
  const most = Math.max(...standing(outcome).map((o) => o.votes ?? 0));
  const names = !missed
    ? standing(outcome)
    : outcome.id
      ? optionsOf(outcome).filter((o) => o.id && (!isLot || o.votes === most))
      : optionsOf(outcome).filter((o) => o.outcome === "not-elected" && !o.label);
  return (
    <OrderDialog
      store={store}
      close={close}
      title={isLot ? say("Settle the tie by lot") : say("Enter the result of the run-off")}
      action={isLot ? say("Record the lot") : say("Record the result")}
      order={order}>
      <p>
        {isLot
          ? say("Draw the lot before witnesses first. It becomes part of the public result.")
          : outcome.id
            ? say("The public result will say that this was stated, not verified.")
            : say("It becomes part of this election's public result.")}{" "}
        {say("This cannot be undone.")}
      </p>
      <Paragraphs texts={limitsOf(outcome)} />
      <Group at="/winners" label={task}>
        {names.map(({ name, at }) => (
          <Tick
            key={at}
            at={`/winners/${at}`}
            label={name}
            isOn={winners.includes(at)}
            set={(isOn) => setWinners(toggled(winners, at, isOn))}
          />
        ))}
      </Group>
      <Text
        at="/reason"
        label={say("How and when it was settled, for all to read (optional)")}
        value={reason}
        set={setReason}
      />
      <Approval election={store.election} />
    </OrderDialog>
  );
}

/** Drafts the run-off of one question or, without an index, of all that are open. */
export function RunOffButton(p: { store: Store; index?: number; label: string; note: string }) {
  const { run, isBusy, error } = useAction();
  const { id, kind } = p.store.election;
  const which = p.index === undefined ? { all_run_offs: true } : { run_off: p.index };
  if (!useServer().may_create) return null;
  return (
    <div class="tight">
      <Button
        id={`run-off-${p.index ?? "all"}`}
        look={p.index === undefined ? "btn go" : "btn"}
        isDimmed={isBusy}
        act={() => run(() => create({ kind, copy_of: id, keep_trustees: true, ...which }))}>
        {p.label}
      </Button>
      <Note>{p.note}</Note>
      <Failure error={error} />
    </div>
  );
}

/** This server's run-offs for a question, with the winners who have not got their seat yet. */
const runOffsOf = ({ store, outcome, index }: OutcomeProps) =>
  (store.election.run_offs ?? []).flatMap((runOff) =>
    runOff.questions
      .filter(({ question }) => question === index)
      .filter(() => !["cancelled", "failed"].includes(runOff.phase))
      .map(({ winners, doubt }) => ({
        ...runOff,
        doubt,
        winners: winners?.filter((at) => outcome.options?.[at]?.id),
      })),
  );

export const mayDraft = (p: OutcomeProps): boolean =>
  isOpen(p.outcome) && !p.outcome.waits_for && runOffsOf(p).every((r) => r.winners?.length === 0);

function Confirm(p: OutcomeProps & { winners: number[]; doubt: string | undefined }) {
  const { run, isBusy, error } = useAction();
  const { store, outcome, index, winners, doubt } = p;
  const names = listOf(winners.map((at) => outcome.options?.[at]?.name ?? ""));
  return (
    <div class="tight">
      <h3>{say("The run-off has elected %s.", names)}</h3>
      {doubt && <p class="strong">{doubt}</p>}
      {mayAmend(store.election) || !outcome.run_off ? (
        <Button
          id={`confirm-${index}`}
          look="btn go"
          isDimmed={isBusy}
          act={() => run(() => store.order({ order: "run-off", question: index, winners }))}>
          {say("Record the result")}
        </Button>
      ) : null}
      <Approval election={store.election} />
      <Failure error={error} />
    </div>
  );
}

/** The links between an election and its run-offs. */
export function RunOffLinks({ election }: { election: Election }) {
  const { run_offs: later = [], run_off_of: first } = election;
  if (!first && later.length === 0) return null;
  return (
    <Card title={say("Run-off")}>
      {first && (
        <p>
          <a href={first.url}>{say("This is the run-off of “%s”.", first.title)}</a>{" "}
          {say("Record its winners in that election.")}
        </p>
      )}
      {later.map(({ id, title }) => (
        <a key={id} href={linkTo(id)}>
          {title}
        </a>
      ))}
    </Card>
  );
}

export function OpenSeats(p: OutcomeProps) {
  const [way, setWay] = useState<Way | null>(null);
  const { run_off: missed, options = [] } = p.outcome;
  const those = standing(p.outcome);
  const names = listOf(those.map((option) => option.name));
  const most = Math.max(...those.map((option) => option.votes ?? 0));
  const isTie = !missed || those.filter((option) => option.votes === most).length > missed.seats;
  const mayRecord = !missed || mayAmend(p.store.election);
  const heading = missed
    ? say("A run-off would be between %s.", names)
    : say("There is a tie between %s.", names);
  if (p.store.election.result?.held_until)
    return (
      <div class="inset warn tight">
        <h3>{heading}</h3>
        <p>{say("You can record a lot or set up a run-off once the result is announced.")}</p>
      </div>
    );
  const own = runOffsOf(p);
  const won = own.find(({ winners }) => winners?.length);
  const coming = own.find(({ winners }) => !winners);
  if (won?.winners)
    return (
      <div class="inset warn">
        <Confirm {...p} winners={won.winners} doubt={won.doubt} />
      </div>
    );
  if (coming || p.outcome.waits_for)
    return (
      <p class="inset warn">
        {coming ? (
          <a href={linkTo(coming.id)}>{say("“%s” will decide this.", coming.title)}</a>
        ) : (
          say("This waits for the run-off for “%s”.", p.outcome.waits_for ?? "")
        )}
      </p>
    );
  return (
    <div class="inset warn tight">
      <h3>{heading}</h3>
      {missed && !missed.keeps_majority && (
        <p>{say("Whoever gets the most votes wins. If your rules differ, change the draft.")}</p>
      )}
      {missed?.holders.map(({ option, post }) => (
        <p key={option}>{say("%s has already won “%s”.", options[option]?.name ?? "", post)}</p>
      ))}
      <div class="two">
        <RunOffButton
          {...p}
          label={say("Set up a run-off")}
          note={say("You get a new draft with only these names. Enter its result here.")}
        />
        {isTie && mayRecord && (
          <div class="tight">
            <Button id={`lot-${p.index}`} act={() => setWay("lot")}>
              {say("Settle the tie by lot")}
            </Button>
            <Note>{say("Draw before witnesses, then enter the winner.")}</Note>
          </div>
        )}
      </div>
      {mayRecord && own.length === 0 && (
        <Button id={`run-off-result-${p.index}`} look="word" act={() => setWay("run-off")}>
          {say("Enter the result of the run-off")}
        </Button>
      )}
      {way && <SettleDialog {...p} way={way} close={() => setWay(null)} />}
    </div>
  );
}
