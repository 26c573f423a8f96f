/** The page that a member's link opens. It is in the election's colours, and has no login. */
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { showsName } from "vote/pictures.ts";
import { Head, LanguageMenu } from "../frame.tsx";
import { brandStyle, held } from "../held_pictures.ts";
import { useLoaded, useObserved } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import type { NominationPage } from "../types.ts";
import { Button, Failure, Note } from "../ui.tsx";
import type { Parent } from "../ui.tsx";
import { count, say } from "../words.ts";
import { OtherCandidates, OwnNomination, PostCard } from "./member_cards.tsx";
import { deadlineOf, Terms, wordLimit } from "./parts.tsx";
import { StandForm } from "./stand.tsx";
import { takeToken, Visit } from "./visit.ts";

function Frame(p: Parent & { screen: string; title: string; page?: NominationPage }) {
  const { election, logo = "", colour } = p.page ?? {};
  const url = held.urls.get(logo);
  useLayoutEffect(() => {
    document.title = p.title;
  }, [p.title]);
  useLayoutEffect(() => {
    scrollTo(0, 0);
    document.querySelector("h1")?.focus();
  }, [p.screen]);
  return (
    <div class="nominate branded" style={brandStyle(colour)}>
      <header class="top">
        {url && <img alt={(showsName(logo) && election?.organisation) || ""} src={url} />}
        <b class="grow">{!showsName(logo) && election?.organisation}</b>
        <LanguageMenu />
      </header>
      <main data-screen={p.screen}>
        <div>
          <p class="soft">{election?.title}</p>
          <Head title={p.title} line={p.page && say("This page is only for %s.", p.page.name)} />
        </div>
        {p.children}
      </main>
    </div>
  );
}

function Conditions({ page: { call, words, election, own, posts } }: { page: NominationPage }) {
  const needed = call?.is_open && posts.length > 0 ? call.supporters : 0;
  const supporters = count("%u is needed", "%u are needed", needed);
  const isLate = !call?.is_open && own.some((c) => c.may_edit);
  return (
    <Terms
      rows={[
        [say("Deadline"), call && !isLate ? deadlineOf(call.closes, election.zone) : ""],
        [say("Statement"), call?.is_open || isLate ? wordLimit(words) : ""],
        [say("Supporters"), needed > 0 ? supporters : ""],
      ]}
    />
  );
}

function Overview({ visit, edit }: { visit: Visit; edit: (post: number) => void }) {
  const { page, notice } = visit;
  const { call, own, posts, election } = page;
  const open = call?.is_open ? posts : [];
  const cards = (areProposed: boolean) =>
    open
      .filter(({ proposers }) => proposers.length > 0 === areProposed)
      .map((post) => <PostCard key={post.post} visit={visit} post={post} edit={edit} />);
  useLayoutEffect(() => {
    if (notice) setTimeout(() => document.getElementById("done")?.focus());
  }, [page, notice]);
  return (
    <>
      {notice && (
        <p id="done" class="said" tabIndex={-1}>
          <Icon shape="done" />
          <span>{notice}</span>
        </p>
      )}
      {cards(true)}
      <OtherCandidates visit={visit} areAsking />
      {open.length > 0 && own.length === 0 && call?.message && (
        <blockquote class="own-words">{call.message}</blockquote>
      )}
      <Conditions page={page} />
      {own.map((c) => (
        <OwnNomination key={c.id} visit={visit} c={c} edit={edit} />
      ))}
      {cards(false)}
      <OtherCandidates visit={visit} areAsking={false} />
      <Note>
        {say("The organiser sees who stands, proposes and supports.")}{" "}
        {say("For help, write to %s.", election.contact)}
      </Note>
    </>
  );
}

function Screens({ visit }: { visit: Visit }) {
  const [post, setPost] = useState<number | null>(null);
  useObserved(visit);
  const { page } = visit;
  const isOpen = page.call?.is_open || page.own.some((c) => c.may_edit);
  const edit = (chosen: number): void => {
    visit.tell("");
    setPost(chosen);
  };
  if (post === null)
    return (
      <Frame
        screen="nominate"
        page={page}
        title={isOpen ? say("Nominations") : say("Nominations have closed")}>
        <Overview visit={visit} edit={edit} />
      </Frame>
    );
  const title = [...page.own, ...page.posts].find((item) => item.post === post)?.title ?? "";
  return (
    <Frame screen="stand" page={page} title={title}>
      <StandForm visit={visit} post={post} close={() => setPost(null)} />
    </Frame>
  );
}

export function MemberPage() {
  const token = useMemo(takeToken, []);
  const { value, error } = useLoaded(() => Visit.open(token), []);
  if (value) return <Screens visit={value} />;
  const title = error ? say("Nominations") : say("Loading…");
  return (
    <Frame screen={error ? "error" : "waiting"} title={title}>
      <Failure error={error} />
      {error && error.code !== "unauthorised" && (
        <Button act={() => location.reload()}>{say("Try again")}</Button>
      )}
    </Frame>
  );
}
