/*
 * build.js: puts the page's modules into one file, by esbuild.
 *
 *   node build.js core OUT            the verifier, as a module for Node.js
 *   node build.js worker OUT GZ GZ    what checks archives, beside the page, with its WebAssembly
 *   node build.js page OUT GZ         the script of the public page, with that worker in it
 *   node build.js words OUT           what these scripts say, as C: for the catalogues
 *
 * The same source gives the same bytes.
 */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";

const here = dirname(fileURLToPath(import.meta.url));
const [, , what, outfile, ...modules] = process.argv;

/** The text of one string literal, or of several that are joined by +. */
const joined = (literals) =>
  [...literals.matchAll(/"(?:[^"\\]|\\.)*"/g)].map(([s]) => JSON.parse(s)).join("");

/** Every text that src/ gives to say(), and every reason for which something is refused: words that
 * begin small, as the last that is given to a function.  Once, in the order of its files. */
function texts() {
  const found = new Set();
  const call = /\b(?:say|wording)\(\s*((?:"(?:[^"\\]|\\.)*"[\s+]*)+)/g;
  const reason = /[(,?:]\s*"([a-z][^"\\]* [^"\\]*)",?\s*\)/g;
  for (const file of readdirSync(join(here, "src")).sort()) {
    const source = readFileSync(join(here, "src", file), "utf8");
    for (const [, literals] of source.matchAll(call)) found.add(joined(literals));
    for (const [, text] of source.matchAll(reason)) found.add(text);
  }
  return [...found];
}

/** What counted() has: a text for one, and a text for several. */
function pairs() {
  const found = new Map();
  const call = /\bcounted\(\s*((?:"(?:[^"\\]|\\.)*"[\s+]*)+),\s*((?:"(?:[^"\\]|\\.)*"[\s+]*)+)/g;
  for (const file of readdirSync(join(here, "src")).sort()) {
    for (const [, one, many] of readFileSync(join(here, "src", file), "utf8").matchAll(call))
      found.set(joined(one), joined(many));
  }
  return [...found];
}

/** The words of posters, as the programs have them. */
function wordlist() {
  const source = readFileSync(join(here, "../../../common/text/wordlist_english.c"), "utf8");
  return [...source.matchAll(/"([a-z]+)"/g)].map(([, word]) => word).join(" ");
}

/** A text as C has it, in lines that are short enough. */
const literal = (text) =>
  (text.match(/.{1,76}(?: |$)/gu) ?? []).map((line) => JSON.stringify(line)).join("\n\t      ");

const words = () => `/*
 * said.c: what the script of the page says, for the catalogues.  \`make page\` writes this file, from
 * the texts in voter-client/observer/page/src.
 */
#include "voter-client/observer/site/site.h"

/* NOLINTBEGIN(bugprone-suspicious-missing-comma): a long text has several lines */
const char *const site_said[] = {
${texts()
  .map((text) => `\tWORDS(${literal(text)}),\n`)
  .join("")}\tNULL
};

/* xgettext knows a text with a plural by this name. */
#define words_count(tag, one, many) { one, many }

const char *const site_counted[][2] = {
${pairs()
  .map(([one, many]) => `\twords_count(0,\n\t      ${literal(one)},\n\t      ${literal(many)}),\n`)
  .join("")}\t{ NULL, NULL }
};
/* NOLINTEND(bugprone-suspicious-missing-comma) */
`;

/** In base64, files that were packed by gzip. */
const packed = () => JSON.stringify(modules.map((file) => readFileSync(file).toString("base64")));

async function bundle() {
  const isShipped = what !== "core";
  await build({
    absWorkingDir: here,
    entryPoints: [join("src", `${what}.ts`)],
    outfile: resolve(outfile),
    bundle: true,
    charset: "utf8",
    define: {
      WORDLIST: JSON.stringify(wordlist()),
      ...(isShipped ? { PACKED: packed() } : {}),
    },
    format: isShipped ? "iife" : "esm",
    legalComments: "inline",
    logLevel: "warning",
    minify: isShipped,
    target: "es2022",
  });
}

if (what === "words") writeFileSync(outfile, words());
else await bundle();
