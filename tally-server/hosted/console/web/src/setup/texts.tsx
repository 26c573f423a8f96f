/** A ballot's long texts and links: their fields, and how they are shown for reading. */
import { Text } from "../fields.tsx";
import { LONG_TEXT_BYTES } from "../text_limit.ts";
import { Redlined } from "../redlined.tsx";
import type { Draft, Election, Question } from "../types.ts";
import { Note } from "../ui.tsx";
import { say } from "../words.ts";
import { majorityOf, optionNames, ruleSentences, withMethod } from "./sentences.ts";

type Props = Parameters<typeof Text>[0];

export const SHORT_TEXT = 200;

export const LongField = (p: Props) => (
  <Text
    hint={say("(optional)")}
    rows={(p.value ?? "").length > SHORT_TEXT ? 8 : 3}
    maxBytes={LONG_TEXT_BYTES}
    {...p}
  />
);

export const LinkField = (p: Omit<Props, "label">) => (
  <Text
    label={say("Link to further information")}
    hint={say("(optional)")}
    placeholder="https://"
    {...p}
  />
);

/** A long text is folded under its title. */
export function FoldedText({ title, parts }: { title: string; parts: (string | undefined)[] }) {
  const text = parts.filter(Boolean).join("\n");
  if (text === "") return null;
  return (
    <details open={text.length <= SHORT_TEXT}>
      <summary>{title}</summary>
      <Redlined text={text} />
    </details>
  );
}

/** A statement cannot be added after the start, so a forgotten one must be easy to notice. */
function MissingStatements({ q }: { q: Question }) {
  const options = q.options?.filter((option) => !option.is_reopen) ?? [];
  const missing = options.filter(({ statement, link }) => !statement && !link);
  if (missing.length === 0 || missing.length === options.length) return null;
  return <p>{say("There is no statement for %s.", missing.map(({ name }) => name).join("; "))}</p>;
}

/** A question as members get it, after the rules for the posts have changed it. */
export function asked(q: Question, i: number, { slate }: Draft, plan: Election["plan"]) {
  const { unopposed, approval, left_out: out = [], no_vote: skipped } = plan?.slate ?? {};
  const isApproval = approval?.includes(i);
  const isAdded = slate?.unopposed === "vote" && unopposed?.includes(i) && !isApproval;
  const options = [
    ...(q.options ?? []).filter((o) => !out.some((x) => x.question === i && x.name === o.name)),
    ...(isAdded ? [{ name: say("Re-open nominations"), is_reopen: true }] : []),
  ];
  const majority = majorityOf(q) === "most" ? "half" : majorityOf(q);
  const share = q.majority_text ? plan?.majorities?.find((m) => m.question === i) : undefined;
  const base = (share?.of ?? q.majority_of) === "members" ? "members" : "ballots";
  const kept = { min_votes: q.min_votes ?? 0, majority, majority_text: q.majority_text ?? "" };
  const ticks = { ...withMethod("most"), ...kept };
  const changed: Question = { ...q, options, ...(isApproval && { ...ticks, majority_of: base }) };
  return { q: changed, share, noVote: skipped?.includes(i), consequence: plan?.consequences?.[i] };
}

/** The draft's question for each one on the ballot. A spreadsheet form has none. */
export const signedQuestions = ({ ballot = [], draft, form, plan }: Election) =>
  ballot.map(({ draft_question: index }, i) => {
    const q = form ? undefined : draft.questions?.[index ?? i];
    return q && asked(q, index ?? i, draft, plan).q;
  });

export const QuestionDetails = ({ q, noVote, consequence }: ReturnType<typeof asked>) => (
  <>
    <FoldedText title={say("Full text")} parts={[q.description, q.link]} />
    <p>
      {optionNames(q).map((name, i) => [i > 0 && ", ", <bdi key={i}>{name}</bdi>])}
    </p>
    {consequence && <p>{consequence}</p>}
    <Note>
      {noVote ? say("No vote is held for this post.") : ruleSentences(q, consequence).join(" ")}
    </Note>
    {q.kind !== "motion" &&
      q.options?.map(({ name = "", statement, link }, i) => (
        <FoldedText key={i} title={say("Statement of %s", name)} parts={[statement, link]} />
      ))}
    {q.kind !== "motion" && <MissingStatements q={q} />}
  </>
);
