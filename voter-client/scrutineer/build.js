/*
 * build.js: bundles the scrutineer's page.
 *
 *   node build.js page OUT VERIFIER.wasm LANGUAGE.po...   scrutineer.html
 *   node build.js core OUT                                the page without its screens, for tests
 */
import { readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { wordlist } from "../observer/page/wordlist.js";
import { bundle, page } from "../web/bundle.js";

const folder = dirname(fileURLToPath(import.meta.url));
const [, , what, outfile, verifier, ...catalogues] = process.argv;

/** The organiser's table of headings, as an object for src/headings.ts. */
function headings() {
  const source = readFileSync(join(folder, "../../common/table/headings.c"), "utf8");
  const lists = [...source.matchAll(/\[HEADINGS_(\w+)\] =((?:\s*"[^"]*")+),/g)];
  // The page reads "n°" as "no".
  const textOf = (literals) => literals.replace(/"\s*"|^\s*"|"$/g, "").replaceAll("°", "o");
  return JSON.stringify(Object.fromEntries(lists.map(([, name, list]) => [name, textOf(list)])));
}

const PAGE = {
  folder,
  constants: { HEADINGS: headings() },
  catalogues,
  isOffline: true,
  title: "Scrutineer's check",
  english: "This page needs JavaScript to verify the election.",
  styles: [join(folder, "../observer/site/style.css"), join(folder, "style.css")],
  binaries: { VERIFIER: verifier },
  licences: `Kalpis scrutineer's page. Apache License 2.0. It includes, under the MIT License:
noble-curves and noble-hashes, Copyright (c) 2022 Paul Miller.`,
};
const CORE = {
  format: "esm",
  define: {
    ...PAGE.constants,
    CATALOGUES: "{}",
    WORDLIST: JSON.stringify(wordlist()),
    navigator: '{"languages":[]}',
  },
};

writeFileSync(outfile, await (what === "page" ? page(PAGE) : bundle(folder, "core.ts", CORE)));
