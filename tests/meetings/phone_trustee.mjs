/*
 * phone_trustee.mjs [LINK]: a trustee's phone at a meeting, in Node.js, or one for each link on
 * standard input.  Its owner agrees to everything.  When a page ends, a line of JSON lists each
 * screen that asked, and the last one.
 */
import { createInterface } from "node:readline";
import { ask } from "../web/http.mjs";
import { hostOf, page } from "../web/trustee_host.mjs";

async function fetch(url, init) {
  const { port, pathname } = new URL(url);
  const { status, body } = await ask(port, pathname, init.body);
  return { status, ok: status < 300, arrayBuffer: async () => new Uint8Array(body).buffer };
}

async function runPhone(link) {
  const screens = [];
  let words;
  function show({ name, stop, key, answer }) {
    if (name === "busy" || name === "round") return;
    screens.push(name === "stop" ? `${stop.reason} ${stop.detail}`.trim() : name);
    if (name === "stop") console.error(stop);
    words = key?.words ?? words;
    answer?.(name === "type words" ? words : true);
  }
  await new page.Meeting(hostOf({ show, fetch }), page.readLink(link)).run();
  console.log(JSON.stringify({ link, screens }));
}

if (process.argv[2]) await runPhone(process.argv[2]);
else for await (const link of createInterface({ input: process.stdin })) void runPhone(link);
