/** The screens of the check on a second device: docs/spec/remote.md 4.4 and 4.5. */
import { band, button, card, el, field, heading, note, p } from "./dom.ts";
import type { Child, View } from "./dom.ts";
import type { Mistyped } from "./prover.ts";
import type { Question } from "./question.ts";
import { inGroups } from "./receipt.ts";
import type { Receipt } from "./receipt.ts";
import type { Session } from "./session.ts";
import { mistake, summary } from "./view_ballot.ts";
import { finishIfLast, help, inMeeting, number, resultLink, saveIfOwn } from "./view_receipt.ts";
import { say, timeOf } from "./words.ts";

export function checkCode(s: Session, receipt: Receipt, code: string | null, until: number): View {
  const steps = (shown: string): Child[] => [
    p(say("If the other device shows the same number, type this code there by %s.", timeOf(until))),
    note(say("Check code")),
    el("p", { class: "code", id: "code", translate: "no" }, inGroups(shown, 6)),
    card(
      "warn",
      say("Do not share this code"),
      p(say("Together with your voting code, it shows how you voted.")),
    ),
  ];
  const failure = [
    p(
      say(
        "The check could not be prepared, because no server answered. " +
          "Try again, then tell the organiser.",
      ),
    ),
    help(s),
  ];
  return {
    body: [
      heading(say("Check on another device")),
      number(receipt.tracker),
      ...(code === null ? failure : steps(code)),
    ],
    foot: [
      button("back", "go", say("Back"), () => s.showVoted(receipt)),
      button("offer", "plain", say("Get a new check code"), () => s.offerCheck(receipt)),
    ],
  };
}

/** Side by side and alike, so that nobody sees only the reassuring answer. */
const yesOrNo = (yes: Child, no: Child): Child => el("div", { class: "pair even" }, yes, no);

const askForCode = (s: Session, receipt: Receipt): void => {
  s.voter?.clear();
  s.go({ name: "same number", receipt, mistyped: null });
};

export function used(s: Session, receipt: Receipt): View {
  return {
    body: [
      heading(s.turn === null ? say("This code has been used") : say("This card has voted")),
      s.turn?.wasOvertaken === true
        ? card("warn", say("Anything that you have just chosen on this page was not sent."))
        : null,
      ...inMeeting(s),
      p(say("Its ballot is recorded.")),
      number(receipt.tracker),
      resultLink(s),
      card(
        "",
        say("Check your vote (optional)"),
        p(say("Is this exactly the number that you noted when you voted?")),
        yesOrNo(
          button("same", "plain", say("Yes, it is the same"), () => askForCode(s, receipt)),
          button("other", "plain", say("No, it is another number"), () =>
            s.go({ name: "other number", receipt }),
          ),
        ),
      ),
    ],
    foot: [
      el("div", { class: "pair even" }, saveIfOwn(s, receipt), finishIfLast(s, "plain")),
      button("not-mine", "word", say("I did not vote"), () => s.go({ name: "not mine", receipt })),
    ],
  };
}

const backToCard = (s: Session, receipt: Receipt): HTMLElement =>
  button("back", "plain", say("Back"), () => s.go({ name: "used", receipt }));

export function sameNumber(s: Session, receipt: Receipt, mistyped: Mistyped | null): View {
  const code = field(say("Check code"), mistake(mistyped, 18), (typed) => s.check(receipt, typed));
  return {
    body: [
      heading(say("Type the check code")),
      p(say("Now get it from the device on which you voted.")),
      code.element,
      p(say("If you cannot finish this check, tell the organiser.")),
      note(say("A check is possible for 30 minutes after voting, if that page is still open.")),
      number(receipt.tracker),
    ],
    foot: [button("check", "go", say("Show my vote"), code.submit), backToCard(s, receipt)],
  };
}

/** The voter has reported that something is not as it should be. */
export function alarm(s: Session, receipt: Receipt, name: "other number" | "not mine" | "differs") {
  const title =
    name === "not mine"
      ? say("Someone else may have used your code")
      : say("Your ballot may not say what you chose");
  const advice = {
    "other number": say(
      "Tell the organiser now, and give both numbers. Leave the other device as it is.",
    ),
    "not mine": say("Tell the organiser now, and give this ballot number. Keep your voting code."),
    differs: say(
      "Tell the organiser now, and give this ballot number. Leave the other device as it is.",
    ),
  }[name];
  return {
    body: [band("no", title), p(advice), number(receipt.tracker), help(s)],
    foot: [saveIfOwn(s, receipt), backToCard(s, receipt)],
  };
}

export function checked(s: Session, questions: readonly Question[], receipt: Receipt): View {
  return {
    body: [
      heading(say("This is what your ballot says")),
      p(say("This is the ballot that was recorded. Is this how you voted?")),
      summary(questions),
      number(receipt.tracker),
      p(say("Last step: find this number in the result, once that is published.")),
    ],
    foot: [
      yesOrNo(
        button("finish", "plain", say("Yes, that is my vote"), () => {
          s.hasChecked = true;
          s.finish();
        }),
        button("differs", "plain", say("No, it is different"), () =>
          s.go({ name: "differs", receipt }),
        ),
      ),
    ],
  };
}

/** `isUnknown`: no gateway has the check code, as happens when it is old or has been replaced. */
export function checkFailed(s: Session, receipt: Receipt, isUnknown: boolean): View {
  return {
    body: [
      isUnknown
        ? band("wait", say("Your vote is not checked yet"), say("This check code does not work."))
        : band("no", say("Your ballot may not say what you chose")),
      p(
        say(
          "Try a new check code, then tell the organiser. " +
            "A check code works for only ten minutes.",
        ),
      ),
      number(receipt.tracker),
      help(s),
    ],
    foot: [
      button("back", "plain", say("Type a new check code"), () => askForCode(s, receipt)),
      saveIfOwn(s, receipt),
    ],
  };
}
