/** The screens on which a trustee reviews the ballot, a proposal or the count, and agrees to it. */
import { button, card, digitGrid, el, fact, heading, named, note, p, quoted } from "vote/dom.ts";
import type { Child, View } from "vote/dom.ts";
import { hasPhotographs, lacksLogo, lacksPhotograph } from "vote/pictures.ts";
import { count, language, say, textOf } from "vote/words.ts";
import type { Comparison } from "./lines.ts";
import type { Proposal } from "./module.ts";
import type { Election, Screen } from "./screen.ts";
import { agreeing, ballots, groups, groupWarnings, momentOf, terms } from "./view_consent.ts";

type Compares = Screen & { name: "compare" | "count" };

export const listOf = (names: readonly string[]): string =>
  new Intl.ListFormat(language.page).format(names);

/** A copy button. It also selects `shown`, for pages without clipboard access, as on plain HTTP. */
function copyButton(id: string, label: string, shown: HTMLElement, copied: string): HTMLElement {
  const copy = button(id, "plain", label, async () => {
    getSelection()?.selectAllChildren(shown);
    await navigator.clipboard.writeText(copied);
    copy.textContent = say("Copied");
  });
  return copy;
}

export function lineCard(title: string, line: string, ...more: Child[]): HTMLElement {
  const shown = el("p", { id: "line", class: "line", translate: "no" }, line);
  return card("", title, ...more, shown, copyButton("copy", say("Copy this line"), shown, line));
}

/** A message with the election's fingerprint, for the trustee to send to the voters. The organiser
 * writes the voters' links, so the fingerprint must reach them from somebody else. */
export function announcementCard({ m, facts }: Election): HTMLElement {
  const request = say(
    "Before you vote in “%s”, check that the voting page shows this election fingerprint:",
    textOf(m.title),
  );
  const grid = digitGrid(facts.fingerprint);
  const shown = el("blockquote", { id: "announcement" }, p(request), grid);
  return card(
    "",
    say("Tell the voters this fingerprint"),
    p(say("Use a newsletter, a group chat or a notice of your own, not the organiser.")),
    shown,
    copyButton("announce", say("Copy this message"), shown, `${request}\n${grid.textContent}`),
  );
}

/** Tells the trustee how to send the line. Only a rehearsal has no automatic closing time. */
function ownChannel({ m }: Election): HTMLElement {
  const real = say(
    "Use a group chat or an email thread of your own. Do not send it through the organiser.",
  );
  const rehearsed = say(
    "In this rehearsal you need not send it. The other trustees' lines are in your mailbox.",
  );
  return p(m.day.closesAutomatically ? real : rehearsed);
}

/** A server could hide a false photograph from the trustees, and then show it to the voters. */
const missingPicturesView = (decline: () => void): View => ({
  body: [
    heading(say("The ballot's pictures did not arrive")),
    p(say("You must see them before you agree. If trying again fails, tell the organiser.")),
  ],
  foot: [
    button("retry", "go", say("Try again"), () => location.reload()),
    button("decline", "plain", say("I do not agree"), decline),
  ],
});

export function ballotView(screen: Screen & { name: "ballot" }): View {
  const { election, line, isChanged, answer } = screen;
  const { m } = election;
  if (lacksLogo(m) || m.contests.some(lacksPhotograph))
    return missingPicturesView(() => answer(false));
  const changed = say("The ballot has changed since you agreed. Read it, and send the new line.");
  const notice = (text: string): HTMLElement => el("p", { class: "notice" }, text);
  return {
    body: [
      el("div", {}, note(named(m.title)), heading(say("Is this the right ballot?"))),
      p(say("Check the rules and the ballot, then send your line to the other trustees.")),
      m.isRehearsal ? notice(say("This is a rehearsal.")) : null,
      isChanged ? notice(changed) : null,
      ...groupWarnings(election),
      fact(say("Trustees"), listOf(m.trustees.map(({ name }) => name))),
      ...terms(election),
      el("h2", {}, say("The ballot")),
      m.contests.some(hasPhotographs)
        ? p(say("Check that each photograph is beside the right name."))
        : null,
      ...ballots(election),
      lineCard(say("Send this line to the other trustees"), line, ownChannel(election)),
    ],
    foot: agreeing(say("I agree"), answer),
  };
}

