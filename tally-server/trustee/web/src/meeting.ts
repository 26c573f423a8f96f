/** A trustee's phone at a meeting, where one key serves every round: trustee-page.md §5. */
import { frames, hex, text, u8 } from "verifier/bytes.ts";
import { readManifest } from "verifier/manifest.ts";
import { Phase } from "verifier/state.ts";
import { maths } from "vote/election.ts";
import { hasSmallGroup } from "./consent.ts";
import { MeetingKey } from "./meeting_key.ts";
import type { Group } from "./meeting_screen.ts";
import { Refusal } from "./module.ts";
import type { AsyncModule } from "./module.ts";
import { Stop } from "./screen.ts";
import type { Election, Screen } from "./screen.ts";
import { Server } from "./server.ts";
import type { State } from "./server.ts";

interface MeetingState extends State {
  readonly fingerprint: string | null;
}

const POLL_MS = 200;
/** If a task is still assigned to us after this time, assume the upload was lost and repeat it. */
const REPEAT_MS = 8000;
/** The gateway restarts for each round, so "offline" is shown only after this many failures. */
const QUIET_FAILURES = 15;
const REQUEST_MS = 30_000;
const [TRUSTEES, THRESHOLD, FEWEST_BALLOTS] = [3, 2, 3];
/** Proposals that are approved without asking, because they reveal and destroy nothing. */
const UNPROMPTED = ["open", "close", "end", "mixers"];
const PROMPTED = ["cancel", "decision"];

/** The meeting has moved on while the trustee was being asked. */
class Outdated extends Error {}

/** Returns the trustees' names and key digest. Throws unless the manifest has a meeting's rules. */
function groupOf({ m, facts }: Election): Group {
  if (m.trustees.length !== TRUSTEES || m.threshold !== THRESHOLD) throw new Stop("other trustees");
  if (facts.smallestGroup < FEWEST_BALLOTS) throw new Stop("unsafe rules");
  const keys = m.trustees.flatMap((t) => [text(t.name), t.signing, t.encryption]);
  const digest = maths.sha256(frames([text("kalpis meeting trustees"), u8(m.threshold), ...keys]));
  return { names: m.trustees.map(({ name }) => name), digits: hex(digest) };
}

export class Meeting extends MeetingKey {
  election: Election | null = null;
  private failures = 0;
  private group: Group | null = null;
  private shown: Screen | null = null;
  /** The public-key file is cached, because the server accepts a repeat only if it is identical. */
  private card: { node: string; bytes: Uint8Array[] } | null = null;
  private readonly answers = new Map<string, boolean>();

  protected override readonly server = new Server(
    {
      fetch: async (url, init) => {
        const signal = AbortSignal.timeout(REQUEST_MS);
        const response = await this.host.fetch(url, { ...init, signal });
        if (response.ok) this.failures = 0;
        return response;
      },
      sleep: (ms) => this.host.sleep(this.failures < QUIET_FAILURES ? POLL_MS : Math.min(ms, 2000)),
    },
    this.link,
    () => {
      if (++this.failures < QUIET_FAILURES) return;
      this.shown = null;
      this.host.show({ name: "busy", work: "offline", done: null });
    },
  );

  protected async visit(): Promise<void> {
    this.invitation = await this.invited();
    await this.serve(await this.unlockStoredKey(this.invitation));
    this.host.show({ name: "meeting over" });
  }

  private state(): Promise<MeetingState> {
    return this.server.state() as Promise<MeetingState>;
  }

  // --- following the meeting ---

  /** Identifies the current step. While decrypting it ignores the block height, so that another
   * trustee's share does not dismiss the prompt. */
  private stepOf(state: MeetingState): string {
    const task = this.taskIn(state);
    return [task, state.fingerprint, state.proposal, task === "decrypt" || state.height].join();
  }

  private async askWhileDue(
    state: MeetingState,
    screen: (answer: (value: boolean) => void) => Screen,
  ): Promise<boolean> {
    const answers: boolean[] = [];
    const asking = screen((answer) => answers.push(answer));
    while (answers[0] === undefined) {
      if (this.shown !== asking) this.host.show((this.shown = asking));
      if (this.stepOf(await this.state()) !== this.stepOf(state)) throw new Outdated();
      await this.host.sleep(POLL_MS);
    }
    return answers[0];
  }

  private showRound(state: MeetingState): void {
    const election = state.fingerprint === null ? null : this.election;
    const round = {
      name: "round",
      election,
      group: this.group,
      isComparing: state.phase === "keys",
      hasObjected: this.objectionIn(state) !== undefined,
    } as const;
    const old: Record<string, unknown> = { ...this.shown };
    if (Object.entries(round).some(([key, value]) => old[key] !== value))
      this.host.show((this.shown = round));
  }

  private async serve(module: AsyncModule): Promise<void> {
    let last = { step: "", at: 0 };
    for (;;) {
      const state = await this.state();
      const task = this.taskIn(state);
      const step = `${this.stepOf(state)} ${state.height}`;
      if (task === "done") return;
      if (task === "wait") this.answers.clear();
      if (step !== last.step || (task !== "wait" && this.host.now() - last.at > REPEAT_MS)) {
        await this.perform(module, state).catch((error: unknown) => this.ignoreRace(error, state));
        last = { step, at: this.host.now() };
      }
      this.showRound(state);
      await this.host.sleep(POLL_MS);
    }
  }

