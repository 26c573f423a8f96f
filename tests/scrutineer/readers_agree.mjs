/* readers_agree.mjs: compares the two readers of member lists. See test_readers_agree. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { BUILD, below, run } from "../web/cases.mjs";

const page = await import(resolve(BUILD, "scrutineer/core.mjs"));
const wordsOf = (text) => text.normalize("NFC").toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
/** The order of a name's parts does not matter, as in the page's comparison. */
const keyOf = ({ name, number, address }) =>
  [wordsOf(name).sort().join(" "), wordsOf(number).join(" "), address.toLowerCase()].join("|");

function organisersReader(files) {
  const program = resolve(BUILD, "tests/scrutineer/organisers_reader");
  const output = execFileSync(program, files, { encoding: "utf8", maxBuffer: 1 << 28 });
  const personOf = ([name, number, address, how]) => ({ name, number, address, is_sure: how === "sure" });
  return [...output.matchAll(/((?:[^\n]*\t\w+\n)*)(end|refused)\n/g)].map(([, lines, end]) =>
    end === "end" ? lines.split("\n").slice(0, -1).map((line) => personOf(line.split("\t"))) : null,
  );
}

/** Every line that the page takes for a person, including those that may repeat an earlier one. */
function scrutineersReader(file) {
  const { members, doubles } = page.readRegister(page.decode(readFileSync(file)));
  return [...members, ...doubles.filter(({ isOne }) => isOne).map(({ second }) => second)];
}

/** The page must find every voter, and nobody else except rows that the organiser is asked about. */
function differences(theirs, file) {
  const ours = scrutineersReader(file).map(keyOf);
  const take = (isSame) => {
    const at = ours.findIndex(isSame);
    return at >= 0 && ours.splice(at, 1).length > 0;
  };
  const lacking = theirs.filter((p) => p.is_sure && !take((key) => key === keyOf(p)));
  // The organiser may still correct a cell of such a row.
  for (const parts of theirs.filter((p) => !p.is_sure).map((p) => keyOf(p).split("|")))
    take((key) => key.split("|").some((part, i) => part !== "" && part === parts[i]));
  return [
    ...lacking.map((p) => `only the organiser: ${keyOf(p)}`),
    ...ours.map((key) => `only the page: ${key}`),
  ];
}

function compareFiles(files) {
  const tally = { agree: 0, differ: 0, refused: 0 };
  for (const [i, theirs] of organisersReader(files).entries()) {
    let found;
    try {
      found = theirs && differences(theirs, files[i]);
    } catch (error) {
      found = [`the page refuses: ${error.message}`];
    }
    tally[!found ? "refused" : found.length > 0 ? "differ" : "agree"]++;
    if (!found) console.log(`${files[i]}: the organiser's reader refuses it, or asks for a column`);
    else if (found.length > 0) console.log(`${files[i]}: ${found.slice(0, 4).join("; ")}`);
  }
  console.log(tally);
  process.exit(Number(tally.differ > 0));
}

if (process.argv.length > 2) compareFiles(process.argv.slice(2));

