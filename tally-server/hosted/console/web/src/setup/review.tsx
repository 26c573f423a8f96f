/** Step 4 of the setup: reviewing the settings that become final, and starting the election. */
import { useState } from "preact/hooks";
import { OrderDialog } from "../dialog.tsx";
import type { Editor } from "../editor.ts";
import { go, linkTo, useServer } from "../frame.tsx";
import { useStartQuestions } from "../start_questions.tsx";
import type { Draft, Election } from "../types.ts";
import { Button, Card, Inset, Note, Paragraphs } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { count, languageName, localMomentOf, say, zoneName } from "../words.ts";
import { announcementOf, readersOfList } from "./disclosure.tsx";
import { DraftActions } from "./draft_actions.tsx";
import { AddressIsPublic, HostDialog } from "./host_dialog.tsx";
import { Mail } from "./mail.tsx";
import { paperLines } from "./paper.tsx";
import { ballotsNeeded, MinimumNote, quorumSentences } from "./quorum.tsx";
import {
  caveatOf,
  collusionRisk,
  keySentence,
  leftOutSentence,
  signInCaveat,
  slateSentences,
} from "./sentences.ts";
import type { Step } from "./steps.ts";
import { asked, QuestionDetails, FoldedText } from "./texts.tsx";
import { timeline } from "./timeline.ts";
import { WeightNote } from "./weights.tsx";

/** One setting in the review, with a button that leads to its field. */
const Fact = (
  p: Parent & { label: string; value: string | undefined; change: () => unknown; id?: string },
) => (
  <li>
    <span class="soft">{p.label}</span>
    <div class="grow">
      <b>{p.value || "–"}</b>
      {p.children}
    </div>
    <Button
      {...(p.id && { id: p.id })}
      look="word"
      label={`${say("Change")}: ${p.label}`}
      act={p.change}>
      {say("Change")}
    </Button>
  </li>
);

const period = ({ opens, closes }: Draft): string => {
  if (!closes) return "";
  const end = localMomentOf(closes);
  return opens ? say("From %s until %s", localMomentOf(opens), end) : say("Until %s", end);
};

function MemberNotes({ election: { plan = {} } }: { election: Election }) {
  const { letters, sign_in: signing, rows_left_out: out, keep_days: days } = plan;
  const sentences = [
    signing && count("%u of them signs in.", "%u of them sign in.", signing),
    letters &&
      count(
        "%u of them gets a letter, which you print after the start.",
        "%u of them get letters, which you print after the start.",
        letters,
      ),
    out && count("%u row of your list was left out.", "%u rows of your list were left out.", out),
    days &&
      count(
        "The list is deleted %u day after the result.",
        "The list is deleted %u days after the result.",
        days,
      ),
  ];
  return (
    <>
      <Note>{sentences.filter(Boolean).join(" ")}</Note>
      <WeightNote weights={plan.weights} />
    </>
  );
}

function LaterChanges({ vacant }: { vacant: number | undefined }) {
  return (
    <p>
      {say(
        "After the start you can still replace or block unused links, withdraw a candidate, " +
          "publish a correction, extend or cancel.",
      )}{" "}
      {vacant
        ? count(
            "%u spare place is set aside for members whom you add later.",
            "%u spare places are set aside for members whom you add later.",
            vacant,
          )
        : ""}
    </p>
  );
}

const Labelled = (p: { parts: (string | undefined)[] }) => (
  <Note>{p.parts.filter(Boolean).join(": ")}</Note>
);

const KeyDetails = ({ draft: { key } }: { draft: Draft }) => (
  <>
    {key?.holder === "people" &&
      key.people?.map((p, i) => <Labelled key={i} parts={[p.name, p.address]} />)}
    <p>{key?.holder === "people" ? collusionRisk(key) : caveatOf(key)}</p>
  </>
);

const DateFacts = ({ draft, change }: { draft: Draft; change: () => unknown }) => (
  <>
    <Fact label={say("Dates")} value={period(draft)} change={change}>
      <Note>
        {say("Time zone: %s. Voting can be extended, but not shortened.", zoneName(draft.zone))}
      </Note>
      {draft.paper && paperLines(draft).map((line) => <Note key={line}>{line}</Note>)}
    </Fact>
    <Fact label={say("Result")} value={announcementOf(draft)} change={change}>
      {readersOfList(draft) && <p>{readersOfList(draft)}</p>}
    </Fact>
  </>
);

function QuestionFacts(p: { draft: Draft; plan: Election["plan"]; change: () => unknown }) {
  const { draft, plan, change } = p;
  const slate = slateSentences(draft.slate).join(" ");
  return (
    <>
      {draft.questions?.map((q, i) => (
        <Fact key={i} label={say("Question %u", i + 1)} value={q.text} change={change}>
          <QuestionDetails {...asked(q, i, draft, plan)} />
        </Fact>
      ))}
      {slate && (
        <Fact label={say("Posts")} value={slate} change={change}>
          <Paragraphs texts={plan?.slate?.left_out?.map((o) => leftOutSentence(draft, o))} />
        </Fact>
      )}
    </>
  );
}

