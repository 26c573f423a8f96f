/** The dialog that adds or changes a question. */
import { useState } from "preact/hooks";
import { ChangeDialog } from "../dialog.tsx";
import { Numeric, Pick, Select, Text, Tick } from "../fields.tsx";
import { mistake } from "../refusal.ts";
import { isUnsound, methodName, methodSentence, ranked } from "../setup/sentences.ts";
import type { Problem } from "../types.ts";
import { Note } from "../ui.tsx";
import { say } from "../words.ts";
import { BodyField } from "./body.tsx";
import { answerTo, Doubts } from "./doubts.tsx";
import { hasBase, Majority } from "./majority.tsx";
import { keysOf, NameRuleFields, nameRulesOf, optionsOf } from "./name_rules.tsx";
import type { NameRules } from "./name_rules.tsx";
import { give, numberOf, tidy, tidyLines } from "./orders.ts";
import type { DialogOf } from "./orders.ts";
import { Quorum, quorumOf } from "./quorum.tsx";
import type { QuorumRule } from "./quorum.tsx";
import type { Item, Question } from "./types.ts";

type Kind = "motion" | "people" | "things";
type Key = "text" | "description" | "needed" | "of" | "min_votes" | "tie" | "is_ranked";
interface Form extends Omit<Item, Exclude<keyof Item, Key>> {
  readonly quorum: QuorumRule;
  readonly amount: string;
  readonly isStrict: boolean;
  readonly kind: Kind;
  readonly names: string;
  readonly rules: NameRules;
  readonly method: string;
  readonly seats: number | null;
  /** Null until the chair has chosen, if the members have shares. */
  readonly count: Item["count"] | null;
  readonly as_written?: readonly string[];
  readonly may_win_again?: readonly string[];
}

export interface Fields {
  readonly typed: Form;
  readonly edit: (changes: Partial<Form>) => void;
}

const EMPTY: Form = {
  kind: "motion",
  text: "",
  description: "",
  names: "",
  seats: 1,
  needed: "half",
  amount: "",
  isStrict: false,
  of: "votes",
  min_votes: 0,
  quorum: { amount: "", is_strict: false, is_shares: false, of: "voted" },
  tie: "run-off",
  count: "heads",
  is_ranked: false,
  method: "stv",
  rules: {},
};

const STRICT = "more than "; // The API's prefix for a majority that must be exceeded.

const formOf = (q: Item): Form => ({
  ...q,
  kind: q.names.length === 0 ? "motion" : q.has_things ? "things" : "people",
  names: q.names.join("\n"),
  method: q.method ?? EMPTY.method,
  rules: nameRulesOf(q),
  amount: q.majority?.replace(STRICT, "") ?? "",
  isStrict: q.majority?.startsWith(STRICT) === true,
  quorum: { ...EMPTY.quorum, amount: String(q.quorum || ""), ...q.quorum_rule },
});

const namesOf = (t: Form): string[] => t.names.split("\n").map(tidy).filter(Boolean);

const hasUnsoundRules = (t: Form, method: string): boolean =>
  isUnsound(
    { kind: "people", seats: t.seats ?? 1, options: optionsOf(t.rules, namesOf(t)) },
    method,
  );

/** Converts the form's values to an agenda item, without the settings whose fields are hidden. */
function itemOf(t: Form): object {
  const names = t.kind === "motion" ? [] : namesOf(t);
  const isRanked = t.kind !== "motion" && t.is_ranked;
  if (tidy(t.text) === "") throw mistake("/text", say("Type the question."));
  if (t.kind !== "motion" && names.length === 0)
    throw mistake("/names", say("Type one name on each line."));
  if (t.kind !== "motion" && !t.seats) throw mistake("/seats", say("At least one must win."));
  if (isRanked && hasUnsoundRules(t, t.method))
    throw mistake("/method", say("Nominations for several seats cannot be re-opened with Meek."));
  if (!isRanked && t.count === null) throw mistake("/count", say("Choose how votes are counted."));
  const majority = (t.isStrict && hasBase(t) ? STRICT : "") + tidy(t.amount).replace(/ ?\/ ?/, "/");
  const rules = {
    needed: t.needed,
    ...(t.needed === "other" && { majority }),
    // The usual base is left out, because the typed majority may name another.
    ...(hasBase(t) && t.of !== "votes" && { of: t.of }),
    min_votes: t.kind === "motion" && t.count !== "both" ? t.min_votes : 0,
    tie: t.tie,
    count: t.count,
  };
  return {
    text: tidy(t.text),
    description: tidyLines(t.description),
    ...quorumOf(t.quorum),
    names,
    seats: t.kind === "motion" ? 1 : t.seats,
    has_things: t.kind === "things",
    is_ranked: isRanked,
    as_written: t.as_written ?? [],
    may_win_again: t.may_win_again ?? [],
    ...(isRanked ? { method: t.method } : rules),
    ...(t.kind !== "motion" && keysOf(t.rules, names)),
  };
}

