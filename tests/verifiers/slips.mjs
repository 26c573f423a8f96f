/**
 * slips.mjs: looks up the QR codes of printed slips as the result page does, and prints each
 * verdict.
 *
 *   node slips.mjs CORE PAGE <TEXTS    PAGE: index.html; TEXTS: one QR code's text per line
 */
import "../e2e/browser.mjs";
import { readFileSync } from "node:fs";
import { resolve } from "node:path";

const [, , core, file] = process.argv;
const { ballotsOf, fateOf, isSigned, Kiosks, slipOf } = await import(resolve(core));
const page = readFileSync(file, "utf8");
const template = (id) => page.match(new RegExp(`<template id="${id}">([^<]*)</template>`))[1];
const election = page.match(/id="fingerprint"[^>]*>([0-9a-f ]+)</)[1].replace(/ /g, "");
const ballots = ballotsOf(template("slips"));
const kiosks = new Kiosks(template("kiosks"), isSigned);

for (const text of readFileSync(0, "utf8").trim().split("\n")) {
  const { title, lines } = await fateOf(slipOf(text), ballots, election, kiosks);
  console.log([title, ...lines].join(" "));
}