function Facts({ editor: { draft, store } }: { editor: Editor }) {
  const [isNaming, setNaming] = useState(false);
  const { id, title, form, plan, members = 0, origin, sign_in: signIn } = store.election;
  const hasAddress = !useServer().assigns_names;
  const to = (step: Step) => () => go(linkTo(id, step));
  const hasQuorum = draft.quorum || draft.quorum_share || draft.quorum_weight_share;
  const quorum = quorumSentences(hasQuorum ? draft : { quorum: plan?.minimum ?? 0 }).join(". ");
  const turnout = hasQuorum ? say("Quorum") : say("Minimum turnout");
  const needed = draft.quorum_share && say("%u of %u", ballotsNeeded(draft, members), members);
  const minimumNote = <MinimumNote minimum={plan?.minimum} />;
  return (
    <Card title={say("You cannot change these after the start")}>
      <ul class="rows facts">
        <Fact label={say("Name")} value={form ? title : draft.title} change={to("ballot")}>
          <Note>{draft.organisation}</Note>
          {!form && <FoldedText title={say("Introduction")} parts={[draft.description]} />}
          <Note>
            {say("Language of the ballot and emails")}: {languageName(draft.language || "en")}
          </Note>
        </Fact>
        {form ? (
          <Fact label={say("Ballot")} value={form.name} change={to("ballot")}>
            <Paragraphs texts={form.lines} />
            {minimumNote}
          </Fact>
        ) : (
          <>
            <QuestionFacts draft={draft} plan={plan} change={to("ballot")} />
            <Fact label={turnout} value={quorum} change={to("ballot")}>
              {needed && <p>{needed}</p>}
              {minimumNote}
            </Fact>
          </>
        )}
        <Fact
          label={say("Members")}
          value={count("%u member", "%u members", members)}
          change={to("members")}>
          <MemberNotes election={store.election} />
        </Fact>
        {signIn && (
          <Fact label={say("Sign-in")} value={signIn.label} change={to("members")}>
            <p>{signInCaveat(signIn.label)}</p>
            {hasAddress && (
              <Note>{say("After the start, announce this address: %s", signIn.url)}</Note>
            )}
          </Fact>
        )}
        <Fact label={say("Key")} value={keySentence(draft.key)} change={to("key")}>
          <KeyDetails draft={draft} />
        </Fact>
        <DateFacts draft={draft} change={to("key")} />
        {hasAddress && (
          <Fact
            id="change-host"
            label={say("Web address")}
            value={origin.replace(/^.*\/\//, "")}
            change={() => setNaming(true)}
          />
        )}
      </ul>
      <details>
        <summary>{say("This address is public")}</summary>
        <AddressIsPublic />
      </details>
      {isNaming && <HostDialog store={store} close={() => setNaming(false)} />}
    </Card>
  );
}

/** The problems that are repeated just before the start. */
const WARNINGS = ["far-ahead", "approval", "old-partner", "vacant"];

export function StartDialog({
  editor: { draft, store },
  close,
}: {
  editor: Editor;
  close: () => void;
}) {
  const [[when, what] = []] = timeline(draft, store.election);
  const warnings = store.election.problems.filter(({ code }) => WARNINGS.includes(code));
  const [questions, order] = useStartQuestions(store.election.problems);
  return (
    <OrderDialog
      store={store}
      title={say("Start the election?")}
      action={say("Start the election")}
      order={() => order}
      close={close}>
      <p>
        <b class="block">{when}</b> {what}
      </p>
      <p>
        {keySentence(draft.key)} {caveatOf(draft.key)}
      </p>
      {store.election.sign_in && <p>{signInCaveat(store.election.sign_in.label)}</p>}
      {warnings.map(({ what, next }) => (
        <Inset key={what} icon="warning">
          {what} {next}
        </Inset>
      ))}
      {questions}
      <p>{say("After this, the ballot can no longer be changed.")}</p>
    </OrderDialog>
  );
}

export function Review({ editor }: { editor: Editor }) {
  const { draft, store } = editor;
  return (
    <>
      <div class="two apart">
        <Facts editor={editor} />
        <Mail editor={editor} />
      </div>
      <details class="card">
        <summary id="timeline">{say("What happens when you start")}</summary>
        <ol class="when">
          {timeline(draft, store.election).map(([when, what], i) => (
            <li key={i}>
              <b class="block">{when}</b> <span class="soft">{what}</span>
            </li>
          ))}
        </ol>
        <LaterChanges vacant={store.election.plan?.vacant} />
      </details>
      <DraftActions editor={editor} />
    </>
  );
}