/** Both readers must find exactly the `people` of each [text, people]. */
function expectPeople(lists) {
  const folder = mkdtempSync(join(tmpdir(), "readers-"));
  const files = lists.map((_, i) => join(folder, `${i}.csv`));
  try {
    for (const [i, [text]] of lists.entries()) writeFileSync(files[i], text);
    for (const [i, theirs] of organisersReader(files).entries()) {
      const [text, people] = lists[i];
      const expected = people.map(keyOf).sort();
      assert.deepEqual(theirs?.map(keyOf).sort(), expected, `the organiser's reader, in\n${text}`);
      assert.deepEqual(scrutineersReader(files[i]).map(keyOf).sort(), expected, `the page, in\n${text}`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const PEOPLE = ["Ada Ash", "Ben Birch", "Chloé Cedar", "Dan Dale", "Eva Elm", "Finn Fern"].map(
  (name, i) => ({ name, number: `${701 + i}`, address: `member${i}@example.org` }),
);
const pick = (items) => items[below(items.length)];
const shuffled = (items) =>
  items.map((item) => [below(1000), item]).sort(([a], [b]) => a - b).map(([, item]) => item);
const [given, family] = [0, 1].map((part) => (p) => p.name.split(" ")[part]);

const NAME_COLUMNS = [
  [["Name", (p) => p.name]],
  [["[Name]", (p) => p.name]],
  [["Member", (p) => p.name]],
  [["First", given], ["Last", family]],
  [["Vorname", given], ["Name", family]],
  [["Prénom adhérent", given], ["Nom adhérent", family], ["Nom payeur", () => "Payeur"]],
  [["Voornaam", given], ["Achternaam", family]],
  [["Full name", (p) => p.name], ["Given name", given], ["Surname", family]],
  [["Name", (p) => p.name], ["Last", (_, i) => `2026-0${i + 1}-01`]],
];
const NUMBER_HEADINGS = ["Mbr #", "[Id]", "(No.)", "Mitglied (Nr.)", "N° adhérent", "Lidnummer"];
const EMAIL_HEADINGS = ["E-mail", "[Email]", "Courriel", "Correo electrónico", "Work email"];
const OTHER_COLUMNS = [
  ["Phone number", (_, i) => `555 010${i}`],
  ["Login ID", (p) => family(p).toLowerCase()],
  ["Emergency contact email", (_, i) => `kin${i}@example.net`],
  ["City", () => "Wend"],
];

function drawnList() {
  const columns = shuffled([
    ...pick(NAME_COLUMNS),
    [pick(NUMBER_HEADINGS), (p) => p.number],
    [pick(EMAIL_HEADINGS), (p) => p.address],
    ...OTHER_COLUMNS.filter(() => below(2)),
  ]);
  const people = PEOPLE.map((p, i) => (i === 3 && below(2) ? { ...p, address: "" } : p));
  const rows = [
    ...pick([[], [["Wend Valley Society"], []]]),
    columns.map(([heading]) => heading),
    ...people.map((p, i) => columns.map(([, cell]) => cell(p, i))),
    ...pick([[], [["# as of 4 January"]]]),
  ];
  const separator = pick([",", ";", "\t", "|"]);
  return [rows.map((row) => row.join(separator)).join(pick(["\n", "\r\n"])), people];
}

await run({
  both_find_the_people_of_drawn_tables() {
    expectPeople(Array.from({ length: 300 }, drawnList));
  },

  both_find_the_people_of_lists_that_are_no_tables() {
    const people = PEOPLE.map((p) => ({ ...p, number: "" }));
    const lists = [
      [(p) => `${p.name} <${p.address}>`, "; "],
      [(p) => `${family(p)}, ${given(p)} <${p.address}>`, "; "],
      [(p) => `* ${p.name} <${p.address}>`, "\n"],
      [(p) => `${p.address} ${p.name}`, "\n"],
      [(p) => `- name: ${p.name}\n  email: ${p.address}`, "\n"],
    ];
    expectPeople(lists.map(([entry, gap]) => [people.map(entry).join(gap), people]));
  },

  a_name_or_remark_that_could_be_a_heading_loses_nobody() {
    const named = (names) => names.map((name) => ({ name, number: "", address: "" }));
    const lists = ["Last", "First", "St", "First Voter"].flatMap((word) =>
      [0, 2].map((at) => ["Ash", "Birch", "Cedar"].toSpliced(at, 0, word)),
    );
    const four = named(["Ada Ash", "Ben Birch", "Cy Last", "Dan Dale"]);
    expectPeople([
      ...lists.map((names) => [names.join("\n"), named(names)]),
      ["Ada,Ash\nBen,Birch\nCy,Last\nDan,Dale\n", four],
      ["Ada,Ash\nCy,Id\nBen,Birch\n", named(["Ada Ash", "Cy Id", "Ben Birch"])],
      ["Cy,Last\nAda,Ash\nBen,Birch\nDan,Dale\n", four],
      ["Name,Role,Paid\nAda Ash,,\nBen Birch,Chair,yes\nCy Last,Member,(no)\nDan Dale,,\n", four],
      ["First,Last\nAda,Ash\nBen,Birch\nCy,Last\nDan,Dale\n", four],
      ["Our club\nFirst,Last\nAda,Ash\nBen,Birch\nCy,Last\nDan,Dale\n", four],
      ["```txt\nAda Ash, Ben Birch\nCy Last, Dan Dale\n```\n", four],
      ["[Name],[Paid],Boat\nAda Ash,,\nBen Birch,,\nCy Last,,\nDan Dale,,\n", four],
      ["[Name]\nAda Ash\nBen Birch\nCy Last\nDan Dale\n", four],
    ]);
  },

  names_in_lines_are_all_found_if_the_last_line_is_shorter() {
    const people = PEOPLE.slice(1).map(({ name }) => ({ name, number: "", address: "" }));
    const [a, b, c, d, e] = people.map(({ name }) => name);
    expectPeople([[`${a}, ${b}\n${c}, ${d}\n${e}\n`, people]]);
  },
});
