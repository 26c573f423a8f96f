/** One visit of a trustee to an online election: unlocks the key and performs the due tasks. */
import { hex } from "verifier/bytes.ts";
import { readManifest } from "verifier/manifest.ts";
import type { Manifest } from "verifier/manifest.ts";
import { Phase } from "verifier/state.ts";
import { maths } from "vote/election.ts";
import { hasSmallGroup } from "./consent.ts";
import { compare, lineOf } from "./lines.ts";
import type { Comparison, Subject } from "./lines.ts";
import { Refusal } from "./module.ts";
import type { AsyncModule } from "./module.ts";
import { Requests, Settled } from "./requests.ts";
import { Stop } from "./screen.ts";
import type { Election, Screen } from "./screen.ts";
import type { Invitation, Objection, State } from "./server.ts";
import { POLL_MS } from "./unlocking.ts";

/** If a task is still assigned to us after this time, assume the upload was lost and repeat it. */
const REPEAT_MS = 60_000;
const CONFIRMATION_STEP = 3;
const PROPOSALS = "open extend cancel notice decision kiosk-closing end mixers".split(" ");

/** The trustee does not agree. Nothing was signed. */
class Declined extends Error {
  constructor(readonly kind: Objection) {
    super(kind);
  }
}

/** Requires that no trustee can decrypt alone, that one key can be lost, and, except in a
 * rehearsal, that voting closes at a fixed time, which trustees can check by their own clocks. */
function checkRules(m: Manifest): void {
  const hasFixedEnd = m.day.closesAutomatically || m.isRehearsal;
  if (m.threshold < 2 || m.threshold >= m.trustees.length || !hasFixedEnd)
    throw new Stop("unsafe rules");
}

function lineAbout(subject: Subject, { m, facts }: Election): string {
  const digits = subject === "election" ? facts.fingerprint : facts.digest;
  return lineOf(subject, facts.trustee, m.trustees[facts.trustee - 1]?.name ?? "", digits);
}

export class Session extends Requests {
  election: Election | null = null;
  private hasCompared = false;
  /** The public-key file is cached, because the server accepts a repeat only if it is identical. */
  private card: Uint8Array[] | null = null;
  /** The proposals that the trustee has agreed to. */
  private readonly approved = new Set<string>();

  protected async visit(): Promise<void> {
    this.busy("loading");
    this.invitation = await this.invited();
    await this.askAboutRestore(await this.server.state());
    await this.serve(await this.unlock(this.invitation), this.invitation);
  }

  // --- verification ---

  /** Ties the key to this election, and stops if it is already tied to another. */
  private async bind({ facts }: Election): Promise<void> {
    const bound = await this.host.store.setOnce(`election ${this.publicKey}`, facts.fingerprint);
    if (bound !== facts.fingerprint) throw new Stop("other election");
  }

  /** Downloads the chain and checks it with both verifiers. If the browser has no record of this
   * key's election, a valid chain proves that the key signed its manifest. */
  private async verifyChain(module: AsyncModule): Promise<Election | null> {
    this.busy("checking");
    const archive = await this.server.get("/chain");
    if (archive === null) return null;
    const second = this.host.secondOpinion(archive);
    second.catch(() => undefined); // The module's refusal is the more precise one.
    const facts = await module.readChain(archive, await this.boundElection());
    const { manifest: m, end, digest, weightRatio } = await second;
    const agree = facts.phase !== Phase.ended || (end === facts.end && digest === facts.digest);
    if (hex(m.id) !== facts.fingerprint || !agree)
      throw new Stop("invalid", "the two verifiers disagree");
    checkRules(m);
    const election = { m, facts, weightRatio };
    this.checkOwner(election);
    await this.bind(election);
    this.election = election;
    if (facts.phase >= CONFIRMATION_STEP && facts.phase < Phase.final)
      await this.compareElection(election);
    if (facts.phase >= Phase.enrolment && facts.phase < Phase.final) await module.tryKey();
    return election;
  }

