/** The voting page's entry point: connects the page's logic (class Tab) to the browser's DOM. */
import "./simulation.ts";
import { hex } from "verifier/bytes.ts";
import { keep, recall } from "./card_store.ts";
import { CHECK } from "./check_site.ts";
import { el, named, quoted } from "./dom.ts";
import { ignoreDoubleTaps } from "./double_tap.ts";
import { languageMenu } from "./language_menu.ts";
import { SHARED, TELLERS } from "./link.ts";
import { afterPictures } from "./picture_loader.ts";
import { logo, showsName } from "./pictures.ts";
import { MINUTE_MS } from "./polls.ts";
import type { Polls } from "./polls.ts";
import type { Screen } from "./screen.ts";
import { Tab } from "./tab.ts";
import { viewOf } from "./view.ts";
import { ofCheckSite } from "./view_check_site.ts";
import { cardName, meetingNotice, ofMeeting } from "./view_meeting.ts";
import { ofTellers } from "./view_tellers.ts";
import { language, say, textOf, timeOf } from "./words.ts";
import { startWorker } from "./worker_client.ts";

const WARNING_MS = 5 * MINUTE_MS;
/** Screens that ignore taps when they have just appeared, since their buttons cast or finish. */
const TAP_GUARDED = ["review", "voted", "earlier", "waiting", "compare", "spoil", "erase"];
const FILLING: readonly Screen["name"][] = ["question", "review"]; // filling in the ballot
const UNSAFE_TO_LEAVE: readonly Screen["name"][] = [...FILLING, "sending", "unconfirmed"];

const header = el("header");
const warning = el("p", { id: "closing", role: "alert" });
const announcer = el("p", { class: "unseen", role: "status" });
const main = el("main");
const tab: Tab = new Tab({
  fetch: (url, init) => fetch(url, init),
  now: () => Date.now(),
  sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  startProver: startWorker,
  show: afterPictures<Screen>(
    show,
    () => (tab.meeting === null ? tab.session?.polls : null),
    ["ready", "question"],
    { name: "loading" },
  ),
  showNotice,
  keep,
  recall,
});
let screen: Screen = { name: "loading" };
let shownAt = 0;
/** Marks the history entries of the ballot that is being filled in. */
let ballotId = 0;

const hasBallot = (): boolean => screen.name === "ready" || FILLING.includes(screen.name);

/** A history entry. It never holds a choice. */
type Entry = { readonly ballotId: number; readonly screen: Screen } | null;

/** Gives each question and the review an entry, so that the browser's Back stays in the ballot. */
function addToHistory(): void {
  const entry: Entry = { ballotId, screen };
  if (FILLING.includes(screen.name) && JSON.stringify(entry) !== JSON.stringify(history.state))
    history.pushState(entry, "");
}

function followHistory(entry: Entry): void {
  if (hasBallot()) tab.session?.go(entry?.ballotId === ballotId ? entry.screen : { name: "ready" });
}

function steps(): HTMLElement[] {
  if (!FILLING.includes(screen.name)) return [];
  const last = tab.session?.voter?.questions.length ?? 0;
  const at = screen.name === "question" ? screen.index : last;
  const bars = Array.from({ length: last + 1 }, (_, i) => el("i", i <= at ? { class: "on" } : {}));
  return [el("div", { class: "steps", "aria-hidden": "true" }, ...bars)];
}

/** Shows whose card this ballot is for. */
function whoseTurn(): HTMLElement[] {
  const turn = tab.session?.turn ?? null;
  const owner = tab.meeting?.owners.get(tab.meeting.codes[turn?.card ?? 0] ?? "") ?? "";
  if (turn === null || (turn.cards === 1 && owner === "")) return [];
  return [el("p", { id: "turn", role: "status" }, cardName(turn.card, turn.cards, owner))];
}

/** The election, while a ballot is being filled in near or after its close. */
function closingPolls(): Polls | null {
  const polls = tab.session?.polls ?? null;
  return polls !== null && hasBallot() && polls.msLeft <= WARNING_MS ? polls : null;
}

function closingNotice(): string {
  const polls = closingPolls();
  if (polls === null) return "";
  if (polls.hasFinished) return say("Voting has closed");
  return polls.isFinishing
    ? say("You have until %s to finish. Cast your vote now.", timeOf(polls.finishes * MINUTE_MS))
    : say("Voting closes at %s. Cast your vote now.", timeOf(polls.closes * MINUTE_MS));
}

/** Voting may have been extended since the page last asked. */
const refreshClosing = (): void => void closingPolls()?.status().then(showNotice);

const idleNotice = (): string | null =>
  tab.station?.clearsSoon === true && FILLING.includes(screen.name)
    ? say("Are you still there? Touch the screen, or your choices will be deleted.")
    : null;

