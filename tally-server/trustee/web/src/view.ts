/** Selects the view for each screen, and defines the views for progress, errors and status. */
import { Phase } from "verifier/state.ts";
import { browserAdvice } from "vote/browser.ts";
import { band, button, el, field, heading, note, p } from "vote/dom.ts";
import type { Child, View } from "vote/dom.ts";
import { say } from "vote/words.ts";
import { deadlines } from "./schedule.ts";
import type { Reason, Screen, Stop, Work } from "./screen.ts";
import type { Unlocking } from "./unlocking.ts";
import { momentOf, objectedView, objectView, smallGroupView } from "./view_consent.ts";
import { approveView, ballotView, compareView, countView } from "./view_election.ts";
import { announcementCard, lineCard, listOf } from "./view_election.ts";
import { filesView, keyView, unlockView, welcomeView } from "./view_key.ts";
import { meetingView } from "./view_meeting.ts";

function busyView(work: Work, done: number | null): View {
  const title = {
    loading: say("Please wait"),
    making: say("Making your key"),
    unlocking: say("Unlocking your key"),
    checking: say("Checking the election record"),
    decrypting: say("Decrypting your part"),
    offline: say("The server does not answer"),
  }[work];
  const line = work === "offline" ? say("This page keeps trying.") : say("Keep this page open.");
  const bar = el("progress", { "aria-label": title });
  if (done !== null) bar.value = done;
  return { body: [el("div", { class: "busy" }, heading(title), bar, p(line))] };
}

function explain(reason: Reason, callOthers: string): [string, string] {
  const stop = (what: string): [string, string] => [say("Stop"), `${what} ${callOthers}`];
  const texts: Record<Reason, [string, string]> = {
    unsupported: [say("This page does not work in this browser"), browserAdvice()],
    "no storage": [
      say("This browser cannot hold your key"),
      say("Allow this site to store data, and do not use a private tab."),
    ],
    framed: [
      say("This page is shown inside another website"),
      say("That is not safe. Open the link in your invitation again."),
    ],
    "unknown link": [
      say("The server does not know this invitation"),
      say("Use the link in your newest invitation, or ask the organiser for one."),
    ],
    cancelled: [say("Cancelled"), say("This election was cancelled. No votes will be counted.")],
    "another trustee": [
      say("This is another trustee's key"),
      say("Try again with your own key file, and the link in your own invitation."),
    ],
    "card taken": [
      say("Another key was already sent in your name"),
      say("If you made it, try again with that key file. If not, tell the other trustees."),
    ],
    "not your key": [
      say("This key is not part of the election"),
      say("Try again with the right key file. If this is the right one, tell the other trustees."),
    ],
    "other key here": [
      say("This browser already has another key for this invitation"),
      say("Close other tabs and try again. You will need your five words."),
    ],
    "other trustees": stop(say("These are not the trustees and rules that you agreed to.")),
    "unsafe rules": stop(say("The rules of this election do not protect the votes.")),
    "other election": stop(say("This is not the election that you agreed to.")),
    "different election": stop(
      say(
        "The trustees were shown different elections. If the organiser has changed the ballot, " +
          "reload this page and paste only the lines that were sent since then. Otherwise:",
      ),
    ),
    "different totals": stop(say("The trustees were shown different ballots.")),
    "second decryption": stop(
      say("You have already decrypted different ballots. A second count could reveal a vote."),
    ),
    "counted before": stop(say("The votes must not be counted again.")),
    "early end": [
      say("By your clock, voting is not over yet"),
      say("Check this device's clock. If it is right, do not count: call the other trustees."),
    ],
    invalid: stop(say("What the server sent did not pass the checks.")),
    failed: [
      say("Something went wrong in this browser"),
      say("Close other tabs and try again, or use another computer. Your key file still works."),
    ],
  };
  return texts[reason];
}

/** The advice at a meeting, where the browser stores the key and the chair can help in person. */
function explainAtMeeting(reason: Reason): [string, string] {
  const [title, advice] = explain(
    reason,
    say("Do not go on. Tell the other trustees and the chair."),
  );
  if (reason === "not your key")
    return [title, say("Another key was sent in your name. Tell the chair.")];
  if (reason !== "failed") return [title, advice];
  return [title, say("Close other tabs and try again. You will need your five words.")];
}

const RETRIED: Reason[] = [
  "card taken",
  "another trustee",
  "not your key",
  "other key here",
  "early end",
  "failed",
];

function stopView({ reason, detail }: Stop, isMeeting: boolean): View {
  const [title, advice] = isMeeting
    ? explainAtMeeting(reason)
    : explain(reason, say("Do not go on. Call the other trustees today."));
  const mayRetry = RETRIED.includes(reason);
  const technical = el("p", { class: "line", lang: "en" }, detail);
  return {
    body: [
      band("no", title),
      el("p", { id: "reason", "data-reason": reason }, advice),
      detail === "" ? null : el("details", {}, el("summary", {}, say("Details")), technical),
    ],
    foot: mayRetry ? [button("retry", "go", say("Try again"), () => location.reload())] : [],
  };
}

