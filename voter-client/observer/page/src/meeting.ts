/** The other votes on a hall's public page (docs/spec/public-page.md). Nothing here is verified. */
import { make } from "./dom.ts";
import { say } from "./say.ts";

export interface Listed {
  readonly number: number;
  readonly fingerprint: string;
  readonly title: Readonly<Record<string, string>>;
}

/** The number of this page's vote, or 0 if it was not held in a hall. */
export const ownVote = (): number =>
  Number(document.getElementById("page")?.getAttribute("data-vote"));

/** The address of a vote's page in the reader's language. */
export function pageOf(vote: number): string {
  const name = /index\.[\w-]+\.html$/.exec(location.pathname)?.[0] ?? "";
  return vote === 1 ? `/${name}` : `/vote-${vote}/${name}`;
}

/** A hall's page has plain HTTP, and lies at the top of its server. */
function isInHall(): boolean {
  const folder = location.pathname.replace(/[^/]*$/, "");
  const own = pageOf(ownVote()).replace(/[^/]*$/, "");
  return location.protocol === "http:" && ownVote() > 0 && folder === own;
}

/** All votes so far; none on another kind of page; null if the server does not answer. */
export async function listVotes(): Promise<readonly Listed[] | null> {
  if (!isInHall()) return [];
  return fetch("/votes.json", { cache: "no-store" })
    .then((r) => (r.status === 404 ? [] : (r.json() as Promise<Listed[]>)))
    .catch(() => null);
}

/** Puts links to all votes below the title. */
export function showVotes(votes: readonly Listed[] | null): void {
  if (votes === null || votes.length < 2) return;
  const language = document.querySelector<HTMLElement>(".languages [aria-current]")?.lang ?? "";
  const links = votes.map(({ number, title }) => {
    const name = make("bdi", {}, title[language] ?? Object.values(title)[0] ?? "");
    const link = make("a", { href: pageOf(number) }, make("b", {}, say("Vote %u", number)), name);
    if (number === ownVote()) link.setAttribute("aria-current", "page");
    return make("li", {}, link);
  });
  const label = say("The votes of this meeting");
  document.getElementById("votes")?.remove();
  const nav = make("nav", { id: "votes", class: "wrap no-print", "aria-label": label });
  nav.append(make("ol", {}, ...links));
  document.querySelector(".mast")?.after(nav);
}