/** Can q be counted by shares as it is? A ranking cannot, and a number would change its meaning. */
export const suitsShares = (q: Item): boolean =>
  !q.is_ranked && q.min_votes === 0 && !Number(q.majority);

export const byShares = (q: Item): object => itemOf({ ...formOf(q), count: "shares" });

/** The item q, with this doubt answered by keeping its text. */
export const keeping = (q: Item, doubt: Problem): object =>
  itemOf({ ...formOf(q), ...answerTo(doubt, q, true) });

function Candidates({ typed: t, edit }: Fields) {
  const setSeats = (seats: number | null): void => {
    const isUsual = t.needed === "most" || t.needed === "half";
    edit({ seats, ...(isUsual && seats ? { needed: seats > 1 ? "most" : "half" } : {}) });
  };
  return (
    <>
      <Text
        at="/names"
        label={t.kind === "people" ? say("Candidates") : say("Options")}
        hint={say("One on each line")}
        rows={5}
        value={t.names}
        set={(names) => edit({ names })}
      />
      <div class="ticks">
        <Numeric
          at="/seats"
          look="inline"
          label={say("How many win?")}
          max={24}
          value={t.seats}
          set={setSeats}
        />
        <Tick
          at="/is_ranked"
          label={say("Members rank them in order of preference")}
          isOn={t.is_ranked}
          set={(isOn) => edit({ is_ranked: isOn })}
        />
      </div>
      <NameRuleFields
        rules={t.rules}
        names={namesOf(t)}
        seats={Number(t.seats)}
        method={t.is_ranked ? t.method : "most"}
        set={(rules) => edit({ rules })}
      />
    </>
  );
}

const Method = ({ typed, edit }: Fields) => (
  <div class="tight">
    <Select
      at="/method"
      label={say("How are the winners found?")}
      value={typed.method}
      choices={ranked.methods
        .filter((m) => !m.is_pairwise)
        .filter((m) => m.name === typed.method || !hasUnsoundRules(typed, m.name))
        .map((m) => [m.name, methodName(m.name)])}
      set={(chosen) => edit({ method: chosen })}
    />
    <Note>{methodSentence({ kind: "people", method: typed.method })}</Note>
  </div>
);

function Shares({ typed: t, edit }: Fields) {
  const counts = [
    ["heads", say("One vote for each member")],
    ["shares", say("By shares")],
    ["both", say("Both ways, which must agree")],
  ] as const;
  return (
    <Select
      at="/count"
      label={say("How are the votes counted?")}
      value={t.count}
      choices={counts}
      set={(count) => edit({ count })}
    />
  );
}

/** Adds a question, or changes `question`. `added` gets the new question's number. */
export function ItemDialog(p: DialogOf & { question?: Question; added?: (n: number) => void }) {
  const { store, question } = p;
  const hasShares = store.election.meeting.has_shares;
  const last = store.election.meeting.agenda.at(-1)?.count ?? "heads";
  const count = last === "heads" && hasShares ? null : last;
  const [typed, setTyped] = useState<Form>(question ? formOf(question) : { ...EMPTY, count });
  const fields = { typed, edit: (changes: Partial<Form>) => setTyped({ ...typed, ...changes }) };
  const isRanked = typed.kind !== "motion" && typed.is_ranked;
  const kinds = [
    ["motion", say("Yes or no")],
    ["people", say("Elect people")],
    ["things", say("Choose among options")],
  ] as const;
  const setKind = (kind: Kind): void =>
    fields.edit({ kind, seats: 1, needed: typed.needed === "most" ? "half" : typed.needed });
  const send = async (revision: number): Promise<void> => {
    const item = itemOf(typed);
    if (question)
      return give(store, { order: "change", question: numberOf(store, question), item }, revision);
    await give(store, { order: "add", item });
    p.added?.(store.election.meeting.agenda.length);
  };
  return (
    <ChangeDialog
      {...p}
      look="roomy"
      send={send}
      title={question ? say("Edit the question") : say("Add a motion or an election")}
      action={question ? say("Save") : say("Add to the agenda")}>
      {question && <Doubts {...fields} question={question} />}
      {question?.amends ? (
        <p>{question.text}</p>
      ) : (
        <>
          <Text
            at="/text"
            look="big"
            label={say("What is the question?")}
            value={typed.text}
            set={(text) => fields.edit({ text })}
          />
          <BodyField
            label={say("Whole text or explanation (optional)")}
            rows={typed.description.length > 150 ? 8 : 2}
            value={typed.description}
            set={(description) => fields.edit({ description })}
          />
          <Pick
            at="/kind"
            look="bare"
            label={say("Kind of question")}
            value={typed.kind}
            choices={kinds}
            set={setKind}
          />
        </>
      )}
      {typed.kind !== "motion" && <Candidates {...fields} />}
      {!isRanked && (hasShares || typed.count !== "heads") && <Shares {...fields} />}
      {isRanked ? <Method {...fields} /> : <Majority {...fields} />}
      <Quorum
        quorum={typed.quorum}
        edit={(quorum) => fields.edit({ quorum })}
        hasShares={hasShares}
      />
    </ChangeDialog>
  );
}
