/** An agenda item's caps and re-opened nominations, edited with the controls of an election. */
import { mistake } from "../refusal.ts";
import { Groups } from "../setup/groups.tsx";
import { ReopenField, ReopenNotice } from "../setup/reopen.tsx";
import type { Question } from "../types.ts";
import { say } from "../words.ts";
import type { Item } from "./types.ts";

/** The options are matched to the typed names by name. */
export type NameRules = Pick<Question, "options" | "groups" | "no_further_places">;

export const nameRulesOf = ({ names, reopen, caps = [], ...item }: Item): NameRules => ({
  no_further_places: item.no_further_places ?? false,
  groups: caps.map(({ name, max }) => ({ name, max })),
  options: names.map((name) => ({
    name,
    is_reopen: name === reopen,
    group: caps.find((cap) => cap.names.includes(name))?.name ?? "",
  })),
});

/** A name that is corrected on its line keeps its category and its mark. */
export const optionsOf = ({ options = [] }: NameRules, names: string[]) =>
  names.map((name, i) => {
    const isCorrected = options.length === names.length && !names.includes(options[i]?.name ?? "");
    return { ...(options.find((o) => o.name === name) ?? (isCorrected ? options[i] : {})), name };
  });

/** The keys `reopen`, `caps` and `no_further_places` of an agenda item. */
export function keysOf(rules: NameRules, names: string[]): object {
  const options = optionsOf(rules, names);
  const caps = rules.groups?.map(({ name, max }, i) => {
    const members = options.filter((option) => option.group === name).map((option) => option.name);
    if (typeof max !== "number" || members.length === 0)
      throw mistake(`/groups/${i}`, say("Give this category a number of seats and some names."));
    return { name, max, names: members };
  });
  const reopen = options.find((option) => option.is_reopen)?.name;
  return { caps, reopen, no_further_places: rules.no_further_places };
}

export function NameRuleFields(p: {
  rules: NameRules;
  names: string[];
  method: string;
  seats: number;
  set: (rules: NameRules) => void;
}) {
  const options = optionsOf(p.rules, p.names);
  const q: Question = { ...p.rules, kind: "people", method: p.method, seats: p.seats, options };
  const fields = { q, at: "", edit: (changes: NameRules) => p.set({ ...q, ...changes }) };
  return (
    <>
      <ReopenNotice {...fields} />
      <details open={Boolean(q.groups?.length)}>
        <summary id="name-rules">{say("More rules")}</summary>
        <div class="stack">
          <ReopenField {...fields} />
          <Groups {...fields} hasCapsOnly />
        </div>
      </details>
    </>
  );
}
