/*
 * clock.mjs: simulated time for the voting page.  It stands still while a request is under way, and
 * otherwise jumps to the next timer.
 */
import { setImmediate, setTimeout } from "node:timers/promises";

export class Clock {
  time = Date.now();
  timers = [];
  busy = 0;

  sleep(ms) {
    return new Promise((wake) => this.timers.push({ at: this.time + ms, wake }));
  }

  /** Time stands still until the promise is settled. */
  during(promise) {
    this.busy++;
    return promise.finally(() => this.busy--);
  }

  async pass(ms, isDone = () => false) {
    const end = this.time + ms;
    for (;;) {
      for (let i = 0; i < 3; i++) await setImmediate();
      if (isDone()) return;
      if (this.busy > 0) {
        await setTimeout(2);
        continue;
      }
      this.timers.sort((a, b) => a.at - b.at);
      this.time = Math.min(end, this.timers[0]?.at ?? end);
      if (this.time === end) return;
      this.timers.shift().wake();
    }
  }
}
