/** What the chair's screen shows for a question before, during and after its vote. */
import { Chip, Inset, Meter } from "../ui.tsx";
import { clockOf, listOf, say } from "../words.ts";
import { CloseDialog, ConfirmDialog, ExcludeDialog, MissingDialog } from "./dialogs.tsx";
import { actionButtons, finishAction, handsAction, projectorAction } from "./actions.tsx";
import { AmendDialog, DropDialog } from "./agenda_dialogs.tsx";
import { AttendanceDialog, QuorumWarning } from "./attendance.tsx";
import { Body, Changes } from "./body.tsx";
import { ItemDialog } from "./item_form.tsx";
import { OpenDoubts } from "./open_doubts.tsx";
import { amendmentOf, awaitsAcceptance, nextQuestion, numberOf, termsOf } from "./orders.ts";
import { Figures } from "./result.tsx";
import type { Action, Chair, Scene } from "./scene.ts";
import type { Meeting, Question, Vote } from "./types.ts";

const Wording = ({ question: q }: { question: Question }) => (
  <>
    <Body text={q.description} />
    <Changes text={q.changes} />
    {q.earlier.map((text, i) => (
      <p key={i} class="soft">
        {say("Earlier wording: %s", text)}
      </p>
    ))}
  </>
);

export function Approval({ meeting: { approval } }: { meeting: Meeting }) {
  if (approval === undefined || approval === "approved") return null;
  return (
    <Inset icon="warning" isWarning>
      {approval === "waiting"
        ? say(
            "Members have different shares, so secret ballots need the operator's " +
              "approval. The operator is being asked by email, and has not answered yet.",
          )
        : say("The server's operator has refused secret ballots with different shares.")}{" "}
      {say("You can count a show of hands, or let three trustees hold the key.")}
    </Inset>
  );
}

function withdrawals({ show }: Chair, q: Question): Action[] {
  return (q.is_run_off && !q.has_things ? q.names : []).map((name, i) => [
    say("%s withdraws", name),
    () =>
      show((p) => (
        <ConfirmDialog
          {...p}
          isDangerous
          title={say("%s withdraws", name)}
          action={say("Record this")}
          text={q.title}
          order={{ order: "decline", question: q.number, name: i }}
        />
      )),
  ]);
}

function openAction(chair: Chair, q: Question): Action {
  const { meeting, store, show } = chair;
  const other = meeting.agenda.find((a) => a.state === "open") ?? amendmentOf(meeting, q);
  const motion = meeting.agenda[q.amends - 1];
  const order = () => ({ order: "open", questions: [numberOf(store, q)] });
  const confirm = (text: string) =>
    show((p) => (
      <ConfirmDialog
        {...p}
        title={say("Vote with so few members?")}
        text={text}
        action={say("Open the vote anyway")}
        order={order}
      />
    ));
  if (store.election.phase !== "open") return [say("Back to the beginning"), () => chair.select(0)];
  if (motion && q.is_outdated)
    return [
      say("Reword the amendment"),
      () => show((p) => <AmendDialog {...p} motion={motion} outdated={q} added={chair.select} />),
    ];
  if (other === undefined && q.needs_attendance)
    return [say("Take attendance"), () => show((p) => <AttendanceDialog {...p} />)];
  if (other === undefined)
    return [say("Open the secret ballot"), () => chair.order(order(), confirm)];
  return [
    meeting.vote ? say("Back to the open vote") : say("Go to the amendment"),
    () => chair.select(other.number),
  ];
}

export function waitingScene(chair: Chair, q: Question): Scene {
  const { meeting, store, show, select } = chair;
  const hasAmendment = amendmentOf(meeting, q) !== undefined;
  const canVote = store.election.phase === "open" && !meeting.vote && !hasAmendment;
  const isReady = canVote && !q.needs_attendance && !q.is_outdated;
  const excluded = q.without.map((n) => meeting.members[n - 1]?.name ?? "");
  const tools: (Action | false)[] = [
    [say("Edit"), () => show((p) => <ItemDialog {...p} question={q} />)],
    q.is_motion &&
      q.names.length === 0 &&
      !q.amends && [
        say("Propose an amendment"),
        () => show((p) => <AmendDialog {...p} motion={q} added={select} />),
      ],
    canVote && [say("Exclude members"), () => show((p) => <ExcludeDialog {...p} question={q} />)],
    ...(canVote ? withdrawals(chair, q) : []),
    [say("Remove"), () => show((p) => <DropDialog {...p} question={q} />)],
  ];
  return {
    key: `waiting ${q.number} ${isReady} ${q.title}`,
    sign: ["", "circle", say("Not voted on yet")],
    title: q.title,
    body: (
      <>
        <p class="lead">{termsOf(q, meeting)}</p>
        <Approval meeting={meeting} />
        <OpenDoubts chair={chair} q={q} />
        {meeting.has_shares && (q.count === "shares" || q.count === "both") && (
          <Inset icon="warning" isWarning>
            {say("Votes have different weights, so the totals can reveal how somebody voted.")}
          </Inset>
        )}
        <QuorumWarning question={q} />
        {q.needs_attendance && (
          <Inset icon="people">
            {say("This question depends on who is present. Take attendance first.")}
          </Inset>
        )}
        {q.is_outdated && (
          <Inset icon="warning" isWarning>
            {say("The words that this amendment changes have been changed since it was proposed.")}
          </Inset>
        )}
        {hasAmendment && (
          <Inset icon="info">{say("This motion has an amendment, which is decided first.")}</Inset>
        )}
        {excluded.length > 0 && (
          <Inset icon="info">{say("May not vote on this question: %s", listOf(excluded))}</Inset>
        )}
        <div class="ticks">{actionButtons(tools)}</div>
        <Wording question={q} />
      </>
    ),
    others: [
      isReady && handsAction(chair, q, say("Count a show of hands instead")),
      projectorAction(chair, q),
    ],
    main: openAction(chair, q),
  };
}

