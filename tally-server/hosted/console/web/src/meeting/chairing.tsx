/** The chair's screen: the agenda, the main panel ("stage") with its button, and attendance. */
import { useEffect, useRef, useState } from "preact/hooks";
import { Notices, Page } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { Refusal } from "../refusal.ts";
import { Alert, Button, Chip, Failure } from "../ui.tsx";
import { say } from "../words.ts";
import { abandonAction, actionButtons, finishAction, repeatAction } from "./actions.tsx";
import { AgendaList } from "./agenda.tsx";
import { AttendanceDialog, attendanceOf, presentShares } from "./attendance.tsx";
import { useAge, useMayAbandon, useProjector, useShown } from "./chair_hooks.ts";
import { UndoDialog } from "./dialogs.tsx";
import { ItemDialog } from "./item_form.tsx";
import { give, sharesOf } from "./orders.ts";
import type { ScreenProps } from "./orders.ts";
import { agendaScene, busyScene, preparationScene } from "./overview.tsx";
import { promptScene } from "./prompts.tsx";
import type { Chair, Scene } from "./scene.ts";
import { resultScene, votingScene, waitingScene } from "./scenes.tsx";
import type { Order, Question } from "./types.ts";

/** How long the main button ignores taps after the scene has changed. */
const GUARD_MS = 2000;

function sceneOf(chair: Chair, page: string, q: Question | undefined): Scene {
  const { meeting, store } = chair;
  if (meeting.prompt) return promptScene(chair, meeting.prompt);
  if (store.election.phase === "keys") return busyScene(chair, "start");
  if (meeting.busy) return busyScene(chair, meeting.busy);
  if (page === "agenda") return agendaScene(chair);
  if (q === undefined) return preparationScene(chair);
  if (q.state === "open" && meeting.vote) return votingScene(chair, q, meeting.vote);
  return q.state === "done" ? resultScene(chair, q) : waitingScene(chair, q);
}

/** The main button. It ignores taps just after the scene changes, so a double tap acts once. */
function MainButton({ scene, isBlocked }: { scene: Scene; isBlocked: boolean }) {
  const [settled, setSettled] = useState(scene.key);
  useEffect(() => {
    if (settled !== scene.key) setSettled("");
    const timer = setTimeout(() => setSettled(scene.key), GUARD_MS);
    return () => clearTimeout(timer);
  }, [scene.key]);
  const [label, act] = scene.main ?? [say("Please wait"), () => null];
  const isDimmed = isBlocked || scene.main === undefined || settled !== scene.key;
  return (
    <Button id="main" look="btn go main" isDimmed={isDimmed} act={act}>
      {label}
    </Button>
  );
}

/** Shows what went wrong in the last long-running command, or that the count was verified. */
function Remarks({ meeting, store }: Chair) {
  const { messages, busy, prompt, agenda } = meeting;
  const first = messages.findIndex((m) => m.tone === "wait" || m.tone === "stop");
  const last = messages.at(-1);
  const lang = store.election.draft.language;
  if (busy && prompt?.topic !== "without-device") return null;
  // "Waiting for ..." is out of date once something has succeeded after it.
  if (first >= 0 && (last?.tone !== "ok" || messages.some((m) => m.tone === "stop")))
    return (
      <div role="alert" lang={lang}>
        <Alert
          what=""
          next={messages
            .slice(first)
            .map((m) => m.text)
            .join(" ")}
        />
      </div>
    );
  if (last?.tone !== "ok" || agenda.some((q) => q.outcome === last.text)) return null;
  return (
    <p class="line note good" lang={lang}>
      <Icon shape="done" />
      {last.text}
    </p>
  );
}

function Restored(chair: Chair) {
  const { restore, busy } = chair.meeting;
  if (!restore) return null;
  const [label, act] = repeatAction(chair, restore.round ?? 0);
  return (
    <Alert what={restore.what} next={restore.next}>
      {restore.round && !busy && (
        <Button id="repeat" look="btn go small" act={act}>
          {label}
        </Button>
      )}
    </Alert>
  );
}

function Totals(chair: Chair) {
  const { present, proxies, voters } = attendanceOf(chair.meeting);
  const isTaken = chair.meeting.has_attendance === true;
  const figures = [
    [present, say("present")],
    [proxies, say("by proxy")],
    [voters, say("can vote")],
  ] as const;
  return (
    <section class="card totals" aria-label={say("Attendance")}>
      {!isTaken && <p>{say("Attendance has not been taken.")}</p>}
      {(isTaken ? figures : []).map(([n, label]) => (
        <p key={label}>
          <b class="block">{n}</b> {label}
        </p>
      ))}
      {isTaken && chair.meeting.has_shares && (
        <p>
          <b class="block">{presentShares(chair.meeting)}</b>{" "}
          {say("of %s shares", sharesOf(chair.meeting, chair.meeting.members))}
        </p>
      )}
      <span class="grow" />
      <Button
        id="attendance"
        icon="people"
        act={() => chair.show((p) => <AttendanceDialog {...p} />)}>
        {say("Attendance and proxies")}
      </Button>
      <Button id="lost" act={() => chair.show((p) => <AttendanceDialog {...p} isForCards />)}>
        {say("Lost card")}
      </Button>
    </section>
  );
}

