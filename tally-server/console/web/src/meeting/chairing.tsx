/** The chair's screen: the agenda, the main panel ("stage") with its button, and attendance. */
import { useEffect, useRef, useState } from "preact/hooks";
import { linkTo, Notices, Page } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { Refusal } from "../refusal.ts";
import { keep, load } from "../storage.ts";
import { Alert, Button, Chip, Failure } from "../ui.tsx";
import { now, say } from "../words.ts";
import { AgendaList } from "./agenda.tsx";
import { AttendanceDialog, attendanceOf } from "./attendance.tsx";
import { UndoDialog } from "./dialogs.tsx";
import { ItemDialog } from "./item_form.tsx";
import { give, listed, nextQuestion } from "./orders.ts";
import type { MeetingStore, ShowDialog } from "./orders.ts";
import { agendaScene, busyScene, preparationScene } from "./overview.tsx";
import { promptScene } from "./prompts.tsx";
import type { Chair, Scene } from "./scene.ts";
import { finishAction, resultScene, votingScene, waitingScene } from "./scenes.tsx";
import type { Order, Question } from "./types.ts";

const GUARD_MS = 2000;
const STALE_S = 5;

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

/** The seconds since the meeting's state was last received, or 0 if that is below STALE_S. */
function useAge(store: MeetingStore): number {
  const [, setTime] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTime(now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const age = now() - store.updated;
  return age >= STALE_S ? age : 0;
}

/** Keeps the number of the displayed question in the URL, so that a reload returns to it. */
function useShown(store: MeetingStore, page: string) {
  const { meeting, phase, id } = store.election;
  const select = (n: number | string): void => location.replace(linkTo(id, String(n)));
  const open = meeting.agenda.find((q) => q.state === "open");
  const chosen = meeting.agenda.find((q) => String(q.number) === page && q.state !== "dropped");
  const usual =
    phase === "open" ? (open ?? nextQuestion(meeting) ?? listed(meeting).at(-1)) : undefined;
  const shown = page === "0" || page === "agenda" ? undefined : (chosen ?? usual);
  const lastPhase = useRef(phase);
  useEffect(() => {
    if (open) select(open.number);
  }, [open?.number]);
  useEffect(() => {
    if (shown && shown !== chosen) select(shown.number);
  }, [shown?.number, page]);
  useEffect(() => {
    if (lastPhase.current !== phase) select("");
    lastPhase.current = phase;
  }, [phase]);
  return { shown, select };
}

/** The members who may not vote on a question. The server learns of them only when the vote opens,
 * so the browser stores them, under the question's first wording: its number can change. */
function useExcluded(store: MeetingStore, q: Question | undefined) {
  const place = `excluded ${store.election.id}`;
  const key = q?.earlier[0] ?? q?.text ?? "";
  const all = (load(place) ?? {}) as Record<string, unknown>;
  const exclude = (members: number[]): void => {
    keep(place, { ...all, [key]: members });
    store.tell("");
  };
  return { without: Array.isArray(all[key]) ? (all[key] as number[]) : [], exclude };
}

function Totals(chair: Chair) {
  const { present, proxies, voters } = attendanceOf(chair.meeting);
  const figures = [
    [present, say("present")],
    [proxies, say("by proxy")],
    [voters, say("can vote")],
  ] as const;
  return (
    <section class="card totals" aria-label={say("Attendance")}>
      {figures.map(([n, label]) => (
        <p key={label}>
          <b class="block">{n}</b> {label}
        </p>
      ))}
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

interface Props {
  store: MeetingStore;
  page: string;
  show: ShowDialog;
}

export function Chairing({ store, page, show }: Props) {
  const { meeting, title } = store.election;
  const { shown, select } = useShown(store, page);
  const excluded = useExcluded(store, shown);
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
  const chair: Chair = { store, meeting, show, order, select, ...excluded };
  const scene = sceneOf(chair, page, shown);
  useEffect(() => store.tell(""), [shown?.number, meeting.vote?.round]);
  const isStale = age > 0 || (meeting.is_down === true && store.election.phase !== "keys");
  return (
    <Page screen="chairing" title={title} crumb={title} status={<Status chair={chair} age={age} />}>
      <section
        class={isStale ? "card stage stale" : "card stage"}
        aria-labelledby="stage-title"
        data-scene={scene.key}>
        <div role="alert">
          {isStale && (
            <Alert
              what={
                age
                  ? say("No connection. These figures are %u seconds old.", age)
                  : say("The server is restarting.")
              }
              next={say("No vote is lost. This screen continues by itself.")}
            />
          )}
        </div>
        <Content scene={scene} />
        <Remarks {...chair} />
        <Failure error={refusedIn.current === scene.key ? error : null} />
        <div class="actions">
          <div class="ticks grow">
            {scene.others?.map(
              (a) =>
                a && (
                  <Button key={a[0]} look="word" act={a[1]}>
                    {a[0]}
                  </Button>
                ),
            )}
          </div>
          <MainButton scene={scene} isBlocked={isBusy || isStale} />
        </div>
      </section>
      <Totals {...chair} />
      <Sidebar chair={chair} shown={shown} select={select} />
      {!store.error && <Notices store={store} />}
    </Page>
  );
}
