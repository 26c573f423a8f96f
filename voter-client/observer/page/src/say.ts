/**
 * Translates messages and formats numbers in the language of the page.
 *
 * As with gettext, the English text in the source is the key of its translations. The translations
 * are kept in the programs' catalogues (common/words): `make page` extracts the texts, and
 * `publish` embeds the translations in a page whose language has a catalogue and is not English.
 */
const known = new Map<string, string>();

/** Loads the translations from alternating lines: an English text, then its translation. */
export function learn(lines: string): void {
  known.clear();
  const all = lines.trim().split("\n");
  for (let i = 0; i + 1 < all.length; i += 2) known.set(all[i] ?? "", all[i + 1] ?? "");
}

/** Translates `text` and fills in its placeholders (such as %s, %u, %02u or %2$s) from `places`.
 * `text` should be a string literal, so that build.js can extract it. */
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

/** Picks the singular or plural text for n, to pass to say(). A language can override the form for
 * a particular n, such as 0 or 1; see script.c in voter-client/observer/site. */
export function counted(one: string, many: string, n: number): string {
  const own = `${n} ${many}`;
  return known.has(own) ? own : n === 1 ? one : many;
}

/** Marks a text for extraction without translating it, like gettext_noop. The text is passed to
 * say() later. */
export function wording(text: string): string {
  return text;
}

/** Formats a fixed-point number with digit grouping: number(125, 1) gives "12.5". */
export function number(n: number, decimals = 0): string {
  const point = say("0.5")[1] ?? ".";
  const digits = String(n).padStart(decimals + 1, "0");
  const at = digits.length - decimals;
  const whole = digits.slice(0, at).replace(/\B(?=(...)+$)/g, point === "." ? "," : "\u202f");
  return decimals === 0 ? whole : `${whole}${point}${digits.slice(at)}`;
}
