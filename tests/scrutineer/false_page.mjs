/*
 * false_page.mjs: members vote on a page that may cheat, and then take the given steps.
 *
 * Standard input is a JSON list of { link, steps, page, shows }, which test_false_page explains.
 * The last line of output has each member's failed step, noted number and unsent ballot.
 */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { module, page, shareChecks } from "../web/cases.mjs";
import { ask, responseOf } from "../web/http.mjs";

const [CHOSEN, ALTERED] = [0, 1];
const PATIENCE_MS = 120_000;
shareChecks();

/** The genuine page, after "Start". */
async function open(link) {
  const session = new page.Session(
    {
      now: () => Date.now(),
      sleep: (ms) => setTimeout(ms),
      fetch: (url, { body }) => {
        const { port, pathname } = new URL(url);
        return ask(port, pathname, body).then(responseOf);
      },
      startProver: () => page.Prover.start(module),
      show: () => undefined,
    },
    page.readLink(link),
  );
  await session.load();
  await session.start();
  assert.match(session.screen.name, /^(ready|used)$/);
  return session;
}

async function encrypt(link, option) {
  const { voter } = await open(link);
  voter.questions[0].set(option, 1);
  return { voter, ...(await voter.encrypt()) };
}

/** Has said "You have voted", and holds a ballot for each of the two options. */
class FirstDevice {
  sent = null;

  constructor(chosen, altered) {
    Object.assign(this, { chosen, altered });
  }

  async send(which) {
    if (this.sent !== null) return;
    this.sent = which;
    const end = Date.now() + PATIENCE_MS;
    const isOver = () => Date.now() > end;
    assert.ok(await which.voter.card.cast(which.ballot, which.tracker, isOver, () => undefined));
  }

  async checkCode() {
    await this.send(this.chosen);
    return this.chosen.voter.offerCheck(this.chosen);
  }
}

let decoy = null; // the first member's ballot

async function visit({ link, steps, page: kind, shows }) {
  const first = new FirstDevice(await encrypt(link, CHOSEN), await encrypt(link, ALTERED));
  decoy ??= first.chosen;
  if (kind === "honest" || kind === "fork") await first.send(first.chosen);
  let noted, second, code;
  const actions = {
    "note the number": () => (noted = page.ballotNumber({ ...first, decoy }[shows].tracker)),
    "get a check code": async () => (code = await first.checkCode()),
    "open the link again": async () => {
      if (kind === "tipped off") await first.send(first.chosen);
      second = await open(link);
      return second.screen.name === "used";
    },
    "compare the numbers": () => page.ballotNumber(second.screen.receipt.tracker) === noted,
    "compare the choices": async () => {
      await second.check(second.screen.receipt, code);
      return second.screen.name === "checked" && second.voter.questions[0].of(CHOSEN) === 1;
    },
  };
  let failed = null;
  for (const step of steps) if (failed === null && !(await actions[step]())) failed = step;
  await first.send(first.altered);
  return { failed, noted, altered: Buffer.from(first.altered.ballot).toString("hex") };
}

const results = [];
for (const member of JSON.parse(readFileSync(0, "utf8"))) results.push(await visit(member));
process.stdout.write(`${JSON.stringify(results)}\n`, () => process.exit(0));
