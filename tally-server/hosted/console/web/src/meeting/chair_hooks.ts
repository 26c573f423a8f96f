/** The state of the chair's screen: which question it shows, and whether the server keeps up. */
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { linkTo } from "../frame.tsx";
import type { Problem } from "../types.ts";
import { now } from "../words.ts";
import { listed, nextQuestion, TIMEOUT } from "./orders.ts";
import type { MeetingStore, ShowDialog } from "./orders.ts";
import type { MeetingElection } from "./types.ts";

const STALE_S = 5;
const STUCK_S = 5;

/** The seconds since the meeting's state was last received, or 0 if that is below STALE_S. */
export function useAge(store: MeetingStore): number {
  const [, setTime] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => setTime(now()), 1000);
    return () => clearInterval(timer);
  }, []);
  const age = now() - store.updated;
  return age >= STALE_S ? age : 0;
}

/** Keeps the number of the displayed question in the URL, so that a reload returns to it. */
export function useShown(store: MeetingStore, page: string) {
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

/** Makes the projector follow the questions that are selected on this device. A dialog opens only
 * after that request, whose new revision would otherwise look like somebody else's change. */
export function useProjector(
  store: MeetingStore,
  own: ReturnType<typeof useShown>,
  show: ShowDialog,
) {
  const sent = useRef<Promise<unknown>>(Promise.resolve());
  const select = (question: number | string): void => {
    const { meeting, phase } = store.election;
    const isNew = Number(question) > 0 && question !== own.shown?.number;
    own.select(question);
    // After a failure, the screen offers a button for this.
    if (isNew && phase === "open" && !meeting.vote && !meeting.busy)
      sent.current = store
        .change("POST", "/orders", { order: "show", question, ...TIMEOUT })
        .catch(() => null);
  };
  const showNext: ShowDialog = (make) => void sent.current.then(() => show(make));
  return { shown: own.shown, select, show: showNext };
}

/** Whether to offer abandoning: during a vote, and when a step is slow or was interrupted. */
export function useMayAbandon({ meeting, phase }: MeetingElection, error: Problem | null): boolean {
  const { busy, prompt, vote } = meeting;
  const since = useMemo(now, [busy]);
  if (phase !== "open" || busy === "finish" || busy === "abandon") return false;
  if (prompt) return vote !== undefined && !meeting.is_result_shown;
  if (busy) return now() - since >= STUCK_S;
  return vote !== undefined || error?.code === "interrupted";
}
