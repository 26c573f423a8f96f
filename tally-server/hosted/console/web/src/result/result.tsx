/** An election that is over: its result, its files, and the deletion of personal data. */
import { useState } from "preact/hooks";
import { Address, CopyButton } from "../address.tsx";
import { CopyDialog } from "../copy.tsx";
import { OrderDialog } from "../dialog.tsx";
import { Notices, Page, titleOf, useServer } from "../frame.tsx";
import { useAction, useLoaded } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { OrganisersDialog } from "../organisers.tsx";
import { PaperCard } from "../running/paper.tsx";
import { ProposalAlert } from "../running/running.tsx";
import { NoteButton } from "../running/note.tsx";
import type { Store } from "../store.ts";
import type { Delivery, Election, Members } from "../types.ts";
import { Alert, Button, Card, Failure, Note, Paragraphs } from "../ui.tsx";
import { count, dateOf, momentOf, percent, say } from "../words.ts";
import { OutcomeCard } from "./outcome.tsx";
import { isOpen, RunOffLinks } from "./run_off.tsx";
import { Winners } from "./winners.tsx";

function headline({ phase, result }: Election): string {
  const open = result?.questions?.filter(isOpen) ?? [];
  if (phase === "cancelled") return say("The election was cancelled.");
  if (phase === "failed") return say("The election has failed, and has no result.");
  if (result?.is_withheld) return say("Too few members voted for a result to be published.");
  const left = open.some((outcome) => outcome.run_off)
    ? count("%u question is still open.", "%u questions are still open.", open.length)
    : count("%u tie is left to settle.", "%u ties are left to settle.", open.length);
  return `${say("The votes are counted.")} ${open.length > 0 ? left : ""}`;
}

function Banner({ election }: { election: Election }) {
  const { phase, ballots = 0, members = 0, result } = election;
  // Before format 5 a ranked question has no quorum, so the turnout is compared with the draft's.
  const isShort = phase === "final" && !election.form && ballots < (election.draft.quorum ?? 0);
  const lacksQuorum = isShort || result?.questions?.some((q) => q.has_quorum === false);
  const doubt = result?.doubt ?? result?.loss; // a result that 0.10.0 saved has only the latter
  const isGood = phase === "final" && !result?.is_withheld && !lacksQuorum && !doubt;
  return (
    <div class={isGood ? "band" : "band no"}>
      <Icon shape={isGood ? "done" : "info"} />
      <div>
        <h1 tabIndex={-1}>{headline(election)}</h1>
        <p>
          {say("%u of %u voted", ballots, members)} ({percent(ballots, members)}).{" "}
          {lacksQuorum && <b>{say("The quorum was not reached.")}</b>}
        </p>
        {doubt && <p class="strong">{[result?.doubt, result?.loss].join(" ")}</p>}
      </div>
    </div>
  );
}

function Share({ store, url }: { store: Store; url: string }) {
  const others = store.election.result?.urls?.slice(1) ?? [];
  return (
    <Card title={say("Share the result")}>
      <Address id="result-link" url={url} />
      <CopyButton store={store} url={url} />
      <Note>
        {say("Anybody with the link can see the result and check the count.")}
      </Note>
      {others.length > 0 && (
        <div class="tight rule" id="other-results">
          <p>{say("Each partner checks the count, and publishes the result itself:")}</p>
          {others.map((other) => (
            <Address key={other} url={other} />
          ))}
        </div>
      )}
    </Card>
  );
}

function Announce({ store, until }: { store: Store; until: number }) {
  const [isAsking, setAsking] = useState(false);
  const latest = momentOf(until, store.election.zone);
  return (
    <Card look="warn" title={say("Members cannot see the result yet")}>
      <p>{say("If you do nothing, it is published on %s.", latest)}</p>
      <Button id="announce" look="btn go" act={() => setAsking(true)}>
        {say("Announce the result")}
      </Button>
      {isAsking && (
        <OrderDialog
          store={store}
          title={say("Announce the result now?")}
          action={say("Announce the result")}
          order={() => ({ order: "announce" })}
          close={() => setAsking(false)}>
          <p>
            {say("The result page becomes public, and members get an email.")}{" "}
            {say("This cannot be undone.")}
          </p>
        </OrderDialog>
      )}
    </Card>
  );
}

function Downloads({ store }: { store: Store }) {
  const { run, error } = useAction();
  const { downloads, result, nominations, is_deleted: isDeleted } = store.election;
  const files = Object.entries({
    "report.pdf": say("Report to sign"),
    "result.csv": say("All figures"),
    "voted.csv": say("List of who voted"),
    "result.zip": say("Copy of the result page"),
    "election.kalpis": say("File to check the count"),
  }).filter(([file]) => downloads?.includes(file));
  const ranked = result?.questions?.filter((q) => q.rankings) ?? [];
  for (const { rankings = "", text } of ranked) files.push([rankings, say("Rankings: %s", text)]);
  if (nominations && !isDeleted) files.push(["nominations.csv", say("Nominations")]);
  if (files.length === 0) return null;
  return (
    <Card title={say("Downloads")}>
      <div class="rows links">
        {files.map(([file, name]) => (
          <Button
            key={file}
            id={`get-${file}`}
            look="word"
            icon="download"
            act={() => run(() => store.download(file))}>
            <span class="grow">{name}</span> <span class="note">{file.replace(/.*\./, ".")}</span>
          </Button>
        ))}
      </div>
      {ranked.length > 0 && (
        <Note>
          {say(
            "Other counting programs can read the rankings. They may elect others if you used " +
              "limits or re-opened nominations, or if a winner declined.",
          )}
        </Note>
      )}
      <Failure error={error} />
      <NoteButton store={store} />
    </Card>
  );
}