function countWithout({ absent, election, server }: Screen & { name: "waiting" }): Child[] {
  if (absent === undefined || election === null) return [];
  const { threshold } = election.m;
  const ask = button("count-without", "go", say("Count without %s", absent), () => {
    ask.textContent = say("Please wait");
    return server.countNow();
  });
  return [
    p(say("You need not wait for %s. Any %u trustees can count the votes.", absent, threshold)),
    ask,
  ];
}

function waitingView(screen: Screen & { name: "waiting" }): View {
  const { schedule, awaited, election, line } = screen;
  const phase = election?.facts.phase ?? 0;
  const later = p(say("Leave this page open, or come back when you get an email."));
  const card = line === null ? null : lineCard(say("Your line for the other trustees"), line);
  if (election === null || phase < Phase.enrolment || phase > Phase.open) {
    const title = awaited.length > 0 ? say("Waiting for %s", listOf(awaited)) : say("Please wait");
    return { body: [band("wait", title), ...countWithout(screen), later, card] };
  }
  const { opens } = election.m.day;
  const [hours, ...more] = [
    ...(opens * 60_000 > Date.now() ? [say("Voting opens on %s.", momentOf(opens))] : []),
    ...(schedule ? deadlines(schedule, momentOf) : []),
    ...(awaited.length > 0 ? [say("No answer yet from %s.", listOf(awaited))] : []),
  ];
  const keep = p(say("Keep your key file and your five words safe. You need them for the count."));
  const works = band("yes", say("Your key works"), hours);
  const dates = more.map((text) => p(text));
  return { body: [works, ...dates, keep, later, announcementCard(election), card] };
}

function doneView({ election, isHeld }: Screen & { name: "done" }, server: string): View {
  if (election?.facts.phase !== Phase.final) {
    const isEnded = election !== null && election.facts.phase > Phase.final;
    const line = isEnded
      ? say("This election has ended without a count.")
      : say("The server says that this election is over, but shows no result.");
    return { body: [band("wait", say("No result")), p(line)] };
  }
  const link = { id: "result", href: `${server}/result/`, rel: "noreferrer" };
  return {
    body: [
      band("yes", say("The election is counted"), say("This page has checked the whole count.")),
      p(isHeld ? say("Members cannot see the result yet") : el("a", link, say("See the result"))),
      p(say("If there is a tie, you may be asked to confirm how it was settled.")),
      p(
        say(
          "When the time for objections is over, destroy your key file, its copy and your words.",
        ),
      ),
      note(say("Thank you for being a trustee.")),
    ],
  };
}

function restoredView({ answer }: Screen & { name: "restored" }): View {
  const why = say(
    "The server was restored from a backup, and does not know whether the votes have been " +
      "counted. A second count could reveal how somebody voted.",
  );
  return {
    body: [heading(say("Have you already counted this election?")), p(why)],
    foot: [
      button("not-counted", "plain", say("No, I have not counted"), () => answer(false)),
      button("counted", "plain", say("Yes, I have counted"), () => answer(true)),
    ],
  };
}

function linkView({ isWrong, answer }: Screen & { name: "link" }): View {
  const error = isWrong ? say("This link is incomplete") : null;
  const pasted = field(say("Paste the link from your invitation."), error, answer);
  return {
    body: [heading(say("Election trustee")), pasted.element],
    foot: [button("open", "go", say("Next"), pasted.submit)],
  };
}

export function viewOf(screen: Screen, session: Unlocking | null): View {
  const server = session?.link.server ?? "";
  const invitation = session?.invitation ?? null;
  switch (screen.name) {
    case "busy":
      return busyView(screen.work, screen.done);
    case "stop":
      return stopView(screen.stop, invitation?.kind === "meeting");
    case "link":
      return linkView(screen);
    case "restored":
      return restoredView(screen);
    case "welcome":
      return welcomeView(screen, invitation, server);
    case "key":
      return keyView(screen, invitation);
    case "unlock":
      return unlockView(screen);
    case "files":
      return filesView(screen, invitation, server);
    case "ballot":
      return ballotView(screen);
    case "small group":
      return smallGroupView(screen);
    case "object":
      return objectView(screen);
    case "objected":
      return objectedView(screen, invitation?.organiser ?? "");
    case "compare":
      return compareView(screen);
    case "count":
      return countView(screen);
    case "approve":
      return approveView(screen);
    case "waiting":
      return waitingView(screen);
    case "done":
      return doneView(screen, server);
    default:
      return meetingView(screen, invitation, server);
  }
}

/** Marks the one text that build.js puts into the HTML, so that it gets translated. */
export const withoutScripts = (): string =>
  say("This page needs JavaScript to make and use your key.");
