/* scrutineer_cases.mjs: the scrutineer's page without its screens, on made-up elections. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { BUILD, below, run } from "../web/cases.mjs";

const page = await import(resolve(BUILD, "scrutineer/core.mjs"));
const range = (n) => [...Array(n).keys()];
const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

/** An election in which the members with these weights are all listed as having voted online. */
function everybodyVoted(weights, contests = []) {
  const ballots = weights.map((weight) => ({ number: "", district: 0, weight, isPaper: false }));
  const election = { roll: weights.length, districts: [["All"]], decimals: 0, ballots, contests };
  const rows = weights.map((weight, i) => `m${i}@example.org,${weight}`);
  const list = weights.map((_, i) => ({
    name: "",
    number: "",
    address: `m${i}@example.org`,
    voted: "online",
  }));
  return page.compare(election, list, page.readRegister(`Email,Weight\n${rows.join("\n")}`));
}

/** One check, in which the members for whom `confirms` holds answer if they are drawn. */
function check(comparison, size, confirms) {
  const population = range(comparison.voters.length);
  const sample = page.drawSample(population, size, below);
  const answers = new Map(sample.filter(confirms).map((i) => [`m${i}@example.org`, "yes"]));
  return page.assess(comparison, { population, sample }, answers);
}

/** The chance of each number of failures, from drawing one name after another. */
function chances(population, size, isFalse) {
  let odds = [1];
  for (let drawn = 0; drawn < size; drawn++) {
    const next = (found) => (isFalse - found) / (population - drawn);
    odds = range(drawn + 2).map(
      (f) => (odds[f] ?? 0) * (1 - next(f)) + (odds[f - 1] ?? 0) * next(f - 1),
    );
  }
  return odds;
}

const people = (text) => page.readRegister(text).members.map((m) => m.id);
const HEADING = "name,number,email,voted\r\n";
const listOf = (...rows) =>
  page.readVotedList([{ name: "voted.csv", text: HEADING + rows.join("\r\n") }]);

function differences(register, rows, ballots, decimals = null, papers = 0) {
  const list = listOf(...rows);
  const election = {
    roll: list.filter((row) => row.voted !== "removed").length,
    districts: [["All"]],
    decimals,
    papers,
    ballots: ballots.map((b) => ({ district: 0, weight: 1, isPaper: false, ...b })),
  };
  const found = page.compare(election, list, page.readRegister(register)).differences;
  return found.map(({ kind, isSerious }) => kind + (isSerious ? "!" : ""));
}

/** A real election for one seat under STV, in which Ada declines if `decisions` say so. */
async function ranked(firstChoices, decisions = []) {
  const plan = execFileSync("python3", ["-B", "-c", PLAN, JSON.stringify([firstChoices, decisions])], {
    cwd: new URL(".", import.meta.url),
  });
  const folder = mkdtempSync(join(tmpdir(), "scrutineer-"));
  const path = join(folder, "election.kalpis");
  const fingerprint = execFileSync(resolve(BUILD, "tests/e2e/scripted"), [path], { input: plan });
  const archive = new Uint8Array(readFileSync(path));
  rmSync(folder, { recursive: true });
  const engine = new Uint8Array(readFileSync(resolve(BUILD, "page/whole.wasm")));
  return (await page.verify(engine, archive, String(fingerprint).trim())).contests;
}

const PLAN = `
import json, sys
from testlib.counts.plans import LATIN, contest, note, plan
votes, decisions = json.loads(sys.argv[1])
chair = contest("chair", LATIN[:len(votes)], "ranked", rule="stv")
p = plan([chair], [[[i]] for i, n in enumerate(votes) for _ in range(n)], format=8,
         decisions=[note(kind, "chair", "a") for kind in decisions])
p["definition"]["if_declined"] = "count-again"
print(json.dumps(p))`;

async function verified(name) {
  const vector = JSON.parse(readFileSync(new URL(`../vectors/verify/${name}.json`, import.meta.url)));
  const engine = new Uint8Array(readFileSync(resolve(BUILD, "page/whole.wasm")));
  return page.verify(engine, new Uint8Array(Buffer.from(vector.archive, "hex")), vector.fingerprint);
}

/** The contest as if 100 members had given these votes for one seat. */
function withVotes(contest, votes) {
  const all = { ...contest.doubt.heads, roll: 100, ballots: 100 };
  const counts = [{ isWeighted: false, votes, blank: 0, decimals: 0 }];
  const rule = { seats: 1, needed: "most", of: "votes", quorum: 0n };
  const plain = { method: "votes", rule, withdrawn: [false, false], heads: all, weight: all, counts };
  return { ...contest, hasRule: true, doubt: { ...contest.doubt, ...plain } };
}