  private async compare(
    subject: Subject,
    election: Election,
    required: readonly number[],
  ): Promise<void> {
    const isElection = subject === "election";
    const name = isElection ? "compare" : "count";
    const digits = isElection ? election.facts.fingerprint : election.facts.digest;
    const line = lineAbout(subject, election);
    const replaced = isElection ? await this.signedElections() : [];
    let problem: Comparison | null = null;
    while (problem?.outcome !== "same") {
      const screen = (answer: (pasted: string | null) => void): Screen => ({
        name,
        election,
        line,
        problem,
        answer,
      });
      const pasted = await (isElection ? this.ask(screen) : this.askWhileDue(screen));
      if (pasted === null) throw new Declined("count");
      problem = compare(pasted, subject, digits, required, replaced);
      if (problem.outcome === "different")
        throw new Stop(isElection ? "different election" : "different totals");
    }
  }

  /** Has the trustee compare the fingerprint with the others. The key confirmation is sent only
   * afterwards, so a confirmation on the chain proves that the comparison was done. */
  private async compareElection(election: Election): Promise<void> {
    if (election.facts.hasConfirmed || this.hasCompared) return;
    const all = election.m.trustees.map((_, i) => i + 1);
    const others = all.filter((trustee) => trustee !== election.facts.trustee);
    await this.compare("election", election, others);
    this.hasCompared = true;
  }

  // --- tasks ---

  private async serve(module: AsyncModule, invitation: Invitation): Promise<void> {
    let last = { step: "", at: 0 };
    for (;;) {
      const state = await this.server.state();
      const task = this.taskIn(state);
      if (state.schedule?.stage === "cancelled") throw new Stop("cancelled");
      if (task === "done") {
        const election = await this.verifyChain(module);
        this.host.show({ name: "done", election, isHeld: this.server.holdsResult });
        return;
      }
      if (await this.askAboutRestore(state)) continue;
      const height = task === "ceremony" && state.height;
      const step = [task, state.phase, state.fingerprint, state.proposal, height].join();
      if (step !== last.step || (task !== "wait" && this.host.now() - last.at > REPEAT_MS)) {
        try {
          await this.perform(module, invitation, state);
        } catch (error) {
          if (error instanceof Declined) await this.object(error.kind);
          else if (!(error instanceof Settled)) throw error;
          last = { step: "", at: 0 };
          continue;
        }
        last = { step, at: this.host.now() };
        // The key belongs to this election, so withdraw any report that it was lost.
        if (this.election !== null && this.objectionIn(state) === "lost-key")
          await this.server.object("none");
      }
      this.showWaiting(state);
      await this.host.sleep(POLL_MS);
    }
  }

  private showWaiting(state: State): void {
    const [{ election, server }, { schedule }] = [this, state];
    const awaited = state.trustees
      .filter((_, i) => i + 1 !== this.invitation?.trustee)
      .filter(({ name, task }) => schedule?.awaited.includes(name) ?? task !== "wait")
      .map(({ name }) => name);
    const subject = election?.facts.phase === Phase.ended ? "totals" : "election";
    const line = election === null ? null : lineAbout(subject, election);
    const absent = this.entryIn(state)?.count_without;
    this.host.show({ name: "waiting", schedule, awaited, election, line, absent, server });
  }

  private async perform(module: AsyncModule, invitation: Invitation, state: State): Promise<void> {
    const task = this.taskIn(state);
    if (task === "card") return this.sendCard(module, invitation);
    if (task === "sign") return this.sign(module);
    if (state.phase === "keys" || state.phase === "signing") return this.checkUnused(state);
    const election = await this.verifyChain(module);
    if (election === null) return;
    try {
      if (task === "ceremony") await this.send(await module.ceremony());
      else if (task === "approve") await this.approve(module, election, state);
      else if (task === "decrypt") await this.decrypt(module, election);
    } catch (error) {
      // The chain was newer than the state: the task is done, or has become another trustee's.
      if (!(error instanceof Refusal && ["again", "phase"].includes(error.status))) throw error;
    }
  }

