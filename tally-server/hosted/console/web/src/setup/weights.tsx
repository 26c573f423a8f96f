/** Says what weighted votes mean for this member list, and for secrecy. */
import type { Weights } from "../types.ts";
import { Inset } from "../ui.tsx";
import { say, weightOf } from "../words.ts";

export function WeightNote({ weights }: { weights: Weights | undefined }) {
  if (weights === undefined) return null;
  const { least, most, total, decimals } = weights;
  return (
    <Inset icon="info">
      {say(
        "Votes are weighted, from %s to %s for each member and %s in all.",
        ...[least, most, total].map((n) => weightOf(n, decimals)),
      )}{" "}
      {say(
        "Weights are public, so the result can reveal how a member with an unusual weight voted.",
      )}{" "}
      {say("Members whom you add after the start get the lowest weight.")}
    </Inset>
  );
}
