/**
 * forgeries.mjs: changes a parsed result page in one place at a time, and asks the page's check.
 *
 * What to change is found in the text that people see, and never from the markup that the check
 * relies on.
 */
import { Element, textNode } from "./html.mjs";

const escaped = (text) => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");
const hasClass = (e, name) => (e.getAttribute("class") ?? "").split(" ").includes(name);
const spliced = (text, at, len, other) => text.slice(0, at) + other + text.slice(at + len);

/** A change is [kind, text node, its new text]. */
function* figureChanges(nodes, below) {
  for (const [node] of nodes)
    for (const { 0: digits, index } of node.data.matchAll(/\d+/g)) {
      const at = index + below(digits.length);
      yield ["figure", node, spliced(node.data, at, 1, (Number(node.data[at]) + 1 + below(9)) % 10)];
    }
}

function* nameChanges(nodes, names, below) {
  const pattern = new RegExp(`(?<!\\p{L})(${names.map(escaped).join("|")})(?!\\p{L})`, "gu");
  for (const [node] of nodes)
    for (const { 0: name, index } of node.data.matchAll(pattern)) {
      const others = [...names.filter((n) => n !== name), "Mallory"];
      yield ["name", node, spliced(node.data, index, name.length, others[below(others.length)])];
    }
}

/** Another outcome in each headline, each label removed, and a label for every row. */
function* winnerChanges(nodes, report) {
  for (const [node, above] of nodes) {
    const parent = above.at(-1);
    const contest = /^h-c(\d+)$/.exec(parent.getAttribute("id") ?? "")?.[1];
    const isRow = parent.nodeName === "th" && above.at(-2).nodeName === "tr" &&
      above.at(-3).nodeName === "tbody" && hasClass(above.at(-4), "bars");
    if (contest !== undefined)
      for (const name of report.results[contest].options)
        for (const text of [`${name} is elected`, "Carried", "Nobody is elected"])
          if (text !== node.data) yield ["winner", node, text];
    if (hasClass(parent, "status")) yield ["winner", node, ""];
    if (isRow && node === parent.childNodes[0]) yield ["winner", node, `${node.data} elected`];
  }
}

function namesOf({ title, day, results }) {
  const all = [
    ...[title, day.officer, day.registrar, ...day.trustees.map((t) => t.name)],
    ...results.flatMap((r) => [r.title, ...r.options, ...r.groups.flatMap((g) => g.units)]),
    ...results.flatMap((r) => [...(r.rules?.listNames ?? []), ...(r.rules?.categoryNames ?? [])]),
  ];
  // These are also ordinary words of the page.
  const words = /^(Yes|No|For|Ja|Nein|Sí|Oui|Non|Officer|Registrar|Plan)$/i;
  return [...new Set(all)].filter((n) => !words.test(n)).sort((a, b) => b.length - a.length);
}

/** Whether doubtful members could have changed an outcome. The page checks these word for word. */
const isVerdict = (e) => ["effect", "removed-effect"].includes(e.getAttribute("data-fact"));

/** Puts other words between all words of the explanations. */
function isRewordingAccepted(nodes, check) {
  const places = ["sure", "trust", "slip"];
  const prose = nodes.filter(([, above]) =>
    above.at(-1).nodeName !== "b" &&
    !above.some(isVerdict) &&
    above.some((e) =>
      hasClass(e, "rule") || hasClass(e, "remarks") || places.includes(e.getAttribute("id"))),
  );
  const before = prose.map(([node]) => node.data);
  for (const [node] of prose) node.data = node.data.replace(/(?<= )\p{Ll}{2,}(?=[ .])/gu, "lorem");
  const changed = prose.filter(([node], i) => node.data !== before[i]).length;
  const { page, unconfirmed } = check();
  prose.forEach(([node], i) => (node.data = before[i]));
  return changed > 0 && page === "agrees" && unconfirmed.length === 0;
}

/** A paragraph that the forger adds must not stay on a page that is confirmed. */
function isAdditionNoticed(root, text, check) {
  const paragraph = new Element("p");
  const { childNodes } = root.find("results");
  paragraph.childNodes.push(textNode(text));
  childNodes.unshift(paragraph);
  const { unconfirmed } = check();
  childNodes.shift();
  return unconfirmed.some((passage) => passage.text === text);
}

/** most: how many changes of each kind are tried. */
export function tryForgeries(root, report, check, most, seed) {
  let state = seed;
  const below = (n) => (state = (state * 48271) % 2147483647) % n; // the MINSTD generator
  const nodes = [...root.walk()].filter(([node]) => node.nodeType === 3);
  const names = namesOf(report);
  // The day of the election depends on the publisher's time zone, so it may be one off.
  const undated = nodes.filter(([, above]) => above.at(-2)?.nodeName !== "h1" ||
    above.at(-1).nodeName !== "small");
  const [tried, accepted] = [{}, []];
  for (const [...all] of [figureChanges(undated, below), nameChanges(nodes, names, below),
    winnerChanges(nodes, report)])
    for (let i = 0; i < most && all.length > 0; i++) {
      const [[kind, node, text]] = all.splice(below(all.length), 1);
      const before = node.data;
      node.data = text;
      tried[kind] = (tried[kind] ?? 0) + 1;
      if (check().page === "agrees") accepted.push([before, text]);
      node.data = before;
    }
  const candidate = report.results[0].options.find((name) => names.includes(name));
  const additions = ["Won by 7", ...(candidate === undefined ? [] : [`${candidate} has won`])];
  accepted.push(...additions.filter((text) => !isAdditionNoticed(root, text, check)));
  return { tried, accepted, isRewordingAccepted: isRewordingAccepted(nodes, check) };
}
