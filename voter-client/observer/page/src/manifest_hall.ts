/** The keys of a vote in a hall (hall.md §1). */
import { same } from "./bytes.ts";
import { demand, refuse, Unknown } from "./fault.ts";
import type { Manifest } from "./manifest.ts";
import type { Fields } from "./members.ts";

const VOTES = 99;

export interface Previous {
  readonly number: number;
  readonly draft: number;
  readonly first: Uint8Array;
  readonly before: Uint8Array;
  readonly runOff: { readonly vote: number; readonly posts: readonly string[] } | null;
}

export interface Hall {
  /** The numbers of the trustees who are also officials. */
  readonly officials: readonly number[];
  readonly hasPaperRecord: boolean;
  readonly previous: Previous | null;
}

type Rest = Omit<Manifest, "hall">;

const isAscending = (list: readonly number[], below: number): boolean =>
  list.every((n, i) => n > (list[i - 1] ?? below));

function readOfficials(f: Fields, m: Rest): number[] {
  const numbers = m.trustees.map((_, i) => i + 1);
  const list = f.list("officials", 0, numbers.length).map((n) => numbers.find((i) => i === n) ?? 0);
  const names = [m.officer, m.registrar, m.day.officerDeputy, m.day.registrarDeputy].map(
    (official) => official?.name,
  );
  f.end();
  demand(isAscending(list, 0), `${f.where}.officials is not an ascending list of trustees`);
  demand(
    m.trustees.every((t, i) => list.includes(i + 1) || !names.includes(t.name)),
    `${f.where}.officials lacks a trustee with the name of an official`,
  );
  return list;
}

export function readRunOffPosts(f: Fields, m: Rest): string[] {
  const ids = f.list("posts", 1, m.posts.length);
  const places = ids.map((id) => m.posts.findIndex((post) => post.id === id));
  demand(isAscending(places, -1), `${f.where}.posts does not list posts in order`);
  return places.map((i) => m.posts[i]?.id ?? "");
}

function readRunOff(f: Fields, m: Rest, number: number): Previous["runOff"] {
  const runOff = { vote: f.int("vote", 1, number - 1), posts: readRunOffPosts(f, m) };
  f.end();
  return runOff;
}

function readPrevious(f: Fields, m: Rest): Previous {
  const [number, draft] = [f.int("number", 2, VOTES), f.int("draft", 1, 65_535)];
  const [first, before] = [f.hex("first", 32), f.hex("before", 32)];
  const runOff = f.has("run_off") ? readRunOff(f.inner("run_off"), m, number) : null;
  f.end();
  demand(same(first, before) === (number === 2), `${f.where}.before does not fit its number`);
  return { number, draft, first, before, runOff };
}

/** Without `hall`, the other two keys stay unread, so that Fields.end rejects them. */
export function readHall(f: Fields, m: Rest): Hall | null {
  if (!f.has("hall")) return null;
  const hasPaperRecord = f.has("paper_record");
  demand(m.remote === null && m.day.membersClose === 0, "a hall has no remote or postal votes");
  demand(
    !hasPaperRecord || (f.bool("paper_record") && !m.revote && !m.weights),
    `${f.where}.paper_record is not true, or does not fit the other rules`,
  );
  return {
    officials: readOfficials(f.inner("hall"), m),
    hasPaperRecord,
    previous: f.has("previous") ? readPrevious(f.inner("previous"), m) : null,
  };
}

/** A manifest claims to follow the election that was asked for, which it cannot show (5.5). */
export class LaterVote extends Unknown {}

export function demandFingerprint(m: Manifest, wanted: Uint8Array): void {
  const first = m.hall?.previous?.first;
  if (same(wanted, m.id)) return;
  if (first && same(wanted, first)) throw new LaterVote("it claims to be a later vote");
  refuse("this is not the election that you asked for");
}
