/** The setup of a meeting: its name, agenda and members, and who holds the decryption key. */
import { useEffect, useState } from "preact/hooks";
import { ChangeDialog } from "../dialog.tsx";
import type { Editor } from "../editor.ts";
import {
  Choice,
  focusField,
  Group,
  Pick,
  Problems,
  Select,
  Text,
  Tick,
  useField,
} from "../fields.tsx";
import { go, Head, linkTo, Notices, Page, useServer } from "../frame.tsx";
import { DraftActions } from "../setup/draft_actions.tsx";
import { Members } from "../setup/members.tsx";
import { isObstacle, useStartQuestions } from "../start_questions.tsx";
import { Button, Card, Failure, Note } from "../ui.tsx";
import { count, languageName, LANGUAGES, OWN_ZONE, say, zoneName } from "../words.ts";
import { AgendaEditor } from "./agenda.tsx";
import { byShares, suitsShares } from "./item_form.tsx";
import { give } from "./orders.ts";
import type { DialogOf, ShowDialog } from "./orders.ts";
import type { MeetingDraft, MeetingElection } from "./types.ts";

type MeetingEditor = Editor<MeetingDraft, MeetingElection>;

function fillDefaults(editor: MeetingEditor): void {
  if (editor.draft.zone === "UTC" && OWN_ZONE !== "UTC") editor.edit({ zone: OWN_ZONE });
}

const STEPS = ["agenda", "members", "key"] as const;
type Step = (typeof STEPS)[number];

const stepOf = (field = ""): Step =>
  field === "/members" ? "members" : field === "/holder" ? "key" : "agenda";

const wordsOf = (step: Step) =>
  ({
    agenda: [say("Agenda"), say("What will the meeting vote on?"), say("Next: members")],
    members: [say("Members"), say("Who may vote?"), say("Next: cards and key")],
    key: [say("Cards and key"), say("How will members vote?"), say("Make the voting cards")],
  })[step] as [string, string, string];

function Agenda({ editor, show }: { editor: MeetingEditor; show: ShowDialog }) {
  const { draft } = editor;
  const { attributes, message } = useField("/agenda");
  const text = (key: "title" | "place" | "chair", label: string, look = "") => (
    <Text
      at={`/${key}`}
      label={label}
      look={look}
      value={draft[key]}
      set={(typed) => editor.edit({ [key]: typed.normalize("NFC") })}
    />
  );
  return (
    <>
      <Card>
        {text("title", say("Name of the meeting"), "big")}
        <div class="three">
          {text("place", say("Place"))}
          {text("chair", say("Who chairs it?"))}
          <Select
            at="/language"
            label={say("Language of ballots and minutes")}
            value={draft.language}
            choices={LANGUAGES.map((tag) => [tag, languageName(tag)])}
            set={(language) => editor.edit({ language })}
          />
        </div>
        <Note>{say("The minutes give times in this zone: %s", zoneName(draft.zone))}</Note>
      </Card>
      <Card title={say("Agenda")}>
        <Note>{say("You can still add, change and move questions during the meeting.")}</Note>
        <div class="stack" {...attributes}>
          <AgendaEditor store={editor.store} show={show} />
          {message}
        </div>
      </Card>
    </>
  );
}

function CardsAndKey({ editor }: { editor: MeetingEditor }) {
  const { operator } = useServer();
  const holder = (value: MeetingDraft["holder"]) => ({
    at: `/holder/${value}`,
    group: "/holder",
    isOn: editor.draft.holder === value,
    set: () => editor.edit({ holder: value }),
  });
  return (
    <>
      <Card title={say("Voting cards")}>
        <p>
          {say(
            "Each member gets one card for the whole meeting, and votes with it on a phone, in " +
              "the hall or at home. You can print the cards, with names.",
          )}
        </p>
        <Tick
          at="/sends_links"
          isOn={editor.draft.sends_links}
          label={say("Also email each member their card as a link, if the list has their address")}
          set={(isOn) => editor.edit({ sends_links: isOn })}
        />
      </Card>
      <Card>
        <Group at="/holder" label={say("Who holds the key to the secret ballots?")}>
          <div class="offers">
            <Choice {...holder("server")} label={say("This server")}>
              <p>{say("Nothing to set up. Each vote is counted as soon as you close it.")}</p>
              <p class="strong">{say("The catch: %s could read how members voted.", operator)}</p>
            </Choice>
            <Choice {...holder("phones")} label={say("Three trustees, on their phones")}>
              <p>{say("The server stores nothing that could decrypt a vote.")}</p>
              <p class="strong">
                {say("The catch: every vote needs all three phones to open, and two to count.")}
              </p>
            </Choice>
          </div>
        </Group>
        <Note>
          {say(
            "Either way, %s supplies the pages, and could misuse that to read or change votes.",
            operator,
          )}
        </Note>
      </Card>
      <DraftActions editor={editor} />
    </>
  );
}

