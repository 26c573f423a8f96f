/** The questions that the server may ask before an election or a meeting starts. */
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Pick, Tick, toggled } from "./fields.tsx";
import { useServer } from "./frame.tsx";
import type { Problem } from "./types.ts";
import { Inset } from "./ui.tsx";
import { say } from "./words.ts";

/** Must the problem be solved before the start dialog? That dialog asks about the others. */
export const isObstacle = (p: Problem): boolean => p.blocks === true && p.accept === undefined;

/** Returns the questions, and the order `start` with the answers so far. */
export function useStartQuestions(
  problems: readonly Problem[],
): [ComponentChildren, { order: "start" }] {
  const gap = problems.find(({ code }) => code === "started-before");
  const lacksBackup = useServer().backup === "waived";
  const [before, setBefore] = useState<"no" | "yes" | null>(null);
  const [isAccepted, setAccepted] = useState(false);
  const [accepted, setAnswers] = useState<readonly string[]>([]);
  const questions = (
    <>
      {problems.map(
        ({ accept, what, next }, i) =>
          accept !== undefined && (
            <div
              key={accept}
              class="inset warn tight"
              tabIndex={-1}
              data-refused={accepted.includes(accept) ? undefined : ""}>
              <p>
                {what} {next}
              </p>
              <Tick
                at={`/accept/${i}`}
                label={say("I accept this risk")}
                isOn={accepted.includes(accept)}
                set={(isOn) => setAnswers(toggled(accepted, accept, isOn))}
              />
            </div>
          ),
      )}
      {gap && (
        <div class="stack" tabIndex={-1} data-refused={before ? undefined : ""}>
          <Inset icon="warning">
            {gap.what} {gap.next}
          </Inset>
          <Pick
            at="/started_before"
            label={say("Had you already started this election?")}
            value={before}
            set={setBefore}
            choices={[
              ["no", say("No, this is the first time")],
              ["yes", say("Yes, or I do not know")],
            ]}
          />
        </div>
      )}
      {lacksBackup && (
        <div class="stack" tabIndex={-1} data-refused={isAccepted ? undefined : ""}>
          <Inset icon="warning">
            {say("This server has no backup on another computer. If it fails, all votes are lost.")}
          </Inset>
          <Tick
            at="/without_backup"
            label={say("Start without a backup")}
            isOn={isAccepted}
            set={setAccepted}
          />
        </div>
      )}
    </>
  );
  const answers = {
    ...(gap && before && { started_before: before === "yes" }),
    ...(accepted.length > 0 && { accept: accepted }),
    ...(isAccepted && { without_backup: true }),
  };
  return [questions, { order: "start", ...answers }];
}
