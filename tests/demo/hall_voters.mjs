/*
 * hall_voters.mjs: members of a meeting on a server vote with the voting page's logic and prover.
 * Every address is reached on loopback.
 *
 * Each line of input is a JSON list of [link, choices].  The choices are a list of options for each
 * question: in order of preference, and empty for an abstention.  With null, the code is only looked
 * up.  For each member a line of JSON is printed: the link, and unless they voted, the last screen.
 * The election is verified again for each line, unless the option --remember is given.
 *
 * With the tellers' link, the choices are a paper's number and what is typed for each question, or
 * only the number if it is spoiled.  Both tellers type that, or each their side of a "/".  The
 * page's answer is always printed.
 */
import http from "node:http";
import https from "node:https";
import { createInterface } from "node:readline";
import { setTimeout } from "node:timers/promises";
import { module, page, shareChecks } from "../web/cases.mjs";
import { responseOf } from "../web/http.mjs";

const AT_ONCE = 16;
const PATIENCE_MS = 240_000;
const GATEWAY_LAG_MS = 2000;
const TRANSIENT_SCREENS = ["loading", "early", "sending", "unconfirmed", "unreachable"];
const verified = new Map();

/** Without a router, RUN names the folder of the gateways' sockets, or GATEWAY_PORT a port.
 * With TLS_FROM, voters use HTTPS from that local address. */
function request(url, { method, body, signal }) {
  const { host, hostname, port, pathname: path } = new URL(url);
  const target = process.env.RUN
    ? { socketPath: `${process.env.RUN}/${hostname.split(".")[0]}/http` }
    : { host: "127.0.0.1", port: process.env.GATEWAY_PORT ?? port };
  return new Promise((resolve, reject) => {
    const receive = async (reply) =>
      responseOf({ status: reply.statusCode, body: Buffer.concat(await reply.toArray()) });
    const options = { ...target, path, method, signal, agent: false, headers: { host } };
    const localAddress = process.env.TLS_FROM;
    const send = localAddress ? https.request : http.request;
    send({ ...options, localAddress }, (reply) => resolve(receive(reply)))
      .on("error", reject)
      .end(body);
  });
}

/** Wiping a prover's memory takes longer than making a ballot. */
async function startProver() {
  return Object.assign(await page.Prover.start(module), { wipe: () => undefined });
}

/** A look-up needs only the code's public key, so those of one line share a prover. */
let lookUpProver;
function startLookUp() {
  lookUpProver ??= startProver().then((prover) => Object.assign(prover, { style: () => {} }));
  return lookUpProver;
}

/** Verifies the election's key and notices only when the gateway's answer has changed. */
function rememberOpening(polls) {
  const { gateways, m } = polls;
  let known, opened;
  const ask = async (origin) => {
    const answer = await gateways.ask(origin, "open");
    if (!known?.equals(answer)) [known, opened] = [Buffer.from(answer), page.verifyOpen(m, answer)];
    return opened;
  };
  return Object.assign(polls, { opened: () => gateways.first(ask) });
}

/** Verifying the election is most of a visit's work, so its visitors share that. */
function sharedPolls(host, link) {
  const key = `${link.origin} ${link.fingerprint}`;
  if (!verified.has(key)) {
    // Without a prover, the page stops once it has the manifest.
    const first = new page.Session({ ...host, startProver: () => Promise.reject() }, link);
    const polls = first.load().then(() => first.polls && rememberOpening(first.polls));
    verified.set(key, polls);
  }
  return verified.get(key);
}

async function vote(text, choices) {
  const host = { now: Date.now, sleep: setTimeout, fetch: request, show: () => undefined };
  const link = page.readLink(text.replace(/\.meeting\b.*/, ""));
  const start = choices === null ? startLookUp : startProver;
  const session = new page.Session({ ...host, startProver: start }, link);
  if (link.fingerprint !== null) session.polls = await sharedPolls(host, link);
  return visit(session, choices).finally(() => session.finish());
}

