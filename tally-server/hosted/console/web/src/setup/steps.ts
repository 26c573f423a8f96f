/** The steps of the setup wizard, and the step to which each problem of a draft belongs. */
import type { Problem } from "../types.ts";
import { say } from "../words.ts";

export const STEPS = ["ballot", "members", "nominations", "key", "review"] as const;
export type Step = (typeof STEPS)[number];

const FIELDS: Record<Step, readonly string[]> = {
  ballot: [
    "title",
    "description",
    "organisation",
    "logo",
    "colour",
    "language",
    "questions",
    "slate",
    "quorum",
    "quorum_weight_share",
    "minimum",
    "form",
  ],
  members: ["members", "provider"],
  nominations: ["nominations"],
  key: [
    "key",
    "opens",
    "closes",
    "zone",
    "paper",
    "announce_by",
    "voted_list",
    "scrutineer",
    "late_members",
  ],
  review: [],
};

export const stepOf = ({ field }: Problem): Step =>
  STEPS.find((step) => FIELDS[step].includes(field?.split("/")[1] ?? "")) ?? "review";

export const stepName = (step: Step): string =>
  ({
    ballot: say("Ballot"),
    members: say("Members"),
    nominations: say("Nominations"),
    key: say("Key and dates"),
    review: say("Review and start"),
  })[step];

/** A copy of a list with one item changed, or removed if `changes` is null. */
export const withItem = <T>(items: readonly T[], index: number, changes: Partial<T> | null): T[] =>
  items.flatMap((item, i) => (i !== index ? [item] : changes ? [{ ...item, ...changes }] : []));

/** A copy of a list in which an item has changed places with the one before it. */
export const movedUp = <T>(items: readonly T[], index: number): T[] =>
  items.map((item, i) => items[i === index ? i - 1 : i === index - 1 ? index : i] ?? item);

/** The lines of a pasted list, without its bullets or numbers. In "1. Vorsitz", "2. Vorsitz", the
 * numbers are part of the names. */
export function listedLines(text: string): string[] {
  const lines = text
    .replace(/^(\d+[.)]\t|•)/gm, "")
    .split(/[\r\n]+/)
    .map((line) => line.replace(/\s+/g, " ").trim())
    .filter(Boolean);
  const bare = lines.map((line, i) => line.replace(new RegExp(`^(\\(?${i + 1}[.)]|[-*–]) `), ""));
  const isList = lines.length > 1 && lines.every((line, i) => line !== bare[i]);
  return isList && new Set(bare).size === bare.length ? bare : lines;
}
