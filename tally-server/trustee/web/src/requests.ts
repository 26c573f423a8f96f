/** Follows what the server asks of this trustee, while the page shows a question or is done. */
import { same } from "verifier/bytes.ts";
import type { Screen } from "./screen.ts";
import { Server } from "./server.ts";
import { POLL_MS, Unlocking } from "./unlocking.ts";

/** The other trustees settled the request while this one was being asked. */
export class Settled extends Error {}

export abstract class Requests extends Unlocking {
  /** After "done", returns when the trustee is asked again, as happens after a tie. */
  async awaitRequest(): Promise<void> {
    const quiet = new Server(this.host, this.link, () => undefined);
    do await this.host.sleep(POLL_MS * 5);
    while (this.taskIn(await quiet.state()) !== "approve");
  }

  /** Asks about a request, for as long as the server makes it. `proposal` tells two apart. */
  protected async askWhileDue<T>(
    screen: (answer: (value: T) => void) => Screen,
    proposal: Uint8Array | null = null,
  ): Promise<T> {
    const quiet = new Server(this.host, this.link, () => undefined);
    const answer = this.ask(screen).then((value) => ({ value }));
    for (;;) {
      const given = await Promise.race([answer, this.host.sleep(POLL_MS * 5)]);
      if (given) return given.value;
      const isDue = await Promise.race([answer, this.isDue(quiet, proposal)]);
      if (isDue === false) throw new Settled();
    }
  }

  private async isDue(server: Server, proposal: Uint8Array | null): Promise<boolean> {
    const task = this.taskIn(await server.state());
    if (proposal === null) return task === "decrypt";
    return task === "approve" && same((await server.get("/proposal")) ?? proposal, proposal);
  }
}
