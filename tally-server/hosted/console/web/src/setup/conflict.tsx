/** Shows both versions of draft fields that two organisers changed, and lets the user choose
 * one. */
import type { Editor } from "../editor.ts";
import type { Draft } from "../types.ts";
import { Button, Paragraphs } from "../ui.tsx";
import { localMomentOf, say } from "../words.ts";
import { announcementOf, readersOfList } from "./disclosure.tsx";
import { paperLines } from "./paper.tsx";
import { quorumSentences } from "./quorum.tsx";
import { keySentence, questionLines, slateSentences } from "./sentences.ts";

function describe(draft: Draft, field: keyof Draft): string[] {
  if (field === "questions") return (draft.questions ?? []).flatMap(questionLines);
  if (field === "logo" && draft.logo) return [say("A new logo")];
  if (field === "last_call")
    return [
      `${say("Word limit for statements")}${say(": ")}${draft.last_call?.words ?? "–"}`,
      `${say("Supporters needed")}${say(": ")}${draft.last_call?.supporters ?? "–"}`,
    ];
  if (field === "slate") return slateSentences(draft.slate);
  if (field === "paper") return paperLines(draft);
  if (field === "announce_by") return [announcementOf(draft)];
  if (field === "voted_list" || field === "scrutineer") return [readersOfList(draft) || "–"];
  if (field === "key")
    return [keySentence(draft.key), ...(draft.key?.people ?? []).map((p) => p.address ?? "")];
  if (field === "quorum_share" || field === "quorum_weight_share") return quorumSentences(draft);
  const value = draft[field];
  const isTime = (field === "opens" || field === "closes") && typeof value === "string";
  return [isTime ? localMomentOf(value) : String(value || "–")];
}

/** The fields of a draft, in words. */
export const Version = (p: { draft: Draft; fields: readonly (keyof Draft)[] }) => (
  <div class="lines">
    <Paragraphs texts={p.fields.flatMap((field) => describe(p.draft, field))} />
  </div>
);

export function Conflict({ editor }: { editor: Editor }) {
  const { draft, changed_by: by } = editor.store.election;
  const other = by || say("a candidate");
  if (editor.conflicts.length === 0) return null;
  return (
    <section class="card warn" id="conflict">
      <div role="alert">
        <h2>{say("You and %s changed the same thing. Which version is right?", other)}</h2>
      </div>
      <div class="two">
        <div class="card">
          <Version draft={editor.draft} fields={editor.conflicts} />
          <Button id="keep-mine" act={() => editor.resolve(true)}>
            {say("Keep my version")}
          </Button>
        </div>
        <div class="card">
          <Version draft={draft} fields={editor.conflicts} />
          <Button id="keep-theirs" act={() => editor.resolve(false)}>
            {say("Use their version")}
          </Button>
        </div>
      </div>
    </section>
  );
}
