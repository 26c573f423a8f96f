/** The frame around the screens: header, title, notices, and the focus after navigation. */
import { createContext } from "preact";
import type { ComponentChildren } from "preact";
import { useContext, useEffect, useLayoutEffect, useState } from "preact/hooks";
import { call, noAnswer, session } from "./api.ts";
import { Icon } from "./icons.tsx";
import { problemOf } from "./refusal.ts";
import { keep } from "./storage.ts";
import type { Store } from "./store.ts";
import type { Problem, Server, Summary } from "./types.ts";
import { Alert, Button, Failure } from "./ui.tsx";
import type { Parent } from "./ui.tsx";
import { chooseLanguage, clockOf, language, languageName, LANGUAGES, say } from "./words.ts";

/** The response of the API's /server endpoint. Null before the login. */
export const ServerContext = createContext<Server | null>(null);
export const useServer = (): Server => useContext(ServerContext) as Server;

export const linkTo = (id: number, page = ""): string => `#/elections/${id}${page && `/${page}`}`;
/** Navigates to a route (see page.tsx). */
export const go = (link: string): void => location.assign(link);

function logOut(): void {
  // The browser forgets the token at once, even if the server does not answer.
  call("DELETE", "/session").catch(() => null);
  keep("address", null);
  go("#/");
  session.set(null);
}

export function LanguageMenu() {
  const [error, setError] = useState<Problem | null>(null);
  const choose = (tag: string) =>
    chooseLanguage(tag).then(
      () => {
        setError(null);
        session.notify();
      },
      () => setError(problemOf(noAnswer(0))),
    );
  return (
    <>
      <Failure error={error} />
      <select
        id="language"
        aria-label={say("Language")}
        value={language.page}
        onChange={(event) => void choose(event.currentTarget.value)}>
        {LANGUAGES.map((tag) => (
          <option key={tag} value={tag} lang={tag}>
            {languageName(tag)}
          </option>
        ))}
      </select>
    </>
  );
}

function Header({ crumb, status }: Pick<PageProps, "crumb" | "status">) {
  const server = useContext(ServerContext);
  return (
    <header class="top">
      <a class="brand" href="#/">
        <Icon shape="urn" />
        Kalpis
      </a>
      <span class="crumb grow">
        {crumb !== undefined && (
          <>
            <a id="home" href="#/">
              {say("Your elections")}
            </a>
            <Icon shape="next" />
            <bdi>{crumb}</bdi>
          </>
        )}
      </span>
      {status}
      <LanguageMenu />
      {server && (
        <Button id="log-out" look="word" act={logOut}>
          {say("Log out")}
        </Button>
      )}
    </header>
  );
}

interface PageProps extends Parent {
  /** Names the screen. When it changes, the focus moves to the heading. */
  readonly screen: string;
  readonly title: string;
  /** The election's title, if the screen belongs to one. */
  readonly crumb?: string | undefined;
  readonly status?: ComponentChildren;
  /** `above` is shown between the header and the content, `below` at the bottom of the window. */
  readonly above?: ComponentChildren;
  readonly below?: ComponentChildren;
}

export function Page(p: PageProps) {
  useEffect(() => {
    document.title = `${p.title} · Kalpis`;
  }, [p.title]);
  useLayoutEffect(() => {
    scrollTo(0, 0);
    document.querySelector("h1")?.focus();
  }, [p.screen]);
  return (
    <>
      <Header {...p} />
      {p.above}
      <main data-screen={p.screen}>{p.children}</main>
      {p.below}
    </>
  );
}

/** The screen's heading. The children stand beside it. */
export const Head = (
  p: Parent & { title: string; chip?: ComponentChildren; line?: ComponentChildren },
) => (
  <div class="head">
    <div class="grow">
      <div class="line wrap">
        <h1 tabIndex={-1}>{p.title}</h1>
        {p.chip}
      </div>
      {p.line && <p>{p.line}</p>}
    </div>
    {p.children}
  </div>
);

export const titleOf = (election: Summary): string => election.title || say("Untitled election");

const NOTICE_MS = 15_000;

/** Reports a lost connection, the server's reply to a command, and other organisers' changes. The
 * last two disappear after a while. */
export function Notices<E extends Summary>({ store }: { store: Store<E> }) {
  useEffect(() => {
    const timer = setTimeout(() => store.tell(""), NOTICE_MS);
    return () => clearTimeout(timer);
  }, [store.notice]);
  return (
    <div class="notices" role="status">
      {store.error && (
        <Alert
          what={store.error.what}
          next={say("What you see is from %s.", clockOf(store.updated))}
        />
      )}
      {store.notice && (
        <Alert icon="info" what="" next={store.notice}>
          <Button
            id="dismiss"
            look="icon"
            icon="cross"
            label={say("Close this message")}
            act={() => store.tell("")}
          />
        </Alert>
      )}
    </div>
  );
}
