/**
 * Shows the logo and the photographs. They are held as data URLs, so showing one makes no request.
 * Each stands beside its name, so screen readers skip it.
 */
import { hex } from "verifier/bytes.ts";
import type { Contest } from "verifier/contests.ts";
import type { Manifest } from "verifier/manifest.ts";
import { el } from "./dom.ts";
import { textOf } from "./words.ts";

const urls = new Map<string, string>();
const wide = new Set<string>();

/** Whether a logo is taken to spell out the organisation's name, as in brand.h. */
export const showsName = (hash: string): boolean => wide.has(hash);

/** Keeps a picture under its hash, unless the browser cannot draw it. Returns its URL, or null. */
export function holdPicture(hash: string, bytes: Uint8Array): Promise<string | null> {
  const type = bytes[0] === 0xff ? "jpeg" : "png";
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  const src = `data:image/${type};base64,${btoa(text)}`;
  return new Promise((resolve) => {
    const probe = el("img", { src });
    probe.onerror = () => resolve(null);
    probe.onload = () => {
      urls.set(hash, src);
      if (2 * probe.naturalWidth >= 5 * probe.naturalHeight) wide.add(hash);
      resolve(src);
    };
  });
}

const isMissing = (hash: Uint8Array | null): boolean => hash !== null && !urls.has(hex(hash));

export const lacksLogo = (m: Manifest): boolean => isMissing(m.logo);
export const lacksPhotograph = (c: Contest): boolean => c.options.some((o) => isMissing(o.picture));
export const hasPhotographs = (c: Contest): boolean => c.options.some((o) => o.picture !== null);

function image(style: string, hash: Uint8Array | null | undefined): HTMLElement | null {
  const src = hash && urls.get(hex(hash));
  return src ? el("img", { class: style, alt: "", src }) : null;
}

export const logo = (m: Manifest | undefined): HTMLElement | null => image("logo", m?.logo);

/** The first letters of a name's first and last word, without what follows a bracket. */
function initials(name: string): string {
  const words = name.replace(/\(.*/, "").split(/\s/);
  const [first = "", ...more] = words.flatMap((word) => /^\p{L}\p{M}*/u.exec(word) ?? []);
  // The non-joiner keeps Arabic letters from forming a word.
  return more.length === 0 ? first : `${first}\u200c${more.at(-1) ?? ""}`;
}

/** An option's photograph, or a candidate's initials. Null for all of a contest's options if any
 * photograph is missing, because leaving one out could sway the vote. */
export function photograph(contest: Contest, option: number): HTMLElement | null {
  if (!hasPhotographs(contest) || lacksPhotograph(contest)) return null;
  const { name, picture } = contest.options[option] ?? {};
  const isNamed = name !== undefined && option < contest.sure;
  const letters = { "data-initials": isNamed ? initials(textOf(name)) : "", "aria-hidden": "true" };
  const blank = option === contest.reopen ? null : el("span", { class: "photo", ...letters });
  return image("photo", picture) ?? blank;
}