function Turnout({ vote: { ballots, voters }, quorum }: { vote: Vote; quorum: number }) {
  const isReached = ballots >= quorum;
  return (
    <div class="tight turnout">
      <p class="figure" role="status">
        {ballots} <small>{say("of %u have voted", voters)}</small>
      </p>
      <Meter part={ballots} whole={voters} mark={quorum || undefined} />
      {quorum > 0 && (
        <Chip
          sign={
            isReached
              ? ["yes", "done", say("Quorum of %u reached", quorum)]
              : ["", "clock", say("The quorum is %u", quorum)]
          }
        />
      )}
    </div>
  );
}

export function votingScene(chair: Chair, q: Question, vote: Vote): Scene {
  const { meeting, show, order } = chair;
  const { round } = vote;
  const open = meeting.agenda.filter((other) => other.state === "open");
  const quorum = Math.max(...open.map((other) => other.quorum_ballots));
  const stop = (): void =>
    show((p) => (
      <ConfirmDialog
        {...p}
        isDangerous
        title={say("Stop without counting?")}
        action={say("Stop the vote")}
        text={say(
          "The ballots are never counted, and the question goes back on the agenda. " +
            "The minutes record this.",
        )}
        order={{ order: "stop", round }}
      />
    ));
  const confirm = (why: string): void =>
    show((p) => <CloseDialog {...p} round={round} quorum={quorum} why={why} />);
  return {
    key: `voting ${round} ${vote.is_closed}`,
    sign: vote.is_closed
      ? ["wait", "lock", say("Closed, not counted yet")]
      : ["open", "dot", say("Voting open")],
    line: say("Secret ballot"),
    title: q.title,
    body: (
      <>
        <p class="lead">{termsOf(q, meeting)}</p>
        <Turnout vote={vote} quorum={quorum} />
        <Wording question={q} />
      </>
    ),
    cue:
      !vote.is_closed &&
      (vote.ballots === 0
        ? say("The vote is open. Please look at your phones.")
        : say("Does anybody need more time? I am about to close the vote.")),
    others: [
      !vote.is_closed && [
        say("Who has not voted yet?"),
        () => show((p) => <MissingDialog {...p} />),
      ],
      !vote.is_closed && [say("Stop without counting"), stop],
      projectorAction(chair, q),
    ],
    main: [
      vote.is_closed ? say("Count") : say("Close the vote and count"),
      () => order({ order: "close", round }, confirm),
    ],
  };
}

export function resultScene(chair: Chair, q: Question): Scene {
  const { meeting, store, show, select } = chair;
  const next = meeting.agenda.find((other) => other.state === "open") ?? nextQuestion(meeting, q);
  const { ballots = 0, minute = 0, seats = [] } = q.result ?? {};
  const decline = (name: number): void =>
    show((p) => (
      <ConfirmDialog
        {...p}
        isDangerous
        title={say("%s declines", q.names[name] ?? "")}
        action={say("Record this")}
        text={`${say("Next, you decide how the seat is filled.")} ${
          q.round ? say("This cannot be undone.") : ""
        }`}
        order={{ order: "decline", question: q.number, name }}
      />
    ));
  const answer = (accepts: boolean, name: number): void =>
    accepts ? chair.order({ order: "accept", question: q.number, name }) : decline(name);
  const lateDeclines = seats.flatMap((seat, i): Action[] =>
    seat === "accepted" ? [[say("%s declines", q.names[i] ?? ""), () => decline(i)]] : [],
  );
  return {
    key: `result ${q.number} ${next?.number}`,
    sign: q.is_in_doubt ? ["no", "info", say("In doubt")] : ["yes", "tick", say("Counted")],
    line: [
      q.round ? say("Secret ballot") : say("Show of hands"),
      say("%u took part", ballots),
      clockOf(minute * 60, store.election.zone),
    ].join(" · "),
    title: q.title,
    body: (
      <>
        <p class={q.is_in_doubt ? "outcome inset doubt" : "outcome"}>{q.outcome}</p>
        <Figures question={q} answer={awaitsAcceptance(q) ? answer : undefined} />
        {lateDeclines.length > 0 && (
          <details>
            <summary>{say("Somebody declines after all")}</summary>
            <div class="ticks">{actionButtons(lateDeclines)}</div>
          </details>
        )}
      </>
    ),
    others: [
      !meeting.vote && handsAction(chair, q, say("Correct the figures")),
      q.may_repeat === true && [
        say("Put it on the agenda again"),
        () => chair.order({ order: "repeat", question: q.number }),
      ],
    ],
    main:
      next === undefined
        ? finishAction(chair)
        : [
            meeting.vote
              ? say("Back to the open vote")
              : next.is_run_off
                ? say("Go to the run-off")
                : say("Next question"),
            () => select(next.number),
          ],
  };
}
