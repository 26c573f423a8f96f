/** The screens after a ballot was sent. */
import { band, button, card, download, el, fact, named, note, p } from "./dom.ts";
import type { Child, View } from "./dom.ts";
import type { Polls } from "./polls.ts";
import { ballotNumber } from "./receipt.ts";
import type { Receipt } from "./receipt.ts";
import type { Session } from "./session.ts";
import { firstCounts } from "./view_ballot.ts";
import { otherAddresses } from "./view_trust.ts";
import { count, say, textOf } from "./words.ts";

/** Whom to contact, from the signed manifest. */
export const help = ({ polls }: Session): Child =>
  polls === null ? null : card("", say("Need help?"), p(named(polls.m.remote.help)));

export function resultLink({ offers }: Session): Child {
  const href = offers?.resultPage;
  if (!href) return null;
  return p(el("a", { id: "result", href, rel: "noreferrer" }, say("See and check the result")));
}

export const number = (tracker: Uint8Array): Child =>
  fact(say("Ballot number"), ballotNumber(tracker));

export function save({ bytes, tracker }: Receipt): HTMLElement {
  return button("save", "plain", say("Save receipt"), () =>
    download(`${ballotNumber(tracker)}.receipt`, bytes.slice()),
  );
}

/** Saves a text file, which any phone can still open when the result is published. */
function keepNumber({ m }: Polls, { tracker }: Receipt): HTMLElement {
  const line = `${say("Ballot number")} ${ballotNumber(tracker)}`;
  const use = say("Use your ballot number to check that your ballot counts.");
  return button("keep", "word", say("Save this number"), () =>
    download(`${line}.txt`, `\ufeff${textOf(m.title)}\n${line}\n${use}\n`, "text/plain"),
  );
}

const cardsLeft = ({ turn }: Session): number => turn?.left() ?? 0;

/** A meeting has many votes, so a confirmation names its questions and the cards still to vote. */
export function inMeeting(s: Session): Child[] {
  if (s.turn === null || s.polls === null) return [];
  const left = cardsLeft(s);
  const titles = s.polls.m.contests.map(({ title }) => p(el("strong", {}, named(title))));
  const reminder = count("%u more card has yet to vote", "%u more cards have yet to vote", left);
  return [...titles, left === 0 ? null : card("warn", reminder, finish(s))];
}

const isShared = (s: Session): boolean => s.turn?.isShared ?? s.isAtStation;

function finish(s: Session, style: "go" | "plain" = "go"): HTMLElement {
  const label = cardsLeft(s) > 0 ? say("Next card") : say("Finish");
  return button("finish", style, isShared(s) ? say("Next member") : label, () => s.finish());
}

/** The button that saves the receipt. Omitted on a shared device, where the file would remain. */
export const saveIfOwn = (s: Session, receipt: Receipt): Child =>
  isShared(s) ? null : save(receipt);

/** The Finish button, after the last card. Before that, `inMeeting` shows its own button. */
export const finishIfLast = (s: Session, style: "go" | "plain" = "go"): Child =>
  cardsLeft(s) > 0 ? null : finish(s, style);

export function unconfirmed(s: Session, tracker: Uint8Array): View {
  return {
    body: [
      band("wait", say("Not confirmed yet"), say("Keep this page open.")),
      p(
        say(
          "The page keeps trying by itself, and your vote cannot count twice. " +
            "Check that you are connected to the internet.",
        ),
      ),
      number(tracker),
      help(s),
    ],
  };
}

/** A gateway's reason is not signed, so these screens keep the ballot number. */
function afterRefusal(reason: string): Child[] {
  if (reason === "roll")
    return [
      band("no", say("Your vote was not accepted")),
      p(say("Your voting code was replaced or cancelled while you were voting.")),
      p(say("Vote again with your newest link or code. If you have none, ask the organiser.")),
    ];
  if (reason === "phase")
    return [band("no", say("Your vote was not accepted")), p(say("Voting had already ended."))];
  return [
    band("no", say("Your vote is not confirmed")),
    p(say("It may still count. Come back to this page later to find out.")),
  ];
}