function Sidebar({ chair, shown, select }: { chair: Chair } & ReturnType<typeof useShown>) {
  const added = (n: number): void => {
    if (!chair.meeting.vote) select(n);
  };
  return (
    <nav class="agenda" aria-label={say("Agenda")}>
      <div class="line">
        <h2 class="grow">{say("Agenda")}</h2>
        <Button look="word" id="reorder" act={() => select("agenda")}>
          {say("Reorder")}
        </Button>
      </div>
      <AgendaList meeting={chair.meeting} shown={shown?.number ?? 0} select={select} />
      <Button
        id="floor"
        icon="plus"
        act={() => chair.show((p) => <ItemDialog {...p} added={added} />)}>
        {say("Motion from the floor")}
      </Button>
      {chair.meeting.undo && !chair.meeting.busy && (
        <Button look="word" id="undo" act={() => chair.show((p) => <UndoDialog {...p} />)}>
          {say("Undo the last step")}
        </Button>
      )}
      <Button look="word" id="preparations" act={() => select(0)}>
        {say("Cards, tablet and key")}
      </Button>
    </nav>
  );
}

function Status({ chair, age }: { chair: Chair; age: number }) {
  const { meeting, store } = chair;
  const [label, finish] = finishAction(chair);
  return (
    <>
      <span class={age ? "line note bad" : "line note"}>
        <Icon shape={age ? "warning" : "tick"} />
        {age ? say("No connection") : say("Connected")}
      </span>
      <a
        id="projector"
        class="link"
        href={`${store.election.origin}/status/`}
        target="_blank"
        rel="noreferrer">
        {say("Projector")}
      </a>
      {!meeting.vote && !meeting.busy && (
        <Button id="finish" look="word" act={finish}>
          {label}
        </Button>
      )}
    </>
  );
}

const Content = ({ scene }: { scene: Scene }) => (
  <div class="scene" tabIndex={0} role="group" aria-labelledby="stage-title">
    <p class="line wrap soft">
      <Chip sign={scene.sign} /> {scene.line}
    </p>
    <h1 id="stage-title" tabIndex={-1} aria-live="polite">
      {scene.title}
    </h1>
    {scene.body}
    {scene.cue && (
      <p class="inset">
        <span class="note block">{say("You could say")}</span> {scene.cue}
      </p>
    )}
  </div>
);

export function Chairing({ store, page, show: showNow }: ScreenProps & { page: string }) {
  const { meeting, title, problem } = store.election;
  const { shown, select, show } = useProjector(store, useShown(store, page), showNow);
  const { run, isBusy, error } = useAction();
  const refusedIn = useRef("");
  const age = useAge(store);
  const order = (what: Order, confirm?: (why: string) => void): void => {
    refusedIn.current = scene.key;
    void run(() =>
      give(store, what).catch((failure: unknown) => {
        if (!confirm || !(failure instanceof Refusal) || failure.problem.code !== "confirm")
          throw failure;
        confirm(failure.problem.what);
      }),
    );
  };
  const chair: Chair = { store, meeting, show, order, select };
  const scene = sceneOf(chair, page, shown);
  const others = [
    ...(scene.others ?? []),
    useMayAbandon(store.election, error) && abandonAction(chair),
  ];
  // The reply to a new amendment may be a warning, so it stays.
  useEffect(() => {
    if (!shown?.amends || shown.state !== "waiting") store.tell("");
  }, [shown?.number, meeting.vote?.round]);
  const isStale = age > 0 || (meeting.is_down === true && store.election.phase !== "keys");
  return (
    <Page screen="chairing" title={title} crumb={title} status={<Status chair={chair} age={age} />}>
      <section
        class={isStale ? "card stage stale" : "card stage"}
        aria-labelledby="stage-title"
        data-scene={scene.key}>
        <div role="alert">
          <Restored {...chair} />
          {problem && !age && <Alert what={problem.what} next={problem.next} />}
          {isStale && (!problem || age > 0) && (
            <Alert
              what={
                age
                  ? say("No connection. These figures are %u seconds old.", age)
                  : say("The server is restarting.")
              }
              next={say("This screen continues by itself.")}
            />
          )}
        </div>
        <Content scene={scene} />
        <Remarks {...chair} />
        <Failure error={refusedIn.current === scene.key ? error : null} />
        <div class="actions">
          <div class="ticks grow">{actionButtons(others)}</div>
          <MainButton scene={scene} isBlocked={isBusy || isStale} />
        </div>
      </section>
      <Totals {...chair} />
      <Sidebar chair={chair} shown={shown} select={select} />
      {!store.error && <Notices store={store} />}
    </Page>
  );
}
