/** Shows a component whose code is downloaded when it is first needed. */
import type { ComponentChildren } from "preact";
import { useLoaded } from "./hooks.ts";
import { loadedScreens, loadScreens } from "./on_demand.ts";
import type { Bundles } from "./on_demand.ts";
import { Failure } from "./ui.tsx";

export function Downloaded<Name extends keyof Bundles>(p: {
  from: Name;
  draw: (screens: Bundles[Name]) => ComponentChildren;
}) {
  const { error } = useLoaded(() => loadScreens(p.from), [p.from]);
  const screens = loadedScreens(p.from);
  return screens ? p.draw(screens) : <Failure error={error} />;
}
