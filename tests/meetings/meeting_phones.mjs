/*
 * meeting_phones.mjs PORT: members' phones with the voting page's logic, each on its own clock.
 *
 * Each input line is a JSON list [phone, action, ...arguments], and is answered with one line that
 * says what the phone shows.  PORT is the meeting's gateway on loopback.
 */
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { module, page, shareChecks } from "../web/cases.mjs";
import { Clock } from "../web/clock.mjs";
import { ask, responseOf } from "../web/http.mjs";

const PORT = process.argv[2];
const PATIENCE_MS = 1000 * Number(process.env.PATIENCE_S ?? 300);
const NEVER = new Promise(() => undefined);

/** The answer of the proxy in front of the gateway. */
const forward = (path, body) =>
  ask(PORT, path, body).catch(() => ({ status: 502, body: Buffer.alloc(0) }));

/** Asks again until `isDone`.  The real time that the nodes need is not the page's delay. */
async function patiently(path, body, isDone) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await setTimeout(20)) {
    const answer = await forward(path, body);
    if (isDone(answer)) return answer;
  }
  throw new Error(`the gateway does not give the expected answer at ${path}`);
}

/** Wiping its memory takes longer than making a ballot, so a prover is only made unusable. */
async function startProver() {
  const prover = await page.Prover.start(module);
  return Object.assign(prover, { wipe: () => void (prover.c = null) });
}

const titleOf = (names) => [...names.values()][0];

class Phone {
  /** "up", "down" (requests fail) or "silent" (they are lost). */
  network = "up";
  stored = null;
  /** Every confirmation since the last answer, however briefly it was shown. */
  confirmations = [];

  /** A page load, which ends the timers and requests of the page before it. */
  async open(fragment) {
    const clock = (this.clock = new Clock());
    const tab = (this.tab = new page.Tab({
      now: () => clock.time,
      sleep: (ms) => clock.sleep(ms),
      fetch: (url, init) => (clock === this.clock ? this.fetch(url, init) : NEVER),
      startProver: () => clock.during(startProver()),
      show: (screen) => tab === this.tab && this.show(screen),
      showNotice: () => undefined,
      keep: (kept) => (this.stored = kept),
      recall: () => this.stored,
    }));
    tab.open("https://meeting.test", fragment);
    await this.pass(1);
  }

  async fetch(url, { body, signal }) {
    if (this.network === "down") throw new TypeError("offline");
    if (this.network === "silent") await new Promise((_, reject) => (signal.onabort = reject));
    const path = new URL(url).pathname;
    const isDone = ({ status }) => path !== "/receipt" || status !== 202;
    const answer = await this.clock.during(patiently(path, body, isDone));
    return responseOf(answer);
  }

  show(screen) {
    this.screen = screen.name;
    if ("receipt" in screen) this.confirmations.push([screen.name, this.question, this.card]);
  }

  get question() {
    const m = this.tab.session?.polls?.m;
    return m === undefined ? null : titleOf(m.contests[0].title);
  }

  get card() {
    return this.tab.meeting?.codes[this.tab.session?.turn.card] ?? null;
  }

  get shown() {
    const { meeting, session } = this.tab;
    const outcomeOf = ({ outcome }) => (typeof outcome === "string" ? outcome : "voted");
    return {
      screen: this.screen,
      question: this.question,
      card: this.card,
      cards_left: session?.turn?.left() ?? 0,
      notice: meeting?.notice ?? null,
      confirmations: this.confirmations.splice(0),
      history: (meeting?.turns ?? []).map((turn) => [
        meeting.wasCancelled(turn) ? "cancelled" : outcomeOf(turn),
        titleOf(turn.questions[0]),
        turn.code,
      ]),
    };
  }

  pass(ms) {
    return this.clock.pass(ms);
  }

  async connect(network, ms) {
    this.network = network;
    await this.pass(ms);
  }

  /** The browser's signal that the page is visible again. */
  wake() {
    this.tab.meeting?.wake();
  }

  /** Presses the button with this id, as view_meeting.ts and view_ballot.ts wire it. */
  async press(id, typed) {
    const { meeting, session } = this.tab;
    const buttons = {
      "add card: next": () => meeting.add(typed),
      "add card: back": () => meeting.resume(),
      "second card: add-card": () => meeting.add(typed),
      "second card: only": () => meeting.add(typed, true),
      "waiting: add-card": () => meeting.show({ name: "add card", mistyped: null }),
      "question: next": () => {
        session.voter.questions[0].set(0, 1);
        session.go({ name: "review" });
      },
      "review: cast": () => session.cast(),
      "voted: finish": () => session.finish(),
      "used: finish": () => session.finish(),
    };
    const action = buttons[`${this.screen}: ${id}`];
    if (action === undefined) throw new Error(`"${this.screen}" has no button "${id}"`);
    void action();
    await this.pass(1);
  }
}

/** Waits until the gateway has caught up with the chain: it is open, and knows these cards. */
async function catchUp(entitled, replaced) {
  const isOpen = ({ status, body }) => status === 200 && body[32] === 0; // remote.md 3.1
  const id = (await patiently("/phase", undefined, isOpen)).body.subarray(0, 32);
  await patiently("/open", undefined, ({ status }) => status === 200);
  const prover = await page.Prover.start(module);
  for (const code of [...entitled, ...replaced]) {
    const wanted = entitled.includes(code) ? 200 : 404;
    await patiently("/voter", await prover.card(id, code), ({ status }) => status === wanted);
  }
}

shareChecks();
const phones = {};
for await (const line of createInterface({ input: process.stdin })) {
  const [name, action, ...args] = JSON.parse(line);
  if (name === null) await catchUp(...args);
  else await (phones[name] ??= new Phone())[action](...args);
  console.log(JSON.stringify(phones[name]?.shown ?? {}));
}
process.exit(0);