function StartDialog(p: DialogOf) {
  const { draft, members = 0, origin, meeting } = p.store.election;
  const [by, setBy] = useState<"shares" | "heads" | null>(null);
  const [questions, start] = useStartQuestions(p.store.election.problems);
  const unweighted = meeting.agenda.filter((q) => meeting.has_shares && q.count === "heads");
  const switched = unweighted.filter((q) => by === "shares" && suitsShares(q));
  const send = async (revision: number): Promise<void> => {
    const edits = switched.map((q) => ({ order: "change", question: q.number, item: byShares(q) }));
    for (const [i, order] of [...edits, { ...start, confirmed: true }].entries())
      await give(p.store, order, i === 0 ? revision : undefined);
  };
  return (
    <ChangeDialog
      {...p}
      title={say("Make the voting cards now?")}
      action={say("Make the cards")}
      send={send}>
      <p>
        {count("%u member gets a card.", "%u members get a card.", members)}{" "}
        {draft.sends_links
          ? say("Members who have an email address in the list get their link now.")
          : say("Nobody is emailed.")}
      </p>
      {unweighted.length > 0 && (
        <div class="inset warn tight">
          <b>{say("The members have different shares. Check how these questions count.")}</b>
          {unweighted.map((q) => (
            <p key={q.number}>
              {q.title}
              {(by !== null || !suitsShares(q)) &&
                ` · ${switched.includes(q) ? say("By shares") : say("One vote for each member")}`}
            </p>
          ))}
          {unweighted.some(suitsShares) && (
            <div tabIndex={-1} data-refused={by ? undefined : ""}>
              <Pick
                at="/all"
                label={say("How are the votes counted?")}
                value={by}
                set={setBy}
                choices={[
                  ["shares", say("By shares")],
                  ["heads", say("One vote for each member")],
                ]}
              />
            </div>
          )}
        </div>
      )}
      {meeting.approval && (
        <p>
          {say(
            "The server's operator must approve secret ballots with different shares, and" +
              " is asked now.",
          )}
        </p>
      )}
      {questions}
      <p>{say("Members will vote at %s", origin)}</p>
      <p>{say("The public result pages will name the chair.")}</p>
      <p>
        {say(
          "After this, the name, place, chair and language are fixed. You can still add members " +
            "and change the agenda. No vote opens yet.",
        )}
      </p>
    </ChangeDialog>
  );
}

/** Lets the organiser choose a version when two organisers have changed the same setting. */
const Conflict = ({ editor }: { editor: MeetingEditor }) => (
  <section class="card warn" role="alert">
    <h2>
      {say(
        "You and %s changed the same thing. Which version is right?",
        editor.store.election.changed_by ?? "?",
      )}
    </h2>
    {[editor.draft, editor.store.election.draft].map((draft, i) => (
      <div class="line wrap" key={i}>
        <p class="grow">{editor.conflicts.map((key) => String(draft[key])).join(" · ")}</p>
        <Button act={() => editor.resolve(i === 0)}>
          {i === 0 ? say("Keep my version") : say("Use their version")}
        </Button>
      </div>
    ))}
  </section>
);

export function Setup({
  editor,
  page,
  show,
}: {
  editor: MeetingEditor;
  page: string;
  show: ShowDialog;
}) {
  const { store } = editor;
  const step = STEPS.find((name) => name === page) ?? "agenda";
  const [name, heading, nextLabel] = wordsOf(step);
  const [tried, setTried] = useState<readonly Step[]>([]);
  const linkOf = (to: Step | undefined): string => (to ? linkTo(store.election.id, to) : "#/");
  useEffect(() => fillDefaults(editor), []);
  const next = async (): Promise<void> => {
    if (!(await editor.save())) return;
    const problem = store.election.problems.find(
      (p) => isObstacle(p) && (step === "key" || stepOf(p.field) === step),
    );
    if (problem) {
      setTried([...tried, stepOf(problem.field)]);
      go(linkOf(stepOf(problem.field)));
      setTimeout(() => focusField(problem.field ?? ""), 50);
    } else if (step === "key") show((p) => <StartDialog {...p} />);
    else go(linkOf(STEPS[STEPS.indexOf(step) + 1]));
  };
  const steps = (
    <nav class="steps" aria-label={say("Steps")}>
      {STEPS.map((other, i) => (
        <a key={other} href={linkOf(other)} aria-current={other === step ? "step" : undefined}>
          {i + 1}. <span>{wordsOf(other)[0]}</span>
        </a>
      ))}
    </nav>
  );
  const foot = (
    <footer class="foot">
      <a class="btn" href={linkOf(STEPS[STEPS.indexOf(step) - 1])}>
        {say("Back")}
      </a>
      <Button id="next" look="btn go" act={next}>
        {nextLabel}
      </Button>
    </footer>
  );
  const saving = <span class="note">{editor.isSaved ? say("Draft saved") : say("Saving…")}</span>;
  const problems = store.election.problems.filter(
    (p) => tried.includes(step) || p.code === "invalid" || !p.blocks,
  );
  return (
    <Page
      screen={step}
      title={name}
      crumb={editor.draft.title}
      status={saving}
      above={steps}
      below={foot}>
      <Head title={heading} />
      {editor.conflicts.length > 0 && <Conflict editor={editor} />}
      <Failure error={editor.error} />
      <Problems.Provider value={problems}>
        {step === "agenda" && <Agenda editor={editor} show={show} />}
        {step === "members" && <Members store={store} />}
        {step === "key" && <CardsAndKey editor={editor} />}
      </Problems.Provider>
      <Notices store={store} />
    </Page>
  );
}
