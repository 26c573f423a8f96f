/** The screens of a meeting between its rounds. */
import { button, card, el, field, heading, named, note, p, quoted } from "./dom.ts";
import type { Child, View } from "./dom.ts";
import { readCode, readLink } from "./link.ts";
import type { Meeting } from "./meeting.ts";
import type { Turn } from "./meeting_turn.ts";
import type { Mistyped } from "./prover.ts";
import { ballotNumber } from "./receipt.ts";
import type { Screen } from "./screen.ts";
import { SharedDevice } from "./shared_device.ts";
import { mistake, plainHttp } from "./view_ballot.ts";
import { save } from "./view_receipt.ts";
import { count, say } from "./words.ts";

export function meetingNotice({ notice }: Meeting): string | null {
  if (notice === "vote open") return say("A vote is open. It appears when you leave this screen.");
  if (notice === "restored")
    return say(
      "The server had a fault, and recent votes may have been lost. " +
        "If a question appears again, please vote again.",
    );
  if (notice === null) return null;
  return say(
    "The meeting's computer does not answer, so this page may be out of date. " +
      "Check your internet connection, or ask whether the meeting has ended.",
  );
}

/** Names one of the tab's cards, counted from 0. */
export function cardName(index: number, cards: number, owner = ""): string {
  if (owner === "") return say("Card %u of %u", index + 1, cards);
  return cards === 1 ? say("Card of %s", owner) : say("Card %u of %u: %s", index + 1, cards, owner);
}

const nameOf = ({ codes, owners }: Meeting, code: string): string =>
  cardName(codes.indexOf(code), codes.length, owners.get(code));

const whomToAsk = ({ said: { chair } }: Meeting): string =>
  chair === ""
    ? say("Ask the chair of the meeting.")
    : say("Ask %s, who chairs the meeting.", chair);

function outcomeText(outcome: Turn["outcome"]): string {
  if (outcome === "no vote") return say("This card has no vote on this question.");
  if (outcome === "not sent") return say("No ballot was sent from this page.");
  if (outcome === "unconfirmed") return say("Your vote is not confirmed");
  return say("This card has voted");
}

const turnText = (meeting: Meeting, turn: Turn): string =>
  meeting.wasCancelled(turn)
    ? say("This vote was stopped, and nothing was counted.")
    : outcomeText(turn.outcome);

/** Says first if a card's ballot in the latest vote on this page did not count. */
function lostVote(meeting: Meeting): Child {
  const lines = meeting.turns
    .filter((turn) => turn.round === meeting.turns[0]?.round)
    .flatMap((turn) => {
      const isLost = turn.outcome === "not sent" || turn.outcome === "unconfirmed";
      if (!isLost && !meeting.wasCancelled(turn)) return [];
      const whose = meeting.codes.length > 1 ? `${nameOf(meeting, turn.code)}. ` : "";
      return [p(whose, turnText(meeting, turn))];
    });
  return lines.length === 0 ? null : card("warn", say("The last vote"), ...lines);
}

function history(meeting: Meeting): HTMLElement {
  const { turns, codes } = meeting;
  const items = turns.map((turn, i) => {
    const { outcome } = turn;
    const receipt = typeof outcome === "string" || meeting.wasCancelled(turn) ? null : outcome;
    const text = el(
      "div",
      {},
      ...turn.questions.map((title) => el("strong", {}, named(title))),
      codes.length > 1 ? note(nameOf(meeting, turn.code)) : null,
      note(turnText(meeting, turn)),
      outcome === "no vote" ? note(whomToAsk(meeting)) : null,
      receipt && note(ballotNumber(receipt.tracker)),
    );
    const saving = receipt && Object.assign(save(receipt), { id: `save-${i}`, className: "word" });
    return el("div", { class: "item" }, text, saving);
  });
  return el("div", {}, ...items);
}

function results({ results: all }: Meeting): Child {
  const items = all.map(({ question, outcome }) => {
    const text = el("div", {}, el("strong", {}, quoted(question)), quoted(outcome));
    return el("div", { class: "item" }, text);
  });
  if (items.length === 0) return null;
  return el("section", { id: "results" }, el("h2", {}, say("Results")), ...items);
}

const lastProblem = (device: SharedDevice): Child =>
  device.lastProblem === null
    ? null
    : card("warn", say("The last card"), p(outcomeText(device.lastProblem)), p(whomToAsk(device)));

const sharedWaiting = (meeting: SharedDevice): View => ({
  body: [
    heading(say("No vote is open")),
    p(say("When a vote opens, members can type their code here, one after another.")),
    lastProblem(meeting),
    plainHttp(meeting.origin),
    results(meeting),
  ],
});

