/**
 * Downloads the less common screens when they are needed. The page's
 * Content-Security-Policy has their hashes, so the browser runs only the scripts that were built
 * together with the page.
 */
import { noAnswer } from "./api.ts";
import { loadCatalogue, neededParts } from "./catalogues.ts";
import type * as checkIn from "./check_in/check_in.tsx";
import type * as meeting from "./meeting/meeting.tsx";
import { SHARED } from "./meeting/shared.ts";
import type * as nominations from "./nominations/nominations.ts";
import type * as result from "./result/result.tsx";
import type * as slate from "./slate/rules.tsx";
import { language } from "./words.ts";

export interface Bundles {
  check_in: typeof checkIn;
  meeting: typeof meeting;
  nominations: typeof nominations;
  result: typeof result;
  slate: typeof slate;
}
interface Policy {
  createScript: (text: string) => string;
}
interface Script extends HTMLScriptElement {
  /** The script sets this to itself, as a CommonJS module. */
  start?: (require: (path: string) => unknown, module: { exports?: unknown }) => void;
}

const loaded: Partial<Record<keyof Bundles, { exports?: unknown }>> = {};
const loading: Partial<Record<keyof Bundles, Promise<unknown> | undefined>> = {};

async function run(name: keyof Bundles): Promise<void> {
  neededParts.add("-on-demand");
  await loadCatalogue(language.page);
  const text = (await (await fetch(`/${name}.json`)).json()) as string;
  const { trustedTypes } = window as {
    trustedTypes?: { createPolicy: (name: string, rules: Policy) => Policy };
  };
  const policy = trustedTypes?.createPolicy(name, { createScript: () => text });
  const script: Script = document.createElement("script");
  script.text = policy?.createScript("") ?? text;
  document.head.append(script);
  script.start?.((path) => SHARED[path], (loaded[name] = {}));
}

export const loadedScreens = <Name extends keyof Bundles>(name: Name) =>
  loaded[name]?.exports as Bundles[Name] | undefined;

/** After an upgrade of the server, this fails until the page is reloaded. */
export async function loadScreens<Name extends keyof Bundles>(name: Name): Promise<Bundles[Name]> {
  await (loading[name] ??= run(name).catch(() => null));
  const screens = loadedScreens(name);
  if (screens) return screens;
  loading[name] = undefined;
  throw noAnswer(0);
}
