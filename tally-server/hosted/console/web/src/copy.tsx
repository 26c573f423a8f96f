/** Starts next year's election from a copy, and asks whether the candidates stay. */
import { useState } from "preact/hooks";
import { call } from "./api.ts";
import { Dialog } from "./dialog.tsx";
import { Pick } from "./fields.tsx";
import { titleOf } from "./frame.tsx";
import { useLoaded } from "./hooks.ts";
import { create } from "./list.tsx";
import { mistake } from "./refusal.ts";
import type { Election, Summary } from "./types.ts";
import { Failure, Note } from "./ui.tsx";
import { say } from "./words.ts";

const hasCandidates = ({ draft, form }: Election): boolean =>
  !form && (draft.questions ?? []).some((q) => q.kind === "people" && q.options?.length);

export function CopyDialog({ of, close }: { of: Summary; close: () => void }) {
  const { value: source, error } = useLoaded(
    () => call<Election>("GET", `/elections/${of.id}`),
    [of.id],
  );
  const [candidates, setCandidates] = useState<"new" | "same" | null>(null);
  const asks = source !== undefined && hasCandidates(source);
  const submit = async (): Promise<void> => {
    if (asks && candidates === null) throw mistake("/candidates", say("Please choose"));
    await create({
      kind: of.kind,
      copy_of: of.id,
      keep_trustees: true,
      keep_candidates: candidates !== "new",
    });
  };
  return (
    <Dialog
      title={say("Copy %s", titleOf(of))}
      action={source && say("Make the copy")}
      submit={submit}
      close={close}>
      <p>{say("The copy keeps the questions, rules, key holders and logo. You set new dates.")}</p>
      {asks && (
        <Pick
          at="/candidates"
          label={say("Who is standing this time?")}
          value={candidates}
          choices={[
            ["new", say("New candidates")],
            ["same", say("Same as before")],
          ]}
          set={setCandidates}
        />
      )}
      {source?.form && <Note>{say("To change the candidates, upload a new form.")}</Note>}
      {source && !source.is_deleted && (
        <Note>
          {say("The list of members is copied too, so check that it is up to date.")}{" "}
          {say("Deleting the original does not delete the copy.")}
        </Note>
      )}
      {source?.is_deleted && (
        <Note>
          {say("Members, email addresses and photographs have been deleted, so add them again.")}
        </Note>
      )}
      <Failure error={error} />
    </Dialog>
  );
}