  private async send(papers: Uint8Array[], path: "/card" | "/paper" = "/paper"): Promise<void> {
    for (const paper of papers) {
      const status = await this.server.upload(path, paper);
      if (status === 409) throw new Stop("card taken");
      if (status === 404) throw new Stop("unknown link");
      if (status !== 200) throw new Stop("failed", `${path}: HTTP status ${status}`);
    }
  }

  private async sendCard(module: AsyncModule, { name, address, node }: Invitation): Promise<void> {
    this.card ??= await module.card(name, address, node);
    await this.send(this.card, "/card");
  }

  private async confirmSmallGroup(election: Election, kind: Objection): Promise<void> {
    if (!hasSmallGroup(election.description ?? {})) return;
    if (!(await this.ask<boolean>((answer) => ({ name: "small group", election, answer }))))
      throw new Declined(kind);
  }

  /** Shows the manifest and signs it. The organiser may replace it until this key has seen a
   * chain. */
  private async sign(module: AsyncModule): Promise<void> {
    const { store } = this.host;
    const bytes = await this.server.get("/manifest");
    if (bytes === null) return;
    const facts = await module.readManifest(bytes);
    const election = await this.described(module, { m: readManifest(maths, bytes), facts });
    checkRules(election.m);
    this.checkOwner(election);
    this.election = election;
    if ((await this.boundElection()) !== facts.fingerprint) {
      if ((await store.get(`election ${this.publicKey}`)) !== null)
        throw new Stop("other election");
      const versions = (await this.signedElections()).length;
      const shown = { election, line: lineAbout("election", election), isChanged: versions > 0 };
      if (!(await this.ask<boolean>((answer) => ({ name: "ballot", ...shown, answer }))))
        throw new Declined("ballot");
      await this.confirmSmallGroup(election, "ballot");
      const entry = `signed ${this.publicKey} ${versions}`;
      if ((await store.setOnce(entry, facts.fingerprint)) !== facts.fingerprint)
        throw new Stop("other election");
    }
    await this.send(await module.sign());
  }

  private async approve(module: AsyncModule, election: Election, state: State): Promise<void> {
    const bytes = await this.server.get("/proposal");
    if (bytes === null) return;
    const proposal = await module.judge(bytes).catch(async (error: unknown) => {
      // A block may have come between our two downloads.
      if ((await this.server.state()).height === state.height) throw error;
      return null;
    });
    // A rehearsal has no closing time, and its scripted trustees close it.
    const isScripted = !election.m.day.closesAutomatically;
    if (proposal === null || (isScripted && ["close", "end"].includes(proposal.kind))) return;
    if (!PROPOSALS.includes(proposal.kind))
      throw new Stop("invalid", `this page does not approve ${proposal.kind}`);
    const isApproved =
      this.approved.has(hex(bytes)) ||
      (await this.askWhileDue<boolean>(
        (answer) => ({ name: "approve", election, proposal, answer }),
        bytes,
      ));
    if (!isApproved) throw new Declined("proposal");
    this.approved.add(hex(bytes));
    await this.send(await module.approve(bytes));
  }

  /** Stores which tally is decrypted before making the share, so that a different one is refused
   * later. The stored marker also records the trustee's consent. */
  private async decrypt(module: AsyncModule, election: Election): Promise<void> {
    const { store } = this.host;
    const { fingerprint, end, digest, trustee } = election.facts;
    const [name, marker] = [`decrypted ${this.publicKey} ${fingerprint}`, `${end} ${digest}`];
    await module.mayDecrypt();
    if ((await store.get(name)) === null) {
      const described = await this.described(module, election);
      await this.confirmSmallGroup(described, "count");
      await this.compare("totals", described, [trustee]);
    }
    if ((await store.setOnce(name, marker)) !== marker) throw new Stop("second decryption");
    this.busy("decrypting");
    await this.send(await module.decrypt());
  }
}
