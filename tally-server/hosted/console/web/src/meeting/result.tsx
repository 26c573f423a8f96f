/** Shows a question's vote counts as bars, and asks whether the winners accept their election. */
import { Button, Chip, Meter } from "../ui.tsx";
import type { Parent, Sign } from "../ui.tsx";
import { number, say } from "../words.ts";
import { optionsOf } from "./orders.ts";
import type { Count, Question, RoomLine, Seat } from "./types.ts";

function signOf(q: Question, seat: Seat | undefined): Sign | null {
  if (seat === "declined") return ["no", "cross", say("Declined")];
  if (seat === "accepted") return ["yes", "tick", say("Accepted")];
  if (seat === "elected") return ["blue", "tick", say("Elected")];
  return seat === "won" && !q.is_motion ? ["yes", "tick", say("Chosen")] : null;
}

const Bar = (
  p: {
    name: string;
    votes: number;
    whole: number;
    mark?: number | undefined;
    isPale: boolean;
    sign?: Sign | null;
  } & Parent,
) => (
  <li>
    <bdi>{p.name}</bdi>
    <Meter part={p.votes} whole={p.whole} mark={p.mark} look={p.isPale ? "pale" : ""} />
    <b>{number(p.votes)}</b>
    <span class="line">
      {p.sign && <Chip sign={p.sign} />}
      {p.children}
    </span>
  </li>
);

type Answer = (accepts: boolean, name: number) => void;

const AnswerButtons = (p: { name: string; index: number; answer: Answer }) => (
  <>
    <Button
      look="btn small"
      id={`accept-${p.index}`}
      label={say("%s accepts", p.name)}
      act={() => p.answer(true, p.index)}>
      {say("Accepts")}
    </Button>
    <Button
      look="btn small"
      id={`decline-${p.index}`}
      label={say("%s declines", p.name)}
      act={() => p.answer(false, p.index)}>
      {say("Declines")}
    </Button>
  </>
);

function Bars(p: { q: Question; figures: Count; isLast: boolean; answer: Answer | undefined }) {
  const { q, figures: c, isLast, answer } = p;
  const seats = q.result?.seats ?? [];
  const rest = c.blank ?? c.exhausted ?? 0;
  const whole = 1.1 * Math.max(...c.votes.map((n) => n ?? 0), rest, c.needed ?? 0);
  return (
    <>
      <ul class={answer ? "tally asking" : "tally"}>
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
                sign={isLast ? signOf(q, seats[i]) : null}>
                {answer && seats[i] === "elected" && (
                  <AnswerButtons name={name} index={i} answer={answer} />
                )}
              </Bar>
            )
          );
        })}
        {(c.blank !== undefined || rest > 0) && (
          <Bar
            name={c.blank === undefined ? say("No further choice") : say("Blank (abstentions)")}
            votes={rest}
            whole={whole}
            isPale
          />
        )}
      </ul>
      {c.needed ? (
        <p class="note">
          {q.count !== "heads" && isLast
            ? say("The line marks the %s shares that were needed.", number(c.needed))
            : say("The line marks the %s votes that were needed.", number(c.needed))}
        </p>
      ) : null}
    </>
  );
}

/** Shows a question's counts as bars. With `answer`, it also asks whether each winner accepts:
 * beside the bars if there is one count and the question is no motion, otherwise above them. */
export function Figures({
  question: q,
  answer,
}: {
  question: Question;
  answer?: Answer | undefined;
}) {
  const { counts = [], details = [] } = q.result ?? {};
  const asksBeside = counts.length === 1 && !q.is_motion;
  // A recount has a first round of its own.
  const round = (i: number): string =>
    counts[i + 1]?.round === 1 ? say("First choices") : say("Round %u", counts[i]?.round ?? i + 1);
  const caption = (i: number): string =>
    q.is_ranked
      ? round(i)
      : i === 0
        ? say("One vote for each member")
        : say("By shares");
  return (
    <>
      {answer && !asksBeside && <Acceptance question={q} answer={answer} />}
      {counts.map((figures, i) => (
        <div class="tight" key={i}>
          {counts.length > 1 && <h2>{caption(i)}</h2>}
          <Bars
            q={q}
            figures={figures}
            isLast={i === counts.length - 1}
            answer={asksBeside ? answer : undefined}
          />
        </div>
      ))}
      {details.length > 0 && <p>{details.join(" ")}</p>}
    </>
  );
}

/** A result that is not recorded yet, as the projector shows it. The first line is the question. */
export function ProjectedResult({ lines }: { lines: readonly RoomLine[] }) {
  const texts = lines.filter((line) => line.permille === undefined).map((line) => line.text);
  return (
    <>
      <p class="lead">{texts.slice(0, 2).join(" ")}</p>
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
      <p class="strong">{texts.slice(2).join(" ")}</p>
    </>
  );
}

function Acceptance({
  question: { names, result },
  answer,
}: {
  question: Question;
  answer: Answer;
}) {
  return (
    <ul class="rows winners">
      {names.map(
        (name, i) =>
          result?.seats[i] === "elected" && (
            <li key={i}>
              <b class="grow">{say("Does %s accept?", name)}</b>
              <AnswerButtons name={name} index={i} answer={answer} />
            </li>
          ),
      )}
    </ul>
  );
}
