/*
 * session.mjs PLAN VOTES: the voting page's logic against real gateways, without a browser.
 *
 * PLAN has links of unused cards with one contest, and the port behind each origin.  The option of
 * each ballot that must count is written to VOTES.  Time is simulated (clock.mjs).
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout } from "node:timers/promises";
import { below, CODE, module, page, run, shareChecks } from "./cases.mjs";
import { Clock } from "./clock.mjs";
import { ask, responseOf } from "./http.mjs";

const plan = JSON.parse(readFileSync(process.argv[2]));
const [A, B] = Object.keys(plan.ports);
const IS_ALL = process.env.EVERY !== undefined;
const MINUTE = 60_000;
const counted = [];
shareChecks();

const reply = (status, body = "") => ({ status, body: Buffer.from(body) });
const changed = (bytes, at) => Buffer.from(bytes).fill(bytes[at] ^ (1 << below(8)), at, at + 1);
const offline = () => Promise.reject(new TypeError("offline"));

/** A real gateway's answer.  The bulletin board takes no simulated time. */
async function real({ origin, path, body }, isPatient = true) {
  for (let tries = 0; tries < 3000; tries++, await setTimeout(20)) {
    const answer = await ask(plan.ports[origin], path, body);
    if (!isPatient || path !== "/receipt" || answer.status !== 202) return answer;
  }
  throw new Error("no receipt");
}

/** Waits until both gateways have the receipt. */
async function settled(tracker) {
  for (const origin of [A, B]) {
    let tries = 0;
    while ((await real({ origin, path: "/receipt", body: tracker })).status !== 200) {
      assert.ok(tries++ < 3000);
      await setTimeout(20);
    }
  }
}

/** One browser tab.  `network` may answer a request in the gateway's place; null is silence. */
class Device extends Clock {
  requests = [];
  shown = [];

  constructor(link, network = () => undefined, wrapProver = (prover) => prover) {
    super();
    this.network = network;
    this.host = {
      now: () => this.time,
      sleep: (ms) => this.sleep(ms),
      showNotice: () => undefined,
      fetch: (url, init) => this.fetch(url, init),
      startProver: async () =>
        wrapProver((this.prover = await this.during(page.Prover.start(module)))),
      show: ({ name }) => this.shown.push(name),
    };
    this.session = new page.Session(this.host, page.readLink(link));
  }

  async fetch(url, { body, signal }) {
    const { origin, pathname: path } = new URL(url);
    const request = { origin, path, body: body && Buffer.from(body) };
    this.requests.push(request);
    const answer = await this.during(
      (async () => {
        const own = await this.network(request);
        return own === undefined ? real(request) : own;
      })(),
    );
    if (answer === null) await new Promise((_, reject) => (signal.onabort = reject));
    return responseOf(answer);
  }

  get screen() {
    return this.session.screen;
  }

  sent(path) {
    return this.requests.filter((r) => r.path === path);
  }

  /** Lets time pass until the page shows `name`, which it must within `limit` milliseconds. */
  async until(name, limit = MINUTE) {
    await this.pass(limit, () => this.screen.name === name);
    assert.equal(this.screen.name, name, this.shown.join(", "));
    return this.screen;
  }

  async open(name) {
    void this.session.load();
    await this.until("welcome");
    void this.session.start();
    return this.until(name);
  }

  async cast(option) {
    await this.open("ready");
    this.choose(option);
  }

  choose(option) {
    this.session.voter.questions[0].set(option, 1);
    this.session.go({ name: "review" });
    void this.session.cast();
  }

  async vote(option) {
    await this.cast(option);
    return this.counts(option);
  }

  async counts(option) {
    const { receipt } = await this.until("voted");
    counted.push(option);
    await settled(receipt.tracker);
    return receipt;
  }

  async checkCode(receipt) {
    void this.session.offerCheck(receipt);
    return (await this.until("check code")).code;
  }

  async check(code, name) {
    void this.session.check((await this.open("used")).receipt, code);
    await this.until(name);
    return this.session.voter.questions[0]?.values.indexOf(1);
  }
}

