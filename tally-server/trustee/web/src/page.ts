/** The trustee's page: connects a Session to the browser. The token stays in the URL. */
import { el } from "vote/dom.ts";
import { Gateways } from "vote/gateways.ts";
import { languageMenu } from "vote/language_menu.ts";
import { afterPictures } from "vote/picture_loader.ts";
import { logo } from "vote/pictures.ts";
import { language, say } from "vote/words.ts";
import type { Catalogue } from "./consent.ts";
import { Meeting } from "./meeting.ts";
import { Stop } from "./screen.ts";
import type { Screen } from "./screen.ts";
import { readLink } from "./server.ts";
import type { Link } from "./server.ts";
import { Session } from "./session.ts";
import { openStore } from "./store.ts";
import type { Host } from "./unlocking.ts";
import { viewOf } from "./view.ts";
import { secondOpinion, startModule } from "./worker_client.ts";

/** The translations by language, inserted by build.js. */
declare const CATALOGUES: Readonly<Record<string, Catalogue | undefined>>;

const header = el("header");
const main = el("main");
let session: Session | Meeting | null = null;
const LOADING: Screen = { name: "busy", work: "loading", done: null };
let screen: Screen = LOADING;

function draw(): void {
  const title = session?.invitation?.title ?? say("Election trustee");
  language.ballot = session?.election?.m.languages ?? [];
  document.documentElement.lang = language.page;
  document.title = title;
  const masthead = [logo(session?.election?.m), el("p", {}, title), languageMenu(draw)];
  header.replaceChildren(el("div", { class: "top" }, ...masthead));
  const { body, foot = [] } = viewOf(screen, session);
  main.dataset["screen"] = screen.name;
  main.replaceChildren(
    el("div", { class: "body" }, ...body),
    el("div", { class: "foot" }, ...foot),
  );
}

/** Polling and progress must not move the focus, or make a screen reader start again. */
function updateInPlace(next: Screen): boolean {
  if (next.name === "waiting" && screen.name === "waiting")
    return (
      next.election === screen.election &&
      next.awaited.join() === screen.awaited.join() &&
      next.absent === screen.absent
    );
  if (next.name === "objected" && screen.name === "objected")
    return next.isDelivered === screen.isDelivered;
  if (next.name !== "busy" || screen.name !== "busy" || next.work !== screen.work) return false;
  const bar = main.querySelector("progress");
  if (bar !== null && next.done !== null) bar.value = next.done;
  return true;
}

function show(next: Screen): void {
  const isSame = updateInPlace(next);
  const isRedrawn = next.name === "round" && screen.name === "round";
  screen = next;
  if (isSame) return;
  draw();
  if (isRedrawn) return;
  scrollTo(0, 0);
  (main.querySelector<HTMLElement>("[aria-invalid]") ?? main.querySelector("h1"))?.focus();
}

async function askForLink(): Promise<Link> {
  let link = readLink(location.href);
  for (let isWrong = location.hash !== ""; link === null; isWrong = true)
    link = readLink(await new Promise<string>((answer) => show({ name: "link", isWrong, answer })));
  // Put the link into the URL, so that a saved copy of the page can be bookmarked too.
  if (readLink(location.href) === null)
    history.replaceState(null, "", `#token=${link.token}&server=${link.server}`);
  return link;
}

/** Keeps the screen on. The wake lock is requested again on each tap or change of visibility,
 * because browsers release it when the page is hidden and Safari grants it only after a tap. */
function stayAwake(): void {
  if (!("wakeLock" in navigator)) return;
  let lock: Promise<WakeLockSentinel | null> = Promise.resolve(null);
  const request = (): void => {
    lock = lock.then((held) =>
      held?.released === false ? held : navigator.wakeLock.request("screen").catch(() => null),
    );
  };
  for (const event of ["visibilitychange", "click"]) document.addEventListener(event, request);
  request();
}

/** Detects an old browser early, so that its failures are not mistaken for a server outage. */
async function checkBrowser(): Promise<void> {
  try {
    AbortSignal.timeout(0);
    (await startModule(() => undefined)).stop();
  } catch (error) {
    throw new Stop("unsupported", String(error));
  }
}

async function start(): Promise<void> {
  if (top !== self) throw new Stop("framed");
  await checkBrowser();
  const link = await askForLink();
  const store = await openStore().catch(() => null);
  if (store === null) throw new Stop("no storage");
  const host: Host = {
    fetch: (url, init) => fetch(url, init),
    now: () => Date.now(),
    sleep: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
    language: () => language.page,
    store,
    catalogues: CATALOGUES,
    startModule,
    secondOpinion,
    show: afterPictures<Screen>(
      show,
      () => {
        const m = session instanceof Session ? session.election?.m : undefined;
        return m && { m, gateways: new Gateways(host, link.server) };
      },
      ["ballot"],
      LOADING,
    ),
  };
  session = new Session(host, link);
  if (await session.isForMeeting()) {
    session = new Meeting(host, link);
    stayAwake();
  }
  await session.run();
  if (!(session instanceof Session) || screen.name !== "done") return;
  await session.awaitRequest();
  location.reload();
}

// A copy from the browser's "Save page" may contain the screen that was shown at the time.
for (const old of document.querySelectorAll("header, main")) old.remove();
document.body.append(header, main);
addEventListener("hashchange", () => location.reload());
draw();
start().catch((error: unknown) => {
  show({ name: "stop", stop: error instanceof Stop ? error : new Stop("failed", String(error)) });
});
