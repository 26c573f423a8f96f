/** The entry point of the script on the public result page. */
import { falseBars } from "./bars.ts";
import { ChainView } from "./chain_view.ts";
import { embeddedArchive, fileOf } from "./embedded.ts";
import { unfoldAll, watchFolds } from "./folds.ts";
import { listVotes, showVotes } from "./meeting.ts";
import { openedView } from "./opened_view.ts";
import { learn } from "./say.ts";
import { Shown } from "./shown.ts";
import { knownOf, Lookup } from "./lookup.ts";
import { grouped, slipOf } from "./slip.ts";
import { Checker } from "./ui.ts";
import { percentDecode } from "./url.ts";

const dataOf = (id: string): string =>
  (document.getElementById(id) as HTMLTemplateElement | null)?.content.textContent.trim() ?? "";

function showChain(): ChainView | null {
  const place = document.getElementById("blocks");
  if (place === null || dataOf("listing") === "") return null;
  const view = new ChainView(place, dataOf("labels").split("\n"));
  view.load(dataOf("listing"));
  return view;
}

/** Replaces the page's command-line instructions for looking up a ballot with a form. */
function showLookup(chain: ChainView | null): void {
  const place = document.getElementById("lookup");
  const known = knownOf(document);
  const election = (document.getElementById("fingerprint")?.textContent ?? "").replace(/\s/g, "");
  if (place === null) return;
  if (known === null) {
    // The page has no ballot list, as there are too many ballots. Keep the command, and fill in the
    // ballot number from the URL fragment.
    const number = slipOf(percentDecode(location.hash))?.number;
    const word = [...place.querySelectorAll(".cmd span")].find((e) => e.textContent === "NUMBER");
    if (number !== undefined && word !== undefined) {
      word.textContent = grouped(number);
      place.scrollIntoView();
    }
    return;
  }
  const details = (number: string): HTMLElement[] => [
    ...(chain?.highlight(number) ?? []),
    ...(number === "" ? [] : openedView(dataOf("opened"), number)),
  ];
  new Lookup(place, known, election, details).show();
}

const words = document.getElementById("words") as HTMLTemplateElement | null;
learn(words?.content.textContent ?? "");
const place = document.getElementById("verify");
const foldAgain = unfoldAll(); // bars can be measured only while they are drawn
const shown = new Shown(document.documentElement, falseBars());
foldAgain();
watchFolds();
const chain = showChain();
const embedded = embeddedArchive(dataOf("embedded"));
const earlier = dataOf("earlier").split("\n").filter(Boolean).map(fileOf);
const checker = place === null ? null : new Checker(place, shown, chain, embedded, earlier);
checker?.show();
void checker?.checkUnasked();
showLookup(chain);
void listVotes().then(showVotes);
