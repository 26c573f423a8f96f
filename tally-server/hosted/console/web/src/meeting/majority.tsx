/** The fields for the majority that an agenda item needs, and for ties. */
import { Numeric, Pick, Select, Text, Tick } from "../fields.tsx";
import { say } from "../words.ts";
import type { Fields } from "./item_form.tsx";

/** Whether the majority is a fraction, and so needs a total to be calculated from. */
export const hasBase = (t: Fields["typed"]): boolean =>
  t.needed === "other" ? /[^\d\s]/.test(t.amount) : t.needed !== "most";

const OtherMajority = ({ typed: t, edit }: Fields) => (
  <>
    <Text
      at="/majority"
      label={say("Which one? For example: %s", "3/5; 60%; 30")}
      value={t.amount}
      set={(amount) => edit({ amount })}
    />
    {hasBase(t) && (
      <Tick
        at="/majority-strict"
        label={say("It must be more than %s", t.amount)}
        isOn={t.isStrict}
        set={(isStrict) => edit({ isStrict })}
      />
    )}
  </>
);

export function Majority({ typed: t, edit }: Fields) {
  const majorities = [
    ["half", say("More than half")],
    ["two-thirds", say("Two thirds")],
    ["three-quarters", say("Three quarters")],
    ["other", say("Another majority")],
  ] as const;
  const most = t.kind !== "motion" || t.needed === "most";
  const bases = [
    ["votes", say("The votes cast, without abstentions")],
    ["ballots", say("All ballots, including abstentions")],
    ["present", say("All who are present or represented")],
    ["members", say("All members")],
  ] as const;
  const ties = [
    ["run-off", say("A run-off")],
    ["lot", say("Drawing lots")],
  ] as const;
  return (
    <>
      <Pick
        at="/needed"
        label={say("What is needed to win?")}
        value={t.needed}
        choices={most ? [["most", say("Most votes")] as const, ...majorities] : majorities}
        set={(needed) => edit({ needed })}
      />
      {t.needed === "other" && <OtherMajority typed={t} edit={edit} />}
      {hasBase(t) && (
        <Select
          at="/of"
          label={say("Calculated from")}
          value={t.of}
          choices={bases}
          set={(of) => edit({ of })}
        />
      )}
      {t.kind !== "motion" && (
        <Pick
          at="/tie"
          label={say("What decides a tie?")}
          value={t.tie}
          choices={ties}
          set={(tie) => edit({ tie })}
        />
      )}
      {t.kind === "motion" && t.count !== "both" && (
        <Numeric
          at="/min_votes"
          look="inline"
          label={
            t.count === "shares" ? say("Fewest shares in favour") : say("Fewest votes in favour")
          }
          max={1000000}
          value={t.min_votes || null}
          hint={say("Optional")}
          set={(n) => edit({ min_votes: n ?? 0 })}
        />
      )}
    </>
  );
}