const card = () => plan.links.pop();
const through = (origin, link) => link.replace(A, origin);
const on = (path, answer) => (request) => (request.path === path ? answer(request) : undefined);
const tampered = (path, change) =>
  on(path, async (request) => {
    const answer = await real(request);
    return answer.status === 200 ? reply(200, change(answer.body)) : answer;
  });

/** Some positions of `bytes`, or with EVERY all of them. */
const positions = (bytes) =>
  IS_ALL ? [...bytes.keys()] : Array.from({ length: 12 }, () => below(bytes.length));

const unused = card();
const voted = card();
const m = page.verifyManifest((await real({ origin: A, path: "/manifest" })).body, null);
const proof = (await real({ origin: A, path: "/open" })).body;
let first, receipt;

/** The parts of the OpenProof: docs/spec/remote.md 3.2. */
function proofParts() {
  let at = 0;
  const take = (len) => proof.subarray(at, (at += len));
  const open = take(4 + proof.readUInt32BE(0));
  const headers = take(2 + 207 * proof.readUInt16BE(at)); // a header has 207 bytes
  const signers = proof
    .readUInt16BE(at + 41)
    .toString(2)
    .replaceAll("0", "").length;
  const certificate = take(43 + 64 * signers); // 43 bytes end in the signers' bitmap
  const state = Buffer.concat([take(2 + proof.readUInt16BE(at)), take(2 + proof.readUInt16BE(at))]);
  take(4);
  return { open, headers, certificate, state, named: take(4 + proof.readUInt32BE(at)) };
}

async function sendsNoBallot(network, name) {
  const device = new Device(unused, network);
  void device.session.load().then(() => device.screen.name === "welcome" && device.session.start());
  await device.until(name, 5 * MINUTE);
  assert.equal(device.session.voter, null);
  assert.deepEqual(device.sent("/ballot"), []);
}

