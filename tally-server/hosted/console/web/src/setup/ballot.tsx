/** Step 1 of the setup: editing the ballot's questions, beside a preview. */
import { useState } from "preact/hooks";
import { Downloaded } from "../downloaded.tsx";
import type { Editor } from "../editor.ts";
import { Numeric, Select, Text, useField } from "../fields.tsx";
import { FileButton } from "../file_button.tsx";
import { linkTo } from "../frame.tsx";
import { useAction } from "../hooks.ts";
import type { Store } from "../store.ts";
import { LINE_BYTES } from "../text_limit.ts";
import { Button, Card, Failure, Note, Paragraphs } from "../ui.tsx";
import { languageName, LANGUAGES, say } from "../words.ts";
import { BrandFields, PictureStore } from "./pictures.tsx";
import { Preview } from "./preview.tsx";
import { Questions } from "./questions.tsx";
import { QuorumFields } from "./quorum.tsx";
import { LongField } from "./texts.tsx";
import { useUpload } from "./upload.ts";

const MAX_BALLOTS = 1_000_000;

/** Downloads and uploads the spreadsheet form, for ballots that this editor cannot describe. */
function SpreadsheetForm({ store }: { store: Store }) {
  const { run, error } = useAction();
  const upload = useUpload(store, "form");
  const { attributes, message } = useField("/form");
  const { form } = store.election;
  const buttons = (
    <div class="tight" {...attributes}>
      <div class="line wrap">
        <Button
          id="get-form"
          look="btn small"
          icon="download"
          act={() => run(() => store.download("form.xlsx"))}>
          {say("Download the form")}
        </Button>
        <FileButton
          id="form-file"
          look="btn small"
          take={(file) => run(() => upload(file, file.name))}>
          {say("Upload the completed form")}
        </FileButton>
        {form && (
          <Button
            id="remove-form"
            look="word"
            act={() => run(() => store.change("DELETE", "/files/form"))}>
            {say("Write the ballot here instead")}
          </Button>
        )}
      </div>
      {message}
      <Failure error={error} />
    </div>
  );
  if (!form)
    return (
      <details class="card">
        <summary id="more-form">
          {say("Party lists, districts or a budget? Use the spreadsheet form")}
        </summary>
        {buttons}
      </details>
    );
  return (
    <Card title={say("The ballot comes from %s", form.name ?? "")}>
      <div class="lines">
        {form.lines?.length ? <h3>{store.election.title}</h3> : null}
        <Paragraphs texts={form.lines} />
      </div>
      {buttons}
    </Card>
  );
}

function Quorum({ editor }: { editor: Editor }) {
  const { draft, store } = editor;
  return (
    <Card>
      <div class="two">
        <QuorumFields editor={editor} />
        <div class="tight">
          <Numeric
            at="/minimum"
            label={say("Fewest votes to publish")}
            max={MAX_BALLOTS}
            placeholder={String(store.election.plan?.minimum ?? "")}
            value={draft.minimum || null}
            set={(n) => editor.edit({ minimum: n ?? 0 })}
          />
          <Note>
            {say("With fewer votes there is no result, because it could show how somebody voted.")}
          </Note>
        </div>
      </div>
    </Card>
  );
}

const hasQuorum = (d: Editor["draft"]): boolean =>
  [d.quorum, d.quorum_share, d.quorum_weight_share].some(Boolean);

function BallotEditor({ editor }: { editor: Editor }) {
  const [current, setCurrent] = useState(0);
  const { draft, store } = editor;
  const hasForm = store.election.form !== undefined;
  return (
    <div class={hasForm ? "stack" : "split"}>
      <div class="stack">
        <Card>
          {!hasForm && (
            <Text
              at="/title"
              label={say("Name of the election")}
              maxBytes={LINE_BYTES}
              value={draft.title}
              set={(title) => editor.edit({ title })}
            />
          )}
          <div class="two">
            <Text
              at="/organisation"
              label={say("Organisation")}
              value={draft.organisation}
              set={(organisation) => editor.edit({ organisation })}
            />
            <Select
              at="/language"
              label={say("Language of the ballot and emails")}
              value={draft.language}
              choices={LANGUAGES.map((tag) => [tag, languageName(tag)])}
              set={(language) => editor.edit({ language })}
            />
          </div>
          <BrandFields editor={editor} />
          {!hasForm && (
            <LongField
              at="/description"
              label={say("Introduction on the ballot's first screen")}
              value={draft.description}
              set={(description) => editor.edit({ description })}
            />
          )}
        </Card>
        {!hasForm && <Questions editor={editor} onFocus={setCurrent} />}
        {!hasForm && draft.questions?.some((q) => q.kind === "people" && q.text) && (
          <Downloaded from="slate" draw={(slate) => <slate.Rules editor={editor} />} />
        )}
        {!hasForm && draft.questions?.some((q) => q.kind === "people" && q.options?.length) && (
          <a id="ask-candidates" class="word" href={linkTo(store.election.id, "nominations")}>
            {say("Let candidates write their own statements")}
          </a>
        )}
        {(!hasForm || hasQuorum(draft)) && <Quorum editor={editor} />}
        <SpreadsheetForm store={store} />
      </div>
      {!hasForm && <Preview store={store} draft={draft} current={current} show={setCurrent} />}
    </div>
  );
}

export const Ballot = ({ editor }: { editor: Editor }) => (
  <PictureStore.Provider value={editor.store}>
    <BallotEditor editor={editor} />
  </PictureStore.Provider>
);
