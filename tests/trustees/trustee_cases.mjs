/* trustee_cases.mjs: pasted lines, links, and a trustee's first visit to a made-up server. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EFFORT } from "../testlib/cases.mjs";
import { run } from "../web/cases.mjs";
import { BUILD, hostOf, page } from "../web/trustee_host.mjs";

const DIGITS = "0123456789abcdef".repeat(4);
const OTHER = `${DIGITS.slice(0, 63)}e`;
const TOKEN = "a1".repeat(16);
const line = (trustee, digits = DIGITS) => page.lineOf("totals", trustee, "Ada Face", digits);
const outcome = (...lines) => page.compare(lines.join("\n"), "totals", DIGITS, [1, 2]).outcome;

/** Makes a key, mistypes its words, then unlocks it.  Returns the key and all requests. */
async function firstVisit(node) {
  const invitation = { trustee: 1, name: "Léa", address: "127.0.0.1:25000", node };
  const requests = [];
  const problems = [];
  let key, stop;
  const fetch = async (url, { body }) => {
    requests.push({ path: new URL(url).pathname, body, after: problems.length });
    if (url.endsWith("/card")) return new Response("", { status: 409 });
    const state = { phase: "keys", trustees: [{ task: "card" }] };
    return new Response(JSON.stringify(url.endsWith("/state") ? state : invitation));
  };
  const show = (screen) => {
    if (screen.name === "welcome") screen.answer("new");
    if (screen.name === "key") screen.answer(void (key = screen.key));
    if (screen.name === "stop") stop = screen.stop;
    if (screen.name !== "unlock") return;
    const wrongFiles = [key.words, "KALPSEK1"].map((text) => ({ ...key, file: Buffer.from(text) }));
    const tries = [...wrongFiles, { ...key, words: "" }, key];
    screen.answer(tries[problems.push(screen.problem) - 1]);
  };
  const host = hostOf({ fetch, show, language: () => "fr" });
  await new page.Session(host, { server: "http://127.0.0.1", token: TOKEN }).run();
  assert.equal(stop.reason, "card taken", stop.detail);
  assert.deepEqual(problems, [null, "no key file", "no key file", "wrong words"]);
  return { key, requests };
}

