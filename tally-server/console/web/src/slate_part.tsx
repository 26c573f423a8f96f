/** Shows a component of slate/, whose code is downloaded when the first one is needed. */
import type { ComponentChildren } from "preact";
import { useLoaded } from "./hooks.ts";
import { loadedScreens, loadScreens } from "./on_demand.ts";
import type * as slate from "./slate/slate.ts";
import { Failure } from "./ui.tsx";

export function SlatePart({ draw }: { draw: (parts: typeof slate) => ComponentChildren }) {
  const { value = loadedScreens("slate"), error } = useLoaded(() => loadScreens("slate"), []);
  return value ? draw(value) : <Failure error={error} />;
}
