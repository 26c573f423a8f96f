/** The choice to let members vote on paper too. */
import { useEffect, useRef } from "preact/hooks";
import type { Editor } from "../editor.ts";
import { Moment, Numeric, Select, Text, Tick, useField } from "../fields.tsx";
import type { Draft } from "../types.ts";
import { Card, Note } from "../ui.tsx";
import { localMomentOf, localTime, say } from "../words.ts";

export const paperLines = ({ paper }: Draft): string[] =>
  paper
    ? [
        say("Members may send a paper ballot to: %s", paper.address ?? "–"),
        ...(paper.until ? [say("Typing ends on %s.", localMomentOf(paper.until))] : []),
      ]
    : ["–"];

/** The count waits for the end of typing, which can only move later. So the proposal is three hours
 * after the close, or the next noon if that would be at night. */
function usualEnd(closes: Draft["closes"]): string | null {
  if (!closes) return null;
  const later = (hours: number) => localTime(Date.parse(`${closes}Z`) / 1000 + hours * 3600, "UTC");
  const time = closes.slice(11);
  return time >= "09:00" && time <= "18:00" ? later(3) : `${later(6).slice(0, 10)}T12:00`;
}

/** Why this election cannot have paper ballots, or "" if it can. */
function obstacle({ draft, store }: Editor): string {
  const weights = store.election.plan?.weights;
  if (draft.key?.holder === "partners")
    return say("Not with partners: they cannot check what your tellers type.");
  return weights && weights.least !== weights.most
    ? say("Not with unequal weights: a paper's weight could tell whose it is.")
    : "";
}

const PageSize = ({ editor }: { editor: Editor }) => (
  <Select<Draft["page_size"]>
    at="/page_size"
    label={say("Size of printed letters and ballots")}
    value={editor.draft.page_size ?? "a4"}
    choices={[
      ["a4", "A4"],
      ["letter", "US Letter"],
    ]}
    set={(size = "a4") => editor.edit({ page_size: size })}
  />
);

function TellersRules(p: { paper: Draft["paper"]; edit: (change: Draft["paper"]) => void }) {
  return (
    <div class="tight">
      <Tick
        at="/paper/single_entry"
        label={say("Two tellers type each paper, and must agree")}
        isOn={!p.paper?.single_entry}
        set={(isOn) => p.edit({ single_entry: !isOn })}
      />
      <Tick
        at="/paper/invalid_answers"
        label={say("An invalid answer counts as blank, and the paper's other answers still count")}
        isOn={p.paper?.invalid_answers === "blank"}
        set={(isOn) => p.edit({ invalid_answers: isOn ? "blank" : "spoil" })}
      />
      {useField("/paper/invalid_answers").message}
    </div>
  );
}

export function PaperChoice({ editor }: { editor: Editor }) {
  const { paper, closes } = editor.draft;
  const edit = (change: Draft["paper"]): void => editor.edit({ paper: { ...paper, ...change } });
  const until = usualEnd(closes);
  const proposed = useRef(until);
  useEffect(() => {
    if (until !== proposed.current && paper?.until === proposed.current) edit({ until });
    proposed.current = until;
  }, [until]);
  const why = obstacle(editor);
  const { attributes, message } = useField("/paper");
  return (
    <Card title={say("Paper ballots")}>
      <div class="tight" {...attributes}>
        <Tick
          at="/paper/on"
          label={say("Members may also vote on paper")}
          isOn={Boolean(paper)}
          isDisabled={!paper && why !== ""}
          set={(isOn) => editor.edit({ paper: isOn ? { until, invalid_answers: "blank" } : null })}
        />
        {message || (why && <Note>{why}</Note>)}
      </div>
      {paper && (
        <>
          <p>
            {say(
              "Your tellers check the envelopes in, and type the papers. Nobody can verify their " +
                "work online, so the result says how many ballots rest on them.",
            )}
          </p>
          <Text
            at="/paper/address"
            label={say("Where do members send or bring their papers?")}
            value={paper.address}
            set={(address) => edit({ address })}
          />
          <div class="two">
            <Moment
              at="/paper/until"
              label={say("Typing ends, and the votes are counted")}
              value={paper.until}
              set={(time) => edit({ until: time })}
            />
            <Numeric
              at="/paper/limit"
              label={say("Most papers allowed")}
              hint={say("(optional)")}
              max={10000}
              value={paper.limit || null}
              set={(limit) => edit({ limit: limit ?? 0 })}
            />
          </div>
          <Note>{say("You can give the tellers more time later, but cannot count earlier.")}</Note>
          <TellersRules paper={paper} edit={edit} />
        </>
      )}
      {(paper || Boolean(editor.store.election.plan?.letters)) && <PageSize editor={editor} />}
    </Card>
  );
}
