/** The first part of a trustee's session on this page: making a key, or unlocking one. */
import { same, text } from "verifier/bytes.ts";
import type { Catalogue } from "./consent.ts";
import { Refusal } from "./module.ts";
import type { AsyncModule } from "./module.ts";
import { Stop } from "./screen.ts";
import type { Election, KeyChoice, Reason, SavedKey, Screen } from "./screen.ts";
import type { UnlockProblem, Work } from "./screen.ts";
import type { Opinion } from "./second_opinion.ts";
import { Server } from "./server.ts";
import type { Invitation, Link, Network, Objection, State } from "./server.ts";
import type { Store } from "./store.ts";

export interface Host extends Network {
  readonly store: Store;
  /** The translations, by language. */
  readonly catalogues: Readonly<Record<string, Catalogue | undefined>>;
  now(): number;
  /** The language in which to generate a new key's passphrase. */
  language(): string;
  startModule(progress: (done: number) => void): Promise<AsyncModule>;
  secondOpinion(archive: Uint8Array): Promise<Opinion>;
  show(screen: Screen): void;
}

export const POLL_MS = 2000;
const BEFORE_VOTING = ["keys", "signing", "ceremony", "enrolment", "ready"];
const KEY_FILE_MAGIC = text("KALPSE"); // both kinds of sealed file (crypto/seal.h)
const MACHINE_KEY_MAGIC = text("KALPSEK1");

const hasMagic = (file: Uint8Array, magic: Uint8Array): boolean =>
  same(file.subarray(0, magic.length), magic);
const isKeyFile = (file: Uint8Array): boolean => hasMagic(file, KEY_FILE_MAGIC);

/** Allows JSON (a public-key file) and binary data, but no key file. Other text is refused, because
 * it could be a passphrase. */
function mayUpload(file: Uint8Array): boolean {
  const content = new TextDecoder().decode(file);
  return !isKeyFile(file) && (content.startsWith("{") || content.includes("\ufffd"));
}

const REASONS: Record<string, Reason | undefined> = {
  role: "not your key",
  election: "other election",
  early: "early end",
  once: "second decryption",
  "no-memory": "failed",
};

function stopOf(error: unknown): Stop {
  if (error instanceof Stop) return error;
  if (error instanceof Refusal) return new Stop(REASONS[error.status] ?? "invalid", error.message);
  return new Stop("failed", String(error));
}

export abstract class Unlocking {
  invitation: Invitation | null = null;
  protected readonly server: Server;
  protected module: AsyncModule | null = null;
  protected publicKey = "";
  private work: Work = "loading";
  private answeredRestore = "";

  constructor(
    protected readonly host: Host,
    readonly link: Link,
  ) {
    const offline = (): void => host.show({ name: "busy", work: "offline", done: null });
    this.server = new Server(host, link, offline);
  }

  async isForMeeting(): Promise<boolean> {
    return (await this.server.invitation())?.kind === "meeting";
  }

  /** Does the trustee's work until its last screen or "stop", then drops the unlocked key. */
  async run(): Promise<void> {
    try {
      await this.visit();
    } catch (error) {
      this.host.show({ name: "stop", stop: stopOf(error) });
    } finally {
      this.module?.stop();
    }
  }

  protected abstract visit(): Promise<void>;

  protected async invited(): Promise<Invitation> {
    const invitation = await this.server.invitation();
    if (invitation === null) throw new Stop("unknown link");
    return invitation;
  }

  protected ask<T>(screen: (answer: (value: T) => void) => Screen): Promise<T> {
    return new Promise((answer) => this.host.show(screen(answer)));
  }

  protected busy(work: Work, done: number | null = null): void {
    this.work = work;
    this.host.show({ name: "busy", work, done });
  }

  protected entryIn(state: State): State["trustees"][number] | undefined {
    return state.trustees[(this.invitation?.trustee ?? 0) - 1];
  }

  protected taskIn(state: State): string {
    return this.entryIn(state)?.task ?? "wait";
  }

  protected objectionIn(state: State): Objection | undefined {
    return this.entryIn(state)?.objection;
  }

  /** Lets the trustee send an objection. Returns when they go back, or the server drops it. */
  protected async object(kind: Objection): Promise<void> {
    // Servers that state no threshold have three trustees.
    const { phase, threshold = 2 } = await this.server.state();
    const hasOpened = !BEFORE_VOTING.includes(phase);
    const reason = await this.ask<string | null>((answer) => ({
      name: "object",
      kind,
      hasOpened,
      threshold,
      answer,
    }));
    if (reason === null) return;
    await this.server.object(kind, reason);
    let answer: (value: null) => void = () => undefined;
    const back = new Promise<null>((resolve) => (answer = resolve));
    for (let wasDelivered = false; ; ) {
      const isDelivered = this.objectionIn(await this.server.state()) === kind;
      if (wasDelivered && !isDelivered) return;
      wasDelivered = isDelivered;
      this.host.show({ name: "objected", isDelivered, answer });
      if ((await Promise.race([back, this.host.sleep(POLL_MS)])) === null) return;
    }
  }

