/** The editor of one question. */
import { useRef, useState } from "preact/hooks";
import { idOf, Numeric, Pick, Select, Text, Tick } from "../fields.tsx";
import { LINE_BYTES } from "../text_limit.ts";
import type { Majority, Question } from "../types.ts";
import { Button, Note } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { say } from "../words.ts";
import { AsWritten } from "./as_written.tsx";
import { Groups } from "./groups.tsx";
import { Methods } from "./methods.tsx";
import { NameOrder, Options, PostField } from "./options.tsx";
import { ReopenField, ReopenNotice } from "./reopen.tsx";
import {
  baseName,
  isRanked,
  isStv,
  majorityName,
  majorityOf,
  methodOf,
  pointsOf,
  seatsOf,
  ticksOf,
} from "./sentences.ts";
import { LinkField, LongField } from "./texts.tsx";

export interface QuestionProps {
  readonly q: Question;
  /** The question's JSON pointer. */
  readonly at: string;
  readonly edit: (changes: Partial<Question>) => void;
}

/** A new motion has no majority until the organiser gives one. */
export const UNDECIDED = { majority: null, majority_of: null } as const;

const MAX_OPTIONS = 128;
const MAJORITY_BYTES = 200;
const MAJORITIES: readonly Majority[] = ["half", "two-thirds", "three-quarters"];
const BASES = ["votes", "ballots", "members"] as const;

const Seats = ({ q, at, edit }: QuestionProps) => (
  <div class="line seats">
    <Numeric
      at={`${at}/seats`}
      label={q.kind === "people" ? say("Seats") : say("Winners")}
      look="inline"
      max={MAX_OPTIONS}
      placeholder="1"
      value={q.seats === 0 ? null : seatsOf(q)}
      set={(n) => edit({ seats: n ?? 0 })}
    />
    <Button
      look="round"
      icon="minus"
      label={say("One seat less")}
      isDimmed={seatsOf(q) <= 1}
      act={() => edit({ seats: seatsOf(q) - 1 })}
    />
    <Button
      id={idOf(`${at}/more`)}
      look="round"
      icon="plus"
      label={say("One seat more")}
      isDimmed={seatsOf(q) >= MAX_OPTIONS}
      act={() => edit({ seats: seatsOf(q) + 1 })}
    />
  </div>
);

const Points = ({ q, at, edit }: QuestionProps) => (
  <Numeric
    at={`${at}/points`}
    label={say("Most points for one choice")}
    max={100}
    placeholder={String(pointsOf(q))}
    value={q.points || null}
    set={(n) => edit({ points: n ?? 0 })}
  />
);

/** A motion has no answer until the organiser gives one, because only the bylaws know it. Nor do
 * several posts whose majorities differ (`isMixed`). */
export function MajorityFields(p: QuestionProps & { label?: string; isMixed?: boolean }) {
  const { q, at, edit, label = say("What share does a winner need?") } = p;
  const isMotion = q.kind === "motion";
  const [isOtherChosen, setOtherChosen] = useState(false);
  const usual = q.majority === null ? null : majorityOf(q);
  const majority = isOtherChosen || q.majority_text ? "other" : usual;
  const choices = (isMotion ? MAJORITIES : (["most", ...MAJORITIES] as const)).map(
    (m) => [m, majorityName(m)] as const,
  );
  return (
    <div class="tight">
      <Pick
        at={`${at}/majority`}
        label={isMotion ? say("How many must say yes?") : label}
        value={p.isMixed && !isOtherChosen ? null : majority}
        choices={[...choices, ["other", say("Another majority")] as const]}
        set={(chosen) => {
          setOtherChosen(chosen === "other");
          if (chosen !== "other") edit({ majority: chosen, majority_text: "" });
        }}
      />
      {majority === "other" && (
        <Text
          at={`${at}/majority_text`}
          label={say("Which one? For example: %s", "3/5; 60%; > 2/3")}
          maxBytes={MAJORITY_BYTES}
          value={q.majority_text}
          set={(text) => edit({ majority_text: text })}
        />
      )}
      {isMotion && majority && majority !== "most" && majority !== "other" && (
        <Note>
          {say(
            "For example, out of 300, at least %u must say yes.",
            { half: 151, "two-thirds": 200, "three-quarters": 225 }[majority],
          )}
        </Note>
      )}
      {majority !== "most" && (
        <Pick
          at={`${at}/majority_of`}
          label={say("A majority of what?")}
          value={q.majority_of === undefined && majority !== "other" ? "votes" : q.majority_of}
          choices={BASES.map((base) => [base, baseName(base)])}
          set={(base) => edit({ majority_of: base })}
        />
      )}
    </div>
  );
}

