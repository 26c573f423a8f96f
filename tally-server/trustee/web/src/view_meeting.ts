/** The screens of a trustee's phone at a meeting. */
import { Phase } from "verifier/state.ts";
import { band, button, card, digitGrid, el, fact, heading, named, note, p } from "vote/dom.ts";
import type { Child, View } from "vote/dom.ts";
import { count, say } from "vote/words.ts";
import type { Group, MeetingScreen } from "./meeting_screen.ts";
import type { Election } from "./screen.ts";
import type { Invitation } from "./server.ts";
import { agreeing, ballots, groups, groupWarnings, terms } from "./view_consent.ts";
import { listOf, noticeCard, weightNotice } from "./view_election.ts";
import { keyView, savedKeyForm, wordsField } from "./view_key.ts";

type Of<Name> = MeetingScreen & { name: Name };

const questions = ({ m }: Election): HTMLElement =>
  el("ul", {}, ...m.contests.map(({ title }) => el("li", {}, named(title))));

const folded = (title: string, ...children: Child[]): HTMLElement =>
  el("details", {}, el("summary", {}, title), ...children);

/** The phone signs each round without asking, so its owner can read what it has signed. */
const rules = (election: Election): HTMLElement =>
  folded(say("The ballot and its rules"), ...ballots(election), ...terms(election));

const groupCard = ({ names, digits }: Group): HTMLElement =>
  card("", listOf(names), digitGrid(digits));

const digestCard = (digest: string): HTMLElement =>
  card("", say("Compare every row with another trustee's phone"), digitGrid(digest));

const comparing = (label: string, answer: (isSame: boolean) => void): Child[] => [
  button("same", "go", label, () => answer(true)),
  button("different", "word", say("The numbers are different"), () => answer(false)),
];

function joinView({ answer }: Of<"join">, invitation: Invitation | null, server: string): View {
  const trust =
    location.origin === server
      ? say("This page comes from the election's own server, so its operator could change it.")
      : say("Go on only if the address bar shows the address that the page's owner told you.");
  return {
    body: [
      heading(say("You are a trustee of %s", invitation?.title ?? "")),
      p(say("This phone will keep one of three keys. Any two of them can count the votes.")),
      fact(say("Trustee"), invitation?.name ?? ""),
      p(trust),
      note(say("You need a pen and paper. Do not use a private tab.")),
      note(say("If a scanner app opened this page, first open it in your usual browser.")),
    ],
    foot: [button("new", "go", say("Make my key"), () => answer(null))],
  };
}

function keyFileView(screen: Of<"key file">): View {
  const { fields, unlock } = savedKeyForm(screen);
  return {
    body: [
      heading(say("This browser does not have your key")),
      p(say("Choose the key file that you saved. If you cannot find it, tell the chair.")),
      ...fields,
    ],
    foot: [unlock],
  };
}

function typeWordsView({ isNew, answer, ...last }: Of<"type words">): View {
  const words = wordsField(last, answer);
  return {
    body: [heading(say("Unlock your key")), words.element],
    foot: [
      button("unlock", "go", say("Unlock"), words.submit),
      isNew ? button("new", "word", say("Start again with a new key"), () => answer(null)) : null,
    ],
  };
}

function sameTrusteesView({ group, answer }: Of<"same trustees">): View {
  return {
    body: [
      heading(say("Compare with the other trustees")),
      p(say("Hold all three phones side by side. Check the names, and every row of this number.")),
      groupCard(group),
      note(
        say("From then on, this phone opens each vote by itself, but only with these trustees."),
      ),
      note(say("It never decrypts fewer than three ballots, and warns you of fewer than five.")),
    ],
    foot: comparing(say("All three are the same"), answer),
  };
}

function sameTotalsView({ election, answer }: Of<"same totals">): View {
  const { ballots: valid, digest } = election.facts;
  return {
    body: [
      heading(count("The %u ballot is valid", "All %u ballots are valid", valid)),
      p(say("Count only if the chair has announced this number of ballots.")),
      ...groups(election),
      ...groupWarnings(election),
      weightNotice(election),
      digestCard(digest),
      rules(election),
    ],
    foot: comparing(say("They are the same: count"), answer),
  };
}

function decideView({ election, proposal, answer }: Of<"decide">): View {
  const body =
    proposal.kind === "cancel"
      ? [
          heading(say("Cancel this vote?")),
          questions(election),
          p(say("No votes will be counted. This cannot be undone.")),
        ]
      : [heading(say("Is this what happened?")), noticeCard(election, proposal)];
  return { body, foot: agreeing(say("I agree"), answer) };
}

function roundTitle(election: Election | null): string {
  const phase = election?.facts.phase;
  if (phase === undefined) return say("Ready for the next vote");
  if (phase < Phase.open) return say("Preparing the vote");
  if (phase === Phase.open) return say("Voting is open.");
  if (phase <= Phase.ended) return say("Voting has closed.");
  return phase === Phase.final ? say("The votes have been counted.") : say("No result");
}

function roundView({ election, group, isComparing, hasObjected }: Of<"round">): View {
  const { phase = 0, ballots: valid = 0, digest = "", fingerprint = "" } = election?.facts ?? {};
  const checked = count(
    "This phone has checked %u ballot.",
    "This phone has checked %u ballots.",
    valid,
  );
  const isCounting = phase === Phase.ended;
  return {
    body: [
      band("yes", roundTitle(election), phase >= Phase.open ? checked : undefined),
      election === null ? null : questions(election),
      hasObjected
        ? el("p", { class: "notice" }, say("The chair has been told that you do not agree."))
        : null,
      group !== null && isComparing ? groupCard(group) : null,
      isCounting ? digestCard(digest) : null,
      phase === Phase.open ? p(say("Cast your own vote in another tab, then come back.")) : null,
      p(say("Keep this page in front, with the screen on.")),
      election === null || isCounting
        ? null
        : folded(say("Fingerprint of this vote"), digitGrid(fingerprint)),
      election === null ? null : rules(election),
      group === null || isComparing ? null : folded(say("Trustees"), groupCard(group)),
    ],
  };
}

export function meetingView(
  screen: MeetingScreen,
  invitation: Invitation | null,
  server: string,
): View {
  switch (screen.name) {
    case "join":
      return joinView(screen, invitation, server);
    case "words":
      return keyView(screen, invitation);
    case "key file":
      return keyFileView(screen);
    case "type words":
      return typeWordsView(screen);
    case "same trustees":
      return sameTrusteesView(screen);
    case "same totals":
      return sameTotalsView(screen);
    case "decide":
      return decideView(screen);
    case "round":
      return roundView(screen);
    case "meeting over":
      return {
        body: [
          band("yes", say("The meeting is over")),
          p(say("Destroy the paper with your five words, and delete your key file.")),
          note(say("Thank you for being a trustee.")),
        ],
      };
  }
}
