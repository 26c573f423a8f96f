/*
 * build.js: bundles the console into console.html. What it loads on demand goes into
 * catalogues.txt: its translations, and the screens in PARTS. The same sources
 * give the same bytes.
 *
 *   node build.js FOLDER STYLE.css... LANGUAGE.po...
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { transform } from "esbuild";
import { bundle, keysOf, readCatalogue, TOKENS } from "../../../../voter-client/web/bundle.js";

const folder = dirname(fileURLToPath(import.meta.url));
const [, , out, ...inputs] = process.argv;
const read = (path) => readFileSync(path, "utf8");

/**
 * Two lines for a language: the page's texts, and those of the screens that load on demand. A line
 * has a name, a space, and JSON of the type Packed in src/catalogues.ts.
 */
function pack([tag, { plurals, texts }]) {
  const english = Object.keys(texts);
  const isOnDemand = english.map(
    (text) => !script.includes(text) && parts.some(([, code]) => code.includes(text)),
  );
  const lineOf = (name, wanted) => {
    const isWanted = (_, i) => isOnDemand[i] === wanted;
    const keys = keysOf(english).filter(isWanted).join("");
    const lines = english.filter(isWanted).map((text) => texts[text].join("\t"));
    return `${name} ${JSON.stringify({ plurals, keys, texts: lines.join("\n") })}\n`;
  };
  return lineOf(tag, false) + lineOf(`${tag}-on-demand`, true);
}

/** The voting page's rules apply only inside the preview. */
async function styleSheet(paths) {
  const voting = read(join(folder, "../../../../voter-client/web/style.css"));
  const rules = voting.indexOf("/* --- text --- */");
  const nested = voting.slice(rules).replace(/^@keyframes.*$/gm, "");
  const css = `${TOKENS}${paths.map(read).join("")}.phone {${nested}}`;
  return (await transform(css, { loader: "css", minify: true, target: "safari16" })).code;
}

/** Lets esbuild drop the verifier's modules that the voting page imports and the preview lacks. */
const withoutVerifier = {
  name: "without-verifier",
  setup: (build) =>
    build.onResolve({ filter: /^verifier\// }, ({ path }) => ({
      path: resolve(folder, "../../../../voter-client/observer/page/src", basename(path)),
      sideEffects: false,
    })),
};

/** The modules that downloaded screens take from the page, so that all share their state. */
const shared = new Set();
const leaveOutShared = {
  name: "leave-out-shared",
  setup: (build) =>
    build.onResolve({ filter: /.*/ }, ({ path, kind }) => {
      if (kind === "entry-point" || path.startsWith("./")) return null;
      shared.add(path);
      return { path, external: true };
    }),
};
const provideShared = {
  name: "provide-shared",
  setup: (build) =>
    build.onLoad({ filter: /meeting.shared\.ts$/ }, () => {
      const paths = [...shared].sort();
      const imports = paths.map((path, i) => `import * as m${i} from "${path}";`).join("");
      const entries = paths.map((path, i) => `"${path}": m${i}`);
      return { contents: `${imports} export const SHARED = {${entries}};` };
    }),
};

const withEnding = (ending) => inputs.filter((path) => path.endsWith(ending));
const catalogues = withEnding(".po").map((path) => [basename(path, ".po"), readCatalogue(path)]);
const onDemand = {
  format: "cjs",
  minify: true,
  banner: { js: "document.currentScript.start = (require, module) => {" },
  footer: { js: "};" },
  plugins: [leaveOutShared],
};
const PARTS = [
  "check_in/check_in.tsx",
  "meeting/meeting.tsx",
  "nominations/nominations.ts",
  "result/result.tsx",
  "slate/rules.tsx",
];
const parts = [];
for (const entry of PARTS) parts.push([dirname(entry), await bundle(folder, entry, onDemand)]);
const script = await bundle(folder, "page.tsx", {
  format: "iife",
  minify: true,
  define: { TRANSLATED: JSON.stringify(catalogues.map(([tag]) => tag).join(" ")) },
  inject: ["src/catalogues.ts"],
  plugins: [withoutVerifier, provideShared],
});
const style = await styleSheet(withEnding(".css"));
const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
const policy =
  "default-src 'none'; " +
  `script-src ${hash(script)} ${parts.map(([, code]) => hash(code)).join(" ")}; ` +
  `style-src ${hash(style)}; ` +
  "connect-src 'self'; img-src data:; base-uri 'none'; form-action 'none'; " +
  "require-trusted-types-for 'script'";
const NO_SCRIPT = "The console needs JavaScript.";
const noScript = catalogues
  .map(([tag, { texts }]) => [tag, texts[NO_SCRIPT]?.[0]])
  .filter(([, text]) => text)
  .map(([tag, text]) => `<p lang="${tag}">${text}</p>`);

writeFileSync(
  join(out, "catalogues.txt"),
  catalogues.map(pack).join("") +
    parts.map(([name, code]) => `${name} ${JSON.stringify(code)}\n`).join(""),
);
writeFileSync(
  join(out, "console.html"),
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
