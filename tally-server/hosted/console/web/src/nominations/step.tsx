/** The setup's step for nominations: the call, and each post with its candidates. */
import { useState } from "preact/hooks";
import { Downloaded } from "../downloaded.tsx";
import type { Editor } from "../editor.ts";
import { useLoaded, usePolling } from "../hooks.ts";
import type { Nominations, Question } from "../types.ts";
import { Card, Failure, Inset, Note } from "../ui.tsx";
import { count, language, say } from "../words.ts";
import { CallCard, NewCall } from "./call.tsx";
import { AcceptAll, Nominee, ProposalRow, TypedRow } from "./nominee.tsx";

const POLL_MS = 8000;

const nominationsFor = (all: Nominations, q: Question) =>
  all.nominations.filter(
    (c) => (c.post !== 0 && c.post === q.post) || q.options?.some((o) => o.nomination === c.id),
  );

function Post(p: { editor: Editor; all: Nominations; q: Question; index: number }) {
  const { editor, all, q } = p;
  const { options = [] } = q;
  const seats = q.seats || 1;
  const named = options.filter((o) => !o.is_reopen).length;
  const entries = nominationsFor(all, q);
  const lacking = seats - named - entries.filter((c) => c.state === "waiting" && !c.ballot).length;
  const proposals = all.proposals.filter(({ post }) => post === q.post);
  const figures = [
    count("%u seat", "%u seats", seats),
    count("%u candidate on the ballot", "%u candidates on the ballot", named),
  ].join(" · ");
  return (
    <Card title={q.text || say("Question %u", p.index + 1)} beside={<Note>{figures}</Note>}>
      {lacking > 0 && (
        <Inset icon="people" isWarning={!all.call?.is_open}>
          {count(
            "Too few candidates: %u seat would stay vacant.",
            "Too few candidates: %u seats would stay vacant.",
            lacking,
          )}
        </Inset>
      )}
      <ul class="nominees">
        {entries.map((c) => (
          <Nominee key={c.id} editor={editor} c={c} needed={all.call?.supporters ?? 0} />
        ))}
        {options.map((o, option) =>
          !o.name || o.is_reopen || entries.some((c) => c.id === o.nomination) ? null : (
            <TypedRow key={`typed-${option}`} editor={editor} o={o} at={[p.index, option]} />
          ),
        )}
        {proposals.map((proposal, i) => (
          <ProposalRow key={`proposal-${i}`} proposal={proposal} />
        ))}
      </ul>
    </Card>
  );
}

export function NominationsStep({ editor }: { editor: Editor }) {
  const { store } = editor;
  const [polls, setPolls] = useState(0);
  usePolling(() => setPolls(polls + 1), POLL_MS);
  const { value: all, error } = useLoaded(
    () => store.get<Nominations>("/nominations"),
    [polls, store.revision, language.page],
  );
  if (all === undefined) return <Failure error={error} />;
  const questions = store.election.form ? [] : (editor.draft.questions ?? []);
  const shown = questions.filter(
    (q) => q.kind === "people" && ((all.call && q.post) || q.options?.some((o) => !o.is_reopen)),
  );
  const placed = shown.flatMap((q) => nominationsFor(all, q));
  const others = all.nominations.filter((c) => !placed.includes(c));
  return (
    <div class="split" id="f-nominations">
      <div class="stack">
        <Failure error={error} />
        {!all.call && <NewCall editor={editor} />}
        <AcceptAll editor={editor} nominations={placed} />
        {shown.map((q, i) => (
          <Post key={i} editor={editor} all={all} q={q} index={questions.indexOf(q)} />
        ))}
        {all.call && <Downloaded from="slate" draw={(slate) => <slate.Rules editor={editor} />} />}
        {others.length > 0 && (
          <Card title={say("No longer part of the ballot")}>
            <ul class="nominees">
              {others.map((c) => (
                <Nominee key={c.id} editor={editor} c={c} needed={all.call?.supporters ?? 0} />
              ))}
            </ul>
          </Card>
        )}
      </div>
      <CallCard editor={editor} all={all} />
    </div>
  );
}
