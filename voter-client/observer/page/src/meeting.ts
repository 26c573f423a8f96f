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

/** The other votes' archives beside the page. One that is missing leaves the link unknown. */
export async function fetchOthers(votes: number): Promise<File[]> {
  if (!location.protocol.startsWith("http")) return [];
  const numbers = Array.from({ length: votes }, (_, i) => i + 1).filter((n) => n !== ownVote());
  const files = numbers.map((n) =>
    fetch(`vote-${n}.kalpis`, { cache: "no-store" })
      .then(async (response) => (response.ok ? [new File([await response.blob()], "")] : []))
      .catch(() => []),
  );
  return (await Promise.all(files)).flat();
}

/** The number in a name like vote-2.kalpis. Any other file counts as the last vote. */
const voteInName = (file: File): number =>
  Number(/^vote-(\d\d?)\.kalpis$/.exec(file.name)?.[1] ?? 100);

/** Divides the reader's files into those of earlier votes, and those to be checked. */
export function splitEarlier(files: readonly File[], hasEmbedded: boolean): [File[], File[]] {
  const last = Math.max(hasEmbedded ? ownVote() : 0, ...files.map(voteInName));
  const earlier = files.filter((file) => ownVote() > 0 && voteInName(file) < last);
  return [earlier, files.filter((file) => !earlier.includes(file))];
}
