/** Views of the chair's screen in which the meeting waits for the chair to decide something. */
import { Button, Inset, Note } from "../ui.tsx";
import { listOf, say } from "../words.ts";
import { termsOf } from "./orders.ts";
import { Qr } from "./qr.tsx";
import { ProjectedResult } from "./result.tsx";
import type { Action, Chair, Scene } from "./scene.ts";
import type { Answer, Prompt } from "./types.ts";

type Parts = Pick<Scene, "title" | "body" | "cue" | "others" | "main">;

/** Builds the controls that answer a prompt. `offer` is an `action` that appears only if the
 * server allows that answer, and `names` is one button for each name in the prompt. */
function controlsOf({ order }: Chair, prompt: Prompt) {
  const reply = (how: object) => () => order({ order: "answer", prompt: prompt.id, ...how });
  const action = (answer: Answer, label: string): Action => [label, reply({ answer })];
  const offer = (answer: Answer, label: string) =>
    prompt.answers.includes(answer) && action(answer, label);
  const names = (label: (name: string) => string) => (
    <div class="line wrap">
      {prompt.names.map(
        (name, i) =>
          name !== null && (
            <Button key={i} id={`name-${i}`} act={reply({ name: i })}>
              {label(name)}
            </Button>
          ),
      )}
    </div>
  );
  return { action, offer, names };
}

function aboutSuccessor(chair: Chair, prompt: Prompt): Parts {
  const { action, offer } = controlsOf(chair, prompt);
  const { subject = "" } = prompt;
  const hasNext = prompt.answers.includes("yes");
  const again = action("vote", say("Hold another vote"));
  const give =
    prompt.seats > 1 ? say("Give the seats to %s", subject) : say("Give the seat to %s", subject);
  return {
    title: say("How shall the seat be filled?"),
    body: (
      <>
        {prompt.seats > 1 && (
          <Inset icon="info">
            {say(
              "%u seats are now open, because another vote was still to be held. That vote " +
                "is taken off the agenda, unless you leave the declined seat empty.",
              prompt.seats,
            )}
          </Inset>
        )}
        <p>
          {hasNext
            ? say("Next by votes: %s. Follow what your statutes say.", subject)
            : say("The votes do not single out a successor.")}
        </p>
      </>
    ),
    others: [hasNext && again, offer("no", say("Leave the seat empty"))],
    main: hasNext ? action("yes", give) : again,
  };
}

/** Builds the view for a prompt about filling a seat. Returns null for any other prompt. */
function aboutSeats(chair: Chair, prompt: Prompt): Parts | null {
  const { meeting } = chair;
  const { action, offer, names } = controlsOf(chair, prompt);
  const room = <ProjectedResult lines={meeting.room ?? []} />;
  const { item } = prompt;
  const hasWinners = prompt.seats > 0 && item?.has_things === false;
  switch (prompt.topic) {
    case "run-off":
      return {
        title: say("A run-off is needed"),
        body: (
          <>
            <Inset icon="info">
              <b class="block">{item && say("Run-off: %s", termsOf(item, meeting))}</b>
              {hasWinners &&
                `${say(
                  "First ask those who are elected whether they accept. If somebody declines, " +
                    "you may not need the run-off.",
                )} `}
              {!prompt.answers.includes("lot") && say("Lots can be drawn if the run-off is tied.")}
            </Inset>
            {room}
          </>
        ),
        cue:
          !hasWinners &&
          say(
            "This vote has not decided everything. We will now choose between %s.",
            listOf(item?.names ?? []),
          ),
        others: [offer("lot", say("Draw lots instead")), offer("no", say("Hold no run-off"))],
        main: action(
          "yes",
          hasWinners ? say("Go on, and ask the winners") : say("Put the run-off on the agenda"),
        ),
      };
    case "drawn":
      return {
        title: say("A tie: draw lots"),
        body: (
          <>
            {room}
            <p>{say("Draw lots in front of the members. Who was drawn?")}</p>
            {names((name) => name)}
          </>
        ),
      };
    case "successor":
      return aboutSuccessor(chair, prompt);
    default:
      return null;
  }
}

function aboutDevices(chair: Chair, prompt: Prompt): Parts {
  const { meeting } = chair;
  const { action, offer, names } = controlsOf(chair, prompt);
  const { qr = [] } = prompt;
  switch (prompt.topic) {
    case "without-device":
      return {
        title: say("Some ballots may still be on their way"),
        others: [offer("yes", say("Count without them: they are lost"))],
        main: action("no", say("Keep waiting")),
      };
    case "scanned":
      return {
        title: say("%s: scan this code with your phone", prompt.names[0] ?? ""),
        body: (
          <div class="shown-card tight">
            <Qr rows={qr} label={say("QR code for the trustee")} />
            <Note>{say("Keep it off the projector: it is for this trustee only.")}</Note>
          </div>
        ),
        others: [offer("no", say("Stop"))],
        main: action("yes", say("It is scanned")),
      };
    case "keep-waiting":
      return {
        title: say("Waiting for the trustees' phones"),
        body: (
          <>
            <p>{meeting.messages.at(-1)?.text}</p>
            {names((name) => say("Show the code of %s", name))}
          </>
        ),
        others: [offer("no", say("Stop waiting"))],
        main: action("yes", say("Keep waiting")),
      };
    case "missing-trustee":
      return {
        title: say("Is one of the trustees missing?"),
        body: names((name) => say("Count without %s", name)),
        main: action("no", say("Nobody is missing")),
      };
    default:
      return {
        title: say("Give up this vote without the trustees?"),
        body: <p>{say("It will not be counted, and the minutes will say so.")}</p>,
        others: [offer("yes", say("Give up this vote"))],
        main: action("no", say("Keep the vote")),
      };
  }
}

export const promptScene = (chair: Chair, prompt: Prompt): Scene => ({
  key: `prompt ${prompt.id}`,
  sign: ["wait", "info", say("Your decision")],
  ...(aboutSeats(chair, prompt) ?? aboutDevices(chair, prompt)),
});
