/** An election from its start until the votes are counted. It never shows an interim result. */
import { useEffect, useState } from "preact/hooks";
import type { Editor } from "../editor.ts";
import { focusField } from "../fields.tsx";
import { go, Head, linkTo, Notices, Page, titleOf } from "../frame.tsx";
import { isSame } from "../merge.ts";
import { OrganisersDialog } from "../organisers.tsx";
import { Version } from "../setup/conflict.tsx";
import type { Store } from "../store.ts";
import type { Delivery, Draft, Election } from "../types.ts";
import { Alert, Button, Card, Chip, electionSign } from "../ui.tsx";
import { count, listOf, momentOf, now, say, zoneName } from "../words.ts";
import { Announcement, CorrectDialog, SignedBallot } from "./ballot.tsx";
import { Backup, Emails, KeyHolders } from "./cards.tsx";
import { Members } from "./members.tsx";
import type { Filter } from "./members.tsx";
import { NoteButton } from "./note.tsx";
import {
  CancelDialog,
  candidatesOf,
  ExtendDialog,
  LettersDialog,
  RemindDialog,
  WithdrawDialog,
} from "./orders.tsx";
import { Overview } from "./overview.tsx";
import { isClosed, PaperCard } from "./paper.tsx";
import { Station } from "./station.tsx";

const DIALOGS = {
  remind: RemindDialog,
  extend: ExtendDialog,
  withdraw: WithdrawDialog,
  correct: CorrectDialog,
  cancel: CancelDialog,
  letters: LettersDialog,
  organisers: OrganisersDialog,
};
type Open = (dialog: keyof typeof DIALOGS) => void;

function status(e: Election): string {
  const at = (time: number): string => `${momentOf(time, e.zone)} (${zoneName(e.zone)})`;
  const { typing_ends: typingEnds = 0, awaited = [] } = e.state?.schedule ?? {};
  if (e.stage === "typing")
    return `${say("Voting has closed.")} ${say("Typing ends on %s.", at(typingEnds))}`;
  if (isClosed(e) && awaited.length > 0)
    return `${say("Voting has closed.")} ${say("No answer yet from %s.", listOf(awaited))}`;
  if (isClosed(e))
    return say("Voting has closed. The result appears here when the votes are counted.");
  if (e.phase === "open") return e.closes ? say("Voting closes on %s.", at(e.closes)) : "";
  if (e.opens && e.opens > now() + 60) return say("Voting opens on %s.", at(e.opens));
  return say("Voting opens as soon as the key is ready. You can close this page.");
}

export function ProposalAlert({ election }: { election: Election }) {
  const proposal = election.state?.proposal;
  if (!proposal?.waiting_for.length) return null;
  const refusing = (election.state?.servers ?? []).filter(({ state }) => state === "refuses");
  const awaited = proposal.waiting_for.filter((name) => !refusing.some((s) => s.host === name));
  if (awaited.length === 0)
    return <Alert icon="people" what={say("The other servers have refused your request.")} />;
  const request = {
    open: say("The trustees are asked to open voting."),
    extend: say("The trustees are asked to extend voting."),
    cancel: say("The trustees are asked to cancel the election."),
  }[proposal.kind];
  return (
    <Alert
      icon="people"
      what={request ?? say("A request is waiting for the trustees.")}
      next={say("No answer yet from %s.", listOf(awaited))}
    />
  );
}

function Alerts({
  election,
  open,
  show,
}: {
  election: Election;
  open: Open;
  show: (delivery: Delivery) => void;
}) {
  const { letters: waiting = 0, early_letters: early = 0 } = election.state ?? {};
  const letters = election.phase === "open" ? waiting : early;
  return (
    <>
      <ProposalAlert election={election} />
      {election.problems
        .filter(({ code }) => code !== "letters")
        .map(({ code, what, next, since }, i) => (
          <Alert key={i} what={what} next={next}>
            {since !== undefined && code !== "time-lost" && (
              <span class="note">{say("Since %s", momentOf(since, election.zone))}</span>
            )}
            {code === "time-lost" && election.phase === "open" && (
              <Button id="make-up" look="btn go small" act={() => open("extend")}>
                {say("Extend voting")}
              </Button>
            )}
            {code === "mail-refused" && (
              <Button id="correct" look="btn go small" act={() => show("refused")}>
                {say("Correct the addresses")}
              </Button>
            )}
          </Alert>
        ))}
      {letters > 0 && (
        <Alert
          icon="printer"
          what={count(
            "%u letter is waiting to be printed.",
            "%u letters are waiting to be printed.",
            letters,
          )}>
          <Button id="letters" look="btn go small" act={() => open("letters")}>
            {say("Print the letters")}
          </Button>
        </Alert>
      )}
    </>
  );
}

