/*
 * bundle.js: builds a self-contained page with esbuild, such as vote.html.  The same sources give
 * the same bytes.
 */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { build, transform } from "esbuild";
import { wordlist } from "../observer/page/wordlist.js";

/** The catalogue key of browserAdvice in src/browser.ts.  It is shown if the script does not run. */
const BROWSER_ADVICE =
  "This browser may be too old, or its settings may block this page. " +
  "Use Safari 16, Chrome 103, Firefox 102 or a later version, or try another device. " +
  "If that does not help, tell the organiser, because the website may be at fault.";

/** The design tokens, with which every page's style begins. */
export const TOKENS = readFileSync(
  new URL("../../common/design/tokens.css", import.meta.url),
  "utf8",
);

/** Bundles `folder`/src/`entry`. */
export async function bundle(folder, entry, options) {
  const { outputFiles } = await build({
    absWorkingDir: folder,
    entryPoints: [join("src", entry)],
    bundle: true,
    charset: "utf8",
    legalComments: "none",
    logLevel: "warning",
    target: "es2021",
    write: false,
    ...options,
  });
  return outputFiles[0].text;
}

/** A .po file without wrapped lines, in the form of Catalogue in src/words.ts. */
export function readCatalogue(path) {
  const po = readFileSync(path, "utf8").replaceAll('"\n"', "");
  const texts = {};
  for (const entry of po.split("\n\n")) {
    const strings = (key) =>
      [...entry.matchAll(new RegExp(`^${key} (".*")$`, "gm"))].map(([, s]) => JSON.parse(s));
    const [english] = strings("msgid");
    if (english) texts[english] = strings("msgstr(?:\\[\\d\\])?");
  }
  return { plurals: /X-Plural-Table: (\d+)/.exec(po)[1], texts };
}

const keySource = await bundle(dirname(fileURLToPath(import.meta.url)), "text_key.ts", {
  format: "esm",
});
const { KEY_LENGTH, textKey } = await import(
  `data:text/javascript,${encodeURIComponent(keySource)}`
);

export function keysOf(english) {
  const keys = english.map(textKey);
  if (new Set(keys).size < keys.length) throw new Error("Two texts have one key; reword one.");
  return keys;
}

/** The script that declares CATALOGUES.  It has each English text once, or with `isCompact` only
 * its key.  Compact catalogues cannot be sent to a worker. */
function declareCatalogues(translations, isCompact) {
  const english = [...new Set(translations.flatMap(([, { texts }]) => Object.keys(texts)))];
  const rows = translations.map(([tag, c]) => [tag, c.plurals, english.map((s) => c.texts[s])]);
  const unpack = (keyOf, keys, rows) =>
    Object.fromEntries(
      rows.map(([tag, plurals, forms]) => {
        const texts = Object.fromEntries(keys.map((k, i) => [k, forms[i]]).filter(([, f]) => f));
        const get = (_, text) => texts[keyOf(String(text))];
        return [tag, { plurals, texts: keyOf ? new Proxy({}, { get }) : texts }];
      }),
    );
  const [keyOf, keys] = isCompact ? [textKey, keysOf(english)] : [null, english];
  const data = JSON.stringify([keys, rows]).replaceAll("<", "\\u003c");
  const catalogues = `(${unpack})(${keyOf},...${data})`;
  return `"use strict";const KEY_LENGTH=${KEY_LENGTH},CATALOGUES=${catalogues};`;
}

/**
 * The page of `folder`/src/page.ts and worker.ts.  `binaries` maps constants of the script to files,
 * which they hold in base64.  `english` is shown, with its translations, if scripts are off.
 * `constants` maps others to JSON.  With `isOffline`, the browser lets the page make no request.
 */
export async function page(settings) {
  const { folder, title, licences, english, styles, binaries, catalogues, isCompact } = settings;
  const shipped = { format: "iife", minify: true };
  const translations = catalogues.map((path) => [basename(path, ".po"), readCatalogue(path)]);
  const define = { ...settings.constants, WORDLIST: JSON.stringify(wordlist()) };
  define.WORKER = JSON.stringify(await bundle(folder, "worker.ts", { ...shipped, define }));
  for (const [name, path] of Object.entries(binaries))
    define[name] = JSON.stringify(readFileSync(path, "base64"));
  const banner = { js: declareCatalogues(translations, isCompact) };
  const script = await bundle(folder, "page.ts", { ...shipped, define, banner });
  const css = TOKENS + styles.map((path) => readFileSync(path, "utf8")).join("");
  const style = (await transform(css, { loader: "css", minify: true })).code;
  const hash = (text) => `'sha256-${createHash("sha256").update(text).digest("base64")}'`;
  const reach = settings.isOffline ? "'none'" : "https: http:";
  // This policy also holds in a saved copy.  A gateway may send a narrower one.
  const policy =
    `default-src 'none'; script-src ${hash(script)} 'wasm-unsafe-eval'; ` +
    `style-src ${hash(style)}; worker-src blob:; connect-src ${reach}; base-uri 'none'; ` +
    "img-src data:; form-action 'none'";
  const inEveryLanguage = (source) =>
    [["en", source], ...translations.map(([l, c]) => [l, c.texts[source]?.[0]])]
      .filter(([, text]) => text)
      .map(([language, text]) => `<p lang="${language}">${text}</p>`)
      .join("");
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<meta name="robots" content="noindex">
<meta name="format-detection" content="telephone=no">
<meta http-equiv="x-dns-prefetch-control" content="off">
<title>${title}</title>
<!-- ${licences} -->
<style>${style}</style>
</head>
<body>
<noscript>${inEveryLanguage(english)}</noscript>
<script>${script}</script>
<div id="unsupported">${inEveryLanguage(BROWSER_ADVICE)}</div>
</body>
</html>
`;
}
