/** A count in rounds: one bar of its chart, and the table of exact figures. */
import type { Outcome } from "../types.ts";
import { share } from "../ui.tsx";
import { say } from "../words.ts";

const FULL = 1000;

export const RoundsBar = (p: { ends: readonly number[]; quota: number; look: string }) => (
  <span class={`meter rounds ${p.look}`}>
    {p.ends.map((end, i) => (
      <i key={i} style={{ width: share(end - (p.ends[i - 1] ?? 0), FULL) }} />
    ))}
    <u style={{ left: share(p.quota, FULL) }} />
  </span>
);

export const RoundsTable = ({ outcome: { options = [], chart, text } }: { outcome: Outcome }) => (
  <div class="scroll" tabIndex={0} role="group" aria-label={text}>
    <table class="sheet">
      {chart && (
        <tr>
          <th scope="col">{say("Choice")}</th>
          {chart.rounds.map((round) => (
            <th key={round} scope="col">
              {say("Round %u", round)}
            </th>
          ))}
        </tr>
      )}
      {options.map(({ name, rounds = [] }, i) => (
        <tr key={i}>
          <th scope="row">{name}</th>
          {rounds.map((votes, k) => (
            <td key={k}>{votes}</td>
          ))}
        </tr>
      ))}
    </table>
  </div>
);
