/** The screens before the ballot is sent: start, contests and review. */
import { lettersOf } from "verifier/base32.ts";
import type { Manifest } from "verifier/manifest.ts";
import type { Names } from "verifier/members.ts";
import { button, card, el, fact, field, heading, named, note, p } from "./dom.ts";
import type { Child, View } from "./dom.ts";
import { maths, NoticeKind } from "./election.ts";
import { readCode } from "./link.ts";
import { photograph } from "./pictures.ts";
import { MINUTE_MS } from "./polls.ts";
import type { Polls } from "./polls.ts";
import type { Mistyped } from "./prover.ts";
import type { Question } from "./question.ts";
import { inGroups } from "./receipt.ts";
import type { Session } from "./session.ts";
import { questionView } from "./view_question.ts";
import { noticesOf, ownWeight, tooFew, uncontestedPosts, weightRisk } from "./view_rules.ts";
import { introduction } from "./view_text.ts";
import { fingerprint, fold, safeguards, secrecy } from "./view_trust.ts";
import type { Voter } from "./voter.ts";
import { count, dateOf, say, textOf, timeOf } from "./words.ts";

export function mistake(mistyped: Mistyped | null, length: number): string | null {
  if (mistyped === null) return null;
  return mistyped.wrongAt > 0
    ? say("Character %u looks wrong.", mistyped.wrongAt)
    : say("This code is not correct. It has %u letters and digits. Check each one.", length);
}

const meetingTrust = (m: Manifest): Child[] => [
  secrecy(m),
  fold(
    "fingerprint",
    say("Compare the full fingerprint"),
    p(say("Compare this fingerprint with the one that the chair shows.")),
    ...fingerprint(m),
  ),
];

export function lostLink({ offers }: Session): Child {
  const href = offers?.lostLinkPage;
  if (!href) return null;
  return p(el("a", { id: "lost", href, rel: "noreferrer" }, say("I cannot find my link")));
}

function signInLink({ offers }: Session): Child {
  const signIn = offers?.signIn;
  if (!signIn) return null;
  const link = { id: "sign-in", href: signIn.address, rel: "noreferrer" };
  return p(el("a", link, say("Sign in with %s", signIn.name)));
}

export function plainHttp(origin: string): Child {
  if (!/^http:\/\/(?!(([\w-]+\.)*localhost|127\.0\.0\.1)(:|$))/.test(origin)) return null;
  const risk = say("Someone on this network could see or change your vote, or use your code.");
  return card("warn", say("This connection is not protected"), p(risk));
}

const warnings = ({ m, gateways }: Polls): Child[] => [
  m.isRehearsal
    ? el("p", { class: "notice" }, say("This is a rehearsal. It does not count."))
    : null,
  plainHttp(gateways.origins[0] ?? ""),
];

/** Once a voter's time to finish has begun, the notice above the page says when that ends. */
function closingTime(s: Session, { closes, msLeft }: Polls): Child {
  if (closes === 0 || !s.isOpen || (s.voter !== null && msLeft <= 0)) return null;
  const ms = closes * MINUTE_MS;
  return el("p", { class: "deadline" }, say("Voting closes on %s at %s.", dateOf(ms), timeOf(ms)));
}

export const paperNote = (m: Manifest): Child =>
  m.day.membersClose > 0
    ? note(say("Members may also vote on paper. Whichever vote is recorded first counts."))
    : null;

/** The one screen before the first question. `entry` asks for a code, if the link had none. */
const startPage = (s: Session, polls: Polls, entry: Child[], start: () => unknown): View => ({
  body: [
    el("div", {}, heading(named(polls.m.title)), closingTime(s, polls)),
    ...warnings(polls),
    ...entry,
    ...(s.turn === null ? [secrecy(polls.m)] : meetingTrust(polls.m)),
    polls.m.description && introduction(textOf(polls.m.description)),
    el("div", { class: "start" }, button("start", "go", say("Start"), start)),
    uncontestedPosts(polls.m),
    s.turn === null ? safeguards(polls, paperNote(polls.m)) : null,
  ],
});

export function welcome(
  s: Session,
  polls: Polls,
  needsCode: boolean,
  mistyped: Mistyped | null,
): View {
  const label = say("Type your voting code, or open your voting link again.");
  const code = field(label, mistake(mistyped, 24), (typed) => s.start(readCode(typed)));
  return needsCode
    ? startPage(s, polls, [signInLink(s), code.element, lostLink(s)], code.submit)
    : startPage(s, polls, [], () => s.start());
}

const ask = (s: Session, index: number, isFromReview = false): void =>
  s.go({ name: "question", index, isFromReview });

export const firstCounts = (): Child =>
  p(say("If you send another ballot, only the one that arrives first counts."));

export const ready = (s: Session, polls: Polls): View => startPage(s, polls, [], () => ask(s, 0));

/** Tells a voter who came to check a vote that the first device has not sent it. */
const unusedCode = (): string =>
  `${say("This code has not been used yet.")} ${say("Already voted? Tell the organiser.")}`;

function codeCheck(m: Manifest, voter: Voter): Child {
  const digest = maths.h("fingerprint", m.id, voter.card.credential);
  return fold(
    "check-code",
    say("Check your code"),
    fact(say("Fingerprint of your code"), inGroups(lettersOf(digest).slice(0, 12), 4)),
    note(say("If your invitation has the same fingerprint, you are using the right code.")),
  );
}

