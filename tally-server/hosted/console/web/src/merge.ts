/** Combines two organisers' changes to a draft. */
type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields => typeof value === "object" && value !== null;

/** Compares JSON values, whatever the order of their keys. */
export function isSame(a: unknown, b: unknown): boolean {
  const sorted = (_: string, value: unknown): unknown =>
    isObject(value) && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([x], [y]) => (x < y ? -1 : 1)))
      : value;
  return a === b || JSON.stringify(a, sorted) === JSON.stringify(b, sorted);
}

const CONFLICT = Symbol();

function pick(base: unknown, mine: unknown, theirs: unknown): unknown {
  if (isSame(base, mine) || isSame(mine, theirs)) return theirs;
  return isSame(base, theirs) ? mine : CONFLICT;
}

/**
 * Merges one field. Two changed lists are merged only if the organisers did not change the same
 * position differently. The items themselves are never merged, because after a move or a removal
 * the same position may hold a different question. Two removals are a conflict, because they would
 * shorten the list only once.
 */
function mergeField(base: unknown, mine: unknown, theirs: unknown): unknown {
  const whole = pick(base, mine, theirs);
  if (whole !== CONFLICT || !Array.isArray(mine) || !Array.isArray(theirs)) return whole;
  const before: unknown[] = Array.isArray(base) ? base : [];
  if (Math.max(mine.length, theirs.length) < before.length) return CONFLICT;
  const length = Math.max(mine.length, theirs.length, before.length);
  const items = Array.from({ length }, (_, i) => pick(before[i], mine[i], theirs[i]));
  return items.includes(CONFLICT) ? CONFLICT : items.filter((item) => item !== undefined);
}

/** Merges two drafts that derive from `base`. `conflicts` names the fields whose changes cannot be
 * combined. For those, `merged` has the value from `mine`. */
export function merge<D extends object>(
  base: D,
  mine: D,
  theirs: D,
): { merged: D; conflicts: (keyof D)[] } {
  const merged = { ...mine };
  const conflicts: (keyof D)[] = [];
  for (const key of Object.keys({ ...base, ...mine, ...theirs }) as (keyof D)[]) {
    const value = mergeField(base[key], mine[key], theirs[key]);
    if (value === CONFLICT) conflicts.push(key);
    else merged[key] = value as D[keyof D];
  }
  return { merged, conflicts };
}
