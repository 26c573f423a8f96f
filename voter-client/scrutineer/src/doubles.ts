/**
 * Finds the lines of a register that may be one member. Listing a member twice lets one person
 * confirm two ballots, and merging two members raises a false alarm, so the scrutineer is asked.
 */
import type { Member } from "./register.ts";
import { wordsOf } from "./table.ts";

/** Whether two lines are one member, by Double.key. */
export type Decisions = readonly (readonly [string, boolean])[];

export interface Double {
  readonly key: string;
  readonly first: Member;
  readonly second: Member;
  /** The scrutineer's answer, or else the likelier one. */
  readonly isOne: boolean;
  readonly isAnswered: boolean;
}

/** A member with the text of all their cells, including the unused columns. */
export type Line = Member & { readonly cells: string };

export const nameKey = ({ name }: Pick<Member, "name">): string => wordsOf(name).sort().join(" ");
export const numberKey = ({ number }: Pick<Member, "number">): string =>
  wordsOf(number).join("").replace(/^0+(?=.)/, "");

/** Only so many earlier lines with the same name, number or address are compared. */
const LOOK_BACK = 20;

const keysOf = (m: Member): string[] => [nameKey(m), numberKey(m), m.address];

/** Whether the lines are probably one member; null if they are plainly two. Relatives may share an
 * address, and namesakes have different numbers. */
function likelyOne(a: Line, b: Line): boolean | null {
  const theirs = keysOf(b);
  const [name, number, address] = keysOf(a).map((key, i) =>
    key && theirs[i] ? key === theirs[i] : null,
  );
  if (number === false) return name && address ? false : null;
  if (name === false) return number ? false : null;
  return Boolean(number) || Boolean(address) || a.cells === b.cells;
}

/** Returns the members, each with a unique id, and the pairs of lines to ask about. */
export function mergeDoubles(lines: readonly Line[], decisions: Decisions) {
  const answers = new Map(decisions);
  const [earlier, copies] = [new Map<string, Line[]>(), new Map<string, number>()];
  const [members, doubles]: [Member[], Double[]] = [[], []];
  for (const line of lines) {
    const copy = (copies.get(line.id) ?? 0) + 1;
    copies.set(line.id, copy);
    const second = { ...line, id: copy === 1 ? line.id : `${line.id} #${copy}` };
    const keys = keysOf(line).flatMap((key, i) => (key === "" ? [] : [`${i} ${key}`]));
    const similar = new Set(keys.flatMap((key) => earlier.get(key) ?? []));
    const pairs = [...similar].flatMap((first): Double[] => {
      const [key, guess] = [`${first.id}\n${second.id}`, likelyOne(first, second)];
      const isOne = answers.get(key) ?? guess;
      return isOne === null ? [] : [{ key, first, second, isOne, isAnswered: answers.has(key) }];
    });
    const same = pairs.find(({ isOne }) => isOne);
    doubles.push(...(same ? [same] : pairs));
    if (same) continue;
    members.push(second);
    for (const key of keys)
      earlier.set(key, [...(earlier.get(key) ?? []), second].slice(-LOOK_BACK));
  }
  return { members, doubles };
}