  /** docs/spec/online.md 3.8. It needs no key. Returns whether the trustee was asked. */
  protected async askAboutRestore(state: State): Promise<boolean> {
    const id = this.entryIn(state)?.restore;
    if (id === undefined || id === this.answeredRestore || this.taskIn(state) === "done")
      return false;
    const hasCounted = await this.ask<boolean>((answer) => ({ name: "restored", answer }));
    const line = `kalpis-restore ${id} ${hasCounted ? "counted" : "not-counted"}`;
    if ((await this.server.upload("/paper", text(line))) !== 200) throw new Stop("failed");
    if (hasCounted) throw new Stop("counted before");
    this.answeredRestore = id;
    return true;
  }

  /** Adds the description to `election`, which must be the one that the module read last. */
  protected async described(module: AsyncModule, election: Election): Promise<Election> {
    return { ...election, description: await module.describe(this.host.catalogues) };
  }

  /** Starts a new WebAssembly module, and discards the previous one with all of its memory. */
  protected async restart(): Promise<AsyncModule> {
    this.module?.stop();
    this.module = await this.host.startModule((done) => this.busy(this.work, done));
    return this.module;
  }

  /** The fingerprints that this key has signed, oldest first. */
  protected async signedElections(): Promise<string[]> {
    const all: string[] = [];
    for (;;) {
      const next = await this.host.store.get(`signed ${this.publicKey} ${all.length}`);
      if (next === null) return all;
      all.push(next);
    }
  }

  /** The election whose chain this key has seen, or else the one that it signed last. */
  protected async boundElection(): Promise<string | null> {
    const bound = await this.host.store.get(`election ${this.publicKey}`);
    return bound ?? (await this.signedElections()).pop() ?? null;
  }

  protected checkOwner({ facts }: Election): void {
    if (facts.trustee !== this.invitation?.trustee) throw new Stop("another trustee");
  }

  /** Before the manifest is signed, only the key of an earlier election has seen a chain. */
  protected async checkUnused({ fingerprint }: State): Promise<void> {
    const bound = await this.host.store.get(`election ${this.publicKey}`);
    if (bound !== null && bound !== fingerprint) throw new Stop("not your key");
  }

  private async makeKey(name: string): Promise<void> {
    this.busy("making");
    const module = await this.restart();
    const key = await module.makeKey(name, this.host.language());
    module.stop();
    await this.ask<null>((answer) => ({ name: "key", key, answer }));
  }

  /** Makes or unlocks a key. A new key must be unlocked from its saved file, to prove that it
   * works. */
  protected async unlock({ name }: Invitation): Promise<AsyncModule> {
    const mayMakeKey = this.taskIn(await this.server.state()) === "card";
    let choice: KeyChoice | SavedKey | "lost" = mayMakeKey
      ? await this.ask<KeyChoice>((answer) => ({ name: "welcome", answer }))
      : "existing";
    for (;;) {
      let problem: UnlockProblem | null = null;
      if (choice === "new") await this.makeKey(name);
      else if (choice === "files") await this.uploadFiles();
      else if (choice === "lost") await this.object("lost-key");
      else if (choice !== "existing") {
        this.busy("unlocking");
        const module = await this.restart();
        problem = await this.open(module, choice, mayMakeKey);
        if (problem === null) return module;
      }
      const typed: string = typeof choice === "string" ? "" : choice.words;
      choice = await this.ask<SavedKey | "new" | "files" | "lost">((answer) => ({
        name: "unlock",
        mayMakeKey,
        problem,
        typed,
        answer,
      }));
    }
  }

  protected async open(
    module: AsyncModule,
    { file, words }: SavedKey,
    mustBeUnused: boolean,
  ): Promise<UnlockProblem | null> {
    if (!isKeyFile(file)) return "no key file";
    const opened = await module.unlock(file, words);
    if (typeof opened === "number") {
      if (hasMagic(file, MACHINE_KEY_MAGIC)) return "no key file";
      return opened === 0 ? "wrong words" : { word: opened };
    }
    this.publicKey = opened;
    return mustBeUnused && (await this.boundElection()) !== null ? "used key" : null;
  }

  /** Uploads the files that tally-trustee wrote, except those that mayUpload refuses. */
  private async uploadFiles(): Promise<never> {
    let statuses: number[] = [];
    await this.server.state();
    const chain = this.server.holdsResult ? () => this.server.get("/chain") : null;
    for (;;) {
      const screen = { name: "files", statuses, chain } as const;
      const files = await this.ask<Uint8Array[]>((answer) => ({ ...screen, answer }));
      const path = this.taskIn(await this.server.state()) === "card" ? "/card" : "/paper";
      statuses = [];
      for (const file of files)
        statuses.push(mayUpload(file) ? await this.server.upload(path, file) : 0);
    }
  }
}
