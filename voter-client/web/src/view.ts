/** What each state of the page shows. */
import { browserAdvice } from "./browser.ts";
import { band, button, el, field, heading, icon, p } from "./dom.ts";
import type { View } from "./dom.ts";
import { MINUTE_MS } from "./polls.ts";
import type { Message, Screen } from "./screen.ts";
import type { Session } from "./session.ts";
import * as ballot from "./view_ballot.ts";
import * as check from "./view_check.ts";
import { forDevice } from "./view_device.ts";
import * as after from "./view_receipt.ts";
import { dateOf, say, timeOf } from "./words.ts";

const busy = (title: string, line: string | null): View => ({
  body: [
    el("div", { class: "busy" }, icon("spinner"), heading(title), line === null ? null : p(line)),
  ],
});

function early(s: Session | null): string {
  const ms = (s?.polls?.m.day.opens ?? 0) * MINUTE_MS;
  return ms > Date.now() ? say("Voting opens on %s at %s.", dateOf(ms), timeOf(ms)) : "";
}

/** A problem's symbol, title and advice, and whether trying again can help. */
type Problem = ["no" | "wait", string, string, "retry"?];

function problems(
  s: Session | null,
): Record<Exclude<Message, "loading" | "sending" | "finished">, Problem> {
  return {
    unsupported: ["no", say("This browser cannot encrypt your vote"), browserAdvice()],
    framed: [
      "no",
      say("This page is shown inside another website"),
      say("That is not safe. Open your voting link again."),
    ],
    "damaged link": [
      "no",
      say("This link is incomplete"),
      say("Open your voting link again, and make sure that no part of it is cut off."),
    ],
    "damaged check link": [
      "no",
      say("This link is incomplete"),
      say("Open the scrutineer's link again, and make sure that no part of it is cut off."),
    ],
    unreachable: [
      "wait",
      say("The voting server does not answer"),
      say("Check that you are connected to the internet, then try again."),
      "retry",
    ],
    "wrong election": [
      "no",
      say("This is not the election in your link"),
      say("Your choices were not sent. Try again, or tell the organiser."),
      "retry",
    ],
    "too old": [
      "no",
      say("This page is too old for this election"),
      say("Your choices were not sent. Open your voting link itself, or get a newer voting page."),
    ],
    "unknown card": [
      "no",
      say("The server does not know this code"),
      say("It may be for another election, or it may have been replaced by a new code."),
      "retry",
    ],
    "on paper": [
      "no",
      say("The tellers have your paper ballot"),
      say("It counts instead of an online vote. If you sent no paper, tell the organiser at once."),
    ],
    early: [
      "wait",
      say("Voting has not opened yet"),
      early(s) + " " + say("You can leave this page open, or come back later."),
    ],
    cancelled: [
      "no",
      say("Cancelled"),
      say("This election was cancelled. No votes can be cast, and none will be counted."),
    ],
    failed: [
      "no",
      say("Something went wrong in this browser"),
      say("Reload this page to see whether you have voted, or use another device."),
    ],
  };
}

function message(s: Session | null, name: Message): View {
  if (name === "loading") return busy(say("Please wait"), null);
  if (name === "sending") return busy(say("Sending your vote"), say("Keep this page open."));
  if (name === "finished") {
    const line = say("This page has forgotten your code and your choices.");
    const [close, checked] = [say("You can close this page"), say("You have checked your vote")];
    return { body: [s?.hasChecked ? band("yes", checked, close) : heading(close), p(line)] };
  }
  const [shape, title, advice, retry] = problems(s)[name];
  const lost = s !== null && name === "unknown card" ? ballot.lostLink(s) : null;
  if (name === "damaged link")
    return {
      body: [band(shape, title), p(advice)],
      foot: [button("retry", "plain", say("Type your code instead"), () => location.assign("/"))],
    };
  const paper = name === "unknown card" && s?.polls ? ballot.paperNote(s.polls.m) : null;
  return {
    body: [band(shape, title), p(advice), paper, lost, s && after.help(s)],
    foot: retry === undefined ? [] : [button("retry", "go", say("Try again"), () => s?.retry())],
  };
}

function closed(s: Session, card: "unchecked" | "unused" | "not sent"): View {
  const look = button("start", "plain", say("Was my vote recorded?"), () => s.start());
  return {
    body: [
      band("wait", say("Voting has closed")),
      card === "unused" ? p(say("The server has no ballot for this code.")) : null,
      card === "not sent" ? p(say("Your choices were not sent.")) : null,
      after.resultLink(s),
      after.help(s),
    ],
    foot: card === "unchecked" ? [look] : [],
  };
}

function link(isWrong: boolean, open: (pasted: string) => void): View {
  const error = isWrong ? say("This link is incomplete") : null;
  const pasted = field(say("Paste your voting link."), error, open);
  return {
    body: [heading(say("Vote with a saved copy of this page")), pasted.element],
    foot: [button("open", "go", say("Next"), pasted.submit)],
  };
}

/** Renders the screens that need the loaded election or the voter's card; otherwise null. */
function ofElection(s: Session, screen: Screen): View | null {
  const { polls, voter } = s;
  if (polls === null) return null;
  if (screen.name === "refused") {
    if (voter?.card.isOnPaper) return message(s, "on paper");
    const view = after.refused(s, screen.tracker, screen.reason);
    return { ...view, body: [...view.body, ballot.paperNote(polls.m)] };
  }
  switch (screen.name) {
    case "welcome":
      return ballot.welcome(s, polls, screen.needsCode, screen.mistyped);
    case "closed":
      return closed(s, screen.card);
    case "ready":
      return ballot.ready(s, polls);
    case "question":
      return voter && ballot.question(s, voter, screen.index, screen.isFromReview);
    case "review":
      return voter && ballot.review(s, polls, voter);
    case "unconfirmed":
    case "pending":
      return after[screen.name](s, screen.tracker);
    case "other questions":
      return after.otherQuestions(s, screen.tracker, screen.style);
    case "voted":
      return after.voted(s, polls, screen.receipt, screen.canCheck);
    case "earlier":
      return after.earlier(s, screen.receipt);
    case "check code":
      return check.checkCode(s, screen.receipt, screen.code, screen.until);
    case "used":
      return check.used(s, screen.receipt);
    case "same number":
      return check.sameNumber(s, screen.receipt, screen.mistyped);
    case "other number":
    case "not mine":
    case "differs":
      return check.alarm(s, screen.receipt, screen.name);
    case "checked":
      return voter && check.checked(s, voter.questions, screen.receipt);
    case "check failed":
    case "unknown check code":
      return check.checkFailed(s, screen.receipt, screen.name !== "check failed");
    default:
      return null;
  }
}

/** `open` takes the link that is pasted into a saved copy of the page. */
export function viewOf(s: Session | null, screen: Screen, open: (pasted: string) => void): View {
  if (screen.name === "link") return link(screen.isWrong, open);
  return forDevice(s, screen, (s && ofElection(s, screen)) ?? message(s, screen.name as Message));
}
