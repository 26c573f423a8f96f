/** Step 2 of the setup: importing the member list, and showing how each row was interpreted. */
import { useEffect, useRef, useState } from "preact/hooks";
import { call } from "../api.ts";
import { Text, useField } from "../fields.tsx";
import { FileButton } from "../file_button.tsx";
import { titleOf } from "../frame.tsx";
import { useAction, useLoaded } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { hasStatus, mistake, problemOf } from "../refusal.ts";
import type { Store } from "../store.ts";
import type { Decisions, Election, ElectionList, Findings, Problem, Summary } from "../types.ts";
import { Button, Card, Failure, Note } from "../ui.tsx";
import { count, language, say } from "../words.ts";
import { ColumnChoice } from "./columns.tsx";
import { Doubts } from "./doubts.tsx";
import { Totals } from "./rows.tsx";
import { Envelopes, UnusedColumns } from "./understood.tsx";
import { useUpload } from "./upload.ts";
import { WeightNote } from "./weights.tsx";

/** The props shared by this step's components. `decisions` includes those still being sent. */
export interface ListProps {
  readonly store: Store<Summary>;
  readonly findings: Findings;
  readonly decisions: Decisions;
  readonly decide: (changes: Decisions) => void;
}

/** The identity provider with which the server has read the list, if any. */
const providerOf = ({ election }: Store<Summary>) => (election as Election).sign_in?.label;

/** Offers to reuse the member list of the organiser's newest other election. */
function EarlierList({ id, take }: { id: number; take: (other: number) => unknown }) {
  const { value } = useLoaded(() => call<ElectionList>("GET", "/elections"), []);
  const other = value?.elections.find((e) => e.id !== id && e.members && !e.is_deleted && !e.role);
  if (other === undefined) return null;
  return (
    <div class="line wrap rule">
      <p class="grow">
        {say("Same members as last time?")}{" "}
        <span class="soft">
          {titleOf(other)}, {count("%u member", "%u members", other.members ?? 0)}
        </span>
      </p>
      <Button id="earlier-list" look="btn small" act={() => take(other.id)}>
        {say("Use that list")}
      </Button>
    </div>
  );
}

function Source(p: {
  store: Store<Summary>;
  done: (findings: Findings) => void;
  cancel: (() => void) | null;
}) {
  const [pasted, setPasted] = useState("");
  const { run, isBusy, error } = useAction();
  const upload = useUpload(p.store, "members");
  const read = (file: Blob, name: string) =>
    run(async () => p.done(await upload<Findings>(file, name)));
  const readText = (text: string) =>
    text.trim()
      ? read(new Blob([text]), "")
      : run(() => Promise.reject(mistake("", say("Paste the rows into the box first."))));
  const copy = (other: number) =>
    run(async () => p.done(await p.store.change("POST", "/copy-members", { copy_of: other })));
  const onDrop = ({ dataTransfer }: DragEvent): void => {
    const file = dataTransfer?.files[0];
    if (file) void read(file, file.name);
  };
  // Several rows pasted into the empty box are read at once.
  const onPaste = ({ clipboardData }: ClipboardEvent): void => {
    const text = clipboardData?.getData("text") ?? "";
    if (pasted === "" && text.trim().includes("\n")) void readText(text);
  };
  return (
    <section class="card" onDrop={onDrop}>
      <p>
        {say("Use the list you already have. Columns that are not needed can stay in.")}{" "}
        {p.store.election.kind === "election" &&
          !providerOf(p.store) &&
          say("Each member gets a link by email, or else a printed letter.")}
      </p>
      <div class="two">
        <div class="drop">
          <Icon shape="sheet" />
          <h2>{say("Drop your spreadsheet here")}</h2>
          <p class="soft">{say("Excel, OpenDocument or CSV")}</p>
          <FileButton id="member-file" look="btn go" take={(file) => read(file, file.name)}>
            {say("Choose a file")}
          </FileButton>
        </div>
        <div class="tight">
          <Text
            at="/pasted"
            label={say("Or copy the rows and paste them here")}
            rows={9}
            placeholder={"Hannah Abbott, hannah@example.org\nYusuf Aydin, yusuf@example.net"}
            value={pasted}
            set={setPasted}
            onPaste={onPaste}
          />
          <Button id="read-rows" isDimmed={isBusy} act={() => readText(pasted)}>
            {say("Read these rows")}
          </Button>
        </div>
      </div>
      <p role="status" class="soft">
        {isBusy && say("Reading the list…")}
      </p>
      <Failure error={error} />
      <EarlierList id={p.store.election.id} take={copy} />
      {p.cancel && (
        <Button look="word" act={p.cancel}>
          {say("Keep the present list")}
        </Button>
      )}
    </section>
  );
}

