/*
 * trustee_visit.mjs LINK KEY WORDS HOW: unlocks the key, and prints the next screen that asks or
 * stops.  HOW is "honest", "slow clock" (two hours behind), or "other digest" (the TypeScript
 * verifier reports another digest of the sums).
 */
import { readFileSync } from "node:fs";
import { hostOf, page } from "../web/trustee_host.mjs";

const [, , link, key, words, how] = process.argv;

function show(screen) {
  if (screen.name === "unlock" && screen.problem === null)
    screen.answer({ file: readFileSync(key), words });
  else if (screen.name !== "busy") {
    console.log(screen.name === "stop" ? screen.stop.reason : screen.name);
    process.exit(0);
  }
}

const honest = hostOf({});
const CHANGES = {
  "slow clock": { now: () => Date.now() - 2 * 3_600_000 },
  "other digest": {
    secondOpinion: async (chain) => ({ ...(await honest.secondOpinion(chain)), digest: "00" }),
  },
};
await new page.Session(hostOf({ show, ...CHANGES[how] }), page.readLink(link)).run();