await run({
  async a_post_is_safe_only_if_the_posts_that_it_depends_on_are() {
    const [president, committee] = (await verified("union")).contests;
    const verdict = (votes) => {
      const earlier = committee.earlier?.map((post) => withVotes(post, votes));
      const post = { ...withVotes(committee, [95, 5]), earlier };
      return check(everybodyVoted(Array(100).fill(1), [post]), 30, () => true).verdicts[0];
    };
    assert.deepEqual([verdict([95, 5]), verdict([51, 49])], ["safe", "cannot tell"]);
    assert.deepEqual(committee.earlier, [president]);
  },

  async a_ranking_for_one_seat_has_a_margin_until_its_winner_declines() {
    const verdicts = async (votes, decisions) => {
      const comparison = everybodyVoted(Array(sum(votes)).fill(1), await ranked(votes, decisions));
      return [1, 2].map((silent) => check(comparison, sum(votes), (i) => i >= silent).verdicts[0]);
    };
    assert.deepEqual(await verdicts([6, 2]), ["safe", "could matter"]);
    assert.deepEqual(await verdicts([6, 2, 1]), ["safe", "cannot tell"]);
    assert.deepEqual(await verdicts([6, 2, 1], ["declined"]), ["cannot tell", "cannot tell"]);
  },

  async a_quorum_by_weight_needs_the_registers_weights() {
    const { contests } = await verified("owners");
    assert.deepEqual(contests.map((c) => c.isWeighted), [true, true, true, false]);
  },

  async the_votes_are_shown_with_the_winner_first() {
    const { votes } = (await verified("union")).contests[0];
    assert.equal(votes.replace(/\p{Cf}/gu, ""), "✓ Alan 2, Ada 3"); // Ada has declined
  },

  the_bound_is_the_largest_number_that_the_sample_does_not_rule_out() {
    const sizes = range(25).flatMap((n) => range(n + 1).map((size) => [n, size]));
    for (const [n, size] of [...sizes, [300, 30], [300, 80], [100_000, 50]])
      for (const failures of range(size + 1)) {
        const k = page.upperBound(n, size, failures);
        const chance = (isFalse) => sum(chances(n, size, isFalse).slice(0, failures + 1));
        const where = `${failures} of ${size} of ${n}: ${k}`;
        assert.ok(chance(k) > 0.05 - 1e-12, where);
        assert.ok(k === n || chance(k + 1) < 0.05 + 1e-12, where);
      }
    assert.equal(page.upperBound(20, 19, 0), 0); // a chance of exactly 5 % is ruled out
    const guide = [page.upperBound(300, 30, 0), page.upperBound(300, 30, 3)];
    assert.deepEqual([...guide, page.upperBound(300, 80, 0)], [27, 69, 9]);
  },

  no_number_of_false_ballots_escapes_more_than_one_check_in_twenty() {
    for (const size of [30, 80]) {
      const bounds = range(size + 1).map((failures) => page.upperBound(300, size, failures));
      const wrong = range(301).map((k) => sum(chances(300, size, k).filter((_, f) => bounds[f] < k)));
      assert.ok(Math.max(...wrong) <= 0.05 && Math.max(...wrong) > 0.049, `${Math.max(...wrong)}`);
    }
  },

  // The server uses the heaviest members' votes, which is the worst case for the weight.
  in_ten_thousand_checks_the_bound_is_wrong_at_most_five_hundred_times() {
    const weights = range(300).map((i) => (i < 5 ? 200 - i : i < 40 ? 10 : 1));
    const comparison = everybodyVoted(weights);
    const wrong = { ballots: 0, weight: 0 };
    for (const i of range(10_000)) {
      const stuffed = [5, 28, 30, 44, 60][i % 5];
      const isSilent = () => i % 2 === 1 && below(20) === 0;
      const bound = check(comparison, 30, (member) => member >= stuffed && !isSilent());
      wrong.ballots += bound.ballots < stuffed;
      wrong.weight += bound.weight < sum(weights.slice(0, stuffed));
    }
    console.log(`wrong in 10,000 checks: ${wrong.ballots} by ballots, ${wrong.weight} by weight`);
    assert.ok(wrong.ballots > 0 && wrong.ballots <= 500 && wrong.weight <= wrong.ballots);
  },

  the_pages_own_randomness_can_draw_every_sample() {
    const seen = new Set(range(2000).map(() => page.drawSample(range(4), 2).join()));
    assert.equal(seen.size, 12);
  },

  silence_is_a_failure_and_later_members_count_as_false_until_they_confirm() {
    const comparison = everybodyVoted(Array(10).fill(1));
    assert.equal(check(comparison, 10, () => false).ballots, 10);
    const draw = { population: range(9), sample: range(9) };
    const bound = (n) =>
      page.assess(comparison, draw, new Map(range(n).map((i) => [`m${i}@example.org`, "yes"])));
    assert.deepEqual([bound(9).ballots, bound(10).ballots], [1, 0]);
  },

  denials_outside_the_sample_raise_the_bound() {
    const answers = range(40).map((i) => [`m${i}@example.org`, i < 30 ? "yes" : "no"]);
    const draw = { population: range(40), sample: range(30) };
    assert.equal(page.assess(everybodyVoted(Array(40).fill(1)), draw, new Map(answers)).ballots, 10);
  },

  confirmations_without_a_reference_do_not_lower_the_bound() {
    const comparison = everybodyVoted(Array(40).fill(1));
    const draw = { population: range(40), sample: range(10) };
    const bound = (n) =>
      page.assess(comparison, draw, new Map(range(n).map((i) => [`m${i}@example.org`, "yes"])));
    assert.equal(bound(10).ballots, page.upperBound(40, 10, 0));
    assert.deepEqual(bound(40), bound(10));
  },

  a_late_ballot_in_the_archive_does_not_excuse_an_invented_voter() {
    const rows = [",,late@example.org,online", ",,invented@example.org,online"];
    const found = differences("late@example.org", rows, [{ isLate: true }, {}]);
    assert.deepEqual(found, ["unknown voter!", "extra!"]);
  },

  a_member_can_be_typed_without_the_columns() {
    for (const register of [
      "No.\tName\tEmail\n1\tAnn\ta@example.org\n2\tBo\tb@example.org",
      "Name;Email\nAnn;a@example.org\nBo;b@example.org",
    ])
      for (const gap of [" ", ", ", "\t", " <"]) {
        const text = `${register}\nRaj Young${gap}raj.young@example.org`;
        assert.equal(people(text)[2], "Raj Young raj.young@example.org", text);
      }
  },

  registers_are_read_as_people_paste_them() {
    const both = ["Ann Lee ann@example.org", "Bo Ito bo@example.org"];
    for (const text of [
      "Members 2027\n\nName\tE-Mail\nAnn Lee\t Ann@Example.org\u200b\n\t\nBo Ito\tbo@example.org\n",
      "Vorname;Nachname;Telefon;E-Mail\rAnn;Lee;1;ann@example.org\rBo;Ito;2;mailto:bo@example.org",
      '\ufeff"ann@example.org","Ann\nLee"\r\nbo@example.org,Bo Ito\r\nbo@example.org,Bo Ito',
      "Ann Lee <ann@example.org>; Bo Ito <bo@example.org>",
    ])
      assert.deepEqual(people(text), both, text);
    assert.deepEqual(people("a@example.org b@example.org\nc@example.org"), [
      "a@example.org",
      "b@example.org",
      "c@example.org",
    ]);
    assert.deepEqual(people("No.,Name,Email\n7,Di,\n8,Ed,ed@example.org\n,Total,2\n--"), [
      "Di [7]",
      "Ed [8] ed@example.org",
    ]);
    assert.throws(() => people("Email,Shares\na@example.org,1\na@example.org,2"), /Line 3/);
  },

  lines_that_may_be_one_member_are_asked_about() {
    const read = (text, answer) => {
      const keys = page.readRegister(text).doubles.map(({ key }) => [key, answer]);
      const { members, doubles } = page.readRegister(text, [], answer === undefined ? [] : keys);
      return [new Set(members.map((m) => m.id)).size, doubles.length];
    };
    for (const [text, members, questions] of [
      ["Name,Joined\nJohn Reed,2004\nCy Moor,2010\nJohn Reed,2019", 3, 1],
      ["Name\nJohn Reed\nCy Moor\nJohn Reed", 2, 1],
      ["No.,Name\n1,John Reed\n2,John Reed\n3,Cy Moor", 3, 0],
      ["No.,Name\n01,Lena Lowe\n1,Lena Marsh\n3,Cy Moor", 3, 1],
      ["No.,Name,Email\n1,Lena Lowe,l@example.org\n1,LOWE Léna,\n3,Cy Moor,", 2, 1],
      ["Name,Email\nAnn Lee,lee@example.org\nBo Lee,lee@example.org\nCy Moor,", 3, 0],
    ]) {
      assert.deepEqual(read(text), [members, questions], text);
      assert.deepEqual([read(text, true)[0], read(text, false)[0]], [3 - questions, 3], text);
    }
  },

  a_member_who_is_listed_twice_confirms_only_one_ballot() {
    const rows = ["Lena Lowe,7,l@example.org", "Lena LOWE,7,l@example.org", "Cy,8,c@example.org"];
    const register = `Name,No.,Email\n${rows.join("\n")}`;
    assert.deepEqual(differences(register, rows.map((row) => `${row},online`), [{}, {}, {}]), [
      "twice!",
      "extra!",
    ]);
  },

  weights_are_read_with_either_decimal_sign() {
    const read = (written, weight, decimals) =>
      differences(`Email\tShares\na@example.org\t${written}`, [",,a@example.org,online"], [{ weight }], decimals);
    for (const [written, weight, decimals] of [
      ["1,5", 150, 2],
      ["1,234.5", 12345, 1],
      ["1.000", 1000, 0],
      ["1.000", 1, 0],
      ["12 000", 12000, 0],
    ])
      assert.deepEqual(read(written, weight, decimals), [], written);
    assert.deepEqual(read("2", 3, 0), ["extra!", "short!"]);
    for (const bad of ["1.5", "", "many"]) assert.throws(() => read(bad, 1, 0), /Line 2/);
  },

  a_damaged_or_incomplete_list_is_refused() {
    assert.throws(() => listOf("Ann,,a@example.org,onl"), /Line 2 of voted.csv/);
    assert.throws(() => page.readVotedList([{ name: "x.csv", text: "a,b" }]), /x.csv is not/);
    const part = { name: "voted-1-of-2.csv", text: HEADING };
    assert.throws(() => page.readVotedList([part, part]), /2 parts/);
    const saved = Buffer.from("Name;Number;Email;Voted\nZo\xeb;;z@example.org;no", "latin1");
    assert.equal(page.readVotedList([{ name: "", text: page.decode(saved) }])[0].name, "Zoë");
  },

  an_unknown_encoding_is_chosen_by_its_spelling() {
    for (const [hex, sample, text] of [
      ["4dfc6c6c65723ba375637a616b", "Łuczak", "Müller;Łuczak"],
      ["41676ee8732c4e75f16f", "Agnès, Nuño", "Agnès,Nuño"],
      ["4a6f738e", "José", "José"],
      ["4e006f004101", "NoŁ", "NoŁ"],
    ]) {
      const bytes = Buffer.from(hex, "hex");
      const [chosen] = Object.entries(page.spellings(bytes)).find(([, shown]) => shown === sample);
      assert.equal(page.decode(bytes), null);
      assert.equal(page.decode(bytes, chosen), text);
    }
    for (const encoding of ["utf8", "utf16le"])
      assert.equal(page.decode(Buffer.from("\ufeffŁuczak", encoding)), "Łuczak");
  },

  shared_addresses_and_members_who_were_added_again_are_no_differences() {
    const register = "Name,Email\nAnn Lee,lee@example.org\nBo Lee,lee@example.org";
    const rows = ['"Lee, Bo",,lee@example.org,removed', "Ann Lee,,lee@example.org,no"];
    assert.deepEqual(differences(register, [...rows, "B. Lee,,lee@example.org,online"], [{}]), []);
  },

  answers_survive_a_corrected_register() {
    const lines = ["Ann Lea,7,ann@example.org", "Bo Ray,8,bo@example.org", "Cy Fox,9,"];
    const read = (rows) => page.readRegister(["Name,Member number,Email", ...rows].join("\n"));
    const asked = read(lines).members.map((m) => m.id);
    const list = listOf(...lines.map((line) => `${line},online`));
    const ballots = lines.map(() => ({ district: 0, weight: 1, isPaper: false }));
    const election = { roll: 3, districts: [["All"]], decimals: null, ballots, contests: [] };
    const draw = { population: range(3), sample: range(3), asked };
    const answers = [[asked[0], "no"], [asked[1], "yes"], [asked[2], "yes"]];
    const after = (...rows) => {
      const register = page.withEarlierIds(read(rows), { draws: [draw], answers });
      const a = page.assess(page.compare(election, list, register), draw, new Map(answers));
      return [a.denials, a.sample.yes, register.members.filter((m) => asked.includes(m.id)).length];
    };
    assert.deepEqual(after(...lines), [1, 2, 3]);
    assert.deepEqual(after("Ann Lee,7,ann@example.org", "Bo Rey,8,bo@example.org", "Cy Fax,9,"), [1, 2, 3]);
    // A confirmation from the wrong address is void, but a denial stands.
    assert.deepEqual(after("Ann Lea,7,a@example.org", "Bo Ray,8,b@example.org", lines[2]), [1, 1, 2]);
    assert.deepEqual(after(...lines.slice(1)), [1, 2, 2]);
  },

  a_spoiled_paper_gives_no_room_for_an_online_ballot() {
    const found = differences("a@example.org", [",,a@example.org,paper"], [{}], null, 1);
    assert.deepEqual(found, ["extra!", "short"]);
  },

  a_paper_that_the_archive_never_received_is_not_harmless() {
    assert.deepEqual(differences("a@example.org", [",,a@example.org,paper"], []), ["short!"]);
  },

  // This would take hours if the time grew with the square of a line's length.
  a_long_blank_line_in_the_list_is_skipped() {
    assert.equal(listOf(" ".repeat(5_000_000), ",,a@example.org,no").length, 1);
  },
});
