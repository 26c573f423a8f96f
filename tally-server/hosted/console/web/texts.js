/*
 * texts.js: lists the texts in calls of say and count as a gettext template.  It fails if such a
 * text is not a literal, because it could never be translated.
 *
 *   node texts.js OUT SOURCE...
 */
import { readFileSync, writeFileSync } from "node:fs";
import ts from "typescript";

const [, , outfile, ...sources] = process.argv;
const TEXT_ARGUMENTS = { say: 1, count: 2 };
const entries = new Map();

function literal(node, path) {
  if (ts.isStringLiteralLike(node)) return node.text;
  if (ts.isBinaryExpression(node)) return literal(node.left, path) + literal(node.right, path);
  throw new Error(`${path}: ${node.getText()} cannot be translated, because it is not a literal`);
}

function visit(node, path) {
  const name = ts.isCallExpression(node) ? node.expression.getText() : "";
  if (Object.hasOwn(TEXT_ARGUMENTS, name)) {
    const [one, many] = node.arguments.slice(0, TEXT_ARGUMENTS[name]).map((a) => literal(a, path));
    const paths = entries.get(one)?.paths ?? new Set();
    entries.set(one, { many, paths: paths.add(path) });
  }
  ts.forEachChild(node, (child) => visit(child, path));
}

for (const path of sources)
  visit(ts.createSourceFile(path, readFileSync(path, "utf8"), ts.ScriptTarget.Latest, true), path);

const blocks = [...entries].map(([one, { many, paths }]) => {
  const rest = many ? `msgid_plural ${JSON.stringify(many)}\nmsgstr[0] ""\nmsgstr[1]` : "msgstr";
  return `#: ${[...paths].join(" ")}\nmsgid ${JSON.stringify(one)}\n${rest} ""\n`;
});
const header = 'msgid ""\nmsgstr "Content-Type: text/plain; charset=UTF-8\\n"\n';
writeFileSync(outfile, [header, ...blocks].join("\n"));
