/** What the organiser's and the members' screens share. */
import { useLayoutEffect, useRef } from "preact/hooks";
import { holdPicture } from "vote/pictures.ts";
import { held } from "../held_pictures.ts";
import { useObserved } from "../hooks.ts";
import { Icon } from "../icons.tsx";
import { drawQuestion } from "../setup/preview.tsx";
import type { Candidacy, Option, Pictures } from "../types.ts";
import type { Sign } from "../ui.tsx";
import { count, language, listOf, momentOf, say, zoneName } from "../words.ts";

export async function hold(hash: string, bytes: Uint8Array): Promise<void> {
  held.urls.set(hash, await holdPicture(hash, bytes));
  held.notify();
}

export const decoded = (base64: string) => Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));

export async function holdAll(pictures: Pictures): Promise<void> {
  for (const [hash, text] of Object.entries(pictures)) await hold(hash, decoded(text));
}

export function Portrait({ hash = "" }: { hash: string | undefined }) {
  useObserved(held);
  const url = held.urls.get(hash);
  return <span class="portrait">{url ? <img alt="" src={url} /> : <Icon shape="person" />}</span>;
}

/** One candidate with the statement unfolded, drawn by the voting page's own code. */
export function AsOnBallot({ option, tag }: { option: Option; tag: string }) {
  const box = useRef<HTMLDivElement>(null);
  useObserved(held);
  useLayoutEffect(() => {
    const { fieldset } = drawQuestion({ kind: "people", options: [option] }, tag);
    const row = fieldset.querySelector(".option");
    row?.querySelector("input")?.remove();
    row?.querySelector("details")?.setAttribute("open", "");
    box.current?.replaceChildren(row ?? "");
  }, [JSON.stringify(option), language.page, held.urls.size]);
  return <div class="phone specimen" ref={box} />;
}

export const stands = ({ state }: Candidacy): boolean =>
  state === "waiting" || state === "accepted";

export const deadlineOf = (closes: number, zone: string | undefined): string =>
  `${momentOf(closes, zone)} (${zoneName(zone)})`;

export const wordLimit = (words: number): string =>
  count("Up to %u word", "Up to %u words", words);

export const supportersOf = ({ supporters }: Candidacy): string =>
  supporters.length > 0 ? say("Supported by %s.", listOf(supporters)) : "";

/** `waiting` describes a complete nomination without a decision. */
export function signOf(c: Candidacy, needed: number, waiting: string): Sign {
  const missing = needed - c.supporters.length;
  if (c.state === "withdrawn") return ["", "minus", say("Withdrawn")];
  if (c.state === "refused") return ["no", "cross", say("Not accepted")];
  if (c.state === "accepted")
    return c.ballot ? ["yes", "tick", say("On the ballot")] : ["", "minus", say("Removed")];
  return c.lacks.includes("supporters")
    ? ["wait", "people", count("Needs %u more supporter", "Needs %u more supporters", missing)]
    : ["blue", "clock", waiting];
}

/** Pairs of a label and its value. Those without a value are left out. */
export const Terms = ({ rows }: { rows: (readonly [string, string])[] }) => (
  <dl class="terms">
    {rows
      .filter(([, value]) => value !== "")
      .map(([label, value]) => (
        <div key={label}>
          <dt>{label}</dt>
          <dd>{value}</dd>
        </div>
      ))}
  </dl>
);