export function question(s: Session, voter: Voter, index: number, isFromReview: boolean): View {
  const { questions } = voter;
  const position = say("Question %u of %u", index + 1, questions.length);
  const [q, isMeeting] = [questions[index] as Question, s.turn !== null];
  const { fieldset, status, accept } = questionView(q, position, isMeeting, s.polls?.m);
  if (s.polls?.m.weights && q.contest.count !== "heads")
    fieldset.querySelector("legend")?.after(note(ownWeight(q, voter.weight), " ", weightRisk()));
  const isFirst = index === 0 && !isFromReview;
  if (isFirst && !isMeeting && !voter.mayHaveVoted && q.total === 0 && !q.isBlank)
    status.replaceChildren(unusedCode());
  const isLast = isFromReview || index + 1 === questions.length;
  const next = (): void => {
    if (!accept()) return;
    if (isLast) s.go({ name: "review" });
    else ask(s, index + 1);
  };
  const back = (): void => (index === 0 ? s.go({ name: "ready" }) : ask(s, index - 1));
  return {
    body: [isFirst && voter.mayHaveVoted ? firstCounts() : null, fieldset],
    foot: [
      status,
      el(
        "div",
        { class: "pair" },
        button("back", "plain", say("Back"), back),
        button("next", "go", isLast ? say("Review") : say("Next"), next),
      ),
    ],
  };
}

/** The lines of an answer. Points that only give a ranking are shown as that ranking. */
function answerLines(q: Question): Child[][] {
  const name = (o: number): Child[] => [
    photograph(q.contest, o),
    named(q.names[o] as Names),
    q.isWithdrawn(o) ? ` (${say("Withdrawn")})` : null,
  ];
  const chosen = q.shown.filter((o) => q.of(o) > 0);
  if (q.kind === "order") return q.ranking.map((o) => [`${q.of(o)}. `, ...name(o)]);
  if (q.kind === "choose") return chosen.map(name);
  if (!q.contest.mayBeEqual)
    return chosen.map((o) => [...name(o), say(": "), count("%u point", "%u points", q.of(o))]);
  const place = (o: number): number => 1 + q.shown.filter((other) => q.of(other) > q.of(o)).length;
  return q.shown.sort((a, b) => place(a) - place(b)).map((o) => [`${place(o)}. `, ...name(o)]);
}

function answer(q: Question): Child[] {
  const line = (...children: Child[]): HTMLElement => el("strong", {}, ...children);
  if (q.state === "blank") return [line(say("Left blank"))];
  if (q.state === "none") return [line(say("Nothing chosen"))];
  if (q.state !== "counts as blank") return answerLines(q).map((children) => line(...children));
  return [
    line(
      q.total > 0
        ? say("All have the same points: it counts as left blank")
        : say("Nothing chosen: it counts as left blank"),
    ),
  ];
}

/** Every answer. With `change`, each has a button that leads back to its question. */
export function summary(questions: readonly Question[], change?: (index: number) => void) {
  const items = questions.map((q, index) => {
    const remark = q.state === "too few" ? tooFew(q) : null;
    const isOff = q.notices.some((n) => n.kind === NoticeKind.calledOff);
    const text = el(
      "div",
      {},
      el("h2", { class: "note" }, named(q.contest.title)),
      ...answer(q),
      isOff ? note(say("This contest is cancelled and will NOT count")) : null,
      remark === null ? null : el("p", { class: "problem" }, remark),
    );
    if (change === undefined) return el("div", { class: "item" }, text);
    const edit = button(`change-${index}`, "word", say("Change"), () => change(index));
    edit.setAttribute("aria-label", `${say("Change")}${say(": ")}${textOf(q.contest.title)}`);
    return el("div", { class: "item" }, text, edit);
  });
  return el("div", {}, ...items);
}

function newsOf({ questions, news }: Voter): HTMLElement | null {
  if (news.size === 0) return null;
  const items = questions.flatMap((q) =>
    [...new Set(q.notices.filter((n) => news.has(n)).map((n) => n.option))].flatMap((option) => [
      el("p", {}, el("b", {}, named(q.names[option] ?? q.contest.title))),
      ...noticesOf(q, option),
      q.isBarred(option) ? p(say("If you had chosen this name, that choice was removed.")) : null,
    ]),
  );
  const warning = say("The ballot changed while you were voting. Please check your choices again.");
  return el("div", { role: "alert" }, el("p", { class: "problem" }, warning), ...items);
}

export function review(s: Session, polls: Polls, voter: Voter): View {
  const { questions, mayHaveVoted } = voter;
  const cast = (): void => {
    const incomplete = questions.findIndex((q) => q.state === "too few");
    if (incomplete < 0) void s.cast();
    else ask(s, incomplete, true);
  };
  return {
    body: [
      heading(mayHaveVoted ? say("This ballot is not sent yet") : say("You have not voted yet")),
      mayHaveVoted ? firstCounts() : null,
      newsOf(voter),
      p(say("Check your choices, then cast your vote. You cannot change your vote afterwards.")),
      summary(questions, (index) => ask(s, index, true)),
      uncontestedPosts(polls.m),
      // A meeting has no start screen.
      ...(s.turn === null
        ? [codeCheck(polls.m, voter)]
        : [...warnings(polls), ...meetingTrust(polls.m)]),
    ],
    foot: [
      button("cast", "go", say("Cast my vote"), cast),
      button("back", "plain", say("Back"), () => ask(s, questions.length - 1)),
    ],
  };
}
