/**
 * Downloads the screens of meetings or nominations when they are needed. The page's
 * Content-Security-Policy has their hashes, so the browser runs only the scripts that were built
 * together with the page.
 */
import { noAnswer } from "./api.ts";
import { loadCatalogue, neededParts } from "./catalogues.ts";
import type * as meeting from "./meeting/meeting.tsx";
import { SHARED } from "./meeting/shared.ts";
import type * as nominations from "./nominations/nominations.ts";
import { language } from "./words.ts";

interface Bundles {
  meeting: typeof meeting;
  nominations: typeof nominations;
}
interface Policy {
  createScript: (text: string) => string;
}
interface Script extends HTMLScriptElement {
  /** The script sets this to itself, as a CommonJS module. */
  start?: (require: (path: string) => unknown, module: { exports?: unknown }) => void;
}

const loaded: Record<keyof Bundles, { exports?: unknown }> = { meeting: {}, nominations: {} };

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
  script.start?.((path) => SHARED[path], loaded[name]);
}

/** After an upgrade of the server, this fails until the page is reloaded. */
export async function loadScreens<Name extends keyof Bundles>(name: Name): Promise<Bundles[Name]> {
  if (!loaded[name].exports) await run(name).catch(() => null);
  if (!loaded[name].exports) throw noAnswer(0);
  return loaded[name].exports as Bundles[Name];
}