function PersonalData({ store }: { store: Store }) {
  const [isAsking, setAsking] = useState(false);
  const { is_deleted: isDeleted, deletes, zone, result } = store.election;
  const stays = say(
    "The result stays, with your address as the contact. " +
      "Delete your own copies of the list yourself.",
  );
  return (
    <Card title={say("Personal data")}>
      {isDeleted ? (
        <p>{say("The member list has been deleted.")}</p>
      ) : (
        deletes && <p>{say("The member list will be deleted on %s.", dateOf(deletes, zone))}</p>
      )}
      <Note>{stays}</Note>
      {!isDeleted && (
        <Button id="delete" look="word" icon="bin" act={() => setAsking(true)}>
          {say("Delete now")}
        </Button>
      )}
      {isAsking && (
        <OrderDialog
          store={store}
          title={say("Delete the member list now?")}
          action={say("Delete now")}
          isDangerous
          order={() => ({ order: "delete" })}
          close={() => setAsking(false)}>
          <p>
            {say("You can then no longer use it for another election.")}{" "}
            {say("This cannot be undone.")}
          </p>
          {result?.questions?.some(isOpen) && (
            <p>
              <b>{say("No run-off or lot can then fill the open seats.")}</b>
            </p>
          )}
          {store.election.run_offs && <p>{say("The run-off's copy is deleted too.")}</p>}
          <Note>{stays}</Note>
        </OrderDialog>
      )}
    </Card>
  );
}

/** Names the members whose voting link was still unsent, or refused by the mail server, when voting
 * closed. */
function NeverReached({ store }: { store: Store }) {
  const { phase, is_deleted: isDeleted } = store.election;
  const list = (delivery: Delivery) =>
    store.get<Members>(`/members?delivery=${delivery}`);
  const { value = [], error } = useLoaded(
    () => Promise.all([list("waiting"), list("refused")]),
    [isDeleted],
  );
  const onPaper = store.election.state?.paper?.accepted ?? [];
  const listed = value.flatMap((part) => part.members);
  const members = listed.filter(({ member }) => !onPaper.includes(member));
  const total = store.election.result?.unreached ?? value.reduce((n, part) => n + part.total, 0);
  if (phase !== "final" || isDeleted) return null;
  if (total === 0) return <Failure error={error} />;
  return (
    <Card
      look="warn"
      title={count("%u member never got a link", "%u members never got a link", total)}>
      <ul class="lines">
        {members.map(({ member, name, address }) => (
          <li key={member}>{[name, address].filter(Boolean).join(", ")}</li>
        ))}
        {total > members.length && <li>{count("%u more", "%u more", total - members.length)}</li>}
      </ul>
    </Card>
  );
}

/** A result that an older release saved has only `notes`. */
function Events({ election: { result: { events, notes = [] } = {} } }: { election: Election }) {
  if ((events ?? notes).length === 0) return null;
  return (
    <Card title={say("What happened during the election")}>
      <div class="rows facts bare">
        {events?.map(({ source, topic, text }, i) => [
          source !== events[i - 1]?.source && <Note key={source}>{source}</Note>,
          <p key={i}>
            <b class="soft">{topic}</b> <span class="grow">{text}</span>
          </p>,
        ]) ?? <Paragraphs texts={notes} />}
      </div>
    </Card>
  );
}

function MoreActions({ store }: { store: Store }) {
  const [isAsking, setAsking] = useState(false);
  const [isCopying, setCopying] = useState(false);
  return (
    <Card>
      <div class="rows links bare">
        {useServer().may_create && (
          <Button id="copy" look="word" icon="copy" act={() => setCopying(true)}>
            {say("Copy this election")}
          </Button>
        )}
        <Button id="organisers" look="word" icon="people" act={() => setAsking(true)}>
          {say("Add or remove organisers")}
        </Button>
      </div>
      {isCopying && <CopyDialog of={store.election} close={() => setCopying(false)} />}
      {isAsking && <OrganisersDialog store={store} close={() => setAsking(false)} />}
    </Card>
  );
}

export function Finished({ store }: { store: Store }) {
  const { election } = store;
  const { questions = [], url, held_until: heldUntil } = election.result ?? {};
  return (
    <Page screen="result" title={titleOf(election)} crumb={election.title}>
      <Banner election={election} />
      {heldUntil && <Announce store={store} until={heldUntil} />}
      <ProposalAlert election={election} />
      {election.problems
        .filter(({ code }) => code !== "tie" && code !== "held")
        .map(({ what, next }, i) => (
          <Alert key={i} what={what} next={next} />
        ))}
      <div class={questions.length > 0 ? "split" : "stack"}>
        {questions.length > 0 && (
          <div class="stack">
            {election.result?.posts && <Winners store={store} />}
            {questions.map((outcome, i) => (
              <OutcomeCard key={i} store={store} outcome={outcome} index={i} />
            ))}
            <Events election={election} />
          </div>
        )}
        <div class="stack">
          {url && <Share store={store} url={url} />}
          <RunOffLinks election={election} />
          <NeverReached store={store} />
          <Downloads store={store} />
          <PaperCard store={store} />
          {!heldUntil && <PersonalData store={store} />}
          <MoreActions store={store} />
        </div>
      </div>
      <Notices store={store} />
    </Page>
  );
}