/** Edits that the server never got, because another organiser started the election first. */
function LostEdits({ editor }: { editor: Editor }) {
  const { draft, store } = editor;
  if (editor.isSaved) return null;
  const fields = (Object.keys(draft) as (keyof Draft)[]).filter(
    (field) => !isSame(draft[field], store.election.draft[field]),
  );
  return (
    <Card look="warn" title={say("The election was started without these changes of yours")}>
      <Version draft={draft} fields={fields} />
      <Button look="btn small" act={() => editor.discard()}>
        {say("Close this message")}
      </Button>
    </Card>
  );
}

const ChangeActions = ({ store, open }: { store: Store; open: Open }) => (
  <Card title={say("If plans change")}>
    <div class="rows links">
      {!isClosed(store.election) && candidatesOf(store.election).length > 0 && (
        <Button id="withdraw" look="word" icon="person" act={() => open("withdraw")}>
          {say("Withdraw a candidate")}
        </Button>
      )}
      <Button id="organisers" look="word" icon="people" act={() => open("organisers")}>
        {say("Add or remove organisers")}
      </Button>
      {store.election.phase === "open" && <NoteButton store={store} />}
      <Button id="cancel" look="word bad" icon="stop" act={() => open("cancel")}>
        {say("Cancel the election")}
      </Button>
    </div>
  </Card>
);

/** A request to list the members with one state of delivery. Each request has a new `key`. */
interface Listing {
  readonly key: number;
  readonly filter: Filter;
}

function MemberSearch({ store, first }: { store: Store; first: Filter }) {
  const [filter, setFilter] = useState(first);
  useEffect(() => {
    if (first !== "") focusField("/filter");
  }, []);
  return <Members store={store} filter={filter} setFilter={setFilter} />;
}

/** Each page's route, title and content. A page without content is not offered. */
function pagesOf(store: Store, open: Open, listing: Listing, show: (delivery: Delivery) => void) {
  const { election } = store;
  const hasPaper = election.state?.paper ?? election.downloads?.includes("paper-ballot.pdf");
  const members = (
    <div class="split">
      <MemberSearch key={listing.key} store={store} first={listing.filter} />
      <Emails store={store} show={show} />
    </div>
  );
  const share = !isClosed(election) && election.state?.words && (
    <div class="split">
      <Announcement store={store} />
      {election.phase === "open" && <Station election={election} />}
    </div>
  );
  const manage = (
    <div class="split">
      <div class="stack">
        <KeyHolders store={store} />
        <Backup election={election} />
      </div>
      <ChangeActions store={store} open={open} />
    </div>
  );
  const pages = [
    ["overview", say("Overview"), <Overview store={store} />],
    ["members", say("Members"), members],
    ["paper", say("Paper ballots"), hasPaper && <PaperCard store={store} />],
    ["ballot", say("Ballot"), <SignedBallot store={store} correct={() => open("correct")} />],
    ["share", say("Announcement"), share],
    ["manage", say("Manage"), manage],
  ] as const;
  return pages.filter(([, , content]) => content);
}

export function Running({ editor, page }: { editor: Editor; page: string }) {
  const { store } = editor;
  const { election } = store;
  const [dialog, setDialog] = useState<keyof typeof DIALOGS | null>(null);
  const [listing, setListing] = useState<Listing>({ key: 0, filter: "" });
  const Dialog = dialog && DIALOGS[dialog];
  const show = (filter: Delivery): void => {
    setListing({ key: listing.key + 1, filter });
    go(linkTo(election.id, "members"));
  };
  useEffect(() => {
    if (page !== "members") setListing({ key: 0, filter: "" });
    if (document.activeElement === document.body) document.getElementById(`page-${page}`)?.focus();
  }, [page]);
  const pages = pagesOf(store, setDialog, listing, show);
  const [current, , content] = pages.find(([route]) => route === page) ?? pages[0] ?? [];
  const isOpen = election.phase === "open" && !isClosed(election);
  return (
    <Page screen="running" title={titleOf(election)} crumb={election.title}>
      <Head
        title={titleOf(election)}
        chip={<Chip sign={electionSign(election)} />}
        line={status(election)}>
        {isOpen && (
          <Button id="remind" icon="mail" act={() => setDialog("remind")}>
            {say("Remind members")}
          </Button>
        )}
        {isOpen && (
          <Button id="extend" icon="clock" act={() => setDialog("extend")}>
            {say("Extend")}
          </Button>
        )}
      </Head>
      <nav class="pages-nav" aria-label={titleOf(election)}>
        {pages.map(([route, title]) => (
          <a
            key={route}
            id={`page-${route}`}
            href={linkTo(election.id, route)}
            aria-current={route === current ? "page" : undefined}>
            {title}
          </a>
        ))}
      </nav>
      <LostEdits editor={editor} />
      <Alerts election={election} open={setDialog} show={show} />
      {content}
      {Dialog && <Dialog store={store} close={() => setDialog(null)} />}
      <Notices store={store} />
    </Page>
  );
}
