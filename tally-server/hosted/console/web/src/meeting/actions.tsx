/** Buttons that several of the chair's scenes offer. */
import { Button } from "../ui.tsx";
import { say } from "../words.ts";
import { ConfirmDialog, FinishDialog, HandsDialog } from "./dialogs.tsx";
import { RollCallDialog } from "./roll_call.tsx";
import type { Action, Chair } from "./scene.ts";
import type { Question } from "./types.ts";

export const actionButtons = (actions: readonly (Action | false)[]) =>
  actions.map(
    (action) =>
      action && (
        <Button key={action[0]} look="word" act={action[1]}>
          {action[0]}
        </Button>
      ),
  );

export const finishAction = ({ show }: Chair): Action => [
  say("Finish the meeting"),
  () => show((p) => <FinishDialog {...p} />),
];

/** Gives up the open vote or, if there is none or its result was shown, only the current step. */
export function abandonAction(chair: Chair): Action {
  const { meeting } = chair;
  const round = meeting.is_result_shown ? undefined : meeting.vote?.round;
  const label = round ? say("Abandon this vote") : say("Stop this step");
  const text = round
    ? say(
        "Do this if the vote hangs or cannot be counted. It gets no result, and the " +
          "question goes back on the agenda. The minutes record how many had voted, and" +
          " whether decryption had begun.",
      )
    : say("Do this if nothing happens any more. Results that were shown stand.");
  return confirmAbandoning(chair, label, text, round);
}

/** Gives up a vote that has been restored from a backup, so that it can be opened again. */
export function repeatAction(chair: Chair, round: number): Action {
  const text = say(
    "The ballots so far are not counted. You then open the vote again, and everybody votes " +
      "again with the same card. The minutes record this.",
  );
  return confirmAbandoning(chair, say("Repeat this vote"), text, round);
}

function confirmAbandoning({ show }: Chair, label: string, text: string, round?: number): Action {
  return [
    label,
    () =>
      show((p) => (
        <ConfirmDialog
          {...p}
          isDangerous
          title={label}
          action={label}
          text={text}
          order={{ order: "abandon", round }}
        />
      )),
  ];
}

/** Records a show of hands: as totals, or member by member if it counts by shares. */
export function handsAction({ show }: Chair, q: Question, label: string): Action | false {
  const Hands = q.allows_hands ? HandsDialog : RollCallDialog;
  return (
    (q.allows_hands || q.allows_hands_by_shares) && [
      label,
      () => show((p) => <Hands {...p} question={q} />),
    ]
  );
}

export function projectorAction({ meeting, store, order }: Chair, q: Question): Action | false {
  const { question, page = 1, pages = 1 } = meeting.projector ?? {};
  const turnTo = (to: number) => () => order({ order: "show", question: q.number, page: to });
  if (meeting.vote && (meeting.vote.is_closed || question !== q.number)) return false;
  if (store.election.phase !== "open") return false;
  if (question !== q.number) return [say("Show on the projector"), turnTo(1)];
  return (
    pages > 1 && [
      say("Turn the projector's page (%u of %u)", page, pages),
      turnTo((page % pages) + 1),
    ]
  );
}