await run({
  async the_chain_of_a_held_result_is_fetched_with_the_token_until_it_is_whole() {
    const cutOff = [new ReadableStream({ pull: (stream) => stream.error(new TypeError()) })];
    const sleep = async () => {};
    const fetch = async (url, { body = [] }) => {
      if (url.endsWith("chain") && cutOff.length > 0) return new Response(cutOff.pop());
      if (url.endsWith("chain")) return new Response(`${url} ${Buffer.from(body)}`);
      const state = { announce_by: 1, trustees: [{ task: "decrypt" }] };
      return new Response(JSON.stringify(url.endsWith("/state") ? state : { trustee: 1 }));
    };
    const { chain } = await new Promise((resolve) => {
      const show = (s) => (["files", "stop"].includes(s.name) ? resolve(s) : s.answer?.("files"));
      const host = hostOf({ fetch, show, sleep });
      new page.Session(host, { server: "http://127.0.0.1", token: TOKEN }).run();
    });
    assert.equal(String(Buffer.from(await chain())), `http://127.0.0.1/trustee-chain ${TOKEN}`);
  },
  async after_a_cancellation_the_server_is_not_said_to_be_silent() {
    const state = { trustees: [], schedule: { stage: "cancelled" } };
    const fetch = async (url) =>
      url.endsWith("/state") ? Response.json(state) : new Response("", { status: 503 });
    const shown = [];
    const host = hostOf({ fetch, show: (s) => shown.push(s.stop?.reason ?? s.work) });
    await new page.Session(host, { server: "http://127.0.0.1", token: TOKEN }).run();
    assert.deepEqual(shown, ["loading", "cancelled"]);
  },
  async a_question_is_withdrawn_once_others_have_settled_its_request() {
    const outcome = async (task, proposal) => {
      let [answer, polls] = [null, 0];
      const fetch = async (url) => {
        if (!url.endsWith("/state")) return new Response(proposal);
        if (++polls === 3) answer("answered");
        return Response.json({ trustees: [{ task }] });
      };
      const sleep = () => new Promise((resolve) => setImmediate(resolve));
      const host = hostOf({ fetch, sleep, show: (screen) => (answer = screen.answer) });
      const session = new page.Session(host, { server: "http://127.0.0.1", token: TOKEN });
      session.invitation = { trustee: 1 };
      const asking = session.askWhileDue((answer) => ({ answer }), Buffer.from("first"));
      return asking.catch(() => "withdrawn");
    };
    assert.equal(await outcome("approve", "first"), "answered");
    assert.equal(await outcome("approve", "second"), "withdrawn");
    assert.equal(await outcome("wait", "first"), "withdrawn");
  },
  lines_are_found_in_quoted_and_wrapped_mail() {
    const wrapped = line(2).toUpperCase().replace(" CDEF ", " CDEF\r\n> > \u200b");
    assert.equal(outcome("[12:01] hello", line(1), `> ${wrapped}`, "bye"), "same");
  },
  one_different_digit_in_any_line_is_found() {
    assert.equal(outcome(line(1), line(2), line(3, OTHER)), "different");
    assert.equal(outcome(line(1, OTHER), line(1), line(2)), "different");
  },
  lines_about_a_replaced_ballot_are_skipped() {
    const after = (...lines) => page.compare(lines.join("\n"), "totals", DIGITS, [1], [OTHER]);
    assert.equal(after(line(1, OTHER), line(1)).outcome, "same");
    assert.equal(after(line(1, OTHER)).outcome, "missing");
  },
  a_link_that_a_mail_service_rewrote_is_read() {
    const link = { server: "https://my-vote.example.org", token: TOKEN };
    const own = `${link.server}/trustee.html#token=${TOKEN}`;
    const hosted = `https://club.example.net/t.html#token=${TOKEN}&server=${link.server}`;
    const wrap = (inner) => `https://safe.example.com/?url=${encodeURIComponent(inner)}&data=05%7C`;
    for (const rewritten of [
      wrap(own),
      wrap(wrap(hosted)),
      `<${own}>`,
      own.replace("#", "%23"),
      `https://safe.example.com/url?q=${link.server}/trustee.html&sa=D#token=${TOKEN}`,
      `https://safe.example.com/v3/__${own.replace("#", "*")}__;Iw!!abc$`,
      "https://safe.example.com/v2/url?u=https-3A__my-2Dvote.example.org_trustee.html" +
        `-23token-3D${TOKEN}&d=x`,
    ])
      assert.deepEqual(page.readLink(rewritten), link, rewritten);
  },
  a_line_that_is_missing_or_cut_off_is_not_agreement() {
    assert.equal(outcome(line(1), line(1)), "missing");
    assert.equal(outcome(line(1), line(2).replace("totals", "election")), "missing");
    assert.equal(outcome(line(1), line(2), line(3, OTHER).slice(0, -1)), "damaged");
  },
  a_link_names_its_server_and_a_whole_token() {
    const link = { server: "https://vote.example.org", token: TOKEN };
    assert.deepEqual(page.readLink(`${link.server}/trustee.html#token=${TOKEN}`), link);
    assert.deepEqual(page.readLink(`file:///t.html#token=${TOKEN}&server=${link.server}`), link);
    assert.equal(page.readLink(`${link.server}/trustee.html#token=${TOKEN.slice(1)}`), null);
    assert.equal(page.readLink(`file:///t.html#token=${TOKEN}&server=javascript:x`), null);
  },
  async unequal_weights_are_found() {
    const ratioIn = async (name) => {
      const path = new URL(`../vectors/verify/${name}.json`, import.meta.url);
      const archive = Buffer.from(JSON.parse(readFileSync(path)).archive, "hex");
      return (await hostOf({}).secondOpinion(archive)).weightRatio;
    };
    assert.equal(await ratioIn("outage"), 1);
    assert.ok((await ratioIn("borough")) > 1);
  },
  async the_public_key_is_sent_after_unlocking_and_tally_trustee_reads_the_key_file() {
    const folder = mkdtempSync(join(tmpdir(), "kalpis-trustee-"));
    const write = (name, data) => {
      writeFileSync(join(folder, name), data, { mode: 0o600 });
      return join(folder, name);
    };
    const program = (name, ...args) =>
      execFileSync(join(BUILD, name), args, { encoding: "utf8", stdio: "pipe" });
    try {
      const pass = write("pass", "a passphrase of this test only\n");
      program("cheap/tally-server", "keygen", "--out", folder, "--passphrase-file", pass);
      const { key, requests } = await firstVisit(readFileSync(join(folder, "node.pub"), "utf8"));
      const cards = requests.filter(({ path }) => path === "/card");
      assert.deepEqual(cards.map(({ after }) => after), [4]);
      assert.equal(JSON.parse(Buffer.from(cards[0].body.subarray(32))).name, "Léa");
      const words = write("words", key.words);
      const files = ["--key", write("key", key.file), "--passphrase-file", words];
      const trustee = EFFORT > 0 ? "tally-trustee" : "cheap/tally-trustee"; // as the module's cost
      assert.match(program(trustee, "check-key", ...files), /^owner=Léa$/m);
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
});
