/**
 * contest.mjs: prints whether the result page accepts each contest on standard input. Each line is
 * [FORMAT, CONTEST], for a weighted election in English.
 *
 *   node contest.mjs CORE <CONTESTS
 */
import "../e2e/browser.mjs";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const { Fields, parse, readContest } = await import(resolve(process.argv[2]));

for (const line of readFileSync(0, "utf8").trim().split("\n")) {
  const [format, contest] = JSON.parse(line);
  try {
    const value = parse(new TextEncoder().encode(JSON.stringify(contest)));
    readContest(Fields.of(value, "contest"), format, true, ["en"]);
    console.log("true");
  } catch (e) {
    if (e.constructor.name !== "Refused") throw e;
    console.log("false");
  }
}
