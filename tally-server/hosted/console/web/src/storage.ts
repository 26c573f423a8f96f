/** Keeps values in localStorage. If the browser refuses, they are kept in memory until a reload. */
const fallback = new Map<string, unknown>();

export function load(key: string): unknown {
  try {
    return fallback.has(key) ? fallback.get(key) : JSON.parse(localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

/** Stores a value under `key`. Null removes the value. */
export function keep(key: string, value: unknown): void {
  try {
    if (value === null) localStorage.removeItem(key);
    else localStorage.setItem(key, JSON.stringify(value));
    fallback.delete(key);
  } catch {
    fallback.set(key, value);
  }
}
