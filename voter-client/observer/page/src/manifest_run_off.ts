/** The keys of a run-off: `run_off` and `run_off_changes` (run-off.md §1). */
import { demand } from "./fault.ts";
import * as limits from "./limits.ts";
import type { Manifest } from "./manifest.ts";
import { readRunOffPosts } from "./manifest_hall.ts";
import type { Fields } from "./members.ts";

const CHANGES = 256;

/** 1.2. */
function checkChange(f: Fields, m: Manifest, posts: readonly string[]): void {
  const kind = f.word("change", "dropped", "added", "majority", "members");
  f.text("by");
  if (f.has("reason")) f.names("reason", m.languages);
  if (kind === "members") {
    const all = f.int("added", 0, limits.VOTERS) + f.int("removed", 0, limits.VOTERS);
    demand(all > 0, `${f.where} adds and removes nobody`);
  } else {
    const id = f.word("post", ...posts);
    if (kind !== "majority") {
      const option = f.id("option");
      const stands = m.posts.some((p) => p.id === id && p.options.some((o) => o.id === option));
      demand(stands === (kind === "added"), `${f.where}.option does not fit the ballot`);
    }
    if (kind === "dropped") f.names("name", m.languages);
  }
  f.end();
}

/** Where a key is not allowed it stays unread, so that Fields.end rejects it. */
export function checkRunOff(f: Fields, m: Manifest): void {
  let posts = m.hall?.previous?.runOff?.posts;
  if (posts === undefined && f.has("run_off")) {
    const link = f.inner("run_off");
    link.hex("election", 32);
    posts = readRunOffPosts(link, m);
    link.end();
  }
  if (posts === undefined || !f.has("run_off_changes")) return;
  for (const change of f.each("run_off_changes", 1, CHANGES)) checkChange(change, m, posts);
}