const Answers = ({ q, at, edit }: QuestionProps) => (
  <div class="two">
    {(["yes_text", "no_text"] as const).map((key, i) => (
      <Text
        key={key}
        at={`${at}/${key}`}
        label={i === 0 ? say("Answer in favour") : say("Answer against")}
        placeholder={i === 0 ? say("Yes") : say("No")}
        maxBytes={LINE_BYTES}
        value={q[key]}
        set={(text) => edit({ [key]: text })}
      />
    ))}
  </div>
);

const Description = ({ q, at, edit }: QuestionProps) => (
  <LongField
    at={`${at}/description`}
    label={q.kind === "motion" ? say("Full text") : say("Explanation for members")}
    value={q.description}
    set={(description) => edit({ description })}
  />
);

function MoreRules(p: QuestionProps) {
  const { q, at, edit } = p;
  const method = q.kind === "motion" ? null : methodOf(q);
  const choices = {
    at: `${at}/choices`,
    max: MAX_OPTIONS,
    value: q.choices || null,
    set: (n: number | null) => edit({ choices: n ?? 0 }),
  };
  return (
    <details>
      <summary id={idOf(`${at}/details`)}>
        {method ? say("Explanation and further rules") : say("Link and further rules")}
      </summary>
      <div class="stack">
        {method ? <Description {...p} /> : <Answers {...p} />}
        <LinkField at={`${at}/link`} value={q.link} set={(link) => edit({ link })} />
        {method === "most" && (
          <Numeric
            {...choices}
            label={say("How many may a member tick?")}
            placeholder={String(ticksOf(q))}
          />
        )}
        {method === "points" && (
          <Numeric
            {...choices}
            label={say("Points that a member has in total")}
            hint={say("(optional)")}
          />
        )}
        {method === "most" && <MajorityFields {...p} />}
        {method && <ReopenField {...p} />}
        {!isRanked(q) && (
          <>
            <Numeric
              at={`${at}/min_votes`}
              label={say("Fewest votes needed to win")}
              hint={say("(optional)")}
              max={1_000_000}
              value={q.min_votes || null}
              set={(n) => edit({ min_votes: n ?? 0 })}
            />
            <Tick
              at={`${at}/allows_blank`}
              label={say("Members may leave this question blank")}
              isOn={q.allows_blank ?? true}
              set={(isOn) => edit({ allows_blank: isOn })}
            />
          </>
        )}
      </div>
    </details>
  );
}

const kinds = () =>
  [
    ["people", say("Elect people")],
    ["motion", say("Yes or no")],
    ["options", say("Choose between options")],
  ] as const;

/** The card that edits one question. The children are the buttons that move and remove it. */
export function QuestionCard({
  q,
  index,
  set,
  children,
}: Parent & { q: Question; index: number; set: (q: Question) => void }) {
  const at = `/questions/${index}`;
  const p: QuestionProps = { q, at, edit: (changes) => set({ ...q, ...changes }) };
  // A motion has no options. They are kept here, so that a wrong click loses no typing.
  const options = useRef(q.options ?? []);
  const setKind = (kind: Question["kind"]): void => {
    const fresh: Question = { ...q, kind, seats: 1, choices: 0, method: "most" };
    delete fresh.majority;
    delete fresh.majority_text;
    delete fresh.majority_of;
    if (kind === "motion") Object.assign(fresh, UNDECIDED);
    if (q.kind !== "motion") options.current = q.options ?? [];
    if (!q.post) fresh.options = kind === "motion" ? [] : options.current;
    set(kind === "motion" || q.kind === "motion" ? fresh : { ...q, kind });
  };
  return (
    <section class="card" id={idOf(at)}>
      <div class="line wrap">
        <h2 class="grow">{say("Question %u", index + 1)}</h2>
        <Select
          at={`${at}/kind`}
          label={say("Kind of question")}
          look="bare"
          value={q.kind}
          choices={kinds()}
          set={setKind}
        />
        {children}
      </div>
      <Text
        at={`${at}/text`}
        label={say("Wording of question %u", index + 1)}
        look="bare big"
        placeholder={
          q.kind === "motion"
            ? say("For example: Shall the fee rise?")
            : say("For example: Who shall join the board?")
        }
        maxBytes={LINE_BYTES}
        value={q.text}
        set={(text) => p.edit({ text })}
      />
      <AsWritten {...p} part="text" />
      {q.kind === "motion" && <Description {...p} />}
      {q.kind === "motion" ? (
        <MajorityFields {...p} />
      ) : (
        <>
          <Options {...p} />
          {q.kind === "people" && <PostField {...p} />}
          <ReopenNotice {...p} />
          <AsWritten {...p} part="options" />
          <NameOrder {...p} />
          <Seats {...p} />
          <Groups {...p} hasCapsOnly={isStv(q)} />
          <Methods {...p} />
          {methodOf(q) === "points" && <Points {...p} />}
        </>
      )}
      <MoreRules {...p} />
    </section>
  );
}
