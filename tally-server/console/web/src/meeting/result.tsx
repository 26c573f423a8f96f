/** A question's figures as bars, and the winners' answers. */
import { Button, Chip, Meter } from "../ui.tsx";
import type { Sign } from "../ui.tsx";
import { number, say } from "../words.ts";
import { optionsOf } from "./orders.ts";
import type { Count, Question, RoomLine, Seat } from "./types.ts";

function signOf(q: Question, seat: Seat | undefined): Sign | null {
  if (seat === "declined") return ["no", "cross", say("Declined")];
  if (seat === "accepted") return ["yes", "tick", say("Accepted")];
  if (seat === "elected") return ["blue", "tick", say("Elected")];
  return seat === "won" && !q.is_motion ? ["yes", "tick", say("Chosen")] : null;
}

const Bar = (p: {
  name: string;
  votes: number;
  whole: number;
  mark?: number | undefined;
  isPale: boolean;
  sign?: Sign | null;
}) => (
  <li>
    <bdi>{p.name}</bdi>
    <Meter part={p.votes} whole={p.whole} mark={p.mark} look={p.isPale ? "pale" : ""} />
    <b>{number(p.votes)}</b>
    <span>{p.sign && <Chip sign={p.sign} />}</span>
  </li>
);

function Bars({ q, figures: c, isLast }: { q: Question; figures: Count; isLast: boolean }) {
  const seats = q.result?.seats ?? [];
  const rest = c.blank ?? c.exhausted ?? 0;
  const whole = 1.1 * Math.max(...c.votes.map((n) => n ?? 0), rest, c.needed ?? 0);
  return (
    <>
      <ul class="tally">
        {optionsOf(q).map((name, i) => {
          const votes = c.votes[i] ?? null;
          return (
            votes !== null && (
              <Bar
                key={i}
                name={name}
                votes={votes}
                whole={whole}
                isPale={seats[i] === "none"}
                mark={q.is_motion && i > 0 ? undefined : c.needed}
                sign={isLast ? signOf(q, seats[i]) : null}
              />
            )
          );
        })}
        {(c.blank !== undefined || rest > 0) && (
          <Bar
            name={c.blank === undefined ? say("No further choice") : say("Abstentions")}
            votes={rest}
            whole={whole}
            isPale
          />
        )}
      </ul>
      {c.needed ? (
        <p class="note">{say("The line marks the %s votes that were needed.", number(c.needed))}</p>
      ) : null}
    </>
  );
}

export function Figures({ question: q }: { question: Question }) {
  const { counts = [], details = [] } = q.result ?? {};
  const caption = (i: number): string =>
    q.is_ranked
      ? say("Round %u", i + 1)
      : i === 0
        ? say("One vote for each member")
        : say("By shares");
  return (
    <>
      {counts.map((figures, i) => (
        <div class="tight" key={i}>
          {counts.length > 1 && <h2>{caption(i)}</h2>}
          <Bars q={q} figures={figures} isLast={i === counts.length - 1} />
        </div>
      ))}
      {details.length > 0 && <p>{details.join(" ")}</p>}
    </>
  );
}

/** A result that is not recorded yet, as the projector shows it. The first line is the question. */
export function Room({ lines }: { lines: readonly RoomLine[] }) {
  const texts = lines.filter((line) => line.permille === undefined);
  return (
    <>
      <p class="lead">
        {texts
          .slice(0, 2)
          .map((line) => line.text)
          .join(" ")}
      </p>
      <ul class="tally posted">
        {lines.map(
          (line, i) =>
            line.permille !== undefined && (
              <li key={i}>
                <bdi>{line.text}</bdi>
                <Meter part={line.permille} whole={1000} />
                <b>{line.figure}</b>
              </li>
            ),
        )}
      </ul>
      <p class="strong">
        {texts
          .slice(2)
          .map((line) => line.text)
          .join(" ")}
      </p>
    </>
  );
}

/** A row for each winner who has not answered. */
export function Acceptance(p: {
  question: Question;
  answer: (accepts: boolean, name: number) => void;
}) {
  const { names, result } = p.question;
  return (
    <ul class="rows winners">
      {names.map(
        (name, i) =>
          result?.seats[i] === "elected" && (
            <li key={i}>
              <b class="grow">{say("Does %s accept?", name)}</b>
              <Button
                look="btn small"
                id={`accept-${i}`}
                label={say("%s accepts", name)}
                act={() => p.answer(true, i)}>
                {say("Accepts")}
              </Button>
              <Button
                look="btn small"
                id={`decline-${i}`}
                label={say("%s declines", name)}
                act={() => p.answer(false, i)}>
                {say("Declines")}
              </Button>
            </li>
          ),
      )}
    </ul>
  );
}
