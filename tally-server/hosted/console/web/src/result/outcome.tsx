/** The result of one question. */
import { Redlined } from "../redlined.tsx";
import { RoundsBar, RoundsTable } from "./rounds.tsx";
import { isOpen, OpenSeats, optionsOf } from "./run_off.tsx";
import type { OutcomeProps } from "./run_off.tsx";
import type { Outcome } from "../types.ts";
import { Card, Chip, Meter, Paragraphs } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { count, say, weightOf } from "../words.ts";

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
        const plain = isMotion && votes === null ? null : signOf(status, kind, at);
        const sign: Sign | null = plain && outcome.doubt ? ["no", "info", plain[2]] : plain;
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
      (question?.majority_of ?? (question?.majority_text ? "" : "votes")) === "votes" &&
      say("The majority is counted out of the %s votes for Yes or No.", cast),
    blank && blankNote(p, blank),
  ];
  return (
    <Card>
      <h2 class="outcome">
        <small>{text}</small> {headline}
      </h2>
      {outcome.doubt && <p class="inset doubt">{outcome.doubt}</p>}
      {outcome.decisions?.map((decision) => (
        <p key={decision} class="inset strong">
          {decision}
        </p>
      ))}
      <Tally outcome={outcome} kind={kind} />
      {vacant && (
        <p class="inset warn">{count("%u seat stays vacant.", "%u seats stay vacant.", vacant)}</p>
      )}
      <div class="lines note">
        <Paragraphs texts={[notes.filter(Boolean).join(" "), ...summary]} />
      </div>
      {isOpen(outcome) && <OpenSeats {...p} />}
      <div class="folds">
        <Adopted outcome={outcome} />
        {outcome.previous?.map((earlier, i) => (
          <details key={i}>
            <summary id={`count-${p.index}-${i}`}>
              {say("Count %u, which a later one replaced", i + 1)}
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