export function refused(s: Session, tracker: Uint8Array, reason: string): View {
  return {
    body: [
      ...afterRefusal(reason),
      number(tracker),
      help(s),
    ],
    foot: [finish(s, "plain")],
  };
}

export function otherQuestions(s: Session, tracker: Uint8Array, style: number): View {
  return {
    body: [
      band("no", say("Your vote is not confirmed")),
      p(say("A server says that you were shown the wrong questions.")),
      firstCounts(),
      number(tracker),
      help(s),
    ],
    foot: [button("again", "go", say("Fill in a new ballot"), () => s.answerAgain(style))],
  };
}

export function pending(s: Session, tracker: Uint8Array): View {
  const again = button("again", "plain", say("Fill in a new ballot"), () =>
    s.go({ name: "question", index: 0, isFromReview: false }),
  );
  return {
    body: [
      band("wait", say("Not confirmed yet"), say("Keep this page open.")),
      p(
        say(
          "The server says that a ballot was sent with this code, but there is no receipt yet.",
        ),
      ),
      s.isOpen ? firstCounts() : null,
      number(tracker),
      help(s),
    ],
    foot: s.isOpen ? [again] : [],
  };
}

/** Nodes with the same host are one machine, whose signatures are not independent of each other. */
function whoSigned({ m }: Polls, receipt: Receipt): string {
  return new Set(m.trustees.map(({ host }) => host)).size < m.trustees.length
    ? say("Your ballot is recorded, and this device has checked its receipt.")
    : say("%u of %u servers signed for your ballot.", receipt.signers, m.trustees.length);
}

/** The steps of remote.md 4.5. They are not folded: a false page would see who unfolds them. */
function checkSteps(s: Session, polls: Polls, receipt: Receipt): HTMLElement {
  const others = otherAddresses(polls);
  const where =
    others === null
      ? say("Leave this page open. On another device, use your voting link or code again.")
      : say("Leave this page open. On another device, use another address from your invitation:");
  return card(
    "",
    say("Check your vote (optional)"),
    el(
      "ol",
      {},
      el("li", {}, where, others),
      el("li", {}, say("That device must show the same ballot number.")),
      el("li", {}, say("Only then press this button.")),
    ),
    button("offer", "plain", say("Get a check code"), () => s.offerCheck(receipt)),
  );
}

export function voted(s: Session, polls: Polls, receipt: Receipt, canCheck: boolean): View {
  const { turn } = s;
  const title =
    turn === null || turn.cards === 1
      ? say("You have voted")
      : say("Card %u of %u has voted", turn.card + 1, turn.cards);
  const staysForNextVote = turn !== null && cardsLeft(s) === 0 && !turn.isShared;
  return {
    body: [
      band("yes", title, whoSigned(polls, receipt)),
      ...inMeeting(s),
      el(
        "div",
        { class: "ballot-number" },
        number(receipt.tracker),
        note(
          say(
            "Write it down or take a screenshot, to find your ballot in the result. " +
              "It does not show how you voted.",
          ),
        ),
        isShared(s) ? null : keepNumber(polls, receipt),
      ),
      staysForNextVote ? p(say("The next vote appears here by itself.")) : null,
      canCheck && turn?.isShared !== true ? checkSteps(s, polls, receipt) : null,
    ],
    foot: [el("div", { class: "pair" }, saveIfOwn(s, receipt), finishIfLast(s))],
  };
}

export function earlier(s: Session, receipt: Receipt): View {
  return {
    body: [
      band("wait", say("An earlier ballot with this code counts")),
      ...inMeeting(s),
      p(
        say(
          "The choices that you just made were not counted. " +
            "If you did not send the earlier ballot, tell the organiser.",
        ),
      ),
      number(receipt.tracker),
      help(s),
    ],
    foot: [finishIfLast(s), saveIfOwn(s, receipt)],
  };
}