const verification = {
  async the_code_is_used_only_after_start_and_no_opening_is_sent_unasked() {
    first = new Device(voted);
    void first.session.load();
    await first.until("welcome");
    assert.deepEqual(
      first.requests.map((r) => r.path),
      ["/manifest", "/phase"],
    );
    receipt = await first.vote(3);
    await first.pass(MINUTE);
    assert.deepEqual(first.sent("/opening"), []);
    assert.deepEqual(first.session.voter.questions[0].values, [0, 0, 0, 0]);
  },

  async a_changed_manifest_sends_no_ballot() {
    const renamed = (bytes) => bytes.toString().replace("Ada Okafor", "Eve Okafor");
    await sendsNoBallot(tampered("/manifest", renamed), "wrong election");
  },

  async a_later_format_asks_for_a_newer_page() {
    const later = (bytes) => bytes.toString().replace(/v\d+\/manifest/, "v99/manifest");
    for (const [link, screen] of [
      [unused.replace(/\.[^.]*$/, ""), "too old"],
      [unused, "wrong election"],
    ]) {
      const device = new Device(link, tampered("/manifest", later));
      void device.session.load();
      await device.until(screen);
    }
  },

  async a_changed_key_sends_no_ballot() {
    const y = proof.indexOf(page.verifyOpen(m, proof).y);
    await sendsNoBallot(
      tampered("/open", (bytes) => changed(bytes, y + 1)),
      "wrong election",
    );
  },

  async an_open_with_enough_signatures_but_in_no_final_block_sends_no_ballot() {
    const { open, headers, certificate } = proofParts();
    // All four trustees signed it.  With three signatures it is as valid, but is in no block.
    const other = Buffer.from(open.subarray(0, -65)); // a signer's index and signature
    other.writeUInt32BE(other.length - 4);
    other[other.length - 3 * 65 - 1] = 3;
    const unused = Buffer.concat([other, proof.subarray(open.length)]);
    assert.throws(() => page.verifyOpen(m, unused), /does not hold open/);
    await sendsNoBallot(
      tampered("/open", () => unused),
      "wrong election",
    );
    const two = Buffer.from(certificate.subarray(0, 43 + 2 * 64));
    const nodes = [0, 1, 2, 3].filter((i) => (certificate[42] >> i) & 1);
    two[42] = (1 << nodes[0]) | (1 << nodes[1]);
    const rest = proof.subarray(open.length + headers.length + certificate.length);
    assert.throws(() => page.verifyOpen(m, Buffer.concat([open, headers, two, rest])), /no quorum/);
  },

  async only_a_notice_from_after_open_can_be_withheld() {
    const { named, ...parts } = proofParts();
    const withNotices = (...more) => Buffer.concat([...Object.values(parts), ...more]);
    assert.equal(page.verifyOpen(m, proof).notices.length, 2);
    assert.equal(page.verifyOpen(m, withNotices(Buffer.of(0, 1, 0, 1), named)).notices.length, 1);
    await sendsNoBallot(
      tampered("/open", () => withNotices(Buffer.alloc(4))),
      "wrong election",
    );
  },

  a_changed_bit_in_the_open_proof_is_refused() {
    for (const at of positions(proof))
      assert.throws(() => page.verifyOpen(m, changed(proof, at)), `byte ${at}`);
  },

  a_changed_bit_in_a_receipt_is_refused() {
    const { credential } = first.session.voter.card;
    const verify = (bytes) => page.verifyReceipt(m, credential, receipt.tracker, bytes);
    verify(receipt.bytes);
    for (const at of positions(receipt.bytes))
      assert.throws(() => verify(changed(receipt.bytes, at)), `byte ${at}`);
  },

  async a_changed_receipt_confirms_nothing() {
    const forge = tampered("/receipt", (bytes) => changed(bytes, 20));
    const device = new Device(card(), forge);
    await device.cast(0);
    await device.until("unconfirmed");
    await new Device(voted, forge).open("pending");
    assert.ok(!device.shown.includes("voted"));
    device.network = () => undefined;
    await device.counts(0);
  },

  async another_cards_receipt_does_not_show_that_this_card_has_voted() {
    const lie = on("/voter", () => reply(200, [0, 1, 2, ...receipt.tracker])); // style 1, voted
    const device = new Device(card(), lie);
    await device.open("pending");
    device.choose(1);
    await device.counts(1);
  },

  async a_late_answer_does_not_replace_the_questions_under_review() {
    const device = new Device(
      unused,
      on("/voter", () => reply(200, [0, 1, 1, ...receipt.tracker])), // style 1, ballot waiting
    );
    await device.open("pending");
    let answer;
    device.network = on("/voter", () => new Promise((resolve) => (answer = resolve)));
    await device.pass(MINUTE, () => answer !== undefined);
    const { questions } = device.session.voter;
    device.session.go({ name: "review" });
    answer(reply(200, [0, 0, 0])); // an unused card of another style
    await device.pass(MINUTE);
    assert.ok(device.session.voter.questions === questions);
  },

  async an_oversized_answer_is_dropped() {
    await sendsNoBallot(
      on("/open", () => reply(200, Buffer.alloc(5 << 20))),
      "unreachable",
    );
  },

  async an_unknown_or_mistyped_code_is_explained() {
    await new Device(unused.replace(/#.*\./, `#${CODE}.`)).open("unknown card");
    const device = new Device(unused.replace(/#.*\./, `#${CODE.replace("2", "3")}.`));
    await device.open("welcome");
    await device.pass(1);
    assert.deepEqual(device.screen.mistyped, { wrongAt: 3 });
  },

  async without_a_fingerprint_only_the_own_origin_is_asked() {
    const device = new Device(unused.replace(/\.\w+$/, ""), on("/open", offline));
    await device.open("unreachable");
    assert.ok(device.requests.every((r) => r.origin === A));
    device.network = () => undefined;
    void device.session.retry();
    await device.until("ready");
  },
};

/** Fakes the state of the polls: 1 is "not yet open", and 2 is "closed". */
const phase = (polls) => tampered("/phase", (bytes) => bytes.fill(polls, 32, 33));

const delivery = {
  async the_same_ballot_goes_to_the_next_gateway_after_refusal_silence_or_delay() {
    for (const answer of [reply(409, "proof"), null, reply(202)]) {
      const lying = (r) => (r.origin === A && /ballot|receipt/.test(r.path) ? answer : undefined);
      const device = new Device(card(), lying);
      await device.vote(2);
      assert.equal(new Set(device.sent("/ballot").map((r) => r.body.toString("hex"))).size, 1);
      assert.ok(!device.shown.includes("refused"));
    }
  },

  async after_a_false_style_the_voter_gets_the_right_questions_from_another_gateway() {
    const lies = { "/voter": reply(200, [0, 0, 0]), "/ballot": reply(202), "/receipt": reply(202) };
    const device = new Device(card(), (r) => (r.origin === A ? lies[r.path] : undefined));
    await device.open("ready");
    const { voter } = device.session;
    for (const question of voter.questions.slice(1)) question.set(0, 1);
    device.choose(0);
    void device.session.answerAgain((await device.until("other questions")).style);
    await device.until("ready");
    assert.equal(voter.questions.length, 1);
    device.choose(2);
    await device.counts(2);
  },

  async one_gateway_that_lies_about_key_or_hours_is_passed_over() {
    for (const lie of [phase(2), tampered("/open", (bytes) => changed(bytes, 90))])
      await new Device(unused, (r) => (r.origin === A ? lie(r) : undefined)).open("ready");
  },

  async after_a_ballot_was_held_back_the_first_to_arrive_counts_and_the_page_says_which() {
    const link = card();
    const held = new Device(
      link,
      on("/ballot", () => reply(202)),
    );
    await held.cast(0);
    await held.pass(9000);
    assert.equal(held.screen.name, "sending");
    await held.until("unconfirmed", 1001);
    const { tracker } = await new Device(link).vote(1);
    held.network = () => undefined;
    assert.deepEqual((await held.until("earlier")).receipt.tracker, tracker);
  },

  async another_cards_ballot_is_not_taken_for_an_earlier_one() {
    const device = new Device(unused);
    await device.open("ready");
    const lies = {
      "/ballot": () => reply(409, "voted"),
      "/voter": () => reply(200, [0, 1, 2, ...receipt.tracker]), // style 1, voted
    };
    device.network = (r) => lies[r.path]?.();
    device.choose(0);
    await device.pass(MINUTE);
    const asked = device.sent("/receipt").map((r) => r.body);
    assert.ok(asked.some((body) => body.includes(Buffer.from(receipt.tracker))));
    assert.ok(!device.shown.includes("earlier"));
  },

  async a_refused_ballot_that_is_submitted_all_the_same_is_confirmed() {
    const device = new Device(
      card(),
      on("/ballot", () => reply(409, "proof")),
    );
    await device.cast(3);
    await device.until("refused");
    assert.equal((await real(device.sent("/ballot")[0])).status, 202);
    await device.counts(3);
  },

  async without_a_receipt_the_page_stops_after_half_an_hour() {
    const device = new Device(unused);
    await device.open("ready");
    device.network = offline;
    device.choose(0);
    await device.until("refused", 31 * MINUTE);
    const requests = device.requests.length;
    await device.pass(10 * MINUTE);
    assert.equal(device.requests.length, requests);
  },

  async no_ballot_is_sent_when_voting_has_closed_meanwhile() {
    const device = new Device(unused);
    await device.open("ready");
    device.network = phase(2);
    device.choose(0);
    assert.equal((await device.until("closed")).card, "not sent");
    assert.deepEqual(device.sent("/ballot"), []);
  },

  async in_a_meeting_a_round_appears_by_itself_and_its_close_discards_the_choices() {
    const device = new Device(
      unused,
      on("/phase", () => reply(502)),
    );
    const { code } = page.readLink(unused);
    let kept;
    const meeting = new page.Meeting({ ...device.host, keep: (codes) => (kept = codes) }, A);
    device.session = meeting;
    void meeting.run(code);
    await device.until("waiting");
    assert.deepEqual(kept, [code]);
    device.network = () => undefined;
    await device.until("question");
    const [question] = meeting.session.voter.questions;
    question.set(0, 1);
    device.network = phase(2);
    await device.until("waiting");
    assert.deepEqual([question.total, meeting.turns[0].outcome], [0, "not sent"]);
    meeting.forget();
    assert.deepEqual(kept, []);
  },

  async the_page_waits_for_voting_to_open() {
    const device = new Device(unused, phase(1));
    void device.session.load();
    await device.until("early");
    device.network = () => undefined;
    await device.until("welcome");
  },
};

const checks = {
  async a_second_device_opens_the_ballot_through_the_other_gateway() {
    const code = await first.checkCode(receipt);
    const second = new Device(through(B, voted));
    assert.equal(await second.check(code.toLowerCase(), "checked"), 3);
    assert.ok(second.requests.every((r) => r.origin === B));
    await first.checkCode(receipt);
    await new Device(voted).check(code, "unknown check code");
  },

  async a_device_that_changes_the_vote_is_caught_whatever_opening_it_sends() {
    const link = card();
    const swap = (prover) =>
      Object.assign(Object.create(prover), {
        ballot: () => prover.ballot([0, 0, 1, 0, 0]),
        style: (...args) => prover.style(...args),
        seal: (...args) => prover.seal(...args),
      });
    const cheat = new Device(link, undefined, swap);
    await cheat.cast(0);
    const code = await cheat.checkCode(await cheat.counts(1));
    assert.equal(await new Device(link).check(code, "checked"), 1);
    // The pad is a XOR, so this opening claims option 0 where the ballot has option 1.
    const claim = tampered("/check", (bytes) => {
      for (const selection of [1, 2]) bytes[bytes.length - 64 - 4 * (5 - selection) + 3] ^= 1;
      return bytes;
    });
    await new Device(link, claim).check(code, "check failed");
  },

  async the_opening_of_another_cards_ballot_is_caught() {
    const link = card();
    const device = new Device(link);
    const code = await device.checkCode(await device.vote(3));
    const other = on("/check", () => reply(200, first.sent("/opening").at(-1).body));
    await new Device(link, other).check(code, "check failed");
    await new Device(link, on("/check", offline)).check(code, "unreachable");
    await new Device(link).check(code, "checked");
  },

  async a_false_receipt_for_another_cards_ballot_does_not_pass_the_check() {
    const device = new Device(card());
    const theirs = await device.vote(2);
    device.prover.card(m.id, page.readLink(voted).code);
    const { code, opening } = device.prover.seal(device.sent("/ballot")[0].body, theirs.tracker);
    const second = new Device(
      voted,
      on("/check", () => reply(200, opening)),
    );
    await second.open("used");
    void second.session.check(theirs, code); // as if the nodes had signed it for this card
    await second.until("check failed");
  },

  async a_station_forgets_an_idle_member_after_a_warning() {
    const device = new Device(unused);
    const tab = new page.Tab({ ...device.host, keep: () => undefined });
    const shows = (name) => device.pass(MINUTE, () => tab.session?.screen.name === name);
    tab.open(A, "shared");
    await shows("welcome");
    const { session } = tab;
    void session.start(page.readLink(unused).code);
    await shows("ready");
    await device.pass(3.1 * MINUTE);
    assert.deepEqual([session.screen.name, tab.station.clearsSoon], ["ready", true]);
    await shows("welcome");
    assert.deepEqual([session.voter, tab.session.credential, tab.meeting], [null, null, null]);
    assert.deepEqual(device.sent("/state"), [], "a station offers no sign-in");
    tab.leave();
  },

  async the_prover_is_wiped_after_half_an_hour_or_at_finish() {
    const isWiped = ({ prover }) =>
      Buffer.from(prover.c.memory.buffer).equals(Buffer.alloc(prover.c.memory.buffer.byteLength));
    assert.ok(!isWiped(first));
    await first.pass(30 * MINUTE);
    assert.deepEqual(
      [first.screen.name, first.screen.canCheck, isWiped(first)],
      ["voted", false, true],
    );
    const device = new Device(unused);
    await device.open("ready");
    device.session.finish();
    assert.deepEqual([device.screen.name, isWiped(device)], ["finished", true]);
  },
};

await run({ ...verification, ...delivery, ...checks });
writeFileSync(process.argv[3], JSON.stringify(counted));