/** A gateway reads the chain twice a second, and a test can use a new code sooner than that. */
async function voteWithRetry(text, choices) {
  try {
    return await vote(text, choices);
  } catch (failure) {
    if (choices === null || failure.message !== "unknown card") throw failure;
    await setTimeout(GATEWAY_LAG_MS);
    return vote(text, choices);
  }
}

async function visit(session, choices) {
  const end = Date.now() + PATIENCE_MS;
  const reach = async (wanted, step) => {
    for (void step(); session.screen.name !== wanted; await setTimeout(20)) {
      // A gateway may learn of a paper ballot only after the card was looked up. The page then
      // shows its refusal as "on paper" too (view.ts).
      const isOnPaper = session.screen.name === "refused" && session.voter?.card.isOnPaper;
      const name = isOnPaper ? "on paper" : session.screen.name;
      if (!TRANSIENT_SCREENS.includes(name) || Date.now() > end) throw new Error(name);
      if (name === "unreachable") await setTimeout(500).then(() => void session.retry());
    }
  };
  await reach("welcome", () => session.load()).catch((failure) => {
    if (choices !== null || failure.message !== "closed") throw failure;
  });
  await session.start();
  await reach("ready", () => null);
  if (choices === null) return "ready";
  const cast = () => {
    session.voter.questions.forEach((q, i) => {
      if (choices[i].length === 0) q.setBlank(true);
      else if (q.kind === "order") q.rank(choices[i].slice(0, q.max));
      else for (const option of choices[i]) q.set(option, 1);
    });
    session.go({ name: "review" });
    return reach("voted", () => session.cast());
  };
  await cast().catch((failure) => {
    // After a new notice the page asks again, and has dropped any withdrawn choice.  Entering the
    // choices again makes the ballot the same whenever the notice arrives.
    if (failure.message !== "review" || session.voter.news.size === 0) throw failure;
    return cast();
  });
}

async function typeOnce(link, [number, ...typed]) {
  const now = () => Date.now() / 8; // the page then waits PATIENCE_MS for a receipt
  const host = { now, sleep: setTimeout, fetch: request, show: () => undefined };
  const tellers = new page.Tellers(
    { ...host, startProver },
    page.readTellersFragment(...link.split(/\/#| /)),
  );
  for (const teller of [0, -1]) {
    tellers.news = null;
    await tellers.take(String(number));
    if (tellers.news !== null) break; // the page's status message
    tellers.typed = typed.map((answer) => answer.split("/").at(teller));
    const press = () => (typed.length > 0 ? tellers.check() : tellers.spoil());
    await press();
    if (tellers.flaws.includes("blanked")) await press();
    if (tellers.flaws.some((flaw) => flaw && flaw !== "blanked")) return tellers.flaws.join();
    if (tellers.news === null) await Promise.all([tellers.cast(), tellers.cast()]); // a double tap
    if (tellers.news !== "once") break;
  }
  return tellers.news;
}

/** Tries again when the page says so. All provers share this thread, so under load they can hold
 * up a request until it times out. */
async function typePaper(link, paper, attempts = 4) {
  const news = await typeOnce(link, paper);
  if (news !== "failed" || attempts === 1) return news;
  await setTimeout(1000);
  return typePaper(link, paper, attempts - 1);
}

async function voteInTurn(waiting) {
  while (waiting.length > 0) {
    const [link, choices] = waiting.pop();
    const act = link.includes("#tellers.") ? typePaper : voteWithRetry;
    const error = await act(link, choices).catch((failure) => failure.message);
    console.log(JSON.stringify({ link, error }));
  }
}

shareChecks();
for await (const line of createInterface({ input: process.stdin })) {
  const waiting = JSON.parse(line).reverse();
  lookUpProver = undefined;
  if (!process.argv.includes("--remember")) verified.clear();
  await Promise.all(Array.from({ length: AT_ONCE }, () => voteInTurn(waiting)));
}
process.stdout.write("", () => process.exit(0));
