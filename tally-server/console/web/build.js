/*
 * build.js: bundles the console into one page.  The same sources give the same bytes.
 *
 *   node build.js OUT STYLE.css... LANGUAGE.po...
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";
import { bundle, readCatalogue } from "../../../voter-client/web/bundle.js";

const folder = dirname(fileURLToPath(import.meta.url));
const [, , outfile, ...inputs] = process.argv;
const read = (path) => readFileSync(path, "utf8");

/** The catalogues in the form of Packed in src/catalogues.ts. */
async function packCatalogues(paths) {
  const source = await bundle(folder, "text_key.ts", { format: "esm" });
  const { textKey } = await import(`data:text/javascript,${encodeURIComponent(source)}`);
  const catalogues = paths.map((path) => [basename(path, ".po"), readCatalogue(path)]);
  const english = [...new Set(catalogues.flatMap(([, c]) => Object.keys(c.texts)))];
  const keys = english.map(textKey);
  if (new Set(keys).size < keys.length) throw new Error("Two texts have one key; reword one.");
  const languages = catalogues.map(([tag, { plurals, texts }]) => [
    tag,
    plurals,
    english.map((text) => texts[text]?.join("\t") ?? "").join("\n"),
  ]);
  return { keys: keys.join(" "), languages };
}

/** The voting page's colours apply everywhere, and its other rules inside the preview. */
async function styleSheet(paths) {
  const voting = read(join(folder, "../../../voter-client/web/style.css"));
  const [colours, rules] = [voting.indexOf("\n* {"), voting.indexOf("/* --- text --- */")];
  const nested = voting.slice(rules).replace(/^@keyframes.*$/gm, "");
  const css = `${voting.slice(0, colours)}${paths.map(read).join("")}.phone {${nested}}`;
  return (await transform(css, { loader: "css", minify: true, target: "safari16" })).code;
}

/** Lets esbuild drop the verifier's modules that the voting page imports and the preview lacks. */
const withoutVerifier = {
  name: "without-verifier",
  setup: (build) =>
    build.onResolve({ filter: /^verifier\// }, ({ path }) => ({
      path: resolve(folder, "../../../voter-client/observer/page/src", basename(path)),
      sideEffects: false,
    })),
};

const withEnding = (ending) => inputs.filter((path) => path.endsWith(ending));
const packed = await packCatalogues(withEnding(".po"));
const script = await bundle(folder, "page.tsx", {
  format: "iife",
  minify: true,
  define: { PACKED: JSON.stringify(JSON.stringify(packed)) },
  inject: ["src/catalogues.ts"],
  plugins: [withoutVerifier],
});
const style = await styleSheet(withEnding(".css"));
const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const policy =
  `default-src 'none'; script-src ${hash(script)}; style-src ${hash(style)}; ` +
  "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; " +
  "require-trusted-types-for 'script'";
const NO_SCRIPT = "The console needs JavaScript.";
const noScript = withEnding(".po")
  .map((path) => [basename(path, ".po"), readCatalogue(path).texts[NO_SCRIPT]?.[0]])
  .filter(([, text]) => text)
  .map(([tag, text]) => `<p lang="${tag}">${text}</p>`);

writeFileSync(
  outfile,
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="robots" content="noindex">
<link rel="icon" href="data:,">
<title>Kalpis</title>
<!-- Kalpis console. Apache License 2.0. It includes, under the MIT License:
Preact, Copyright (c) 2015-present Jason Miller. -->
<style>${style}</style>
</head>
<body>
<noscript><p>${NO_SCRIPT}</p>${noScript.join("")}</noscript>
<div id="console"></div>
<script>${script}</script>
</body>
</html>
`,
);
