/** Sends the chair's commands ("orders") to the server, and sorts the agenda for display and
 * voting. */
import type { ComponentChildren } from "preact";
import { hasStatus, mistake } from "../refusal.ts";
import { groupSentences, reopenSentence } from "../setup/sentences.ts";
import type { Store } from "../store.ts";
import { count, listOf, number, say } from "../words.ts";
import type { Item, Meeting, MeetingElection, Member, Order, Question } from "./types.ts";

export type MeetingStore = Store<MeetingElection>;

/** The props that every dialog of a meeting gets. */
export interface DialogOf {
  readonly store: MeetingStore;
  readonly close: () => void;
}

/** Shows a dialog, which is rendered anew whenever the meeting changes. */
export type ShowDialog = (make: (p: DialogOf) => ComponentChildren) => void;

export interface ScreenProps {
  readonly store: MeetingStore;
  readonly show: ShowDialog;
}

/** Commands that are retried once if somebody else, such as a door clerk, has changed the meeting
 * meanwhile. Their meaning does not depend on such changes. */
const REPEATABLE = ["present", "absent", "proxy", "close", "stop", "answer", "help", "abandon"];

/** How long a command may hang. The chair cannot abandon the vote meanwhile. */
export const TIMEOUT = { timeout_s: 20 };

/** Sends a command. With `revision`, it is refused if the meeting has changed since. */
export async function give(store: MeetingStore, order: Order, revision?: number): Promise<void> {
  await store.order({ ...order, ...TIMEOUT }, revision).catch((error: unknown) => {
    if (!hasStatus(error, 412) || !REPEATABLE.includes(order.order)) throw error;
    return store.order({ ...order, ...TIMEOUT });
  });
}

/** Marks some members, without stating that the marks of all others are right. */
export const markOrder = (order: "present" | "absent", members: readonly number[]): Order => ({
  order,
  members,
  is_partial: true,
});

/** The number of a question that a dialog has shown since it was opened. Throws a Refusal if the
 * number now belongs to another question or wording. */
export function numberOf(store: MeetingStore, q: Question): number {
  const now = store.election.meeting.agenda[q.number - 1];
  if (now?.title === q.title && now.description === q.description) return q.number;
  throw mistake(
    "",
    say("Somebody has moved or changed this question. Go back, and choose it again."),
  );
}

/** Text as the server takes it: one line, in Unicode's composed form. */
export const tidy = (text: string): string => text.normalize("NFC").replace(/\s+/g, " ").trim();

/** Like `tidy`, but keeps line breaks, and one empty line between paragraphs. */
export const tidyLines = (text: string): string =>
  text
    .split(/\r\n|[\n\r\v\u2028\u2029]/)
    .map(tidy)
    .join("\n")
    .replace(/\n{3,}/g, "\n\n")
    .trim();

/** The members' shares together, with the member list's decimal places. */
export const sumOf = ({ decimals }: Meeting, members: readonly Member[]): string =>
  members.reduce((sum, m) => sum + m.shares, 0).toFixed(decimals);

/** Like `sumOf`, but formatted for display. */
export const sharesOf = (meeting: Meeting, members: readonly Member[]): string =>
  number(Number(sumOf(meeting, members)));

/** The number of the question that a run-off follows or an amendment amends; otherwise 0. */
export const parentOf = (q: Question): number => q.follows || q.amends;

/** The agenda in display order: run-offs and amendments follow their parent question. With
 * `isAsHeld`, amendments come before their motion. */
export function listed({ agenda }: Meeting, isAsHeld = false): Question[] {
  const kept = agenda.filter((q) => q.state !== "dropped");
  const place = (q: Question): number => parentOf(q) || q.number;
  const depth = (q: Question): number =>
    isAsHeld && q.amends ? q.number - agenda.length - 1 : parentOf(q) && q.number;
  return kept.sort((a, b) => place(a) - place(b) || depth(a) - depth(b));
}

export const amendmentOf = ({ agenda }: Meeting, motion: Question): Question | undefined =>
  agenda.find((q) => q.amends === motion.number && (q.state === "waiting" || q.state === "open"));

/** The next question to vote on. Questions related to `after` (its repetition, run-offs,
 * amendments, its parent) come first, and an amendment comes before its motion. */
export function nextQuestion(meeting: Meeting, after?: Question): Question | undefined {
  const waiting = listed(meeting).filter((q) => q.state === "waiting");
  const family = after && (parentOf(after) || after.number);
  const next =
    waiting.find((q) => q.title === after?.title) ??
    waiting.find((q) => (parentOf(q) || q.number) === family) ??
    waiting[0];
  return next && (amendmentOf(meeting, next) ?? next);
}

/** The members who can vote in a show of hands or, for a correction, who could at the time. */
export const votersOf = ({ members }: Meeting, q: Question): readonly number[] =>
  q.voters ?? members.flatMap((m, i) => (m.is_absent || q.without.includes(i + 1) ? [] : [i + 1]));

export const optionsOf = (q: Item): readonly string[] =>
  q.is_motion ? [say("Yes"), say("No")] : q.names;

export const awaitsAcceptance = (q: Question): boolean =>
  q.result?.seats.includes("elected") === true;

/** Summarises a question's candidates and voting rule in one line. */
export function termsOf(q: Item, meeting: Meeting): string {
  const counts = {
    heads: say("One vote for each member"),
    shares: say("By shares"),
    both: say("By heads and by shares"),
  };
  const seats = q.has_things
    ? say("%u to be chosen", q.seats)
    : count("%u seat", "%u seats", q.seats);
  return [
    q.is_motion ? say("Yes or no") : listOf(q.names),
    !q.is_motion && seats,
    q.rule,
    q.quorum_text && say("valid only if %s", q.quorum_text),
    meeting.has_shares && counts[q.count],
    q.tie === "lot" && !q.is_motion && !q.is_ranked && say("A tie is decided by lot"),
    ...(q.caps ?? []).flatMap(groupSentences),
    q.reopen && reopenSentence(q.is_ranked, q.reopen, q.no_further_places),
  ]
    .filter(Boolean)
    .join(" · ");
}
