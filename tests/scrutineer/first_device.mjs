/*
 * first_device.mjs: casts one ballot for each { link, votes } in the JSON list on standard input.
 * The last line of output has each ballot's number and a check code for it.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { module, page, shareChecks } from "../web/cases.mjs";
import { ask, responseOf } from "../web/http.mjs";

const host = {
  now: Date.now,
  sleep: setTimeout,
  fetch: (url, { body }) => ask(new URL(url).port, new URL(url).pathname, body).then(responseOf),
  startProver: () => page.Prover.start(module),
  show: () => undefined,
};

async function vote({ link, votes }) {
  const session = new page.Session(host, page.readLink(link));
  await session.load();
  await session.start();
  session.voter.questions.forEach((question, i) => question.set(votes[i][0], 1));
  session.go({ name: "review" });
  await session.cast();
  assert.equal(session.screen.name, "voted");
  const { receipt } = session.screen;
  await session.offerCheck(receipt);
  return { number: page.ballotNumber(receipt.tracker), code: session.screen.code };
}

shareChecks();
const results = await Promise.all(JSON.parse(readFileSync(0, "utf8")).map(vote));
process.stdout.write(`${JSON.stringify(results)}\n`, () => process.exit(0));