function problemText(problem: Comparison | null, { m, facts }: Election): string | null {
  if (problem === null) return null;
  if (problem.outcome !== "missing")
    return say("One of the lines is cut off. Copy the conversation again.");
  if (problem.missing.includes(facts.trustee))
    return say("Your own line is missing. Send it first, then copy the conversation.");
  const names = problem.missing.map((trustee) => m.trustees[trustee - 1]?.name ?? "");
  return say("There is no line from %s yet. Ask for it, then paste again.", listOf(names));
}

/** Kept across redraws, so that lines can be pasted one by one. */
const pasted = {
  compare: el("textarea", { id: "pasted", spellcheck: "false", autocomplete: "off" }),
  count: el("textarea", { id: "pasted", spellcheck: "false", autocomplete: "off" }),
};

function pasteField(label: string, { name, problem, election }: Compares): HTMLElement {
  const error = problemText(problem, election);
  const area = pasted[name];
  if (error !== null) {
    area.setAttribute("aria-invalid", "true");
    area.setAttribute("aria-describedby", "error");
  }
  const message = error === null ? null : el("p", { id: "error", role: "alert" }, error);
  return el("div", { class: "field" }, el("label", { for: "pasted" }, label), area, message);
}

export function compareView(screen: Compares): View {
  const { election } = screen;
  return {
    body: [
      heading(say("Compare with the other trustees")),
      p(say("This shows whether you were all given the same election.")),
      lineCard(say("Your line for the other trustees"), screen.line, ownChannel(election)),
      pasteField(say("Paste the lines that the others sent you"), screen),
    ],
    foot: [button("compare", "go", say("Compare"), () => screen.answer(pasted.compare.value))],
  };
}

/** Warns of unequal weights, which could be chosen to expose a vote or decide the result. */
export function weightNotice({ weightRatio = 1 }: Election): Child {
  const text = say(
    "Some votes count up to %s times as much as others. The result may reveal how those people " +
      "voted. Go on only if the rules of your organisation provide for this.",
    weightRatio.toLocaleString(language.page),
  );
  return weightRatio > 1 ? el("p", { id: "weights", class: "notice" }, text) : null;
}

export function countView(screen: Compares): View {
  const { election } = screen;
  const { ballots: valid, voters, late, removed } = election.facts;
  const lateVoters = count(
    "%u late voter was added. You may ask the organiser who.",
    "%u late voters were added. You may ask the organiser who.",
    late,
  );
  const removedMembers = count(
    "%u member was removed during the vote. You may ask the organiser who.",
    "%u members were removed during the vote. You may ask the organiser who.",
    removed,
  );
  return {
    body: [
      heading(count("The %u ballot is valid", "All %u ballots are valid", valid)),
      fact(say("Voters"), voters.toLocaleString(language.page)),
      late > 0 ? el("p", { class: "notice" }, lateVoters) : null,
      removed > 0 ? el("p", { class: "notice" }, removedMembers) : null,
      weightNotice(election),
      ...groups(election),
      ...groupWarnings(election),
      lineCard(say("1. Send this line to the other trustees"), screen.line, ownChannel(election)),
      pasteField(say("2. Then paste the whole conversation, with your own line"), screen),
      note(say("You do not need to wait for a reply.")),
    ],
    foot: [
      button("decrypt", "go", say("Count the votes"), () => screen.answer(pasted.count.value)),
      button("decline", "plain", say("I do not agree"), () => screen.answer(null)),
    ],
  };
}

/** The text in each of the election's languages, without repeating any. */
const textsOf = (lines: string): string[] => [...new Set(lines.split("\n"))];

