/** Views of the chair's screen that concern no single question: preparing the meeting, editing its
 * agenda, and waiting for the server. */
import { useAction } from "../hooks.ts";
import { OrganisersDialog } from "../organisers.tsx";
import { Button, Failure, Note } from "../ui.tsx";
import { count, dateOf, listOf, say } from "../words.ts";
import { finishAction } from "./actions.tsx";
import { AgendaEditor } from "./agenda.tsx";
import { AttendanceDialog, attendanceText } from "./attendance.tsx";
import { BeginDialog, TrusteesDialog } from "./dialogs.tsx";
import { nextQuestion } from "./orders.ts";
import type { Action, Chair, Scene } from "./scene.ts";
import { Approval } from "./scenes.tsx";

function Cards({ store, meeting }: Chair) {
  const mails = (state: string): number => meeting.members.filter((m) => m.mail === state).length;
  const { origin } = store.election;
  const { run, error } = useAction();
  const get = (file: string) => () => run(() => store.download(file));
  return (
    <>
      {mails("none") < meeting.members.length && (
        <p>
          {say(
            "Links emailed: %u. Still to send: %u. Refused: %u. Without an address: %u.",
            mails("sent"),
            mails("waiting"),
            mails("refused"),
            mails("none"),
          )}
        </p>
      )}
      {mails("sent") > 0 && meeting.sees_bounces === false && (
        <Note>
          {say(
            "This server does not notice emails that come back later, so they count as sent. " +
              "Its operator can change that.",
          )}
        </Note>
      )}
      <div class="ticks">
        <Button look="word" icon="printer" id="cards" act={get("cards.pdf")}>
          {say("Cards to print")}
        </Button>
        <Button look="word" icon="printer" act={get("sign-in.pdf")}>
          {say("Sign-in sheet")}
        </Button>
      </div>
      <Failure error={error} />
      <Note>
        {say(
          "For members without a phone, open this address on a tablet. It forgets " +
            "each card after the vote:",
        )}{" "}
        <a href={`${origin}/#shared`} target="_blank" rel="noreferrer">
          {origin}/#shared
        </a>
      </Note>
    </>
  );
}

function Preparations(chair: Chair) {
  const { store, meeting, show } = chair;
  return (
    <ol class="checklist">
      <li>
        <h2>{say("Hand out the cards")}</h2>
        <Cards {...chair} />
      </li>
      <li>
        <h2>{say("Take attendance")}</h2>
        <p>
          {meeting.has_attendance
            ? attendanceText(meeting)
            : say("Mark who is away, and then confirm the attendance.")}
        </p>
        <div class="ticks">
          <Button look="word" icon="people" act={() => show((p) => <AttendanceDialog {...p} />)}>
            {say("Attendance and proxies")}
          </Button>
          <Button look="word" act={() => show((p) => <OrganisersDialog {...p} />)}>
            {say("Let somebody help you")}
          </Button>
        </div>
      </li>
      <li>
        <h2>{say("Who holds the key?")}</h2>
        <p lang={store.election.draft.language}>{meeting.trust[0]}</p>
        {meeting.approval === "approved" && (
          <p>{say("The operator has approved secret ballots with different shares.")}</p>
        )}
        {meeting.trustees.length > 0 && (
          <p>{say("The trustees are %s.", listOf(meeting.trustees))}</p>
        )}
        <Button look="word" id="trustees" act={() => show((p) => <TrusteesDialog {...p} />)}>
          {say("Change who holds the key")}
        </Button>
      </li>
    </ol>
  );
}

function nextAction(chair: Chair): Action {
  const { store, meeting, show, select } = chair;
  const next = meeting.agenda.find((q) => q.state === "open") ?? nextQuestion(meeting);
  if (meeting.holder === "phones" && meeting.trustees.length === 0)
    return [say("Set up the trustees' phones"), () => show((p) => <TrusteesDialog {...p} />)];
  if (store.election.phase === "ready")
    return [say("Begin the meeting"), () => show((p) => <BeginDialog {...p} />)];
  if (next === undefined) return finishAction(chair);
  return [
    meeting.vote ? say("Back to the open vote") : say("Next question"),
    () => select(next.number),
  ];
}

export function preparationScene(chair: Chair): Scene {
  const hasBegun = chair.store.election.phase === "open";
  const main = nextAction(chair);
  return {
    key: `preparation ${main[0]}`,
    sign: ["blue", "people", hasBegun ? say("In session") : say("Not begun yet")],
    line: count("%u member", "%u members", chair.meeting.members.length),
    title: hasBegun ? say("Cards, tablet and key") : say("Before you begin"),
    body: (
      <>
        <Approval meeting={chair.meeting} />
        <Preparations {...chair} />
        <Note>
          {say(
            "If you change nothing until %s, the server finishes this meeting.",
            dateOf(chair.meeting.finishes, chair.store.election.zone),
          )}
        </Note>
      </>
    ),
    main,
  };
}

export const agendaScene = (chair: Chair): Scene => ({
  key: "agenda",
  sign: ["", "pen", say("Agenda")],
  title: say("Change the agenda"),
  body: <AgendaEditor store={chair.store} show={chair.show} />,
  main:
    chair.store.election.phase === "open"
      ? nextAction(chair)
      : [say("Back to the beginning"), () => chair.select(0)],
});

/** The view while the server is busy. `order` names the command that it is carrying out. */
export function busyScene({ meeting, order: give }: Chair, order: string): Scene {
  const titles: Record<string, string> = {
    start: say("Making the cards…"),
    open: say("Opening the vote…"),
    close: say("Counting…"),
    abandon: say("Stopping…"),
    finish: say("Writing the minutes…"),
  };
  const awaitsPhones =
    meeting.holder === "phones" && !["finish", "start", "restart", "abandon"].includes(order);
  return {
    key: "busy",
    sign: ["blue", "clock", awaitsPhones ? say("Trustees") : say("Please wait")],
    title: titles[order] ?? say("One moment…"),
    body: (
      <div role="status" class="tight">
        {meeting.messages.slice(-3).map((m, i, shown) => (
          <p key={i}>{awaitsPhones && i === shown.length - 1 ? <b>{m.text}</b> : m.text}</p>
        ))}
      </div>
    ),
    others: [
      awaitsPhones && [say("A trustee's phone does not go on"), () => give({ order: "help" })],
    ],
  };
}
