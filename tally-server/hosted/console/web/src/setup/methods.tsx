/** The choice of a counting method. The two usual ones are shown, and the others are folded. */
import { Choice, Group, idOf, Tick } from "../fields.tsx";
import type { Method } from "../types.ts";
import { say } from "../words.ts";
import type { QuestionProps } from "./question.tsx";
import {
  isPairwise,
  isUnsound,
  methodName,
  methodOf,
  methodSentence,
  ranked,
  withMethod,
} from "./sentences.ts";

const USUAL_METHODS: readonly Method[] = ["most", "stv"];

export function Methods({ q, at, edit }: QuestionProps) {
  const others = [...ranked.methods.map(({ name }) => name), "points"].filter(
    (method) => !USUAL_METHODS.includes(method) && (method === q.method || !isUnsound(q, method)),
  );
  const choice = (method: Method) => (
    <Choice
      key={method}
      at={`${at}/method/${method}`}
      group={`${at}/method`}
      label={methodName(method)}
      isOn={methodOf(q) === method}
      set={() => edit(withMethod(method))}>
      <span>{methodSentence(method === methodOf(q) ? q : { ...q, choices: 0 }, method)}</span>
    </Choice>
  );
  return (
    <Group at={`${at}/method`} label={say("How are the winners found?")} look="rule">
      <div class="two">{USUAL_METHODS.map(choice)}</div>
      <details open={others.includes(methodOf(q))}>
        <summary id={idOf(`${at}/other-methods`)}>{say("Other methods")}</summary>
        <div class="two">{others.map(choice)}</div>
      </details>
      {isPairwise(q) && (
        <Tick
          at={`${at}/allows_equal`}
          label={say("Members may give several choices the same rank.")}
          isOn={q.allows_equal ?? false}
          set={(isOn) => edit({ allows_equal: isOn })}
        />
      )}
    </Group>
  );
}
