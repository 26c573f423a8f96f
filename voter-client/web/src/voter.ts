/** One voting card in one election: its prover, its questions and its ballot. No screens. */
import { readBallot } from "verifier/ballot.ts";
import type { Style } from "verifier/contests.ts";
import { demand, Refused } from "verifier/fault.ts";
import type { Notice } from "verifier/state.ts";
import { Card } from "./card.ts";
import { readOpening, sendOpening } from "./check.ts";
import { maths } from "./election.ts";
import type { Opened } from "./election.ts";
import { PATIENCE_MS, Refusal } from "./gateways.ts";
import type { Failures } from "./gateways.ts";
import type { Polls } from "./polls.ts";
import type { AsyncProver, Mistyped } from "./prover.ts";
import { questionsOf } from "./question.ts";
import type { Question } from "./question.ts";
import type { Receipt } from "./receipt.ts";
import { readSelections, selectionsOf } from "./selections.ts";

export interface Sent {
  readonly ballot: Uint8Array;
  readonly tracker: Uint8Array;
}

/** Whether a card has voted: `tracker` identifies its ballot, and is null if it has none. `receipt`
 * is null while that ballot is not confirmed. */
export type Standing =
  | { readonly style: number; readonly tracker: null }
  | { readonly style: number; readonly tracker: Uint8Array; readonly receipt: Receipt | null };

type Checked = "checked" | "check failed" | "unknown check code";

const isOutage = (error: unknown): boolean =>
  error instanceof Refusal ? error.status >= 500 : !(error instanceof Refused);

export class Voter {
  readonly card: Card;
  questions: readonly Question[] = [];
  /** A gateway may have a ballot of this card, so the page must not say that it has not voted. */
  mayHaveVoted = false;
  /** The notices that appeared while this ballot was being filled in. */
  readonly news = new Set<Notice>();
  /** 0: not known, or all votes count alike. */
  weight = 0;
  private style = -1;

  constructor(
    private readonly polls: Polls,
    private readonly opened: Opened,
    private readonly prover: AsyncProver,
    credential: Uint8Array,
  ) {
    this.card = new Card(polls.m, polls.gateways, credential);
  }

  /** Asks the gateways whether the card has a ballot. Only a receipt proves that it has one. */
  async standing(): Promise<Standing> {
    const { gateways } = this.polls;
    const { style, tracker } = await gateways.first((origin) => this.card.voter(origin));
    this.mayHaveVoted ||= tracker !== null;
    if (this.polls.m.weights && tracker === null) this.weight ||= await this.card.weight();
    if (tracker === null) return { style, tracker };
    const found = gateways.first((origin) => this.card.receipt(origin, tracker));
    return { style, tracker, receipt: await found.catch(() => null) };
  }

  /** Builds the questions of a ballot style, and starts the prover's precomputation. */
  async prepare(index: number): Promise<void> {
    if (index === this.style) return;
    const { m } = this.polls;
    const { contests, layout } = m.styles[index] as Style;
    this.style = index;
    this.questions = questionsOf(m, this.opened, this.card.credential, contests);
    await this.prover.style(index, layout.rules, layout.ciphers, this.opened.y);
  }

  /** Adds the notices published since the ballot was opened, such as a withdrawal, and returns
   * whether there were any. A slow gateway does not hold back the vote. */
  async hasNews(): Promise<boolean> {
    const { m, gateways } = this.polls;
    const late = gateways.host.sleep(PATIENCE_MS).then(() => null);
    const opened = await Promise.race([this.polls.opened().catch(() => null), late]);
    if (opened === null) return false;
    const { contests } = m.styles[this.style] as Style;
    const fresh = questionsOf(m, opened, this.card.credential, contests).flatMap(
      ({ notices }, i) => this.questions[i]?.updateNotices(notices) ?? [],
    );
    for (const notice of fresh) this.news.add(notice);
    return fresh.length > 0;
  }

  /** Encrypts the answers, and clears them: from here on only the prover knows them. */
  async encrypt(): Promise<Sent> {
    const ballot = await this.prover.ballot(this.questions.flatMap(selectionsOf));
    this.clear();
    return { ballot, tracker: readBallot(maths, this.polls.m, ballot.subarray(1)).tracker };
  }

  clear(): void {
    for (const question of this.questions) question.clear();
  }

  /** On the first device: sends the ballot's encrypted opening, and returns a new check code, or
   * null if no gateway accepted the opening. */
  async offerCheck({ ballot, tracker }: Sent): Promise<string | null> {
    const { code, opening } = await this.prover.seal(ballot, tracker);
    return (await sendOpening(this.polls.gateways, opening)) ? code : null;
  }

  /** On the second device: fetches and decrypts the ballot's opening with the typed check code.
   * After "checked", `questions` hold the choices in that ballot. */
  async check({ tracker }: Receipt, typed: string): Promise<Checked | Mistyped> {
    const { m, gateways } = this.polls;
    const name = await this.prover.checkName(tracker, typed);
    if ("wrongAt" in name) return name;
    const open = async (origin: string): Promise<number[]> => {
      const bytes = await gateways.ask(origin, "check", name);
      const opening = readOpening(m, this.card.credential, tracker, bytes);
      await this.prepare(opening.style);
      const selections = await this.prover.open(opening.sealed, opening.ciphertexts);
      demand(selections !== null, "the opening does not fit the ballot");
      return selections;
    };
    try {
      const selections = await gateways.first(open);
      return readSelections(this.questions, selections) ? "checked" : "check failed";
    } catch (error) {
      const answers = (error as Failures).errors.filter((e) => !isOutage(e));
      // If no gateway could be reached, nothing was learnt about the ballot.
      if (answers.length === 0) throw error;
      const isUnknown = answers.every((e) => e instanceof Refusal && e.status === 404);
      return isUnknown ? "unknown check code" : "check failed";
    }
  }
}
