/** The keys of a run-off: `run_off` and `run_off_changes` (run-off.md §1). */
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Manifest } from "./manifest.ts";
import { readRunOffPosts } from "./manifest_hall.ts";
import type { Fields, Names } from "./members.ts";

const CHANGES = 256;

/** A change of members concerns every post of the run-off. */
export interface Change {
  readonly kind: "dropped" | "added" | "majority" | "members";
  readonly posts: readonly string[];
  readonly by: string;
  readonly reason?: Names | undefined;
  readonly name?: Names | undefined;
  readonly members?: readonly number[];
}

/** 1.2. */
function readChange(f: Fields, m: Manifest, posts: readonly string[]): Change {
  const kind = f.word("change", "dropped", "added", "majority", "members");
  const reason = f.has("reason") ? f.names("reason", m.languages) : undefined;
  const change = { kind, posts, by: f.text("by"), reason };
  if (kind === "members") {
    const members = ["added", "removed"].map((key) => f.int(key, 0, limits.VOTERS));
    demand(members.some(Boolean), `${f.where} adds and removes nobody`);
    return { ...change, members };
  }
  const id = f.word("post", ...posts);
  if (kind === "majority") return { ...change, posts: [id] };
  const option = f.id("option");
  const standing = m.posts.find((p) => p.id === id)?.options.find((o) => o.id === option);
  demand(!standing === (kind === "dropped"), `${f.where}.option does not fit the ballot`);
  return { ...change, posts: [id], name: standing?.name ?? f.names("name", m.languages) };
}

/** Where a key is not allowed it stays unread, so that Fields.end rejects it. */
export function readChanges(f: Fields, m: Manifest): Change[] {
  let posts = m.hall?.previous?.runOff?.posts;
  if (posts === undefined && f.has("run_off")) {
    const link = f.inner("run_off");
    link.hex("election", 32);
    posts = readRunOffPosts(link, m);
    link.end();
  }
  const named = posts;
  if (named === undefined || !f.has("run_off_changes")) return [];
  return f.each("run_off_changes", 1, CHANGES).map((one) => {
    const change = readChange(one, m, named);
    one.end();
    return change;
  });
}