/** Loads the server's analysis of the member list, and sends the organiser's decisions about it.
 * `findings` is undefined while it loads, and null if there is no list. */
function useFindings(store: Store<Summary>, isReplacing: boolean) {
  const [findings, setFindings] = useState<Findings | null>();
  const [error, setError] = useState<Problem | null>(null);
  const [unsent, setUnsent] = useState<Decisions | null>(null);
  const newest = useRef<Decisions | null>(null);
  useEffect(() => {
    store
      .enqueue(() => store.get<Findings>("/findings"))
      .then(setFindings, (failure: unknown) => {
        if (hasStatus(failure, 404) || hasStatus(failure, 409)) setFindings(null);
        else setError(problemOf(failure));
      });
  }, [store.foreignChanges, language.page, providerOf(store)]);
  const decide = (changes: Decisions): void => {
    const decisions = { ...(newest.current ?? findings?.decisions), ...changes };
    const seen = store.foreignChanges;
    setUnsent((newest.current = decisions));
    setError(null);
    void store.enqueue(async () => {
      if (newest.current !== decisions) return;
      try {
        // After somebody else's change, the rows may belong to another list.
        const revision = seen === store.foreignChanges ? store.revision : 0;
        setFindings(await store.changeNow<Findings>("PUT", "/findings", decisions, revision));
      } catch (failure) {
        setError(problemOf(failure));
      }
      if (newest.current === decisions) setUnsent((newest.current = null));
    });
  };
  // Each request looks up some more GitHub usernames. During a pause, it renews the time left.
  useEffect(() => {
    if (!findings?.lookup || unsent || isReplacing) return;
    const seconds = error ? 60 : Math.min(findings.lookup.wait_s, 60);
    const timer = setTimeout(() => decide({}), 1000 * seconds);
    return () => clearTimeout(timer);
  }, [findings, unsent, isReplacing]);
  return { findings, setFindings, error, unsent, decide };
}

export function Members({ store }: { store: Store<Summary> }) {
  const [isReplacing, setReplacing] = useState(false);
  const { findings, setFindings, error, unsent, decide } = useFindings(store, isReplacing);
  const { attributes, message } = useField("/members");
  const done = (read: Findings): void => {
    setFindings(read);
    setReplacing(false);
    document.querySelector("h1")?.focus();
  };
  if (findings === undefined) return <Failure error={error} />;
  if (findings === null || isReplacing)
    return (
      <div class="stack" {...attributes}>
        <Source store={store} done={done} cancel={findings && (() => setReplacing(false))} />
        {!isReplacing && message}
      </div>
    );
  const reading: ListProps = { store, findings, decisions: unsent ?? findings.decisions, decide };
  const another = (
    <Button id="another-list" look="word" act={() => setReplacing(true)}>
      {say("Use another list")}
    </Button>
  );
  return (
    <div class="split">
      <div class="stack">
        {findings.doubts.some(({ topic, is_open }) => topic === "encoding" && is_open) ? (
          <Card title={findings.file ?? ""} beside={another} />
        ) : (
          <Card title={say("Are these the right columns?")} beside={another}>
            <ColumnChoice {...reading} />
            <UnusedColumns {...reading} />
          </Card>
        )}
        <Doubts {...reading} />
        {findings.lookup && <Note>{say("The lookup continues while this page is open.")}</Note>}
        <Envelopes {...reading} />
        {findings.notes?.length ? (
          <Card title={say("How the list was read")}>
            <div class="lines">
              {findings.notes.map((note, i) => (
                <Note key={i}>{note}</Note>
              ))}
            </div>
          </Card>
        ) : null}
      </div>
      <div class="stack sticky">
        <Totals {...reading} />
        {store.election.kind === "election" && <WeightNote weights={findings.weights} />}
        <Failure error={error} />
      </div>
    </div>
  );
}
