/*
 * web_voters.mjs: simulated members vote through the gateway, with the voting page's own logic and
 * prover.  Names under localhost are reached on loopback.
 *
 * Standard input is a JSON list of voting links.  For each one a line of JSON is printed: `error`,
 * or after a verified receipt `votes`, a list of [contest, title, option, name, number].  A ranking
 * is reported as its first choice.  `receipt_ms` runs from sending the ballot to that receipt.
 * SEED chooses the votes, unless an item is [link, answers].  An answer is a ranking, or a number
 * for each option; an empty one is blank.
 */
import { readFileSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import { setTimeout } from "node:timers/promises";
import { below, module, page } from "../web/cases.mjs"; // below(n): a random number under n
import { responseOf } from "../web/http.mjs";

const AT_ONCE = 8;
const PATIENCE_MS = 300_000;
const TRANSIENT_SCREENS = ["loading", "early", "sending", "unconfirmed", "unreachable"];
const waiting = JSON.parse(readFileSync(0, "utf8")).reverse();

const fetchHere = (url, { method, body, signal }) =>
  new Promise((resolve, reject) => {
    const { protocol, host, hostname, port, pathname } = new URL(url);
    const address = hostname.endsWith("localhost") ? "127.0.0.1" : hostname;
    const options = { host: address, port, path: pathname, method, signal, agent: false };
    (protocol === "https:" ? https : http)
      .request({ ...options, servername: hostname, headers: { host } }, (answer) => {
        const { statusCode: status } = answer;
        answer
          .toArray()
          .then((parts) => resolve(responseOf({ status, body: Buffer.concat(parts) })))
          .catch(reject);
      })
      .on("error", reject)
      .end(body);
  });

/** The options in a random order.  The first is three times as popular as the last. */
function preferences(count) {
  const weight = (option) => 3 ** (-option / Math.max(count - 1, 1));
  return Array.from({ length: count }, (_, o) => [o, (below(10_000) / 10_000) ** (1 / weight(o))])
    .sort((a, b) => b[1] - a[1])
    .map(([option]) => option);
}

function answer(q, given) {
  const order = given ?? preferences(q.names.length);
  if (given?.length === 0) q.setBlank(true);
  else if (given && q.kind !== "order") given.forEach((value, o) => q.set(o, value));
  else if (!given && q.contest.blank && below(20) === 0) q.setBlank(true);
  else if (q.kind === "order") q.rank(order.slice(0, q.max));
  else order.forEach((o, i) => q.set(o, Math.min(Math.max(q.eachMax - i, 1), q.max - q.total)));
  const text = (names) => [...names.values()][0];
  const { id, title, options, isRanked } = q.contest;
  const number = (o) => (isRanked ? Number(!q.isBlank && o === order[0]) : q.of(o));
  return q.names.map((name, o) => [id, text(title), options[o].id, text(name), number(o)]);
}

async function vote(link, answers) {
  let sent;
  const timedFetch = (url, options) => {
    if (url.endsWith("/ballot")) sent ??= Date.now();
    return fetchHere(url, options);
  };
  const session = new page.Session(
    {
      now: () => Date.now(),
      sleep: (ms) => setTimeout(ms),
      fetch: timedFetch,
      startProver: () => page.Prover.start(module),
      show: () => undefined,
    },
    page.readLink(link),
  );
  const end = Date.now() + PATIENCE_MS;
  let votes;
  const cast = () => {
    for (const q of session.voter.questions) q.clear();
    votes = session.voter.questions.flatMap((q, i) => answer(q, answers?.[i]));
    session.go({ name: "review" });
    void session.cast();
  };
  const until = async (wanted) => {
    for (let name; (name = session.screen.name) !== wanted; await setTimeout(50)) {
      // A new notice sends the voter back to the review, without any withdrawn choice.
      if (name === "review" && Date.now() <= end) cast();
      else if (!TRANSIENT_SCREENS.includes(name) || Date.now() > end) throw new Error(name);
      if (name === "unreachable") await setTimeout(1000).then(() => void session.retry());
    }
  };
  void session.load();
  await until("welcome");
  await session.start();
  await until("ready");
  cast();
  await until("voted");
  return { votes, receipt_ms: Date.now() - sent };
}

await Promise.all(
  Array.from({ length: AT_ONCE }, async () => {
    for (let item; (item = waiting.pop()) !== undefined; ) {
      const [link, answers] = [item].flat();
      const outcome = await vote(link, answers).catch((error) => ({ error: error.message }));
      console.log(JSON.stringify({ link, ...outcome }));
    }
  }),
);
process.stdout.write("", () => process.exit(0));
