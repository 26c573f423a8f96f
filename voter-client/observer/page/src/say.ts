/**
 * Words in the language of the page, and numbers as it writes them.
 *
 * The English text stands in the source and names its translations, as in the programs.  They are
 * in the same catalogues (common/words): `make page` lists the texts for these, and `publish` puts
 * the translations into a page that is not in English.
 */
const known = new Map<string, string>();

/** Sets the language.  The lines come in pairs: a text, and its translation. */
export function learn(lines: string): void {
  known.clear();
  const all = lines.trim().split("\n");
  for (let i = 0; i + 1 < all.length; i += 2) known.set(all[i] ?? "", all[i + 1] ?? "");
}

/** A text, written here as it stands; what follows goes to its places: %s, %u and %02u, or %2$s. */
export function say(text: string, ...places: readonly (string | number)[]): string {
  let next = 0;
  return (known.get(text) ?? text).replace(
    /%(?:(\d)\$)?(?:0(\d))?(?:[lz]?[sdu]|%)/g,
    (found, at?: string, wide = "0") => {
      if (found === "%%") return "%";
      const place = places[at === undefined ? next++ : Number(at) - 1];
      return String(place).padStart(Number(wide), "0");
    },
  );
}

/** The form for n things, for say().  A language may have another one for none, and one for 1 where
 * English has not: script.c in voter-client/observer/site. */
export function counted(one: string, many: string, n: number): string {
  const own = `${n} ${many}`;
  return known.has(own) ? own : n === 1 ? one : many;
}

/** Marks a text that say() gets later.  Whoever reads it there may know no translation. */
export function wording(text: string): string {
  return text;
}

/** With decimals 1, 125 is 12.5. */
export function number(n: number, decimals = 0): string {
  const point = say("0.5")[1] ?? ".";
  const digits = String(n).padStart(decimals + 1, "0");
  const at = digits.length - decimals;
  const whole = digits.slice(0, at).replace(/\B(?=(...)+$)/g, point === "." ? "," : "\u202f");
  return decimals === 0 ? whole : `${whole}${point}${digits.slice(at)}`;
}