/** A notice or a decision. `detail` is its kind, contest and option, then its texts: module.h. */
export function noticeCard({ m }: Election, proposal: Proposal): HTMLElement {
  const [kind, contestAt, optionAt, ...words] = proposal.detail.split(" ");
  const contest = m.posts[Number(contestAt)];
  const option = contest?.options[Number(optionAt)];
  const name = option === undefined ? null : named(option.name);
  const calledOff = say("This contest is cancelled and will NOT count");
  const titles =
    proposal.kind === "notice"
      ? [say("Correction"), say("Withdrawn"), calledOff, say("New name on the ballot")]
      : [say("Tie settled"), say("Declined"), say("The result is annulled")];
  const texts = textsOf(words.join(" ")).filter((text) => text !== name?.textContent);
  return card(
    "warn",
    titles[Number(kind) - 1] ?? say("Other decision"),
    contest === undefined ? null : p(named(contest.title)),
    name === null ? null : p(el("strong", {}, name)),
    ...texts.map((text) => p(quoted(text))),
  );
}

/** For a decline, which is decision 2. The candidate does not sign it. */
const successionNotes = (): Child[] => [
  p(say("This can change who is elected, because the ballots can be counted again.")),
  p(say("Agree only if this candidate has confirmed it to you.")),
];

function extensionBody(detail: string, { m, facts }: Election): Child[] {
  const [closes = 0, deadline = 0] = detail.split(" ").map(Number);
  const [before, after] = deadline > 0 ? [facts.membersClose, deadline] : [facts.closes, closes];
  const { announceBy } = m.claims;
  const overdue = say("The result would then come later than voters were told.");
  return [
    heading(after > before ? say("May voting close later?") : say("May the tellers take longer?")),
    fact(say("Voting closes"), momentOf(before)),
    after > before ? fact(say("New closing time"), momentOf(after)) : null,
    deadline > 0 ? fact(say("Typing of papers ends"), momentOf(facts.closes)) : null,
    deadline > 0 ? fact(say("New end of typing"), momentOf(closes)) : null,
    announceBy > 0 && closes >= announceBy ? el("p", { class: "notice" }, overdue) : null,
  ];
}

function proposalBody(proposal: Proposal, election: Election): Child[] {
  const { kind, detail } = proposal;
  const { m, facts } = election;
  if (kind === "open")
    return [
      heading(say("May voting open?")),
      fact(say("Voters"), facts.voters.toLocaleString(language.page)),
      fact(say("Places for late voters"), `${facts.vacant}`),
      weightNotice(election),
      p(say("Agree only if that is the number of people who may vote.")),
    ];
  if (kind === "extend") return extensionBody(detail, election);
  if (kind === "cancel")
    return [
      heading(say("Cancel this election?")),
      p(say("No votes will be counted. This cannot be undone.")),
      card("warn", say("The organiser's reason"), ...textsOf(detail).map((t) => p(quoted(t)))),
    ];
  if (kind === "notice")
    return [
      heading(say("Show this to the voters?")),
      noticeCard(election, proposal),
      p(say("If you agree, it is published. This cannot be undone.")),
    ];
  if (kind === "decision")
    return [
      heading(say("Is this what happened?")),
      noticeCard(election, proposal),
      ...(m.countsAgain && detail.startsWith("2 ") ? successionNotes() : []),
      p(say("If you agree, it is published. This cannot be undone.")),
    ];
  if (kind === "kiosk-closing")
    return [
      heading(say("Count the delayed ballots?")),
      fact(say("Delayed ballots"), detail),
      p(say("The voting server says that it received these ballots in time, during a fault.")),
      p(say("Agree only if the organiser confirms the fault, and the number is plausible.")),
    ];
  if (kind === "end")
    return [
      heading(say("Count without the missing ballots?")),
      p(say("The voting server may still hold ballots. If you agree, they will never be counted.")),
    ];
  const mixers = m.trustees.filter((_, i) => (Number(detail) >> i) & 1).map(({ name }) => name);
  return [
    heading(say("Start the count again?")),
    p(say("A trustee has not finished. The count would now be done by %s.", listOf(mixers))),
  ];
}

export function approveView({ proposal, election, answer }: Screen & { name: "approve" }): View {
  return { body: proposalBody(proposal, election), foot: agreeing(say("I agree"), answer) };
}