const noVote = (meeting: Meeting): HTMLElement =>
  card(
    "warn",
    say("A card cannot take part in the open vote"),
    ...meeting.cardsWithoutVote.map((code) => p(el("strong", {}, nameOf(meeting, code)))),
    meeting.said.excludes
      ? p(
          say(
            "Some members are excluded from this question. If you are one of them, " +
              "keep your card for the next vote.",
          ),
        )
      : null,
    p(
      say(
        "If you have just arrived, ask the chair to mark you as present. " +
          "If your card was replaced, scan the new one.",
      ),
    ),
    meeting.said.chair === "" ? null : p(whomToAsk(meeting)),
  );

function waiting(meeting: Meeting): View {
  const held = meeting.codes.length;
  return {
    body: [
      heading(say("Waiting for the next vote")),
      p(say("It appears here by itself. You need not scan your card again.")),
      meeting.cardsWithoutVote.length > 0 ? noVote(meeting) : null,
      lostVote(meeting),
      plainHttp(meeting.origin),
      results(meeting),
      history(meeting),
      note(count("This tab holds %u card.", "This tab holds %u cards.", held)),
      ...meeting.codes.map((code) =>
        meeting.owners.has(code) ? note(nameOf(meeting, code)) : null,
      ),
    ],
    foot: [
      button("add-card", "plain", say("Add a proxy card"), () =>
        meeting.show({ name: "add card", mistyped: null }),
      ),
      button("forget", "word", count("Forget my card", "Forget my cards", held), () =>
        meeting.forget(),
      ),
    ],
  };
}

function addCard(meeting: Meeting, mistyped: Mistyped | null): View {
  const isFirst = meeting.codes.length === 0;
  // A typed code carries no name.
  const owner = el("input", { type: "text", id: "owner", autocomplete: "off", maxlength: "80" });
  const label = el("label", { for: "owner" }, say("Whose card is it? (optional)"));
  const code = field(say("Type the code on the card."), mistake(mistyped, 24), (typed) => {
    if (!meeting.isShared)
      meeting.name(readCode(typed), readLink(typed)?.owner ?? owner.value.trim());
    return meeting.add(readCode(typed));
  });
  const title = isFirst ? say("Your voting card") : say("Add a proxy card");
  const promise = say("This device forgets your card after you vote.");
  return {
    body:
      meeting instanceof SharedDevice
        ? [heading(say("Next member")), lastProblem(meeting), code.element, note(promise)]
        : [
            heading(title),
            code.element,
            isFirst ? null : el("div", { class: "field" }, label, owner),
          ],
    foot: [
      button("next", "go", say("Next"), code.submit),
      isFirst ? null : button("back", "plain", say("Back"), () => meeting.resume()),
    ],
  };
}

function secondCard(meeting: Meeting, code: string): View {
  return {
    body: [
      heading(say("This tab already holds another card")),
      p(say("If you also vote for someone else, add this card as a proxy card.")),
    ],
    foot: [
      button("add-card", "go", say("Add a proxy card"), () => meeting.add(code)),
      button("only", "plain", say("Use only this card"), () => meeting.add(code, true)),
    ],
  };
}

const ended = (meeting: Meeting): View => ({
  body: [
    heading(say("The meeting has ended")),
    p(say("There are no more votes, and the cards no longer work. You can close this page.")),
    meeting.hasPage
      ? p(el("a", { id: "result", href: `${meeting.origin}/result/` }, say("See the result")))
      : null,
    results(meeting),
    history(meeting),
  ],
});

/** The screen after "Forget my card". A page cannot delete its URL from the browser's history. */
const forgotten = (): View => ({
  body: [
    heading(say("You can close this page")),
    p(say("This page has forgotten your code and your choices.")),
    card(
      "warn",
      say("If other people use this phone"),
      p(
        say(
          "Delete this site from the browser's history. If you scanned a card, the history may " +
            "hold its code, which works until the meeting ends.",
        ),
      ),
    ),
  ],
});

export function ofMeeting(meeting: Meeting, screen: Screen): View | null {
  if (screen.name === "add card") return addCard(meeting, screen.mistyped);
  if (screen.name === "second card") return secondCard(meeting, screen.code);
  if (screen.name === "ended") return ended(meeting);
  if (screen.name === "forgotten") return forgotten();
  if (screen.name !== "waiting") return null;
  return meeting instanceof SharedDevice ? sharedWaiting(meeting) : waiting(meeting);
}
