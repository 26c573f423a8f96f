/**
 * The console's entry point and routes. It talks only to the API (docs/spec/openapi.yaml), and
 * inserts strings as text, not as HTML.
 *
 *   #login=SECRET           the link from the login mail
 *   #nominate[=TOKEN]       a member's page for nominations, which needs no login
 *   #/elections/N[/PAGE]    an election; PAGE is a step of its draft, or one of its pages
 *   anything else           the list of elections
 */
import { render } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { call, session } from "./api.ts";
import { Downloaded } from "./downloaded.tsx";
import { Editor } from "./editor.ts";
import { Head, Page, ServerContext, useServer } from "./frame.tsx";
import { useLoaded, useObserved, usePolling } from "./hooks.ts";
import { List } from "./list.tsx";
import { Login, LoginLink } from "./login.tsx";
import { loadScreens } from "./on_demand.ts";
import { Running } from "./running/running.tsx";
import { TellerPage } from "./running/teller.tsx";
import { ranked } from "./setup/sentences.ts";
import { Setup } from "./setup/setup.tsx";
import { Store } from "./store.ts";
import type { Election, Problem, Server } from "./types.ts";
import { Button, Failure, isOver } from "./ui.tsx";
import { language, say, startLanguage } from "./words.ts";

const POLL_MS = 4000;

function Loading({ error }: { error: Problem | undefined }) {
  const title = error ? say("This page cannot be shown") : say("Loading…");
  return (
    <Page screen={error ? "error" : "loading"} title={title} crumb={error && ""}>
      <Head title={title} />
      <Failure error={error} />
      {error && (
        <Button id="retry" act={() => location.reload()}>
          {say("Try again")}
        </Button>
      )}
    </Page>
  );
}

function Online({ store, page }: { store: Store; page: string }) {
  const { address } = useServer();
  const editor = useMemo(() => new Editor(store, address), [store]);
  const { phase } = store.election;
  useObserved(store);
  usePolling(() => store.poll().then(() => (editor.isSaved ? null : editor.save())), POLL_MS);
  // Reload the election when the console's language changes, because the server translates texts.
  useEffect(() => void store.reload(), [language.page]);
  if (store.election.role === "teller") return <TellerPage store={store} />;
  if (phase === "draft") return <Setup editor={editor} page={page} />;
  if (!isOver(phase)) return <Running editor={editor} page={page} />;
  return <Downloaded from="result" draw={({ Finished }) => <Finished store={store} />} />;
}

function OneElection({ id, page }: { id: string; page: string }) {
  const { value, error } = useLoaded(async () => {
    const store = new Store(await call<Election>("GET", `/elections/${id}`));
    const isMeeting = store.election.kind === "meeting";
    return { store, Screens: isMeeting ? (await loadScreens("meeting")).Meeting : Online };
  }, []);
  if (value === undefined) return <Loading error={error} />;
  return <value.Screens store={value.store} page={page} />;
}

function LoggedIn({ route }: { route: string }) {
  const { value: server, error } = useLoaded(() => call<Server>("GET", "/server"), []);
  const [, id, page = ""] = /^#\/elections\/(\d+)(?:\/(.*))?$/.exec(route) ?? [];
  if (server === undefined) return <Loading error={error} />;
  ranked.methods = server.methods;
  return (
    <ServerContext.Provider value={server}>
      {id === undefined ? <List /> : <OneElection key={id} id={id} page={page} />}
    </ServerContext.Provider>
  );
}

function ForMember() {
  const { value, error } = useLoaded(() => loadScreens("nominations"), []);
  return value ? <value.MemberPage /> : error ? <Loading error={error} /> : null;
}

function Console() {
  const [route, setRoute] = useState(location.hash);
  useObserved(session);
  const follow = ({ oldURL }: HashChangeEvent): void => {
    if (document.querySelector("dialog[data-unsent]")) history.pushState(null, "", oldURL);
    else setRoute(location.hash);
  };
  useMemo(() => addEventListener("hashchange", follow), []);
  const secret = /^#login=(.*)/.exec(route)?.[1];
  if (route.startsWith("#nominate")) return <ForMember key={route} />;
  if (secret !== undefined) return <LoginLink key={secret} secret={secret} />;
  return session.token === null ? <Login /> : <LoggedIn key={session.token} route={route} />;
}

// A file dropped outside a drop zone must not make the browser leave the console to open it.
for (const type of ["dragover", "drop"] as const)
  addEventListener(type, (event) => {
    if (event.dataTransfer?.types.includes("Files")) event.preventDefault();
  });
void startLanguage().then(() =>
  render(<Console />, document.getElementById("console") as HTMLElement),
);
