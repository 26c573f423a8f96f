/** Keeps a member's answer and reference when their line in the register is corrected. */
import { match } from "./comparison.ts";
import type { Person, Register } from "./register.ts";
import type { Work } from "./work.ts";

/** The inverse of `describe`, for an id that may end with the number of a namesake. */
function personOf(id: string): Person & { readonly id: string } {
  const [, name = "", number = "", address = ""] =
    /^(.*?) ?(?:\[([^\]]*)\])? ?(\S+@\S+)?(?: #\d+)?$/.exec(id) ?? [];
  return { id, name, number, address };
}

/**
 * Gives each corrected member the id under which they were drawn or answered. After a change of
 * address, the old reference may have reached somebody else, so only a complaint is kept.
 */
export function withEarlierIds(register: Register, { draws, answers }: Work): Register {
  const known = new Set([...draws.flatMap((d) => d.asked ?? []), ...answers.map(([id]) => id)]);
  const complaints = new Set(answers.filter(([, answer]) => answer !== "yes").map(([id]) => id));
  const current = new Set(register.members.map((m) => m.id));
  const gone = [...known].filter((id) => !current.has(id)).map(personOf);
  const pairs = [...match(gone, register.members.filter((m) => !known.has(m.id)))];
  const earlier = new Map(
    pairs
      .filter(([old, member]) => old.address === member.address || complaints.has(old.id))
      .map(([old, member]) => [member, old.id]),
  );
  const members = register.members.map((m) => ({ ...m, id: earlier.get(m) ?? m.id }));
  return { ...register, members };
}
