/*
 * members.mjs: members vote with the voting page's logic and prover, without a browser.
 *
 * Standard input is a JSON list of [link, options], with one option for each question.  It exits
 * with 0 when every member has a verified receipt.
 */
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { module, page } from "./cases.mjs";

const AT_ONCE = 50;
const PATIENCE_MS = 240_000;
const waiting = JSON.parse(readFileSync(0, "utf8"));

async function vote([link, options]) {
  const session = new page.Session(
    {
      now: () => Date.now(),
      sleep: (ms) => setTimeout(ms),
      fetch: (url, { method, body, signal }) => fetch(url, { method, body, signal }),
      startProver: () => page.Prover.start(module),
      show: () => undefined,
    },
    page.readLink(link.replace(/\.meeting\b.*/, "")),
  );
  const end = Date.now() + PATIENCE_MS;
  // On a busy machine a request can time out.  The member then presses "Try again".
  const until = async (name, retry) => {
    while (session.screen.name !== name) {
      if (Date.now() > end) throw new Error(`"${session.screen.name}" instead of "${name}"`);
      if (retry && session.screen.name === "unreachable") {
        console.error(`a member tries again to reach "${name}"`);
        await setTimeout(1000);
        void retry();
      }
      await setTimeout(20);
    }
  };
  void session.load();
  await until("welcome", () => session.load());
  void session.start();
  await until("ready", () => session.start());
  options.forEach((option, i) => session.voter.questions[i].set(option, 1));
  session.go({ name: "review" });
  void session.cast();
  await until("voted");
}

await Promise.all(
  Array.from({ length: AT_ONCE }, async () => {
    while (waiting.length > 0) await vote(waiting.pop());
  }),
);
process.exit(0);