function showNotice(): void {
  const text = (tab.meeting && meetingNotice(tab.meeting)) ?? idleNotice() ?? closingNotice();
  if (warning.textContent !== text) warning.textContent = text;
  const [latest] = tab.meeting?.results ?? [];
  const result = latest === undefined ? "" : `${latest.question} ${latest.outcome}`;
  if (announcer.textContent !== result) announcer.textContent = result;
}

const typedField = (): HTMLInputElement | null => main.querySelector("#typed");

function draw(keepsTyped: boolean): void {
  const { session, meeting, tellers } = tab;
  const m = (session ?? tellers)?.polls?.m;
  const typed = keepsTyped ? (typedField()?.value ?? "") : "";
  // Between the rounds of a meeting, earlier titles keep their language.
  language.ballot = m?.languages ?? (meeting === null ? [] : language.ballot);
  document.documentElement.lang = language.page;
  const occasion = meeting === null ? say("Online voting") : say("Voting at the meeting");
  document.title = m === undefined ? occasion : textOf(m.title);
  const hasOwnTitle = m === undefined || screen.name === "welcome" || screen.name === "ready";
  const organisation = m?.claims.organisation ? quoted(m.claims.organisation) : occasion;
  const title = hasOwnTitle ? organisation : named(m.title);
  const menu = languageMenu(() => draw(true));
  const isInLogo = hasOwnTitle && m?.logo && showsName(hex(m.logo));
  const name = el("p", {}, isInLogo ? el("span", { class: "unseen" }, title) : title);
  header.replaceChildren(
    el("div", { class: "top" }, logo(m), name, menu),
    ...steps(),
    ...whoseTurn(),
    warning,
  );
  const paste = (text: string): void => tab.paste(text);
  const usual = () => viewOf(session, screen, paste);
  const { body, foot = [] } =
    (meeting && ofMeeting(meeting, screen)) ??
    (tellers && ofTellers(tellers, screen)) ??
    (tab.checks === null ? usual() : ofCheckSite(session, screen, paste, usual));
  main.dataset["screen"] = screen.name;
  main.replaceChildren(
    el("div", { class: "body" }, ...body),
    el("div", { class: "foot" }, ...foot),
  );
  const input = typedField();
  if (input !== null) input.value = typed;
  showNotice();
}

function show(next: Screen): void {
  const keepsTyped = next.name === screen.name;
  // Start leads straight to the first question, and Back from there to the start screen.
  const begins = next.name === "ready" && !hasBallot();
  if (!hasBallot()) ballotId = Math.random();
  screen = begins ? { name: "question", index: 0, isFromReview: false } : next;
  addToHistory();
  draw(keepsTyped);
  shownAt = performance.now();
  scrollTo(0, 0);
  main.querySelector<HTMLElement>("[aria-invalid=true], [data-focus]")?.focus();
  if (!main.contains(document.activeElement)) main.querySelector("h1")?.focus();
}

/** Starts afresh from the URL's fragment, and removes the voting code from the address bar. */
function restart(): void {
  const fragment = location.hash.slice(1);
  if (fragment !== SHARED && !fragment.startsWith(TELLERS) && !fragment.startsWith(CHECK))
    history.replaceState(null, "", location.href.replace(/#.*/s, ""));
  if (top !== self) show({ name: "framed" });
  else tab.open(location.protocol.startsWith("http") ? location.origin : null, fragment);
}

// A copy from the browser's "Save page" may contain the screen that was shown at the time.
for (const old of document.querySelectorAll("header, main, .unseen")) old.remove();
document.body.prepend(header, main, announcer);
addEventListener("hashchange", restart);
history.scrollRestoration = "manual";
addEventListener("popstate", ({ state }) => followHistory(state as Entry));
let canResume = false;
addEventListener("pagehide", () => {
  canResume = (tab.meeting ?? tab.tellers ?? tab.station) !== null;
  tab.leave();
});
addEventListener("pageshow", ({ persisted }) => {
  if (persisted && canResume) restart();
});
for (const input of ["pointerdown", "keydown", "input", "wheel"])
  addEventListener(input, () => tab.touch(), { capture: true, passive: true });
addEventListener("online", () => tab.meeting?.wake());
document.addEventListener("visibilitychange", () => {
  if (document.hidden) return;
  tab.meeting?.wake();
  refreshClosing();
});
addEventListener("beforeunload", (event) => {
  if (UNSAFE_TO_LEAVE.includes(screen.name)) event.preventDefault();
});
ignoreDoubleTaps(main, () => (TAP_GUARDED.includes(screen.name) ? shownAt : -Infinity));
main.addEventListener("keydown", (event) => {
  if (event.repeat && event.key === "Enter") event.preventDefault();
});
setInterval(showNotice, 5000);
setInterval(refreshClosing, MINUTE_MS / 2);
restart();