  /** Rethrows an error unless it may stem from the meeting moving on between two downloads. */
  private async ignoreRace(error: unknown, state: MeetingState): Promise<void> {
    if (error instanceof Outdated) return;
    if (!(error instanceof Refusal)) throw error;
    if (["again", "phase"].includes(error.status)) return;
    await this.host.sleep(5 * POLL_MS);
    if (this.stepOf(await this.state()) === this.stepOf(state)) throw error;
  }

  private async perform(module: AsyncModule, state: MeetingState): Promise<void> {
    const task = this.taskIn(state);
    if (task === "card") return this.sendCard(module);
    if (task === "sign") return this.sign(module, state);
    const archive = state.fingerprint === null ? null : await this.server.get("/chain");
    if (archive === null) return;
    const election = await this.verify(module, archive, state);
    if (task === "ceremony") await this.send(await module.ceremony());
    else if (task === "approve") await this.approve(module, election, state);
    else if (task === "decrypt") await this.decrypt(module, election, archive, state);
  }

  /** Refused uploads are ignored: the task stays open, and the chair sees which trustee is
   * missing. */
  private async send(papers: Uint8Array[], path: "/card" | "/paper" = "/paper"): Promise<void> {
    for (const paper of papers) await this.server.upload(path, paper);
  }

  /** Each round has new nodes, so it needs a new public-key file for the same trustee key. */
  private async sendCard(module: AsyncModule): Promise<void> {
    const { name, address, node } = await this.invited();
    if (this.card?.node !== node)
      this.card = { node, bytes: await module.card(name, address, node) };
    await this.send(this.card.bytes, "/card");
  }

  // --- operations that use the key ---

  /** Checks the trustees against those stored in the browser. If none are stored, asks the user. */
  private async checkTrustees(election: Election, state: MeetingState): Promise<void> {
    const [entry, group] = [`trustees ${this.publicKey}`, groupOf(election)];
    if ((await this.host.store.get(entry)) === null) {
      const screen = (answer: (isSame: boolean) => void): Screen => ({
        name: "same trustees",
        group,
        answer,
      });
      if (!(await this.askWhileDue(state, screen))) throw new Stop("other trustees");
      await this.storeKey();
    }
    if ((await this.host.store.setOnce(entry, group.digits)) !== group.digits)
      throw new Stop("other trustees");
    this.group ??= group;
  }

  private async sign(module: AsyncModule, state: MeetingState): Promise<void> {
    const bytes = await this.server.get("/proposal");
    if (bytes === null) return;
    this.election = null;
    const facts = await module.readManifest(bytes);
    await this.checkTrustees({ m: readManifest(maths, bytes), facts }, state);
    await this.send(await module.sign());
  }

  private async verify(
    module: AsyncModule,
    archive: Uint8Array,
    state: MeetingState,
  ): Promise<Election> {
    const known = this.election?.facts.fingerprint === state.fingerprint ? this.election : null;
    this.election = null;
    const facts = await (known === null
      ? module.readChain(archive, state.fingerprint)
      : module.followChain(archive));
    const election =
      known === null
        ? await this.described(module, { m: readManifest(maths, await module.manifest()), facts })
        : { ...known, facts };
    await this.checkTrustees(election, state);
    return (this.election = election);
  }

  private async approve(
    module: AsyncModule,
    election: Election,
    state: MeetingState,
  ): Promise<void> {
    const bytes = await this.server.get("/proposal");
    if (bytes === null) return;
    const proposal = await module.judge(bytes);
    if (PROMPTED.includes(proposal.kind)) {
      const isApproved =
        this.answers.get(hex(bytes)) ??
        (await this.askWhileDue(state, (answer) => ({
          name: "decide",
          election,
          proposal,
          answer,
        })));
      this.answers.set(hex(bytes), isApproved);
      if (!isApproved) return this.server.object("proposal");
    } else if (!UNPROMPTED.includes(proposal.kind)) {
      throw new Stop("invalid", `this page does not approve ${proposal.kind}`);
    }
    await this.send(await module.approve(bytes));
  }

  /** Stores which tally is decrypted before making the share, so that a different one is refused
   * later. The stored marker also records the trustee's consent. */
  private async decrypt(
    module: AsyncModule,
    election: Election,
    archive: Uint8Array,
    state: MeetingState,
  ): Promise<void> {
    const { store } = this.host;
    const { fingerprint, end, digest, phase } = election.facts;
    const [entry, marker] = [`decrypted ${this.publicKey} ${fingerprint}`, `${end} ${digest}`];
    if (phase !== Phase.ended) return;
    if ((await store.get(entry)) === null) {
      const second = await this.host.secondOpinion(archive);
      if (hex(second.manifest.id) !== fingerprint || `${second.end} ${second.digest}` !== marker)
        throw new Stop("invalid", "the two verifiers disagree");
      const { weightRatio } = second;
      const shown = await this.described(module, { ...election, weightRatio });
      const ask = (name: "small group" | "same totals"): Promise<boolean> =>
        this.askWhileDue(state, (answer) => ({ name, election: shown, answer }));
      if (hasSmallGroup(shown.description ?? {})) {
        const isAccepted = this.answers.get(entry) ?? (await ask("small group"));
        this.answers.set(entry, isAccepted);
        if (!isAccepted) return this.server.object("count");
      }
      if (!(await ask("same totals"))) throw new Stop("different totals");
    }
    if ((await store.setOnce(entry, marker)) !== marker) throw new Stop("second decryption");
    this.showRound(state);
    await this.send(await module.decrypt());
  }
}
