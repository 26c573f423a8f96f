/** The result of one question, and the ways to settle a tie. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import { Group, Text, Tick, toggled } from "../fields.tsx";
import { useServer } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { create } from "../list.tsx";
import { Redlined } from "../redlined.tsx";
import { mistake } from "../refusal.ts";
import { RoundsBar, RoundsTable } from "./rounds.tsx";
import { Approval } from "../running/orders.tsx";
import type { Store } from "../store.ts";
import type { Outcome } from "../types.ts";
import { Button, Card, Chip, Failure, Meter, Note, Paragraphs } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, listOf, say, weightOf } from "../words.ts";

interface OutcomeProps {
  readonly store: Store;
  readonly outcome: Outcome;
  readonly index: number;
}

/** The options with their numbers on the ballot. */
const optionsOf = ({ options = [] }: Outcome) => options.map((option, at) => ({ ...option, at }));
/** The tied options, except those that win however the tie is settled. */
const tiedIn = (outcome: Outcome) =>
  optionsOf(outcome).filter((option) => option.outcome === "tied" && !option.wins_anyway);
export const hasTie = (outcome: Outcome): boolean => tiedIn(outcome).length > 0;

type Way = "lot" | "run-off";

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
  // A result that release 0.4.0 saved has no `tie`. One winner at a time is always possible.
  const seats = outcome.tie?.seats ?? 1;
  const task = isLot
    ? count("Tick the %u name that was drawn.", "Tick the %u names that were drawn.", seats)
    : count("Tick the %u winner of the run-off.", "Tick the %u winners of the run-off.", seats);
  const order = () => {
    if (winners.length !== seats) throw mistake("/winners", task);
    return { order: way, question: index, winners, reason: reason.trim() };
  };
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
          : say("It becomes part of this election's public result.")}{" "}
        {say("This cannot be undone.")}
      </p>
      <Paragraphs texts={limitsOf(outcome)} />
      <Group at="/winners" label={task}>
        {tiedIn(outcome).map(({ name, at }) => (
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

function Tie(p: OutcomeProps) {
  const [way, setWay] = useState<Way | null>(null);
  const { run, isBusy, error } = useAction();
  const { id, kind } = p.store.election;
  const names = listOf(tiedIn(p.outcome).map((option) => option.name));
  if (p.store.election.result?.held_until)
    return (
      <div class="inset warn tight">
        <h3>{say("There is a tie between %s.", names)}</h3>
        <p>{say("You can record a lot or set up a run-off once the result is announced.")}</p>
      </div>
    );
  return (
    <div class="inset warn tight">
      <h3>{say("There is a tie between %s.", names)}</h3>
      <p>{say("Settle it as your organisation's rules say.")}</p>
      <div class="two">
        {useServer().may_create && (
          <div class="tight">
            <Button
              id={`run-off-${p.index}`}
              isDimmed={isBusy}
              act={() => run(() => create({ kind, copy_of: id, run_off: p.index }))}>
              {say("Set up a run-off")}
            </Button>
            <Note>{say("You get a new draft with only these names. Enter its result here.")}</Note>
          </div>
        )}
        <div class="tight">
          <Button id={`lot-${p.index}`} act={() => setWay("lot")}>
            {say("Settle the tie by lot")}
          </Button>
          <Note>{say("Draw before witnesses, then enter the winner.")}</Note>
        </div>
      </div>
      <Button id={`run-off-result-${p.index}`} look="word" act={() => setWay("run-off")}>
        {say("Enter the result of the run-off")}
      </Button>
      <Failure error={error} />
      {way && <SettleDialog {...p} way={way} close={() => setWay(null)} />}
    </div>
  );
}

function signOf(outcome: string | undefined, kind: string | undefined, at: number): Sign | null {
  if (kind === "motion") {
    if (at > 0) return null;
    return outcome === "elected"
      ? ["yes", "tick", say("Carried")]
      : ["no", "cross", say("Not carried")];
  }
  if (outcome === "elected")
    return ["yes", "tick", kind === "people" ? say("Elected") : say("Chosen")];
  if (outcome === "tied") return ["wait", "equal", say("Tied")];
  return outcome === "withdrawn" ? ["", "stop", say("Withdrawn")] : null;
}

const blankNote = ({ store, outcome }: OutcomeProps, blank: number): string =>
  store.election.plan?.weights
    ? say("The blank ballots had a total weight of %s.", weightOf(blank, outcome.decimals))
    : count("%u ballot was blank.", "%u ballots were blank.", blank);

function Adopted({ outcome: { adopted } }: Pick<OutcomeProps, "outcome">) {
  if (!adopted) return null;
  return (
    <details open={adopted.length <= 600}>
      <summary>{say("Adopted text")}</summary>
      <Redlined text={adopted} />
    </details>
  );
}

/** A sort key: 1 for winners, 0 for tied options, -1 for the rest. */
const rank = (o: ReturnType<typeof optionsOf>[number]): number =>
  o.wins_anyway ? 1 : ["tied", "elected"].indexOf(o.outcome ?? "");

const hasRounds = ({ options = [] }: Outcome): boolean => options.some((option) => option.rounds);
const castIn = ({ options = [] }: Outcome): number =>
  options.reduce((sum, option) => sum + (option.votes ?? 0), 0);

function Tally({ outcome, kind }: { outcome: Outcome; kind: string | undefined }) {
  const { needed, decimals, chart } = outcome;
  const isMotion = kind === "motion";
  const options = optionsOf(outcome).map((option) => {
    const position = chart?.bars.findIndex((bar) => bar.option === option.at) ?? 0;
    const order = position < 0 ? Number.MAX_SAFE_INTEGER : (option.place ?? position);
    return { ...option, order, bar: chart?.bars[position] };
  });
  const totals = isMotion ? [castIn(outcome)] : options.map((option) => option.votes ?? 0);
  const whole = Math.max(needed ?? 0, ...totals);
  if (!isMotion)
    options.sort(
      (a, b) => rank(b) - rank(a) || a.order - b.order || (b.votes ?? 0) - (a.votes ?? 0),
    );
  return (
    <ul class="tally">
      {options.map(({ name, votes, place, label, outcome: own, at, bar, wins_anyway }) => {
        const status = wins_anyway ? "elected" : own;
        // A motion whose figures are withheld has neither passed nor failed.
        const sign = isMotion && votes === null ? null : signOf(status, kind, at);
        const look = sign?.[0] || "pale";
        // First choices could put a loser ahead of a winner.
        const n = hasRounds(outcome) || (own === "withdrawn" && !votes) ? null : (votes ?? null);
        return (
          <li key={at}>
            <span class={sign?.[0] ? "strong" : ""}>
              <bdi>{name}</bdi> <span class="note">{bar?.note}</span>
              {label && (wins_anyway || !sign) && <div class="note">{label}</div>}
            </span>
            <span>
              {chart && bar && <RoundsBar ends={bar.ends} quota={chart.quota} look={look} />}
              {n !== null && (
                <Meter part={n} whole={whole} look={look} mark={isMotion && at > 0 ? 0 : needed} />
              )}
            </span>
            <b>{n === null ? (bar?.votes ?? (place && `${place}.`)) : weightOf(n, decimals)}</b>
            <span>
              {sign && !wins_anyway && (
                <Chip sign={[sign[0], sign[1], (!isMotion && label) || sign[2]]} />
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

export function OutcomeCard(p: OutcomeProps) {
  const { outcome } = p;
  const { draft, form, ballot } = p.store.election;
  const { text, blank, needed, decimals, vacant_seats: vacant, summary = [] } = outcome;
  const [headline, ...lines] = outcome.lines ?? [];
  const typed = ballot?.[p.index]?.draft_question ?? p.index;
  const question = form ? undefined : draft.questions?.[typed];
  const kind = form ? "options" : question?.kind;
  const cast = weightOf(castIn(outcome), decimals);
  const notes = [
    outcome.chart?.caption,
    needed && say("Votes needed: %s.", weightOf(needed, decimals)),
    kind === "motion" &&
      needed &&
      (question?.majority_of ?? "votes") === "votes" &&
      say("The majority is counted out of the %s votes for Yes or No.", cast),
    blank && blankNote(p, blank),
  ];
  return (
    <Card>
      <h2 class="outcome">
        <small>{text}</small> {headline}
      </h2>
      <Tally outcome={outcome} kind={kind} />
      {vacant && (
        <p class="inset warn">{count("%u seat stays vacant.", "%u seats stay vacant.", vacant)}</p>
      )}
      <div class="lines note">
        <Paragraphs texts={[notes.filter(Boolean).join(" "), ...summary]} />
      </div>
      {hasTie(outcome) && <Tie {...p} />}
      <div class="folds">
        <Adopted outcome={outcome} />
        {outcome.previous?.map((earlier, i) => (
          <details key={i}>
            <summary id={`count-${p.index}-${i}`}>
              {say("Count %u, before a winner declined", i + 1)}
            </summary>
            <Tally outcome={earlier} kind={kind} />
          </details>
        ))}
        {/* A result that an older release saved has neither a summary nor a chart. */}
        <details open={!outcome.summary}>
          <summary>
            {hasRounds(outcome) ? say("Exact figures, round by round") : say("The count")}
          </summary>
          {hasRounds(outcome) && <RoundsTable outcome={outcome} />}
          <div class="lines note">
            <Paragraphs texts={lines.filter((line) => !summary.includes(line))} />
          </div>
        </details>
      </div>
    </Card>
  );
}
