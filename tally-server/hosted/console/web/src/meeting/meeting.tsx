/** A meeting in the console: its draft, the chair's screen, or its minutes (docs/run/chair.md). */
import { useMemo, useState } from "preact/hooks";
import { Editor } from "../editor.ts";
import { useServer } from "../frame.tsx";
import { useObserved, usePolling } from "../hooks.ts";
import type { Store } from "../store.ts";
import type { Summary } from "../types.ts";
import { Chairing } from "./chairing.tsx";
import { Finished } from "./finished.tsx";
import type { MeetingStore, ShowDialog } from "./orders.ts";
import { Setup } from "./setup.tsx";
import type { MeetingDraft, MeetingElection } from "./types.ts";

const POLL_MS = { draft: 4000, live: 1000, busy: 400, final: 60_000 };

export function Meeting(p: { store: Store<Summary>; page: string }) {
  const store = p.store as MeetingStore;
  const { address } = useServer();
  const editor = useMemo(() => new Editor<MeetingDraft, MeetingElection>(store, address), [store]);
  const [dialog, setDialog] = useState<{ make: Parameters<ShowDialog>[0] } | null>(null);
  const show: ShowDialog = (make) => setDialog({ make });
  const { phase, meeting } = store.election;
  const pace =
    phase === "draft" || phase === "final"
      ? phase
      : meeting.busy && !meeting.prompt
        ? "busy"
        : "live";
  useObserved(store);
  usePolling(() => store.poll().then(() => (editor.isSaved ? null : editor.save())), POLL_MS[pace]);
  return (
    <>
      {phase === "draft" ? (
        <Setup editor={editor} page={p.page} show={show} />
      ) : phase === "final" ? (
        <Finished store={store} show={show} />
      ) : (
        <Chairing store={store} page={p.page} show={show} />
      )}
      {dialog?.make({ store, close: () => setDialog(null) })}
    </>
  );
}
