/** The key of a meeting's trustee, which the browser keeps encrypted: trustee-page.md 5.1. */
import { hex, unhex } from "verifier/bytes.ts";
import type { AsyncModule } from "./module.ts";
import { Stop } from "./screen.ts";
import type { Attempt, SavedKey, Work } from "./screen.ts";
import type { Invitation } from "./server.ts";
import { Unlocking } from "./unlocking.ts";

const UNTRIED: Attempt = { problem: null, typed: "" };

export abstract class MeetingKey extends Unlocking {
  /** The encrypted key file; null until it has been unlocked. */
  private file: Uint8Array | null = null;

  /** Shows progress only until the key is unlocked; later work leaves the screen as it is. */
  protected override busy(work: Work, done: number | null = null): void {
    if (this.file === null) super.busy(work, done);
  }

  private get entry(): string {
    return `key ${this.link.server} ${this.link.token}`;
  }

  protected async storeKey(): Promise<void> {
    const file = hex(this.file ?? new Uint8Array());
    if ((await this.host.store.setOnce(this.entry, file)) !== file)
      throw new Stop("other key here");
  }

  private async newKey(name: string): Promise<Uint8Array> {
    this.busy("making");
    const key = await (await this.restart()).makeKey(name, this.host.language());
    this.module?.stop();
    await this.ask<null>((answer) => ({ name: "words", key, answer }));
    return key.file;
  }

  /** Unlocks the key that `askForKey` supplies, and calls it again after each failure. */
  private async unlockWith(askForKey: (last: Attempt) => Promise<SavedKey>): Promise<AsyncModule> {
    for (let last = UNTRIED; ; ) {
      const key = await askForKey(last);
      this.busy("unlocking");
      const module = await this.restart();
      last = { problem: await this.open(module, key, false), typed: key.words };
      if (last.problem !== null) continue;
      this.file = key.file;
      return module;
    }
  }

  /** Asks for the passphrase. Returns null if the trustee wants a new key instead. */
  private askForWords(isNew: boolean, last: Attempt): Promise<string | null> {
    return this.ask((answer) => ({ name: "type words", isNew, ...last, answer }));
  }

  /** Makes a key, and stores it in the browser once the trustee has retyped its passphrase. */
  private async join(name: string): Promise<AsyncModule> {
    await this.ask<null>((answer) => ({ name: "join", answer }));
    let file = await this.newKey(name);
    const module = await this.unlockWith(async (last) => {
      let words = await this.askForWords(true, last);
      for (; words === null; words = await this.askForWords(true, UNTRIED))
        file = await this.newKey(name);
      return { file, words };
    });
    await this.storeKey();
    return module;
  }

  /** Unlocks the key that the browser stores, or else makes one or asks for the saved key file. A
   * key from a file is stored later, when a manifest has shown that it is the right one. */
  protected async unlockStoredKey({ name }: Invitation): Promise<AsyncModule> {
    const stored = await this.host.store.get(this.entry);
    if (stored !== null)
      return this.unlockWith(async (last) => ({
        file: unhex(stored),
        words: (await this.askForWords(false, last)) ?? "",
      }));
    const state = await this.server.state();
    if (state.phase === "keys" && this.taskIn(state) === "card") return this.join(name);
    return this.unlockWith((last) => this.ask((answer) => ({ name: "key file", ...last, answer })));
  }
}
